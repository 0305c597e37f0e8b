//! The buttons beside the picture. Each restarts all three designs from the same state, with one fault.

use yew::prelude::*;

use super::settings::{Clients, FamiliesConfig};
use super::strings;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::live_params::initial_config;
use crate::platform::query::encode_query;
use crate::ui::widgets::dynamic_text;

/// Each scene's name and its query. The faults come just before the second round of requests.
const SCENES: [(&str, &str); 4] = [
    ("No fault", "clients=turns&do="),
    ("Crash Ana’s server", "clients=turns&do=195 crash r0"),
    ("Partition", "clients=turns&do=195 partition r0 | r1 r2"),
    ("Two writers at once", "clients=together&do="),
];

/// Renders the scene buttons, and how each design is configured.
pub fn scenes(session: &Session<FamiliesConfig>) -> Html {
    let config = &session.config;
    let button = |(name, query): (&'static str, &str)| {
        let scene = FamiliesConfig::from_query(&encode_query(query)).0;
        let is_current = config.clients == scene.clients && config.scenario.steps == scene.scenario.steps;
        let (session, mut next) = (session.clone(), initial_config::<FamiliesConfig>());
        // A live run keeps its settings. Those of other runs have other timings.
        if config.scenario.live.until.is_some() && config.clients != Clients::Fixed {
            next = FamiliesConfig { scenario: next.scenario, ..config.clone() };
        }
        (next.clients, next.scenario.steps) = (scene.clients, scene.scenario.steps);
        let onclick = Callback::from(move |_| session.restart(next.clone()));
        html! { <button type="button" aria-pressed={is_current.to_string()} {onclick}>{ name }</button> }
    };
    let design =
        |(name, text): (&'static str, String)| html! { <li><b>{ name }{ ": " }</b>{ dynamic_text(text) }</li> };
    html! {
        <>
            <div class="scenes deeds" role="group" aria-label="Fault">{ for SCENES.map(button) }</div>
            <ul class="designs">{ for strings::designs(config).map(design) }</ul>
        </>
    }
}
