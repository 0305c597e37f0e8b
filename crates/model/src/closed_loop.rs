//! A run that goes on for as long as somebody watches: people who ask again and again, and rules that change meanwhile.
//!
//! The steps of a [`Setup`] name the time of each request. People at a screen are not like that: they wait for an
//! answer, look at it, and ask for the next thing. A [`Round`] says what they ask and in which order, and it begins
//! anew once everybody has heard. What a reader does meanwhile (a crash, a cut cable) is an ordinary step with its
//! time, and a setting that he moves is a [`Phase`]. So such a run is as exact as any other: the same setup, phases and
//! time give the same events.
//!
//! ```
//! use faultline_model::living::{Phase, Request, Round, Turn, Whom, play};
//! use faultline_model::protocols::leaderless::Leaderless;
//! use faultline_model::tick::Tick;
//! use faultline_model::world::Setup;
//!
//! let key = "x".parse().unwrap(); let write = Turn { client: 0, whom: Whom::Replica(0), key, request: Request::Count,
//! after: None, pause: Tick::ZERO }; let read = Turn { client: 1, whom: Whom::Replica(1), key, request: Request::Read,
//! after: Some(0), pause: Tick::ZERO }; let round = Round { turns: vec![write, read], ..Round::default() }; let setup =
//! Setup { n_clients: 2, ..Setup::default() }; let run = play(&setup, &[Phase { from: Tick::ZERO, protocol:
//! Leaderless::new(3, 2, 2), round }], Tick(100_000), &mut |_| {}); assert!(run.trace.operations.len() > 10);
//! ```

use crate::history::{Command, Value};
use crate::ids::{OpId, Word};
use crate::protocol::Protocol;
use crate::scenario::Ask;
use crate::tick::Tick;
use crate::world::{Run, Setup, World};

/// What people ask again and again. A round is over when each of its requests has an answer, or was given up.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Round {
    pub turns: Vec<Turn>,
    /// From the last answer of a round to the next round, at least.
    pub pause: Tick,
    /// From the beginning of a round to that of the next one, at least.
    pub period: Tick,
    /// How much later a replica sends something for each message that it has had to handle in this round: who has
    /// little to do replies first.
    pub work: Tick,
    /// Only the first so many replicas are slowed down by their work.
    pub n_workers: u8,
}

/// One request of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    pub client: u8,
    pub whom: Whom,
    pub key: Word,
    pub request: Request,
    /// The turn whose answer it waits for, by its place; none for the beginning of the round.
    pub after: Option<usize>,
    /// How long after that it begins.
    pub pause: Tick,
}

/// Whom a client asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whom {
    Replica(u8),
    /// The first so many replicas, one after the other, another one each round.
    InTurn(u8),
    /// Who has begun to lead last, even if it is down.
    Leader,
}

/// What a client asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    Read,
    /// To write how many writes of this kind there have been, this one included.
    Count,
    Withdraw(u32),
}

/// Rules, and since when they hold: from the next request on that comes after this time, while nobody waits for an
/// answer.
#[derive(Clone, Debug)]
pub struct Phase<P> {
    pub from: Tick,
    pub protocol: P,
    pub round: Round,
}

/// A replica that has just done something.
pub struct Moment<'a, P: Protocol> {
    pub at: Tick,
    pub replica: u8,
    pub is_up: bool,
    pub state: &'a P::Replica,
}

/// Lets the people go on up to a time. `watch` sees each replica after each event that concerned it; the phases are in
/// the order of their times, and the first one holds from the beginning.
///
/// # Panics
/// If there is no phase.
pub fn play<P: Protocol>(setup: &Setup, phases: &[Phase<P>], until: Tick, watch: &mut dyn FnMut(&Moment<P>)) -> Run<P> {
    let [first, later @ ..] = phases else { panic!("a run has rules from its beginning on") };
    let mut world = World::new(&first.protocol, setup);
    world.go_on(&first.protocol, &first.round);
    for phase in later.iter().filter(|phase| phase.from <= until) {
        // What is due at the same time comes before the change.
        world.advance_watched(phase.from, watch);
        world.go_on(&phase.protocol, &phase.round);
    }
    world.advance_watched(until, watch);
    world.finish()
}

/// How far the people of a world are.
pub(crate) struct Going<'a, P: Protocol> {
    round: &'a Round,
    /// The rules and the round that hold as soon as nobody waits, and from the next round on.
    pub next: (&'a P, &'a Round),
    begun: Tick,
    /// Counted from 1.
    number: u32,
    n_counted: i64,
    turns: Vec<Progress>,
    /// How many messages each replica has had to handle in this round.
    handled: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Waiting,
    Open(OpId),
    Over,
}

impl<'a, P: Protocol> Going<'a, P> {
    pub fn new(protocol: &'a P, round: &'a Round, n_replicas: u8) -> Going<'a, P> {
        Going {
            round,
            next: (protocol, round),
            begun: Tick::ZERO,
            number: 0,
            n_counted: 0,
            turns: Vec::new(),
            handled: vec![0; usize::from(n_replicas)],
        }
    }

    /// Begins a round; gives its first turns and when they are due.
    pub fn begin(&mut self, now: Tick) -> Vec<(Tick, u8)> {
        self.round = self.next.1;
        (self.begun, self.number) = (now, self.number + 1);
        self.turns = vec![Progress::Waiting; self.round.turns.len()];
        self.handled.fill(0);
        self.following(now, None)
    }

    /// The turns that come after an answer, or at the beginning, and when.
    fn following(&self, now: Tick, after: Option<usize>) -> Vec<(Tick, u8)> {
        let turns = (0..).zip(&self.round.turns).filter(|(_, turn)| turn.after == after);
        turns.map(|(place, turn)| (now + turn.pause, place)).collect()
    }

    /// What is asked in a turn, under the number that the operation will have.
    pub fn ask(&mut self, place: u8, op: OpId, leader: u8) -> Option<Ask> {
        let Turn { client, whom, key, request, .. } = self.round.turns.get(usize::from(place))?;
        let replica = match *whom {
            Whom::Replica(replica) => replica,
            Whom::InTurn(n) => (self.number % u32::from(n.max(1))) as u8,
            Whom::Leader => leader,
        };
        let action = match *request {
            Request::Read => Command::Read,
            Request::Withdraw(amount) => Command::Withdraw(amount),
            Request::Count => {
                self.n_counted += 1;
                Command::Write(Value::Number(self.n_counted))
            }
        };
        self.turns[usize::from(place)] = Progress::Open(op);
        Some(Ask { client: *client, replica: Some(replica), key: *key, action: Some(action) })
    }

    /// An operation has ended: gives the turns that follow, and when the next round begins if this one is over.
    pub fn on_end(&mut self, op: OpId, now: Tick) -> (Vec<(Tick, u8)>, Option<Tick>) {
        let Some(place) = self.turns.iter().position(|turn| *turn == Progress::Open(op)) else {
            return (Vec::new(), None);
        };
        self.turns[place] = Progress::Over;
        let is_over = self.turns.iter().all(|turn| *turn == Progress::Over);
        let next = (now + self.round.pause).max(self.begun + self.round.period);
        (self.following(now, Some(place)), is_over.then_some(next.max(now + Tick(1))))
    }

    /// A replica has a message to handle.
    pub fn on_work(&mut self, replica: u8) {
        if replica < self.round.n_workers {
            self.handled[usize::from(replica)] += 1;
        }
    }

    /// How much later a replica sends because of its work.
    pub fn delay(&self, replica: u8) -> Tick {
        Tick(self.round.work.0 * u64::from(self.handled[usize::from(replica)]))
    }
}
