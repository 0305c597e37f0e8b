//! One run of two-phase commit, message by message.
//!
//! The coordinator works through [`STEPS`] until it crashes. Then a replica takes over, if there is one, the
//! participants time out, and finally the coordinator may restart. A restarted coordinator that finds no decision in its
//! log aborts (Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in Database Systems*, 1987, §7.4).

use super::Participant::{A, B};
use super::{CommitRun, DecisionStore, InDoubtPolicy, Participant, Plan, STEPS, Step, TxnState};

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Commit,
    Abort,
}

/// An event in an [`Execution`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CommitEvent {
    /// The coordinator asks a participant to prepare.
    Prepare(Participant),
    /// A participant votes. After a yes, it is in doubt and holds its locks.
    Vote { from: Participant, is_yes: bool },
    /// The coordinator writes its decision to its log.
    Log(Decision),
    /// The coordinator sends its decision to a participant.
    Tell(Participant, Decision),
    /// The coordinator crashes.
    Crash,
    /// A replica of the coordinator takes over, and decides from the stored votes.
    TakeOver(Decision),
    /// A participant times out and decides alone.
    Timeout(Participant, Decision),
    /// A participant in doubt asks its peer for the outcome. The answer is `None` if the peer is in doubt too.
    AskPeer { from: Participant, answer: Option<Decision> },
    /// The coordinator restarts. It keeps the decision in its log, or else logs an abort.
    Restart(Decision),
    /// The replica or the restarted coordinator sends the decision to a participant in doubt.
    Resolve(Participant, Decision),
}

impl CommitEvent {
    /// Returns whether a participant sends or receives this message, or takes this decision.
    pub fn involves(self, participant: Participant) -> bool {
        use CommitEvent::{AskPeer, Crash, Log, Prepare, Resolve, Restart, TakeOver, Tell, Timeout, Vote};
        match self {
            Prepare(own) | Vote { from: own, .. } | Tell(own, _) | Timeout(own, _) | Resolve(own, _) => {
                own == participant
            }
            AskPeer { .. } => true,
            Log(_) | Crash | TakeOver(_) | Restart(_) => false,
        }
    }
}

/// The reason for a participant's final state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Resolution {
    /// It received the decision before any crash.
    Told,
    /// It voted no, and so aborted at once.
    VotedNo,
    /// It timed out before it had voted, when aborting is safe.
    NeverVoted,
    /// It timed out in doubt, and made a heuristic decision.
    Guessed,
    /// It learned the outcome from its peer.
    AskedPeer,
    /// It received the decision from a replica, or from the restarted coordinator.
    Recovered,
}

/// The overall result of an [`Execution`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// Both participants have this outcome, and the coordinator has decided no other.
    Agreed(Decision),
    /// At least one participant is still in doubt.
    Blocked,
    /// One participant has committed and the other has aborted.
    NotAtomic,
    /// Both participants have this outcome, but the coordinator has logged the opposite.
    AgainstLog(Decision),
}

/// The events of one transaction, and the state in which they leave each participant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Execution {
    crash: Option<usize>,
    events: Vec<CommitEvent>,
    /// The coordinator's durable decision.
    logged: Option<Decision>,
    /// Whether each participant has voted yes.
    is_prepared: [bool; 2],
    outcomes: [Option<(Decision, Resolution)>; 2],
}

impl Execution {
    /// Runs the plan with a coordinator crash just before the given step of [`STEPS`], or without a crash.
    ///
    /// # Panics
    /// If `crash` is greater than the number of steps.
    pub fn new(plan: &Plan, crash: Option<usize>) -> Execution {
        let mut execution =
            Execution { crash, events: Vec::new(), logged: None, is_prepared: [false; 2], outcomes: [None; 2] };
        for step in &STEPS[..crash.unwrap_or(STEPS.len())] {
            execution.perform(plan, *step);
        }
        if crash.is_some() {
            execution.events.push(CommitEvent::Crash);
            if plan.decision_store == DecisionStore::Majority {
                execution.recover(CommitEvent::TakeOver, execution.tally());
            }
            execution.time_out(plan.in_doubt_policy);
        }
        execution
    }

    /// Restarts the coordinator, after the participants have timed out. Does nothing unless it is down and unreplaced.
    #[must_use]
    pub fn with_restart(mut self) -> Execution {
        let has_recovered = |event: &CommitEvent| matches!(event, CommitEvent::TakeOver(_) | CommitEvent::Restart(_));
        if self.crash.is_some() && !self.events.iter().any(has_recovered) {
            self.recover(CommitEvent::Restart, Decision::Abort);
        }
        self
    }

