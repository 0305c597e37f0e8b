//! CASPaxos: leaderless, log-free consensus on each change of a register (Rystsov, "CASPaxos: Replicated State Machines
//! without logs", 2018).
//!
//! Any replica can act as proposer, in two phases. In the prepare phase it sends a ballot higher than any it knows:
//! `Prepare x 3.r0`. An acceptor that promises it rejects lower ballots from then on, and reports the value it last
//! accepted. With promises from a majority, the proposer applies the client's change to the value with the highest
//! ballot and starts the accept phase: `Accept x=7`. Once a majority has accepted the value it is *chosen*, since every
//! later majority contains an acceptor that reports it. A read is the identity change. It needs both phases, because
//! the value it finds may have been accepted by only a minority and could otherwise still be lost.
//!
//! An acceptor that has promised a higher ballot replies `Nack`, and the proposer retries above that ballot after a
//! random backoff. Duelling proposers may preempt each other for a long time, but never choose two values under one
//! ballot. A proposer is one of its own acceptors and makes its durable promise before sending, so it never reuses a
//! ballot. It serialises its requests for each key, which would otherwise preempt each other.
//!
//! **At-most-once execution.** A preempted attempt's value may have been accepted somewhere, then chosen and built on
//! by another proposer. The register therefore carries a session record for each client: its latest change to the key
//! and the response. A retry that finds its own operation there returns the recorded response, not one computed by any
//! of its own attempts. A retry that finds a later operation of the same client ends without a response, because the
//! client has moved on (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.3). Declined withdrawals are
//! recorded too, or a duplicate of the request might succeed later.
//!
//! **Accepted is not chosen.** The state table shows each acceptor's accepted value. It may be one that no read will
//! ever return, or one whose write was reported as failed and that a later read caused to be chosen. A value can be
//! chosen without its proposer knowing. A request is definitely refused only if none of its values was ever sent, which
//! the proposer records durably.
//!
//! Not implemented: membership changes, key deletion, the one-round-trip optimisation for a proposer that keeps its
//! ballot, and single-phase reads.

use std::fmt;
use std::rc::Rc;

use crate::protocols::version::VersionVector;
use crate::sim::history::{Command, Outcome, ReadValue, Value};
use crate::sim::latency::Leg;
use crate::sim::protocol::{Answer, Origin, Outbox, Protocol, Request, StoredValue};
use crate::units::ids::{CLIENTS_MAX, OpId, ShortStr};
use crate::units::tick::Tick;

/// CASPaxos configuration. Every replica is an acceptor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CasPaxos {
    /// How long a proposer keeps trying a request.
    pub timeout: Tick,
    /// Maximum backoff before a retry. The backoff is uniformly distributed.
    pub retry_pause_max: Tick,
    /// Maximum number of attempts per request.
    pub n_tries_max: u8,
}

/// A ballot number, unique per key and attempt. Ordered by round, then by replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct Ballot {
    /// Starts at 1; 0 means no ballot.
    pub round: u32,
    pub replica: u8,
}

/// The replicated state of one key.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Register {
    /// The value and the write that produced it; `None` before the first write.
    pub seen: Option<ReadValue>,
    /// Each client's latest change, for deduplication.
    sessions: Vec<SessionRecord>,
}

/// A client's latest applied change, with what is needed to repeat its response.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SessionRecord {
    client: u8,
    op: OpId,
    before: Option<ReadValue>,
    is_declined: bool,
}

/// A message between a proposer and an acceptor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Phase 1a: asks the acceptor to reject lower ballots.
    Prepare { key: ShortStr, ballot: Ballot },
    /// Phase 1b: promises to do so, and reports the last accepted ballot and value.
    Promise { key: ShortStr, ballot: Ballot, accepted: Ballot, register: Rc<Register> },
    /// Phase 2a: asks the acceptor to accept a value under the ballot.
    Accept { key: ShortStr, ballot: Ballot, register: Rc<Register> },
    /// Phase 2b: the acceptor has accepted the value.
    Accepted { key: ShortStr, ballot: Ballot },
    /// Rejects the ballot because a higher one has been promised.
    Nack { key: ShortStr, ballot: Ballot, promised: Ballot },
}

