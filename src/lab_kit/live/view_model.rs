//! The view model of a live run: messages, server states and client results over time.
//!
//! Everything is sorted by time, so rendering any instant takes a few binary searches, however long the run is.

use std::rc::Rc;

use faultline_model::tick::Tick;

/// A client or server in the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum End {
    /// A client by number; 0 is Ana.
    Person(u8),
    Server(u8),
}

/// A value, drawn as a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Card {
    pub value: i64,
    pub look: Look,
}

/// The status of a value, which determines how its card is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    /// At least as new as the latest acknowledged value.
    New,
    /// A newer value has been acknowledged.
    Old,
    /// A committed log entry, which never becomes stale.
    Firm,
    /// Written but not yet acknowledged.
    Soft,
    /// Part of an anomaly that a client saw.
    Wrong,
}

/// The symbol drawn for a message in flight.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sign {
    Card(Card),
    Ask,
    Yes,
    No,
}

/// A message travelling along one link.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hop {
    pub from: End,
    pub to: End,
    pub sent: Tick,
    /// Arrival time, had the message not been lost.
    pub due: Tick,
    /// The time at which the message was lost, if it was.
    pub lost: Option<Tick>,
    pub sign: Sign,
    /// Whether it belongs to a write.
    pub is_write: bool,
    /// Whether this reply contributed to a client's result.
    pub counts: bool,
}

/// A server's displayed state at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Server {
    pub is_down: bool,
    pub leads: bool,
    /// Short labels next to the name: `leader`, `term 3`.
    pub notes: Vec<String>,
    /// Stored values in order; `None` for an entry that only other servers have.
    pub cards: Vec<Option<Card>>,
}

/// A client's facial expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Mood {
    #[default]
    Calm,
    Good,
    /// The request timed out or was refused.
    Empty,
    /// The client saw an anomaly.
    Bad,
}

/// The content of a client's speech bubble.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Speech {
    /// Empty if there is no bubble.
    pub text: &'static str,
    pub cards: [Option<Card>; 2],
    pub second: Second,
    pub mood: Mood,
}

/// The second line of a speech bubble, which describes an anomaly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Second {
    #[default]
    None,
    ShouldBe(i64),
    IsGone,
}

/// The outcome of an operation from the client's point of view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feeling {
    Fine,
    /// Timed out or refused.
    Nothing,
    /// A stale read or an overdraft.
    Wronged,
}

/// The client-observed result of an operation, drawn as a mark in the history chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Felt {
    /// Row in the history chart.
    pub row: u8,
    pub is_read: bool,
    pub asked: Tick,
    pub heard: Tick,
    pub feeling: Feeling,
    pub values: [Option<i64>; 2],
    /// The latency, for labs that show it as the width of the mark.
    pub wait: Option<Tick>,
    /// When this acknowledged write was found to be lost.
    pub gone: Option<Tick>,
    /// Whether another client was refused in the meantime.
    pub has_refusal: bool,
    /// Text alternative of the mark.
    pub caption: String,
}

/// An interval, drawn as a bar in a row of the history chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Band {
    pub row: u8,
    pub from: Tick,
    /// `None` if the interval has not ended.
    pub to: Option<Tick>,
    pub text: String,
    /// Whether the interval is a fault rather than normal operation.
    pub is_fault: bool,
}

/// A step function of time, stored as its changes.
#[derive(Debug, Clone, PartialEq)]
pub struct Track<T>(Vec<(Tick, T)>);

impl<T> Default for Track<T> {
    fn default() -> Self {
        Track(Vec::new())
    }
}

impl<T> Track<T> {
    /// Sets the value from `at` on. Times must not decrease.
    pub fn push(&mut self, at: Tick, value: T)
    where
        T: PartialEq,
    {
        match self.0.last_mut() {
            Some((last, old)) if *last == at => *old = value,
            Some((_, old)) if *old == value => {}
            _ => self.0.push((at, value)),
        }
    }

    /// Returns the times at which the value changes.
    pub fn times(&self) -> impl Iterator<Item = Tick> {
        self.0.iter().map(|(at, _)| *at)
    }

    /// Returns the value at `at`, or `None` before the first one.
    pub fn at(&self, at: Tick) -> Option<&T> {
        let n = self.0.partition_point(|(from, _)| *from <= at);
        self.0[..n].last().map(|(_, value)| value)
    }
}

/// The view model of one system. Comparison labs show several side by side.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Panel {
    /// Empty if there is only one panel.
    pub title: &'static str,
    /// A running total: the number, its description, and whether it is bad.
    pub tally: Track<(String, String, bool)>,
    /// Sorted by send time.
    pub hops: Vec<Hop>,
    pub servers: Vec<Track<Server>>,
    /// The current leader, if any.
    pub leader: Track<u8>,
    /// The latest acknowledged value. Older values are drawn as stale.
    pub newest: Track<i64>,
    /// Speech bubbles, indexed by client.
    pub says: Vec<Track<Speech>>,
}

/// Everything that live mode displays about a run.
#[derive(Clone)]
pub struct Record {
    pub panels: Vec<Panel>,
    /// Sorted by response time.
    pub felt: Vec<Felt>,
    pub bands: Vec<Band>,
    /// Explains the result with the given index in a sentence.
    pub why: Rc<dyn Fn(usize) -> String>,
    /// Computes the run's fingerprint.
    pub fingerprint: Rc<dyn Fn() -> String>,
}

