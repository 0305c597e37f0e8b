//! Page component of the caching lab: the visualisation and its timeline, with the story and main controls beside it
//! and the tabs below.

use std::rc::Rc;

use faultline_model::caching::cold_start::EMPTIED_S;
use faultline_model::tick::Tick;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::run::{CacheRun, Done, N_REQUESTS, sizing, trouble, working};
use super::settings::{CacheConfig, View, ZIPF_MAX, show_zipf};
use super::tabs::{self, CacheVisit};
use super::timeline::film;
use super::{cold_start, policies, steps, strings};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{Page, unfinished, use_first_picture, use_frame};
use crate::lab_kit::service_inputs;
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::{use_played, use_story};
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::platform::jobs::{self, use_work};
use crate::ui::lazy::{later, use_later};
use crate::ui::slider::{Slider, slider};
use crate::ui::widgets::{button, nothing, once_running, status};
use crate::viz::playback::{Playhead, use_playhead};
use crate::viz::strings::{PAUSE, PLAY, PLAYHEAD, TIMELINE};
use crate::viz::verdicts::{Standing, VerdictLine, folded_verdicts};

/// UI strings of the progress bar.
pub const WORK: jobs::Words =
    jobs::Words { doing: strings::WORKING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };
/// Number of requests in the preliminary policy comparison, small enough to keep sliders responsive.
const N_QUICK: u32 = 60_000;
/// Step of the Zipf slider, in hundredths.
const ZIPF_STEP: u16 = 10;
/// Id of the tab with the size sweep. The sweep is expensive, so it only runs once the tab is opened.
pub const SIZES_DRAWER: &str = "drawer-sizes";

type Caches = Session<CacheConfig>;

later! { static DRAWERS: CacheVisit = cache_below::cache_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn CacheLab() -> Html {
    let session = use_session::<CacheConfig>();
    let config = &session.config;
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let is_counted = config.view == View::Rules;
    let quick = use_work(config.scenario(), || is_counted.then(|| working(config, N_QUICK)));
    let work = use_work(config.scenario(), || Some(working(config, N_REQUESTS)));
    let is_sized = frame.has_open(SIZES_DRAWER);
    let sized = use_work((config.workload(), config.rule, is_sized), || is_sized.then(|| sizing(config)));
    let films = use_memo((), |()| [film()]);
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at| session.note(move |config| config.at = at))
    };
    let playhead = use_playhead(&*films, config.at, &on_rest);
    let story = use_story(&session);
    let playhead = use_played(&story, &session, playhead);
    let is_quicker = !work.is_settled && quick.is_settled && is_counted;
    let output = if is_quicker { quick.output } else { work.output.clone() };
    let first = use_first_picture();
    let story = story.view(&session, Some(&playhead), frame.opening(CHALLENGES_DRAWER));
    let page = Page { class: "cache", names: [strings::STAGE, strings::BESIDE], story, ..Page::default() };
    let Some(done) = output else {
        return frame.view(&session, Page { stage: unfinished(first, jobs::bar(&work.progress, &WORK)), ..page });
    };
    // Render with the configuration of the available run, but highlight the currently selected policy.
    let shown = CacheConfig { rule: config.rule, ..done.config.clone() };
    let drawn = picture(&shown, &done.run, playhead.at, frame.room.is_narrow, playhead.is_playing);
    let visit = CacheVisit {
        session: session.clone(),
        shown: shown.clone(),
        done: done.clone(),
        is_settled: work.is_settled,
        sized: sized.output,
        sizing: sized.progress,
        frame: frame.clone(),
    };
    let stage = html! {
        <>
            <div class="squared">{ drawn }</div>
            { if config.view == View::Morning { timeline(&playhead) } else { nothing() } }
            { jobs::bar(&work.progress, &WORK) }
        </>
    };
    let result =
        if is_counted && !work.is_settled { status(strings::SO_FAR) } else { outcome(&shown, &done, &playhead) };
    let controls = html! { <>{ once_running(|| chosen(&session)) }{ result }</> };
    let page = Page {
        fingerprint: Some(&|| done.run.fingerprint()),
        is_behind: !work.is_settled,
        stage,
        controls,
        below: drawers.of(&visit),
        ..page
    };
    frame.view(&session, page)
}

