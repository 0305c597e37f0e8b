//! What the clients of a run ask and get: their speech bubbles, and their marks in the history chart.

use std::collections::BTreeMap;

use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::labels::{self, Term};
use super::notation::Notation;
use super::view_model::{
    ClientResult, Expression, OpStatus, SecondLine, Speech, SpeechBuilder, TimeSeries, ValueCard, ValueStyle,
};

/// The bubble of a client that was refused.
pub const REFUSED: Speech = Speech {
    text: "Refused",
    cards: Vec::new(),
    second_line: SecondLine::None,
    expression: Expression::Failed,
    term: Some(&labels::REFUSAL),
};

/// What is known about an operation, besides its outcome.
#[derive(Debug, Clone, Copy, Default)]
pub struct Judgement {
    /// What was wrong with its response.
    pub flaw: Option<Flaw>,
    /// When this acknowledged write was lost.
    pub lost_at: Option<Tick>,
    /// Whether it was refused. Any other request without an answer has timed out.
    pub is_refused: bool,
    /// The server that answered, if the client had asked another.
    pub answered_by: Option<&'static str>,
}

/// A response that violates a guarantee.
#[derive(Debug, Clone, Copy, Default)]
pub struct Flaw {
    /// The name of the anomaly, if known.
    pub term: Option<&'static Term>,
    /// The write that it missed, or the earlier read that saw more.
    pub witness: Option<OpId>,
}

/// The operations of a run, each with its judgement.
pub struct Responses<'a> {
    pub operations: &'a [Operation],
    pub judgements: Vec<Judgement>,
    pub notation: Notation,
}

