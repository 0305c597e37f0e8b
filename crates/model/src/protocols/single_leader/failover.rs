//! Failover: leader failure detection, election and fencing.
//!
//! 1. Followers ping the leader. A follower whose ping times out *suspects* the leader, possibly wrongly: a slow leader
//!    is indistinguishable from a dead one.
//! 2. That follower runs an election for a new term, asking all others for their log position (`RequestPosition`,
//!    `Position`). It promotes the most up-to-date replica (`Promote`), which loses the least data. Ties go to the
//!    lowest id.
//! 3. The new leader announces itself (`NewLeader`) until all have acknowledged, and requests then go to it.
//!
//! With `majority`, an election needs replies from more than half of all replicas, and each replica replies to one
//! election per term. No term then has two leaders, and only the majority side of a partition can elect one. A replica
//! that still hears from the leader does not reply, so one that rejoins after a partition does not normally depose it
//! (PreVote: Ongaro's thesis, 2014, §9.6). A follower stops hearing from the leader once its own pings have been
//! outstanding for half the timeout. Without `majority`, a single suspicion is enough, and the suspecting replica
//! chooses among those that it can reach.
//!
//! With `fencing`, a replica rejects (`Stale`) messages from any term older than the latest election it took part in. A
//! returning old leader steps down on first contact, adopts the new leader's log and *discards* its own extra entries.
//! Without fencing, terms are never compared: the old leader keeps leading, followers accept entries from both, and the
//! first entry at an index stays.
//!
//! Majority and fencing together are essentially Raft (Ongaro and Ousterhout 2014), with two differences. The replica
//! that runs an election is not always the one elected. And logs are reconciled by one announcement that carries the
//! last index of each term, like Kafka's leader epochs, instead of by stepping back entry by entry. A write
//! acknowledged by a majority is then never lost, because every election consults a member of that majority.
//!
//! **Caveat.** An old leader that has not heard of the new term keeps serving reads, and also writes if replication is
//! asynchronous. Majority and fencing protect the logs, not its clients, whose acknowledged writes are lost.
//!
//! With an in-sync set, a controller takes the place of the majority (`controlled.rs`).
//!
//! Not modelled: leases, which would stop an old leader in time as far as clocks can be trusted.

use std::cmp::Ordering;
use std::rc::Rc;

use super::controlled::current_assignment;
use super::log::TermEnds;
use super::{Message, Note, Replica, SingleLeader, Term, Timer};
use crate::protocols::quorum_system::members;
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// Failover settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Failover {
    /// Ping interval; at least 1 ms.
    pub ping: Tick,
    /// Time after which an unanswered ping makes the leader suspect. Must exceed the round-trip time.
    pub timeout: Tick,
    /// Whether an election needs replies from more than half of all replicas. With two replicas, that means both.
    pub majority: bool,
    /// Whether messages from older terms are rejected.
    pub fencing: bool,
    /// Start-up time of a promoted replica: zero for a hot standby, longer for a cold one.
    pub startup: Tick,
}

/// A follower's failure detector for its leader.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FailureDetector {
    /// Number of pings sent.
    n_pings: u32,
    /// Sequence number of the last ping that was answered or no longer needs an answer.
    answered: u32,
    /// Whether the replica is backing off after a failed election.
    is_backing_off: bool,
}

/// An election that this replica is running.
#[derive(Clone, Copy, Debug)]
pub struct Election {
    term: u16,
    suspected: u8,
    /// Bitmask of the replicas that have replied, including this one.
    answered: u32,
    best: u8,
    best_log: LogPosition,
}

/// A log's last term and last index.
type LogPosition = (Option<Term>, u32);

// Failure detection.
impl SingleLeader {
    pub(super) fn start_pinging(&self, out: &mut Outbox<Self>) {
        if let Some(Failover { ping, .. }) = self.failover {
            // Jitter the first ping, so that followers are not synchronised.
            let start = Tick(1 + out.draw(ping.0));
            out.background(start, Timer::Ping);
        }
    }

    pub(super) fn ping(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(Failover { ping, timeout, .. }) = self.failover else { return };
        if replica.leader_state.is_none() {
            replica.detector.n_pings += 1;
            let term = replica.term;
            let number = replica.detector.n_pings;
            if term.leader != replica.id {
                out.send(term.leader, Message::Ping { term, number });
            }
            out.background(timeout, Timer::PingTimeout(number));
        }
        out.background(ping, Timer::Ping);
    }

    pub(super) fn on_unanswered(&self, replica: &mut Replica, number: u32, out: &mut Outbox<Self>) {
        if replica.detector.answered < number && !replica.detector.is_backing_off && replica.is_idle() {
            self.suspect(replica, out);
        }
    }

