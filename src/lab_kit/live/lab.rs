//! What a lab says of its living run: how it is played and drawn, what can be changed, and the words for all of it.

use faultline_model::scenario::{Action, Links, Step};
use faultline_model::tick::Tick;

use super::clients::reads_and_writes;
use super::goals::Goal;
use super::hit_targets::Target;
use super::layout::Board;
use super::view_model::{Felt, Record};
use crate::lab_kit::sim::scenario::Scripted;
use crate::platform::query::Note;

/// What a lab's living run says, whatever happens in it.
pub struct Words {
    /// The rows of the strip; the last one is for deeds.
    pub rows: &'static [&'static str],
    /// Names the picture.
    pub picture: &'static str,
    /// The sentence before anything was done.
    pub hint: &'static str,
    /// What is said once all goals are reached.
    pub end: &'static str,
    /// What is pressed first, and the words beside it.
    pub invite: (Target, &'static str),
    /// Whether the marks of the strip hold amounts.
    pub is_wide: bool,
    /// Whether every answer is worth a sentence, and not only those that wrong somebody.
    pub has_news: bool,
    /// How many times as fast as in other labs the time passes.
    pub haste: u64,
}

/// A lab whose run can go on for ever. It begins with [`Scripted::LIVING`].
pub trait Living: Scripted {
    const WORDS: &'static Words;
    /// The settings beside the picture.
    const RULES: &'static [&'static str];
    const GOALS: &'static [Goal];

    /// Plays the run up to a time, under settings that hold from a time each.
    fn play(phases: &[(Tick, Self)], until: Tick) -> Record;

    /// Where things stand at a time. `panel` is the place of the system in the picture.
    fn board(&self, record: &Record, panel: usize, at: Tick, is_tall: bool) -> Board;

    /// What follows from the rules, in a sentence or two.
    fn sum(&self) -> String;

    /// What a changed setting means, in a sentence, and in a word or two for the strip.
    fn changed(key: &str, value: &str) -> (String, String);

    /// The links between the two sides of the network, where only the whole of it can be cut.
    fn divide() -> Option<Links> {
        None
    }

    /// The values to choose from, where a field for typing would be in the way, each with its name.
    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// What can be done to a server besides crashing it, with the words for it.
    fn rare(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let is_slow = steps.iter().rev().find_map(|step| match step.deed {
            Action::Slow(slow, by) if slow == server => Some(by > Tick::ZERO),
            _ => None,
        });
        match is_slow {
            Some(true) => vec![("Make it quick again", Action::Slow(server, Tick::ZERO))],
            _ => vec![("Slow it down", Action::Slow(server, Tick(5_000)))],
        }
    }

    /// What people felt lately, in parts of a sentence, each with whether somebody was wronged.
    fn summary(felt: &[Felt], now: Tick) -> Vec<(String, bool)> {
        reads_and_writes(felt, now)
    }
}

/// The run that a lab begins with, with these deeds and changes, as a goal's solution says them.
pub fn begin_so<C: Scripted>(solution: &str) -> (C, Vec<Note>) {
    let query = format!("{}&{solution}", C::LIVING.replace("&do=", ""));
    C::from_query(&crate::platform::query::from_readable(&query))
}
