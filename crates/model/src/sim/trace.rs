//! Execution traces: every event of a run in order, a record of every message, and their rendering as text.
//!
//! An event takes 16 bytes and refers to a message, operation, step or note by index; text is generated on demand.
//! Equal scenarios give equal traces, which [`Trace::fingerprint`] summarises.
//!
//! The trace is the only source for what the app shows. Messages are animated from their [`MessageRecord`]s, the log is
//! the trace as sentences, and a replica's state comes from [`run_until`](crate::sim::world::run_until) at the playhead.
//!
//! A [`Recording`] is a trace with the protocol's types erased, for code that displays or checks any run.

use std::any::Any;
use std::fmt::Write;

use crate::sim::history::{Command, Operation, Outcome};
use crate::sim::protocol::{Answer, Protocol, Request};
use crate::sim::scenario::{Action, Step, ms};
use crate::units::ids::{Endpoint, MessageId, OpId};
use crate::units::prng::{Fnv1a, base32_id};
use crate::units::tick::Tick;

/// An event in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    pub kind: EventKind,
}

/// The kind of an event and its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The scenario step with this index ran.
    Step(u16),
    /// A client invoked an operation.
    Invoked(OpId),
    /// A client received its response or timed out.
    Returned(OpId),
    /// A message was sent. Its [`MessageRecord`] says what became of it.
    Sent(MessageId),
    /// A message arrived.
    Delivered(MessageId),
    /// A message was lost.
    Lost(MessageId),
    /// A message reached its destination and was buffered by a `hold` step.
    Held(MessageId),
    /// A response arrived after the client had timed out.
    TooLate(MessageId),
    /// The replica logged a decision; `note` is its index in the trace.
    Noted { replica: u8, note: u32 },
    /// The replica became leader.
    Leads { replica: u8, term: u16 },
    /// The replica stepped down.
    Follows { replica: u8 },
}

/// A message's endpoints, timing and delivery status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRecord {
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: Tick,
    /// Scheduled arrival time.
    pub due: Tick,
    /// Time of delivery or loss; `None` while in flight.
    pub ended: Option<Tick>,
    /// Delivery status.
    pub status: DeliveryStatus,
    /// Whether a `hold` step buffered it.
    pub was_held: bool,
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryStatus {
    InFlight,
    Delivered,
    /// Lost because the link was down.
    Partitioned,
    /// Lost at random.
    Lost,
    /// Dropped by a `drop` step.
    Dropped,
    /// Lost because the receiver was down.
    Down,
}

/// A message's content. Client messages are rare and boxed, so that they do not enlarge every payload.
#[derive(Debug)]
pub enum Payload<M> {
    Request(Box<Request>),
    Answer(Box<Answer>),
    Peer(M),
    /// A duplicate of that message.
    Copy(MessageId),
}

/// The complete record of a run.
pub struct Trace<P: Protocol> {
    pub events: Vec<Event>,
    /// Message records, indexed by [`MessageId`].
    pub messages: Vec<MessageRecord>,
    /// Message payloads, indexed by [`MessageId`].
    pub payloads: Vec<Payload<P::Message>>,
    pub notes: Vec<P::Note>,
    pub operations: Vec<Operation>,
    pub steps: Vec<Step>,
    pub n_replicas: u8,
    pub n_clients: u8,
    /// End time of the run.
    pub end: Tick,
    /// Whether the run was truncated by the time or event limit before it became quiescent.
    pub is_truncated: bool,
}

impl<P: Protocol> Trace<P> {
    /// Returns every message's record and content. A duplicate has the content of its original.
    pub fn messages_with_payloads(&self) -> impl Iterator<Item = (&MessageRecord, &Payload<P::Message>)> {
        self.messages.iter().zip(&self.payloads).map(|(record, mut payload)| {
            while let Payload::Copy(original) = payload {
                payload = &self.payloads[original.0 as usize];
            }
            (record, payload)
        })
    }
}