/// A proposer's decision, for the event log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    Prepares {
        key: ShortStr,
        ballot: Ballot,
    },
    Proposes {
        key: ShortStr,
        value: Option<Value>,
    },
    /// An earlier attempt of this request has already been applied.
    FindsDone {
        key: ShortStr,
    },
    Chosen {
        key: ShortStr,
        value: Option<Value>,
        n_accepted: u8,
        n_replicas: u8,
    },
    /// The attempt was preempted by a higher ballot.
    Preempted {
        key: ShortStr,
        by: Ballot,
    },
    GivesUp {
        key: ShortStr,
        n_answers: u8,
        n_needed: u8,
    },
    /// The request is dropped because its client has since made a later change.
    Drops {
        key: ShortStr,
    },
}

/// A proposer's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    GiveUp(OpId),
    Retry(OpId, Ballot),
}

/// A replica: an acceptor for every key and the proposer for its clients' requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// Durable acceptor state, sorted by key.
    acceptors: Vec<Acceptor>,
    /// Durable: each client's latest operation for which an `Accept` was sent.
    proposed: [Option<OpId>; CLIENTS_MAX as usize],
    /// Volatile: requests in progress, in arrival order.
    proposals: Vec<Proposal>,
    /// Write provenance for the checks, with one entry per attempt.
    origins: Vec<Origin>,
}

/// An acceptor's state for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Acceptor {
    key: ShortStr,
    promised: Ballot,
    accepted: Ballot,
    register: Rc<Register>,
}

/// A proposer's state for one request.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Proposal {
    request: Request,
    phase: Phase,
    /// Ballot of the current attempt.
    ballot: Ballot,
    n_tries: u8,
    /// Bitmask of the acceptors that have replied positively in this phase.
    votes: u32,
    /// The highest ballot reported in a `Nack`.
    highest_nack: Ballot,
    /// Whether the current attempt has received a `Nack`.
    is_preempted: bool,
    /// The highest accepted ballot among the promises. `register` is its value, and later the proposed value.
    highest_accepted: Ballot,
    register: Rc<Register>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Phase {
    /// Waiting for an earlier request for the same key.
    Queued,
    Preparing,
    /// Holds the outcome to send to the client.
    Accepting(Outcome),
}

impl Protocol for CasPaxos {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, _: u8) -> Replica {
        Replica { acceptors: Vec::new(), proposed: Default::default(), proposals: Vec::new(), origins: Vec::new() }
    }

    fn on_start(&self, _: &mut Replica, _: &mut Outbox<Self>) {}

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        if replica.proposals.iter().any(|proposal| proposal.request.op == request.op) {
            return;
        }
        // Use background timers: the waiting client already keeps the run alive.
        out.background(self.timeout, Timer::GiveUp(request.op));
        replica.proposals.push(Proposal::new(request.clone()));
        self.start_next(replica, request.key, out);
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Prepare { .. } | Message::Accept { .. } => {
                let vote = replica.vote(message);
                out.send(from, vote);
            }
            Message::Promise { key, ballot, accepted, register } => {
                let Some(at) = replica.find_proposal(*key, *ballot, AwaitedReply::Promise) else { return };
                let proposal = &mut replica.proposals[at];
                if *accepted > proposal.highest_accepted {
                    proposal.highest_accepted = *accepted;
                    proposal.register = register.clone();
                }
                if proposal.add_vote(from) == majority(out) {
                    self.propose(replica, at, out);
                }
            }
            Message::Accepted { key, ballot } => {
                let Some(at) = replica.find_proposal(*key, *ballot, AwaitedReply::Accepted) else { return };
                if replica.proposals[at].add_vote(from) == majority(out) {
                    self.on_chosen(replica, at, out);
                }
            }
            Message::Nack { key, ballot, promised } => self.on_nack(replica, *key, *ballot, *promised, out),
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        let (Timer::GiveUp(op) | Timer::Retry(op, _)) = timer;
        let Some(at) = replica.proposals.iter().position(|proposal| proposal.request.op == op) else { return };
        let proposal = &replica.proposals[at];
        match timer {
            Timer::Retry(_, ballot) if ballot != proposal.ballot => {}
            Timer::Retry(..) if proposal.n_tries < self.n_tries_max => self.prepare(replica, at, out),
            _ => self.give_up(replica, at, out),
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.proposals.clear();
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Prepare { .. } => Leg::Read,
            Message::Promise { .. } | Message::Nack { .. } => Leg::Reply,
            Message::Accept { .. } => Leg::Write,
            Message::Accepted { .. } => Leg::Ack,
        }
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        let stored = |acceptor: &Acceptor| {
            let ReadValue { value, write } = acceptor.register.seen.clone()?;
            Some(StoredValue { key: acceptor.key, value, write, about: acceptor.accepted.to_string(), is_hint: false })
        };
        replica.acceptors.iter().filter_map(stored).collect()
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        replica.origins.clone()
    }

    /// Without a majority nothing new is chosen, and the next majority still finds what was chosen before.
    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        let n_up = replicas.iter().filter(|(_, is_up)| *is_up).count();
        if n_up > replicas.len() / 2 {
            Vec::new()
        } else {
            replicas.iter().flat_map(|(replica, _)| self.holdings(replica)).collect()
        }
    }
}

