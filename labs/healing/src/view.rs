//! Page component of the self-healing lab: the timeline, with the story and main controls beside it and the tabs.

use std::rc::Rc;

use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::layout::use_layout;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::run_pages::timeline_page::{TimelinePageSpec, TimelineSlots, use_timeline_page};
use faultline_model::topics::kubernetes::Incident;
use faultline_platform::{browser, embed};
use faultline_ui::lazy::RenderFn;
use faultline_ui::viewport::Viewport;
use faultline_viz::playback::Playhead;
use faultline_viz::playback::trace_index::TraceIndex;
use yew::prelude::*;

use super::picture::caption::{caption, working};
use super::picture::pace::{Pace, use_running_timers};
use super::picture::{Interaction, Picture};
use super::run::Run;
use super::settings::presses::{PRESSES_MAX, PressLimit};
use super::settings::{AT, HealingConfig};
use super::tabs::{self, HealingRun, HealingTabProps};

static PAGE_SPEC: TimelinePageSpec<HealingConfig> =
    TimelinePageSpec { class: "simulated healing", at: AT, sidebar_keys: &["busy", "trouble"] };

lazy_rest! { static REST: RenderFn<HealingTabProps> = healing_rest(tabs::render_tabs); }

/// A run with everything derived from it for rendering.
struct PreparedRun {
    run: Rc<Run>,
    trace_index: Rc<TraceIndex>,
    pace: Rc<Pace>,
    picture: Picture,
}

impl PreparedRun {
    fn new(config: &HealingConfig, is_narrow: bool) -> PreparedRun {
        let run = Run::cached(config);
        let trace_index = run.trace_index();
        let pace = Rc::new(Pace::new(&run, trace_index.clone()));
        PreparedRun { picture: Picture::new(run.clone(), is_narrow), run, trace_index, pace }
    }
}

/// The lab's root component.
#[component]
pub fn HealingLab() -> Html {
    let session = use_session::<HealingConfig>();
    let layout = use_layout(&session);
    let config = &session.config;
    // The parts of the configuration that the run depends on, and the layout.
    let memo_key = (config.run, config.script.clone(), layout.viewport.is_narrow);
    let prepared = use_memo(memo_key, |(.., is_narrow)| PreparedRun::new(config, *is_narrow));
    let rest = use_rest(&REST, &layout);
    let page = use_timeline_page(&session, layout, &prepared.trace_index, prepared.pace.clone(), &PAGE_SPEC);
    let playhead = &page.playhead;
    use_running_timers(playhead);

    let mut caption = caption(&prepared.run, playhead.at);
    let mut interaction = interaction(&session, playhead);
    if interaction.presses.are_offered()
        && let Some(limit) = config.press_limit(playhead.at)
    {
        caption = format!("{caption} {}", press_limit(limit));
        interaction.presses = Presses::default();
    }

    let run = HealingRun { session: session.clone(), finished: prepared.run.clone() };
    let slots = TimelineSlots {
        visualisation: prepared.picture.render(playhead.at, &interaction),
        caption,
        progress_bar: Html::default(),
        is_settled: true,
        working: working(&prepared.run),
        tabs: rest.render(&HealingTabProps { run, page: page.clone() }),
    };
    let spec = TimelinePageSpec { sidebar_keys: sidebar_keys(config.incident()), at: AT, ..PAGE_SPEC };
    page.view(&session, &spec, slots)
}

fn press_limit(limit: PressLimit) -> String {
    match limit {
        PressLimit::Count => format!("A run holds at most {PRESSES_MAX} presses. Undo one to make another."),
        PressLimit::Length => "A run lasts at most an hour. Go back in time to press a pod or a node.".to_owned(),
    }
}

fn interaction(session: &Session<HealingConfig>, playhead: &Playhead) -> Interaction {
    // An embed's goal is about the settings. Switching the failed node back on must not reach it.
    let presses = if embed::goal_text().is_some() { Presses::default() } else { Presses::new(session, Some(playhead)) };
    Interaction {
        presses,
        offers_scaling: !session.mode().is_scripted() && !session.access.locks("pods"),
        is_motion_reduced: browser::IS_BROWSER && browser::prefers_reduced_motion(),
        is_playing: playhead.is_playing,
    }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &HealingConfig, viewport: Viewport) -> Html {
    Picture::new(Run::cached(config), viewport.is_narrow).render(config.initial_time(), &Interaction::default())
}

/// Returns the settings beside the picture, which end with the remedies for the incident.
pub fn sidebar_keys(incident: Option<Incident>) -> &'static [&'static str] {
    match incident {
        None => &["busy", "trouble", "ready"],
        Some(Incident::NodeFailure) => &["busy", "trouble", "grace", "tolerate"],
        Some(Incident::Load) => &["busy", "trouble", "scale"],
        Some(Incident::Update) => &["busy", "trouble", "ready", "missing"],
        Some(Incident::Database) => &["busy", "trouble", "asks"],
        Some(Incident::Bug) => &["busy", "trouble"],
    }
}
