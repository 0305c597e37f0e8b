//! Non-interactive output of a live run: a text report and a static rendering.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::actions::{UserAction, UserActionKind, describe_action, user_actions};
use super::draw;
use super::lab::LiveLab;
use super::run_cache::NEVER;
use super::snapshot::ClusterSnapshot;
use super::view_model::{LiveViewModel, Panel};
use crate::lab_kit::descriptor::{Report, StaticViewProps};
use crate::lab_kit::sim::live_params::{config_at, phases};

/// Returns the report of the live run in `query`, or `None` if the query is not in live mode.
pub fn live_report<C: LiveLab>(query: &str) -> Option<Report> {
    let (config, warnings) = C::from_query(query);
    let until = config.scenario().live.until?;
    let model = C::simulate(&phases(&config), until);
    let text = report_text::<C>(&model, &user_actions(&config), until);
    Some(Report { text, fingerprint: (model.fingerprint)(), warnings })
}

/// Renders one instant of a live run, or returns `None` if the query is not in live mode.
pub fn render_static<C: LiveLab>(props: &StaticViewProps) -> Option<Html> {
    let config = C::from_query(&props.query).0;
    let scenario = config.scenario();
    let (until, is_narrow) = (scenario.live.until?, props.viewport.is_narrow);
    let at = scenario.at.unwrap_or(until).min(until);
    let model = C::simulate(&phases(&config), until);
    let (current, actions) = (config_at(&config, at), user_actions(&config));
    let render_panel = |(index, panel): (usize, &Panel)| {
        let layout = Rc::new(current.layout(&model, index, at, is_narrow));
        let snapshot = ClusterSnapshot::at(panel, &layout, &actions, at, NEVER);
        let (width, height) = layout.size;
        let id = format!("still-{index}");
        html! {
            <svg key={index} class="people-picture" role="img" aria-label={C::STRINGS.label} viewBox={format!("0 0 {width} {height}")}>
                { draw::cluster(panel, &layout, &snapshot, at, &id) }
            </svg>
        }
    };
    Some(html! { <>{ for model.panels.iter().enumerate().map(render_panel) }</> })
}

/// Formats the run up to `now` as text: the client results by row, then the user actions.
pub fn report_text<C: LiveLab>(model: &LiveViewModel, actions: &[UserAction], now: Tick) -> String {
    let mut text = format!("A run that goes on, up to {}\n", now.compact());
    for (row, name) in (0_u8..).zip(C::STRINGS.rows) {
        let results = model.results[..model.n_results(now)].iter().filter(|result| result.row == row);
        let sentences: Vec<&str> = results.map(|result| result.caption.as_str()).collect();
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
