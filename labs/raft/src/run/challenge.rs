//! Evaluation of the Raft lab's challenge conditions.

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::goals::values::one_of;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::protocols::raft::SafetyRules;

use super::ElectionStats;
use crate::settings::RaftConfig;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<RaftConfig, Experiment> {
    let mut table = Table::<RaftConfig, Experiment>::default();

    table.count("lost_*", "1", "Acknowledged writes lost", |config, run| ElectionStats::new(config, run).n_lost);
    table.count("elections_*", "1", "Elections won", |config, run| ElectionStats::new(config, run).n_won);
    table.count("without_leader_ms_*", "100", "Time without a leader that reaches a majority, in ms", |config, run| {
        ElectionStats::new(config, run).without_leader.0.div_ceil(1_000) as usize
    });
    table.count("writes_*", "2", "Writes acknowledged", |_, run| {
        run.recording.operations().iter().filter(|it| it.command.is_write() && it.outcome.is_done()).count()
    });
    table.parsed("missing", "log", parse_rule, |config, _, (label, other_rules)| {
        Condition::new(goal_missing(label), config.rules == other_rules)
    });

    table.setting("logs", "1 1 2;1;-");
    table.setting("do", "500 crash r0");
    table.other_settings();
    table
}

/// Labels the condition that only this safety rule is disabled.
fn goal_missing(label: &str) -> String {
    format!("Only this rule is switched off: {label}")
}

/// Parses the key of a safety rule. Returns its label, and the rules that remain without it.
fn parse_rule(text: &str) -> Result<(&'static str, SafetyRules), String> {
    let mut options = Vec::new();
    for row in RaftConfig::SETTINGS {
        let rules = RaftConfig::from_query(&format!("{}=off", row.key)).0.rules;
        if rules != SafetyRules::ALL {
            options.push((row.key, (row.label, rules)));
        }
    }
    one_of(text, &options)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_is_met_only_if_exactly_that_rule_is_disabled() {
        let experiment = crate::run::experiment(&RaftConfig::default());
        let is_met = |key, query: &str| {
            measures().evaluate("missing", key, &RaftConfig::from_query(query).0, &experiment).map(|it| it.is_met)
        };
        let keys = ["newest", "first", "log", "vote", "match", "majority", "own"];
        for key in keys {
            for disabled in keys {
                assert_eq!(is_met(key, &format!("{disabled}=off")), Some(key == disabled), "{key}, {disabled}=off");
            }
            assert_eq!(is_met(key, ""), Some(false));
            assert_eq!(is_met(key, "log=off&vote=off"), Some(false));
        }
        assert_eq!(["live", "prevote", "no-such-key"].map(|key| is_met(key, "")), [None; 3]);
    }
}
