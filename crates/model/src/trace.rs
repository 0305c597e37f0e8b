//! What the simulator did: every event in order, the journey of every message, and all of it as sentences.
//!
//! An event is a few bytes and refers to a message, an operation, a step or a note by number; texts are made when
//! somebody reads them. Equal scenarios give equal traces, which [`Trace::fingerprint`] makes short.
//!
//! A [`Recording`] is a trace without the types of its protocol, for code that shows or judges any run.

use std::fmt::Write;

use crate::history::{Command, Operation, Outcome};
use crate::ids::{Endpoint, MessageId, OpId};
use crate::prng::{Fnv1a, short_name};
use crate::protocol::{Answer, Protocol, Request};
use crate::scenario::{Action, Step, ms};
use crate::tick::Tick;

/// Something that happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    pub what: EventKind,
}

/// What kind of event it is, and whom it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The step of that place in the scenario took effect.
    Step(u16),
    /// A client invoked an operation.
    Invoked(OpId),
    /// A client got its answer or gave up.
    Returned(OpId),
    /// A message was sent. Its [`Journey`] says how it went on.
    Sent(MessageId),
    /// A message arrived.
    Delivered(MessageId),
    /// A message was lost.
    Lost(MessageId),
    /// A message arrived at a door that is held shut.
    Held(MessageId),
    /// An answer came after the client had given up.
    TooLate(MessageId),
    /// The replica noted a decision, by the note's number.
    Noted { replica: u8, note: u32 },
    /// The replica leads from now on.
    Leads { replica: u8, term: u16 },
    /// The replica leads no more.
    Follows { replica: u8 },
}

#[deprecated(note = "now `EventKind`")]
pub type What = EventKind;

/// A message on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Journey {
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: Tick,
    /// When it arrives, or would.
    pub due: Tick,
    /// When it was delivered or lost; none if it is still on its way.
    pub ended: Option<Tick>,
    pub fate: Fate,
    /// Whether it waited at a shut door.
    pub was_held: bool,
}

/// How a message's journey ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It has not.
    Underway,
    Delivered,
    /// The link was cut.
    Cut,
    /// By chance.
    Lost,
    /// A step dropped it.
    Dropped,
    /// The receiver was down.
    Down,
}

/// What is in a message. Most are between replicas; those of clients are boxed, since all take the room of the largest.
#[derive(Debug)]
pub enum Payload<M> {
    Request(Box<Request>),
    Answer(Box<Answer>),
    Peer(M),
    /// A second copy of that message.
    Copy(MessageId),
}

#[deprecated(note = "now `Payload`")]
pub type Parcel<M> = Payload<M>;

/// Everything that happened in a run.
pub struct Trace<P: Protocol> {
    pub events: Vec<Event>,
    pub journeys: Vec<Journey>,
    /// The payload of each message.
    pub parcels: Vec<Payload<P::Message>>,
    pub notes: Vec<P::Note>,
    pub operations: Vec<Operation>,
    pub steps: Vec<Step>,
    pub n_replicas: u8,
    pub n_clients: u8,
    /// When the run ended.
    pub end: Tick,
    /// Whether a limit ended the run before it was quiet.
    pub is_cut_short: bool,
}

/// What a run recorded, without the types of its protocol.
pub trait Recording {
    fn events(&self) -> &[Event];
    fn journeys(&self) -> &[Journey];
    fn operations(&self) -> &[Operation];
    fn steps(&self) -> &[Step];
    fn n_replicas(&self) -> u8;
    fn n_clients(&self) -> u8;
    /// When the run ended.
    fn end(&self) -> Tick;
    /// Whether a limit ended the run before it was quiet.
    fn is_cut_short(&self) -> bool;
    /// The message in a few words, such as `Store x=7`.
    fn label(&self, message: MessageId) -> String;
    /// The event as a sentence without its time, such as `r0 → r1 Store x=7 (arrives 2)`.
    fn sentence(&self, event: &Event) -> String;
    /// A short name of the whole trace: equal traces have equal ones.
    fn fingerprint(&self) -> String;

    /// Whether the message says nothing new; see [`Protocol::is_routine`].
    fn is_routine(&self, _: MessageId) -> bool {
        false
    }

    /// Whether the event deserves a line of its own: an arrival stands in the line of its sending, a client's request
    /// in that of its invocation, and a client's answer in that of its return.
    fn is_told(&self, event: &Event) -> bool {
        match event.what {
            EventKind::Step(step) => !matches!(self.steps()[usize::from(step)].deed, Action::Ask(_)),
            EventKind::Sent(message) => {
                let journey = self.journey(message);
                let has_client = [journey.from, journey.to].iter().any(|end| matches!(end, Endpoint::Client(_)));
                !has_client || journey.was_held || journey.fate != Fate::Delivered
            }
            EventKind::Delivered(message) => self.journey(message).was_held,
            EventKind::Lost(_) => false,
            _ => true,
        }
    }

