//! Starter for the `wait-for-two` challenge (durability).
//!
//! Ana hears "saved". Then server A burns down. Is her value safe?
//!
//! This program says "saved" too early. When may A say it?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found, saved, written};

#[derive(Clone)]
pub struct Mine;

#[derive(Clone, Debug, Default)]
pub struct Server {
    disk: BTreeMap<ShortStr, Copy>,
}

impl Protocol for Mine {
    /// To acknowledge a copy, servers need a second kind of message: make this an `enum`.
    type Message = Copy;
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
        out.peers().for_each(|peer| out.send(peer, copy.clone()));
        out.answer(request.client, saved(request.op));
    }

    fn on_message(&self, server: &mut Server, _: u8, copy: &Copy, _: &mut Outbox<Self>) {
        if copy.is_newer(server.disk.get(&copy.key)) {
            server.disk.insert(copy.key, copy.clone());
        }
    }

    fn on_crash(&self, _: &mut Server) {}

    fn leg(_: &Copy) -> Leg {
        Leg::Write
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
