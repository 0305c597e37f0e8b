//! Evaluation of the Raft lab's challenge conditions.

use faultline_model::protocols::raft::{Rule, Rules};

use super::run::Elections;
use super::settings::RaftConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::{Experiment, strings as labels};

/// Evaluates one condition, or returns `None` if this lab does not know it.
pub fn condition(name: &str, value: &str, config: &RaftConfig, experiment: &Experiment) -> Option<Condition> {
    if name == "missing" {
        return missing(value, config);
    }
    if let Some(row) = RaftConfig::SETTINGS.iter().find(|row| row.key == name) {
        let now = row.value.write(config);
        return Some(Condition { words: labels::goal(row.label, "", value, &now), is_met: now == value });
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let Elections { n_won, without_leader, n_lost } = Elections::of(config, experiment);
    let operations = experiment.recording.operations();
    let (label, now) = match subject {
        "lost" => (strings::GOAL_LOST, n_lost as u64),
        "elections" => (strings::GOAL_ELECTIONS, n_won as u64),
        "without_leader_ms" => (strings::GOAL_WITHOUT, without_leader.0.div_ceil(1_000)),
        "writes" => {
            let is_done = operations.iter().filter(|it| it.action.is_write() && it.outcome.is_done());
            (strings::GOAL_WRITES, is_done.count() as u64)
        }
        _ => return None,
    };
    let goal: u64 = value.parse().ok()?;
    let relation = if is_max { labels::AT_MOST } else { labels::AT_LEAST };
    let is_met = if is_max { now <= goal } else { now >= goal };
    Some(Condition { words: labels::goal(label, relation, value, &now.to_string()), is_met })
}

/// Evaluates the condition that exactly this safety rule is disabled.
fn missing(key: &str, config: &RaftConfig) -> Option<Condition> {
    // The safety rules come first in the settings, in the same order.
    let (row, rule) = RaftConfig::SETTINGS.iter().zip(Rule::ALL).find(|(row, _)| row.key == key)?;
    Some(Condition { words: strings::goal_missing(row.label), is_met: config.rules == Rules::without(rule) })
}
