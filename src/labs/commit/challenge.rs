//! Challenge conditions of the two-phase commit lab: atomicity, blocking and where the decision is stored.

use faultline_model::two_phase_commit::{CommitRun, Keeper, table};

use super::settings::CommitConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one challenge condition over all crash points. Returns `None` if its name is unknown or its value is
/// invalid.
pub fn condition(name: &str, value: &str, config: &CommitConfig) -> Option<Condition> {
    let runs = table(&config.plan);
    let (words, is_met) = match name {
        "waiting_max" => {
            let max = value.parse().ok()?;
            (strings::goal_waiting(max), runs.iter().filter(|run| run.has_waiting()).count() <= max)
        }
        "together" => (strings::TOGETHER.to_owned(), runs.iter().all(CommitRun::is_whole)),
        "half" => (strings::goal_half(), !runs.iter().all(CommitRun::is_whole)),
        "alone" => {
            let keeper = Keeper::Coordinator;
            (strings::goal_keeper(strings::keeper(keeper)), config.plan.keeper == keeper)
        }
        _ => return None,
    };
    Some(Condition { words, is_met })
}
