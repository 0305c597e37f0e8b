//! Derives client results and speech bubbles from a run's operation history. Shared by all labs whose clients write and
//! read.

use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::network::NetworkSetup;
use faultline_model::tick::Tick;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::draw::name;
use super::view_model::{Card, Draft, End, Feeling, Felt, Look, Mood, Second, Speech, Track};

/// Adds `n_clients` clients to a setup, with the given message delay and client timeout.
pub fn with_people(setup: Setup, n_people: u8, delay: Tick, patience: Tick) -> Setup {
    Setup {
        n_clients: n_people,
        network: NetworkSetup { client_delay: delay, ..setup.network },
        patience,
        n_events_max: EVENTS_MAX,
        ..setup
    }
}

/// A completed client operation and its status.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Heard {
    /// Index into the run's operations.
    pub op: usize,
    pub person: u8,
    pub is_read: bool,
    /// The value written or read. A read of conflicting values has two.
    pub values: [Option<i64>; 2],
    /// The newest value acknowledged before this operation was invoked.
    pub newest: i64,
    pub feeling: Feeling,
}

/// Everything the clients observed in a run.
pub struct People {
    /// Parallel to `results`.
    pub heard: Vec<Heard>,
    pub felt: Vec<Felt>,
    pub says: Vec<Track<Speech>>,
    pub newest: Track<i64>,
}

impl Heard {
    pub fn value(&self) -> i64 {
        self.values.iter().copied().flatten().max().unwrap_or_default()
    }
}

/// Builds the client history from a run's operations.
///
/// `row` maps a client to its row in the history chart. `lost_at` returns when an acknowledged write, given by its
/// index, was found to be lost.
pub fn listen(
    operations: &[Operation],
    n_people: u8,
    row: fn(u8) -> u8,
    gone: &dyn Fn(usize) -> Option<Tick>,
) -> People {
    let mut confirmed: Vec<(Tick, i64)> = Vec::new();
    for operation in operations.iter().filter(|operation| operation.outcome.is_done()) {
        if let (Command::Write(value), Some(returned)) = (&operation.action, operation.returned) {
            confirmed.push((returned, Value::number(Some(value))));
        }
    }
    confirmed.sort_unstable();
    let mut newest = Track::default();
    let mut greatest = 0;
    for (at, value) in confirmed {
        greatest = greatest.max(value);
        newest.push(at, greatest);
    }
    let mut draft = Draft::default();
    let mut all: Vec<(Heard, Felt)> = Vec::new();
    for (op, operation) in operations.iter().enumerate() {
        let is_read = !operation.action.is_write();
        let written = if let Command::Write(value) = &operation.action { Value::number(Some(value)) } else { 0 };
        let person = operation.client;
        let asks = match is_read {
            true => Speech::words("What is it?", Mood::Calm),
            false => Speech::card("Write", written, Look::New, Mood::Calm),
        };
        draft.say(person, operation.invoked, asks);
        let Some(returned) = operation.returned else { continue };
        let before = newest.at(operation.invoked).copied().unwrap_or_default();
        let mut seen: Vec<i64> = operation.outcome.seen().iter().map(|seen| Value::number(Some(&seen.value))).collect();
        seen.sort_unstable();
        let values = match is_read {
            true => [Some(seen.first().copied().unwrap_or_default()), seen.get(1).copied()],
            false => [Some(written), None],
        };
        let mut heard = Heard { op, person, is_read, values, newest: before, feeling: Feeling::Fine };
        heard.feeling = match &operation.outcome {
            Outcome::Done(_) if is_read && heard.value() < before => Feeling::Wronged,
            Outcome::Done(_) => Feeling::Fine,
            _ => Feeling::Nothing,
        };
        let (answer, sentence) = answer(&heard);
        draft.say(person, returned, answer);
        let gone = gone(op).map(|gone| gone.max(returned)).filter(|_| heard.feeling == Feeling::Fine);
        if let Some(gone) = gone {
            draft.grieve(person, gone, written);
        }
        let felt = Felt {
            row: row(person),
            is_read,
            asked: operation.invoked,
            heard: returned,
            feeling: heard.feeling,
            values: if heard.feeling == Feeling::Nothing { [None; 2] } else { values },
            wait: None,
            gone,
            has_refusal: false,
            caption: if gone.is_some() { format!("{sentence}, and gone") } else { sentence },
        };
        all.push((heard, felt));
    }
    all.sort_by_key(|(_, felt)| felt.heard);
    let (heard, felt) = all.into_iter().unzip();
    People { heard, felt, says: draft.speeches(n_people), newest }
}

