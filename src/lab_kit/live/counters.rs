//! Counters of what happens in a live run, by which its goals are judged.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use crate::viz::cluster::actions::{UserAction, UserActionKind, is_link_down};
use crate::viz::cluster::view_model::{ClientResult, LiveViewModel, Participant};

/// The name by which a goal's `count` refers to a counter, and the function that counts.
pub type Counter = (&'static str, fn(&GoalContext) -> u32);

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
