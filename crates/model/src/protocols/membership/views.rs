//! Membership views over time, derived from a trace, with detection times and false positives.
//!
//! A failure detector should be *complete* (every live node eventually detects every crash) and *accurate* (no live
//! node is declared dead); see Chandra and Toueg 1996. The nodes' notes give their views, and the scenario's steps give
//! the ground truth.

use super::{Membership, Note, State};
use crate::sim::scenario::Action;
use crate::sim::trace::{EventKind, Trace};
use crate::units::tick::Tick;

/// A change in one node's view of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StateChange {
    pub at: Tick,
    pub replica: u8,
    pub about: u8,
    pub state: State,
    /// Whether the node detected this itself, rather than learning it by gossip.
    pub is_own: bool,
}

/// A crash and its detection times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CrashDetection {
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
pub struct FalsePositive {
    pub at: Tick,
    pub about: u8,
    /// The first node that considered it dead.
    pub by: u8,
}

/// All nodes' membership views over a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MembershipViews {
    pub n: u8,
    /// All state changes in time order.
    pub changes: Vec<StateChange>,
    pub crashes: Vec<CrashDetection>,
    /// The first false positive for each node.
    pub false_positives: Vec<FalsePositive>,
    /// Number of times that a node's own probe made it suspect a live node.
    pub n_false_suspicions: u32,
}

impl MembershipViews {
    /// Derives the views from a trace.
    pub fn from_trace(trace: &Trace<Membership>) -> MembershipViews {
        let n = usize::from(trace.n_replicas);
        let mut views = MembershipViews { n: trace.n_replicas, ..MembershipViews::default() };
        let mut builder = ViewTracker { matrix: vec![State::Alive; n * n], is_up: vec![true; n], n };
        for event in &trace.events {
            match event.kind {
                EventKind::Step(step) => match trace.steps[usize::from(step)].action {
                    Action::Crash(replica) => builder.crash(replica, event.at, &mut views),
                    Action::Restart(replica) => builder.restart(replica, &mut views),
                    _ => continue,
                },
                EventKind::Noted { replica, note } => match trace.notes[note as usize] {
                    Note::StateChanged { about, state, source } => {
                        let is_own = source.is_none();
                        let is_false = state == State::Suspected && builder.is_up[usize::from(about)];
                        views.n_false_suspicions += u32::from(is_own && is_false);
                        builder.change(StateChange { at: event.at, replica, about, state, is_own }, &mut views);
                    }
                    _ => continue,
                },
                _ => continue,
            }
            builder.update_detections(event.at, &mut views);
        }
        views
    }

    /// Returns the views at a time as a row-major matrix, with a row per observer and a column per subject.
    pub fn at(&self, at: Tick) -> Vec<State> {
        let n = usize::from(self.n);
        let mut matrix = vec![State::Alive; n * n];
        for change in self.changes.iter().take_while(|change| change.at <= at) {
            matrix[usize::from(change.replica) * n + usize::from(change.about)] = change.state;
        }
        matrix
    }

    /// Returns whether every permanent crash was detected by all live nodes, or `None` if there was no such crash.
    pub fn is_complete(&self) -> Option<bool> {
        let mut permanent = self.crashes.iter().filter(|crash| !crash.is_over).peekable();
        permanent.peek()?;
        Some(permanent.all(|crash| crash.known.is_some()))
    }
}

/// The current views and ground truth while scanning a trace.
struct ViewTracker {
    matrix: Vec<State>,
    is_up: Vec<bool>,
    n: usize,
}

impl ViewTracker {
    fn crash(&mut self, replica: u8, at: Tick, views: &mut MembershipViews) {
        let Some(is_up @ true) = self.is_up.get_mut(usize::from(replica)) else { return };
        *is_up = false;
        let undetected = CrashDetection { replica, at, suspected: None, declared: None, known: None, is_over: false };
        views.crashes.push(undetected);
        // A crash erases the node's view.
        for about in 0..self.n as u8 {
            if self.matrix[usize::from(replica) * self.n + usize::from(about)] != State::Alive {
                self.change(StateChange { at, replica, about, state: State::Alive, is_own: false }, views);
            }
        }
    }

    fn restart(&mut self, replica: u8, views: &mut MembershipViews) {
        if let Some(is_up) = self.is_up.get_mut(usize::from(replica)) {
            *is_up = true;
            let crashes = views.crashes.iter_mut().filter(|crash| crash.replica == replica);
            crashes.for_each(|crash| crash.is_over = true);
        }
    }

    fn change(&mut self, change: StateChange, views: &mut MembershipViews) {
        let StateChange { at, replica, about, state, .. } = change;
        self.matrix[usize::from(replica) * self.n + usize::from(about)] = state;
        views.changes.push(change);
        let is_first = views.false_positives.iter().all(|false_positive| false_positive.about != about);
        if state == State::Dead && self.is_up[usize::from(about)] && is_first {
            views.false_positives.push(FalsePositive { at, about, by: replica });
        }
    }

    /// Updates the detection times of each ongoing crash.
    fn update_detections(&self, at: Tick, views: &mut MembershipViews) {
        for crash in views.crashes.iter_mut().filter(|crash| !crash.is_over) {
            let dead = usize::from(crash.replica);
            let states = || (0..self.n).filter(|it| self.is_up[*it]).map(|it| self.matrix[it * self.n + dead]);
            let most = states().max();
            let least = states().min();
            let reach = |time: &mut Option<Tick>, is_reached: bool| *time = time.or(is_reached.then_some(at));
            reach(&mut crash.suspected, most > Some(State::Alive));
            reach(&mut crash.declared, most == Some(State::Dead));
            reach(&mut crash.known, least == Some(State::Dead));
        }
    }
}
