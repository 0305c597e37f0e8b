//! The Advanced group at the end of a lab's Settings tab. Each row's [`Prominence`] decides what it holds.

use faultline_ui::widgets::client_only;
use yew::prelude::*;

use super::advanced_field;
use crate::page_state::session::Session;
use crate::settings::setting::{Config, Prominence, Setting};

pub const ADVANCED: &str = "Advanced";

/// Renders the group. It is closed, unless one of its settings has been revealed.
pub fn advanced<C: Config>(session: &Session<C>) -> Html {
    advanced_with(session, Html::default)
}

/// Like [`advanced`], with the lab's own `panels` after the controls.
pub fn advanced_with<C: Config>(session: &Session<C>, panels: impl FnOnce() -> Html) -> Html {
    let is_inside = |row: &&Setting<C>| !matches!(row.prominence, Prominence::Shown | Prominence::InOptionalSection);
    let open = C::SETTINGS.iter().filter(is_inside).any(|row| session.reveals(row.key));
    let field = |(key, part): (&'static str, &'static str)| {
        html! { <div {key} class={part} hidden={session.is_brought(key)}>{ advanced_field(session, key) }</div> }
    };
    client_only(|| {
        html! {
            <details class="fold advanced-settings" {open}>
                <summary>{ ADVANCED }</summary>
                <div class="fields">{ for rows(session).map(field) }</div>
                { panels() }
            </details>
        }
    })
}

/// Returns whether the group has any control, for a lab in which only links put one there.
pub fn has_advanced<C: Config>(session: &Session<C>) -> bool {
    rows(session).next().is_some()
}

/// Returns the key and the `hide=` name of each control in the group.
fn rows<C: Config>(session: &Session<C>) -> impl Iterator<Item = (&'static str, &'static str)> {
    C::SETTINGS.iter().filter_map(|row| match row.prominence {
        Prominence::Advanced { part } => Some((row.key, part)),
        Prominence::LinkOnly { part } if session.reveals(row.key) => Some((row.key, part)),
        _ => None,
    })
}
