//! Symbols and sentences for the simulator's protocols, derived from the types of their messages and notes.
//!
//! There is a module for each protocol.

mod caspaxos;
mod leaderless;
mod membership;
mod multi_leader;
mod raft;
mod single_leader;

use faultline_model::sim::history::{Command, Outcome};
use faultline_model::sim::protocol::{Protocol, Request};
use faultline_model::sim::trace::{Payload, Recording, Trace};
use faultline_model::units::ids::MessageId;

use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;
use crate::narrated::{Narrator, Symbol};

const REQUEST: Symbol = Symbol::Glyph(MessageGlyph::Request);
const ACK: Symbol = Symbol::Glyph(MessageGlyph::Ack);
const NACK: Symbol = Symbol::Glyph(MessageGlyph::Nack);
const HEARTBEAT: Symbol = Symbol::Glyph(MessageGlyph::Heartbeat);

/// A message between servers that the page can draw and describe.
pub trait NarratedMessage {
    fn symbol(&self) -> Symbol;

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
    fn symbol(&self, message: MessageId) -> Symbol {
        match &self.payloads[message.0 as usize] {
            Payload::Request(request) => request_symbol(request),
            Payload::Answer(answer) => match (&self.operations[answer.op.0 as usize].command, &answer.outcome) {
                (Command::Read, Outcome::Done(_)) => Symbol::Reply(answer.outcome.to_string()),
                (_, Outcome::Done(_)) => ACK,
                _ => NACK,
            },
            Payload::Peer(message) => message.symbol(),
            Payload::Copy(original) => self.symbol(*original),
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

fn named(name: &str) -> Symbol {
    Symbol::Name(name.to_owned())
}

/// Returns the symbol of a client's request, whether the client sends it or a server forwards it.
fn request_symbol(Request { action, key, .. }: &Request) -> Symbol {
    match action {
        Command::Read => REQUEST,
        Command::Write(value) => Symbol::Value(format!("{key}={value}")),
        Command::Add(word) => Symbol::Value(format!("{key}={word}")),
        Command::Withdraw(_) => named("withdraw"),
        Command::Increment(_) => named("increment"),
    }
}

fn forward_sentence(request: &Request, from: &str, to: &str) -> String {
    format!("{from} forwards a request to {to}: {}", request.action.describe(request.key))
}
