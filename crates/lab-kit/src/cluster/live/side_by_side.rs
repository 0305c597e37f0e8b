//! Helpers for labs that run several systems side by side, with the same clients and user actions.

use faultline_model::sim::closed_loop::ReplicaSnapshot;
use faultline_model::sim::history::Value;
use faultline_model::sim::protocol::Protocol;
use faultline_viz::cluster::view_model::{ServerView, ValueCard, ValueStyle};

/// Returns the view of a server that stores a single value, drawn in `style`.
pub fn single_value_server<P: Protocol>(protocol: &P, snapshot: &ReplicaSnapshot<P>, style: ValueStyle) -> ServerView {
    let stored = protocol.holdings(snapshot.state);
    // A server without a value shows the 0 that a read returns.
    let value = Value::number(stored.iter().find(|entry| !entry.is_hint).map(|entry| &entry.value));
    ServerView { is_down: !snapshot.is_up, cards: vec![ValueCard::new(value, style)], ..ServerView::default() }
}
