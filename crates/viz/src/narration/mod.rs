//! Glyphs and sentences for the simulator's protocols, derived from the types of their messages and notes.
//!
//! There is a module for each protocol.

mod caspaxos;
pub mod labels;
mod leaderless;
mod membership;
mod multi_leader;
mod raft;
mod single_leader;

use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::protocol::{Protocol, Request};
use faultline_model::sim::trace::{Payload, Recording, Trace};
use faultline_model::units::ids::MessageId;

use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;
use crate::narrated::Narrator;

/// A message between servers that the page can draw and describe.
pub trait NarratedMessage {
    fn glyph(&self, notation: Notation) -> MessageGlyph;

    /// Says what the message does, without a full stop. `from` and `to` are its sender's and receiver's names.
    fn sentence(&self, from: &str, to: &str, names: Names) -> String;
}

/// A server's note about a decision.
pub trait NarratedNote {
    /// Says what `server` has decided, without a full stop, or returns `None` if the note's own text will do.
    fn sentence(&self, _server: &str) -> Option<String> {
        None
    }
}

/// A protocol whose runs the page can narrate.
pub trait NarratedProtocol: Protocol<Message: NarratedMessage, Note: NarratedNote> + 'static {}

impl<P: Protocol<Message: NarratedMessage, Note: NarratedNote> + 'static> NarratedProtocol for P {}

impl<P: NarratedProtocol> Narrator for Trace<P> {
    fn glyph(&self, message: MessageId, notation: Notation) -> MessageGlyph {
        match &self.payloads[message.0 as usize] {
            Payload::Request(request) => request_glyph(request, notation),
            Payload::Answer(answer) => {
                let Operation { command, key, .. } = &self.operations[answer.op.0 as usize];
                match (command, &answer.outcome) {
                    (Command::Read, Outcome::Done(seen)) => {
                        MessageGlyph::Reply(notation.card(*key, seen.iter().map(|it| &it.value)))
                    }
                    (_, Outcome::Done(_)) => MessageGlyph::Ack,
                    _ => MessageGlyph::Nack,
                }
            }
            Payload::Peer(message) => message.glyph(notation),
            Payload::Copy(original) => self.glyph(*original, notation),
        }
    }

    fn is_duplicate(&self, message: MessageId) -> bool {
        matches!(self.payloads[message.0 as usize], Payload::Copy(_))
    }

    fn message_sentence(&self, message: MessageId, names: Names) -> Option<String> {
        let record = self.message_record(message);
        match &self.payloads[message.0 as usize] {
            Payload::Peer(message) => Some(message.sentence(&names.name(record.from), &names.name(record.to), names)),
            Payload::Copy(original) => Some(self.message_sentence(*original, names)? + " (a duplicate)"),
            Payload::Request(_) | Payload::Answer(_) => None,
        }
    }

    fn note_sentence(&self, replica: u8, note: u32, names: Names) -> Option<String> {
        self.notes[note as usize].sentence(&names.server(replica))
    }
}

fn named(name: &str) -> MessageGlyph {
    MessageGlyph::Name(name.to_owned())
}

/// Returns the glyph of a client's request, whether the client sends it or a server forwards it.
fn request_glyph(Request { action, key, .. }: &Request, notation: Notation) -> MessageGlyph {
    match action {
        Command::Write(value) => MessageGlyph::Value(notation.card(*key, [value])),
        Command::Add(word) => MessageGlyph::Value(notation.card(*key, [word])),
        Command::Increment(amount) => MessageGlyph::Value(notation.card(*key, [format!("+{amount}")])),
        Command::Read | Command::Withdraw(_) => MessageGlyph::Request,
    }
}

fn forward_sentence(request: &Request, from: &str, to: &str) -> String {
    format!("{from} forwards a request to {to}: {}", request.action.describe(request.key))
}
