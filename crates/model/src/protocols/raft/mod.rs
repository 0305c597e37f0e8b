//! The Raft consensus algorithm (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX
//! ATC 2014), with PreVote from Ongaro's thesis (2014).
//!
//! A follower whose randomised election timer expires becomes a candidate in a new term (`elect.rs`). The leader
//! appends client requests to its log and replicates them with AppendEntries (`replicate.rs`). An entry is *committed*
//! once a majority stores it, and only then does its client get a response.
//!
//! Each [`SafetyRule`] can be disabled individually, to show why it is needed. The servers can start
//! from [`InitialLogs`], such as those of the paper's Figures 7 and 8.
//!
//! **Durable state:** the current term, the vote and the log. A crash loses the known leader, the commit index and the
//! requests waiting for a leader.
//!
//! **Differences from etcd.** Reads go through the log, as in the paper's basic form, whereas etcd confirms leadership
//! with a majority (ReadIndex). A new leader therefore needs no immediate no-op entry; the next request serves that
//! purpose. A partitioned leader stays leader and commits nothing, whereas etcd's steps down after a while
//! (CheckQuorum). etcd always has [leader stickiness](Raft::has_sticky_leader), which is optional here.
//!
//! **At-most-once execution.** A leader ignores an operation if its log already has the same or a later one from that
//! client. A leader that commits an entry it accepted itself responds to the client even if it crashed in between,
//! since the client may still be waiting.
//!
//! Not implemented: snapshots, membership changes, leases and pipelining (more than one unacknowledged message per
//! follower).

mod elect;
pub mod election;
mod initial_logs;
mod log;
mod message;
mod replicate;
pub mod rules;
mod start;
pub mod trials;

pub use initial_logs::{EntryOutlook, ImpossibleLogs, InitialLogs, ParseLogsError};
pub use log::{Entry, LogPosition};
pub use message::{AppendResult, Message, Note, VoteRejection};
pub use rules::{SafetyRule, SafetyRules};

use crate::sim::latency::Leg;
use crate::sim::protocol::{Origin, Outbox, Protocol, Request, StoredValue};
use crate::units::prng::Fnv1a;
use crate::units::tick::Tick;
use log::Log;

/// Raft configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Raft {
    /// Number of servers, 1 to [`REPLICAS_MAX`](crate::units::ids::REPLICAS_MAX). Must equal the run's number of replicas.
    /// `r0` starts as leader of term 1, unless there are [`Self::initial_logs`].
    pub n: u8,
    /// Heartbeat interval. With 0, a leader sends only one heartbeat, when it is elected.
    pub heartbeat: Tick,
    /// Election timeout, drawn uniformly between this minimum and maximum.
    pub election_timeout: (Tick, Tick),
    pub rules: SafetyRules,
    /// Whether a server runs a PreVote round before incrementing its term.
    pub has_pre_vote: bool,
    /// A server whose election timer never starts an election.
    pub bystander: Option<u8>,
    /// Leader stickiness: whether a leader ignores candidates, and so does a follower that has heard from a leader
    /// within the minimum election timeout (Ongaro's thesis, §4.2.3), as in etcd.
    pub has_sticky_leader: bool,
    /// The logs from which the servers start. Every server is then a follower in the highest term of any log, with no
    /// vote cast and commit index 0. The given entries change no key.
    pub initial_logs: Option<InitialLogs>,
}

/// A Raft server's state.
#[derive(Debug)]
pub struct Replica {
    id: u8,
    /// `currentTerm`; durable.
    term: u16,
    /// `votedFor`; durable.
    voted_for: Option<u8>,
    /// Durable.
    log: Log,
    /// Durable: whether it has been up before.
    has_started: bool,
    role: Role,
    /// The number of entries known to be committed.
    commit_index: u32,
    /// Id of the current election timer, or 0 for none. Each reset replaces it.
    election_timer: u64,
    /// Local time of the last contact from a leader. Only kept with PreVote or leader stickiness.
    last_leader_contact: Option<Tick>,
    /// Requests queued until a leader is known.
    queued: Vec<Request>,
}

/// A server's current role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    Follower {
        leader: Option<u8>,
    },
    /// Running a PreVote round. `pre_votes` is the bitmask of servers that granted a pre-vote.
    PreCandidate {
        pre_votes: u32,
    },
    /// Candidate, with the bitmask of servers that granted their vote.
    Candidate {
        votes: u32,
    },
    /// Leader, with each server's replication progress.
    Leader {
        followers: Vec<Progress>,
    },
}

