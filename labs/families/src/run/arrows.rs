//! Folds the messages of a trace into one arrow for each request and pair of servers.
//!
//! Retries, acknowledgements and the two rounds of a leaderless read-modify-write all share the arrow. Pings and
//! elections have none.

use faultline_model::protocols::{leaderless, multi_leader, single_leader};
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Payload, Trace};
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_model::units::tick::Tick;

/// What a message between servers does for the clients' requests.
#[derive(Debug, Clone, PartialEq)]
pub enum Purpose {
    /// Passes a request on to the leader, which answers the client itself.
    Forward(OpId),
    /// Asks for a replica's value.
    Fetch(OpId),
    /// Carries the values of these writes.
    Copy(Vec<OpId>),
    /// Answers a fetch, or acknowledges a copy.
    Reply,
    /// Refuses a copy from a stale leader.
    Rejection,
    Other,
}

/// A message between servers whose purpose is known.
pub trait Purposeful {
    fn purpose(&self) -> Purpose;
}

impl Purposeful for single_leader::Message {
    fn purpose(&self) -> Purpose {
        match self {
            Self::Forward { request, .. } => Purpose::Forward(request.op),
            Self::Append { entries, .. } => Purpose::Copy(entries.iter().map(|entry| entry.op).collect()),
            Self::Appended { .. } => Purpose::Reply,
            Self::Stale { .. } => Purpose::Rejection,
            _ => Purpose::Other,
        }
    }
}

impl Purposeful for multi_leader::Message {
    fn purpose(&self) -> Purpose {
        match self {
            Self::Forward(request) => Purpose::Forward(request.op),
            Self::Update { entry, .. } => Purpose::Copy(vec![entry.version.op]),
            Self::Updated { .. } => Purpose::Reply,
        }
    }
}

impl Purposeful for leaderless::Message {
    fn purpose(&self) -> Purpose {
        match self {
            Self::Fetch { task, .. } => Purpose::Fetch(*task),
            Self::Store { task, .. } => Purpose::Copy(vec![*task]),
            Self::HandOff { versions, .. } | Self::Repair { versions, .. } => {
                Purpose::Copy(versions.iter().map(|version| version.op).collect())
            }
            Self::Fetched { .. } | Self::Stored { .. } => Purpose::Reply,
            _ => Purpose::Other,
        }
    }
}

/// Everything that one server sent to another for one request.
#[derive(Debug, Clone, PartialEq)]
pub struct Arrow {
    pub from: u8,
    pub to: u8,
    /// In order of sending. Never empty.
    pub trips: Vec<Trip>,
}

/// One message of an arrow.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Trip {
    pub sent: Tick,
    /// When it arrives, or is seen to be lost.
    pub ended: Tick,
    /// Whether it was lost or rejected.
    pub is_lost: bool,
    pub is_fetch: bool,
    /// Whether the client's answer depends on it.
    pub is_awaited: bool,
    /// When the reply that the client waited for arrived. It set out at `ended`.
    pub replied: Option<Tick>,
}

/// Returns the arrows of each operation.
pub fn arrows<P: Protocol<Message: Purposeful>>(trace: &Trace<P>) -> Vec<Vec<Arrow>> {
    let ends = trace.operations.iter().map(|operation| operation.returned.unwrap_or(Tick(u64::MAX)));
    let mut waits: Vec<Wait> = ends.map(|until| Wait { until, answer: None }).collect();
    let mut purposes = Vec::new();
    for (payload, record) in trace.payloads.iter().zip(&trace.messages) {
        if let Payload::Answer(answer) = payload
            && let wait = &mut waits[answer.op.0 as usize]
            && record.sent <= wait.until
        {
            *wait = Wait { until: record.sent, answer: answer.outcome.is_answer().then_some(*record) };
        }
        purposes.push(if let Payload::Peer(message) = payload { message.purpose() } else { Purpose::Other });
    }

    let replies = replies(&trace.events, &purposes);
    Messages { records: &trace.messages, purposes, replies, waits }.fold()
}

/// Returns the index of each message's reply or rejection. A reply answers the message that was delivered last.
fn replies(events: &[Event], purposes: &[Purpose]) -> Vec<Option<usize>> {
    let mut replies = vec![None; purposes.len()];
    let mut handled = 0;
    for event in events {
        match event.kind {
            EventKind::Delivered(message) => handled = message.0 as usize,
            EventKind::Sent(reply) if matches!(purposes[reply.0 as usize], Purpose::Reply | Purpose::Rejection) => {
                replies[handled] = Some(reply.0 as usize);
            }
            _ => {}
        }
    }
    replies
}

