//! The user's actions in a scenario.

use faultline_model::sim::scenario::{AT_MAX, Action, HoldTarget, STEPS_MAX, Step, StepError, ms};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::{UserAction, UserActionKind};

use super::SimConfig;
use super::live_params::applied_changes;
use crate::settings::setting::Config;

/// Returns the user actions in a configuration, sorted by time.
pub fn user_actions<C: Config>(config: &C) -> Vec<UserAction> {
    let steps = config.as_scenario().into_iter().flat_map(|scenario| &scenario.steps);
    let steps = steps.map(|step| UserAction { at: step.at, kind: UserActionKind::Step(step.action.clone()) });
    let changes = applied_changes(config).into_iter();
    let changes =
        changes.map(|change| UserAction { at: change.at, kind: UserActionKind::Set(change.key, change.value.clone()) });
    let mut actions: Vec<UserAction> = steps.chain(changes).collect();
    actions.sort_by_cached_key(|action| action.at);
    actions
}

/// Counts the [`user_actions`] without copying them.
pub fn n_user_actions<C: SimConfig>(config: &C) -> usize {
    config.scenario().steps.len() + applied_changes(config).len()
}

/// Inserts an action at `at`, forking the run there.
///
/// Later requests are always kept, because they are the workload. A new fault discards later faults, which belonged to
/// the old run. Later steps that refer to a message by id are always discarded, because the ids change.
///
/// # Errors
/// Fails if there would be too many steps, or if `at` exceeds the latest allowed time.
fn fork(steps: &[Step], at: Tick, action: Action) -> Result<Vec<Step>, StepError> {
    let is_request = |action: &Action| matches!(action, Action::Request(_));
    let adds_fault = !is_request(&action);
    let stays = |step: &&Step| is_request(&step.action) || (!adds_fault && !names_message(&step.action));
    if at > AT_MAX {
        return Err(StepError::Limit(ms(at)));
    }
    let mut forked: Vec<Step> = steps.iter().filter(|step| step.at <= at).cloned().collect();
    forked.push(Step::once(at, action));
    forked.extend(steps.iter().filter(|step| step.at > at).filter(stays).cloned());
    if forked.len() > STEPS_MAX { Err(StepError::TooMany) } else { Ok(forked) }
}

/// Forks the steps with an action at `at`. Returns them unchanged if that would exceed a limit.
pub fn forked(steps: &[Step], at: Tick, action: Action) -> Vec<Step> {
    fork(steps, at, action).unwrap_or_else(|_| steps.to_vec())
}

/// Returns whether the action refers to a message by id.
fn names_message(action: &Action) -> bool {
    match action {
        Action::Drop(_) | Action::Duplicate(_) => true,
        Action::Hold(target) | Action::Release(Some(target)) => matches!(target, HoldTarget::Message(_)),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::scenario::{parse_steps, write_steps};

    use super::*;

    fn check(steps: &str, at_us: u64, action: &str, expected: &str) {
        let action = action.parse().expect("an action");
        let forked = fork(&parse_steps(steps).0, Tick(at_us), action);
        assert_eq!(forked.map(|steps| write_steps(&steps)).map_err(|error| error.to_string()), Ok(expected.to_owned()));
    }

    #[test]
    fn a_fault_drops_later_faults_and_leaves_the_requests() {
        let steps = "1 write c0 x;5 crash r2;9 restart r2;9 read c1 x;20..90/10 write c1 x";
        check(steps, 6_500, "heal", "1 write c0 x;5 crash r2;6.5 heal;9 read c1 x;20..90/10 write c1 x");
        check("", 0, "crash r0", "0 crash r0");
    }

    #[test]
    fn a_request_drops_only_steps_that_name_a_message() {
        let steps = "5 crash r2;9 restart r2;9 read c1 x;12 drop m7;13 hold m8;14 hold r0 > r1;15 release";
        check(steps, 1_000, "read c0 x", "1 read c0 x;5 crash r2;9 restart r2;9 read c1 x;14 hold r0 > r1;15 release");
    }

    #[test]
    fn an_existing_step_at_the_same_time_stays_first() {
        check("5 crash r2", 5_000, "restart r2", "5 crash r2;5 restart r2");
    }

    #[test]
    fn a_started_repetition_is_kept() {
        check("0..100/10 read c0 x;50 heal", 30_000, "crash r1", "0..100/10 read c0 x;30 crash r1");
    }

    #[test]
    fn fork_enforces_the_step_and_time_limits() {
        let full = vec![Step::once(Tick::ZERO, Action::Crash(0)); STEPS_MAX];
        assert_eq!(fork(&full, Tick(1), Action::Heal(None)), Err(StepError::TooMany));
        assert!(matches!(fork(&[], Tick(AT_MAX.0 + 1), Action::Heal(None)), Err(StepError::Limit(_))));
    }
}
