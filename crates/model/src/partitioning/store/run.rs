//! Runs a scenario, and sorts its trace into requests, messages and stored values.
//!
//! The writer writes 1, 2, 3 and so on, and the reader reads after each write. A key that has not been written holds 0.

use std::rc::Rc;

use super::level::{Client, LOCAL_ROUND_TRIP, Plan};
use super::protocol::{Addresses, Batch, Message, Note, Store};
use super::scenario::{Epoch, Key, LOCAL_DELAY, READ_PAUSE, Scenario, WRITE_PAUSE};
use crate::analysis::explain::{AnomalyKind, Elections, RunFacts};
use crate::protocols::quorum_system::members;
use crate::sim::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use crate::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use crate::sim::latency::Latency;
use crate::sim::network::{NetworkSetup, Sites};
use crate::sim::scenario::{Action, Links, Step};
use crate::sim::trace::{self, DeliveryStatus, EventKind, Payload, Trace};
use crate::sim::world::{EVENTS_MAX, Setup};
use crate::units::ids::{Endpoint, ShortStr};
use crate::units::tick::Tick;

/// The time of the first write. Nothing has happened at time zero, so a question can be asked there.
pub(super) const FIRST_WRITE: Tick = Tick::MILLISECOND;

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    Ok,
    /// A read missed a write that had been acknowledged.
    Stale,
    /// Too few replicas were reachable, so nothing was sent.
    Refused,
    /// Too few replicas replied in time. A write is not rolled back.
    TimedOut,
}

/// A request and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RequestRecord {
    pub client: Client,
    pub key: ShortStr,
    pub invoked: Tick,
    /// `None` if the run stopped first.
    pub result: Option<(Tick, Status)>,
    /// The value written or read.
    pub value: i64,
    pub plan: Plan,
    /// The nodes whose replies counted, each with its time of arrival. A write that succeeds without any is a hint.
    pub counted: Vec<(Tick, u8)>,
}

/// A message between a coordinator and a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hop {
    /// Index of its request.
    pub request: usize,
    pub node: u8,
    /// Whether it goes from the node to the coordinator.
    pub is_reply: bool,
    /// The value that it carries, if any.
    pub value: Option<i64>,
    pub sent: Tick,
    pub due: Tick,
    /// Whether a partition keeps it from arriving.
    pub is_cut: bool,
}

/// A node's new value for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoredWrite {
    pub at: Tick,
    pub node: u8,
    pub key: ShortStr,
    pub value: i64,
}

/// A run up to some time. All its lists are in time order.
pub struct StoreRun {
    epochs: Vec<Epoch>,
    requests: Vec<RequestRecord>,
    hops: Vec<Hop>,
    stored: Vec<StoredWrite>,
    trace: Rc<Trace<Store>>,
    facts: Rc<RunFacts>,
}

fn number(value: Option<&ReadValue>) -> i64 {
    Value::number(value.map(|it| &it.value))
}

impl StoreRun {
    /// Simulates a scenario up to `until`. A longer run has the same beginning.
    pub fn new(scenario: &Scenario, until: Tick) -> StoreRun {
        let epochs = scenario.epochs();
        let n_regions = scenario.topology.n_regions();
        let addresses = Addresses::new(n_regions);
        let setup = setup(&epochs, n_regions, addresses);
        let phases = phases(scenario, &epochs);

        let trace = Rc::new(play(&setup, &phases, until, &mut |_| {}).trace);
        let facts = Rc::new(RunFacts::from_live(trace.clone(), &phases, Elections::default()));
        let hops = hops(&trace, addresses);
        let mut run = StoreRun { epochs, requests: Vec::new(), hops, stored: Vec::new(), trace, facts };
        run.read_notes(addresses);
        run
    }

    fn read_notes(&mut self, addresses: Addresses) {
        let operations = &self.trace.operations;
        for event in &self.trace.events {
            let EventKind::Noted { replica, note } = event.kind else { continue };
            match &self.trace.notes[note as usize] {
                Note::Planned(op, plan) => self.requests.push(record(&operations[op.0 as usize], plan)),
                Note::Counted(op, node) => self.requests[op.0 as usize].counted.push((event.at, *node)),
                Note::Stored(key, value) => {
                    let node = addresses.node_at(replica);
                    let value = number(Some(value));
                    self.stored.push(StoredWrite { at: event.at, node, key: *key, value });
                }
            }
        }
        for anomaly in self.facts.anomalies().iter().filter(|anomaly| anomaly.kind == AnomalyKind::StaleRead) {
            self.requests[anomaly.op.0 as usize].result = Some((anomaly.at, Status::Stale));
        }
    }

    /// Returns the successive states, including those after the run has stopped.
    pub fn epochs(&self) -> &[Epoch] {
        &self.epochs
    }

    /// Returns the requests, indexed like the operations.
    pub fn requests(&self) -> &[RequestRecord] {
        &self.requests
    }

    pub fn hops(&self) -> &[Hop] {
        &self.hops
    }

    pub fn stored(&self) -> &[StoredWrite] {
        &self.stored
    }

    /// Returns the client history, for the [checks](crate::analysis::checks).
    pub fn operations(&self) -> &[Operation] {
        &self.trace.operations
    }

    pub fn facts(&self) -> &Rc<RunFacts> {
        &self.facts
    }

    /// Returns a short hash of the whole trace.
    pub fn fingerprint(&self) -> String {
        trace::fingerprint(&*self.trace)
    }
}