/// A trace with the protocol's types erased.
pub trait Recording {
    fn events(&self) -> &[Event];
    /// Returns the message records, indexed by [`MessageId`].
    fn messages(&self) -> &[MessageRecord];
    fn operations(&self) -> &[Operation];
    fn steps(&self) -> &[Step];
    fn n_replicas(&self) -> u8;
    fn n_clients(&self) -> u8;
    /// Returns the end time of the run.
    fn end(&self) -> Tick;
    /// Returns whether the run was truncated by the time or event limit before it became quiescent.
    fn is_cut_short(&self) -> bool;
    /// Returns a short label for the message, such as `Store x=7`.
    fn label(&self, message: MessageId) -> String;
    /// Describes the event without its time, such as `r0 → r1 Store x=7 (arrives 2)`.
    fn sentence(&self, event: &Event) -> String;
    /// Returns a short hash of the whole trace.
    fn fingerprint(&self) -> String;

    /// Returns whether the message is periodic; see [`Protocol::is_routine`].
    fn is_routine(&self, _: MessageId) -> bool {
        false
    }

    /// Returns the recording as [`Any`], if it wants to be recognised by code that knows more about its type.
    fn as_any(&self) -> Option<&dyn Any> {
        None
    }

    /// Returns whether the event gets its own log line. A delivery is reported on the line of its send, a client's
    /// request on that of the invocation, and a response on that of the return.
    fn is_logged(&self, event: &Event) -> bool {
        match event.kind {
            EventKind::Step(step) => !matches!(self.steps()[usize::from(step)].action, Action::Request(_)),
            EventKind::Sent(message) => {
                let record = self.message_record(message);
                let has_client =
                    [record.from, record.to].iter().any(|endpoint| matches!(endpoint, Endpoint::Client(_)));
                !has_client || record.was_held || record.status != DeliveryStatus::Delivered
            }
            EventKind::Delivered(message) => self.message_record(message).was_held,
            EventKind::Lost(_) => false,
            _ => true,
        }
    }

    /// Returns the record of `message`.
    fn message_record(&self, message: MessageId) -> &MessageRecord {
        &self.messages()[message.0 as usize]
    }

    /// Formats the whole run as an event log, one line per event with its time.
    #[doc(alias = "log")]
    fn story(&self) -> String {
        let mut log = String::new();
        for event in self.events().iter().filter(|event| self.is_logged(event)) {
            let _ = writeln!(log, "{:<7} {}", ms(event.at), self.sentence(event));
        }
        log
    }
}

impl<P: Protocol> Recording for Trace<P> {
    fn events(&self) -> &[Event] {
        &self.events
    }

    fn messages(&self) -> &[MessageRecord] {
        &self.messages
    }

    fn operations(&self) -> &[Operation] {
        &self.operations
    }

    fn steps(&self) -> &[Step] {
        &self.steps
    }

    fn n_replicas(&self) -> u8 {
        self.n_replicas
    }

    fn n_clients(&self) -> u8 {
        self.n_clients
    }

    fn end(&self) -> Tick {
        self.end
    }

    fn is_cut_short(&self) -> bool {
        self.is_truncated
    }

    fn label(&self, message: MessageId) -> String {
        match &self.payloads[message.0 as usize] {
            Payload::Request(request) => request.action.describe(request.key),
            Payload::Answer(answer) => reply_text(&self.operations[answer.op.0 as usize].command, &answer.outcome),
            Payload::Peer(message) => message.to_string(),
            Payload::Copy(original) => format!("{} (copy)", self.label(*original)),
        }
    }

    fn sentence(&self, event: &Event) -> String {
        sentence(self, event, &|note| self.notes[note as usize].to_string())
    }

    fn fingerprint(&self) -> String {
        fingerprint(self)
    }

    fn is_routine(&self, message: MessageId) -> bool {
        match &self.payloads[message.0 as usize] {
            Payload::Peer(message) => P::is_routine(message),
            Payload::Copy(original) => self.is_routine(*original),
            Payload::Request(_) | Payload::Answer(_) => false,
        }
    }
}

// The functions below are not generic, so that each chunk containing a protocol does not get its own copy.

