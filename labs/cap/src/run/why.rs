//! The changes that "Why?" tries in the CAP lab.

use std::rc::Rc;

use faultline_lab_kit::cluster::live_facts;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Case, Explained, Remedy, conflicts, timeouts};
use faultline_model::analysis::explain::{AnomalyKind, Fact, Needs, RunFacts, Shortfall};
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use super::register::round_length;
use crate::settings::{CapConfig, NODES_MAX, SERVER_NAMES, Show, Side};

const MAJORITIES: &str = "Under CP, every request goes through a majority, and any two majorities share a server.";
const OWN_COPY: &str = "Under AP, a running server answers every request that reaches it, from its own copy.";

impl Explained for CapConfig {
    const NAMES: Names = Names(SERVER_NAMES);

    fn facts(&self) -> Vec<Rc<RunFacts>> {
        let of_side = |side: &Side| match side {
            Side::Cp | Side::Strong => RunFacts::from_scenario(&self.consensus(), &self.setup()),
            side => RunFacts::from_scenario(&self.leaderless(*side), &self.setup()).with_own_copies(),
        };
        live_facts(self).unwrap_or_else(|| self.show.sides().iter().map(of_side).map(Rc::new).collect())
    }

    fn horizon(&self) -> Tick {
        let round = round_length(self);
        (round + round).max(Tick::from_millis(100))
    }

    fn start_of_act(&self, at: Tick) -> Option<Tick> {
        self.acts().map(|(_, schedule)| schedule.start(schedule.act_at(at)))
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        if case.anomaly.kind.is_failure() {
            return self.failure_remedies(case);
        }

        let can_merge = case.adds_items();
        let mut remedies = vec![refuse_if_unsure()];
        remedies.extend(conflicts::remedies(case, "merge", can_merge));
        if case.anomaly.kind == AnomalyKind::Conflict {
            remedies.push(conflicts::last_write_wins("merge"));
        }
        remedies
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        match (self.show, case.anomaly.kind.is_failure()) {
            (Show::Only(Side::Cp), false) => Some(MAJORITIES.to_owned()),
            (Show::Only(Side::Ap), true) if !has_failed_alone(case) => Some(OWN_COPY.to_owned()),
            _ => conflicts::theorem(case, self.merge),
        }
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        if let Some(rule) = conflicts::rule(case) {
            return Some(rule);
        }
        match case.fact_list().last()? {
            Fact::Answered { replies, .. } if replies.needs == Needs::OwnCopy && case.anomaly.witness.is_some() => {
                Some("A server that answers from its own copy may be out of date.")
            }
            Fact::Failed { replies, shortfall: Shortfall::TooFewReplies, .. } if replies.needs == Needs::Majority => {
                Some("A CP server answers only after it has heard from a majority.")
            }
            Fact::Failed { shortfall: Shortfall::NotReceived | Shortfall::Crashed, .. } => {
                Some("CAP’s availability counts only the requests that reach a running server.")
            }
            _ => None,
        }
    }
}

impl CapConfig {
    fn failure_remedies(&self, case: &Case) -> Vec<Remedy> {
        let mut remedies = Vec::new();
        if !has_failed_alone(case) {
            remedies.push(always_answer());
        }
        if self.show == Show::Only(Side::Ca) {
            remedies.push(refuse_if_unsure());
        }

        remedies.extend(timeouts::longer_timeouts(
            self.timeout,
            timeouts::round_trip(self.latency),
            &self.scenario.steps,
        ));
        remedies.extend(timeouts::better_network(self.latency));
        // Another number of servers would also move the fault line and the people.
        if !self.is_live() && self.split.is_none() {
            let larger = timeouts::more_servers(self.nodes, NODES_MAX, |size| ("nodes", size));
            remedies.extend(larger.into_iter().map(Remedy::last_resort));
        }
        remedies
    }
}

/// Returns whether a request failed although its server needed no other.
fn has_failed_alone(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Failed { replies, .. } if replies.needs == Needs::OwnCopy))
}

fn always_answer() -> Remedy {
    let remedy = Remedy::new("side", "ap", "AP", OWN_COPY).meaning("Always answer").costing("a read can be stale");
    Remedy { guarantee: Some("Every running server answers"), ..remedy }
}

fn refuse_if_unsure() -> Remedy {
    Remedy::new("side", "cp", "CP", MAJORITIES)
        .meaning("Refuse if unsure")
        .costing("every request waits for a majority")
}
