//! Symbols and sentences for the simulator's protocols, derived from the types of their messages and notes.
//!
//! There is a module for each protocol, and [`violations`] words the checkers' findings.

mod caspaxos;
mod leaderless;
mod membership;
mod multi_leader;
mod raft;
mod single_leader;
pub mod violations;

use faultline_model::history::{Command, Outcome};
use faultline_model::ids::MessageId;
use faultline_model::protocol::{Protocol, Request};
use faultline_model::trace::{Payload, Recording, Trace};

use crate::viz::cluster::view_model::MessageGlyph;
use crate::viz::names::Names;
use crate::viz::narrated::{Narrator, Symbol};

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

#[cfg(test)]
mod tests {
    use faultline_model::history::Value;
    use faultline_model::protocols::caspaxos::CasPaxos;
    use faultline_model::protocols::leaderless::{Leaderless, Note};
    use faultline_model::scenario::parse_steps;
    use faultline_model::tick::Tick;
    use faultline_model::world::Setup;

    use super::*;
    use crate::lab_kit::sim::Experiment;
    use crate::platform::query_values::parse_builtin;
    use crate::viz::captions::event_caption;

    fn log(experiment: &Experiment) -> Vec<String> {
        let recording = &*experiment.recording;
        recording.events().iter().map(|event| event_caption(recording, event)).collect()
    }

    fn setup(n_replicas: u8, steps: &str) -> Setup {
        Setup { n_replicas, steps: parse_steps(steps).0, ..Setup::default() }
    }

    #[test]
    fn quorum_messages_and_notes_are_sentences() {
        let protocol = Leaderless { spares: 1, has_hints: true, ..Leaderless::new(3, 2, 3) };
        let steps = "0 partition r0 | r1;1 write c0 r0 x=7;200 read c0 r0 x;300 heal";
        let log = log(&Experiment::simulate(&protocol, &setup(4, steps), 3));
        for expected in [
            "A asks C to store x=7",
            "A asks D to hold a hint: x=7 for B",
            "D hands the hint x=7 off to B",
            "A has a write quorum (W=3) for x=7",
            "A asks B for its value of x, but the link is cut",
            "C replies to A with x=7",
            "A has a read quorum (R=2) for x and returns 7",
        ] {
            assert!(log.iter().any(|line| line == expected), "{expected} in {log:#?}");
        }
        let gives_up = Note::WriteFails { key: parse_builtin("x"), value: Value::Number(1), n_answers: 1, w: 2 };
        let expected = "A gives up on the write of x=1: 1 of the 2 required replicas answered";
        assert_eq!(gives_up.sentence("A").as_deref(), Some(expected));
    }

    #[test]
    fn server_names_change_the_sentences_and_not_the_run() {
        let lettered = Experiment::simulate(
            &CasPaxos { timeout: Tick(50_000), retry_pause_max: Tick(10_000), n_tries_max: 8 },
            &setup(3, "0 write c0 r0 x=7"),
            3,
        );
        let named = lettered.clone().with_server_names(&["S1", "S2", "S3"]);
        assert!(log(&named).contains(&"S1 sends S3 a prepare request for x".to_owned()));
        assert_eq!(named.recording.story(), lettered.recording.story());
        assert_eq!(named.recording.fingerprint(), lettered.recording.fingerprint());
    }
}