    fn suspect(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let leader = replica.term.leader;
        if leader != replica.id {
            out.note(Note::Suspects { leader });
        }
        if replica.assignment.is_some() {
            self.ask_to_lead(replica, out);
        } else {
            self.start_election(replica, out);
        }
    }

    /// Replies to a `Ping` or `RequestPosition`.
    pub(super) fn answer_inquiry(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Ping { term, .. } if self.reject_if_stale(replica, from, *term, out) => {}
            Message::Ping { number, .. } if replica.leader_state.is_some() => {
                out.send(from, Message::Pong { number: *number });
            }
            Message::RequestPosition { number } => self.on_request_position(replica, from, *number, out),
            _ => {}
        }
    }

    /// Replies `Stale` and returns `true` if fencing rejects a message from `term`.
    pub(super) fn reject_if_stale(&self, replica: &Replica, from: u8, term: Term, out: &mut Outbox<Self>) -> bool {
        let is_refused = self.has_fencing() && replica.highest_term() > term;
        if is_refused {
            out.send(from, Message::Stale { term: replica.highest_term() });
        }
        is_refused
    }

    pub(super) fn is_deposed(&self, replica: &Replica) -> bool {
        self.has_fencing() && replica.highest_term() > replica.term
    }
}

// Elections.
impl SingleLeader {
    fn start_election(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(Failover { timeout, majority, .. }) = self.failover else { return };
        let number = replica.highest_term().number.saturating_add(1);
        if !majority {
            replica.promised = number;
        }
        let suspected = replica.term.leader;
        let answered = 1 << replica.id;
        let election =
            Election { term: number, suspected, answered, best: replica.id, best_log: self.log_position(replica) };
        replica.election = Some(election);
        out.note(Note::AsksAll);
        out.peers().for_each(|peer| out.send(peer, Message::RequestPosition { number }));
        out.background(timeout, Timer::ElectionTimeout(number));
        self.elect_if_all_answered(replica, out);
    }

    /// Replies to an election for term `proposed` with this replica's log position, unless a rule forbids taking part.
    fn on_request_position(&self, replica: &mut Replica, from: u8, proposed: u16, out: &mut Outbox<Self>) {
        let Some(Failover { majority, fencing, .. }) = self.failover else { return };
        let promised = replica.highest_term().number;

        let is_fenced_off = fencing && (proposed < promised || proposed <= replica.term.number);
        // With a majority, each replica replies to one election per term.
        let is_vote_spent = majority && proposed <= promised;
        if is_fenced_off || is_vote_spent {
            return out.send(from, Message::Stale { term: replica.highest_term() });
        }
        if majority && replica.hears_leader(self) {
            let leader = Some(replica.term.leader).filter(|leader| *leader != replica.id);
            return out.note(Note::HearsLeader { leader, from });
        }
        // Of two concurrent elections, the one run by the lower id continues.
        if majority && replica.election.is_some_and(|own| own.term >= proposed && replica.id < from) {
            return;
        }

        replica.promised = promised.max(proposed);
        // The initiator will either find a leader or suspect the next one itself.
        replica.detector.reset();
        if fencing && replica.leader_state.is_some() {
            out.note(Note::StepsDown { number: proposed, leader: None });
            self.step_down(replica, out);
        }
        let keeps_own_election = |own: &Election| match own.term.cmp(&proposed) {
            Ordering::Greater => true,
            // With a majority, its one vote in this term has just gone to the other election.
            Ordering::Equal => !majority,
            // Either rule forbids a term older than the one that it has just promised.
            Ordering::Less => !majority && !fencing,
        };
        replica.election = replica.election.filter(keeps_own_election);

        out.send(from, Message::Position { number: proposed, last: replica.log.last_term(), len: replica.log.len() });
    }

    pub(super) fn on_position(
        &self,
        replica: &mut Replica,
        from: u8,
        number: u16,
        log: LogPosition,
        out: &mut Outbox<Self>,
    ) {
        let log = self.comparable(log);
        let Some(election) = replica.election.as_mut().filter(|election| election.term == number) else { return };
        election.answered |= 1 << from;
        if log > election.best_log || log == election.best_log && from < election.best {
            election.best = from;
            election.best_log = log;
        }
        self.elect_if_all_answered(replica, out);
    }

    /// Returns the replica's log position, as elections compare it.
    fn log_position(&self, replica: &Replica) -> LogPosition {
        self.comparable((replica.log.last_term(), replica.log.len()))
    }

    /// Omits a position's term if there is no fencing, without which terms are meaningless.
    fn comparable(&self, (term, len): LogPosition) -> LogPosition {
        if self.has_fencing() { (term, len) } else { (None, len) }
    }

