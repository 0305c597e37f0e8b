//! Controls of the rebalancing lab: the partitioning scheme, further settings, and the buttons that change the cluster.

use std::rc::Rc;

use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::controls::switch_field::setting_switch;
use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::partitioning::placement::rebalance::{Change, write_changes};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::{choice_name, parse_integer};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, select, tool_button};
use yew::prelude::*;

use crate::settings::{KINDS, N_KEYS_MAX, RebalancingConfig, SchemeKind, photos};
use crate::strings;

type RebalancingSession = Session<RebalancingConfig>;

/// Renders the controls for the photos: the scheme, the change and the number of virtual nodes.
pub fn photo_controls(session: &RebalancingSession) -> Controls {
    Controls::default()
        .with("scheme", scheme_switch(session))
        .with("do", change_switch(session))
        .with("v", vnodes_slider(session))
}

pub fn scheme_switch(session: &RebalancingSession) -> Html {
    let schemes = photos::SCHEMES.map(|kind| (choice_name(kind, KINDS), strings::scheme_short(kind)));
    setting_switch(session, ["scheme", strings::SCHEME], &schemes, choice_name(session.config.kind, KINDS))
}

pub fn change_switch(session: &RebalancingSession) -> Html {
    let config = &session.config;
    let leaving = if let [Change::Remove(id)] = config.changes[..] { id } else { 1 };
    let changes = [&[][..], &[photos::JOIN], &[Change::Remove(leaving)]].map(write_changes);
    let names = photo_changes(leaving);
    let changes: Vec<(&str, &str)> =
        changes.iter().zip(&names).map(|(value, name)| (value.as_str(), name.as_str())).collect();

    let switch = setting_switch(session, ["do", "Servers"], &changes, &write_changes(&config.changes));
    html! { <div class="deeds">{ switch }</div> }
}

/// Returns the names of the photos' changes: none, E joins, and `leaving` leaves.
fn photo_changes(leaving: u16) -> [String; 3] {
    ["A to D".to_owned(), "E joins".to_owned(), format!("{} leaves", node_label(leaving))]
}

pub fn vnodes_slider(session: &RebalancingSession) -> Html {
    html! { <fieldset disabled={session.config.kind != SchemeKind::Ring}>{ field(session, "v") }</fieldset> }
}

/// Returns the controls for generated keys: the scheme, its parameter, the changes and the first number of nodes.
pub fn settings(session: &RebalancingSession) -> Controls {
    Controls::default()
        .fields(session, &["scheme"])
        .with("v per shards split", scheme_parameter(session))
        .with("do", action_menu(session))
        .fields(session, &["n"])
}

/// Renders the selected scheme's own parameter, or a placeholder note if it has none.
fn scheme_parameter(session: &RebalancingSession) -> Html {
    match session.config.kind {
        SchemeKind::Ring => field(session, "v"),
        SchemeKind::PerNode => field(session, "per"),
        SchemeKind::Fixed => field(session, "shards"),
        SchemeKind::Dynamic => field(session, "split"),
        kind @ (SchemeKind::ModN | SchemeKind::Rendezvous | SchemeKind::Jump) => {
            html! { <p class="hint">{ no_setting(kind) }</p> }
        }
    }
}

/// Explains why a scheme has no parameter.
fn no_setting(kind: SchemeKind) -> &'static str {
    match kind {
        SchemeKind::ModN => "The remainder of hash ÷ N picks the server.",
        SchemeKind::Rendezvous => "Each server gets a score for the key, and the highest score wins.",
        _ => "The hash gives the server’s number, so only the last server can leave.",
    }
}

const PHOTOS_HINT: &str = "The photos’ hashes and the ring positions were chosen for this example. \
    Generated keys have real hashes and random positions, on up to 1,000 servers and under seven schemes.";

/// Renders the remaining settings: the keys, the changes, data volume, bandwidth and node weights.
pub fn more(session: &RebalancingSession) -> Html {
    if session.config.has_photos() {
        return html! {
            <div class="fields">
                { field(session, "data") }
                <div key="hint">{ hint(PHOTOS_HINT) }</div>
                { field(session, "do") }
                { for session.config.has_newcomer().then(|| field(session, "pos")) }
            </div>
        };
    }
    html! {
        <div class="fields">
            { field(session, "data") }
            { field(session, "do") }
            { field(session, "keys") }
            { lockable("keys", keys_text(session)) }
            { field(session, "gb") }
            { field(session, "mbs") }
            { field(session, "w") }
        </div>
    }
}

const KEYS_TEXT: &str = "Exact number of keys";

/// Renders a text field for the number of keys, since the slider only offers some values.
fn keys_text(session: &RebalancingSession) -> Html {
    let parse = |text: &str| parse_integer(text, 1, N_KEYS_MAX);
    let validate: Validator = Rc::new(move |text: &str| parse(text).map(|n| n.to_string()).map_err(error_sentence));
    let on_input = {
        let session = session.clone();
        Callback::from(move |InputValue { text, undo_step }| {
            if let Ok(n_keys) = parse(&text) {
                session.change(undo_step, move |config| config.n_keys = n_keys);
            }
        })
    };
    let value = session.config.n_keys.to_string();
    html! { <TextField id="keys-text" label={KEYS_TEXT} {value} {validate} {on_input} quantity={Quantity::Integer} /> }
}

/// Renders the selector for the node to remove or fail.
fn node_choice(session: &RebalancingSession, remaining: &[u16]) -> Html {
    let options = remaining.iter().map(|node| (node.to_string(), node_label(*node))).collect();
    let on_select = {
        let session = session.clone();
        Callback::from(move |node: String| {
            if let Ok(node) = node.parse() {
                session.update_view_state(move |config| config.node = node);
            }
        })
    };
    lockable("node", select(strings::NODE, options, &session.config.node.to_string(), on_select))
}

/// Renders the action buttons. Each appends a change to the scenario.
pub fn action_menu(session: &RebalancingSession) -> Html {
    let node = session.config.node;
    let remaining = session.config.remaining_nodes();

    html! {
        <div class="deeds whole-row" data-setting="do" role="group" aria-label={strings::ACTIONS}>
            { action_button(session, "Add a server", Change::Add { n: 1, weight: 1 }) }
            { action_button(session, "Double the data", Change::Grow { factor_tenths: 20 }) }
            <span class="on-server">
                { node_choice(session, &remaining) }
                { action_button(session, "Remove", Change::Remove(node)) }
                { action_button(session, "Crash", Change::Fail(node)) }
            </span>
        </div>
    }
}

fn action_button(session: &RebalancingSession, name: &'static str, change: Change) -> Html {
    let remaining = session.config.remaining_nodes();
    let is_valid = match change {
        Change::Remove(node) | Change::Fail(node) => remaining.len() > 1 && remaining.contains(&node),
        _ => true,
    };
    let is_possible = is_valid && session.config.can_change();
    let session = session.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.change(UndoStep::New, move |config| {
            if is_possible && config.can_change() {
                config.set_changes(config.changes.iter().copied().chain([change]).collect());
            }
        });
    });
    tool_button(name, is_possible, onclick)
}