impl<'a> Responses<'a> {
    /// Creates a scenario's responses, in which nothing has been found wrong yet.
    pub fn new(operations: &'a [Operation]) -> Responses<'a> {
        let judge = |operation: &Operation| Judgement {
            is_refused: matches!(operation.outcome, Outcome::Refused { .. }),
            ..Judgement::default()
        };
        Responses { operations, judgements: operations.iter().map(judge).collect(), notation: Notation::of(operations) }
    }

    /// Records that an operation violates a guarantee: that a write is lost from `at` on, or that a response is wrong.
    pub fn add_violation(&mut self, op: OpId, at: Tick, flaw: Flaw) {
        // A refused request is a violation too, but its client knows that.
        let Some(operation) = self.operations.get(op.0 as usize).filter(|it| it.outcome.is_answer()) else { return };

        let judgement = &mut self.judgements[op.0 as usize];
        if matches!(operation.command, Command::Read | Command::Withdraw(_)) {
            judgement.flaw.get_or_insert(flaw);
        } else {
            judgement.lost_at = operation.returned.max(Some(at));
        }
    }

    /// Returns each client's bubbles. A loss hides its client's next bubbles for `loss_duration`.
    pub fn speech(&self, n_clients: u8, refusal: &Speech, loss_duration: Tick) -> Vec<TimeSeries<Speech>> {
        let mut bubbles = SpeechBuilder::default();
        let mut last_writes = BTreeMap::new();
        for (operation, judgement) in self.operations.iter().zip(&self.judgements) {
            let client = operation.client;
            if operation.command.is_write() {
                last_writes.insert((client, operation.key), operation);
            }
            bubbles.say(client, operation.invoked, self.request(operation));
            let Some(returned) = operation.returned else { continue };

            if let Some(lost_at) = judgement.lost_at {
                bubbles.report_loss(client, lost_at, self.argument(operation).unwrap_or_default());
            }
            // A write's acknowledgement may arrive after its loss, and must not replace that.
            if judgement.lost_at.is_none_or(|lost_at| returned < lost_at) {
                let mut response =
                    if judgement.is_refused { refusal.clone() } else { self.response(operation, judgement) };
                if let Some(write) = last_writes.get(&(client, operation.key)) {
                    response = self.with_loss(response, write, returned);
                }
                bubbles.say(client, returned, response);
            }
        }
        bubbles.build(n_clients, loss_duration)
    }

    /// Returns an operation's mark in a `row` of the history chart, without a caption, unless it never returns.
    pub fn result(&self, operation: &Operation, row: u8) -> Option<ClientResult> {
        let Judgement { flaw, lost_at, is_refused, .. } = self.judgements[operation.id.0 as usize];
        let goes_back = flaw.is_some_and(|flaw| flaw.term == Some(&labels::NON_MONOTONIC_READ));
        let status = match flaw {
            _ if !operation.outcome.is_answer() => OpStatus::Failed,
            Some(_) if !goes_back => OpStatus::Anomaly,
            _ => OpStatus::Ok,
        };

        Some(ClientResult {
            row,
            is_read: !operation.command.is_write(),
            invoked: operation.invoked,
            returned: operation.returned?,
            status,
            values: if status == OpStatus::Failed { [None; 2] } else { self.numbers(operation) },
            wait: None,
            lost_at,
            has_refusal: is_refused,
            goes_back,
            origin: None,
            caption: String::new(),
        })
    }

    /// Returns the number written, or the highest two read, the lower first.
    pub fn numbers(&self, operation: &Operation) -> [Option<i64>; 2] {
        let number = |value: &Value| if let Value::Number(number) = value { Some(*number) } else { None };
        match (&operation.command, &values_read(operation)[..]) {
            (Command::Write(value), _) | (Command::Read, &[value]) => [number(value), None],
            (Command::Read, [.., lower, higher]) => [number(lower), number(higher)],
            (Command::Read, []) => [self.notation.initial, None],
            _ => [None; 2],
        }
    }

    /// Returns what a request writes, adds or withdraws, or the key that it reads if there are several.
    fn argument(&self, Operation { command, key, .. }: &Operation) -> Option<String> {
        match command {
            Command::Read => self.notation.shows_keys.then(|| key.to_string()),
            Command::Write(value) => Some(self.notation.text(*key, value)),
            Command::Add(word) => Some(word.to_string()),
            Command::Withdraw(amount) => Some(amount.to_string()),
            Command::Increment(amount) => Some(amount.to_string()),
        }
    }

    fn request(&self, operation: &Operation) -> Speech {
        let text = match operation.command {
            Command::Read => "Read",
            Command::Write(_) => "Write",
            Command::Add(_) | Command::Increment(_) => "Add",
            Command::Withdraw(_) => "Withdraw",
        };
        let cards = Vec::from_iter(self.argument(operation).map(|text| ValueCard::new(text, ValueStyle::Latest)));
        Speech { text, cards, ..Speech::default() }
    }

    fn response(&self, operation: &Operation, judgement: &Judgement) -> Speech {
        let confirming = |text| Speech { text, expression: Expression::Good, ..self.request(operation) };
        let mut speech = match (&operation.command, &operation.outcome) {
            (Command::Read, Outcome::Done(_)) => self.read_result(operation),
            (Command::Write(_), Outcome::Done(_)) => confirming("Saved"),
            (Command::Withdraw(_), Outcome::Done(_)) => confirming("Withdrew"),
            (_, Outcome::Done(_)) => confirming("Added"),
            (_, Outcome::Declined(_)) => Speech::from_text("Declined", Expression::Calm),
            _ => Speech { term: Some(&labels::TIMEOUT), ..Speech::from_text("Timed out", Expression::Failed) },
        };
        if let Some(server) = judgement.answered_by {
            speech.second_line = SecondLine::Note(format!("answered by {server}"));
        }

        let Some(Flaw { term, witness }) = judgement.flaw else { return speech };
        if operation.command != Command::Read {
            // A withdrawal's card is the cash, which is not out of date.
            return Speech { expression: Expression::Bad, term: term.and(Some(&labels::STALE_BALANCE)), ..speech };
        }

        speech.cards.iter_mut().for_each(|card| card.style = ValueStyle::Anomalous);
        let objection = witness.and_then(|witness| self.objection(operation, &self.operations[witness.0 as usize]));
        Speech { second_line: objection.unwrap_or(speech.second_line), expression: Expression::Bad, term, ..speech }
    }

    /// Adds to a correct response at a time that its client's last `write` of that key has been lost.
    fn with_loss(&self, response: Speech, write: &Operation, at: Tick) -> Speech {
        let is_lost = self.judgements[write.id.0 as usize].lost_at.is_some_and(|lost_at| lost_at <= at);
        if !is_lost || response.expression != Expression::Good {
            return response;
        }

        let second_line = SecondLine::Note(format!("{} is gone", self.argument(write).unwrap_or_default()));
        Speech { second_line, expression: Expression::Failed, term: Some(&labels::LOST_WRITE), ..response }
    }

    fn read_result(&self, read: &Operation) -> Speech {
        let card = |value| self.notation.card(read.key, [value]);
        let cards: Vec<ValueCard> = values_read(read).into_iter().map(card).collect();

        match self.notation.initial {
            _ if !cards.is_empty() => {
                let term = (cards.len() > 1).then_some(&labels::SIBLINGS);
                Speech { cards, term, ..Speech::from_text("Got", Expression::Good) }
            }
            Some(initial) => Speech::with_value("Got", initial, ValueStyle::Latest, Expression::Good),
            None => Speech::from_text("Got nothing", Expression::Good),
        }
    }

    /// Says in a few words what is wrong with a read, given the operation that shows it.
    fn objection(&self, read: &Operation, witness: &Operation) -> Option<SecondLine> {
        match &witness.command {
            Command::Read => Some(SecondLine::After(self.notation.card(witness.key, values_read(witness).pop()).text)),
            _ if witness.key != read.key => None,
            Command::Write(value) => Some(SecondLine::ShouldBe(value.to_string())),
            Command::Add(item) => Some(SecondLine::Note(format!("no {item}"))),
            _ => None,
        }
    }
}

/// Returns the distinct values that an operation saw. Numbers are in ascending order.
fn values_read(operation: &Operation) -> Vec<&Value> {
    let mut values: Vec<&Value> = operation.outcome.seen().iter().map(|seen| &seen.value).collect();
    values.sort_by_cached_key(|value| Value::number(Some(value)));
    values.dedup();
    values
}