/// Renders the visualisation of a run.
pub fn picture(config: &CacheConfig, run: &CacheRun, at: Tick, is_narrow: bool, is_playing: bool) -> Html {
    match run {
        CacheRun::Morning(run) => cold_start::picture(config, run, at, is_narrow, is_playing),
        CacheRun::Rules(counted) => policies::picture(counted, config.rule, is_narrow),
        CacheRun::Steps(all) => {
            let asked = all.get(config.rule as usize).map_or(&[][..], Vec::as_slice);
            steps::picture(&config.requests().0, config.rule, asked, is_narrow)
        }
    }
}

/// Renders the play button and the time slider.
fn timeline(playhead: &Playhead) -> Html {
    let on_toggle = {
        let playhead = playhead.clone();
        Callback::from(move |_| playhead.toggle())
    };
    let oninput = {
        let playhead = playhead.clone();
        Callback::from(move |event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            if let Ok(second) = slider.value().parse::<u64>() {
                playhead.scrub(Tick(second * Tick::SECOND.0));
            }
        })
    };
    let second = |at: Tick| (at.0 / Tick::SECOND.0).to_string();
    let name = if playhead.is_playing { PAUSE } else { PLAY };
    html! {
        <div class="timeline" role="group" aria-label={TIMELINE}>
            { button(name, on_toggle) }
            <input type="range" min="0" max={second(playhead.end)} value={second(playhead.at)} {oninput}
                aria-label={PLAYHEAD} aria-valuetext={strings::seconds(playhead.at)} />
            <output>{ strings::seconds(playhead.at) }</output>
        </div>
    }
}

/// Renders the main controls of the current view.
fn chosen(session: &Caches) -> Html {
    let keys: &[&str] = match session.config.view {
        View::Morning => &["show", "room", "queue", "each", "late"],
        View::Rules => &["show", "room", "asks", "rule"],
        View::Steps => &["show", "rule", "places", "typed"],
    };
    match session.config.view {
        View::Morning => service_inputs::chosen(session, keys),
        _ => html! { <div class="fields">{ for keys.iter().map(|key| field(session, key)) }</div> },
    }
}

/// Renders the Zipf slider, which needs its own control because it counts steps while the URL holds a decimal.
pub fn zipf(session: &Caches) -> Html {
    let zipf = session.config.zipf;
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(number, is_gesture): (i32, bool)| {
            session.change(is_gesture, move |config| {
                config.set_workload(|config| config.zipf = number as u16 * ZIPF_STEP);
            });
        })
    };
    let (value, shown) = ((zipf / ZIPF_STEP).to_string(), show_zipf(&zipf));
    let max = (ZIPF_MAX / ZIPF_STEP).into();
    slider(Slider { id: "zipf", label: strings::ZIPF, min: 0, max, value, shown }, &session.drag, on_slide)
}

/// Renders the outcome: collapsible verdicts for the cold start, otherwise a sentence.
fn outcome(config: &CacheConfig, done: &Rc<Done>, playhead: &Playhead) -> Html {
    let run = match &done.run {
        CacheRun::Morning(run) => run,
        CacheRun::Rules(counted) => return status(strings::least(counted, config.rule)),
        CacheRun::Steps(all) => return status(strings::best_of(config.rule, all)),
    };
    if playhead.at.0 < u64::from(EMPTIED_S) * Tick::SECOND.0 {
        return status(strings::spared(config, run));
    }
    let trouble = trouble(run);
    let line = |name: &str, is_kept: bool, sentence: String| VerdictLine {
        name: name.to_owned(),
        standing: if is_kept { Standing::Kept } else { Standing::Broken },
        sentence,
        show_at: trouble.filter(|_| !is_kept).map(|(first, _)| Tick(u64::from(first + 1) * Tick::SECOND.0)),
    };
    let lines = [
        line(strings::ANSWERED, trouble.is_none(), strings::answered(run)),
        line(strings::RECOVERS, trouble.is_none_or(|(_, end)| end.is_some()), strings::recovers(run)),
        line(strings::WARM, run.warm_ppm >= 500_000, strings::spared(config, run)),
    ];
    folded_verdicts(&lines, playhead)
}
