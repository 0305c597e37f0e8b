//! Starter for the `back-in-time` challenge (linearizability).
//!
//! Ben sees Ana’s new value and calls Cleo. Cleo looks, and sees the old one. How can that be?
//!
//! Ana’s write was only half done when Ben saw it. Who could finish it before Ben gets his answer?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found, saved, written};

#[derive(Clone)]
pub struct Mine;

/// The quorum size, including this server.
const N_NEEDED: usize = 2;

#[derive(Clone, Debug, Default)]
pub struct Server {
    disk: BTreeMap<ShortStr, Copy>,
    /// The pending requests. Volatile: lost in a crash.
    open: BTreeMap<OpId, Open>,
}

/// A request that is waiting for other servers.
#[derive(Clone, Debug)]
pub struct Open {
    request: Request,
    /// The copies that the servers have reported so far.
    replies: Vec<Option<Copy>>,
    /// The number of servers that have stored the write.
    n_stored: usize,
}

#[derive(Clone, Debug)]
pub enum Message {
    Find(OpId, ShortStr),
    Found(OpId, Option<Copy>),
    Store(OpId, Copy),
    Stored(OpId),
}

impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Message::Find(_, key) => write!(f, "Ask {key}"),
            Message::Found(_, Some(copy)) => write!(f, "Found {}={}", copy.key, copy.value),
            Message::Found(..) => f.write_str("Found nothing"),
            Message::Store(_, copy) => copy.fmt(f),
            Message::Stored(_) => f.write_str("Stored"),
        }
    }
}

impl Mine {
    /// Continues a request once a quorum has reported its copies.
    fn on_found(&self, server: &mut Server, op: OpId, out: &mut Outbox<Self>) {
        let Some(open) = server.open.get_mut(&op) else { return };
        let newest = open.replies.iter().flatten().max_by_key(|copy| (copy.version, copy.write)).cloned();
        let Some(value) = written(&open.request) else {
            out.answer(open.request.client, found(op, newest.as_ref()));
            server.open.remove(&op);
            return;
        };
        let copy = Copy::new(&open.request, value, newest.map_or(0, |newest| newest.version) + 1);
        open.n_stored = 1;
        server.disk.insert(copy.key, copy.clone());
        out.peers().for_each(|peer| out.send(peer, Message::Store(op, copy.clone())));
    }
}

impl Protocol for Mine {
    type Message = Message;
    type Note = String;
    type Timer = ();
    type Replica = Server;

    fn replica(&self, _: u8) -> Server {
        Server::default()
    }

    fn on_start(&self, _: &mut Server, _: &mut Outbox<Self>) {}

    fn on_timer(&self, _: &mut Server, (): (), _: &mut Outbox<Self>) {}

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let own = server.disk.get(&request.key).cloned();
        server.open.insert(request.op, Open { request: request.clone(), replies: vec![own], n_stored: 0 });
        out.peers().for_each(|peer| out.send(peer, Message::Find(request.op, request.key)));
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Find(op, key) => out.send(from, Message::Found(*op, server.disk.get(key).cloned())),
            Message::Found(op, copy) => {
                let Some(open) = server.open.get_mut(op) else { return };
                open.replies.push(copy.clone());
                if open.replies.len() == N_NEEDED {
                    self.on_found(server, *op, out);
                }
            }
            Message::Store(op, copy) => {
                if copy.is_newer(server.disk.get(&copy.key)) {
                    server.disk.insert(copy.key, copy.clone());
                }
                out.send(from, Message::Stored(*op));
            }
            Message::Stored(op) => {
                let Some(open) = server.open.get_mut(op) else { return };
                open.n_stored += 1;
                if open.n_stored == N_NEEDED {
                    out.answer(open.request.client, saved(*op));
                    server.open.remove(op);
                }
            }
        }
    }

    fn on_crash(&self, server: &mut Server) {
        server.open.clear();
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Find(..) => Leg::Read,
            Message::Found(..) => Leg::Reply,
            Message::Store(..) => Leg::Write,
            Message::Stored(_) => Leg::Ack,
        }
    }

    fn holdings(&self, server: &Server) -> Vec<StoredValue> {
        server.disk.values().map(Copy::holding).collect()
    }
}

impl Cluster for Mine {
    fn n_replicas(&self) -> u8 {
        3
    }
}

impl Checkable for Mine {}