    /// Returns the index of the step of [`STEPS`] before which the coordinator crashed, if it did.
    pub fn crash(&self) -> Option<usize> {
        self.crash
    }

    /// Returns the events in order.
    pub fn events(&self) -> &[CommitEvent] {
        &self.events
    }

    /// Returns a participant's outcome and the reason for it, or `None` if it is blocked.
    pub fn outcome(&self, participant: Participant) -> Option<(Decision, Resolution)> {
        self.outcomes[participant as usize]
    }

    /// Returns the participants' final states.
    pub fn result(&self) -> CommitRun {
        let state = |outcome| match outcome {
            Some((Decision::Commit, _)) => TxnState::Committed,
            Some((Decision::Abort, _)) => TxnState::Aborted,
            None => TxnState::Blocked,
        };
        CommitRun { crash: self.crash, states: self.outcomes.map(state) }
    }

    /// Compares the participants' outcomes with each other and with the coordinator's log.
    pub fn verdict(&self) -> Verdict {
        match self.outcomes {
            [Some((a, _)), Some((b, _))] if a != b => Verdict::NotAtomic,
            [Some((both, _)), Some(_)] if self.contradicts_log() => Verdict::AgainstLog(both),
            [Some((both, _)), Some(_)] => Verdict::Agreed(both),
            _ => Verdict::Blocked,
        }
    }

    /// Returns whether a participant's outcome differs from the decision in the coordinator's log.
    pub fn contradicts_log(&self) -> bool {
        self.logged.is_some_and(|logged| self.outcomes.iter().flatten().any(|(own, _)| *own != logged))
    }

    /// Returns whether a participant can get no further while the coordinator is down. A restart ends that wait, but
    /// does not prevent it.
    pub fn blocks(&self) -> bool {
        let has_restarted = self.events.iter().any(|event| matches!(event, CommitEvent::Restart(_)));
        self.outcomes.iter().any(|outcome| outcome.is_none_or(|(_, why)| has_restarted && why == Resolution::Recovered))
    }

    /// Returns the events that a participant takes part in. It cannot tell apart two executions in which these are equal.
    pub fn seen_by(&self, participant: Participant) -> Vec<CommitEvent> {
        self.events.iter().copied().filter(|event| event.involves(participant)).collect()
    }

    fn perform(&mut self, plan: &Plan, step: Step) {
        match step {
            Step::Prepare(participant) => {
                let is_yes = !(plan.has_refusal && participant == B);
                self.events
                    .extend([CommitEvent::Prepare(participant), CommitEvent::Vote { from: participant, is_yes }]);
                self.is_prepared[participant as usize] = is_yes;
                if !is_yes {
                    self.settle(participant, Decision::Abort, Resolution::VotedNo);
                }
            }
            Step::Decide => {
                self.logged = Some(self.tally());
                self.events.push(CommitEvent::Log(self.tally()));
            }
            Step::Tell(participant) => {
                self.events.push(CommitEvent::Tell(participant, self.tally()));
                self.settle(participant, self.tally(), Resolution::Told);
            }
        }
    }

    /// Returns the decision that the votes so far allow. A missing vote counts as no.
    fn tally(&self) -> Decision {
        if self.is_prepared == [true; 2] { Decision::Commit } else { Decision::Abort }
    }

    fn is_in_doubt(&self, participant: Participant) -> bool {
        self.is_prepared[participant as usize] && self.outcome(participant).is_none()
    }

    /// Records a participant's outcome, unless it already has one.
    fn settle(&mut self, participant: Participant, decision: Decision, why: Resolution) {
        self.outcomes[participant as usize].get_or_insert((decision, why));
    }

    /// Sends the logged decision, or else `fallback`, to the participants in doubt.
    fn recover(&mut self, event: fn(Decision) -> CommitEvent, fallback: Decision) {
        let decision = *self.logged.get_or_insert(fallback);
        self.events.push(event(decision));
        for participant in [A, B] {
            if self.is_in_doubt(participant) {
                self.events.push(CommitEvent::Resolve(participant, decision));
                self.settle(participant, decision, Resolution::Recovered);
            }
        }
    }

    fn time_out(&mut self, policy: InDoubtPolicy) {
        for participant in [A, B] {
            if let Some((decision, why)) = self.decision_on_timeout(participant, policy) {
                self.events.push(CommitEvent::Timeout(participant, decision));
                self.settle(participant, decision, why);
            }
        }
        if policy == InDoubtPolicy::Ask {
            self.ask_peer();
        }
    }

