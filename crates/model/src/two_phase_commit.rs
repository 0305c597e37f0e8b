//! Two databases that must change together, and the coordinator between them, which crashes.
//!
//! In two-phase commit (Gray, *Notes on Data Base Operating Systems*, 1978) the coordinator asks each participant in
//! turn. Each saves its part, locks it, and votes. If both have voted yes, the coordinator writes “commit” to its log:
//! that is the decision. Then it tells each participant.
//!
//! ```text
//! ask A, ask B, decide, tell A, tell B        a crash before “decide”: A and B have voted yes, and may only wait
//! ```
//!
//! [`table`] tries a crash before each of these steps, so what holds in every row always holds. A participant that has
//! not voted yet gives up by itself. One that has voted yes follows the [`Silence`] rule, unless a majority of several
//! servers keeps votes and decision: then another of them finishes the work, as in Paxos Commit (Gray and Lamport,
//! *Consensus on Transaction Commit*, 2006), which costs one message delay more.
//!
//! What is left out: participants that crash, and what happens when the coordinator is back. It then finds its log, and
//! whoever waits learns the decision. How many transactions wait at a crash is in
//! [`maths::commit`](crate::maths::commit).

/// Who keeps votes and decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keeper {
    /// The coordinator's own log.
    Coordinator,
    /// Most of several servers, of which one may crash.
    Majority,
}

/// What a participant does that has voted yes and hears nothing more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// It keeps its part locked until the coordinator is back.
    Wait,
    /// It asks the other participants, and waits if none of them can say.
    Ask,
    /// It undoes its part.
    Abort,
    /// It makes its part final.
    Commit,
}

/// How the databases change together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub keeper: Keeper,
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

/// Something that the coordinator does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Ask(Participant),
    Decide,
    Tell(Participant),
}

/// What the coordinator does if it does not crash.
pub const STEPS: [Step; 5] = [Step::Ask(A), Step::Ask(B), Step::Decide, Step::Tell(A), Step::Tell(B)];

/// What became of a participant's part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Changed,
    Unchanged,
    /// It is locked, until the coordinator is back.
    Waits,
}

/// What came of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitRun {
    /// Before which of [`STEPS`] the coordinator crashed, if it did.
    pub crash: Option<usize>,
    /// Of A and of B.
    pub fates: [Fate; 2],
}

impl CommitRun {
    /// Whether neither part changed without the other. What waits will follow the decision, and counts as either.
    pub fn is_whole(&self) -> bool {
        !(self.fates.contains(&Fate::Changed) && self.fates.contains(&Fate::Unchanged))
    }

    /// Whether anybody waits.
    pub fn has_waiting(&self) -> bool {
        self.fates.contains(&Fate::Waits)
    }
}

/// A run without a crash, then one for each step before which the coordinator can crash.
pub fn table(plan: &Plan) -> Vec<CommitRun> {
    std::iter::once(None).chain((0..STEPS.len()).map(Some)).map(|crash| run(plan, crash)).collect()
}

/// What happens if the coordinator crashes just before one of [`STEPS`], or never.
pub fn run(plan: &Plan, crash: Option<usize>) -> CommitRun {
    let done = &STEPS[..crash.unwrap_or(STEPS.len())];
    let is_told = |who| done.contains(&Step::Tell(who));
    // Whoever has not promised anything can make the other give up.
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
    // The next server of the majority finds all votes that were given, and a missing one is a no.
    let together = if can_refuse(A) || can_refuse(B) { Fate::Unchanged } else { Fate::Changed };
    let fates = match plan.keeper {
        Keeper::Coordinator => [alone(A, B), alone(B, A)],
        Keeper::Majority => [together; 2],
    };
    CommitRun { crash, fates }
}

/// The earlier name of [`CommitRun`].
#[deprecated(note = "now `CommitRun`")]
pub type Run = CommitRun;

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: Plan = Plan { keeper: Keeper::Coordinator, silence: Silence::Wait, has_refusal: false };

    /// A letter for each participant: changed, unchanged, waits.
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
