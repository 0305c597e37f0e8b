//! The store as messages on the simulator.
//!
//! Each region is a site, whose first replica is a coordinator that stores nothing and never fails. Coordinators have a
//! perfect failure detector, and learn of a new member at once. There is no read repair, and there are no retries. With one
//! writer, the id of a write orders it.
//!
//! Only a write at `ANY` leaves a hint. If no replica in the client's region can be reached, the coordinator answers once
//! it has stored the hint, which takes as long as a local write. It also answers with the hint in place of a timeout. It
//! hands its hints off when the next write arrives, except the one that this write replaces.

use std::fmt;
use std::rc::Rc;

use super::Faults;
use super::cluster::Cluster;
use super::level::{Client, LOCAL_ROUND_TRIP, Level, Plan, Quota, REMOTE_ROUND_TRIP};
use super::scenario::Key;
use super::topology::{capacity, set_of};
use crate::analysis::explain::{Explainable, Needs, Role, Rules};
use crate::protocols::quorum_system::members;
use crate::sim::history::{Command, Operation, Outcome, ReadValue};
use crate::sim::protocol::{Answer, Outbox, Protocol, Request, StoredValue};
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

/// How long a coordinator waits for replies, unless the regions are [far apart](Cluster::timeout).
pub const TIMEOUT: Tick = Tick::from_millis(200);
/// How late a write is sent to the nodes that a scenario delays, unless the regions are [far apart](Cluster::write_delay).
pub const WRITE_DELAY: Tick = Tick::from_millis(150);

impl Cluster {
    /// Returns how long a coordinator waits for replies: [`TIMEOUT`], and more if the round trip is above its default.
    pub fn timeout(&self) -> Tick {
        TIMEOUT + self.allowance()
    }

    /// Returns how late a delayed write is sent: [`WRITE_DELAY`], and more if the round trip is above its default.
    pub fn write_delay(&self) -> Tick {
        WRITE_DELAY + self.allowance()
    }

    /// Returns the time that the round trip adds to one write and one read, compared with the default.
    fn allowance(&self) -> Tick {
        let extra = self.replication().round_trip.0.saturating_sub(REMOTE_ROUND_TRIP.0);
        Tick(if self.topology().n_regions() > 1 { 2 * extra } else { 0 })
    }
}

/// The numbering of coordinators and nodes as the simulator's replicas.
#[derive(Clone, Copy)]
pub(super) struct Addresses {
    nodes_per_site: u8,
}

impl Addresses {
    pub fn new(n_regions: u8) -> Addresses {
        Addresses { nodes_per_site: capacity(n_regions, 1) }
    }

    pub(crate) fn site_size(self) -> u8 {
        self.nodes_per_site + 1
    }

    pub fn coordinator(self, region: u8) -> u8 {
        region * self.site_size()
    }

    pub(crate) fn of_node(self, node: u8) -> u8 {
        node + node / self.nodes_per_site + 1
    }

    /// Returns the node at an address that is not a coordinator's.
    pub(crate) fn node_at(self, address: u8) -> u8 {
        address - address / self.site_size() - 1
    }
}

/// A batch that one node streams to a joining node.
pub(super) struct Batch {
    pub sent: Tick,
    pub from: u8,
    pub to: u8,
    /// The keys that the sender loses.
    pub keys: Vec<ShortStr>,
}

/// The protocol for one membership.
#[derive(Clone)]
pub(super) struct Store {
    pub cluster: Rc<Cluster>,
    pub keys: Rc<[Key]>,
    pub delayed: u32,
    pub batches: Rc<[Batch]>,
}

#[derive(Clone)]
pub(super) enum Message {
    Write(ShortStr, ReadValue),
    Ack(OpId),
    Read(OpId, ShortStr),
    Reply(OpId, Option<ReadValue>),
    Stream(Vec<(ShortStr, ReadValue)>),
}

pub(super) enum Note {
    Planned(OpId, Plan),
    /// This node's reply counts towards a quota.
    Counted(OpId, u8),
    Stored(ShortStr, ReadValue),
}

pub(super) enum Timer {
    Timeout(OpId),
    Send(u8, Message),
    /// The index of a batch.
    Stream(usize),
}

#[derive(Clone, Default)]
pub(super) struct Replica {
    /// Sorted by key. They survive a crash.
    values: Vec<(ShortStr, ReadValue)>,
    /// A coordinator's open request. The clients take turns, so there is at most one.
    open: Option<OpenRequest>,
    /// A coordinator's hints, at most one for each key.
    hints: Vec<Hint>,
}

