//! Challenge conditions of the two-phase commit lab: atomicity, blocking and where the decision is stored.

use faultline_model::two_phase_commit::{CommitRun, DecisionStore, InDoubtPolicy, Plan, table};

use super::settings::{CRASH_POINTS, CommitConfig};
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &CommitConfig) -> Option<Condition> {
    // The table ignores a restart, which ends a wait but does not prevent it.
    // A guarantee must hold for either vote. Aborting on a timeout is only safe if B always votes no.
    let either_vote = [false, true].map(|has_refusal| table(&Plan { has_refusal, ..config.plan }));
    let runs = &either_vote[usize::from(config.plan.has_refusal)];
    let (label, is_met) = match name {
        "waiting_max" => {
            let max = value.parse().ok()?;
            let is_rare = either_vote.iter().all(|runs| runs.iter().filter(|run| run.has_waiting()).count() <= max);
            (strings::goal_waiting(max), is_rare)
        }
        "crash" => (strings::CRASH_LABEL.to_owned(), config.has_crash),
        "together" => (strings::GOAL_ATOMIC.to_owned(), either_vote.iter().flatten().all(CommitRun::is_atomic)),
        "half" => (strings::GOAL_NOT_ATOMIC.to_owned(), !runs.iter().all(CommitRun::is_atomic)),
        "half_here" => (strings::GOAL_NOT_ATOMIC_HERE.to_owned(), !config.execute(config.crash()).result().is_atomic()),
        "crash_point" => {
            let crash = parse_choice(value, CRASH_POINTS).ok()?;
            (strings::crash_point(crash), config.crash() == crash)
        }
        "no_guessing" => (
            strings::GOAL_NO_GUESSING.to_owned(),
            matches!(config.plan.silence, InDoubtPolicy::Wait | InDoubtPolicy::Ask),
        ),
        "alone" => (strings::GOAL_ALONE.to_owned(), config.plan.keeper == DecisionStore::Coordinator),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::settings::setting::Config;

    #[test]
    fn a_no_vote_does_not_make_guessing_safe() {
        let config = CommitConfig::from_query("silence=abort&refuse=on").0;
        assert!(!condition("together", "yes", &config).unwrap().is_met);
    }
}
