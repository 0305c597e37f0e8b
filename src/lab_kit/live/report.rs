//! Non-interactive output of a live run: a text report and a static rendering.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::lab::LiveLab;
use super::run_cache::user_actions;
use crate::content::strip_terms;
use crate::lab_kit::descriptor::{Report, StaticViewProps};
use crate::lab_kit::sim::live_params::{config_at, phases};
use crate::viz::cluster::actions::{UserAction, UserActionKind, describe_action};
use crate::viz::cluster::canvas::Canvas;
use crate::viz::cluster::view_model::{ClientResult, ClusterRun, LiveViewModel, NEVER};

/// Returns the report of the live run in `query`, or `None` if the query is not in live mode.
pub fn live_report<C: LiveLab>(query: &str) -> Option<Report> {
    let (config, warnings) = C::from_query(query);
    let until = config.scenario().live.until?;
    let model = C::simulate(&phases(&config), until);
    let text = report_text(&config, &model, &user_actions(&config), until);
    Some(Report { text, fingerprint: super::fingerprint(&config), warnings })
}

/// Renders one instant of a live run, or returns `None` if the query is not in live mode.
pub fn render_static<C: LiveLab>(props: &StaticViewProps) -> Option<Html> {
    let config = C::from_query(&props.query).0;
    let scenario = config.scenario();
    let (until, is_narrow) = (scenario.live.until?, props.viewport.is_narrow);
    let at = scenario.at.unwrap_or(until).min(until);
    let model = C::simulate(&phases(&config), until);
    let current = config_at(&config, at);
    let layouts = (0..model.panels.len()).map(|panel| Rc::new(current.layout(&model, panel, at, is_narrow))).collect();
    let run = ClusterRun { model: Rc::new(model), actions: Rc::new(user_actions(&config)), stale_from: NEVER };
    let canvas = Canvas { run, layouts, label: config.strings().label, overlay: C::overlay, input: None };
    Some(html! { <>{ for (0..canvas.layouts.len()).map(|panel| canvas.svg(panel, at)) }</> })
}

/// Formats the run up to `now` as text: the client results by row, then the user actions.
pub fn report_text<C: LiveLab>(config: &C, model: &LiveViewModel, actions: &[UserAction], now: Tick) -> String {
    let mut text = format!("Live run, up to {}\n", now.compact());
    for (row, name) in (0_u8..).zip(config.strings().rows) {
        let results = model.results[..model.n_results(now)].iter().enumerate().filter(|(_, result)| result.row == row);
        let sentence = |(nth, result): (usize, &ClientResult)| match strip_terms(&model.explain_at(nth, now))
            .replace('\u{a0}', " ")
        {
            explanation if explanation.starts_with(result.caption_at(now)) => explanation,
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
    text
}