/// Describes an event; `note_text` looks up a replica's note by index. For implementors of [`Recording`] other than
/// [`Trace`].
pub fn sentence(trace: &dyn Recording, event: &Event, note_text: &dyn Fn(u32) -> String) -> String {
    let arrow = |message: MessageId| {
        let record = trace.message_record(message);
        format!("{} → {} {}", record.from, record.to, trace.label(message))
    };
    match event.kind {
        EventKind::Step(step) => trace.steps()[usize::from(step)].action.to_string(),
        EventKind::Invoked(op) => {
            let operation = &trace.operations()[op.0 as usize];
            format!("{operation} (asks r{})", operation.replica)
        }
        EventKind::Returned(op) => {
            let operation = &trace.operations()[op.0 as usize];
            format!("{operation}: {}", reply_text(&operation.command, &operation.outcome))
        }
        EventKind::Sent(message) => format!("{} ({})", arrow(message), status_text(trace.message_record(message))),
        EventKind::Delivered(message) => format!("{} arrives", arrow(message)),
        EventKind::Lost(message) => format!("{} is lost", arrow(message)),
        EventKind::Held(message) => format!("{} is held", arrow(message)),
        EventKind::TooLate(message) => format!("{} comes too late", arrow(message)),
        EventKind::Noted { replica, note } => format!("r{replica} {}", note_text(note)),
        EventKind::Leads { replica, term } => format!("r{replica} leads, term {term}"),
        EventKind::Follows { replica } => format!("r{replica} leads no more"),
    }
}

/// Computes [`Recording::fingerprint`] for any recording.
pub fn fingerprint(trace: &dyn Recording) -> String {
    let mut hash = Fnv1a::default();
    for event in trace.events() {
        let (kind, number) = event.kind.bits();
        hash.word(event.at.0);
        hash.word(u64::from(kind) << 32 | u64::from(number));
    }
    for record in trace.messages() {
        hash.word(record.due.0);
        hash.word((record.from.index() << 16 | record.to.index() << 8 | record.status as usize) as u64);
    }
    for operation in trace.operations() {
        hash.bytes(reply_text(&operation.command, &operation.outcome).as_bytes());
    }
    base32_id(hash.finalize())
}

/// Describes a message's delivery status for the log line of its send.
fn status_text(record: &MessageRecord) -> String {
    match record.status {
        DeliveryStatus::Delivered if record.was_held => format!("due {}, held", ms(record.due)),
        DeliveryStatus::Delivered => format!("arrives {}", ms(record.due)),
        DeliveryStatus::InFlight => format!("due {}", ms(record.due)),
        DeliveryStatus::Partitioned => "lost: the link is cut".into(),
        DeliveryStatus::Lost => "lost".into(),
        DeliveryStatus::Dropped => "dropped".into(),
        DeliveryStatus::Down => format!("lost: {} is down", record.to),
    }
}

impl EventKind {
    /// Returns the message that the event concerns, if any.
    pub fn message(self) -> Option<MessageId> {
        match self {
            EventKind::Sent(message)
            | EventKind::Delivered(message)
            | EventKind::Lost(message)
            | EventKind::Held(message)
            | EventKind::TooLate(message) => Some(message),
            _ => None,
        }
    }

    /// Encodes the event as a tag and a payload, for fingerprints.
    fn bits(self) -> (u8, u32) {
        match self {
            EventKind::Step(step) => (0, step.into()),
            EventKind::Invoked(op) => (1, op.0),
            EventKind::Returned(op) => (2, op.0),
            EventKind::Sent(message) => (3, message.0),
            EventKind::Delivered(message) => (4, message.0),
            EventKind::Lost(message) => (5, message.0),
            EventKind::Held(message) => (6, message.0),
            EventKind::TooLate(message) => (7, message.0),
            EventKind::Noted { replica, note } => (8, u32::from(replica) << 24 | note),
            EventKind::Leads { replica, term } => (9, u32::from(replica) << 24 | u32::from(term)),
            EventKind::Follows { replica } => (10, replica.into()),
        }
    }
}

/// Formats a response: `done` for a successful write, and the outcome otherwise.
///
/// Fingerprints in released URLs depend on this text, so it must not change.
pub(crate) fn reply_text(action: &Command, outcome: &Outcome) -> String {
    match (action, outcome) {
        (Command::Read, _) => outcome.to_string(),
        (_, Outcome::Done(_)) => "done".into(),
        _ => outcome.to_string(),
    }
}
