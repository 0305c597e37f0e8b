//! Live-mode goals: small tasks that the user completes by injecting faults and changing settings.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use crate::viz::cluster::actions::{UserAction, UserActionKind, is_link_down};
use crate::viz::cluster::view_model::{ClientResult, ClusterRun, LiveViewModel, Participant};

/// A task for the user, checked against the live run.
pub struct Goal {
    /// Its name in the menu.
    pub title: &'static str,
    /// The task. Like `hint` and `why`, it may link glossary terms.
    pub text: &'static str,
    pub hint: &'static str,
    /// What reaching it has shown.
    pub why: &'static str,
    /// Query string of the faults and settings that it starts with, or empty.
    pub start: &'static str,
    /// How many times the condition must be met.
    pub n_needed: u32,
    /// Counts how many times the condition has been met.
    pub n_reached: fn(&GoalContext) -> u32,
    /// Query string of actions that reach the goal. "Show me" plays it, and the tests verify it.
    pub solution: &'static str,
}

/// A lab's goals, and the run that they are checked against.
#[derive(Clone, Default)]
pub struct LiveGoals {
    pub goals: &'static [Goal],
    /// The unencoded query string of the lab's initial live run.
    pub base_query: &'static str,
    /// The live run on screen, with the time at which the user took over and the time that it has reached.
    pub run: Option<(ClusterRun, [Tick; 2])>,
}

impl LiveGoals {
    /// Returns the progress towards a goal, up to its `n_needed`.
    pub fn n_reached(&self, goal: &Goal) -> u32 {
        let Some((ClusterRun { model, actions, stale_from }, [since, now])) = &self.run else { return 0 };
        // The run is about to be recomputed from `stale_from` on.
        (goal.n_reached)(&GoalContext { model, actions, since: *since, now: *now.min(stale_from) }).min(goal.n_needed)
    }
}

/// Returns the unencoded query of an initial live run with the keys of `more` added or replaced.
pub fn live_query(base_query: &str, more: &str) -> String {
    let key = |pair: &str| pair.split('=').next().map(str::to_owned);
    let added = || more.split('&').filter(|pair| !pair.is_empty());
    let kept = base_query.split('&').filter(|pair| added().all(|other| key(other) != key(pair)));
    kept.chain(added()).collect::<Vec<_>>().join("&")
}

/// The state that a goal is checked against.
pub struct GoalContext<'a> {
    pub model: &'a LiveViewModel,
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

    /// Returns whether an acknowledged write was found to be lost after `since`.
    pub fn has_lost_write(&self, since: Tick) -> bool {
        self.model
            .results
            .iter()
            .any(|result| result.lost_at.is_some_and(|lost_at| lost_at > since && lost_at <= self.now))
    }

    /// Returns the time and server of each crash since the user took over.
    pub fn crashes(&self) -> impl Iterator<Item = (Tick, u8)> {
        self.actions.iter().filter(|action| action.at >= self.since && action.at <= self.now).filter_map(|action| {
            match action.kind {
                UserActionKind::Step(Action::Crash(server)) => Some((action.at, server)),
                _ => None,
            }
        })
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
