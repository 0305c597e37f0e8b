//! Starter for the `one-leader` challenge (split brain).
//!
//! Server A leads. B hears nothing from A and takes over. Who tells A?
//!
//! Number the elections. What does a server say to a leader whose election is older?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found, saved, written};

#[derive(Clone)]
pub struct Mine;

#[derive(Clone, Debug, Default)]
pub struct Server {
    disk: BTreeMap<ShortStr, Copy>,
    /// Volatile: lost in a crash.
    leads: bool,
}

#[derive(Clone, Debug)]
pub enum Message {
    VoteForMe,
    Yes,
}

impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(if matches!(self, Message::VoteForMe) { "Ask for a vote" } else { "Yes" })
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

    fn on_stand(&self, _: &mut Server, out: &mut Outbox<Self>) {
        out.peers().for_each(|peer| out.send(peer, Message::VoteForMe));
    }

    /// Only a leader answers.
    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        if !server.leads {
            return;
        }
        let Some(value) = written(request) else {
            return out.answer(request.client, found(request.op, server.disk.get(&request.key)));
        };
        server.disk.insert(request.key, Copy::new(request, value, 1));
        out.answer(request.client, saved(request.op));
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::VoteForMe => out.send(from, Message::Yes),
            // With its own vote, that is a majority of two out of three.
            Message::Yes if !server.leads => {
                server.leads = true;
                out.lead(1);
            }
            Message::Yes => {}
        }
    }

    fn on_crash(&self, server: &mut Server) {
        server.leads = false;
    }

    fn leg(message: &Message) -> Leg {
        if matches!(message, Message::VoteForMe) { Leg::Write } else { Leg::Ack }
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
