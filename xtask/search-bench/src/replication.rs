//! The benchmark's protocol: a replica stores a write, sends it to all others, and acknowledges it once one of them has
//! acked it.

use std::fmt::{self, Display};

use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::history::{Outcome, Value};
use faultline_model::sim::latency::Leg;
use faultline_model::sim::protocol::{Answer, Outbox, Protocol, Request, StoredValue};
use faultline_model::units::ids::{OpId, ShortStr};
use faultline_model::units::prng::Fnv1a;

#[derive(Clone, Debug, PartialEq)]
pub struct Replication;

/// A replica's state.
#[derive(Debug, Default)]
pub struct Server {
    stored: Vec<OpId>,
    /// Writes that no other replica has acked, each with its client.
    pending: Vec<(OpId, u8)>,
}

impl Clone for Server {
    fn clone(&self) -> Server {
        Server { stored: self.stored.clone(), pending: self.pending.clone() }
    }

    /// Reuses the existing allocations, as Raft's replica does.
    fn clone_from(&mut self, other: &Server) {
        self.stored.clone_from(&other.stored);
        self.pending.clone_from(&other.pending);
    }
}

#[derive(Debug)]
pub enum Message {
    Store(OpId),
    Stored(OpId),
}

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

impl Protocol for Replication {
    type Message = Message;
    type Note = &'static str;
    type Timer = ();
    type Replica = Server;

    fn replica(&self, _: u8) -> Server {
        Server::default()
    }

    /// Every replica is a leader, so no election is needed.
    fn on_start(&self, _: &mut Server, out: &mut Outbox<Self>) {
        out.lead(1);
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        server.stored.push(request.op);
        server.pending.push((request.op, request.client));
        out.peers().for_each(|peer| out.send(peer, Message::Store(request.op)));
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match *message {
            Message::Store(write) => {
                server.stored.push(write);
                out.send(from, Message::Stored(write));
            }
            Message::Stored(write) => {
                if let Some(at) = server.pending.iter().position(|(pending, _)| *pending == write) {
                    let (op, client) = server.pending.remove(at);
                    let context = VersionVector::default();
                    out.answer(client, Answer { op, outcome: Outcome::Done(Vec::new()), context });
                }
            }
        }
    }

    fn on_timer(&self, _: &mut Server, (): (), _: &mut Outbox<Self>) {}

    fn on_crash(&self, server: &mut Server) {
        server.pending.clear();
    }

    fn leg(_: &Message) -> Leg {
        Leg::Write
    }

    fn digest(Server { stored, pending }: &Server) -> Option<u64> {
        let mut hash = Fnv1a::default();
        hash.word(stored.len() as u64);
        stored.iter().chain(pending.iter().map(|(write, _)| write)).for_each(|write| hash.word(write.0.into()));
        Some(hash.finalize())
    }

    fn holdings(&self, server: &Server) -> Vec<StoredValue> {
        let key: ShortStr = "x".parse().expect("x is a valid key");
        let holding = |write: &OpId| {
            let value = Value::Number(write.0.into());
            StoredValue { key, value, write: *write, about: String::new(), is_hint: false }
        };
        server.stored.iter().map(holding).collect()
    }
}
