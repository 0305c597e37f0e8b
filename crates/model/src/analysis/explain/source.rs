//! What a protocol must tell about its messages and rules, and a trace with the protocol's types erased.

use std::rc::Rc;

use crate::analysis::checks::{Violation, one_leader};
use crate::partitioning::store::Level;
use crate::protocols::discards::Discard;
use crate::protocols::multi_leader;
use crate::protocols::quorum_system::Quorum;
use crate::sim::history::Operation;
use crate::sim::protocol::Protocol;
use crate::sim::scenario::Step;
use crate::sim::trace::{Event, MessageRecord, Payload, Trace};
use crate::units::ids::{MessageId, OpId};
use crate::units::tick::Tick;

/// A protocol whose runs can be explained.
pub trait Explainable: Protocol + Clone + 'static {
    /// Whether the protocol elects one leader at a time.
    const ELECTS: bool = false;

    /// Returns the rules under which an operation is served.
    fn rules(&self, operation: &Operation) -> Rules;

    /// Returns what a message between replicas does for an operation, if anything.
    fn role(message: &Self::Message, operation: &Operation) -> Option<Role>;

    /// Returns whether a message gives its receiver this write to serve.
    fn carries(message: &Self::Message, write: OpId) -> bool;

    /// Returns the server that a replica of the simulator is, or `None` if it only coordinates for a client.
    fn server(&self, replica: u8) -> Option<u8> {
        Some(replica)
    }

    /// Returns the rank of a replica's leadership, if it is a leader. With fencing, a higher rank deposes a lower one.
    fn leadership(_: &Self::Replica) -> Option<u32> {
        None
    }

    /// Returns the operations in a replica's log.
    fn logged(_: &Self::Replica) -> Vec<OpId> {
        Vec::new()
    }

    /// Returns the writes that their own server has discarded for a later timestamp.
    fn overwritten(_: &Trace<Self>) -> Vec<multi_leader::Loss> {
        Vec::new()
    }

    /// Returns what last write wins has discarded at a replica.
    fn discards(_: &Self::Replica) -> &[Discard] {
        &[]
    }

    /// Returns the term in a message, if a newer one makes a leader step down before anybody has succeeded it.
    fn term(_: &Self::Message) -> Option<Term> {
        None
    }
}

/// The term that a message announces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Term {
    pub number: u16,
    /// Whether its sender asks for votes in that term.
    pub is_candidacy: bool,
}

/// What a message does for an operation. A *position* is a log index or a round, and 0 in a protocol that has neither.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Role {
    /// Hands the request to a coordinator.
    Forward,
    /// Asks for permission to carry out the request.
    Prepare { position: u32 },
    /// Asks a replica to carry out its part of the request.
    Request { position: u32 },
    /// Confirms everything up to a position. A stand-in names the replica for which it does so.
    Reply { position: u32, owner: Option<u8> },
    /// Rejects a round, so that the coordinator must start another.
    Reject,
    /// Gives the client its result.
    Answer,
}

/// What a coordinator waits for before it answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Needs {
    /// Nothing: it uses its own copy.
    OwnCopy,
    /// R or W replicas.
    Replicas(u8),
    /// R or W votes.
    Votes(u8),
    /// One of the sets that are quorums.
    Sets,
    /// A majority of the servers, including itself.
    Majority,
    /// This many of its followers.
    Followers(u8),
    Level(Level),
    /// Every in-sync replica, of which there must be at least this many.
    InSync(u8),
}

/// The rules under which one operation is served. Sets of replicas are bitmasks over the simulator's ids.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Rules {
    pub needs: Needs,
    /// The sets of replies that are enough, if further replies may arrive before the answer.
    pub quorum: Option<Quorum>,
    /// The replicas whose own replies count.
    pub homes: u32,
    /// The replicas that store the key. A consistency level may count only some of them.
    pub replicas: u32,
    /// The servers, including spares.
    pub servers: u32,
    /// Whether a leader rejects the writes of one that it has deposed.
    pub has_fencing: bool,
    /// Whether a crash erases a server's log.
    pub erases_logs: bool,
    /// Each replica that gets a write only through another, with that relay. The coordinator is nobody's relay.
    pub relays: Vec<(u8, u8)>,
}

impl Rules {
    /// Creates the rules of a cluster in which each of the first `n` replicas stores every key.
    pub fn new(needs: Needs, n: u8) -> Rules {
        let all = (1 << n) - 1;
        Rules {
            needs,
            quorum: None,
            homes: all,
            replicas: all,
            servers: all,
            has_fencing: true,
            erases_logs: false,
            relays: Vec::new(),
        }
    }
}

/// A trace and its protocol, without their types. Unlike a `dyn Recording`, it does not link the trace's wording.
pub(super) trait Source {
    fn events(&self) -> &[Event];
    fn records(&self) -> &[MessageRecord];
    fn operations(&self) -> &[Operation];
    fn steps(&self) -> &[Step];
    fn rules(&self, operation: &Operation) -> Rules;
    fn server(&self, replica: u8) -> Option<u8>;
    fn role(&self, message: MessageId, operation: &Operation) -> Option<Role>;
    fn carries(&self, message: MessageId, write: OpId) -> bool;
    fn term(&self, message: MessageId) -> Option<Term>;
    fn split_brains(&self) -> Vec<Violation>;
}

pub(super) struct TypedSource<P: Protocol> {
    pub trace: Rc<Trace<P>>,
    /// The settings, each with the time from which it applies. Not empty.
    pub phases: Vec<(Tick, P)>,
}

impl<P: Protocol> TypedSource<P> {
    fn payload(&self, message: MessageId) -> &Payload<P::Message> {
        match &self.trace.payloads[message.0 as usize] {
            Payload::Copy(original) => self.payload(*original),
            payload => payload,
        }
    }
}

impl<P: Explainable> Source for TypedSource<P> {
    fn events(&self) -> &[Event] {
        &self.trace.events
    }

    fn records(&self) -> &[MessageRecord] {
        &self.trace.messages
    }

    fn operations(&self) -> &[Operation] {
        &self.trace.operations
    }

    fn steps(&self) -> &[Step] {
        &self.trace.steps
    }

    fn rules(&self, operation: &Operation) -> Rules {
        // A change in the instant of a request comes after it.
        let phase = self.phases.iter().rfind(|(from, _)| *from < operation.invoked);
        let mut rules = phase.unwrap_or(&self.phases[0]).1.rules(operation);
        let existing = (1 << self.trace.n_replicas) - 1;
        rules.homes &= existing;
        rules.servers &= existing;
        rules
    }

    fn server(&self, replica: u8) -> Option<u8> {
        self.phases[0].1.server(replica)
    }

    fn role(&self, message: MessageId, operation: &Operation) -> Option<Role> {
        match self.payload(message) {
            Payload::Request(request) => (request.op == operation.id).then_some(Role::Forward),
            Payload::Answer(answer) => (answer.op == operation.id).then_some(Role::Answer),
            Payload::Peer(message) => P::role(message, operation),
            Payload::Copy(_) => None,
        }
    }

    fn carries(&self, message: MessageId, write: OpId) -> bool {
        matches!(self.payload(message), Payload::Peer(message) if P::carries(message, write))
    }

    fn term(&self, message: MessageId) -> Option<Term> {
        let Payload::Peer(message) = self.payload(message) else { return None };
        P::term(message)
    }

    fn split_brains(&self) -> Vec<Violation> {
        if P::ELECTS { one_leader::check_in(&*self.trace).violations } else { Vec::new() }
    }
}
