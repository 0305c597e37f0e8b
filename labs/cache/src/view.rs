//! Page component of the caching lab: the visualisation and its timeline, with the story and main controls beside it
//! and the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::{Controls, service_form};
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::{LabLayout, Tab, pending_picture, use_layout, use_prerendered_view};
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::run_pages::timeline_page::use_playback;
use faultline_lab_kit::{frame, lazy_rest};
use faultline_model::topics::caching::cold_start::ColdStartOutcome;
use faultline_model::units::tick::Tick;
use faultline_platform::jobs::{self, use_job, use_job_if};
use faultline_ui::slider::{Slider, slider};
use faultline_ui::term::with_terms;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::button;
use faultline_viz::playback::transport::finite_transport;
use faultline_viz::playback::{Playhead, Timeline, animated};
use yew::prelude::*;

use super::picture::charts::ChartProps;
use super::picture::{charts, slots};
use super::run::slots::SlotsMoment;
use super::run::timeline::{Operations, trace_index};
use super::run::{CacheRun, FinishedRun, N_REQUESTS, run_job, size_sweep_job};
use super::settings::{CacheConfig, CacheView, ZIPF_MAX, format_zipf};
use super::strings;
use super::tabs::{self, CacheTabProps};

/// UI strings of the progress bar.
pub const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Simulating a million requests …",
    stopped: "Stopped. The picture still shows the previous settings.",
    stop: "Stop",
    resume: "Continue",
};
/// Number of requests in the preliminary policy comparison, small enough to keep sliders responsive.
const N_PREVIEW_REQUESTS: u32 = 60_000;
/// Step of the Zipf slider, in hundredths.
const ZIPF_STEP: u16 = 10;

type CacheSession = Session<CacheConfig>;

/// What the lab's first screen does without.
struct CacheRest {
    tabs: fn(&CacheTabProps) -> Html,
    /// Returns the chart of a large run, and its caption.
    chart: fn(&ChartProps) -> Option<(Html, String)>,
}

lazy_rest! { static REST: CacheRest = cache_rest(CacheRest { tabs: tabs::render_tabs, chart: charts::chart }); }

/// The lab's root component.
#[component]
pub fn CacheLab() -> Html {
    let session = use_session::<CacheConfig>();
    let config = &session.config;
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let has_slots = matches!(config.view, CacheView::Photos | CacheView::Typed);
    // The slots are drawn without the lab's rest. Every other view is a chart from the rest, and needs it at once.
    let chart = if has_slots { rest.get() } else { rest.require() }.map(|rest| rest.chart);

    let is_comparison = config.view == CacheView::Policies;
    // The comparison of policies first shows a shorter run, until the full one has finished.
    let preview = use_job(config.scenario(), || is_comparison.then(|| run_job(config, N_PREVIEW_REQUESTS)));
    let job = use_job(config.scenario(), || Some(run_job(config, N_REQUESTS)));
    let size_sweep =
        use_job_if(layout.is_open(Tab::Theory), (config.workload(), config.policy), || Some(size_sweep_job(config)));
    let shows_preview = !job.is_settled && preview.is_settled && is_comparison;
    let output = if shows_preview { preview.output } else { job.output.clone() };

    let cold_start_timeline = use_memo((), |()| vec![trace_index()]);
    let timeline: Rc<dyn Timeline> =
        if has_slots { Rc::new(Operations(config.n_operations())) } else { cold_start_timeline.clone() };
    let playhead = use_playback(&session, timeline, &CacheConfig::AT);
    let prerendered = use_prerendered_view();

    let page = PageSlots {
        class: "cache",
        aria_labels: ["Users, cache and database", strings::BESIDE],
        progress: jobs::progress_bar(&job.progress, &JOB_STRINGS),
        playhead: Some(playhead.clone()),
        play_prompt: play_prompt(config.view),
        ..PageSlots::default()
    };
    let Some(finished) = output else {
        return layout.view(&session, PageSlots { picture: pending_picture(prerendered), ..page });
    };

    // Render with the configuration of the available run, but highlight the currently selected policy.
    let run_config = CacheConfig { policy: config.policy, ..finished.config.clone() };
    let chart_props = ChartProps {
        config: run_config.clone(),
        finished: finished.clone(),
        is_settled: job.is_settled,
        at: playhead.at,
        is_narrow: layout.viewport.is_narrow,
        is_playing: playhead.is_playing,
        is_asking: layout.is_asking(),
    };
    let (picture, caption) = match chart.and_then(|chart| chart(&chart_props)) {
        Some((svg, caption)) => (frame::squared(svg), frame::caption(&caption)),
        None if matches!(finished.run, CacheRun::Slots(_)) => animated_slots(&session, &layout, &finished, &playhead),
        None => (frame::squared(rest.message()), frame::caption("")),
    };

    let props = CacheTabProps {
        session: session.clone(),
        run_config,
        finished: finished.clone(),
        is_settled: job.is_settled,
        sweep: size_sweep.output,
        sweep_progress: size_sweep.progress,
        layout: layout.clone(),
        playhead: playhead.clone(),
    };
    let page = PageSlots {
        fingerprint: Some(&|| finished.run.fingerprint()),
        is_stale: !job.is_settled,
        picture,
        caption,
        clock: match config.view {
            CacheView::Photos | CacheView::Typed => Some(slots::clock::clock(&playhead)),
            CacheView::ColdStart => Some(finite_transport(&playhead, &cold_start_timeline)),
            CacheView::Policies => None,
        },
        controls: main_controls(&session, &finished.run),
        tabs: rest.view(|rest| (rest.tabs)(&props)),
        ..page
    };
    layout.view(&session, page)
}

