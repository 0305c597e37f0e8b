//! The state of each replica at the playhead, as a table.

use faultline_ui::table::{Row, head, table, text};
use yew::prelude::*;

use super::fault_state::ClusterState;
use super::names::Names;
use super::strings;

/// Renders each replica's status and stored values. `system` names the run if there are several, and `stored` has each
/// replica's lines.
pub fn replica_table(system: &str, names: Names, state: &ClusterState, stored: &[Vec<String>]) -> Html {
    let row = |(replica, replica_state): (u8, _)| {
        let values = stored.get(usize::from(replica)).map_or(&[] as &[String], Vec::as_slice);
        let values =
            if values.is_empty() { strings::HOLDS_NOTHING.to_owned() } else { strings::list(values.iter().cloned()) };
        let state = strings::replica_state(replica_state);
        let name = text(names.server(replica));
        Row { class: if replica_state.is_up { "" } else { "down" }, name, cells: vec![text(state), text(values)] }
    };
    let columns = head(&[strings::REPLICA, strings::STATE, strings::HOLDS]);
    table(strings::qualified(strings::REPLICAS, system), &columns, (0..).zip(&state.replicas).map(row).collect())
}
