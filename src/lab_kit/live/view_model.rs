//! What happened in a living run, as its picture tells it: who sent what along which cable, what each server held, and
//! what people got.
//!
//! All of it is sorted by time, so a picture of any moment takes a few searches, however long the run is.

use std::rc::Rc;

use faultline_model::tick::Tick;

/// Who stands at the end of a cable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum End {
    /// By the number of the client: 0 is Ana.
    Person(u8),
    Server(u8),
}

/// A value as a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Card {
    pub value: i64,
    pub look: Look,
}

/// What a card says of its value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    /// The newest one that was confirmed, or newer.
    New,
    /// Something newer is confirmed elsewhere.
    Old,
    /// An entry of a log, which is never out of date.
    Firm,
    /// Written, and not confirmed yet.
    Soft,
    /// Somebody was wronged by it.
    Wrong,
}

/// What a message shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sign {
    Card(Card),
    Ask,
    Yes,
    No,
}

/// A message along a cable.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hop {
    pub from: End,
    pub to: End,
    pub sent: Tick,
    /// When it arrives, or would.
    pub due: Tick,
    /// When it was lost, if it was.
    pub lost: Option<Tick>,
    pub sign: Sign,
    /// Whether it belongs to a write.
    pub is_write: bool,
    /// Whether somebody's answer was made from it.
    pub counts: bool,
}

/// A server at a time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Server {
    pub is_down: bool,
    pub leads: bool,
    /// Short lines beside the name: `leader`, `term 3`.
    pub notes: Vec<String>,
    /// What it holds, in order; nothing where it misses what others have.
    pub cards: Vec<Option<Card>>,
}

/// How somebody feels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Mood {
    #[default]
    Calm,
    Good,
    /// There was no answer, or no.
    Empty,
    /// Wronged.
    Bad,
}

/// What somebody says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Speech {
    /// Empty for somebody who says nothing.
    pub text: &'static str,
    pub cards: [Option<Card>; 2],
    pub second: Second,
    pub mood: Mood,
}

/// A second line, where something is wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Second {
    #[default]
    None,
    ShouldBe(i64),
    IsGone,
}

/// What an answer was like.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feeling {
    Fine,
    /// No answer, or a refusal.
    Nothing,
    /// An old value, or more money than there was.
    Wronged,
}

/// An answer that somebody got, or did not get: a mark of the strip.
#[derive(Debug, Clone, PartialEq)]
pub struct Felt {
    /// The row of the strip.
    pub row: u8,
    /// Whether it was a read.
    pub is_read: bool,
    pub asked: Tick,
    pub heard: Tick,
    pub feeling: Feeling,
    pub values: [Option<i64>; 2],
    /// How long somebody waited, where the length of the mark says so.
    pub wait: Option<Tick>,
    /// When it turned out that what was saved is gone.
    pub gone: Option<Tick>,
    /// Whether somebody else was refused meanwhile.
    pub has_refusal: bool,
    /// What the mark says in words.
    pub caption: String,
}

/// Something that lasted: a line in a row of the strip.
#[derive(Debug, Clone, PartialEq)]
pub struct Band {
    pub row: u8,
    pub from: Tick,
    /// None if it still lasts.
    pub to: Option<Tick>,
    pub text: String,
    /// Whether it is a fault; otherwise it is as it should be.
    pub is_fault: bool,
}

/// A value that changes, with when it did.
#[derive(Debug, Clone, PartialEq)]
pub struct Track<T>(Vec<(Tick, T)>);

impl<T> Default for Track<T> {
    fn default() -> Self {
        Track(Vec::new())
    }
}

impl<T> Track<T> {
    /// The value is this from now on.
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

    /// The times at which it changed.
    pub fn times(&self) -> impl Iterator<Item = Tick> {
        self.0.iter().map(|(at, _)| *at)
    }

    /// The value at a time, if there was one by then.
    pub fn at(&self, at: Tick) -> Option<&T> {
        let n = self.0.partition_point(|(from, _)| *from <= at);
        self.0[..n].last().map(|(_, value)| value)
    }
}

