//! Who took whom for dead in a run, and whether that was right.
//!
//! A detector should be *complete*, so that every crash is noticed by all who live, and *accurate*, so that nobody who
//! lives is taken for dead (Chandra and Toueg 1996). The notes of the nodes say what they believe, the steps say who is
//! up.

use super::{Membership, Note, State};
use crate::scenario::Action;
use crate::tick::Tick;
use crate::trace::{EventKind, Trace};

/// A node believes something else than before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    pub at: Tick,
    pub replica: u8,
    pub about: u8,
    pub state: State,
    /// Whether it found that out itself.
    pub is_own: bool,
}

/// A crash, and when it was noticed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Death {
    pub replica: u8,
    pub at: Tick,
    /// When the first node suspected it, or took it for dead.
    pub suspected: Option<Tick>,
    /// When the first node took it for dead.
    pub declared: Option<Tick>,
    /// When all nodes did that were up.
    pub known: Option<Tick>,
    /// Whether it came back.
    pub is_over: bool,
}

/// A node is taken for dead, and lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alarm {
    pub at: Tick,
    pub about: u8,
    /// The first that believed it.
    pub by: u8,
}

/// What the nodes of a run believed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beliefs {
    pub n: u8,
    /// By time.
    pub changes: Vec<Change>,
    pub deaths: Vec<Death>,
    /// The first false alarm about each node.
    pub alarms: Vec<Alarm>,
    /// How often a node came to suspect one that lives, by its own finding.
    pub n_false_suspicions: u32,
}

impl Beliefs {
    /// Reads them off a run.
    pub fn of(trace: &Trace<Membership>) -> Beliefs {
        let n = usize::from(trace.n_replicas);
        let mut beliefs = Beliefs { n: trace.n_replicas, ..Beliefs::default() };
        let mut reader = Reader { square: vec![State::Alive; n * n], is_up: vec![true; n], n };
        for event in &trace.events {
            match event.what {
                EventKind::Step(step) => match trace.steps[usize::from(step)].deed {
                    Action::Crash(replica) => reader.crash(replica, event.at, &mut beliefs),
                    Action::Restart(replica) => reader.restart(replica, &mut beliefs),
                    _ => continue,
                },
                EventKind::Noted { replica, note } => match trace.notes[note as usize] {
                    Note::Believes { about, state, source } => {
                        let is_own = source.is_none();
                        let is_false = state == State::Suspected && reader.is_up[usize::from(about)];
                        beliefs.n_false_suspicions += u32::from(is_own && is_false);
                        reader.change(Change { at: event.at, replica, about, state, is_own }, &mut beliefs);
                    }
                    _ => continue,
                },
                _ => continue,
            }
            reader.judge(event.at, &mut beliefs);
        }
        beliefs
    }

    /// What each node believes of each at a time: rows of those who believe, columns of those it is about.
    pub fn at(&self, at: Tick) -> Vec<State> {
        let n = usize::from(self.n);
        let mut square = vec![State::Alive; n * n];
        for change in self.changes.iter().take_while(|change| change.at <= at) {
            square[usize::from(change.replica) * n + usize::from(change.about)] = change.state;
        }
        square
    }

    /// Whether every crashed node was known to be dead by all others; nothing where none crashed for good.
    pub fn is_complete(&self) -> Option<bool> {
        let mut lasting = self.deaths.iter().filter(|death| !death.is_over).peekable();
        lasting.peek()?;
        Some(lasting.all(|death| death.known.is_some()))
    }
}

/// How far a run was read.
struct Reader {
    square: Vec<State>,
    is_up: Vec<bool>,
    n: usize,
}

impl Reader {
    fn crash(&mut self, replica: u8, at: Tick, beliefs: &mut Beliefs) {
        let Some(is_up @ true) = self.is_up.get_mut(usize::from(replica)) else { return };
        *is_up = false;
        let unseen = Death { replica, at, suspected: None, declared: None, known: None, is_over: false };
        beliefs.deaths.push(unseen);
        // It forgets what it believed.
        for about in 0..self.n as u8 {
            if self.square[usize::from(replica) * self.n + usize::from(about)] != State::Alive {
                self.change(Change { at, replica, about, state: State::Alive, is_own: false }, beliefs);
            }
        }
    }

    fn restart(&mut self, replica: u8, beliefs: &mut Beliefs) {
        if let Some(is_up) = self.is_up.get_mut(usize::from(replica)) {
            *is_up = true;
            let own = beliefs.deaths.iter_mut().filter(|death| death.replica == replica);
            own.for_each(|death| death.is_over = true);
        }
    }

    fn change(&mut self, change: Change, beliefs: &mut Beliefs) {
        let Change { at, replica, about, state, .. } = change;
        self.square[usize::from(replica) * self.n + usize::from(about)] = state;
        beliefs.changes.push(change);
        let is_first = beliefs.alarms.iter().all(|alarm| alarm.about != about);
        if state == State::Dead && self.is_up[usize::from(about)] && is_first {
            beliefs.alarms.push(Alarm { at, about, by: replica });
        }
    }

    /// How far the news of each crash has come.
    fn judge(&self, at: Tick, beliefs: &mut Beliefs) {
        for death in beliefs.deaths.iter_mut().filter(|death| !death.is_over) {
            let dead = usize::from(death.replica);
            let believed = || (0..self.n).filter(|it| self.is_up[*it]).map(|it| self.square[it * self.n + dead]);
            let (most, least) = (believed().max(), believed().min());
            let reach = |when: &mut Option<Tick>, is_so: bool| *when = when.or(is_so.then_some(at));
            reach(&mut death.suspected, most > Some(State::Alive));
            reach(&mut death.declared, most == Some(State::Dead));
            reach(&mut death.known, least == Some(State::Dead));
        }
    }
}
