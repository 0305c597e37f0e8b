//! "Why?" in the Raft lab. Against a wrong result, it tries each safety rule that is off.

use std::rc::Rc;

use faultline_lab_kit::cluster::{RunViewModel, live_facts};
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Case, Explained, Milestone, Remedy};
use faultline_model::analysis::explain::{Fact, RunFacts, Shortfall};

use super::history::ClusterHistory;
use super::{elections, timeouts};
use crate::settings::{RULES, RaftConfig};

pub(super) const ALL_RULES: &str = "Raft’s guarantees hold only with all of its safety rules.";

impl Explained for RaftConfig {
    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self).unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol(), &self.setup()))])
    }

    fn milestones(model: &RunViewModel) -> Vec<Milestone> {
        ClusterHistory::of(model).map(elections::milestones).unwrap_or_default()
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        if case.anomaly.kind.is_failure() {
            return timeouts::remedies(self);
        }
        let rules = Self::SETTINGS.iter().filter(|setting| RULES.contains(&setting.key));
        rules.filter(|rule| !self.is_always_on(rule.key)).map(|rule| switch_on(rule.key, rule.label)).collect()
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        // Logs that were given need not be ones that Raft can reach.
        let starts_empty = self.logs.as_ref().is_none_or(|logs| logs.highest_term() == 0);
        let applies = RULES.iter().all(|key| self.is_always_on(key)) && starts_empty && !case.anomaly.kind.is_failure();
        applies.then(|| "With every rule on, each new leader has every committed entry.".to_owned())
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        if is_deposed(case) {
            return Some("A newer term deposes a leader, even if its candidate cannot win.");
        }
        match case.fact_list().last()? {
            Fact::Failed { shortfall: Shortfall::TooFewReplies, .. } => {
                Some("A leader answers only after a majority has stored the entry.")
            }
            Fact::Failed { .. } if RULES.iter().all(|key| self.is_always_on(key)) => Some(
                "Raft serves a request only through a running leader. Until an election finds a new one, \
                     requests fail, but no committed write is lost.",
            ),
            Fact::Failed { .. } => {
                Some("Raft serves a request only through a running leader, and an election takes time.")
            }
            _ => RULES.iter().any(|key| !self.is_always_on(key)).then_some(ALL_RULES),
        }
    }
}

impl RaftConfig {
    fn is_always_on(&self, key: &str) -> bool {
        let rule = Self::SETTINGS.iter().find(|setting| setting.key == key);
        rule.is_none_or(|rule| phases(self).iter().all(|(_, phase)| rule.value.write(phase) == "on"))
    }
}

fn is_deposed(case: &Case) -> bool {
    case.fact_list().any(|fact| matches!(fact, Fact::Deposed { .. }))
}

fn switch_on(key: &'static str, label: &'static str) -> Remedy {
    Remedy::new(key, "on", label, ALL_RULES).meaning("Switch this rule on").costing(cost(key))
}

fn cost(key: &str) -> &'static str {
    match key {
        "majority" => "nothing happens without a majority",
        "newest" => "fewer servers can be elected",
        "own" => "an old entry waits for a new one",
        "first" => "every write waits for a majority",
        "match" => "a follower may reject an entry",
        "log" => "every entry waits for the disk",
        _ => "every vote waits for the disk",
    }
}
