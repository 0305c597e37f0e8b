//! What there is to try.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::actions::{Deed, What, is_cut};
use super::view_model::{End, Felt, Record};

/// Something to try, beside the picture.
pub struct Goal {
    pub text: &'static str,
    pub hint: &'static str,
    /// The setting that the hint speaks of; empty for none.
    pub key: &'static str,
    /// How often it has to be reached.
    pub n_needed: u32,
    /// How often it was.
    pub n_reached: fn(&Tried) -> u32,
    /// Deeds and changes that reach it, as links say them: whoever gives up is shown them, and the tests play them.
    pub solution: &'static str,
}

/// What a goal looks at.
pub struct Tried<'a> {
    pub record: &'a Record,
    pub deeds: &'a [Deed],
    /// When the last goal was reached.
    pub since: Tick,
    pub now: Tick,
}

impl Tried<'_> {
    /// What people have felt since the last goal.
    pub fn felt(&self) -> impl Iterator<Item = &Felt> {
        self.record.felt.iter().filter(|felt| felt.heard <= self.now && felt.asked >= self.since)
    }

    /// Whether something that was saved has been found gone since then.
    pub fn has_lost(&self, since: Tick) -> bool {
        self.record.felt.iter().any(|felt| felt.gone.is_some_and(|gone| gone > since && gone <= self.now))
    }

    /// The crashes since then: when, and which server.
    pub fn crashes(&self) -> impl Iterator<Item = (Tick, u8)> {
        self.deeds.iter().filter(|deed| deed.at >= self.since && deed.at <= self.now).filter_map(|deed| {
            match deed.what {
                What::Step(Action::Crash(server)) => Some((deed.at, server)),
                _ => None,
            }
        })
    }

    /// Whether the cable between two was cut at a time.
    pub fn is_cut(&self, at: Tick, a: End, b: End) -> bool {
        is_cut(self.deeds, at, a, b)
    }

    /// What a setting was moved to last, by a time.
    pub fn value_at(&self, at: Tick, key: &str) -> Option<&str> {
        self.deeds.iter().rev().filter(|deed| deed.at <= at).find_map(|deed| match &deed.what {
            What::Set(moved, value) if *moved == key => Some(value.as_str()),
            _ => None,
        })
    }

    /// How many servers are down at a time.
    pub fn n_down(&self, at: Tick) -> usize {
        let servers = self.record.panels.first().map_or(&[][..], |panel| &panel.servers);
        servers.iter().filter(|server| server.at(at).is_some_and(|server| server.is_down)).count()
    }
}

/// How often in a row something holds, up to the last one.
pub fn in_a_row(all: impl Iterator<Item = bool>) -> u32 {
    all.fold(0, |n, holds| if holds { n + 1 } else { 0 })
}

/// What the tests of every lab's goals ask.
#[cfg(test)]
pub mod testing {
    use super::*;
    use crate::lab_kit::live::actions::deeds_of;
    use crate::lab_kit::live::lab::{Living, begin_so};
    use crate::lab_kit::sim::live_params::begin;
    use crate::lab_kit::sim::live_params::phases;

    /// Plays two seconds with these deeds, and says how often a goal is reached.
    fn reached<C: Living>(goal: &Goal, query: &str) -> u32 {
        let (config, notes) = begin_so::<C>(query);
        assert!(notes.is_empty(), "{query}: {notes:?}");
        let now = Tick(2_000_000);
        let record = C::play(&phases(&config), now);
        let deeds = deeds_of(&config);
        (goal.n_reached)(&Tried { record: &record, deeds: &deeds, since: Tick(150_000), now })
    }

    /// Holds that each goal of a lab is reached by its solution, and by nobody who only watches.
    pub fn check_goals<C: Living>() {
        assert_eq!(begin::<C>().script().steps, []);
        for goal in C::GOALS {
            assert!(reached::<C>(goal, goal.solution) >= goal.n_needed, "{}: {}", goal.text, goal.solution);
            assert!(reached::<C>(goal, "do=") < goal.n_needed, "{}: by waiting", goal.text);
        }
    }
}