fn record(operation: &Operation, plan: &Plan) -> RequestRecord {
    let (client, value) = match &operation.command {
        Command::Write(value) => (Client::Writer, Value::number(Some(value))),
        _ => (Client::Reader, number(operation.outcome.seen().first())),
    };
    let status = match operation.outcome {
        Outcome::Done(_) => Status::Ok,
        Outcome::Refused { .. } => Status::Refused,
        _ => Status::TimedOut,
    };
    let &Operation { key, invoked, returned, .. } = operation;
    let plan = plan.clone();
    RequestRecord { client, key, invoked, result: returned.map(|at| (at, status)), value, plan, counted: Vec::new() }
}

fn hops(trace: &Trace<Store>, addresses: Addresses) -> Vec<Hop> {
    let hop = |(record, payload): (&trace::MessageRecord, &Payload<Message>)| {
        let (op, is_reply, value) = match payload {
            Payload::Peer(Message::Write(_, value)) => (value.write, false, Some(number(Some(value)))),
            Payload::Peer(Message::Read(op, _)) => (*op, false, None),
            Payload::Peer(Message::Ack(op)) => (*op, true, None),
            Payload::Peer(Message::Reply(op, value)) => (*op, true, Some(number(value.as_ref()))),
            _ => return None,
        };
        let node = addresses.node_at(if is_reply { record.from } else { record.to }.replica()?);
        let sent = record.sent;
        let due = record.due;
        let is_cut = record.status == DeliveryStatus::Partitioned;
        Some(Hop { request: op.0 as usize, node, is_reply, value, sent, due, is_cut })
    };
    trace.messages.iter().zip(&trace.payloads).filter_map(hop).collect()
}

/// Expands the faults of zones and regions into the simulator's crashes and partitions.
fn steps(epochs: &[Epoch], addresses: Addresses) -> Vec<Step> {
    let mut steps = Vec::new();
    let mut down = 0_u32;
    let mut cut = [].as_slice();
    for Epoch { from, cluster, faults, .. } in epochs {
        let mut push = |action| steps.push(Step::once(*from, action));
        for node in cluster.topology().all_nodes() {
            if faults.is_down(node) != (down >> node.id & 1 == 1) {
                down ^= 1 << node.id;
                push(if faults.is_down(node) { Action::Crash } else { Action::Restart }(addresses.of_node(node.id)));
            }
        }
        if std::mem::replace(&mut cut, faults.cut()) != faults.cut() {
            push(Action::Heal(None));
            for &region in cut {
                let all = 0..cluster.topology().n_regions() * addresses.site_size();
                let is_inside = |it: &Endpoint| it.index() / usize::from(addresses.site_size()) == usize::from(region);
                let (inside, outside) = all.map(Endpoint::Replica).partition(is_inside);
                push(Action::Partition(Links::Between(vec![inside, outside])));
            }
        }
    }
    steps
}

/// Returns the batches whose arrivals begin an epoch.
fn batches(epochs: &[Epoch], keys: &[Key]) -> Vec<Batch> {
    let mut batches = Vec::new();
    for (Epoch { cluster, .. }, arrival) in epochs.iter().zip(&epochs[1..]).filter(|(_, next)| next.change.is_none()) {
        let Some(joiner) = cluster.topology().joiner() else { continue };
        for from in members(cluster.sources()) {
            let lost = keys.iter().filter(|key| cluster.range(key.position).leaving == Some(from));
            let keys = lost.map(|key| key.name).collect();
            batches.push(Batch { sent: arrival.from - LOCAL_DELAY, from, to: joiner.id, keys });
        }
    }
    batches
}

fn phases(scenario: &Scenario, epochs: &[Epoch]) -> Vec<Phase<Store>> {
    let n_regions = scenario.topology.n_regions();
    let keys: Rc<[Key]> = scenario.keys.as_slice().into();
    let batches: Rc<[Batch]> = batches(epochs, &scenario.keys).into();
    let phase = |epoch: &Epoch| {
        let turn = |client: Client, request, after, pause| {
            let whom = RequestTarget::Replica(Addresses::new(n_regions).coordinator(client.home(n_regions)));
            RoundRequest { client: client as u8, whom, key: epoch.key.name, request, after, pause }
        };
        let turns = vec![
            turn(Client::Writer, Request::Count, None, FIRST_WRITE),
            turn(Client::Reader, Request::Read, Some(0), READ_PAUSE),
        ];
        let cluster = epoch.cluster.clone();
        let keys = keys.clone();
        let batches = batches.clone();
        let round = Round { turns, pause: WRITE_PAUSE - FIRST_WRITE, ..Round::default() };
        Phase { from: epoch.from, protocol: Store { cluster, keys, delayed: scenario.delayed, batches }, round }
    };
    epochs.iter().map(phase).collect()
}

fn setup(epochs: &[Epoch], n_regions: u8, addresses: Addresses) -> Setup {
    let cluster = &epochs[0].cluster;
    let between = Tick((cluster.replication().round_trip.0 - LOCAL_ROUND_TRIP.0) / 2);
    let network = NetworkSetup {
        latency: Latency::Constant(LOCAL_DELAY),
        client_delay: Tick::ZERO,
        sites: Some(Sites { n: n_regions, size: addresses.site_size(), between }),
        ..NetworkSetup::default()
    };
    Setup {
        n_replicas: n_regions * addresses.site_size(),
        n_clients: 2,
        network,
        client_timeout: cluster.timeout() + Tick::MILLISECOND,
        n_events_max: EVENTS_MAX,
        steps: steps(epochs, addresses),
        ..Setup::default()
    }
}
