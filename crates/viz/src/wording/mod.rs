//! The sentences for the facts of a run. Captions, Play's notices, "Why?" and reports all take theirs from here, and
//! nothing here names a lab.

mod anomalies;
mod captions;
mod facts;
mod replacements;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::protocols::quorum_system::members;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_platform::format::join_words;

pub use self::captions::{Narrate, Outlook};
use crate::names::Names;

/// Words the facts of one run.
#[derive(Clone, Copy)]
pub struct Wording<'a> {
    pub facts: &'a RunFacts,
    pub names: Names,
    /// Whether the run is live. Its values then count up, and the user has caused its faults.
    pub is_live: bool,
}

impl Wording<'_> {
    fn client(&self, op: OpId) -> String {
        self.names.name(Endpoint::Client(self.facts.operation(op).client))
    }

    /// Lists a set of servers: `A, B and C`.
    pub fn servers(&self, set: u32) -> String {
        join_words(&members(set).map(|server| self.names.server(server)).collect::<Vec<_>>(), "and")
    }

    /// Names what a write stores, for use after "the": `7`, `bread`, `withdrawal of 80`.
    fn written(&self, op: OpId) -> String {
        match &self.facts.operation(op).command {
            // Without quotes, a seat that is booked for `ana` would read as "Ana’s ana".
            Command::Write(Value::Word(word)) => format!("“{word}”"),
            Command::Write(Value::Set(items)) if items.is_empty() => format!("empty {}", self.facts.operation(op).key),
            Command::Write(value) => value.to_string(),
            Command::Add(item) => item.to_string(),
            Command::Withdraw(amount) => format!("withdrawal of {amount}"),
            Command::Increment(amount) => format!("increment of {amount}"),
            Command::Read => "read".to_owned(),
        }
    }

    /// Names a write: `the 7`, or `Ben’s withdrawal of 80` if another client has made the same one.
    fn the_write(&self, op: OpId) -> String {
        let write = self.facts.operation(op);
        let is_twin = |other: &Operation| {
            (other.key, &other.command) == (write.key, &write.command) && other.client != write.client
        };
        let is_ambiguous = !self.is_live && self.facts.operations().iter().any(is_twin);
        if is_ambiguous {
            format!("{}’s {}", self.client(op), self.written(op))
        } else {
            format!("the {}", self.written(op))
        }
    }

    /// Chooses the form that agrees with what a write stores, which may be a plural such as `eggs`.
    fn agreeing_with(&self, op: OpId, [one, several]: [&'static str; 2]) -> &'static str {
        match &self.facts.operation(op).command {
            Command::Add(item) if item.as_str().ends_with('s') && !item.as_str().ends_with("ss") => several,
            _ => one,
        }
    }

    /// Says that a write was saved, for use after "the": `milk was saved`.
    fn saved(&self, op: OpId) -> String {
        format!("{} {} saved", self.written(op), self.agreeing_with(op, ["was", "were"]))
    }

    /// Returns the distinct values that an operation saw, oldest first.
    fn values(&self, op: OpId) -> Vec<String> {
        let mut seen: Vec<(OpId, String)> = Vec::new();
        for read in self.facts.operation(op).outcome.seen() {
            let text = read.value.to_string();
            if seen.iter().all(|(_, other)| *other != text) {
                seen.insert(seen.partition_point(|(write, _)| *write < read.write), (read.write, text));
            }
        }
        seen.into_iter().map(|(_, text)| text).collect()
    }

    /// Names what an operation saw: `7`, `7 and 8`, `nothing`.
    fn got(&self, op: OpId) -> String {
        match self.values(op) {
            values if values.is_empty() && self.is_live => self.facts.initial_value().to_string(),
            values if values.is_empty() => "nothing".to_owned(),
            values => join_words(&values, "and"),
        }
    }

    /// Names a request with its client: `Ana’s write of 7`.
    fn request(&self, op: OpId) -> String {
        let client = self.client(op);
        match self.facts.operation(op).command {
            Command::Write(_) => format!("{client}’s write of {}", self.written(op)),
            Command::Add(_) => format!("{client}’s addition of {}", self.written(op)),
            _ => format!("{client}’s {}", self.written(op)),
        }
    }

    /// Returns whether a request ended in a server's error. Only a scenario's picture tells that from a timeout.
    fn is_error(&self, operation: &Operation) -> bool {
        matches!(operation.outcome, Outcome::Failed { .. }) && !self.is_live
    }

    /// Returns the verb for a request without an answer.
    fn failed(&self, operation: &Operation, is_refused: bool) -> &'static str {
        match (is_refused, self.is_error(operation)) {
            (true, _) => "was refused",
            (false, true) => "failed",
            (false, false) => "timed out",
        }
    }
}

fn noun(operation: &Operation) -> &'static str {
    match operation.command {
        Command::Read => "read",
        Command::Withdraw(_) => "withdrawal",
        _ => "write",
    }
}

/// Chooses the form that agrees with the number of servers in a set.
pub fn agreeing(set: u32, [one, several]: [&'static str; 2]) -> &'static str {
    if set.count_ones() > 1 { several } else { one }
}