/// Returns the quorum size.
fn majority(out: &Outbox<CasPaxos>) -> u8 {
    out.n_replicas / 2 + 1
}

// The proposer.
impl CasPaxos {
    /// Handles the rejection of `ballot` by an acceptor that has `promised` another. The first schedules a retry.
    fn on_nack(&self, replica: &mut Replica, key: ShortStr, ballot: Ballot, promised: Ballot, out: &mut Outbox<Self>) {
        let is_rejected = |proposal: &&mut Proposal| proposal.request.key == key && proposal.ballot == ballot;
        let Some(proposal) = replica.proposals.iter_mut().find(is_rejected) else { return };
        proposal.highest_nack = proposal.highest_nack.max(promised);
        if proposal.is_preempted {
            return;
        }

        // The attempt continues, since a majority may still agree before the backoff ends.
        proposal.is_preempted = true;
        out.note(Note::Preempted { key, by: promised });
        let backoff = Tick(1 + out.draw(self.retry_pause_max.0));
        out.background(backoff, Timer::Retry(proposal.request.op, ballot));
    }

    /// Starts the oldest request for a key, unless it is already in progress.
    fn start_next(&self, replica: &mut Replica, key: ShortStr, out: &mut Outbox<Self>) {
        let oldest = replica.proposals.iter().position(|proposal| proposal.request.key == key);
        if let Some(at) = oldest.filter(|at| replica.proposals[*at].phase == Phase::Queued) {
            self.prepare(replica, at, out);
        }
    }

    /// Starts phase 1 with a ballot above any that this replica has seen.
    fn prepare(&self, replica: &mut Replica, at: usize, out: &mut Outbox<Self>) {
        let key = replica.proposals[at].request.key;
        let promised = replica.acceptor(key).promised;
        let proposal = &mut replica.proposals[at];
        proposal.ballot = Ballot { round: promised.max(proposal.highest_nack).round + 1, replica: out.me };
        proposal.phase = Phase::Preparing;
        proposal.n_tries += 1;
        proposal.votes = 0;
        proposal.is_preempted = false;
        (proposal.highest_accepted, proposal.register) = Default::default();
        let ballot = proposal.ballot;
        out.note(Note::Prepares { key, ballot });
        self.broadcast(replica, Message::Prepare { key, ballot }, out);
    }

    /// Starts phase 2 by applying the change to the value with the highest accepted ballot.
    fn propose(&self, replica: &mut Replica, at: usize, out: &mut Outbox<Self>) {
        let proposal = &mut replica.proposals[at];
        let key = proposal.request.key;
        let client = proposal.request.client;
        let op = proposal.request.op;
        if proposal.register.has_later_op(client, op) {
            out.note(Note::Drops { key });
            replica.proposals.remove(at);
            return self.start_next(replica, key, out);
        }
        if proposal.register.has_applied(op) {
            out.note(Note::FindsDone { key });
        }
        if proposal.request.action.is_write() && !proposal.register.has_applied(op) {
            replica.origins.push(Origin::new(op, proposal.register.seen.iter().map(|seen| seen.write)));
        }
        let (register, outcome) = Register::apply(&proposal.register, &proposal.request);
        proposal.register = register.clone();
        proposal.phase = Phase::Accepting(outcome);
        proposal.votes = 0;
        let ballot = proposal.ballot;
        replica.proposed[usize::from(client)] = Some(op);
        out.note(Note::Proposes { key, value: register.value() });
        self.broadcast(replica, Message::Accept { key, ballot, register }, out);
    }