    /// Finishes the election early once every replica except the suspect has replied.
    fn elect_if_all_answered(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(election) = &replica.election else { return };
        let has_answered = |peer: u8| election.answered >> peer & 1 == 1;
        if out.peers().all(|peer| peer == election.suspected || has_answered(peer)) && self.has_quorum(election) {
            self.elect(replica, out);
        }
    }

    fn has_quorum(&self, election: &Election) -> bool {
        let needs_majority = self.failover.is_some_and(|failover| failover.majority);
        !needs_majority || election.n_answers() >= self.majority()
    }

    fn majority(&self) -> u8 {
        self.n / 2 + 1
    }

    /// If no live replica can acknowledge writes or be elected to, returns the replicas whose logs may yet prevail: the
    /// leader without failover, and otherwise each that could be elected once all are up again.
    pub(super) fn electable_after_recovery<'a>(&self, replicas: &'a [(Replica, bool)]) -> Vec<&'a Replica> {
        if let Some(assignment) = current_assignment(replicas) {
            let in_sync = || members(assignment.in_sync).map(|id| &replicas[usize::from(id)]);
            let can_lead = in_sync().any(|(_, is_up)| *is_up);
            return if can_lead { Vec::new() } else { in_sync().map(|(replica, _)| replica).collect() };
        }

        let n_up = replicas.iter().filter(|(_, is_up)| *is_up).count();
        let n_voters = match self.failover {
            Some(Failover { majority: true, .. }) => usize::from(self.majority()),
            _ => 1,
        };
        let can_acknowledge = replicas.iter().any(|(replica, is_up)| {
            *is_up && replica.leader_state.is_some() && n_up > usize::from(self.min_followers())
        });
        let can_elect = self.failover.is_some() && n_up >= n_voters;
        if can_acknowledge || can_elect {
            return Vec::new();
        }

        let all = replicas.iter().map(|(replica, _)| replica);
        all.filter(|replica| self.may_prevail(replica, replicas, n_voters)).collect()
    }

    fn may_prevail(&self, replica: &Replica, replicas: &[(Replica, bool)], n_voters: usize) -> bool {
        if self.failover.is_none() {
            return replica.term.leader == replica.id;
        }
        let voters = replicas.iter().filter(|(voter, _)| self.log_position(voter) <= self.log_position(replica));
        voters.count() >= n_voters
    }

    /// Handles the election timeout by counting the replies.
    pub(super) fn on_count(&self, replica: &mut Replica, number: u16, out: &mut Outbox<Self>) {
        let Some(election) = replica.election.filter(|election| election.term == number) else { return };
        if self.has_quorum(&election) {
            return self.elect(replica, out);
        }
        out.note(Note::NoMajority { n_answers: election.n_answers(), n_needed: self.majority() });
        self.back_off(replica, out);
    }

    /// Abandons an election and schedules a retry after a random backoff, so that concurrent elections do not block
    /// each other for ever.
    pub(super) fn back_off(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let timeout = self.failover.map_or(Tick::ZERO, |failover| failover.timeout);
        replica.election = None;
        replica.detector.is_backing_off = true;
        let backoff = Tick(1 + out.draw(2 * timeout.0));
        out.background(backoff, Timer::TryAgain(replica.detector.n_pings));
    }

    pub(super) fn try_again(&self, replica: &mut Replica, n_pings: u32, out: &mut Outbox<Self>) {
        replica.detector.is_backing_off = false;
        if replica.detector.answered < n_pings && replica.is_idle() {
            self.suspect(replica, out);
        }
    }

    fn elect(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(Election { term: number, best, best_log, .. }) = replica.election.take() else { return };
        // With a majority, the initiator promises its own term only after winning, so that a term unknown to all others
        // deposes no leader. It may therefore have accepted more entries from the old leader, and those count.
        replica.promised = replica.promised.max(number);
        let own_log = self.log_position(replica);
        let is_own = own_log > best_log || own_log == best_log && replica.id < best;
        let best = if is_own { replica.id } else { best };
        replica.detector.reset();
        if best == replica.id {
            self.on_promote(replica, number, out)
        } else {
            out.send(best, Message::Promote { number })
        }
    }

    /// Makes this replica the leader of term `number`.
    pub(super) fn on_promote(&self, replica: &mut Replica, number: u16, out: &mut Outbox<Self>) {
        let Some(Failover { majority, fencing, startup, .. }) = self.failover else { return };
        let term = Term { number, leader: replica.id };
        let breaks_promise = (majority || fencing) && number < replica.promised;
        let is_fenced_off = fencing && term <= replica.term;
        if replica.leader_state.is_some() || breaks_promise || is_fenced_off {
            return;
        }
        out.note(Note::IsChosen { n_entries: replica.log.len() });
        replica.enter_term(term);
        self.take_over(replica, startup, out);
    }
}

