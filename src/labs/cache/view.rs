//! Page component of the caching lab: the visualisation and its timeline, with the story and main controls beside it
//! and the tabs.

use faultline_model::caching::cold_start::ColdStartOutcome;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::caption::caption;
use super::run::{CacheRun, N_REQUESTS, run_job, size_sweep_job};
use super::settings::{CacheConfig, View, ZIPF_MAX, format_zipf};
use super::tabs::{self, CacheTabProps};
use super::timeline::trace_index;
use super::{cold_start, policies, steps, strings};
use crate::lab_kit::frame::layout::{pending_picture, use_layout, use_prerendered_view};
use crate::lab_kit::frame::tabs::Tab;
use crate::lab_kit::frame::{self, Controls, PageSlots};
use crate::lab_kit::page_state::autoplay::use_autoplay;
use crate::lab_kit::page_state::session::{Session, use_session};
use crate::lab_kit::settings::lockable::Lockable;
use crate::lab_kit::settings::service_inputs;
use crate::platform::jobs::{self, use_job, use_job_if};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::slider::{Slider, slider};
use crate::ui::widgets::button;
use crate::viz::playback::transport::finite_transport;
use crate::viz::playback::use_playhead;

/// UI strings of the progress bar.
pub const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::WORKING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};
/// Number of requests in the preliminary policy comparison, small enough to keep sliders responsive.
const N_PREVIEW_REQUESTS: u32 = 60_000;
/// Step of the Zipf slider, in hundredths.
const ZIPF_STEP: u16 = 10;

type CacheSession = Session<CacheConfig>;

lazy_view! { static LAZY_TABS: CacheTabProps = cache_tabs::cache_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn CacheLab() -> Html {
    let session = use_session::<CacheConfig>();
    let config = &session.config;
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let is_comparison = config.view == View::Policies;
    let preview = use_job(config.scenario(), || is_comparison.then(|| run_job(config, N_PREVIEW_REQUESTS)));
    let job = use_job(config.scenario(), || Some(run_job(config, N_REQUESTS)));
    let sweep =
        use_job_if(layout.is_open(Tab::Theory), (config.workload(), config.rule), || Some(size_sweep_job(config)));
    let indexes = use_memo((), |()| [trace_index()]);
    let on_pause = {
        let session = session.clone();
        Callback::from(move |at| session.update_view_state(move |config| config.at = at))
    };
    let playhead = use_playhead(&*indexes, config.at, &on_pause);
    let playhead = use_autoplay(&session, playhead);
    let use_preview = !job.is_settled && preview.is_settled && is_comparison;
    let output = if use_preview { preview.output } else { job.output.clone() };
    let prerendered = use_prerendered_view();
    let is_asking = layout.is_asking();
    let page = PageSlots {
        class: "cache",
        aria_labels: [strings::VISUALISATION, strings::BESIDE],
        playhead: Some(playhead.clone()),
        play_prompt: strings::play_prompt(config.view),
        ..PageSlots::default()
    };
    let Some(finished) = output else {
        return layout.view(
            &session,
            PageSlots {
                picture: pending_picture(prerendered),
                progress: jobs::progress_bar(&job.progress, &JOB_STRINGS),
                ..page
            },
        );
    };
    // Render with the configuration of the available run, but highlight the currently selected policy.
    let run_config = CacheConfig { rule: config.rule, ..finished.config.clone() };
    let is_narrow = layout.viewport.is_narrow;
    let svg = render(&run_config, &finished.run, playhead.at, is_narrow, playhead.is_playing, is_asking);
    let caption = match () {
        () if config.view != View::ColdStart && is_asking => strings::ASKING.to_owned(),
        () if is_comparison && !job.is_settled => strings::PRELIMINARY.to_owned(),
        () => caption(&run_config, &finished.run, playhead.at),
    };
    let props = CacheTabProps {
        session: session.clone(),
        run_config: run_config.clone(),
        finished: finished.clone(),
        is_settled: job.is_settled,
        sweep: sweep.output,
        sweep_progress: sweep.progress,
        layout: layout.clone(),
        playhead: playhead.clone(),
    };
    let page = PageSlots {
        fingerprint: Some(&|| finished.run.fingerprint()),
        is_stale: !job.is_settled,
        picture: frame::squared(svg),
        caption: frame::caption(&caption),
        progress: jobs::progress_bar(&job.progress, &JOB_STRINGS),
        clock: (config.view == View::ColdStart).then(|| finite_transport(&playhead, &*indexes)),
        controls: main_controls(&session, &finished.run),
        tabs: tabs.render(&props),
        ..page
    };
    layout.view(&session, page)
}

/// Renders the visualisation of a run. The views without a playhead hide their results if `is_asking`.
pub fn render(
    config: &CacheConfig,
    run: &CacheRun,
    at: Tick,
    is_narrow: bool,
    is_playing: bool,
    is_asking: bool,
) -> Html {
    match run {
        CacheRun::ColdStart(run) => cold_start::render(config, run, at, is_narrow, is_playing),
        CacheRun::Policies(counts) => policies::render(counts, config.rule, is_narrow, is_asking),
        CacheRun::Steps(all) => {
            let accesses = all.get(config.rule as usize).map_or(&[][..], Vec::as_slice);
            steps::render(&config.requests().0, config.rule, accesses, is_narrow, is_asking)
        }
    }
}

/// Returns the controls of the current view.
fn main_controls(session: &CacheSession, run: &CacheRun) -> Controls {
    let keys: &[&str] = match session.config.view {
        View::ColdStart if session.config.traffic.is_some() => &["room", "traffic", "queue", "show", "each", "late"],
        View::ColdStart => &["room", "queue", "show", "each", "late"],
        View::Policies => return Controls::default().fields(session, &["room", "rule", "show", "asks"]),
        View::Steps => return Controls::default().fields(session, &["rule", "typed", "show", "places"]),
    };
    let mut controls = service_inputs::service_controls(session, keys);
    controls.result = derived_traffic(session, run);
    controls
}

/// Points out a traffic that depends on the cache size, and offers to hold it at that of `run`.
fn derived_traffic(session: &CacheSession, run: &CacheRun) -> Option<Html> {
    let (None, &CacheRun::ColdStart(ColdStartOutcome { rate, .. })) = (session.config.rate(), run) else {
        return None;
    };
    let is_locked = session.access.locks("traffic") || session.access.locks("busy");
    let (note, session) = (strings::traffic_follows(&session.config, rate), session.clone());
    let on_hold = Callback::from(move |_| session.change(false, move |config| config.traffic = Some(rate)));
    Some(html! {
        <div class="working"><p class="hint">{ note }</p><div hidden={is_locked}>{ button(strings::HOLD_TRAFFIC, on_hold) }</div></div>
    })
}

/// Renders the Zipf slider, which needs its own control because it counts steps while the URL holds a decimal.
pub fn zipf_slider(session: &CacheSession) -> Html {
    let zipf = session.config.zipf;
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(number, is_gesture): (i32, bool)| {
            session.change(is_gesture, move |config| {
                config.set_workload(|config| config.zipf = number as u16 * ZIPF_STEP);
            });
        })
    };
    let (value, value_text) = ((zipf / ZIPF_STEP).to_string(), format_zipf(&zipf));
    let max = (ZIPF_MAX / ZIPF_STEP).into();
    let control =
        slider(Slider { id: "zipf", label: strings::ZIPF, min: 0, max, value, value_text }, &session.drag, on_slide);
    html! { <Lockable setting="zipf"><div class="fields more" data-setting="zipf">{ control }</div></Lockable> }
}