    /// How the message went.
    fn journey(&self, message: MessageId) -> &Journey {
        &self.journeys()[message.0 as usize]
    }

    /// The whole run as lines of time and sentence.
    fn story(&self) -> String {
        let mut story = String::new();
        for event in self.events().iter().filter(|event| self.is_told(event)) {
            let _ = writeln!(story, "{:<7} {}", ms(event.at), self.sentence(event));
        }
        story
    }
}

/// The old name of [`Recording`]. It is deprecated, but the compiler cannot warn about a trait's second name.
pub use self::Recording as Told;

impl<P: Protocol> Recording for Trace<P> {
    fn events(&self) -> &[Event] {
        &self.events
    }

    fn journeys(&self) -> &[Journey] {
        &self.journeys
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
        self.is_cut_short
    }

    fn label(&self, message: MessageId) -> String {
        match &self.parcels[message.0 as usize] {
            Payload::Request(request) => request.action.about(request.key),
            Payload::Answer(answer) => reply_text(&self.operations[answer.op.0 as usize].action, &answer.outcome),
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
        match &self.parcels[message.0 as usize] {
            Payload::Peer(message) => P::is_routine(message),
            Payload::Copy(original) => self.is_routine(*original),
            Payload::Request(_) | Payload::Answer(_) => false,
        }
    }
}

// What does not depend on the protocol is here once, and not in every program part that holds a protocol.

/// The event as a sentence; `noted` says a replica's note. For recordings that are no [`Trace`].
pub fn sentence(trace: &dyn Recording, event: &Event, noted: &dyn Fn(u32) -> String) -> String {
    let arrow = |message: MessageId| {
        let journey = trace.journey(message);
        format!("{} → {} {}", journey.from, journey.to, trace.label(message))
    };
    match event.what {
        EventKind::Step(step) => trace.steps()[usize::from(step)].deed.to_string(),
        EventKind::Invoked(op) => {
            let operation = &trace.operations()[op.0 as usize];
            format!("{operation} (asks r{})", operation.replica)
        }
        EventKind::Returned(op) => {
            let operation = &trace.operations()[op.0 as usize];
            format!("{operation}: {}", reply_text(&operation.action, &operation.outcome))
        }
        EventKind::Sent(message) => format!("{} ({})", arrow(message), ending(trace.journey(message))),
        EventKind::Delivered(message) => format!("{} arrives", arrow(message)),
        EventKind::Lost(message) => format!("{} is lost", arrow(message)),
        EventKind::Held(message) => format!("{} is held", arrow(message)),
        EventKind::TooLate(message) => format!("{} comes too late", arrow(message)),
        EventKind::Noted { replica, note } => format!("r{replica} {}", noted(note)),
        EventKind::Leads { replica, term } => format!("r{replica} leads, term {term}"),
        EventKind::Follows { replica } => format!("r{replica} leads no more"),
    }
}

/// A short name of a whole recording: [`Recording::fingerprint`].
pub fn fingerprint(trace: &dyn Recording) -> String {
    let mut hash = Fnv1a::default();
    for event in trace.events() {
        let (kind, number) = event.what.bits();
        hash.word(event.at.0);
        hash.word(u64::from(kind) << 32 | u64::from(number));
    }
    for journey in trace.journeys() {
        hash.word(journey.due.0);
        hash.word((journey.from.index() << 16 | journey.to.index() << 8 | journey.fate as usize) as u64);
    }
    for operation in trace.operations() {
        hash.bytes(reply_text(&operation.action, &operation.outcome).as_bytes());
    }
    short_name(hash.mixed())
}

/// How a journey ends, for the line of its sending.
fn ending(journey: &Journey) -> String {
    match journey.fate {
        Fate::Delivered if journey.was_held => format!("due {}, held", ms(journey.due)),
        Fate::Delivered => format!("arrives {}", ms(journey.due)),
        Fate::Underway => format!("due {}", ms(journey.due)),
        Fate::Cut => "lost: the link is cut".into(),
        Fate::Lost => "lost".into(),
        Fate::Dropped => "dropped".into(),
        Fate::Down => format!("lost: {} is down", journey.to),
    }
}

impl EventKind {
    /// The message that it happened to, if it did to one.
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

    /// A number for the kind and the number in it.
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

/// What a client is told: `done`, or what it read.
pub(crate) fn reply_text(action: &Command, outcome: &Outcome) -> String {
    match (action, outcome) {
        (Command::Read, _) => outcome.to_string(),
        (_, Outcome::Done(_)) => "done".into(),
        _ => outcome.to_string(),
    }
}
