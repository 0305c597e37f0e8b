//! Non-interactive output of a live run: a text report and a static rendering.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_ui::viewport::Viewport;
use faultline_viz::cluster::actions::{UserAction, UserActionKind, describe_action};
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::cluster::instant::RunKind;
use faultline_viz::cluster::view_model::{ClientResult, ClusterRun, NEVER, RunViewModel};
use yew::prelude::*;

use crate::cluster::ClusterLab;
use crate::cluster::finite::FiniteRun;
use crate::descriptor::RunSummary;
use crate::scenario::actions::user_actions;
use crate::scenario::live_params::{config_at, phases};

/// Runs a live run up to its end time, or returns `None` if the configuration is not in live mode.
pub fn live_summary<C: ClusterLab>(config: &C) -> Option<RunSummary> {
    Some(RunSummary { text: live_report(config)?, fingerprint: crate::cluster::fingerprint(config) })
}

/// Returns only the text of [`live_summary`].
pub fn live_report<C: ClusterLab>(config: &C) -> Option<String> {
    let until = config.scenario().live.until?;
    Some(report_text(config, &C::simulate(&phases(config), until), &user_actions(config), until))
}

/// Renders one instant of a live run, or of the finite scenario that `finite` runs.
pub fn static_picture<C: ClusterLab>(config: &C, viewport: Viewport, finite: fn(&C, bool) -> FiniteRun) -> Html {
    let scenario = config.scenario();
    let is_narrow = viewport.is_narrow;
    let Some(until) = scenario.live.until else {
        let run = finite(config, is_narrow);
        let canvas = run.canvas(C::overlay);
        let at = config.initial_playhead(run.timeline.end());
        return canvas.static_view(at, config.describe(&canvas, at));
    };
    let at = scenario.at.unwrap_or(until).min(until);
    let model = C::simulate(&phases(config), until);
    let current = config_at(config, at);
    let layouts = (0..model.panels.len()).map(|panel| Rc::new(current.layout(&model, panel, at, is_narrow))).collect();
    let kind = RunKind::Live { time_scale: config.strings().time_scale };
    let run = ClusterRun { model: Rc::new(model), actions: Rc::new(user_actions(config)), stale_from: NEVER, kind };
    let canvas = Canvas::new(run, layouts, config.strings().label, C::overlay);
    let description = current.describe(&canvas, at);
    match canvas.layouts.len() {
        1 => canvas.image(0, at, description),
        _ => canvas.static_view(at, description),
    }
}

/// Formats the run up to `now` as text: the client results by row, then the user actions.
fn report_text<C: ClusterLab>(config: &C, model: &RunViewModel, actions: &[UserAction], now: Tick) -> String {
    let mut text = format!("Live run, up to {}\n", now.compact());
    for (row, name) in (0_u8..).zip(config.strings().rows) {
        let name = C::RELEASED_ROW_NAMES.iter().find(|(shown, _)| shown == name).map_or(name, |(_, released)| released);
        let results = model.results[..model.n_results(now)].iter().enumerate().filter(|(_, result)| result.row == row);
        let sentence = |(nth, result): (usize, &ClientResult)| match strip_terms(&model.explain_at(nth, now))
            .replace('\u{a0}', " ")
        {
            explanation if explanation.starts_with(&result.caption_at(now)) => explanation,
            explanation => format!("{}. {explanation}", result.caption_at(now)),
        };
        let sentences: Vec<String> = results.map(sentence).collect();
        if !sentences.is_empty() {
            text.push_str(&format!("{name}:\n  {}\n", sentences.join("\n  ")));
        }
    }
    for entry in actions.iter().filter(|entry| entry.at <= now) {
        let sentence = match &entry.kind {
            UserActionKind::Step(action) => describe_action(action),
            UserActionKind::Set(key, value) => C::describe_change(key, value).0,
        };
        text.push_str(&format!("{}: {sentence}\n", entry.at.compact()));
    }
    text + &config.report_details(model, now)
}
