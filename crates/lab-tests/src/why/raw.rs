//! What a run did, read from its trace with none of the code that explains it.

use std::ops::RangeInclusive;

use faultline_model::partitioning::store::{Hop, StoreRun};
use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, Links};
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, Recording};
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

const FOR_EVER: Tick = Tick(u64::MAX);
/// The starts of the labels of those messages that give their receiver a value.
const CARRIERS: [&str; 6] = ["Store ", "Repair ", "HandOff ", "Sync ", "Update ", "Append"];

pub type Span = RangeInclusive<Tick>;

pub struct Message {
    /// `None` for a client or a store's coordinator.
    pub from: Option<u8>,
    pub to: Option<u8>,
    pub sent: Tick,
    pub ended: Option<Tick>,
    pub status: DeliveryStatus,
    pub label: String,
}

#[derive(Default)]
pub struct RawRun {
    pub messages: Vec<Message>,
    /// The store has none of these, because its trace is private.
    pub events: Vec<(Event, String)>,
    pub has_skew: bool,
    /// In the store, the nodes that hold the key of each request.
    pub replicas_of_requests: Vec<Vec<u8>>,
    outages: Vec<(u8, Span)>,
    cuts: Vec<([Endpoint; 2], Span)>,
}

impl Message {
    /// Returns whether it gives its receiver a value such as `x=7`. A batch's label may not say so.
    pub fn carries(&self, value: &str) -> bool {
        CARRIERS.iter().any(|start| self.label.starts_with(start)) && self.label.split(' ').any(|word| word == value)
    }
}

impl RawRun {
    pub fn new(trace: &dyn Recording) -> RawRun {
        let mut raw = RawRun::default();
        for (id, record) in (0..).zip(trace.messages()) {
            raw.messages.push(Message {
                from: record.from.replica(),
                to: record.to.replica(),
                sent: record.sent,
                ended: record.ended,
                status: record.status,
                label: trace.label(MessageId(id)),
            });
        }
        for event in trace.events() {
            raw.events.push((*event, trace.sentence(event)));
            if let EventKind::Step(step) = event.kind {
                raw.apply(event.at, &trace.steps()[usize::from(step)].action);
            }
        }
        raw
    }

    pub fn from_store(run: &StoreRun) -> RawRun {
        let mut raw = RawRun::default();
        let epochs = run.epochs();
        for (nth, epoch) in epochs.iter().enumerate() {
            let span = epoch.from..=epochs.get(nth + 1).map_or(FOR_EVER, |next| next.from);
            for node in epoch.cluster.topology().all_nodes() {
                if epoch.faults.is_down(node) {
                    raw.outages.push((node.id, span.clone()));
                }
                if !epoch.faults.cut().is_empty() {
                    raw.cuts.push(([Endpoint::Replica(node.id); 2], span.clone()));
                }
            }
        }
        for request in run.requests() {
            let epoch = epochs.iter().rfind(|epoch| epoch.from < request.invoked).unwrap_or(&epochs[0]);
            raw.replicas_of_requests.push(epoch.cluster.range(epoch.key.position).replicas.clone());
        }
        raw.messages = run.hops().iter().map(|hop| raw.message_of(run, hop)).collect();
        raw
    }

    fn message_of(&self, run: &StoreRun, hop: &Hop) -> Message {
        let status = if hop.is_cut {
            DeliveryStatus::Partitioned
        } else if !hop.is_reply && self.was_down(hop.node, &(hop.due..=hop.due)) {
            DeliveryStatus::Down
        } else {
            DeliveryStatus::Delivered
        };
        let key = run.requests()[hop.request].key;
        let value = hop.value.filter(|_| !hop.is_reply);
        Message {
            from: hop.is_reply.then_some(hop.node),
            to: (!hop.is_reply).then_some(hop.node),
            sent: hop.sent,
            ended: Some(hop.due),
            status,
            label: value.map(|value| format!("Store {key}={value}")).unwrap_or_default(),
        }
    }

    fn apply(&mut self, at: Tick, action: &Action) {
        let end = |span: &mut Span| *span = *span.start()..=at.min(*span.end());
        match action {
            Action::Crash(server) => self.outages.push((*server, at..=FOR_EVER)),
            Action::Restart(server) => {
                self.outages.iter_mut().filter(|(down, _)| down == server).for_each(|(_, span)| end(span));
            }
            Action::Partition(links) => self.cuts.extend(directed(links).into_iter().map(|link| (link, at..=FOR_EVER))),
            Action::Heal(links) => {
                let healed = links.as_ref().map(directed);
                let is_healed = |link: &[Endpoint; 2]| healed.as_ref().is_none_or(|healed| healed.contains(link));
                self.cuts.iter_mut().filter(|(link, _)| is_healed(link)).for_each(|(_, span)| end(span));
            }
            Action::Skew(_, by) => self.has_skew |= *by != 0,
            _ => {}
        }
    }

    pub fn has_crash(&self) -> bool {
        !self.outages.is_empty()
    }

    pub fn has_crashed(&self, server: u8, during: &Span) -> bool {
        self.outages.iter().any(|(down, span)| *down == server && during.contains(span.start()))
    }

    pub fn was_down(&self, server: u8, during: &Span) -> bool {
        self.outages.iter().any(|(down, span)| *down == server && overlap(span, during))
    }

    pub fn had_a_cut_link(&self, server: u8, during: &Span) -> bool {
        self.cuts.iter().any(|(link, span)| link.contains(&Endpoint::Replica(server)) && overlap(span, during))
    }

    /// Returns whether the log has a line with this start by a time.
    pub fn has_logged(&self, start: &str, by: Tick) -> bool {
        self.events.iter().any(|(event, line)| event.at <= by && line.starts_with(start))
    }
}

fn directed(links: &Links) -> Vec<[Endpoint; 2]> {
    let mut all = Vec::new();
    for_each_link(links, &mut |from, to| all.push([from, to]));
    all
}

fn overlap(one: &Span, other: &Span) -> bool {
    one.start() <= other.end() && other.start() <= one.end()
}