/// Returns what Play says in the views to which the story's prompt does not apply.
fn play_prompt(view: CacheView) -> Option<&'static str> {
    match view {
        CacheView::Photos => None,
        CacheView::ColdStart => Some(
            "Change the cache size or the traffic. Then try [load shedding](term:load-shedding), or a \
             remedy under Settings.",
        ),
        CacheView::Policies => Some(
            "Change the cache size and the requests, and see which [eviction](term:eviction) policy gets \
             the most hits.",
        ),
        CacheView::Typed => {
            Some("Type your own requests, or press “get” to add one. Then play the run, or step through it.")
        }
    }
}

/// Returns the picture of the slots and its caption, which both follow the playhead frame by frame.
fn animated_slots(
    session: &CacheSession,
    layout: &LabLayout,
    finished: &Rc<FinishedRun>,
    playhead: &Playhead,
) -> (Html, Html) {
    let config = &session.config;
    let options = slots_options(session, layout, playhead);
    // A question about typed requests is about all of them.
    let is_rewound = config.view == CacheView::Typed && options.is_asking;

    let policy = config.policy;
    let is_playing = playhead.is_playing;
    let follow = |view: fn(SlotsMoment, &slots::Options) -> Html| {
        let finished = finished.clone();
        let options = options.clone();
        animated(playhead, move |at| {
            let CacheRun::Slots(run) = &finished.run else { return Html::default() };
            view(SlotsMoment::new(run, policy, if is_rewound { Tick::ZERO } else { at }, is_playing), &options)
        })
    };

    let sentence = follow(|moment, options| with_terms(&slots::wording::caption(moment, options)));
    let is_full = config.is_full() && options.presses.are_offered();
    let limit = is_full.then(|| format!(" {}", run_is_full(config)));
    let caption = frame::caption_of(html! { <><span>{ sentence }</span>{ for limit }</> });
    (frame::squared(follow(slots::picture)), caption)
}

/// Says that the picture takes no more presses, and what to do about it.
fn run_is_full(config: &CacheConfig) -> String {
    let fix = if config.view == CacheView::Typed { "Delete some requests" } else { "Press Undo or Start again" };
    format!("This run has reached its limit of {} steps. {fix}.", config.n_operations())
}

fn slots_options(session: &CacheSession, layout: &LabLayout, playhead: &Playhead) -> slots::Options {
    let is_typed = session.config.view == CacheView::Typed;
    let is_locked = is_typed && session.access.locks("typed");
    slots::Options {
        is_narrow: layout.viewport.is_narrow,
        compares: is_typed || !layout.mode.is_story(),
        is_asking: layout.is_asking(),
        n_users: if is_typed { 1 } else { session.config.n_users },
        presses: if is_locked { Presses::default() } else { Presses::new(session, Some(playhead)) },
    }
}

/// Returns the controls of the current view.
fn main_controls(session: &CacheSession, run: &CacheRun) -> Controls {
    let keys: &[&str] = match session.config.view {
        CacheView::ColdStart if session.config.traffic.is_some() => {
            &["room", "traffic", "queue", "show", "each", "late"]
        }
        CacheView::ColdStart => &["room", "queue", "show", "each", "late"],
        CacheView::Policies => return Controls::default().fields(session, &["room", "rule", "show", "asks"]),
        CacheView::Photos => {
            // Request coalescing matters only once several users ask together.
            let keys = match session.config.n_users {
                1 => ["rule", "users", "invalidate", "show", "each"],
                _ => ["rule", "users", "each", "show", "invalidate"],
            };
            return Controls::default().fields(session, &keys);
        }
        CacheView::Typed => return Controls::default().fields(session, &["rule", "typed", "show", "places"]),
    };
    let mut controls = service_form::service_controls(session, keys);
    controls.result = derived_traffic(session, run);
    controls
}

/// Points out a traffic that depends on the cache size, and offers to hold it at that of `run`.
fn derived_traffic(session: &CacheSession, run: &CacheRun) -> Option<Html> {
    let (None, &CacheRun::ColdStart(ColdStartOutcome { rate, .. })) = (session.config.rate(), run) else {
        return None;
    };
    let is_locked = session.access.locks("traffic") || session.access.locks("busy");
    let note = strings::traffic_follows(&session.config, rate);
    let session = session.clone();
    let on_hold = Callback::from(move |_| session.change(UndoStep::New, move |config| config.traffic = Some(rate)));
    Some(html! {
        <div class="working">
            <p class="hint">{ note }</p>
            <div hidden={is_locked}>{ button("Hold the traffic fixed", on_hold) }</div>
        </div>
    })
}

/// Renders the Zipf slider, which needs its own control because it counts steps while the URL holds a decimal.
pub fn zipf_slider(session: &CacheSession) -> Html {
    let zipf = session.config.zipf;
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(number, undo_step): (i32, UndoStep)| {
            session.change(undo_step, move |config| {
                config.set_workload(|config| config.zipf = number as u16 * ZIPF_STEP);
            });
        })
    };
    let value = (zipf / ZIPF_STEP).to_string();
    let value_text = format_zipf(&zipf);
    let max = (ZIPF_MAX / ZIPF_STEP).into();
    let control =
        slider(Slider { id: "zipf", label: strings::ZIPF, min: 0, max, value, value_text }, &session.drag, on_slide);
    html! { <Lockable setting="zipf"><div class="fields more" data-setting="zipf">{ control }</div></Lockable> }
}
