//! Raft: servers elect a leader by majority, and the leader's log is everybody's log (Ongaro and Ousterhout, "In Search
//! of an Understandable Consensus Algorithm", USENIX ATC 2014; Ongaro's thesis, 2014, for pre-vote).
//!
//! A follower that hears no leader for a random time *stands* for election in a new term ([`elect`]). The leader puts
//! what clients ask at the end of its log and sends it to the followers ([`replicate`]). An entry is *committed* once a
//! majority holds it, and only then is its client told.
//!
//! Each of the [`Rule`]s that make this safe can be switched off by itself, to see what it is for.
//!
//! **What is durable.** The term, the vote in it, and the log. A crash loses who leads, how far the log is committed,
//! and the requests that wait for a leader.
//!
//! **Where it differs from etcd.** A read is an entry of the log like a write, as in the paper's basic form, where etcd
//! asks a majority whether its leader still leads. So a new leader needs no empty entry at once: the next request takes
//! its place. A leader that is cut off goes on leading and commits nothing, where etcd's steps down after a while.
//!
//! **At most once.** A leader does nothing for an operation of a client that has the same or a later one in the log.
//! Who commits an entry that it took itself tells the client, even if it was down meanwhile: clients are patient.
//!
//! Left out: snapshots, changes of the membership, leases, and more than one message under way to a follower that has
//! not confirmed the last one.

mod elect;
mod log;
mod message;
mod replicate;
pub mod rules;
pub mod trials;

pub use log::{Entry, Spot};
pub use message::{Message, Note, Reply, Why};
pub use rules::{Rule, Rules};

use crate::maths::latency::Leg;
use crate::prng::Fnv1a;
use crate::protocol::{Holding, Origin, Outbox, Protocol, Request};
use crate::tick::Tick;
use log::Log;

/// The protocol's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Raft {
    /// Servers, 1 to [`REPLICAS_MAX`](crate::ids::REPLICAS_MAX), all that the run has; `r0` leads term 1 at the start.
    pub n: u8,
    /// How often a leader says that it leads; 0 for only once, when it is elected.
    pub heartbeat: Tick,
    /// How long a follower waits for a leader before it stands: drawn evenly from the first to the second.
    pub timeout: (Tick, Tick),
    pub rules: Rules,
    /// Whether a server first asks if it could win, and starts a new term only then.
    pub has_pre_vote: bool,
    /// A server that never stands by itself, if there is one.
    pub bystander: Option<u8>,
}

/// A server.
#[derive(Debug)]
pub struct Replica {
    id: u8,
    /// Durable.
    term: u16,
    /// Durable: whom it has voted for in this term.
    vote: Option<u8>,
    /// Durable.
    log: Log,
    /// Durable: whether it has been up before.
    has_started: bool,
    role: Role,
    /// How many entries it knows to be committed.
    committed: u32,
    /// The name of the timer that has it stand; 0 for none. It changes with each time that a leader is heard.
    alarm: u64,
    /// When it last heard a leader, by its own clock; kept for pre-vote only.
    heard_at: Option<Tick>,
    /// Requests that wait for a leader.
    waiting: Vec<Request>,
}

/// What a server is at the moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    Follower {
        leader: Option<u8>,
    },
    /// It asks whether it could win; a bit for each server that said yes.
    Wondering {
        sure: u32,
    },
    /// A bit for each server that voted for it.
    Candidate {
        votes: u32,
    },
    /// How far each server is.
    Leader {
        followers: Vec<Progress>,
    },
}

/// What a leader knows of a follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// How many entries it has confirmed.
    pub held: u32,
    /// The index of the entry that it is sent next.
    pub next: u32,
    /// The index of the last entry that was sent.
    pub sent: u32,
}

/// What a timer is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// No leader was heard since the timer of that name was set.
    Stand(u64),
    /// The leader of that term says that it leads.
    Beat(u16),
}

impl Raft {
    /// `n` servers with all rules, and the paper's times: a heartbeat each 50 ms, time-outs from 150 to 300 ms.
    pub fn new(n: u8) -> Raft {
        Raft {
            n,
            heartbeat: Tick(50_000),
            timeout: (Tick(150_000), Tick(300_000)),
            rules: Rules::ALL,
            has_pre_vote: false,
            bystander: None,
        }
    }

    /// How many servers must agree, the one that asks included.
    pub fn n_needed(&self) -> u32 {
        if self.rules.has(Rule::Majority) { u32::from(self.n) / 2 + 1 } else { 1 }
    }

    /// The servers whose logs everybody waits for. Without a majority nobody is elected and nothing is committed, and
    /// any of these may win an election once all are up again. None if a majority is up.
    pub fn logs_that_return<'a>(&self, replicas: &'a [(Replica, bool)]) -> Vec<&'a Replica> {
        let n_up = replicas.iter().filter(|(_, is_up)| *is_up).count() as u32;
        let may_win = |candidate: &&Replica| {
            let may_vote = |(voter, _): &&(Replica, bool)| {
                voter.log.last() <= candidate.log.last() || !self.rules.has(Rule::NewestLog)
            };
            n_up < self.n_needed() && replicas.iter().filter(may_vote).count() as u32 >= self.n_needed()
        };
        replicas.iter().map(|(replica, _)| replica).filter(may_win).collect()
    }
}

impl Replica {
    /// The entries of its log in order, from index 1.
    pub fn entries(&self) -> &[Entry] {
        self.log.entries()
    }

    /// How many of them it knows to be committed.
    pub fn n_committed(&self) -> u32 {
        self.committed
    }

    pub fn term(&self) -> u16 {
        self.term
    }

