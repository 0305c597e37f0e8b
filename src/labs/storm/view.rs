//! Page component of the retry storm lab: the timeline, with the story and main controls beside it and the tabs.

use std::rc::Rc;

use faultline_model::retry_storm::{ServiceJob, ServiceOutcome, Settings};
use yew::prelude::*;

use super::caption::caption;
use super::run::{outcome, trace_index};
use super::settings::{AT, StormConfig};
use super::strings;
use super::svg::StormRenderer;
use super::tabs::{self, StormTabProps};
use crate::lab_kit::frame::PageSlots;
use crate::lab_kit::frame::layout::{LabLayout, pending_picture, use_layout};
use crate::lab_kit::page_state::session::{Session, use_session};
use crate::lab_kit::run_pages::timeline_page::{TimelinePageSpec, TimelineSlots, use_timeline_page};
use crate::platform::jobs::{self, use_job};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::viz::playback::trace_index::TraceIndex;

static PAGE_SPEC: TimelinePageSpec<StormConfig> = TimelinePageSpec {
    class: "simulated storm",
    at: AT,
    sidebar_keys: &["queue", "pause", "budget", "breaker", "load"],
};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::RUNNING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};

lazy_view! { static LAZY_TABS: StormTabProps = storm_tabs::storm_tabs(tabs::render_tabs); }

/// The lab's root component. Owns the settings and the job that computes their run.
#[component]
pub fn StormLab() -> Html {
    let session = use_session::<StormConfig>();
    let run = session.config.run;
    let job = use_job(run, || Some(StormJob(run, ServiceJob::new(&run))));
    let layout = use_layout(&session);
    let viewport = layout.viewport;
    // The memoised value keeps the outcome alive, so no other outcome can reuse its address.
    let finished = job.output.as_ref().map(|finished| Rc::as_ptr(&finished.1) as usize);
    let prepared = use_memo((finished, viewport.is_narrow), |_| {
        job.output.as_deref().map(|finished| Rc::new(PreparedRun::new(finished, viewport)))
    });
    let progress = jobs::progress_bar(&job.progress, &JOB_STRINGS);
    match &*prepared {
        Some(prepared) => {
            html! { <Page {session} {layout} prepared={prepared.clone()} {progress} is_settled={job.is_settled} /> }
        }
        None => {
            let page =
                PageSlots { class: PAGE_SPEC.class, picture: pending_picture(None), progress, ..PageSlots::default() };
            layout.view(&session, page)
        }
    }
}

#[derive(Properties)]
struct PageProps {
    layout: LabLayout,
    session: Session<StormConfig>,
    prepared: Rc<PreparedRun>,
    progress: Html,
    /// Whether `prepared` is the run of the current settings.
    is_settled: bool,
}

/// Never equal, because the layout cannot be compared.
impl PartialEq for PageProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The page for a finished run. It mounts only once there is a run, because the story starts playback immediately.
#[component]
fn Page(PageProps { session, layout, prepared, progress, is_settled }: &PageProps) -> Html {
    let tabs = use_lazy_idle(&LAZY_TABS);
    let page = use_timeline_page(session, layout.clone(), &prepared.trace_index, &PAGE_SPEC);
    let playhead = &page.playhead;
    let caption = caption(&prepared.settings, &prepared.outcome, playhead.at);
    let run =
        tabs::StormRun { session: session.clone(), settings: prepared.settings, outcome: prepared.outcome.clone() };
    let props = StormTabProps { run, page: page.clone() };
    let slots = TimelineSlots {
        visualisation: prepared.renderer.render(playhead.at, Some(playhead)),
        caption,
        progress_bar: progress.clone(),
        is_settled: *is_settled,
        working: None,
        tabs: tabs.render(&props),
    };
    page.view(&props.run.session, &PAGE_SPEC, slots)
}

/// Job that returns its settings together with its outcome.
struct StormJob(Settings, ServiceJob);

impl faultline_model::job::Job for StormJob {
    type Output = (Settings, Rc<ServiceOutcome>);

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        self.1.advance(units).map(|outcome| (self.0, Rc::new(outcome)))
    }

    fn done_permille(&self) -> u16 {
        self.1.done_permille()
    }
}

/// A run with everything derived from it for rendering.
pub struct PreparedRun {
    settings: Settings,
    outcome: Rc<ServiceOutcome>,
    trace_index: Rc<TraceIndex>,
    renderer: StormRenderer,
}

impl PreparedRun {
    fn new((settings, outcome): &(Settings, Rc<ServiceOutcome>), viewport: Viewport) -> PreparedRun {
        PreparedRun {
            settings: *settings,
            outcome: outcome.clone(),
            trace_index: trace_index(settings, outcome),
            renderer: StormRenderer::new(settings, outcome, viewport.is_narrow),
        }
    }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &StormConfig, viewport: Viewport) -> Html {
    StormRenderer::new(&config.run, &outcome(&config.run), viewport.is_narrow).render(config.initial_time(), None)
}
