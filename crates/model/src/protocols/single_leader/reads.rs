//! Read routing, and the anomalies that replication lag causes.
//!
//! A follower serves what it has applied. A client may therefore miss its own write, see a new value and then an older
//! one on another replica, or see an effect before its cause. Three remedies are implemented: read everything from the
//! leader, read the keys that the client has written from the leader, or wait until the replica has applied what the
//! client has seen. For the last, the client's session keeps the highest log index seen per key; indices can go back if
//! a failover discards entries. Sticky sessions are a client-side remedy ([`Routing`](crate::sim::world::Routing)).

use super::{Message, Note, Replica, SingleLeader};
use crate::protocols::version::{Dot, VersionVector};
use crate::sim::history::{Command, Outcome};
use crate::sim::protocol::{Answer, Outbox, Request};

/// Maximum number of forwards: to the leader, and once more if it has been replaced.
const HOPS_MAX: u8 = 2;

/// The policy for which replica serves a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Reads {
    /// The replica contacted, from its applied state.
    Any,
    /// Always the leader.
    Leader,
    /// The leader if the client has written the key, and otherwise the replica contacted.
    OwnFromLeader,
    /// The replica contacted, once it has applied everything that the client has written or read under the key.
    WaitForVersion,
}

impl SingleLeader {
    /// Serves or forwards a request from a client or another replica.
    pub(super) fn route_request(&self, replica: &mut Replica, request: &Request, n_hops: u8, out: &mut Outbox<Self>) {
        if replica.leader_state.is_some() {
            return self.enqueue(replica, request, out);
        }
        if n_hops == 0 && !self.is_for_leader(request) {
            return self.read(replica, request, out);
        }
        let leader = replica.term.leader;
        if leader == replica.id {
            out.note(Note::KnowsNoLeader { key: request.key, action: request.action.clone() });
        } else if n_hops < HOPS_MAX {
            out.send(leader, Message::Forward { request: request.clone().into(), n_hops: n_hops + 1 });
        }
    }

    fn is_for_leader(&self, request: &Request) -> bool {
        let reads_from_leader = match self.reads {
            Reads::Any | Reads::WaitForVersion => false,
            Reads::Leader => true,
            Reads::OwnFromLeader => request.has_written,
        };
        reads_from_leader || request.action.is_write()
    }

    /// Serves a read from the applied state, or queues it until the client's session guarantee can be met.
    pub(super) fn read(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        if self.must_wait(replica, request) {
            out.note(Note::Waits { key: request.key, index: request.context.count(0).into() });
            return replica.waiting.push(request.clone());
        }
        answer_read(replica, request, out);
    }

    /// Serves the queued reads whose entries are now applied.
    pub(super) fn answer_waiting(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        for request in std::mem::take(&mut replica.waiting) {
            if self.must_wait(replica, &request) {
                replica.waiting.push(request)
            } else {
                answer_read(replica, &request, out)
            }
        }
    }

    fn must_wait(&self, replica: &Replica, request: &Request) -> bool {
        self.reads == Reads::WaitForVersion && !replica.log.is_applied(request.context.count(0).into())
    }
}

fn answer_read(replica: &Replica, request: &Request, out: &mut Outbox<SingleLeader>) {
    assert_eq!(request.action, Command::Read);
    let (seen, index) = replica.log.read(request.key).map_or((None, 0), |(seen, index)| (Some(seen), index));
    let outcome = Outcome::Done(seen.into_iter().collect());
    out.answer(request.client, Answer { op: request.op, outcome, context: index_context(index) });
}

/// Encodes a log index as a client's causal context, in the first slot of a version vector.
pub(super) fn index_context(index: u32) -> VersionVector {
    let mut vector = VersionVector::default();
    vector.insert(Dot { replica: 0, counter: index.min(u16::MAX.into()) as u16 });
    vector
}
