//! Starter for the `the-newest-wins` challenge (conflicting writes).
//!
//! Ana writes 1 on server A. Ben writes 2 on server B. Which value is left?
//!
//! These servers swap their values for ever. How could B see that its own value is the newer one?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found, saved, written};

#[derive(Clone)]
pub struct Mine;

/// The interval at which a server sends its values to its peers.
const GOSSIP_INTERVAL: Tick = Tick::from_millis(20);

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

    fn on_start(&self, _: &mut Server, out: &mut Outbox<Self>) {
        out.background(GOSSIP_INTERVAL, ());
    }

    fn on_timer(&self, server: &mut Server, (): (), out: &mut Outbox<Self>) {
        for copy in server.disk.values() {
            out.peers().for_each(|peer| out.send(peer, copy.clone()));
        }
        out.background(GOSSIP_INTERVAL, ());
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let Some(value) = written(request) else {
            return out.answer(request.client, found(request.op, server.disk.get(&request.key)));
        };
        server.disk.insert(request.key, Copy::new(request, value, 1));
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
