//! Starter for the `every-like-once` challenge (duplicate requests).
//!
//! Ana presses Like once. Her request arrives twice. How many likes are there?
//!
//! `request.op` is the same both times. Where must A keep it, if A can crash?

use std::collections::BTreeMap;

use faultline_model::prelude::*;
use faultline_script::challenges::Checkable;

use crate::kit::{Copy, found};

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

    fn on_start(&self, _: &mut Server, _: &mut Outbox<Self>) {}

    fn on_timer(&self, _: &mut Server, (): (), _: &mut Outbox<Self>) {}

    /// All clients use server A. The response carries the previous value.
    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let old = server.disk.get(&request.key).cloned();
        if let Command::Increment(by) = request.action {
            let n_likes = match &old {
                Some(Copy { value: Value::Number(number), .. }) => *number,
                _ => 0,
            };
            server.disk.insert(request.key, Copy::new(request, &Value::Number(n_likes + i64::from(by)), 1));
        }
        out.answer(request.client, found(request.op, old.as_ref()));
    }

    fn on_message(&self, _: &mut Server, _: u8, _: &Copy, _: &mut Outbox<Self>) {}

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