    /// Sends to all acceptors. The local one votes first, so that its vote is durable before any message leaves.
    fn broadcast(&self, replica: &mut Replica, message: Message, out: &mut Outbox<Self>) {
        let local_vote = replica.vote(&message);
        out.peers().for_each(|peer| out.send(peer, message.clone()));
        self.on_message(replica, out.me, &local_vote, out);
    }

    /// Responds to the client once the value is chosen.
    fn on_chosen(&self, replica: &mut Replica, at: usize, out: &mut Outbox<Self>) {
        let Proposal { request, phase, register, votes, .. } = replica.proposals.remove(at);
        let n_accepted = votes.count_ones() as u8;
        let n_replicas = out.n_replicas;
        out.note(Note::Chosen { key: request.key, value: register.value(), n_accepted, n_replicas });
        if let Phase::Accepting(outcome) = phase {
            out.answer(request.client, Answer { op: request.op, outcome, context: VersionVector::default() });
        }
        self.start_next(replica, request.key, out);
    }

    fn give_up(&self, replica: &mut Replica, at: usize, out: &mut Outbox<Self>) {
        let Proposal { request: Request { key, op, client, action, .. }, votes, .. } = replica.proposals.remove(at);
        let n_answers = votes.count_ones() as u8;
        let n_needed = majority(out);
        let may_have_effect = action.is_write() && replica.proposed[usize::from(client)] >= Some(op);
        let outcome = if may_have_effect {
            Outcome::Failed { n_answers, n_needed }
        } else {
            Outcome::Refused { n_answers, n_needed }
        };
        out.note(Note::GivesUp { key, n_answers, n_needed });
        out.answer(client, Answer { op, outcome, context: VersionVector::default() });
        self.start_next(replica, key, out);
    }
}

/// The kind of reply that a proposal collects.
#[derive(Clone, Copy, PartialEq)]
enum AwaitedReply {
    Promise,
    Accepted,
}

impl Replica {
    /// Handles `Prepare` or `Accept` as an acceptor, and returns `Promise`, `Accepted` or `Nack`.
    fn vote(&mut self, message: &Message) -> Message {
        let (Message::Prepare { key, ballot }
        | Message::Accept { key, ballot, .. }
        | Message::Promise { key, ballot, .. }
        | Message::Accepted { key, ballot }
        | Message::Nack { key, ballot, .. }) = *message;
        let acceptor = self.acceptor(key);
        if acceptor.promised > ballot {
            return Message::Nack { key, ballot, promised: acceptor.promised };
        }
        acceptor.promised = ballot;
        if let Message::Accept { register, .. } = message {
            acceptor.accepted = ballot;
            acceptor.register = register.clone();
            return Message::Accepted { key, ballot };
        }
        Message::Promise { key, ballot, accepted: acceptor.accepted, register: acceptor.register.clone() }
    }

    fn acceptor(&mut self, key: ShortStr) -> &mut Acceptor {
        let at = self.acceptors.binary_search_by_key(&key, |acceptor| acceptor.key).unwrap_or_else(|at| {
            let promised = Ballot::default();
            let accepted = Ballot::default();
            self.acceptors.insert(at, Acceptor { key, promised, accepted, register: Rc::default() });
            at
        });
        &mut self.acceptors[at]
    }

    /// Returns the index of the proposal that is waiting for this reply.
    fn find_proposal(&self, key: ShortStr, ballot: Ballot, reply: AwaitedReply) -> Option<usize> {
        self.proposals.iter().position(|proposal| {
            let is_phase = match proposal.phase {
                Phase::Queued => false,
                Phase::Preparing => reply == AwaitedReply::Promise,
                Phase::Accepting(_) => reply == AwaitedReply::Accepted,
            };
            is_phase && proposal.ballot == ballot && proposal.request.key == key
        })
    }
}

