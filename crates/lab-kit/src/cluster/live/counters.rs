//! Counters of what happens in a live run, by which its goals are judged.

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::{UserAction, UserActionKind, is_link_down};
use faultline_viz::cluster::view_model::{ClientResult, OpStatus, Participant, RunViewModel};

use crate::goals::{Attempt, Condition};

/// How long a run goes on after a move before the move counts as having missed, for a time scale of 1. That is
/// about five seconds on screen.
const GRACE: Tick = Tick::from_millis(50);

/// Something that a goal can count.
pub struct Counter {
    /// The name by which a goal's `count` refers to it.
    pub name: &'static str,
    pub count: fn(&GoalContext) -> u32,
    /// What must be true before anything can be counted, in order.
    pub steps: &'static [GoalStep],
    /// What is counted, as a line of the checklist.
    pub wanted: &'static str,
    /// What has happened instead, as a clause.
    pub missed: &'static str,
}

/// A step towards a goal. Its words are like those of a [`Counter`].
pub struct GoalStep {
    pub is_done: fn(&GoalContext) -> bool,
    pub wanted: &'static str,
    pub missed: &'static str,
}

impl Counter {
    /// Evaluates the run so far. `time_scale` is the lab's.
    pub fn attempt(&self, context: &GoalContext, time_scale: u64) -> Attempt {
        let count = (self.count)(context);
        let first_open = self.steps.iter().position(|step| !(step.is_done)(context));

        // With no steps, a checklist would only repeat the goal.
        let mut checklist: Vec<Condition> =
            self.steps.iter().map(|step| Condition::new(step.wanted, (step.is_done)(context))).collect();
        if !checklist.is_empty() {
            checklist.push(Condition::new(self.wanted, false));
        }

        let grace = Tick(GRACE.0 * time_scale);
        let has_missed = count == 0 && context.moves().next_back().is_some_and(|last| last.at + grace <= context.now);
        let missed = first_open.map_or(self.missed, |step| self.steps[step].missed);
        Attempt { count, checklist, missed: has_missed.then_some(missed) }
    }
}

/// The state that a goal is checked against.
pub struct GoalContext<'a> {
    pub model: &'a RunViewModel,
    pub actions: &'a [UserAction],
    /// When the user took over.
    pub since: Tick,
    pub now: Tick,
}

impl GoalContext<'_> {
    /// Returns the client results since the user took over.
    pub fn results(&self) -> impl Iterator<Item = &ClientResult> {
        self.model.results.iter().filter(|result| result.returned <= self.now && result.invoked >= self.since)
    }

    /// Returns the user's faults and setting changes since they took over.
    pub fn moves(&self) -> impl DoubleEndedIterator<Item = &UserAction> {
        self.actions.iter().filter(|action| action.at >= self.since && action.at <= self.now)
    }

    /// Returns whether a read was stale, or an account overdrawn.
    pub fn has_anomaly(&self) -> bool {
        self.results().any(|result| result.status == OpStatus::Anomaly)
    }

    /// Returns when a leader crashed, each time since the user took over.
    pub fn leader_crashes(&self) -> impl Iterator<Item = Tick> {
        let leader_before = |at: Tick| self.model.panels[0].leader.at(Tick(at.0.saturating_sub(1))).copied();
        self.moves().filter_map(move |action| {
            let crash = UserActionKind::Step(Action::Crash(leader_before(action.at)?));
            (action.kind == crash).then_some(action.at)
        })
    }

    /// Returns whether an acknowledged write was found to be lost after `since`.
    pub fn has_lost_write(&self, since: Tick) -> bool {
        self.model
            .results
            .iter()
            .any(|result| result.lost_at.is_some_and(|lost_at| lost_at > since && lost_at <= self.now))
    }

    /// Returns whether the link between `a` and `b` was partitioned at `at`.
    pub fn is_link_down(&self, at: Tick, a: Participant, b: Participant) -> bool {
        is_link_down(self.actions, at, a, b)
    }

    /// Returns the last value that the user gave a setting up to `at`.
    pub fn value_at(&self, at: Tick, key: &str) -> Option<&str> {
        self.actions.iter().rev().filter(|action| action.at <= at).find_map(|action| match &action.kind {
            UserActionKind::Set(changed, value) if *changed == key => Some(value.as_str()),
            _ => None,
        })
    }

    /// Returns how many servers are down at `at`.
    pub fn n_down(&self, at: Tick) -> usize {
        let servers = self.model.panels.first().map_or(&[][..], |panel| &panel.servers);
        servers.iter().filter(|server| server.at(at).is_some_and(|server| server.is_down)).count()
    }
}

/// Returns the length of the trailing run of `true` values.
pub fn streak(all: impl Iterator<Item = bool>) -> u32 {
    all.fold(0, |n, holds| if holds { n + 1 } else { 0 })
}
