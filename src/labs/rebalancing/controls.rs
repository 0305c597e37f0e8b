//! Controls of the rebalancing lab: the partitioning scheme, further settings, and the buttons that change the cluster.

use std::rc::Rc;

use faultline_model::placement::rebalance::Change;
use faultline_model::placement::ring::letters;
use yew::prelude::*;

use super::settings::{Kind, N_KEYS_MAX, RebalancingConfig};
use super::strings;
use crate::lab_kit::controls::{field, session_tools};
use crate::lab_kit::session::Session;
use crate::platform::query_values::parse_whole;
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::{select, tool};

type Rebalancing = Session<RebalancingConfig>;

/// Renders the main controls: the scheme and its parameters.
pub fn settings(session: &Rebalancing) -> Html {
    html! {
        <div class="fields">
            { field(session, "scheme") }
            { field(session, "n") }
            { own(session) }
            { field(session, "keys") }
        </div>
    }
}

/// Renders the selected scheme's own parameter, or a placeholder note if it has none.
fn own(session: &Rebalancing) -> Html {
    match session.config.kind {
        Kind::Ring => field(session, "v"),
        Kind::PerNode => field(session, "per"),
        Kind::Fixed => field(session, "shards"),
        Kind::Dynamic => field(session, "split"),
        kind @ (Kind::ModN | Kind::Rendezvous | Kind::Jump) => {
            html! { <p class="hint">{ strings::no_setting(kind) }</p> }
        }
    }
}

/// Renders the remaining settings: data volume, bandwidth, node weights, key count and seed.
pub fn more(session: &Rebalancing) -> Html {
    html! {
        <div class="fields">
            { field(session, "gb") }
            { field(session, "mbs") }
            { field(session, "w") }
            { keys_text(session) }
            { field(session, "seed") }
        </div>
    }
}

/// Renders a text field for the number of keys, since the slider only offers some values.
fn keys_text(session: &Rebalancing) -> Html {
    let parse = |text: &str| parse_whole(text, 1, N_KEYS_MAX);
    let read: Read = Rc::new(move |text: &str| parse(text).map(|n| n.to_string()).map_err(sentence));
    let on_give = {
        let session = session.clone();
        Callback::from(move |Given { text, is_gesture }| {
            if let Ok(n_keys) = parse(&text) {
                session.change(is_gesture, move |config| config.n_keys = n_keys);
            }
        })
    };
    let value = session.config.n_keys.to_string();
    html! { <TextField id="keys-text" label={strings::KEYS_TEXT} {value} {read} {on_give} chars_max=12 /> }
}

/// Renders the selector for the node to remove or fail.
fn node_choice(session: &Rebalancing, left: &[u16]) -> Html {
    let options = left.iter().map(|node| (node.to_string(), letters(*node))).collect();
    let on_select = {
        let session = session.clone();
        Callback::from(move |node: String| {
            if let Ok(node) = node.parse() {
                session.note(move |config| config.node = node);
            }
        })
    };
    select(strings::NODE, options, &session.config.node.to_string(), on_select)
}

/// Renders the action buttons. Each appends a change to the scenario.
pub fn deeds(session: &Rebalancing) -> Html {
    let (node, left) = (session.config.node, session.config.left());
    let deed = |name: &'static str, change: Change| {
        let is_there = match change {
            Change::Remove(node) | Change::Fail(node) => left.len() > 1 && left.contains(&node),
            _ => true,
        };
        let is_possible = is_there && session.config.can_change();
        let session = session.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            session.change(false, move |config| {
                if is_possible && config.can_change() {
                    config.set_changes(config.changes.iter().copied().chain([change]).collect());
                }
            });
        });
        tool(name, is_possible, onclick)
    };
    html! {
        <div class="deeds" role="group" aria-label={strings::DEEDS}>
            { deed(strings::ADD, Change::Add { n: 1, weight: 1 }) }
            { node_choice(session, &left) }
            { deed(strings::REMOVE, Change::Remove(node)) }
            { deed(strings::FAIL, Change::Fail(node)) }
            { deed(strings::GROW, Change::Grow { factor_tenths: 20 }) }
            <span class="tools">{ session_tools(session, strings::RESET) }</span>
        </div>
    }
}
