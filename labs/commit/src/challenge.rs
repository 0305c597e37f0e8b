//! Challenge conditions of the two-phase commit lab: atomicity, blocking and where the decision is stored.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::topics::two_phase_commit::{self, CommitRun, DecisionStore, InDoubtPolicy, Plan};

use super::settings::{CRASH_POINTS, CommitConfig};
use super::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<CommitConfig> {
    let mut table = Table::<CommitConfig>::default();

    table.bound("waiting_max", "0", whole, |config, _, max| {
        let n_waiting = either_vote(config).map(|runs| runs.iter().filter(|run| run.is_blocked()).count());
        Condition::new(goal_waiting(max.value), n_waiting.into_iter().all(|n| max.admits(n)))
    });
    table.flag("together", "yes", |config, _| {
        Condition::new(
            "Both banks commit or neither does, at every crash point and however B votes",
            either_vote(config).iter().flatten().all(CommitRun::is_atomic),
        )
    });
    table.flag("half", "yes", |config, _| {
        Condition::new(
            "At some crash point, one bank commits and the other aborts",
            !two_phase_commit::table(&config.plan).iter().all(CommitRun::is_atomic),
        )
    });
    table.flag("half_here", "yes", |config, _| {
        Condition::new("The coordinator crashes at that point", !config.execute(config.crash()).result().is_atomic())
    });

    table.flag("crash", "yes", |config, _| Condition::new(strings::CRASH_LABEL, config.has_crash));
    table.choice("crash_point", "tell-a", CRASH_POINTS, |config, _, crash| {
        Condition::new(strings::crash_point(crash), config.crash() == crash)
    });
    table.flag("no_guessing", "yes", |config, _| {
        let is_met = matches!(config.plan.in_doubt_policy, InDoubtPolicy::Wait | InDoubtPolicy::Ask);
        Condition::new("No bank is set to guess the outcome on a timeout", is_met)
    });
    table.flag("alone", "yes", |config, _| {
        Condition::new("The coordinator has no replicas", config.plan.decision_store == DecisionStore::Coordinator)
    });
    table
}

/// Describes the challenge condition that limits the number of blocking runs.
fn goal_waiting(n: usize) -> String {
    match n {
        0 => "No bank is blocked until the coordinator returns, at any crash point and however B votes".to_owned(),
        n => format!("A bank is blocked at no more than {n} crash points, however B votes"),
    }
}

/// Returns the runs at every crash point, for each of B's votes. A guarantee must hold for both: aborting on a timeout
/// is only safe if B always votes no. The runs ignore a restart, which ends a wait but does not prevent it.
fn either_vote(config: &CommitConfig) -> [Vec<CommitRun>; 2] {
    [false, true].map(|has_refusal| two_phase_commit::table(&Plan { has_refusal, ..config.plan }))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn a_no_vote_does_not_make_guessing_safe() {
        let config = CommitConfig::from_query("silence=abort&refuse=on").0;
        assert!(!measures().evaluate("together", "yes", &config, &()).unwrap().is_met);
    }
}