/// A write that a coordinator keeps until all of its replicas have confirmed it.
#[derive(Clone)]
struct Hint {
    key: ShortStr,
    value: ReadValue,
    /// The set of replicas that have not confirmed it.
    owed: u32,
}

#[derive(Clone)]
struct OpenRequest {
    request: Request,
    plan: Plan,
    replied: u32,
    newest: Option<ReadValue>,
}

impl Store {
    fn addresses(&self) -> Addresses {
        Addresses::new(self.cluster.topology().n_regions())
    }

    fn on_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        (op, value): (OpId, &Option<ReadValue>),
        out: &mut Outbox<Self>,
    ) {
        let node = self.addresses().node_at(from);
        for hint in replica.hints.iter_mut().filter(|hint| hint.value.write == op) {
            hint.owed &= !(1 << node);
        }
        let Some(open) = replica.open.as_mut().filter(|open| open.request.op == op) else { return };
        // A write at ANY needs no reply, but takes the first that comes.
        let is_awaited = |quota: &Quota| open.replied == 0 || !quota.quorum().is_met(open.replied);
        if !open.plan.quotas.iter().any(|quota| quota.among >> node & 1 == 1 && is_awaited(quota)) {
            return;
        }
        out.note(Note::Counted(op, node));
        open.replied |= 1 << node;
        if value.as_ref().map(|it| it.write) > open.newest.as_ref().map(|it| it.write) {
            open.newest.clone_from(value);
        }
        if open.plan.quorum().is_met(open.replied) {
            answer(&open.request, Outcome::Done(open.newest.take().into_iter().collect()), out);
            replica.open = None;
        }
    }

    /// Keeps a new hint in place of its key's last one, and sends the others to the replicas that can be reached.
    fn keep_hint(&self, replica: &mut Replica, new: Hint, reachable: u32, out: &mut Outbox<Self>) {
        replica.hints.retain(|hint| hint.key != new.key && hint.owed != 0);
        for hint in &replica.hints {
            for node in members(hint.owed & reachable) {
                out.send(self.addresses().of_node(node), Message::Write(hint.key, hint.value.clone()));
            }
        }
        replica.hints.push(new);
    }

    /// Sends a request to a set of nodes. A write to a delayed node leaves later.
    fn send_to(&self, nodes: u32, message: &Message, out: &mut Outbox<Self>) {
        let addresses = self.addresses();
        let is_write = matches!(message, Message::Write(..));
        for node in members(nodes) {
            let address = addresses.of_node(node);
            if is_write && self.delayed >> node & 1 == 1 {
                out.timer(self.cluster.write_delay(), Timer::Send(address, message.clone()));
            } else {
                out.send(address, message.clone());
            }
        }
    }
}

fn answer(request: &Request, outcome: Outcome, out: &mut Outbox<Store>) {
    out.answer(request.client, Answer { op: request.op, outcome, context: request.context });
}

impl Replica {
    fn get(&self, key: ShortStr) -> Option<&ReadValue> {
        self.values.iter().find(|(other, _)| *other == key).map(|(_, value)| value)
    }

    /// Stores a value, unless the replica has a newer one.
    fn merge(&mut self, key: ShortStr, value: &ReadValue, out: &mut Outbox<Store>) {
        if self.get(key).is_none_or(|old| old.write < value.write) {
            self.values.retain(|(other, _)| *other != key);
            self.values.insert(self.values.partition_point(|(other, _)| *other < key), (key, value.clone()));
            out.note(Note::Stored(key, value.clone()));
        }
    }
}

