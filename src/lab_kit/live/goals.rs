//! Live-mode goals: small tasks that the user completes by injecting faults and changing settings.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::actions::{UserAction, UserActionKind, is_link_down};
use super::view_model::{ClientResult, LiveViewModel, Participant};

/// A task for the user, checked against the live run.
pub struct Goal {
    pub text: &'static str,
    pub hint: &'static str,
    /// Key of the setting that the hint refers to, or empty.
    pub key: &'static str,
    /// How many times the condition must be met.
    pub n_needed: u32,
    /// Counts how many times the condition has been met.
    pub n_reached: fn(&GoalContext) -> u32,
    /// Query string of actions that reach the goal. "Show me" plays it, and the tests verify it.
    pub solution: &'static str,
}

/// The state that a goal is checked against.
pub struct GoalContext<'a> {
    pub model: &'a LiveViewModel,
    pub actions: &'a [UserAction],
    /// When the previous goal was reached.
    pub since: Tick,
    pub now: Tick,
}

impl GoalContext<'_> {
    /// Returns the client results since the previous goal.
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

    /// Returns the time and server of each crash since the previous goal.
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

/// Goal checks shared by the tests of every live lab.
#[cfg(test)]
pub mod testing {
    use super::*;
    use crate::lab_kit::live::actions::user_actions;
    use crate::lab_kit::live::lab::{LiveLab, config_from_solution};
    use crate::lab_kit::sim::live_params::initial_config;
    use crate::lab_kit::sim::live_params::phases;

    /// Simulates two seconds with the actions in `query` and returns the goal's count.
    fn reached<C: LiveLab>(goal: &Goal, query: &str) -> u32 {
        let (config, warnings) = config_from_solution::<C>(query);
        assert!(warnings.is_empty(), "{query}: {warnings:?}");
        let now = Tick(2_000_000);
        let model = C::simulate(&phases(&config), now);
        let actions = user_actions(&config);
        (goal.n_reached)(&GoalContext { model: &model, actions: &actions, since: Tick(150_000), now })
    }

    /// Asserts that each goal is reached by its solution and not by waiting.
    pub fn check_goals<C: LiveLab>() {
        assert_eq!(initial_config::<C>().scenario().steps, []);
        for goal in C::GOALS {
            assert!(reached::<C>(goal, goal.solution) >= goal.n_needed, "{}: {}", goal.text, goal.solution);
            assert!(reached::<C>(goal, "do=") < goal.n_needed, "{}: by waiting", goal.text);
        }
    }
}