/// One of the systems in the picture.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Panel {
    /// Empty where there is only one.
    pub title: &'static str,
    /// A number that sums it up so far, what it counts, and whether that is bad.
    pub tally: Track<(String, String, bool)>,
    /// By the time of sending.
    pub hops: Vec<Hop>,
    pub servers: Vec<Track<Server>>,
    /// Who leads, if anybody does.
    pub leader: Track<u8>,
    /// The newest value that was confirmed: older ones are drawn as such.
    pub newest: Track<i64>,
    /// By person.
    pub says: Vec<Track<Speech>>,
}

/// All that the page shows of a run.
#[derive(Clone)]
pub struct Record {
    pub panels: Vec<Panel>,
    /// By the time of the answer.
    pub felt: Vec<Felt>,
    pub bands: Vec<Band>,
    /// Why somebody got what he got, by the place of the mark, in a sentence.
    pub why: Rc<dyn Fn(usize) -> String>,
    /// A short name of the whole run.
    pub fingerprint: Rc<dyn Fn() -> String>,
}

impl Record {
    /// A run whose marks each have a sentence that says why, in any order.
    pub fn of(panels: Vec<Panel>, mut marks: Vec<(Felt, String)>, fingerprint: Rc<dyn Fn() -> String>) -> Record {
        marks.sort_by_key(|(felt, _)| felt.heard);
        let (felt, why): (Vec<Felt>, Vec<String>) = marks.into_iter().unzip();
        Record { panels, felt, bands: Vec::new(), why: Rc::new(move |place| why[place].clone()), fingerprint }
    }

    /// How many marks there are at a time.
    pub fn n_felt(&self, at: Tick) -> usize {
        self.felt.partition_point(|felt| felt.heard <= at)
    }
}

impl Felt {
    /// Whether somebody is wronged by a time.
    pub fn is_wrong(&self, at: Tick) -> bool {
        self.feeling == Feeling::Wronged || self.gone.is_some_and(|gone| gone <= at)
    }
}

impl Hop {
    /// The same with its times moved.
    pub fn moved(&self, to: impl Fn(Tick) -> Tick) -> Hop {
        Hop { sent: to(self.sent), due: to(self.due), lost: self.lost.map(&to), ..*self }
    }
}

impl Panel {
    /// Messages among which are all that can be seen at a time, each with its place.
    pub fn around(&self, at: Tick, seen_for: Tick) -> impl Iterator<Item = (usize, &Hop)> {
        let first = self.hops.partition_point(|hop| hop.sent + seen_for < at);
        let end = self.hops.partition_point(|hop| hop.sent <= at);
        (first..).zip(&self.hops[first.min(end)..end])
    }

    /// The next time at which a message is sent or arrives.
    pub fn next_after(&self, at: Tick) -> Option<Tick> {
        let n_sent = self.hops.partition_point(|hop| hop.sent <= at);
        let sent = self.hops.get(n_sent).map(|hop| hop.sent);
        let arrives = self.hops[..n_sent].iter().rev().take(50).map(|hop| hop.due).filter(|due| *due > at).min();
        sent.into_iter().chain(arrives).min()
    }
}

impl Speech {
    /// Words alone.
    pub fn words(text: &'static str, mood: Mood) -> Speech {
        Speech { text, mood, ..Speech::default() }
    }

    /// Words and a value.
    pub fn card(text: &'static str, value: i64, look: Look, mood: Mood) -> Speech {
        Speech { text, cards: [Some(Card { value, look }), None], mood, second: Second::None }
    }
}

/// How long somebody whose write is gone speaks of it, though she goes on writing.
const GRIEF: Tick = Tick(45_000);

/// A panel in the making, with what people say while they ask and wait.
#[derive(Default)]
pub struct Draft {
    /// What is said from when on, by person, in any order.
    says: Vec<(u8, Tick, Speech)>,
    /// The same of what is gone, which outlasts the next requests.
    griefs: Vec<(u8, Tick, Speech)>,
}

impl Draft {
    pub fn say(&mut self, person: u8, at: Tick, speech: Speech) {
        self.says.push((person, at, speech));
    }

    /// Somebody finds that a write is gone that was saved.
    pub fn grieve(&mut self, person: u8, at: Tick, value: i64) {
        let card = Card { value, look: Look::Wrong };
        let speech = Speech { text: "My", cards: [Some(card), None], second: Second::IsGone, mood: Mood::Bad };
        self.griefs.push((person, at, speech));
    }

    /// What each of so many people says.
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