/// A leader's view of one follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The highest index known to be replicated on the follower.
    pub match_index: u32,
    /// The index of the next entry to send.
    pub next_index: u32,
    /// Index of the last entry sent.
    pub sent: u32,
}

/// A Raft timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Election timer, with its id. It is ignored if it has been reset since.
    ElectionTimeout(u64),
    /// Heartbeat timer of the leader of this term.
    Heartbeat(u16),
}

impl Raft {
    /// Creates `n` servers with all safety rules and the paper's timing: heartbeats every 50 ms and election timeouts
    /// of 150 to 300 ms.
    pub fn new(n: u8) -> Raft {
        Raft {
            n,
            heartbeat: Tick::from_millis(50),
            election_timeout: (Tick::from_millis(150), Tick::from_millis(300)),
            rules: SafetyRules::ALL,
            has_pre_vote: false,
            bystander: None,
            has_sticky_leader: false,
            initial_logs: None,
        }
    }

    /// Returns the quorum size, which includes the candidate or leader itself.
    pub fn quorum_size(&self) -> u32 {
        if self.rules.has(SafetyRule::Majority) { u32::from(self.n) / 2 + 1 } else { 1 }
    }

    /// Returns the servers that could win an election once all are up again, or none if a majority is up. Without a
    /// majority nothing is elected or committed, so entries in these logs are unavailable rather than lost.
    pub(crate) fn electable_after_recovery<'a>(&self, replicas: &'a [(Replica, bool)]) -> Vec<&'a Replica> {
        let n_up = replicas.iter().filter(|(_, is_up)| *is_up).count() as u32;
        let may_win = |candidate: &&Replica| {
            let may_vote = |(voter, _): &&(Replica, bool)| {
                voter.log.last() <= candidate.log.last() || !self.rules.has(SafetyRule::ElectionRestriction)
            };
            n_up < self.quorum_size() && replicas.iter().filter(may_vote).count() as u32 >= self.quorum_size()
        };
        replicas.iter().map(|(replica, _)| replica).filter(may_win).collect()
    }
}

impl Replica {
    /// Returns the log entries in order, starting at index 1.
    pub fn entries(&self) -> &[Entry] {
        self.log.entries()
    }

    /// Returns the commit index.
    pub fn commit_index(&self) -> u32 {
        self.commit_index
    }

    pub fn term(&self) -> u16 {
        self.term
    }

    /// Returns the candidate for which this server voted in its current term.
    pub fn voted_for(&self) -> Option<u8> {
        self.voted_for
    }

    pub fn role(&self) -> &Role {
        &self.role
    }

    fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }
}

impl Clone for Replica {
    fn clone(&self) -> Replica {
        Replica { log: self.log.clone(), role: self.role.clone(), queued: self.queued.clone(), ..*self }
    }

    /// Reuses allocations, because a search restores every server after each step that it tries.
    fn clone_from(&mut self, other: &Replica) {
        let Replica {
            id,
            term,
            voted_for,
            log,
            has_started,
            role,
            commit_index,
            election_timer,
            last_leader_contact,
            queued,
        } = other;
        self.id = *id;
        self.term = *term;
        self.voted_for = *voted_for;
        self.has_started = *has_started;
        self.commit_index = *commit_index;
        self.election_timer = *election_timer;
        self.last_leader_contact = *last_leader_contact;
        self.log.clone_from(log);
        if self.role != *role {
            self.role = role.clone();
        }
        if self.queued != *queued {
            self.queued = queued.clone();
        }
    }
}

