//! Page component of the alerting lab: the timeline, with the story and main controls beside it and the tabs.

use std::rc::Rc;

use faultline_lab_kit::layout::use_layout;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::use_session;
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::run_pages::timeline_page::{TimelinePageSpec, TimelineSlots, use_timeline_page};
use faultline_model::topics::alerting::AlertOutcome;
use faultline_platform::content::ViewOption;
use faultline_ui::lazy::RenderFn;
use faultline_ui::viewport::Viewport;
use faultline_viz::playback::trace_index::TraceIndex;
use yew::prelude::*;

use super::caption::{caption, working};
use super::curve_editor::CurveEditor;
use super::run::{AlertMetrics, metrics, outcome, trace_index};
use super::settings::{AT, AlarmConfig};
use super::svg::AlertRenderer;
use super::tabs::{self, AlarmRun, AlarmTabProps};
use super::view_model::AlarmLayout;

const PAGE_SPEC: TimelinePageSpec<AlarmConfig> =
    TimelinePageSpec { class: "simulated alarm", at: AT, sidebar_keys: &["errors", "short", "load"] };

lazy_rest! { static REST: RenderFn<AlarmTabProps> = alarm_rest(tabs::render_tabs); }

/// A run with everything derived from it for rendering.
struct PreparedRun {
    outcome: Rc<AlertOutcome>,
    metrics: Rc<AlertMetrics>,
    trace_index: Rc<TraceIndex>,
    renderer: AlertRenderer,
}

/// The lab's root component.
#[component]
pub fn AlarmLab() -> Html {
    let session = use_session::<AlarmConfig>();
    let layout = use_layout(&session);
    let prepared = use_memo((session.config.run.clone(), layout.viewport.is_narrow), |(run, is_narrow)| {
        let outcome = outcome(run);
        let metrics = metrics(run, &outcome);
        let renderer = AlertRenderer::new(run, &outcome, &metrics, *is_narrow);
        PreparedRun { trace_index: trace_index(run, &outcome), metrics: Rc::new(metrics), renderer, outcome }
    });
    let rest = use_rest(&REST, &layout);
    let timeline = Rc::new(vec![prepared.trace_index.clone()]);
    let page = use_timeline_page(&session, layout, &prepared.trace_index, timeline, &PAGE_SPEC);

    let playhead = &page.playhead;
    let is_predicting = session.mode().is_asking_alone();
    let can_draw = !session.is_fixed("errors") && !session.access.locks("errors");
    let editor =
        |layout: &'static AlarmLayout| html! { if can_draw { <CurveEditor session={session.clone()} {layout} /> } };
    let visualisation = prepared.renderer.render(playhead.at, Some(playhead), is_predicting, editor);

    let caption = caption(&session.config.run, &prepared.outcome, &prepared.metrics, playhead.at);
    let working = if session.mode().has_view(ViewOption::NoWorking) { None } else { working(&session.config.run) };
    let run = AlarmRun { session, outcome: prepared.outcome.clone(), metrics: prepared.metrics.clone() };
    let props = AlarmTabProps { run, page: page.clone() };
    let slots = TimelineSlots {
        visualisation,
        caption,
        progress_bar: Html::default(),
        is_settled: true,
        working,
        tabs: rest.render(&props),
    };
    page.view(&props.run.session, &PAGE_SPEC, slots)
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &AlarmConfig, viewport: Viewport) -> Html {
    let outcome = outcome(&config.run);
    let metrics = metrics(&config.run, &outcome);
    let renderer = AlertRenderer::new(&config.run, &outcome, &metrics, viewport.is_narrow);
    let playhead = None;
    let is_predicting = false;
    let no_overlay = |_| Html::default();
    renderer.render(config.initial_time(), playhead, is_predicting, no_overlay)
}
