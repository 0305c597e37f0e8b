//! Challenge conditions of the two-phase commit lab: atomicity, blocking and where the decision is stored.

use faultline_model::two_phase_commit::{CommitRun, DecisionStore, table};

use super::settings::CommitConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one challenge condition over all crash points. Returns `None` if its name is unknown or its value is
/// invalid.
pub fn condition(name: &str, value: &str, config: &CommitConfig) -> Option<Condition> {
    let runs = table(&config.plan);
    let (label, is_met) = match name {
        "waiting_max" => {
            let max = value.parse().ok()?;
            (strings::goal_waiting(max), runs.iter().filter(|run| run.has_waiting()).count() <= max)
        }
        "crash" => (strings::GOAL_CRASH.to_owned(), config.has_crash),
        "together" => (strings::ATOMICITY.to_owned(), runs.iter().all(CommitRun::is_atomic)),
        "half" => (strings::goal_not_atomic(), !runs.iter().all(CommitRun::is_atomic)),
        "alone" => {
            let store = DecisionStore::Coordinator;
            (strings::goal_decision_store(strings::decision_store(store)), config.plan.keeper == store)
        }
        _ => return None,
    };
    Some(Condition { text: label, is_met })
}
