//! Which settings stand together: the scheme and its size, the rest, and what is done to the cluster.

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

/// The scheme and what it depends on.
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

/// What the scheme that is drawn has of its own; a scheme without a setting keeps the place.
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

/// The rest: how much data, how fast, how powerful, and the luck of it.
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

/// The number of keys as text: the slider only stops at some numbers.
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

/// The server that the buttons remove or fail.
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

/// What can be done to the cluster: each is appended to the changes.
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
