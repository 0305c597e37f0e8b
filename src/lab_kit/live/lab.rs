//! The [`LiveLab`] trait, through which a lab supplies the simulation, layout, settings and UI strings of its live
//! mode.

use faultline_model::scenario::{Action, Links, Step};
use faultline_model::tick::Tick;

use super::clients::summarise_recent_ops;
use super::goals::Goal;
use super::hit_targets::TargetId;
use super::layout::ClusterLayout;
use super::view_model::{ClientResult, LiveViewModel};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::platform::query::QueryWarning;

/// A lab's fixed UI strings and display options for live mode.
pub struct LiveStrings {
    /// Row labels of the history chart. The last row shows user actions.
    pub rows: &'static [&'static str],
    /// Accessible name of the cluster view.
    pub label: &'static str,
    /// The caption before the first user action.
    pub hint: &'static str,
    /// Text shown once all goals are solved.
    pub done_text: &'static str,
    /// The target that the user should try first, and the prompt shown next to it.
    pub first_prompt: (TargetId, &'static str),
    /// Whether the marks of the history chart show amounts of money.
    pub has_wide_marks: bool,
    /// Whether the caption explains every result, not only anomalies and failures.
    pub explains_every_result: bool,
    /// Playback speed multiplier; 1 for most labs.
    pub time_scale: u64,
}

/// A lab with a live mode. The initial configuration is [`SimConfig::LIVE_QUERY`].
pub trait LiveLab: SimConfig {
    const STRINGS: &'static LiveStrings;
    /// Keys of the settings shown next to the cluster view.
    const SETTING_KEYS: &'static [&'static str];
    const GOALS: &'static [Goal];

    /// Simulates the run up to `until`. Each phase is a configuration with the time from which it applies.
    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel;

    /// Returns the layout at `at` of the system with index `panel`.
    fn layout(&self, model: &LiveViewModel, panel: usize, at: Tick, is_narrow: bool) -> ClusterLayout;

    /// Explains in a sentence or two what the current settings imply.
    fn explain_settings(&self) -> String;

    /// Describes a setting change as a sentence and as a short label for the history chart.
    fn describe_change(key: &str, value: &str) -> (String, String);

    /// Returns the links between the two sides, for a lab whose network can only be partitioned as a whole.
    fn partition_links() -> Option<Links> {
        None
    }

    /// Returns (value, label) options for a setting that should be a drop-down instead of a text field.
    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// Returns the labelled actions in a server's menu, which excludes crash and restart.
    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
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
    fn summarise_results(results: &[ClientResult], now: Tick) -> Vec<(String, bool)> {
        summarise_recent_ops(results, now)
    }
}

/// Returns the initial live configuration with the actions of a goal's solution applied.
pub fn config_from_solution<C: SimConfig>(solution: &str) -> (C, Vec<QueryWarning>) {
    let query = format!("{}&{solution}", C::LIVE_QUERY.replace("&do=", ""));
    C::from_query(&crate::platform::query::encode_query(&query))
}
