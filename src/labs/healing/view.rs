//! Page component of the self-healing lab: the timeline, with the story and main controls beside it and the tabs.

use std::rc::Rc;

use faultline_model::kubernetes::Incident;
use faultline_model::kubernetes::KubernetesOutcome;
use yew::prelude::*;

use super::caption::{caption, working};
use super::run::{outcome, trace_index};
use super::settings::{AT, HealingConfig};
use super::svg::HealingRenderer;
use super::tabs::{self, HealingRun, HealingTabProps};
use crate::lab_kit::frame::layout::use_layout;
use crate::lab_kit::page_state::session::use_session;
use crate::lab_kit::run_pages::timeline_page::{TimelinePageSpec, TimelineSlots, use_timeline_page};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::viz::playback::trace_index::TraceIndex;

static PAGE_SPEC: TimelinePageSpec<HealingConfig> =
    TimelinePageSpec { class: "simulated healing", at: AT, sidebar_keys: &["busy", "trouble"] };

lazy_view! { static LAZY_TABS: HealingTabProps = healing_tabs::healing_tabs(tabs::render_tabs); }

/// A run with everything derived from it for rendering.
struct PreparedRun {
    outcome: Rc<KubernetesOutcome>,
    trace_index: Rc<TraceIndex>,
    renderer: HealingRenderer,
}

/// The lab's root component.
#[component]
pub fn HealingLab() -> Html {
    let session = use_session::<HealingConfig>();
    let layout = use_layout(&session);
    let prepared = use_memo((session.config.run, layout.viewport.is_narrow), |(run, is_narrow)| {
        let outcome = outcome(run);
        PreparedRun {
            trace_index: trace_index(run, &outcome),
            renderer: HealingRenderer::new(run, &outcome, *is_narrow),
            outcome,
        }
    });
    let tabs = use_lazy_idle(&LAZY_TABS);
    let page = use_timeline_page(&session, layout, &prepared.trace_index, &PAGE_SPEC);
    let outcome = prepared.outcome.clone();
    let caption = caption(&session.config.run, &outcome, page.playhead.at);
    let working = working(&session.config.run, &outcome);
    let props = HealingTabProps { run: HealingRun { session, outcome }, page: page.clone() };
    let playhead = &page.playhead;
    let slots = TimelineSlots {
        visualisation: prepared.renderer.render(playhead.at, Some(playhead)),
        caption,
        progress_bar: Html::default(),
        is_settled: true,
        working,
        tabs: tabs.render(&props),
    };
    let spec =
        TimelinePageSpec { sidebar_keys: sidebar_keys(props.run.session.config.run.trouble), at: AT, ..PAGE_SPEC };
    page.view(&props.run.session, &spec, slots)
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &HealingConfig, viewport: Viewport) -> Html {
    HealingRenderer::new(&config.run, &outcome(&config.run), viewport.is_narrow).render(config.initial_time(), None)
}

/// Returns the settings beside the picture, which end with the remedies for the incident.
pub fn sidebar_keys(incident: Incident) -> &'static [&'static str] {
    match incident {
        Incident::Silent => &["busy", "trouble", "grace", "tolerate"],
        Incident::Load => &["busy", "trouble", "scale"],
        Incident::Update => &["busy", "trouble", "ready", "missing"],
        Incident::Database => &["busy", "trouble", "asks"],
        Incident::Bug => &["busy", "trouble"],
    }
}