// Following.
impl SingleLeader {
    /// Announces this replica's leadership to all others.
    pub(super) fn announce(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.peers().for_each(|peer| self.announce_to(replica, peer, out));
        self.set_resend_timer(replica, out);
    }

    pub(super) fn announce_to(&self, replica: &Replica, peer: u8, out: &mut Outbox<Self>) {
        let is_new = replica.leader_state.as_ref().is_some_and(|leader_state| leader_state.is_new);
        let term_ends: Rc<TermEnds> = replica.log.term_ends().into();
        out.send(peer, Message::NewLeader { term: replica.term, shape: term_ends, is_new });
    }

    /// Handles a leader's announcement. With fencing, a replica follows any term that is not stale. Without it, a
    /// leader goes on leading, and a follower follows only a leader that was just elected rather than restarted.
    pub(super) fn on_new_leader(
        &self,
        replica: &mut Replica,
        term: Term,
        term_ends: &TermEnds,
        is_just_elected: bool,
        out: &mut Outbox<Self>,
    ) {
        if self.reject_if_stale(replica, term.leader, term, out) {
            return;
        }

        let is_other_term = replica.term != term;
        if self.has_fencing() && is_other_term {
            if replica.leader_state.is_some() {
                out.note(Note::StepsDown { number: term.number, leader: Some(term.leader) });
                self.step_down(replica, out);
            }
            replica.enter_term(term);
            out.note(Note::Follows { term });
            self.reconcile_log(replica, term_ends, out);
        } else if is_other_term && replica.leader_state.is_some() {
            out.note(Note::GoesOn { leader: term.leader });
        } else if is_other_term && is_just_elected {
            replica.enter_term(term);
            out.note(Note::Follows { term });
        }

        if !self.isolates(replica, term) {
            out.send(term.leader, Message::Appended { term, upto: replica.log.len() });
        }
    }

    /// Discards the entries that the leader's log lacks. No later leader's log has them either.
    fn reconcile_log(&self, replica: &mut Replica, term_ends: &TermEnds, out: &mut Outbox<Self>) {
        let n_shared = replica.log.n_shared(term_ends);
        for (entry, index) in replica.log.truncate(n_shared).into_iter().zip(n_shared + 1..) {
            out.note(Note::Discards { entry, index, leader: replica.term.leader });
        }
    }

    /// Handles a rejection that reveals a newer term.
    pub(super) fn on_stale(&self, replica: &mut Replica, term: Term, out: &mut Outbox<Self>) {
        let is_newer = term > replica.highest_term();
        replica.promised = replica.promised.max(term.number);
        if is_newer && self.has_fencing() && replica.leader_state.is_some() {
            out.note(Note::StepsDown { number: term.number, leader: None });
            self.step_down(replica, out);
        }
        if replica.election.is_some_and(|election| election.term < term.number) {
            self.back_off(replica, out);
        }
    }
}

impl Replica {
    /// Returns the highest term known. A term whose election it only took part in has no leader yet.
    fn highest_term(&self) -> Term {
        self.term.max(Term { number: self.promised, leader: 0 })
    }

    /// Returns whether it is the leader, or has had no ping outstanding for more than half the timeout. By the time one
    /// follower suspects the leader, the others have therefore stopped hearing from it too.
    fn hears_leader(&self, config: &SingleLeader) -> bool {
        let Some(Failover { ping, timeout, .. }) = config.failover else { return true };
        if self.leader_state.is_some() {
            return true;
        }
        let n_unanswered = u64::from(self.detector.n_pings - self.detector.answered);
        let suspects_leader = self.election.is_some() || self.detector.is_backing_off;
        !suspects_leader && 2 * n_unanswered * ping.0 <= timeout.0
    }

    /// Returns whether it is neither the leader nor running an election.
    fn is_idle(&self) -> bool {
        self.leader_state.is_none() && self.election.is_none()
    }

    /// Adopts a term and its leader, which may be this replica.
    fn enter_term(&mut self, term: Term) {
        self.term = term;
        self.promised = self.promised.max(term.number);
        self.election = None;
        self.out_of_order.clear();
        self.detector.reset();
    }

    pub(super) fn on_pong(&mut self, from: u8, number: u32) {
        // Ping numbers restart after a crash, and a reply to an earlier ping may still arrive.
        if from == self.term.leader && number <= self.detector.n_pings {
            self.detector.answered = self.detector.answered.max(number);
        }
    }
}

impl FailureDetector {
    /// Stops waiting for replies to the pings sent so far.
    fn reset(&mut self) {
        self.answered = self.n_pings;
    }
}

impl Election {
    fn n_answers(&self) -> u8 {
        self.answered.count_ones() as u8
    }
}
