//! [`ClusterLab`]: how a lab simulates its live run, and what it calls the parts of that.

use std::rc::Rc;

use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::clients::{Summarise, summarise_ops};
use faultline_viz::cluster::view_model::{ClientResult, OpStatus, RunViewModel};

use super::live::counters::Counter;
use super::picture::ClusterPicture;

/// A guarantee's name, which may link a glossary term, and whether a result is known to violate it at a time.
pub type Guarantee = (&'static str, fn(&ClientResult, Tick) -> bool);

/// The guarantee that no read goes back, although none is stale.
pub const MONOTONIC_READS: Guarantee = ("No [non-monotonic reads](term:monotonic-reads)", |result, _| result.goes_back);

/// The guarantees of a store whose clients write and read.
pub const READ_WRITE_GUARANTEES: &[Guarantee] = &[
    ("No [stale reads](term:stale-read)", |result, _| result.status == OpStatus::Anomaly),
    ("No [lost writes](term:lost-write)", |result, now| result.is_lost(now)),
    ("[Availability](term:availability): every request succeeds", |result, _| result.status == OpStatus::Failed),
];

/// A lab's fixed UI strings and display options for live mode.
pub struct LiveStrings {
    /// Row labels of the history chart. The last row shows user actions.
    pub rows: &'static [&'static str],
    /// Accessible name of the cluster view.
    pub label: &'static str,
    /// The caption before the first user action.
    pub hint: &'static str,
    /// The guarantees that the "This run" tab checks.
    pub guarantees: &'static [Guarantee],
    /// Whether the marks of the history chart show amounts of money.
    pub has_wide_marks: bool,
    /// Whether the caption explains every result, not only anomalies and failures.
    pub explains_every_result: bool,
    /// Playback speed multiplier; 1 for most labs.
    pub time_scale: u64,
}

/// A guarantee that must be met eventually, so that a run which goes on cannot violate it.
pub struct Liveness {
    pub name: &'static str,
    /// A sentence about what has yet to happen, if anything has.
    pub awaited: Option<String>,
}

/// A lab with a live run. Its initial configuration is [`SimConfig::LIVE_QUERY`](crate::scenario::SimConfig).
pub trait ClusterLab: ClusterPicture {
    /// What the lab's goals can count.
    const COUNTERS: &'static [Counter];

    /// Simulates the run up to `until`. Each phase is a configuration with the time from which it applies.
    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel;

    /// Returns the fingerprint of the traces that [`Self::simulate`] put in its view model.
    fn hash_traces(traces: &[Rc<dyn Recording>]) -> String {
        traces[0].fingerprint()
    }

    /// Returns the state at `at` of a guarantee that must be met eventually, if the lab has one.
    fn liveness(_model: &RunViewModel, _at: Tick) -> Option<Liveness> {
        None
    }

    const STRINGS: &'static LiveStrings;

    /// The rows that reports call by an older name, as pairs of the name on the page and the released one.
    const RELEASED_ROW_NAMES: &'static [(&'static str, &'static str)] = &[];

    /// Returns the strings for this configuration, for a lab with several kinds of live run.
    fn strings(&self) -> &'static LiveStrings {
        Self::STRINGS
    }

    /// Returns the simulated milliseconds per unit of the history chart, roughly.
    fn chart_scale(&self) -> f64 {
        self.strings().time_scale as f64
    }

    /// Returns the guide's text in Play, if the story's own does not fit this configuration.
    fn play_prompt(&self) -> Option<&'static str> {
        None
    }

    /// Explains in a sentence or two what the current settings imply.
    fn explain_settings(&self) -> String;

    /// Describes a change to one of the lab's `TIMED_KEYS` as a sentence and as a short label for the history chart.
    fn describe_change(key: &str, value: &str) -> (String, String);

    /// Names these settings in the history chart, if it keeps the end of their run beside the one that replaces it.
    fn run_label(&self) -> Option<String> {
        None
    }

    /// Returns the first caption of a run that a slider has started, if its picture would otherwise puzzle.
    fn opening_note(&self) -> Option<String> {
        None
    }

    /// Returns (value, label) options for a setting that should be a drop-down instead of a text field.
    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// Returns the function that words the counters under the picture.
    fn summariser(&self) -> Summarise {
        summarise_ops
    }

    /// Returns each system's name with its row of the history chart, if several are compared.
    fn rows_of_systems(&self) -> &'static [(&'static str, u8)] {
        &[]
    }

    /// Returns the lines that the lab appends to the report of a run up to a time.
    fn report_details(&self, _: &RunViewModel, _: Tick) -> String {
        String::new()
    }
}