/// Returns the client's speech bubble for a response, and the caption of its mark in the history chart.
fn answer(heard: &Heard) -> (Speech, String) {
    let (who, value) = (name(End::Person(heard.person)), heard.value());
    let card = |value| Card { value, look: Look::New };
    match (heard.is_read, heard.feeling) {
        (false, Feeling::Nothing) => {
            (Speech::words("Not confirmed", Mood::Empty), format!("{who}’s {value}: not confirmed"))
        }
        (false, _) => (Speech::card("Saved", value, Look::New, Mood::Good), format!("{who}’s {value}: saved")),
        (true, Feeling::Nothing) => (Speech::words("No answer", Mood::Empty), format!("{who} got no answer")),
        (true, Feeling::Wronged) => {
            let speech = Speech::card("Got", value, Look::Wrong, Mood::Bad);
            let sentence = format!("{who} got {value}, an old value. The newest was {}", heard.newest);
            (Speech { second: Second::ShouldBe(heard.newest), ..speech }, sentence)
        }
        (true, Feeling::Fine) => {
            let cards = heard.values.map(|value| value.map(card));
            let values = heard.values.iter().flatten().map(i64::to_string).collect::<Vec<_>>().join(" and ");
            (Speech { text: "Got", cards, second: Second::None, mood: Mood::Good }, format!("{who} got {values}"))
        }
    }
}

/// Summarises the most recent reads and writes as sentence fragments, each flagged if it reports an anomaly.
pub fn reads_and_writes(felt: &[Felt], now: Tick) -> Vec<(String, bool)> {
    const LATELY: usize = 20;
    let lately = |is_read: bool| felt.iter().rev().filter(move |felt| felt.is_read == is_read).take(LATELY);
    let (n_reads, n_writes) = (lately(true).count(), lately(false).count());
    let count = |is_read: bool, is_it: &dyn Fn(&Felt) -> bool| lately(is_read).filter(|felt| is_it(felt)).count();
    let old = count(true, &|felt| felt.feeling == Feeling::Wronged);
    let none = count(true, &|felt| felt.feeling == Feeling::Nothing);
    let gone = count(false, &|felt| felt.gone.is_some_and(|gone| gone <= now));
    let refused = count(false, &|felt| felt.feeling == Feeling::Nothing);
    if n_reads == 0 {
        return vec![("Ana writes 1, 2, 3 and so on. Ben reads after each.".to_owned(), false)];
    }
    let mut parts = Vec::new();
    let mut say = |text: String, is_bad| parts.push((text, is_bad));
    match (old, none) {
        (0, 0) => say(format!("All of the last {n_reads} reads brought the newest value."), false),
        (old, none) => {
            say(format!("Of the last {n_reads} reads, "), false);
            if old > 0 {
                say(format!("{old} brought an old value"), true);
            }
            if none > 0 {
                say(format!("{}{none} brought no answer", if old > 0 { " and " } else { "" }), false);
            }
            say(".".to_owned(), false);
        }
    }
    if gone + refused > 0 {
        say(format!(" Of {n_writes} writes, "), false);
        if gone > 0 {
            say(
                format!(
                    "{gone} {} saved, and {} gone",
                    if gone > 1 { "were" } else { "was" },
                    if gone > 1 { "are" } else { "is" }
                ),
                true,
            );
        }
        if refused > 0 {
            say(
                format!(
                    "{}{refused} {} not confirmed",
                    if gone > 0 { " and " } else { "" },
                    if refused > 1 { "were" } else { "was" }
                ),
                false,
            );
        }
        say(".".to_owned(), false);
    }
    parts
}
