//! Two-phase commit (2PC) between two databases, with a coordinator that crashes.
//!
//! In two-phase commit (Gray, *Notes on Data Base Operating Systems*, 1978) the coordinator sends a prepare request to
//! each participant in turn. Each persists its changes, keeps its locks, and votes. If both vote yes, the coordinator
//! writes “commit” to its log, which is the commit point. It then sends the decision to each participant.
//!
//! ```text
//! ask A, ask B, decide, tell A, tell B        a crash before “decide”: A and B have voted yes and are in doubt
//! ```
//!
//! [`table`] runs the plan once for each crash point. Crash points lie between steps, so neither randomness nor the
//! simulator is needed, and a property that holds in every row always holds. A participant that has not voted aborts
//! unilaterally. One that has voted yes follows the [`InDoubtPolicy`], unless the votes and the decision are replicated
//! on a majority of several servers. Another of those servers then completes the transaction, as in Paxos Commit (Gray
//! and Lamport, *Consensus on Transaction Commit*, 2006), at the cost of one more message delay.
//!
//! Not modelled: participant crashes, and coordinator recovery, in which the coordinator reads its log and sends the
//! decision to blocked participants. For the number of transactions that a crash blocks, see
//! [`maths::commit`](crate::maths::commit).

/// Storage for the votes and the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keeper {
    /// The coordinator's own log.
    Coordinator,
    /// A majority of several servers, one of which may crash.
    Majority,
}

/// Behaviour of an in-doubt participant: one that has voted yes and receives no decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// Blocks, holding its locks until the coordinator recovers.
    Wait,
    /// Cooperative termination: asks the other participants, and blocks if none knows the outcome.
    Ask,
    /// Aborts unilaterally (a heuristic decision).
    Abort,
    /// Commits unilaterally (a heuristic decision).
    Commit,
}

/// Configuration of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Decision store: where the votes and the decision are persisted.
    pub keeper: Keeper,
    /// In-doubt policy of the participants.
    pub silence: Silence,
    /// Whether B votes no, for example because its account is closed.
    pub has_refusal: bool,
}

/// One of the databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Participant {
    A,
    B,
}

use Participant::{A, B};

/// A step of the coordinator: send a prepare request, log the decision, or send the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Ask(Participant),
    Decide,
    Tell(Participant),
}

/// The coordinator's steps in a run without a crash.
pub const STEPS: [Step; 5] = [Step::Ask(A), Step::Ask(B), Step::Decide, Step::Tell(A), Step::Tell(B)];

/// Final state of the transaction at one participant: committed, aborted or blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Changed,
    Unchanged,
    /// Blocked in doubt, holding its locks until the coordinator recovers.
    Waits,
}

/// Result of one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitRun {
    /// The crash point, if any: index of the step of [`STEPS`] before which the coordinator crashed.
    pub crash: Option<usize>,
    /// Transaction states at A and B.
    pub fates: [Fate; 2],
}

impl CommitRun {
    /// Returns whether atomicity holds. A blocked participant will follow the decision, so it matches either outcome.
    pub fn is_whole(&self) -> bool {
        !(self.fates.contains(&Fate::Changed) && self.fates.contains(&Fate::Unchanged))
    }

    /// Returns whether any participant is blocked.
    pub fn has_waiting(&self) -> bool {
        self.fates.contains(&Fate::Waits)
    }
}

/// Runs the plan without a crash, then once for each crash point.
pub fn table(plan: &Plan) -> Vec<CommitRun> {
    std::iter::once(None).chain((0..STEPS.len()).map(Some)).map(|crash| run(plan, crash)).collect()
}

/// Runs the plan with a coordinator crash just before the given step of [`STEPS`], or without a crash.
pub fn run(plan: &Plan, crash: Option<usize>) -> CommitRun {
    let done = &STEPS[..crash.unwrap_or(STEPS.len())];
    let is_told = |who| done.contains(&Step::Tell(who));
    // A participant that has not voted yes can force an abort.
    let can_refuse = |who| !done.contains(&Step::Ask(who)) || plan.has_refusal && who == B;
    let decision = if plan.has_refusal { Fate::Unchanged } else { Fate::Changed };
    let alone = |who, other| match plan.silence {
        _ if is_told(who) => decision,
        _ if can_refuse(who) => Fate::Unchanged,
        Silence::Wait => Fate::Waits,
        Silence::Abort => Fate::Unchanged,
        Silence::Commit => Fate::Changed,
        Silence::Ask if is_told(other) => decision,
        Silence::Ask if can_refuse(other) => Fate::Unchanged,
        Silence::Ask => Fate::Waits,
    };
    // The replacement coordinator finds every vote that was cast, and treats a missing vote as no.
    let together = if can_refuse(A) || can_refuse(B) { Fate::Unchanged } else { Fate::Changed };
    let fates = match plan.keeper {
        Keeper::Coordinator => [alone(A, B), alone(B, A)],
        Keeper::Majority => [together; 2],
    };
    CommitRun { crash, fates }
}

/// Deprecated alias of [`CommitRun`].
#[deprecated(note = "now `CommitRun`")]
pub type Run = CommitRun;

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: Plan = Plan { keeper: Keeper::Coordinator, silence: Silence::Wait, has_refusal: false };

    /// Encodes each row as one letter per participant: changed, unchanged or waits.
    fn fates(plan: Plan) -> Vec<String> {
        let letter = |fate: &Fate| match fate {
            Fate::Changed => 'c',
            Fate::Unchanged => 'u',
            Fate::Waits => 'w',
        };
        table(&plan).iter().map(|run| run.fates.iter().map(letter).collect()).collect()
    }

    #[test]
    fn each_rule_has_its_fault_and_a_majority_has_none() {
        let table = [
            // no crash, before: ask A, ask B, decide, tell A, tell B
            (PLAN, "cc uu wu ww ww cw"),
            (Plan { silence: Silence::Ask, ..PLAN }, "cc uu uu ww ww cc"),
            (Plan { silence: Silence::Abort, ..PLAN }, "cc uu uu uu uu cu"),
            (Plan { silence: Silence::Commit, ..PLAN }, "cc uu cu cc cc cc"),
            (Plan { keeper: Keeper::Majority, ..PLAN }, "cc uu uu cc cc cc"),
            (Plan { has_refusal: true, ..PLAN }, "uu uu wu wu wu uu"),
            (Plan { has_refusal: true, silence: Silence::Commit, ..PLAN }, "uu uu cu cu cu uu"),
            (Plan { has_refusal: true, keeper: Keeper::Majority, ..PLAN }, "uu uu uu uu uu uu"),
        ];
        for (plan, expected) in table {
            assert_eq!(fates(plan).join(" "), expected, "{plan:?}");
        }
    }

    #[test]
    fn with_one_keeper_no_rule_keeps_both_together_and_lets_nobody_wait() {
        let is_good = |run: &CommitRun| run.is_whole() && !run.has_waiting();
        for silence in [Silence::Wait, Silence::Ask, Silence::Abort, Silence::Commit] {
            let plan = Plan { silence, ..PLAN };
            assert!(!table(&plan).iter().all(is_good), "{plan:?}");
            assert!(table(&Plan { keeper: Keeper::Majority, ..plan }).iter().all(is_good), "{plan:?}");
        }
    }
}
