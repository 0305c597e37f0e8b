//! The lab's page: the picture of the example or of a large run, the story and controls beside it, and the tabs.

pub mod controls;
pub mod example_controls;
mod play;

use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::frame::{self, PageSlots};
use faultline_lab_kit::layout::{LabLayout, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_platform::jobs::{self, use_job};
use faultline_ui::memo::Identity;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use self::controls::settings;
use super::picture::caption::caption;
use super::picture::example::stage::use_example;
use super::picture::server_load::render_servers;
use super::run::{self, Measure, PlacementResult, PlacementRun, StrategyOutcome};
use super::settings::PlacementConfig;
use super::strings;
use super::tabs::key_import::{is_missing, missing_notice};
use super::tabs::{self, PlacementTabProps};

const PROGRESS_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Placing the keys …",
    stopped: "Stopped. The picture still shows the previous settings.",
    stop: "Stop",
    resume: "Continue",
};

/// State shared by the page's views.
#[derive(Clone)]
pub struct PlacementState {
    pub session: Session<PlacementConfig>,
    /// The run of the current settings, or of the previous ones while the job is in progress.
    pub run: Rc<PlacementRun>,
}

impl PlacementState {
    /// Returns the fingerprint of the run in the picture.
    pub fn fingerprint(&self) -> String {
        let example = &self.config().example;
        if example.is_shown { example.fingerprint() } else { self.run.fingerprint() }
    }

    pub fn config(&self) -> &PlacementConfig {
        &self.session.config
    }

    /// Returns the selected strategy's outcome.
    pub fn selected(&self) -> &StrategyOutcome {
        self.run.outcome(self.config().strategy)
    }
}

/// What the lab's first screen does without.
struct PlacementRest {
    tabs: fn(&PlacementTabProps) -> Html,
    play_controls: fn(&Session<PlacementConfig>) -> Controls,
}

lazy_rest! {
    static REST: PlacementRest = placement_rest(PlacementRest { tabs: tabs::render_tabs, play_controls: play::controls });
}

/// The lab's root component.
#[component]
pub fn PlacementLab() -> Html {
    let session = use_session::<PlacementConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let job = use_job(session.config.placement_key(), || Some(run::placement_job(&session.config)));
    // Node changes apply immediately, even while a placement job is still running.
    let run = use_nodes(&session.config, job.output.clone());
    let state = run.map(|run| PlacementState { session: session.clone(), run });
    let active_measure =
        session.config.measure.or_else(|| state.as_ref().map(default_measure)).unwrap_or(Measure::Writes);

    let shows_large_run = !session.config.example.is_shown;
    let example = use_example(&session, layout.viewport.is_narrow);
    let (picture, caption) = if shows_large_run {
        state.as_ref().map(|state| large_run(state, active_measure, &layout)).unwrap_or_default()
    } else {
        example
    };
    let notice = match &state {
        Some(state) if shows_large_run => missing_notice(state),
        _ => placeholder(),
    };

    let tab_props = state.clone().map(|state| PlacementTabProps {
        state,
        measure: active_measure,
        layout: layout.clone(),
        is_settled: job.is_settled,
        offload: job.offload.clone(),
    });
    let is_priced = layout.mode == Mode::Play && !shows_large_run;
    let controls = match is_priced.then(|| rest.require()).flatten() {
        Some(rest) => (rest.play_controls)(&session),
        None => settings(&session, active_measure),
    };

    let is_large_run_outdated = || !job.is_settled || is_missing(&session.config);
    let page = PageSlots {
        class: "placement",
        aria_labels: ["Keys, servers and their load", strings::SETTINGS],
        fingerprint: Some(&|| state.as_ref().map(PlacementState::fingerprint).unwrap_or_default()),
        is_stale: state.is_none() || (shows_large_run && is_large_run_outdated()),
        notice,
        picture,
        caption: frame::caption(&caption),
        progress: if shows_large_run { jobs::progress_bar(&job.progress, &PROGRESS_STRINGS) } else { placeholder() },
        controls,
        tabs: tab_props.map_or_else(placeholder, |props| rest.view(|rest| (rest.tabs)(&props))),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Returns the picture of a large run, and its caption.
fn large_run(state: &PlacementState, measure: Measure, layout: &LabLayout) -> (Html, String) {
    let config = state.config();
    let run = &state.run;
    let is_asking = layout.is_asking();
    let caption = if is_asking { strings::ASKING.to_owned() } else { caption(config, run, measure) };
    let servers = render_servers(config, run, measure, layout.viewport.is_narrow, is_asking);
    (html! { <div class="squared large-run">{ servers }</div> }, caption)
}

/// Returns the more skewed of reads and writes under the selected strategy. With salting it is always writes, which
/// salting is meant to spread.
fn default_measure(state: &PlacementState) -> Measure {
    let max_share = |measure| state.run.shares(state.selected(), measure).into_iter().max();
    if state.config().n_hot == 0 && max_share(Measure::Reads) > max_share(Measure::Writes) {
        Measure::Reads
    } else {
        Measure::Writes
    }
}

/// Maps the placed shards to the current nodes, memoised.
#[hook]
fn use_nodes(config: &PlacementConfig, placed: Option<Rc<PlacementResult>>) -> Option<Rc<PlacementRun>> {
    let config = config.clone();
    let key = (placed.as_ref().map(Identity::of), config.n_nodes, config.weights.clone());
    (*use_memo(key, move |_| placed.map(|placed| Rc::new(PlacementRun::from_placed(&config, placed))))).clone()
}
