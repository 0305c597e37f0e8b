//! The changes that "Why?" tries in the multi-leader lab.

use std::rc::Rc;

use faultline_model::explain::{AnomalyKind, Fact, Moment, RunFacts};
use faultline_model::protocols::multi_leader::Conflicts;

use crate::lab_kit::live::live_facts;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::why::{Case, Explained, Remedy, Rerun};
use crate::labs::multi_leader::settings::MultiConfig;

impl Explained for MultiConfig {
    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self).unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol(), &self.setup()))])
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        if case.anomaly.kind == AnomalyKind::Conflict {
            return vec![Remedy::new(
                "conflicts",
                "lww",
                "Last write wins",
                "one of two concurrent writes is discarded",
            )];
        }
        if !has_overwrite(case) {
            return Vec::new();
        }
        let other = if self.is_live() {
            Remedy::new("gap", "12ms", "Cleo writes 12\u{a0}ms after Ana", "the writers must never overlap")
        } else {
            Remedy::new("conflicts", "merge", "Merge", "only carts and counters can merge")
        };
        vec![Remedy::new("conflicts", "siblings", "Keep siblings", "clients must resolve conflicts"), other]
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let always = |conflicts| phases(self).iter().all(|(_, phase)| phase.conflicts == conflicts);
        let theorem = match case.anomaly.kind {
            AnomalyKind::LostWrite if always(Conflicts::Siblings) => {
                "Both of two concurrent writes are kept until a writer has read them."
            }
            AnomalyKind::Conflict if always(Conflicts::LastWriteWins) => {
                "Each leader keeps only the write with the later timestamp."
            }
            _ => return None,
        };
        Some(theorem.to_owned())
    }

    fn extra_moment(&self, case: &Case) -> Option<Moment> {
        let rival = case.facts.loss_of(case.anomaly.op)?.last_copy?.replaced_by?;
        case.facts.result(case.facts.operation(rival)).filter(|moment| moment.at <= case.anomaly.at)
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        match case.anomaly.kind {
            _ if has_overwrite(case) => {
                Some("Last write wins keeps one of two concurrent writes and discards the other.")
            }
            AnomalyKind::Conflict => Some("Neither writer had read the other’s value, so the leaders keep both."),
            AnomalyKind::StaleRead | AnomalyKind::LostWrite => {
                Some("A leader acknowledges a write before the other leaders have it.")
            }
            _ => None,
        }
    }
}

fn has_overwrite(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Overwritten { .. }))
}
