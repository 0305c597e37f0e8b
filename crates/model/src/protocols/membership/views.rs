//! Membership views over time, derived from a trace, with detection times and false positives.
//!
//! A failure detector should be *complete* (every live node eventually detects every crash) and *accurate* (no live
//! node is declared dead); see Chandra and Toueg 1996. The nodes' notes give their views, and the scenario's steps give
//! the ground truth.

use super::{Membership, Note, State};
use crate::scenario::Action;
use crate::tick::Tick;
use crate::trace::{EventKind, Trace};

/// A change in one node's view of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    pub at: Tick,
    pub replica: u8,
    pub about: u8,
    pub state: State,
    /// Whether the node detected this itself, rather than learning it by gossip.
    pub is_own: bool,
}

/// A crash and its detection times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Death {
    pub replica: u8,
    pub at: Tick,
    /// Time at which the first node suspected it or declared it dead.
    pub suspected: Option<Tick>,
    /// Time at which the first node declared it dead.
    pub declared: Option<Tick>,
    /// Time at which all live nodes considered it dead.
    pub known: Option<Tick>,
    /// Whether the node restarted.
    pub is_over: bool,
}

/// A live node that was declared dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alarm {
    pub at: Tick,
    pub about: u8,
    /// The first node that considered it dead.
    pub by: u8,
}

/// All nodes' membership views over a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beliefs {
    pub n: u8,
    /// All state changes in time order.
    pub changes: Vec<Change>,
    pub deaths: Vec<Death>,
    /// The first false positive for each node.
    pub alarms: Vec<Alarm>,
    /// Number of times that a node's own probe made it suspect a live node.
    pub n_false_suspicions: u32,
}

impl Beliefs {
    /// Derives the views from a trace.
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

    /// Returns the views at a time as a row-major matrix, with a row per observer and a column per subject.
    pub fn at(&self, at: Tick) -> Vec<State> {
        let n = usize::from(self.n);
        let mut square = vec![State::Alive; n * n];
        for change in self.changes.iter().take_while(|change| change.at <= at) {
            square[usize::from(change.replica) * n + usize::from(change.about)] = change.state;
        }
        square
    }

    /// Returns whether every permanent crash was detected by all live nodes, or `None` if there was no such crash.
    pub fn is_complete(&self) -> Option<bool> {
        let mut lasting = self.deaths.iter().filter(|death| !death.is_over).peekable();
        lasting.peek()?;
        Some(lasting.all(|death| death.known.is_some()))
    }
}

/// The current views and ground truth while scanning a trace.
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
        // A crash erases the node's view.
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

    /// Updates the detection times of each ongoing crash.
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
