//! StormPage component of the retry storm lab: the picture, with the story and main controls beside it and the tabs.

use std::rc::Rc;

use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::{LabLayout, pending_picture, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::run_pages::timeline_page::{TimelinePageSpec, TimelineSlots, use_timeline_page};
use faultline_lab_kit::settings::press_list::PRESSES_MAX;
use faultline_platform::jobs::{self, use_job};
use faultline_ui::memo::Identity;
use faultline_ui::viewport::Viewport;
use faultline_ui::widgets::placeholder;
use faultline_viz::playback::Playhead;
use faultline_viz::playback::trace_index::TraceIndex;
use yew::prelude::*;

use super::picture::Picture;
use super::picture::caption::caption;
use super::picture::chart::{ChartProps, chart};
use super::run::{Run, RunJob, run_settings, simulate};
use super::settings::presses::Press;
use super::settings::{AT, RUN_MAX, StormConfig};
use super::strings;
use super::tabs::{self, StormTabProps};

static PAGE_SPEC: TimelinePageSpec<StormConfig> = TimelinePageSpec {
    class: "simulated storm",
    at: AT,
    sidebar_keys: &["breaker", "tries", "queue", "pause", "budget", "load"],
};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Simulating the run …",
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};

/// What the lab's first screen does without.
struct StormRest {
    tabs: fn(&StormTabProps) -> Html,
    /// Draws the chart of a large run.
    chart: fn(&ChartProps) -> Html,
}

lazy_rest! { static REST: StormRest = storm_rest(StormRest { tabs: tabs::render_tabs, chart }); }

/// The lab's root component. Owns the settings and the job that computes their run.
#[component]
pub fn StormLab() -> Html {
    let session = use_session::<StormConfig>();
    let settings = run_settings(&session.config);
    let job = use_job(settings.clone(), || Some(RunJob::new(&settings)));
    let layout = use_layout(&session);
    let finished = job.output.as_ref().map(Identity::of);
    let prepared = use_memo(finished, |_| job.output.as_ref().map(|run| (run.clone(), run.trace_index())));
    let progress = jobs::progress_bar(&job.progress, &JOB_STRINGS);
    match (*prepared).clone() {
        Some((run, trace_index)) => {
            html! { <StormPage {session} {layout} {run} {trace_index} {progress} is_settled={job.is_settled} /> }
        }
        None => {
            let page =
                PageSlots { class: PAGE_SPEC.class, picture: pending_picture(None), progress, ..PageSlots::default() };
            layout.view(&session, page)
        }
    }
}

#[derive(Properties)]
struct StormPageProps {
    layout: LabLayout,
    session: Session<StormConfig>,
    run: Rc<Run>,
    trace_index: Rc<TraceIndex>,
    progress: Html,
    /// Whether `run` is that of the current settings.
    is_settled: bool,
}

/// Never equal, because the layout cannot be compared.
impl PartialEq for StormPageProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The page for a finished run. It mounts only once there is a run, because the story starts playback immediately.
#[component]
fn StormPage(StormPageProps { session, layout, run, trace_index, progress, is_settled }: &StormPageProps) -> Html {
    let rest = use_rest(&REST, layout);
    let timeline = run.timeline(trace_index.clone());
    let page = use_timeline_page(session, layout.clone(), trace_index, timeline, &PAGE_SPEC);
    let playhead = &page.playhead;
    let picture = pressable_picture(session, layout, run, playhead);
    let limit = if picture.presses.are_offered() { press_limit(&session.config, playhead) } else { "" };

    let props =
        StormTabProps { run: tabs::StormRun { session: session.clone(), run: run.clone() }, page: page.clone() };
    let slots = TimelineSlots {
        visualisation: picture.render(playhead.at, Some(playhead), |props| {
            rest.require().map_or_else(placeholder, |rest| (rest.chart)(props))
        }),
        caption: caption(run, playhead.at) + limit,
        progress_bar: progress.clone(),
        is_settled: *is_settled,
        working: None,
        tabs: rest.view(|rest| (rest.tabs)(&props)),
    };
    page.view(session, &PAGE_SPEC, slots)
}

fn pressable_picture(
    session: &Session<StormConfig>,
    layout: &LabLayout,
    run: &Rc<Run>,
    playhead: &Playhead,
) -> Picture {
    let presses = Presses::new(session, Some(playhead));
    // The story brings the fallback in at its own step, and no challenge needs it.
    let is_free = !session.mode().is_scripted() && !session.mode().is_challenges();
    let offers_fallback =
        presses.are_offered() && (is_free || session.state.awaits_press(&Press::FallbackOn, playhead.at));
    let still = Picture::new(run.clone(), layout.viewport.is_narrow);
    Picture { presses, offers_fallback, is_asking: layout.is_asking(), ..still }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &StormConfig, viewport: Viewport) -> Html {
    Picture::new(simulate(config), viewport.is_narrow).render(config.initial_time(), None, chart)
}

/// Says why the picture takes no more presses. It is empty if there is no such limit.
fn press_limit(config: &StormConfig, playhead: &Playhead) -> &'static str {
    if config.presses.len() >= PRESSES_MAX {
        " This run has as many presses as it can hold. Undo one, or start again."
    } else if playhead.at >= RUN_MAX {
        " The run cannot get any longer. To press the server, move the time slider back."
    } else {
        ""
    }
}