impl Protocol for Store {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, _: u8) -> Replica {
        Replica::default()
    }

    fn on_start(&self, _: &mut Replica, out: &mut Outbox<Self>) {
        for (index, batch) in self.batches.iter().enumerate() {
            if self.addresses().of_node(batch.from) == out.me && batch.sent >= out.clock {
                out.timer(batch.sent - out.clock, Timer::Stream(index));
            }
        }
    }

    /// Coordinates a request: refuses it if too few replicas are reachable, and otherwise contacts those of its plan.
    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        let &Request { op, key, .. } = request;
        let addresses = self.addresses();
        let position = self.keys.iter().find(|it| it.name == key).map_or(0, |it| it.position);
        let client = if matches!(request.action, Command::Write(_)) { Client::Writer } else { Client::Reader };

        let nodes = self.cluster.topology().all_nodes().map(|node| node.id);
        let reachable = set_of(nodes.filter(|node| out.can_reach(addresses.of_node(*node))));
        let plan = self.cluster.plan_among(client, position, reachable, self.cluster.pending(position));
        out.note(Note::Planned(op, plan.clone()));
        if let Some(quota) = plan.shortfall() {
            let n_answers = (quota.among & reachable).count_ones() as u8;
            return answer(request, Outcome::Refused { n_answers, n_needed: quota.needed }, out);
        }

        let message = match &request.action {
            Command::Write(value) => Message::Write(key, ReadValue { value: value.clone(), write: op }),
            _ => Message::Read(op, key),
        };
        let mut wait = self.cluster.timeout();
        if self.cluster.level(client) == Level::Any
            && let Message::Write(_, value) = &message
        {
            self.keep_hint(replica, Hint { key, value: value.clone(), owed: plan.quotas[0].among }, reachable, out);
            let topology = self.cluster.topology();
            let local_contacts = plan.contacts & topology.in_region(client.home(topology.n_regions()));
            // The hint is enough for this level, so the coordinator does not wait for another region.
            if local_contacts == 0 {
                wait = LOCAL_ROUND_TRIP;
            }
        }

        self.send_to(plan.contacts, &message, out);
        out.timer(wait, Timer::Timeout(op));
        replica.open = Some(OpenRequest { request: request.clone(), plan, replied: 0, newest: None });
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Write(key, value) => {
                replica.merge(*key, value, out);
                out.send(from, Message::Ack(value.write));
            }
            Message::Read(op, key) => out.send(from, Message::Reply(*op, replica.get(*key).cloned())),
            Message::Ack(op) => self.on_reply(replica, from, (*op, &None), out),
            Message::Reply(op, value) => self.on_reply(replica, from, (*op, value), out),
            Message::Stream(values) => values.iter().for_each(|(key, value)| replica.merge(*key, value, out)),
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match timer {
            Timer::Send(to, message) => out.send(to, message),
            Timer::Stream(index) => {
                let batch = &self.batches[index];
                let values = replica.values.iter().filter(|(key, _)| batch.keys.contains(key)).cloned().collect();
                out.send(self.addresses().of_node(batch.to), Message::Stream(values));
            }
            Timer::Timeout(op) => {
                if let Some(open) = replica.open.take_if(|open| open.request.op == op) {
                    let n_answers = open.replied.count_ones() as u8;
                    let n_needed = open.plan.n_needed();
                    let outcome =
                        if n_needed == 0 { Outcome::Done(Vec::new()) } else { Outcome::Failed { n_answers, n_needed } };
                    answer(&open.request, outcome, out);
                }
            }
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.open = None;
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        let stored = |&(key, ReadValue { ref value, write }): &(ShortStr, ReadValue)| StoredValue {
            key,
            value: value.clone(),
            write,
            about: String::new(),
            is_hint: false,
        };
        replica.values.iter().map(stored).collect()
    }
}

impl Explainable for Store {
    fn rules(&self, operation: &Operation) -> Rules {
        let client = if operation.command.is_write() { Client::Writer } else { Client::Reader };
        let position = self.keys.iter().find(|key| key.name == operation.key).map_or(0, |key| key.position);
        let plan = self.cluster.plan(client, position, &Faults::default());
        let replicas = |nodes: u32| set_of(members(nodes).map(|node| self.addresses().of_node(node)));
        let mut rules = Rules::new(Needs::Level(self.cluster.level(client)), 0);
        rules.homes = replicas(plan.quotas.iter().fold(0, |set, quota| set | quota.among));
        rules.replicas = replicas(self.cluster.plan(Client::Writer, position, &Faults::default()).contacts);
        rules.servers = replicas(set_of(self.cluster.topology().all_nodes().map(|node| node.id)));
        rules
    }

    fn role(message: &Message, operation: &Operation) -> Option<Role> {
        let (op, role) = match message {
            Message::Write(_, ReadValue { write: op, .. }) | Message::Read(op, _) => {
                (op, Role::Request { position: 0 })
            }
            Message::Ack(op) | Message::Reply(op, _) => (op, Role::Reply { position: 0, owner: None }),
            Message::Stream(_) => return None,
        };
        (*op == operation.id).then_some(role)
    }

    fn carries(message: &Message, write: OpId) -> bool {
        match message {
            Message::Write(_, value) => value.write == write,
            Message::Stream(values) => values.iter().any(|(_, value)| value.write == write),
            _ => false,
        }
    }

    fn server(&self, replica: u8) -> Option<u8> {
        let addresses = self.addresses();
        (!replica.is_multiple_of(addresses.site_size())).then(|| addresses.node_at(replica))
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Message::Write(..) => "Write",
            Message::Ack(_) => "Ack",
            Message::Read(..) => "Read",
            Message::Reply(..) => "Reply",
            Message::Stream(_) => "Stream",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Note::Planned(..) => "plans a request",
            Note::Counted(..) => "counts a reply",
            Note::Stored(..) => "stores a value",
        })
    }
}
