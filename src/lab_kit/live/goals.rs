//! Live-mode goals: small tasks that the user completes by injecting faults and changing settings.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::actions::{Deed, What, is_cut};
use super::view_model::{End, Felt, Record};

/// A task for the user, checked against the live run.
pub struct Goal {
    pub text: &'static str,
    pub hint: &'static str,
    /// Key of the setting that the hint refers to, or empty.
    pub key: &'static str,
    /// How many times the condition must be met.
    pub n_needed: u32,
    /// Counts how many times the condition has been met.
    pub n_reached: fn(&Tried) -> u32,
    /// Query string of actions that reach the goal. "Show me" plays it, and the tests verify it.
    pub solution: &'static str,
}

/// The state that a goal is checked against.
pub struct Tried<'a> {
    pub record: &'a Record,
    pub deeds: &'a [Deed],
    /// When the previous goal was reached.
    pub since: Tick,
    pub now: Tick,
}

impl Tried<'_> {
    /// Returns the client results since the previous goal.
    pub fn felt(&self) -> impl Iterator<Item = &Felt> {
        self.record.felt.iter().filter(|felt| felt.heard <= self.now && felt.asked >= self.since)
    }

    /// Returns whether an acknowledged write was found to be lost after `since`.
    pub fn has_lost(&self, since: Tick) -> bool {
        self.record.felt.iter().any(|felt| felt.gone.is_some_and(|gone| gone > since && gone <= self.now))
    }

    /// Returns the time and server of each crash since the previous goal.
    pub fn crashes(&self) -> impl Iterator<Item = (Tick, u8)> {
        self.deeds.iter().filter(|deed| deed.at >= self.since && deed.at <= self.now).filter_map(|deed| {
            match deed.what {
                What::Step(Action::Crash(server)) => Some((deed.at, server)),
                _ => None,
            }
        })
    }

    /// Returns whether the link between `a` and `b` was partitioned at `at`.
    pub fn is_cut(&self, at: Tick, a: End, b: End) -> bool {
        is_cut(self.deeds, at, a, b)
    }

    /// Returns the last value that the user gave a setting up to `at`.
    pub fn value_at(&self, at: Tick, key: &str) -> Option<&str> {
        self.deeds.iter().rev().filter(|deed| deed.at <= at).find_map(|deed| match &deed.what {
            What::Set(moved, value) if *moved == key => Some(value.as_str()),
            _ => None,
        })
    }

    /// Returns how many servers are down at `at`.
    pub fn n_down(&self, at: Tick) -> usize {
        let servers = self.record.panels.first().map_or(&[][..], |panel| &panel.servers);
        servers.iter().filter(|server| server.at(at).is_some_and(|server| server.is_down)).count()
    }
}

/// Returns the length of the trailing run of `true` values.
pub fn in_a_row(all: impl Iterator<Item = bool>) -> u32 {
    all.fold(0, |n, holds| if holds { n + 1 } else { 0 })
}

/// Goal checks shared by the tests of every live lab.
#[cfg(test)]
pub mod testing {
    use super::*;
    use crate::lab_kit::live::actions::deeds_of;
    use crate::lab_kit::live::lab::{Living, begin_so};
    use crate::lab_kit::sim::live_params::begin;
    use crate::lab_kit::sim::live_params::phases;

    /// Simulates two seconds with the actions in `query` and returns the goal's count.
    fn reached<C: Living>(goal: &Goal, query: &str) -> u32 {
        let (config, notes) = begin_so::<C>(query);
        assert!(notes.is_empty(), "{query}: {notes:?}");
        let now = Tick(2_000_000);
        let record = C::play(&phases(&config), now);
        let deeds = deeds_of(&config);
        (goal.n_reached)(&Tried { record: &record, deeds: &deeds, since: Tick(150_000), now })
    }

    /// Asserts that each goal is reached by its solution and not by waiting.
    pub fn check_goals<C: Living>() {
        assert_eq!(begin::<C>().script().steps, []);
        for goal in C::GOALS {
            assert!(reached::<C>(goal, goal.solution) >= goal.n_needed, "{}: {}", goal.text, goal.solution);
            assert!(reached::<C>(goal, "do=") < goal.n_needed, "{}: by waiting", goal.text);
        }
    }
}
