//! The changes that "Why?" tries in the CAP lab.

use std::rc::Rc;

use faultline_model::explain::{AnomalyKind, Fact, Needs, RunFacts, Shortfall};

use crate::lab_kit::live::live_facts;
use crate::lab_kit::why::{Case, Explained, Remedy};
use crate::labs::cap::picture::layout::SERVER_NAMES;
use crate::labs::cap::settings::{CapConfig, Show, Side};
use crate::viz::names::Names;

impl Explained for CapConfig {
    const NAMES: Names = Names(SERVER_NAMES);

    fn facts(&self) -> Vec<Rc<RunFacts>> {
        let of_side = |side: &Side| match side {
            Side::Cp | Side::Strong => RunFacts::from_scenario(&self.consensus(), &self.setup()),
            side => RunFacts::from_scenario(&self.leaderless(*side), &self.setup()),
        };
        live_facts(self).unwrap_or_else(|| self.show.sides().iter().map(of_side).map(Rc::new).collect())
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        let is_ap = case
            .fact_list()
            .any(|fact| matches!(fact, Fact::Failed { replies, .. } if replies.needs == Needs::OwnCopy));
        match case.anomaly.kind {
            AnomalyKind::FailedWrite | AnomalyKind::FailedRead if is_ap => Vec::new(),
            AnomalyKind::FailedWrite | AnomalyKind::FailedRead => {
                vec![Remedy::new("side", "ap", "AP: always answer", "a read can be stale")]
            }
            _ => vec![Remedy::new("side", "cp", "CP: refuse if unsure", "every request waits for a majority")],
        }
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let theorem = match (self.show, case.anomaly.kind.is_failure()) {
            (Show::Only(Side::Cp), false) => {
                "Every request goes through a majority, and any two majorities share a server."
            }
            (Show::Only(Side::Ap), true) => {
                "A running server answers from its own copy, so it never waits for another."
            }
            _ => return None,
        };
        Some(theorem.to_owned())
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        match case.fact_list().last()? {
            Fact::Answered { replies, .. } if replies.needs == Needs::OwnCopy && case.anomaly.witness.is_some() => {
                Some("An AP server answers from its own copy, which may be out of date.")
            }
            Fact::Failed { replies, shortfall: Shortfall::TooFewReplies, .. } if replies.needs == Needs::Majority => {
                Some("A CP server answers only after it has heard from a majority.")
            }
            Fact::Failed { shortfall: Shortfall::NotReceived | Shortfall::Crashed, .. } => {
                Some("CAP’s availability counts only the requests that reach a running server.")
            }
            Fact::Overwritten { .. } => {
                Some("Last write wins keeps one of two concurrent writes and discards the other.")
            }
            _ => None,
        }
    }
}