impl Protocol for Raft {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        let mut replica = Replica {
            id,
            term: 1,
            voted_for: Some(0),
            log: Log::default(),
            has_started: false,
            role: Role::Follower { leader: None },
            commit_index: 0,
            election_timer: 0,
            last_leader_contact: None,
            queued: Vec::new(),
        };
        if let Some(logs) = &self.initial_logs {
            replica.start_from(logs);
        }
        replica
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let is_first = !std::mem::replace(&mut replica.has_started, true);
        if is_first && replica.id == 0 {
            return self.become_leader(replica, out);
        }
        if is_first {
            replica.role = Role::Follower { leader: Some(0) };
        }
        self.reset_election_timer(replica, out);
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        match replica.role {
            Role::Leader { .. } => self.append_request(replica, request, out),
            Role::Follower { leader: Some(leader) } => out.send(leader, Message::Forward(request.clone().into())),
            _ => replica.queued.push(request.clone()),
        }
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Forward(request) if replica.is_leader() => self.append_request(replica, request, out),
            // Forward it once a leader is known.
            Message::Forward(request) => replica.queued.push(Request::clone(request)),
            Message::PreVote { term, last } => self.on_pre_vote(replica, from, *term, *last, out),
            Message::PreVoteReply { term, is_yes } => self.on_pre_vote_reply(replica, from, *term, *is_yes, out),
            Message::RequestVote { term, last } => self.on_request_vote(replica, from, *term, *last, out),
            Message::RequestVoteReply { term, is_yes } => {
                self.on_request_vote_reply(replica, from, *term, *is_yes, out)
            }
            Message::AppendEntries { term, before, entries, committed } => {
                self.on_append_entries(replica, from, (*term, *before), entries, *committed, out);
            }
            Message::AppendEntriesReply { term, upto, reply } => {
                self.on_append_entries_reply(replica, from, *term, (*upto, *reply), out);
            }
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match timer {
            Timer::ElectionTimeout(election_timer) if election_timer == replica.election_timer => {
                self.on_election_timeout(replica, out)
            }
            Timer::Heartbeat(term) if term == replica.term && replica.is_leader() => self.send_heartbeats(replica, out),
            Timer::ElectionTimeout(_) | Timer::Heartbeat(_) => {}
        }
    }

    fn on_stand(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if !replica.is_leader() {
            self.campaign(replica, out);
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.role = Role::Follower { leader: None };
        replica.commit_index = 0;
        replica.election_timer = 0;
        replica.last_leader_contact = None;
        replica.queued.clear();
        if !self.rules.has(SafetyRule::PersistVote) {
            replica.term = 0;
            replica.voted_for = None;
        }
        if !self.rules.has(SafetyRule::PersistLog) {
            replica.log.truncate(0);
        }
    }

    fn is_routine(message: &Message) -> bool {
        match message {
            Message::AppendEntries { entries, .. } => entries.is_empty(),
            Message::AppendEntriesReply { reply, .. } => *reply == AppendResult::Heartbeat,
            _ => false,
        }
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Forward(_) | Message::AppendEntries { .. } => Leg::Write,
            Message::AppendEntriesReply { .. } => Leg::Ack,
            Message::PreVote { .. } | Message::RequestVote { .. } => Leg::Read,
            Message::PreVoteReply { .. } | Message::RequestVoteReply { .. } => Leg::Reply,
        }
    }

    /// Returns the result of applying the whole log, committed or not: what a client would read if this server were
    /// leader.
    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        replica.log.stored_values()
    }

    /// Returns each write's predecessor in the log, so that storing a write implies storing exactly those before it.
    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        replica.log.origins()
    }

    fn digest(replica: &Replica) -> Option<u64> {
        let Replica {
            id,
            term,
            voted_for,
            log,
            has_started,
            role,
            commit_index,
            election_timer,
            last_leader_contact,
            queued,
        } = replica;
        let encode_id = |id: Option<u8>| id.map_or(0, |id| u32::from(id) + 1);
        let flags = u32::from(*has_started)
            | u32::from(*election_timer != 0) << 1
            | u32::from(last_leader_contact.is_some()) << 2;

        // Pack small numbers into the lower half of a word only, because the hash propagates differences only towards
        // higher bits.
        let mut hash = Fnv1a::default();
        let mut hash_pair = |first: u32, second: u32| {
            hash.word(first.into());
            hash.word(second.into());
        };

        hash_pair(u32::from(*term) << 16 | u32::from(*id) << 8 | encode_id(*voted_for), *commit_index);
        hash_pair(log.len(), (queued.len() as u32) << 3 | flags);
        for entry in log.entries() {
            hash_pair(u32::from(entry.term) << 8 | u32::from(entry.accepted_by), entry.op.0);
        }
        queued.iter().for_each(|request| hash_pair(0, request.op.0));
        // The numbers 0 to 3 tell the roles apart.
        match role {
            Role::Follower { leader } => hash_pair(0, encode_id(*leader)),
            Role::PreCandidate { pre_votes } => hash_pair(1, *pre_votes),
            Role::Candidate { votes } => hash_pair(2, *votes),
            Role::Leader { followers } => followers.iter().for_each(|it| {
                hash_pair(3, it.match_index);
                hash_pair(it.next_index, it.sent);
            }),
        }
        Some(hash.finalize())
    }

    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        self.electable_after_recovery(replicas).into_iter().flat_map(|replica| replica.log.stored_values()).collect()
    }
}
