//! The changes that "Why?" tries in the Raft lab: each safety rule that is off, switched on.

use std::rc::Rc;

use faultline_model::explain::{Fact, RunFacts, Shortfall};

use crate::lab_kit::live::live_facts;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::why::{Case, Explained, Remedy};
use crate::labs::raft::settings::{RULES, RaftConfig};

impl Explained for RaftConfig {
    fn facts(&self) -> Vec<Rc<RunFacts>> {
        live_facts(self)
            .unwrap_or_else(|| vec![Rc::new(RunFacts::from_scenario(&self.protocol_with_logs(), &self.setup()))])
    }

    fn remedies(&self, _: &Case) -> Vec<Remedy> {
        let rules =
            Self::SETTINGS.iter().filter(|setting| RULES.contains(&setting.key) && !self.is_always_on(setting.key));
        rules.map(|rule| Remedy::new(rule.key, "on", format!("Switch on “{}”", rule.label), cost(rule.key))).collect()
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        // Logs that were given need not be ones that Raft can reach.
        let applies =
            RULES.iter().all(|key| self.is_always_on(key)) && self.logs.is_none() && !case.anomaly.kind.is_failure();
        applies.then(|| "With every rule on, each new leader has every committed entry.".to_owned())
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        match case.fact_list().last()? {
            Fact::Failed { shortfall: Shortfall::TooFewReplies, .. } => {
                Some("A leader answers only after a majority has stored the entry.")
            }
            Fact::Failed { .. } if RULES.iter().all(|key| self.is_always_on(key)) => {
                Some("Raft serves a request only through a running leader. Waiting for one loses no committed write.")
            }
            Fact::Failed { .. } => Some("Raft serves a request only through a running leader."),
            _ => Some("Raft’s guarantees hold only with all of its safety rules."),
        }
    }
}

impl RaftConfig {
    fn is_always_on(&self, key: &str) -> bool {
        let rule = Self::SETTINGS.iter().find(|setting| setting.key == key);
        rule.is_none_or(|rule| phases(self).iter().all(|(_, phase)| rule.value.write(phase) == "on"))
    }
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