/// How long a request was waited for.
#[derive(Clone, Copy)]
struct Wait {
    /// When a server answered, or else when the client gave up.
    until: Tick,
    /// The answer, if it reported success.
    answer: Option<MessageRecord>,
}

/// A trace's messages without the protocol's types.
struct Messages<'a> {
    records: &'a [MessageRecord],
    purposes: Vec<Purpose>,
    /// For each message, the index of its reply or rejection.
    replies: Vec<Option<usize>>,
    /// By operation.
    waits: Vec<Wait>,
}

impl Messages<'_> {
    fn fold(&self) -> Vec<Vec<Arrow>> {
        let mut arrows: Vec<Vec<Arrow>> = vec![Vec::new(); self.waits.len()];
        for (message, record) in self.records.iter().enumerate() {
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (record.from, record.to) else { continue };
            for op in self.requests_of(message) {
                let trip = self.trip(message, *op);
                let arrows = &mut arrows[op.0 as usize];
                match arrows.iter_mut().find(|arrow| (arrow.from, arrow.to) == (from, to)) {
                    Some(arrow) if arrow.trips.last().is_some_and(|last| is_repeat(last, &trip)) => {}
                    Some(arrow) => arrow.trips.push(trip),
                    None => arrows.push(Arrow { from, to, trips: vec![trip] }),
                }
            }
        }
        arrows
    }

    fn requests_of(&self, message: usize) -> &[OpId] {
        match &self.purposes[message] {
            Purpose::Forward(op) | Purpose::Fetch(op) => std::slice::from_ref(op),
            Purpose::Copy(writes) => writes,
            Purpose::Reply | Purpose::Rejection | Purpose::Other => &[],
        }
    }

    /// Follows a message that was sent for the request `op`, and finds its reply if the request waited for one.
    fn trip(&self, message: usize, op: OpId) -> Trip {
        let record = &self.records[message];
        let purpose = &self.purposes[message];
        let wait = self.waits[op.0 as usize];
        let is_rejected = self.replies[message].is_some_and(|reply| self.purposes[reply] == Purpose::Rejection);
        let is_lost = is_rejected || !matches!(record.status, DeliveryStatus::Delivered | DeliveryStatus::InFlight);
        let is_fetch = matches!(purpose, Purpose::Fetch(_));
        let is_forward = matches!(purpose, Purpose::Forward(_));

        let until = if is_fetch { self.end_of_fetch(message, op).min(wait.until) } else { wait.until };
        let replied = if is_lost {
            None
        } else if is_forward {
            wait.answer.as_ref().filter(|answer| answer.from == record.to).and_then(arrival)
        } else {
            self.replies[message].and_then(|reply| arrival(&self.records[reply])).filter(|at| *at <= until)
        };
        // A request that failed waited in vain for everything that was sent for it.
        let has_failed = wait.answer.is_none();
        let is_needed = is_forward || replied.is_some() || has_failed;
        let is_awaited = record.sent < until && is_needed;
        let replied = if is_awaited { replied } else { None };

        // A cut link drops a message as it is sent, which would leave nothing to see.
        let halfway = Tick(record.sent.0.midpoint(record.due.0));
        let ended = record.ended.unwrap_or(record.due).max(halfway);
        Trip { sent: record.sent, ended, is_lost, is_fetch, is_awaited, replied }
    }

    /// Returns when the second round of a read-modify-write began, or else when the request ended.
    fn end_of_fetch(&self, fetch: usize, op: OpId) -> Tick {
        let until = self.waits[op.0 as usize].until;
        let mut later = self.records.iter().zip(&self.purposes).skip(fetch).take_while(|(it, _)| it.sent < until);
        let store = later.find(|(_, purpose)| matches!(purpose, Purpose::Copy(writes) if writes.contains(&op)));
        store.map_or(until, |(record, _)| record.sent)
    }
}

fn arrival(record: &MessageRecord) -> Option<Tick> {
    if record.status == DeliveryStatus::Delivered { record.ended } else { None }
}

/// Returns whether `next` adds nothing to its arrow: it is lost again and begins no wait, or its value has arrived before.
fn is_repeat(last: &Trip, next: &Trip) -> bool {
    if last.is_lost { next.is_lost && (last.is_awaited || !next.is_awaited) } else { !last.is_fetch }
}