    pub fn role(&self) -> &Role {
        &self.role
    }

    fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }
}

impl Clone for Replica {
    fn clone(&self) -> Replica {
        Replica { log: self.log.clone(), role: self.role.clone(), waiting: self.waiting.clone(), ..*self }
    }

    /// Keeps the room that it has: a search puts each server back after each step that it tries.
    fn clone_from(&mut self, other: &Replica) {
        let Replica { id, term, vote, log, has_started, role, committed, alarm, heard_at, waiting } = other;
        (self.id, self.term, self.vote, self.has_started) = (*id, *term, *vote, *has_started);
        (self.committed, self.alarm, self.heard_at) = (*committed, *alarm, *heard_at);
        self.log.clone_from(log);
        if self.role != *role {
            self.role = role.clone();
        }
        if self.waiting != *waiting {
            self.waiting = waiting.clone();
        }
    }
}

impl Protocol for Raft {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        Replica {
            id,
            term: 1,
            vote: Some(0),
            log: Log::default(),
            has_started: false,
            role: Role::Follower { leader: None },
            committed: 0,
            alarm: 0,
            heard_at: None,
            waiting: Vec::new(),
        }
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let is_first = !std::mem::replace(&mut replica.has_started, true);
        if is_first && replica.id == 0 {
            return self.lead(replica, out);
        }
        if is_first {
            replica.role = Role::Follower { leader: Some(0) };
        }
        self.wait_for_leader(replica, out);
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        match replica.role {
            Role::Leader { .. } => self.take(replica, request, out),
            Role::Follower { leader: Some(leader) } => out.send(leader, Message::Forward(request.clone().into())),
            _ => replica.waiting.push(request.clone()),
        }
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Forward(request) if replica.leads() => self.take(replica, request, out),
            // It passes the request on when it hears a leader.
            Message::Forward(request) => replica.waiting.push(Request::clone(request)),
            Message::Would { term, last } => self.on_pre_vote(replica, from, *term, *last, out),
            Message::Sure { term, is_yes } => self.on_pre_vote_reply(replica, from, *term, *is_yes, out),
            Message::Ask { term, last } => self.on_request_vote(replica, from, *term, *last, out),
            Message::Vote { term, is_yes } => self.on_request_vote_reply(replica, from, *term, *is_yes, out),
            Message::Append { term, before, entries, committed } => {
                self.on_append_entries(replica, from, (*term, *before), entries, *committed, out);
            }
            Message::Appended { term, upto, reply } => {
                self.on_append_entries_reply(replica, from, *term, (*upto, *reply), out);
            }
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match timer {
            Timer::Stand(alarm) if alarm == replica.alarm => self.on_silence(replica, out),
            Timer::Beat(term) if term == replica.term && replica.leads() => self.beat(replica, out),
            Timer::Stand(_) | Timer::Beat(_) => {}
        }
    }

    fn on_stand(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if !replica.leads() {
            self.run_for_leader(replica, out);
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.role = Role::Follower { leader: None };
        (replica.committed, replica.alarm, replica.heard_at) = (0, 0, None);
        replica.waiting.clear();
        if !self.rules.has(Rule::KeepVote) {
            (replica.term, replica.vote) = (0, None);
        }
        if !self.rules.has(Rule::KeepLog) {
            replica.log.cut(0);
        }
    }

    fn is_routine(message: &Message) -> bool {
        match message {
            Message::Append { entries, .. } => entries.is_empty(),
            Message::Appended { reply, .. } => *reply == Reply::Heard,
            _ => false,
        }
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Forward(_) | Message::Append { .. } => Leg::Write,
            Message::Appended { .. } => Leg::Ack,
            Message::Would { .. } | Message::Ask { .. } => Leg::Read,
            Message::Sure { .. } | Message::Vote { .. } => Leg::Reply,
        }
    }

    /// What its whole log says, committed or not: what a client would read if this server led.
    fn holdings(&self, replica: &Replica) -> Vec<Holding> {
        replica.log.holdings()
    }

    /// What stands before each write in its log. So whoever holds a write holds those before it, and no others.
    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        replica.log.origins()
    }

    fn digest(replica: &Replica) -> Option<u64> {
        let Replica { id, term, vote, log, has_started, role, committed, alarm, heard_at, waiting } = replica;
        let mut hash = Fnv1a::default();
        let server = |id: Option<u8>| id.map_or(0, |id| u32::from(id) + 1);
        let flags = u32::from(*has_started) | u32::from(*alarm != 0) << 1 | u32::from(heard_at.is_some()) << 2;
        // Small numbers share a word, within its lower half: the hash carries differences upwards only.
        let mut take = |first: u32, second: u32| {
            hash.word(first.into());
            hash.word(second.into());
        };
        take(u32::from(*term) << 16 | u32::from(*id) << 8 | server(*vote), *committed);
        take(log.len(), (waiting.len() as u32) << 3 | flags);
        for entry in log.entries() {
            take(u32::from(entry.term) << 8 | u32::from(entry.taken_by), entry.op.0);
        }
        waiting.iter().for_each(|request| take(0, request.op.0));
        match role {
            Role::Follower { leader } => take(0, server(*leader)),
            Role::Wondering { sure } => take(1, *sure),
            Role::Candidate { votes } => take(2, *votes),
            Role::Leader { followers } => followers.iter().for_each(|it| {
                take(3, it.held);
                take(it.next, it.sent);
            }),
        }
        Some(hash.mixed())
    }

    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<Holding> {
        self.logs_that_return(replicas).into_iter().flat_map(|replica| replica.log.holdings()).collect()
    }
}