impl Proposal {
    fn new(request: Request) -> Proposal {
        Proposal {
            request,
            phase: Phase::Queued,
            ballot: Ballot::default(),
            n_tries: 0,
            votes: 0,
            highest_nack: Ballot::default(),
            is_preempted: false,
            highest_accepted: Ballot::default(),
            register: Rc::default(),
        }
    }

    /// Records a vote and returns the new count, or 0 for a duplicate.
    fn add_vote(&mut self, replica: u8) -> u8 {
        let before = self.votes;
        self.votes |= 1 << replica;
        if self.votes == before { 0 } else { self.votes.count_ones() as u8 }
    }
}

impl Register {
    /// Returns the value, if any.
    pub fn value(&self) -> Option<Value> {
        self.seen.as_ref().map(|seen| seen.value.clone())
    }

    /// Returns whether the operation has already been applied.
    fn has_applied(&self, op: OpId) -> bool {
        self.sessions.iter().any(|session| session.op == op)
    }

    /// Returns whether a later operation of the client has been applied.
    fn has_later_op(&self, client: u8, op: OpId) -> bool {
        self.sessions.iter().any(|session| session.client == client && session.op > op)
    }

    /// Applies a request at most once. Returns the new register and the client's outcome.
    fn apply(this: &Rc<Register>, request: &Request) -> (Rc<Register>, Outcome) {
        let Request { op, client, action, .. } = request;
        if *action == Command::Read {
            return (this.clone(), Outcome::Done(this.seen.iter().cloned().collect()));
        }
        if let Some(session) = this.sessions.iter().find(|session| session.op == *op) {
            return (this.clone(), session.outcome(action));
        }
        let new_value = action.apply(this.seen.as_ref().map(|seen| &seen.value));
        let session =
            SessionRecord { client: *client, op: *op, before: this.seen.clone(), is_declined: new_value.is_none() };
        let outcome = session.outcome(action);
        let mut register = Register::clone(this);
        register.sessions.retain(|session| session.client != *client);
        register.sessions.push(session);
        if let Some(value) = new_value {
            register.seen = Some(ReadValue { value, write: *op });
        }
        (register.into(), outcome)
    }
}

impl SessionRecord {
    fn outcome(&self, action: &Command) -> Outcome {
        // An overwrite does not return the previous value.
        let is_overwrite = matches!(action, Command::Write(_));
        let before = if is_overwrite { Vec::new() } else { self.before.iter().cloned().collect() };
        if self.is_declined { Outcome::Declined(before) } else { Outcome::Done(before) }
    }
}

/// `3.r0`.
impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.r{}", self.round, self.replica)
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Prepare { key, ballot } => write!(f, "Prepare {key} {ballot}"),
            Message::Promise { key, ballot, .. } => write!(f, "Promise {key} {ballot}"),
            Message::Accept { key, register, .. } => {
                f.write_str("Accept ")?;
                write_pair(f, *key, register.seen.as_ref().map(|seen| &seen.value))
            }
            Message::Accepted { key, .. } => write!(f, "Accepted {key}"),
            Message::Nack { key, .. } => write!(f, "Nack {key}"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Prepares { key, ballot } => write!(f, "prepares ballot {ballot} for {key}"),
            Note::Proposes { key, value } => {
                f.write_str("proposes ")?;
                write_pair(f, *key, value.as_ref())
            }
            Note::FindsDone { key } => write!(f, "finds its change of {key} done by an earlier try"),
            Note::Chosen { key, value, n_accepted, n_replicas } => {
                write_pair(f, *key, value.as_ref())?;
                write!(f, " is chosen by {n_accepted} of {n_replicas}")
            }
            Note::Preempted { key, by } => write!(f, "is outbid for {key} by ballot {by}"),
            Note::GivesUp { key, n_answers, n_needed } => {
                write!(f, "gives up on {key}: {n_answers} of {n_needed} answers")
            }
            Note::Drops { key } => write!(f, "drops a change of {key}: its client has gone on"),
        }
    }
}

/// Writes `x=7`, or `x empty`.
fn write_pair(f: &mut fmt::Formatter<'_>, key: ShortStr, value: Option<&Value>) -> fmt::Result {
    match value {
        Some(value) => write!(f, "{key}={value}"),
        None => write!(f, "{key} empty"),
    }
}