    /// Returns what an undecided participant decides by itself, if anything.
    fn decision_on_timeout(&self, participant: Participant, policy: InDoubtPolicy) -> Option<(Decision, Resolution)> {
        if self.outcome(participant).is_some() {
            return None;
        }
        if !self.is_in_doubt(participant) {
            return Some((Decision::Abort, Resolution::NeverVoted));
        }
        match policy {
            InDoubtPolicy::Abort => Some((Decision::Abort, Resolution::Guessed)),
            InDoubtPolicy::Commit => Some((Decision::Commit, Resolution::Guessed)),
            InDoubtPolicy::Wait | InDoubtPolicy::Ask => None,
        }
    }

    fn ask_peer(&mut self) {
        // One exchange is enough: the question tells the peer that its sender is in doubt.
        let Some(from) = [B, A].into_iter().find(|participant| self.is_in_doubt(*participant)) else { return };
        let answer = self.outcome(from.peer()).map(|(decision, _)| decision);
        self.events.push(CommitEvent::AskPeer { from, answer });
        if let Some(decision) = answer {
            self.settle(from, decision, Resolution::AskedPeer);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::table;
    use super::CommitEvent::{Crash, Log, Prepare, Resolve, Restart, Tell, Vote};
    use super::Decision::{Abort, Commit};
    use super::*;

    const PLAN: Plan =
        Plan { decision_store: DecisionStore::Coordinator, in_doubt_policy: InDoubtPolicy::Wait, has_refusal: false };

    fn all_plans() -> Vec<Plan> {
        let mut plans = Vec::new();
        for decision_store in [DecisionStore::Coordinator, DecisionStore::Majority] {
            for in_doubt_policy in
                [InDoubtPolicy::Wait, InDoubtPolicy::Ask, InDoubtPolicy::Abort, InDoubtPolicy::Commit]
            {
                plans.extend([false, true].map(|has_refusal| Plan { decision_store, in_doubt_policy, has_refusal }));
            }
        }
        plans
    }

    /// `table` derives the final states from rules, without any messages.
    #[test]
    fn messages_lead_to_the_states_in_the_table() {
        for plan in all_plans() {
            for expected in table(&plan) {
                let execution = Execution::new(&plan, expected.crash);
                assert_eq!(execution.result(), expected, "{plan:?}");
                assert_eq!(execution.verdict() == Verdict::NotAtomic, !expected.is_atomic(), "{plan:?}");
                assert_eq!(execution.with_restart().blocks(), expected.is_blocked(), "{plan:?}");
            }
        }
    }

    #[test]
    fn a_restart_resolves_every_doubt_and_only_a_guess_goes_wrong() {
        for plan in all_plans() {
            for crash in 0..STEPS.len() {
                let execution = Execution::new(&plan, Some(crash)).with_restart();
                let reasons = [A, B].map(|participant| execution.outcome(participant).expect("it is not blocked").1);
                let is_agreed = matches!(execution.verdict(), Verdict::Agreed(_));
                assert!(is_agreed || reasons.contains(&Resolution::Guessed), "{execution:?}");
            }
        }
    }

    #[test]
    fn a_restarted_coordinator_follows_its_log_or_aborts() {
        let yes = |from| Vote { from, is_yes: true };
        let votes = [Prepare(A), yes(A), Prepare(B), yes(B)];
        let after_votes = |crash| {
            let execution = Execution::new(&PLAN, Some(crash)).with_restart();
            execution.events().strip_prefix(&votes).expect("both have voted").to_vec()
        };
        assert_eq!(after_votes(2), [Crash, Restart(Abort), Resolve(A, Abort), Resolve(B, Abort)]);
        assert_eq!(after_votes(4), [Log(Commit), Tell(A, Commit), Crash, Restart(Commit), Resolve(B, Commit)]);
    }

    #[test]
    fn participants_can_agree_with_each_other_and_contradict_the_log() {
        let guess = |in_doubt_policy, crash| Execution::new(&Plan { in_doubt_policy, ..PLAN }, Some(crash));
        assert_eq!(guess(InDoubtPolicy::Abort, 2).verdict(), Verdict::Agreed(Abort));
        assert_eq!(guess(InDoubtPolicy::Abort, 3).verdict(), Verdict::AgainstLog(Abort));
        assert_eq!(guess(InDoubtPolicy::Commit, 2).verdict(), Verdict::Agreed(Commit));
        assert_eq!(guess(InDoubtPolicy::Commit, 2).with_restart().verdict(), Verdict::AgainstLog(Commit));
    }

    #[test]
    fn a_participant_in_doubt_cannot_tell_three_crash_points_apart() {
        let seen = |crash| Execution::new(&PLAN, crash).seen_by(B);
        assert_eq!((0..STEPS.len()).filter(|at| seen(Some(*at)) == seen(Some(2))).collect::<Vec<_>>(), [2, 3, 4]);
        assert_ne!(seen(None), seen(Some(4)));
    }
}
