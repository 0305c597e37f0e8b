//! Fault-injection controls for the cluster view: the user selects a node, link or message, in the view or from a list,
//! and then an action.
//!
//! An action becomes a scenario step, whose time the lab assigns. A partition is drawn by assigning every endpoint to
//! one of two sides.

mod actions;
mod menu;
mod partition;

use faultline_model::units::ids::{Endpoint, MessageId};
use yew::prelude::*;

pub use self::actions::{ClientOpButton, MenuOptions, action_controls};
pub use self::menu::Menu;
pub use self::partition::PartitionDraft;

/// A selectable element of the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Selection {
    Replica(u8),
    Client(u8),
    Link(Endpoint, Endpoint),
    Message(MessageId),
}

/// The current selection, partition draft and zoom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ControlsState {
    pub selected: Option<Selection>,
    pub partition: Option<PartitionDraft>,
    /// Whether the space-time diagram shows the whole run rather than a window.
    pub is_whole: bool,
}

/// The controls' state and the callback that updates it.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterControls {
    state: ControlsState,
    on_change: Callback<ControlsState>,
}

impl ControlsState {
    /// Returns whether the menu of actions is open.
    pub fn is_open(&self) -> bool {
        self.selected.is_some() || self.partition.is_some()
    }
}

impl Selection {
    /// Returns the id that [`Selection::from_name`] parses: `r0`, `c1`, `m12`, `r0-r1`.
    pub fn name(self) -> String {
        match self {
            Selection::Replica(replica) => Endpoint::Replica(replica).to_string(),
            Selection::Client(client) => Endpoint::Client(client).to_string(),
            Selection::Link(from, to) => format!("{from}-{to}"),
            Selection::Message(message) => message.to_string(),
        }
    }

    /// Parses an id from [`Selection::name`].
    pub fn from_name(name: &str) -> Option<Selection> {
        if let Some((from, to)) = name.split_once('-') {
            return Some(Selection::Link(from.parse().ok()?, to.parse().ok()?));
        }
        match name.parse() {
            Ok(Endpoint::Replica(replica)) => Some(Selection::Replica(replica)),
            Ok(Endpoint::Client(client)) => Some(Selection::Client(client)),
            Err(_) => name.parse().ok().map(Selection::Message),
        }
    }

    fn endpoint(self) -> Option<Endpoint> {
        match self {
            Selection::Replica(replica) => Some(Endpoint::Replica(replica)),
            Selection::Client(client) => Some(Endpoint::Client(client)),
            _ => None,
        }
    }
}

impl ClusterControls {
    /// Creates the controls. `on_change` receives each new state.
    pub fn new(state: ControlsState, on_change: Callback<ControlsState>) -> ClusterControls {
        ClusterControls { state, on_change }
    }

    pub fn selected(&self) -> Option<Selection> {
        self.state.selected
    }

    /// Returns the partition being drawn, if any.
    pub fn partition(&self) -> Option<PartitionDraft> {
        self.state.partition
    }

    /// Returns whether the space-time diagram shows the whole run.
    pub fn is_whole(&self) -> bool {
        self.state.is_whole
    }

    /// Selects an element or, while a partition is being drawn, moves an endpoint to the other side.
    pub fn select(&self, selected: Selection) {
        match (self.state.partition, selected.endpoint()) {
            (Some(partition), Some(endpoint)) => self.set_partition(Some(partition.toggled(endpoint))),
            (Some(_), None) => {}
            (None, _) => self.change(|state| state.selected = Some(selected)),
        }
    }

    /// Clears the selection.
    pub fn deselect(&self) {
        self.change(|state| state.selected = None);
    }

    /// Clears the selection and abandons any partition draft.
    pub fn close(&self) {
        self.change(|state| (state.selected, state.partition) = (None, None));
    }

    /// Starts, updates or ends drawing a partition.
    pub fn set_partition(&self, partition: Option<PartitionDraft>) {
        self.change(|state| state.partition = partition);
    }

    /// Switches between the whole run and a window around the playhead.
    pub fn set_whole(&self, is_whole: bool) {
        self.change(|state| state.is_whole = is_whole);
    }

    fn change(&self, change: impl FnOnce(&mut ControlsState)) {
        let mut next = self.state;
        change(&mut next);
        self.on_change.emit(next);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selection_names_round_trip() {
        for name in ["r0", "c8", "m12", "r0-r1", "c0-r2"] {
            assert_eq!(Selection::from_name(name).map(Selection::name).as_deref(), Some(name));
        }
        for name in ["", "x1", "r0-", "r99", "r0-x"] {
            assert_eq!(Selection::from_name(name), None, "{name}");
        }
    }

    #[test]
    fn a_click_switches_sides_while_partitioning_and_selects_otherwise() {
        let next = std::rc::Rc::new(std::cell::Cell::new(ControlsState::default()));
        let controls = |state| {
            let next = next.clone();
            ClusterControls::new(state, Callback::from(move |state| next.set(state)))
        };
        controls(ControlsState::default()).select(Selection::Replica(1));
        assert_eq!(next.get().selected, Some(Selection::Replica(1)));
        let partition = PartitionDraft::proposed(3, 0);
        controls(ControlsState { partition: Some(partition), ..ControlsState::default() })
            .select(Selection::Replica(1));
        assert_eq!(next.get().partition, Some(partition.toggled(Endpoint::Replica(1))));
    }
}
