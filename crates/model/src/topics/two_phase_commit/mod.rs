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
//! An [`Execution`] has the messages of one run, and can go on to the coordinator's recovery.
//!
//! Not modelled: participant crashes and lost messages. For the number of transactions that a crash blocks, see
//! [`maths::commit`](crate::topics::two_phase_commit::formulas).

mod execution;
pub mod formulas;

pub use execution::{CommitEvent, Decision, Execution, Resolution, Verdict};

/// Storage for the votes and the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionStore {
    /// The coordinator's own log.
    Coordinator,
    /// A majority of several servers, one of which may crash.
    Majority,
}

/// Behaviour of an in-doubt participant: one that has voted yes and receives no decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InDoubtPolicy {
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
    /// Where the votes and the decision are persisted.
    pub decision_store: DecisionStore,
    /// In-doubt policy of the participants.
    pub in_doubt_policy: InDoubtPolicy,
    /// Whether B votes no, for example because its account is closed.
    pub has_refusal: bool,
}

/// One of the databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Participant {
    A,
    B,
}

impl Participant {
    /// Returns the other participant.
    pub fn peer(self) -> Participant {
        if self == A { B } else { A }
    }
}

use Participant::{A, B};

/// A step of the coordinator: send a prepare request, log the decision, or send the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Prepare(Participant),
    Decide,
    Tell(Participant),
}

/// The coordinator's steps in a run without a crash.
pub const STEPS: [Step; 5] = [Step::Prepare(A), Step::Prepare(B), Step::Decide, Step::Tell(A), Step::Tell(B)];

/// Final state of the transaction at one participant: committed, aborted or blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TxnState {
    Committed,
    Aborted,
    /// Blocked in doubt, holding its locks until the coordinator recovers.
    Blocked,
}

/// Result of one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitRun {
    /// The crash point, if any: index of the step of [`STEPS`] before which the coordinator crashed.
    pub crash: Option<usize>,
    /// Transaction states at A and B.
    pub states: [TxnState; 2],
}

impl CommitRun {
    /// Returns whether atomicity holds. A blocked participant will follow the decision, so it matches either outcome.
    pub fn is_atomic(&self) -> bool {
        !(self.states.contains(&TxnState::Committed) && self.states.contains(&TxnState::Aborted))
    }

    /// Returns whether any participant is blocked.
    pub fn is_blocked(&self) -> bool {
        self.states.contains(&TxnState::Blocked)
    }
}

/// Runs the plan without a crash, then once for each crash point.
pub fn table(plan: &Plan) -> Vec<CommitRun> {
    std::iter::once(None).chain((0..STEPS.len()).map(Some)).map(|crash| run(plan, crash)).collect()
}

/// Runs the plan with a coordinator crash just before the given step of [`STEPS`], or without a crash.
pub fn run(plan: &Plan, crash: Option<usize>) -> CommitRun {
    let done = &STEPS[..crash.unwrap_or(STEPS.len())];
    let states = match plan.decision_store {
        DecisionStore::Coordinator => [A, B].map(|participant| fate_alone(plan, done, participant)),
        // The replacement coordinator finds every vote that was cast, and treats a missing vote as no.
        DecisionStore::Majority if can_abort(plan, done, A) || can_abort(plan, done, B) => [TxnState::Aborted; 2],
        DecisionStore::Majority => [TxnState::Committed; 2],
    };
    CommitRun { crash, states }
}

/// Returns a participant's fate if no coordinator takes over after the steps that are `done`.
fn fate_alone(plan: &Plan, done: &[Step], participant: Participant) -> TxnState {
    if let Some(state) = certain_state(plan, done, participant) {
        return state;
    }
    match plan.in_doubt_policy {
        InDoubtPolicy::Wait => TxnState::Blocked,
        InDoubtPolicy::Abort => TxnState::Aborted,
        InDoubtPolicy::Commit => TxnState::Committed,
        InDoubtPolicy::Ask => certain_state(plan, done, participant.peer()).unwrap_or(TxnState::Blocked),
    }
}

/// Returns a participant's fate, unless it is in doubt.
fn certain_state(plan: &Plan, done: &[Step], participant: Participant) -> Option<TxnState> {
    let knows_decision = done.contains(&Step::Tell(participant));
    if knows_decision {
        return Some(if plan.has_refusal { TxnState::Aborted } else { TxnState::Committed });
    }
    can_abort(plan, done, participant).then_some(TxnState::Aborted)
}

/// Returns whether a participant has not voted yes, and so can force an abort.
fn can_abort(plan: &Plan, done: &[Step], participant: Participant) -> bool {
    !done.contains(&Step::Prepare(participant)) || plan.has_refusal && participant == B
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: Plan =
        Plan { decision_store: DecisionStore::Coordinator, in_doubt_policy: InDoubtPolicy::Wait, has_refusal: false };

    /// Encodes each row as one letter per participant: changed, unchanged or waits.
    fn outcomes(plan: Plan) -> Vec<String> {
        let letter = |state: &TxnState| match state {
            TxnState::Committed => 'c',
            TxnState::Aborted => 'u',
            TxnState::Blocked => 'w',
        };
        table(&plan).iter().map(|run| run.states.iter().map(letter).collect()).collect()
    }

    #[test]
    fn outcomes_by_in_doubt_policy_and_crash_point() {
        let table = [
            // no crash, before: ask A, ask B, decide, tell A, tell B
            (PLAN, "cc uu wu ww ww cw"),
            (Plan { in_doubt_policy: InDoubtPolicy::Ask, ..PLAN }, "cc uu uu ww ww cc"),
            (Plan { in_doubt_policy: InDoubtPolicy::Abort, ..PLAN }, "cc uu uu uu uu cu"),
            (Plan { in_doubt_policy: InDoubtPolicy::Commit, ..PLAN }, "cc uu cu cc cc cc"),
            (Plan { decision_store: DecisionStore::Majority, ..PLAN }, "cc uu uu cc cc cc"),
            (Plan { has_refusal: true, ..PLAN }, "uu uu wu wu wu uu"),
            (Plan { has_refusal: true, in_doubt_policy: InDoubtPolicy::Commit, ..PLAN }, "uu uu cu cu cu uu"),
            (Plan { has_refusal: true, decision_store: DecisionStore::Majority, ..PLAN }, "uu uu uu uu uu uu"),
        ];
        for (plan, expected) in table {
            assert_eq!(outcomes(plan).join(" "), expected, "{plan:?}");
        }
    }

    #[test]
    fn only_a_replicated_decision_is_atomic_and_non_blocking() {
        let is_good = |run: &CommitRun| run.is_atomic() && !run.is_blocked();
        for in_doubt_policy in [InDoubtPolicy::Wait, InDoubtPolicy::Ask, InDoubtPolicy::Abort, InDoubtPolicy::Commit] {
            let plan = Plan { in_doubt_policy, ..PLAN };
            assert!(!table(&plan).iter().all(is_good), "{plan:?}");
            assert!(table(&Plan { decision_store: DecisionStore::Majority, ..plan }).iter().all(is_good), "{plan:?}");
        }
    }
}
