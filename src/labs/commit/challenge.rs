//! Goals that the page marks: who changes, who waits, and who keeps the decision.

use faultline_model::two_phase_commit::{CommitRun, Keeper, table};

use super::settings::CommitConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Marks one condition, over all places of a crash; none that this lab does not know.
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
