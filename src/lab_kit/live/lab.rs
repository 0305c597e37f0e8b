//! The [`LiveLab`] trait, through which a lab supplies the simulation, layout, settings and UI strings of its live
//! mode.

use faultline_model::scenario::{Action, Links, Step};
use faultline_model::tick::Tick;

use super::clients::reads_and_writes;
use super::goals::Goal;
use super::hit_targets::Target;
use super::layout::Board;
use super::view_model::{Felt, Record};
use crate::lab_kit::sim::scenario::Scripted;
use crate::platform::query::Note;

/// A lab's fixed UI strings and display options for live mode.
pub struct Words {
    /// Row labels of the history chart. The last row shows user actions.
    pub rows: &'static [&'static str],
    /// Accessible name of the cluster view.
    pub picture: &'static str,
    /// The caption before the first user action.
    pub hint: &'static str,
    /// Text shown once all goals are solved.
    pub end: &'static str,
    /// The target that the user should try first, and the prompt shown next to it.
    pub invite: (Target, &'static str),
    /// Whether the marks of the history chart show amounts of money.
    pub is_wide: bool,
    /// Whether the caption explains every result, not only anomalies and failures.
    pub has_news: bool,
    /// Playback speed multiplier; 1 for most labs.
    pub haste: u64,
}

/// A lab with a live mode. The initial configuration is [`SimConfig::LIVE_QUERY`].
pub trait Living: Scripted {
    const WORDS: &'static Words;
    /// Keys of the settings shown next to the cluster view.
    const RULES: &'static [&'static str];
    const GOALS: &'static [Goal];

    /// Simulates the run up to `until`. Each phase is a configuration with the time from which it applies.
    fn play(phases: &[(Tick, Self)], until: Tick) -> Record;

    /// Returns the layout at `at` of the system with index `panel`.
    fn board(&self, record: &Record, panel: usize, at: Tick, is_tall: bool) -> Board;

    /// Explains in a sentence or two what the current settings imply.
    fn sum(&self) -> String;

    /// Describes a setting change as a sentence and as a short label for the history chart.
    fn changed(key: &str, value: &str) -> (String, String);

    /// Returns the links between the two sides, for a lab whose network can only be partitioned as a whole.
    fn divide() -> Option<Links> {
        None
    }

    /// Returns (value, label) options for a setting that should be a drop-down instead of a text field.
    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// Returns the labelled actions in a server's menu, which excludes crash and restart.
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

    /// Summarises recent results as sentence fragments, each flagged if it reports an anomaly.
    fn summary(felt: &[Felt], now: Tick) -> Vec<(String, bool)> {
        reads_and_writes(felt, now)
    }
}

/// Returns the initial live configuration with the actions of a goal's solution applied.
pub fn begin_so<C: Scripted>(solution: &str) -> (C, Vec<Note>) {
    let query = format!("{}&{solution}", C::LIVING.replace("&do=", ""));
    C::from_query(&crate::platform::query::from_readable(&query))
}
