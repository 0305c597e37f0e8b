//! The state of each replica at the playhead, as a table.

use faultline_model::ids::Endpoint;
use yew::prelude::*;

use super::cluster::state::ClusterState;
use super::strings;
use crate::ui::table::{Row, head, table, text};

/// Renders each replica's status and stored values. `system` names the run if there are several, and `stored` has each
/// replica's lines.
pub fn replica_table(of: &str, state: &ClusterState, holdings: &[Vec<String>]) -> Html {
    let row = |(replica, own): (u8, _)| {
        let held = holdings.get(usize::from(replica)).map_or(&[] as &[String], Vec::as_slice);
        let held =
            if held.is_empty() { strings::HOLDS_NOTHING.to_owned() } else { strings::list(held.iter().cloned()) };
        let state = strings::replica_state(own);
        let name = text(Endpoint::Replica(replica).to_string());
        Row { class: if own.is_up { "" } else { "down" }, name, cells: vec![text(state), text(held)] }
    };
    let columns = head(&[strings::REPLICA, strings::STATE, strings::HOLDS]);
    table(strings::of(strings::REPLICAS, of), &columns, (0..).zip(&state.replicas).map(row).collect())
}
