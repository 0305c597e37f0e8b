//! The [`LiveLab`] trait, through which a lab supplies the simulation, layout, settings and UI strings of its live
//! mode.

use std::rc::Rc;

use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;

use super::counters::Counter;
use crate::content::Exercise;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::viz::cluster::canvas::{Canvas, OverlayContext, Staging};
use crate::viz::cluster::clients::{Summarise, summarise_ops};
use crate::viz::cluster::description::{SystemState, describe, describe_system};
use crate::viz::cluster::layout::ClusterLayout;
use crate::viz::cluster::view_model::AnyTrace;
use crate::viz::cluster::view_model::{ClientResult, LiveViewModel, OpStatus};
use crate::viz::playback::Playhead;
use yew::Html;

/// A guarantee's name, which may link a glossary term, and whether a result is known to violate it at a time.
pub type Guarantee = (&'static str, fn(&ClientResult, Tick) -> bool);

/// A guarantee that must be met eventually, so that a run which goes on cannot violate it.
pub struct Liveness {
    pub name: &'static str,
    /// A sentence about what has yet to happen, if anything has.
    pub awaited: Option<String>,
}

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

/// A function like [`LiveLab::simulate`].
pub type Simulate<C> = fn(&[(Tick, C)], Tick) -> LiveViewModel;

/// Draws the run of a canvas at a time.
pub type DrawPicture = Rc<dyn Fn(&Canvas, Tick) -> Html>;

/// The page on which a lab draws its picture.
pub struct PictureHost<'a, C: SimConfig> {
    pub session: &'a Session<C>,
    pub playhead: &'a Playhead,
    pub is_narrow: bool,
}

/// A lab with a live mode. The initial configuration is [`SimConfig::LIVE_QUERY`].
pub trait LiveLab: SimConfig {
    const STRINGS: &'static LiveStrings;
    /// What the lab's goals can count.
    const COUNTERS: &'static [Counter];

    /// The rows that reports call by an older name, as pairs of the name on the page and the released one.
    const RELEASED_ROW_NAMES: &'static [(&'static str, &'static str)] = &[];

    /// Returns the strings for this configuration, for a lab with several kinds of live run.
    fn strings(&self) -> &'static LiveStrings {
        Self::STRINGS
    }

    /// Returns the guide's text in Play, if the story's own does not fit this configuration.
    fn play_prompt(&self) -> Option<&'static str> {
        None
    }

    /// Simulates the run up to `until`. Each phase is a configuration with the time from which it applies.
    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel;

    /// Returns what simulates this configuration in the lab's first chunk. Without it, the page waits for
    /// [`Self::simulate`], which then loads with the tabs.
    fn first_simulate(&self) -> Option<Simulate<Self>> {
        Some(Self::simulate)
    }

    /// Returns the fingerprint of the traces that [`Self::simulate`] put in its view model.
    fn hash_traces(traces: &[AnyTrace]) -> String;

    /// Returns the layout at `at` of the system with index `panel`.
    fn layout(&self, model: &LiveViewModel, panel: usize, at: Tick, is_narrow: bool) -> ClusterLayout;

    /// Returns what draws the page's picture. A lab that overrides this does not load the cluster renderer.
    fn picture(_: &PictureHost<Self>) -> DrawPicture {
        Rc::new(Canvas::view)
    }

    /// Draws a finite scenario at rest while the code that plays it loads. A lab whose story is finite needs this.
    fn still_picture(_: &PictureHost<Self>) -> Option<Html> {
        None
    }

    /// Returns whether the user builds this finite scenario by pressing its picture. Its steps then count as their moves.
    fn is_built_by_presses(&self) -> bool {
        false
    }

    /// Explains in a sentence or two what the current settings imply.
    fn explain_settings(&self) -> String;

    /// Returns the state at `at` of a guarantee that must be met eventually, if the lab has one.
    fn liveness(_model: &LiveViewModel, _at: Tick) -> Option<Liveness> {
        None
    }

    /// Describes a change to one of the [`SimConfig::TIMED_KEYS`] as a sentence and as a short label for the history chart.
    fn describe_change(key: &str, value: &str) -> (String, String);

    /// Renders a sentence under the controls about what the picture shows at a time.
    const RULE: Option<fn(&Canvas, Tick) -> Html> = None;

    /// Returns how the picture presents a story step, apart from its heading.
    fn staging(_: &Exercise) -> Staging {
        Staging::default()
    }

    /// Returns each system's name with its row of the history chart, if several are compared.
    fn rows_of_systems(&self) -> &'static [(&'static str, u8)] {
        &[]
    }

    /// Draws the lab's own elements into the picture, such as the corners of the CAP triangle.
    fn overlay(_: &OverlayContext) -> Html {
        Html::default()
    }

    /// Describes the settings that the picture depends on, without saying what follows from them.
    fn describe_settings(&self) -> String {
        String::new()
    }

    /// Describes one system of the picture. A lab with an overlay adds what that shows.
    fn describe_system(system: &SystemState) -> Vec<String> {
        describe_system(system)
    }

    /// Describes the picture at `at` in plain sentences. A lab that overrides [`Self::picture`] overrides this too.
    fn describe(&self, canvas: &Canvas, at: Tick) -> String {
        format!("{} {}", self.describe_settings(), describe(canvas, at, Self::describe_system)).trim().to_owned()
    }

    /// Returns the lines that the lab appends to the report of a run up to a time.
    fn report_details(&self, _: &LiveViewModel, _: Tick) -> String {
        String::new()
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
            Some(true) => vec![("Back to normal speed", Action::Slow(server, Tick::ZERO))],
            _ => vec![("Slow it down", Action::Slow(server, Tick(5_000)))],
        }
    }

    /// Returns the function that words the counters under the picture.
    fn summariser(&self) -> Summarise {
        summarise_ops
    }
}
