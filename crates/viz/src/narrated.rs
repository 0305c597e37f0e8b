//! A simulated trace with the names, symbols and sentences in which the page shows it.
//!
//! Any other recording, such as that of a user's protocol, is shown from the text of its labels.

use std::any::Any;
use std::rc::Rc;

use faultline_model::sim::history::{Operation, Outcome};
use faultline_model::sim::scenario::Step;
use faultline_model::sim::trace::{Event, MessageRecord, Recording};
use faultline_model::units::ids::{Endpoint, MessageId, OpId};
use faultline_model::units::tick::Tick;

use super::cluster::notation::Notation;
use super::cluster::view_model::MessageGlyph;
use super::names::Names;

/// A recording that knows the types of its messages and notes.
pub trait Narrator: Recording + Any {
    fn glyph(&self, message: MessageId, notation: Notation) -> MessageGlyph;

    /// Returns whether the network made this message as a copy of another.
    fn is_duplicate(&self, message: MessageId) -> bool;

    /// Says what a message between servers does, without a full stop.
    fn message_sentence(&self, message: MessageId, names: Names) -> Option<String>;

    /// Says what a server has decided, without a full stop, unless the note's own text will do.
    fn note_sentence(&self, replica: u8, note: u32, names: Names) -> Option<String>;
}

/// A [`Narrator`] that can be found again behind a `dyn Recording`.
#[derive(Clone)]
pub struct Narrated {
    pub trace: Rc<dyn Narrator>,
    pub names: Names,
    /// The reads whose coordinator gave up waiting. The model records them as refused, because they have no effect.
    pub timed_out_reads: Rc<[OpId]>,
}

/// Returns whether an operation is one of [`Narrated::timed_out_reads`].
pub fn is_timed_out_read(recording: &dyn Recording, operation: &Operation) -> bool {
    Narrated::of(recording).is_some_and(|narrated| narrated.timed_out_reads.contains(&operation.id))
}

/// Formats an operation's outcome for the page: `7`, `timed out: 1 of 2 answers`.
pub fn outcome_text(recording: &dyn Recording, operation: &Operation) -> String {
    match operation.outcome {
        Outcome::Refused { n_answers, n_needed } if is_timed_out_read(recording, operation) => {
            format!("timed out: {n_answers} of {n_needed} answers")
        }
        _ => operation.outcome.to_string(),
    }
}

impl Narrated {
    /// Wraps a trace whose servers have letters.
    pub fn new(trace: Rc<impl Narrator>) -> Narrated {
        Narrated { trace, names: Names::LETTERS, timed_out_reads: Rc::default() }
    }

    pub fn of(recording: &dyn Recording) -> Option<&Narrated> {
        recording.as_any()?.downcast_ref()
    }

    /// Returns the trace if it has type `T`.
    pub fn trace_as<T: Any>(&self) -> Option<&T> {
        (&*self.trace as &dyn Any).downcast_ref()
    }
}

impl Recording for Narrated {
    fn events(&self) -> &[Event] {
        self.trace.events()
    }

    fn messages(&self) -> &[MessageRecord] {
        self.trace.messages()
    }

    fn operations(&self) -> &[Operation] {
        self.trace.operations()
    }

    fn steps(&self) -> &[Step] {
        self.trace.steps()
    }

    fn n_replicas(&self) -> u8 {
        self.trace.n_replicas()
    }

    fn n_clients(&self) -> u8 {
        self.trace.n_clients()
    }

    fn end(&self) -> Tick {
        self.trace.end()
    }

    fn is_cut_short(&self) -> bool {
        self.trace.is_cut_short()
    }

    fn label(&self, message: MessageId) -> String {
        let record = self.message_record(message);
        let is_response =
            |read: &&Operation| record.to == Endpoint::Client(read.client) && record.ended == read.returned;
        let read = self.timed_out_reads.iter().map(|op| &self.operations()[op.0 as usize]).find(is_response);
        read.map_or_else(|| self.trace.label(message), |read| outcome_text(self, read))
    }

    fn sentence(&self, event: &Event) -> String {
        self.trace.sentence(event)
    }

    fn fingerprint(&self) -> String {
        self.trace.fingerprint()
    }

    fn is_routine(&self, message: MessageId) -> bool {
        self.trace.is_routine(message)
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }
}
