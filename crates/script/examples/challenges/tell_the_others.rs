//! Starter for the `tell-the-others` challenge (convergence).
//!
//! Ana saves a value on server A. Ben asks server B. How does B know the value?
//!
//! This program sends one message to each server, and a message can get lost. Who would notice?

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
    type Message = Copy;
    type Note = String;
    type Timer = ();
    type Replica = Server;

    fn replica(&self, _: u8) -> Server {
        Server::default()
    }

    /// Start periodic work here: `out.background(Tick(20_000), ())` calls `on_timer` 20 ms later.
    fn on_start(&self, _: &mut Server, _: &mut Outbox<Self>) {}

    fn on_timer(&self, _: &mut Server, (): (), _: &mut Outbox<Self>) {}

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let Some(value) = written(request) else {
            return out.answer(request.client, found(request.op, server.disk.get(&request.key)));
        };
        let copy = Copy::new(request, value, 1);
        server.disk.insert(copy.key, copy.clone());
        out.peers().for_each(|peer| out.send(peer, copy.clone()));
        out.answer(request.client, saved(request.op));
    }

    fn on_message(&self, server: &mut Server, _: u8, copy: &Copy, _: &mut Outbox<Self>) {
        server.disk.insert(copy.key, copy.clone());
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
