//! What Play adds to the controls: the choice of what a quorum counts, examples, three panels and the two rules.
//!
//! It loads with the tabs.

mod bar;
mod minimal_sets;
mod pairs;
mod rules;
pub mod scenes;
mod working;

use yew::prelude::*;

use super::controls::rerunning;
use super::counting::Counting;
use super::settings::{OpenPanel, QuorumConfig};
use super::strings::panel_name;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::icon::{self, icon};
use crate::ui::term::with_terms;
use crate::ui::widgets::placeholder;

type QuorumSession = Session<QuorumConfig>;

/// Renders the fields of the sets. `data-key` lets an embed's lock on W or R disable them.
fn sets_editor(session: &QuorumSession) -> Html {
    let side = |(size, sets): (&'static str, &str)| html! { <div data-key={size}>{ field(session, sets) }</div> };
    html! { <div class="fields quorum-notation">{ for [("w", "writes"), ("r", "reads")].map(side) }</div> }
}

/// Renders what goes above the sliders, and what goes below them.
pub fn around_sizes(session: &QuorumSession) -> [Html; 2] {
    let (config, example) = (&session.config, bar::current_example(&session.config));
    let editor = match config.counting {
        Counting::Replicas => placeholder(),
        Counting::Votes(_) => fields(&rerunning(session), "quorum-notation", &["votes"]),
        Counting::Sets(_) => sets_editor(&rerunning(session)),
    };
    let content = match config.open_panel {
        OpenPanel::None => example.map(|example| html! { <p class="say">{ with_terms(example.prompt) }</p> }),
        OpenPanel::Pairs => Some(pairs::panel(session)),
        OpenPanel::MinimalSets => Some(minimal_sets::panel(session)),
        OpenPanel::Availability => Some(working::panel(session)),
    };
    let is_open = config.open_panel != OpenPanel::None;
    let name = if is_open { panel_name(config.open_panel) } else { "Example" };
    let panel = content.map(|content| {
        html! { <section key={name} class={classes!("quorum-panel", is_open.then_some("open"))} aria-label={name}>{ content }</section> }
    });
    let above = html! {
        <>
            { bar::bar(session, example) }
            { openers(session) }
            <div class="quorum-extras">{ for panel }</div>
            { editor }
        </>
    };
    // A drag can pass through the common examples, and a further rule would then move the slider.
    let asks_about_writes = example.is_some() && 2 * config.w <= config.n;
    let is_advanced = is_open || asks_about_writes || !config.counts_replicas() || config.ben_writes;
    [above, rules::rules(session, is_advanced)]
}

/// Renders a button for each panel. At most one is open.
fn openers(session: &QuorumSession) -> Html {
    let opener = |panel: OpenPanel| {
        let (session, is_open) = (session.clone(), session.config.open_panel == panel);
        let next = if is_open { OpenPanel::None } else { panel };
        let onclick = Callback::from(move |_| session.update_view_state(move |config| config.open_panel = next));
        html! {
            <button type="button" aria-expanded={is_open.to_string()} {onclick}>
                { panel_name(panel) }{ icon(if is_open { icon::UP } else { icon::DOWN }) }
            </button>
        }
    };
    let all = [OpenPanel::Pairs, OpenPanel::MinimalSets, OpenPanel::Availability];
    html! { <div class="quorum-openers" role="group" aria-label="Analysis">{ for all.map(opener) }</div> }
}
