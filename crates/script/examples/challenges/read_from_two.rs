//! Starter for the `read-from-two` challenge (stale reads).
//!
//! Two of three servers have Ana’s new value. Ben asks the third. What does he see?
//!
//! Any two of three servers include one that has the new value. How many should a read ask?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found, saved, written};

#[derive(Clone)]
pub struct Mine;

#[derive(Clone, Debug, Default)]
pub struct Server {
    disk: BTreeMap<ShortStr, Copy>,
    /// The writes waiting for an acknowledgement, each with its client. Volatile: lost in a crash.
    waiting: BTreeMap<OpId, u8>,
}

#[derive(Clone, Debug)]
pub enum Message {
    Store(Copy),
    Stored(OpId),
}

impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Message::Store(copy) => copy.fmt(f),
            Message::Stored(_) => f.write_str("Stored"),
        }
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
        let old = server.disk.get(&request.key);
        let Some(value) = written(request) else {
            return out.answer(request.client, found(request.op, old));
        };
        let copy = Copy::new(request, value, old.map_or(0, |old| old.version) + 1);
        server.disk.insert(copy.key, copy.clone());
        server.waiting.insert(request.op, request.client);
        out.peers().for_each(|peer| out.send(peer, Message::Store(copy.clone())));
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Store(copy) => {
                if copy.is_newer(server.disk.get(&copy.key)) {
                    server.disk.insert(copy.key, copy.clone());
                }
                out.send(from, Message::Stored(copy.write));
            }
            Message::Stored(write) => {
                if let Some(client) = server.waiting.remove(write) {
                    out.answer(client, saved(*write));
                }
            }
        }
    }

    fn on_crash(&self, server: &mut Server) {
        server.waiting.clear();
    }

    fn leg(message: &Message) -> Leg {
        if matches!(message, Message::Store(_)) { Leg::Write } else { Leg::Ack }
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
