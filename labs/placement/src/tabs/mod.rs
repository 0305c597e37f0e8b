//! The lab's tabs, which are lazy-loaded after the visualisation.

pub mod example_panels;
pub mod key_import;
mod panels;
pub mod routing;
mod strategies;

use faultline_lab_kit::controls::advanced::advanced_with;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::frame::tabs::{TabSet, dynamic_section, section, side_section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::sections::side_topic::SideTopic;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::jobs::Offload;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::widgets::{client_only, dynamic_text};
use yew::prelude::*;

use self::key_import::import_panel;
use self::panels::{details, fan_out, hot_keys};
use self::routing::ROUTING;
use self::strategies::strategies;
use super::picture::example;
use super::run::challenge::measures;
use super::run::{Measure, PlacementResult, sizing_rows, task};
use super::settings::Source;
use super::strings;
use super::view::PlacementState;
use super::view::controls::{more, size};

/// Input of the lab's tabs.
#[derive(Clone)]
pub struct PlacementTabProps {
    pub state: PlacementState,
    /// The measure shown in the visualisation.
    pub measure: Measure,
    pub layout: LabLayout,
    /// Whether the run belongs to the current settings.
    pub is_settled: bool,
    /// Handle for running the placement job in Web Workers. It is used here, to keep the worker code out of the lab's
    /// first chunk.
    pub offload: Offload<PlacementResult>,
}

const SIZING: SideTopic = SideTopic { part: "sizing", title: strings::SIZING, keys: &["gb", "mbs", "overhead"] };

static TABS: TabSet<PlacementTabProps> = TabSet {
    sections: &[
        side_section("Routing", |props| ROUTING.is_revealed(&props.state.session), routing_tab),
        side_section("Shard sizes", |props| SIZING.is_revealed(&props.state.session), sizing_tab),
        section(Tab::Theory, MAIN_IDEA, |props| example_panels::main_idea(props.layout.viewport.is_narrow)),
        dynamic_section(Tab::Theory, strings::STRATEGIES, strategies),
        section(Tab::Run, "Load per server", |props: &PlacementTabProps| details_tab(&props.state))
            .only_if(|props| !props.state.config().example.is_shown),
        section(Tab::Settings, "Large runs", |props| settings_tab(&props.state)),
        section(Tab::Settings, "Advanced, with your own keys", |props| {
            advanced_with(
                &props.state.session,
                || html! { <Lockable setting="own"><div data-setting="own">{ import_panel(&props.state) }</div></Lockable> },
            )
        }),
    ],
    condition: |PlacementTabProps { state, .. }, name, value| {
        measures().evaluate(name, value, state.config(), &state.run)
    },
    vocabulary: || measures().vocabulary,
    report: |PlacementTabProps { state, .. }| match state.config().example {
        config if config.is_shown => example::strings::report(&config),
        _ => strings::report(state.config(), &state.run),
    },
};

/// Renders the tabs.
pub fn render_tabs(props: &PlacementTabProps) -> Html {
    let config = props.state.config();
    // Imported keys stay on the main thread, since they would have to be copied for every change.
    if config.source != Source::Imported {
        props.offload.single(task(config));
    }
    let memo_key = MemoKey::new((props.state.session.memo_key(), Identity::of(&props.state.run), props.is_settled));
    props.layout.render_tabs(props, &TABS, &memo_key, |props| {
        props.state.config().to_permalink_query(&props.state.fingerprint())
    })
}

fn details_tab(state: &PlacementState) -> Html {
    html! { <div class="panels">{ details(state) }{ fan_out(state) }{ hot_keys(state) }</div> }
}

fn settings_tab(state: &PlacementState) -> Html {
    client_only(|| html! { <div class="panels">{ size(&state.session) }{ more(&state.session) }</div> })
}

fn routing_tab(PlacementTabProps { state, layout, .. }: &PlacementTabProps) -> Html {
    ROUTING.view(&state.session, routing::figure(state.config(), layout.viewport.is_narrow))
}

/// Renders the report's lines about shard sizes.
fn sizing_tab(PlacementTabProps { state, .. }: &PlacementTabProps) -> Html {
    let rows = sizing_rows(state.config());
    let lines = rows.iter().map(|row| html! { <li>{ dynamic_text(strings::sizing_line(row)) }</li> });
    SIZING.view(&state.session, html! { <ul>{ for lines }</ul> })
}