impl Record {
    /// Creates a view model from results in any order, each with its explanation.
    pub fn of(panels: Vec<Panel>, mut marks: Vec<(Felt, String)>, fingerprint: Rc<dyn Fn() -> String>) -> Record {
        marks.sort_by_key(|(felt, _)| felt.heard);
        let (felt, why): (Vec<Felt>, Vec<String>) = marks.into_iter().unzip();
        Record { panels, felt, bands: Vec::new(), why: Rc::new(move |place| why[place].clone()), fingerprint }
    }

    /// Returns how many operations have returned by `at`.
    pub fn n_felt(&self, at: Tick) -> usize {
        self.felt.partition_point(|felt| felt.heard <= at)
    }
}

impl Felt {
    /// Returns whether the result is known to be an anomaly or a lost write at `at`.
    pub fn is_wrong(&self, at: Tick) -> bool {
        self.feeling == Feeling::Wronged || self.gone.is_some_and(|gone| gone <= at)
    }
}

impl Hop {
    /// Returns the hop with all its times mapped.
    pub fn moved(&self, to: impl Fn(Tick) -> Tick) -> Hop {
        Hop { sent: to(self.sent), due: to(self.due), lost: self.lost.map(&to), ..*self }
    }
}

impl Panel {
    /// Returns a superset of the messages visible at `at`, with their indices.
    pub fn around(&self, at: Tick, seen_for: Tick) -> impl Iterator<Item = (usize, &Hop)> {
        let first = self.hops.partition_point(|hop| hop.sent + seen_for < at);
        let end = self.hops.partition_point(|hop| hop.sent <= at);
        (first..).zip(&self.hops[first.min(end)..end])
    }

    /// Returns the next time at which a message is sent or arrives.
    pub fn next_after(&self, at: Tick) -> Option<Tick> {
        let n_sent = self.hops.partition_point(|hop| hop.sent <= at);
        let sent = self.hops.get(n_sent).map(|hop| hop.sent);
        let arrives = self.hops[..n_sent].iter().rev().take(50).map(|hop| hop.due).filter(|due| *due > at).min();
        sent.into_iter().chain(arrives).min()
    }
}

impl Speech {
    /// Creates a bubble with text only.
    pub fn words(text: &'static str, mood: Mood) -> Speech {
        Speech { text, mood, ..Speech::default() }
    }

    /// Creates a bubble with text and a value card.
    pub fn card(text: &'static str, value: i64, look: Look, mood: Mood) -> Speech {
        Speech { text, cards: [Some(Card { value, look }), None], mood, second: Second::None }
    }
}

/// How long a client's bubble reports a lost write, even though the client keeps writing.
const GRIEF: Tick = Tick(45_000);

/// Builds the speech bubbles of a panel from events in any order.
#[derive(Default)]
pub struct Draft {
    /// (client, start time, bubble), unsorted.
    says: Vec<(u8, Tick, Speech)>,
    /// Bubbles for lost writes, which override the bubbles of later requests.
    griefs: Vec<(u8, Tick, Speech)>,
}

impl Draft {
    pub fn say(&mut self, person: u8, at: Tick, speech: Speech) {
        self.says.push((person, at, speech));
    }

    /// Records that the client's acknowledged write of `value` was found to be lost at `at`.
    pub fn grieve(&mut self, person: u8, at: Tick, value: i64) {
        let card = Card { value, look: Look::Wrong };
        let speech = Speech { text: "My", cards: [Some(card), None], second: Second::IsGone, mood: Mood::Bad };
        self.griefs.push((person, at, speech));
    }

    /// Returns one time series of bubbles per client.
    pub fn speeches(mut self, n_people: u8) -> Vec<Track<Speech>> {
        self.says.sort_by_key(|(_, at, _)| *at);
        self.griefs.sort_by_key(|(_, at, _)| *at);
        let of = |person: u8| {
            let mut track = Track::default();
            track.push(Tick::ZERO, Speech::default());
            let mut griefs = self.griefs.iter().filter(|(who, ..)| *who == person).peekable();
            let mut until = Tick::ZERO;
            let mut meanwhile = None;
            for (_, at, speech) in self.says.iter().filter(|(who, ..)| *who == person) {
                while let Some((_, from, grief)) = griefs.next_if(|(_, from, _)| from <= at) {
                    track.push(*from, *grief);
                    until = *from + GRIEF;
                }
                if *at < until {
                    meanwhile = Some(*speech);
                    continue;
                }
                if let Some(speech) = meanwhile.take() {
                    track.push(until, speech);
                }
                track.push(*at, *speech);
            }
            for (_, from, grief) in griefs {
                track.push(*from, *grief);
            }
            track
        };
        (0..n_people).map(of).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_track_keeps_changes_and_finds_them_again() {
        let mut track = Track::default();
        for (at, value) in [(1, "a"), (3, "a"), (5, "b"), (5, "c")] {
            track.push(Tick(at), value);
        }
        assert_eq!(
            [0, 1, 4, 5, 9].map(|at| track.at(Tick(at)).copied()),
            [None, Some("a"), Some("a"), Some("c"), Some("c")]
        );
        assert_eq!(track.0.len(), 2);
    }

    #[test]
    fn whoever_lost_a_write_speaks_of_it_for_a_while() {
        let mut draft = Draft::default();
        draft.say(0, Tick(10_000), Speech::words("Write", Mood::Calm));
        draft.grieve(0, Tick(20_000), 7);
        draft.say(0, Tick(30_000), Speech::words("Saved", Mood::Good));
        draft.say(0, Tick(80_000), Speech::words("Write", Mood::Calm));
        let spoken = &draft.speeches(1)[0];
        let text = |ms: u64| spoken.at(Tick(ms * 1_000)).map(|speech| speech.text);
        assert_eq!([5, 15, 25, 40, 70, 90].map(text), ["", "Write", "My", "My", "Saved", "Write"].map(Some));
    }
}
