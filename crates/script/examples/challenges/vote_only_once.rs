//! Starter for the `vote-only-once` challenge (crash recovery).
//!
//! B votes for A, crashes, and starts again. Then C asks B for its vote. What does B say?
//!
//! A crash takes one of the fields of `Server`. Which one must it leave?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, saved, written};

#[derive(Clone)]
pub struct Mine;

#[derive(Clone, Debug, Default)]
pub struct Server {
    disk: BTreeMap<ShortStr, Copy>,
    /// The latest term in which this server has voted.
    term: u16,
    /// The term whose election it has won.
    leads: Option<u16>,
    /// The writes waiting for an acknowledgement, each with its client.
    waiting: BTreeMap<OpId, u8>,
}

#[derive(Clone, Debug)]
pub enum Message {
    VoteForMe(u16),
    Vote(u16),
    Store(u16, Copy),
    Stored(OpId),
}

impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Message::VoteForMe(term) => write!(f, "Ask for a vote in {term}"),
            Message::Vote(term) => write!(f, "Vote in {term}"),
            Message::Store(_, copy) => copy.fmt(f),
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

    fn on_stand(&self, server: &mut Server, out: &mut Outbox<Self>) {
        server.term += 1;
        let term = server.term;
        out.peers().for_each(|peer| out.send(peer, Message::VoteForMe(term)));
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let (Some(term), Some(value)) = (server.leads, written(request)) else { return };
        // A server that has voted in a later term is no longer the leader.
        if term < server.term {
            return;
        }
        let copy = Copy::new(request, value, term.into());
        server.disk.insert(copy.key, copy.clone());
        server.waiting.insert(request.op, request.client);
        out.peers().for_each(|peer| out.send(peer, Message::Store(term, copy.clone())));
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::VoteForMe(term) if *term > server.term => {
                server.term = *term;
                out.send(from, Message::Vote(*term));
            }
            Message::Vote(term) if *term == server.term && server.leads != Some(*term) => {
                server.leads = Some(*term);
                out.lead(*term);
            }
            Message::Store(term, copy) if *term >= server.term => {
                server.disk.insert(copy.key, copy.clone());
                out.send(from, Message::Stored(copy.write));
            }
            Message::Stored(write) => {
                if let Some(client) = server.waiting.remove(write) {
                    out.answer(client, saved(*write));
                }
            }
            // A rejection needs no reply.
            Message::VoteForMe(_) | Message::Vote(_) | Message::Store(..) => {}
        }
    }

    fn on_crash(&self, server: &mut Server) {
        server.term = 0;
        server.leads = None;
        server.waiting.clear();
    }

    fn leg(message: &Message) -> Leg {
        if matches!(message, Message::VoteForMe(_) | Message::Store(..)) { Leg::Write } else { Leg::Ack }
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
