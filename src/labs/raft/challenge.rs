//! Evaluation of the Raft lab's challenge conditions.

use faultline_model::protocols::raft::SafetyRules;

use super::run::ElectionStats;
use super::settings::RaftConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::{Experiment, strings as labels};

/// Evaluates one condition, or returns `None` if this lab does not know it.
pub fn condition(name: &str, value: &str, config: &RaftConfig, experiment: &Experiment) -> Option<Condition> {
    if name == "missing" {
        return only_rule_disabled(value, config);
    }
    if let Some(row) = RaftConfig::SETTINGS.iter().find(|row| row.key == name) {
        let actual = row.value.write(config);
        return Some(Condition::new(labels::goal(row.label, "", value, &actual), actual == value));
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let ElectionStats { n_won, without_leader, n_lost } = ElectionStats::new(config, experiment);
    let operations = experiment.recording.operations();
    let (label, actual) = match subject {
        "lost" => (strings::GOAL_LOST, n_lost as u64),
        "elections" => (strings::GOAL_ELECTIONS, n_won as u64),
        "without_leader_ms" => (strings::GOAL_LEADERLESS, without_leader.0.div_ceil(1_000)),
        "writes" => {
            let acked = operations.iter().filter(|it| it.action.is_write() && it.outcome.is_done());
            (strings::GOAL_WRITES, acked.count() as u64)
        }
        _ => return None,
    };
    let goal: u64 = value.parse().ok()?;
    let relation = if is_max { labels::AT_MOST } else { labels::AT_LEAST };
    let is_met = if is_max { actual <= goal } else { actual >= goal };
    Some(Condition::new(labels::goal(label, relation, value, &actual.to_string()), is_met))
}

/// Evaluates the condition that exactly this safety rule is disabled.
fn only_rule_disabled(key: &str, config: &RaftConfig) -> Option<Condition> {
    let row = RaftConfig::SETTINGS.iter().find(|row| row.key == key)?;
    let expected = RaftConfig::from_query(&format!("{key}=off")).0.rules;
    let is_rule = expected != SafetyRules::ALL;
    is_rule.then(|| Condition::new(strings::goal_missing(row.label), config.rules == expected))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_is_met_only_if_exactly_that_rule_is_disabled() {
        let is_met = |key, query: &str| only_rule_disabled(key, &RaftConfig::from_query(query).0).map(|it| it.is_met);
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
