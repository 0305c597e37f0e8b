//! Fault-injection controls for the cluster view: the user selects a node, link or message, in the view or from a list,
//! and then an action.
//!
//! An action becomes a scenario step, whose time the lab assigns. A partition is drawn by assigning every endpoint to
//! one of two sides.

mod actions;
mod menu;
mod partition;

use faultline_model::ids::{Endpoint, MessageId};
use yew::prelude::*;

pub use self::actions::{Offer, Offers, actions};
pub use self::menu::Menu;
pub use self::partition::{Cut, Side};

/// A selectable element of the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Selected {
    Replica(u8),
    Client(u8),
    Link(Endpoint, Endpoint),
    Message(MessageId),
}

/// The current selection, partition draft and zoom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct DeskState {
    pub selected: Option<Selected>,
    pub cut: Option<Cut>,
    /// Whether the space-time diagram shows the whole run rather than a window.
    pub is_whole: bool,
}

/// The controls' state and the callback that updates it.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Desk {
    state: DeskState,
    on_change: Callback<DeskState>,
}

impl Selected {
    /// Returns the id that [`Selection::from_name`] parses: `r0`, `c1`, `m12`, `r0-r1`.
    pub fn name(self) -> String {
        match self {
            Selected::Replica(replica) => Endpoint::Replica(replica).to_string(),
            Selected::Client(client) => Endpoint::Client(client).to_string(),
            Selected::Link(from, to) => format!("{from}-{to}"),
            Selected::Message(message) => message.to_string(),
        }
    }

    /// Parses an id from [`Selection::name`].
    pub fn of_name(name: &str) -> Option<Selected> {
        if let Some((from, to)) = name.split_once('-') {
            return Some(Selected::Link(from.parse().ok()?, to.parse().ok()?));
        }
        match name.parse() {
            Ok(Endpoint::Replica(replica)) => Some(Selected::Replica(replica)),
            Ok(Endpoint::Client(client)) => Some(Selected::Client(client)),
            Err(_) => name.parse().ok().map(Selected::Message),
        }
    }

    fn endpoint(self) -> Option<Endpoint> {
        match self {
            Selected::Replica(replica) => Some(Endpoint::Replica(replica)),
            Selected::Client(client) => Some(Endpoint::Client(client)),
            _ => None,
        }
    }
}

impl Desk {
    /// Creates the controls. `on_change` receives each new state.
    pub fn new(state: DeskState, on_change: Callback<DeskState>) -> Desk {
        Desk { state, on_change }
    }

    pub fn selected(&self) -> Option<Selected> {
        self.state.selected
    }

    /// Returns the partition being drawn, if any.
    pub fn cut(&self) -> Option<Cut> {
        self.state.cut
    }

    /// Returns a node's id, its CSS classes, and its side of the partition being drawn.
    pub fn standing(&self, endpoint: Endpoint) -> (String, Classes, &'static str) {
        let selected = match endpoint {
            Endpoint::Replica(replica) => Selected::Replica(replica),
            Endpoint::Client(client) => Selected::Client(client),
        };
        let (side_class, side) = match self.state.cut.and_then(|cut| cut.side_of(endpoint)) {
            Some(Side::A) => ("side-a", "1"),
            Some(Side::B) => ("side-b", "2"),
            None => ("", ""),
        };
        let is_selected = self.state.selected == Some(selected);
        (selected.name(), classes!("node", is_selected.then_some("selected"), side_class), side)
    }

    /// Returns whether the space-time diagram shows the whole run.
    pub fn is_whole(&self) -> bool {
        self.state.is_whole
    }

    /// Selects an element or, while a partition is being drawn, moves an endpoint to the other side.
    pub fn pick(&self, selected: Selected) {
        match (self.state.cut, selected.endpoint()) {
            (Some(cut), Some(endpoint)) => self.set_cut(Some(cut.toggled(endpoint))),
            (Some(_), None) => {}
            (None, _) => self.change(|state| state.selected = Some(selected)),
        }
    }

    /// Clears the selection.
    pub fn unpick(&self) {
        self.change(|state| state.selected = None);
    }

    /// Starts, updates or ends drawing a partition.
    pub fn set_cut(&self, cut: Option<Cut>) {
        self.change(|state| state.cut = cut);
    }

    /// Switches between the whole run and a window around the playhead.
    pub fn set_whole(&self, is_whole: bool) {
        self.change(|state| state.is_whole = is_whole);
    }

    fn change(&self, change: impl FnOnce(&mut DeskState)) {
        let mut next = self.state;
        change(&mut next);
        self.on_change.emit(next);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_the_picture_are_found_by_their_names() {
        for name in ["r0", "c8", "m12", "r0-r1", "c0-r2"] {
            assert_eq!(Selected::of_name(name).map(Selected::name).as_deref(), Some(name));
        }
        for name in ["", "x1", "r0-", "r99", "r0-x"] {
            assert_eq!(Selected::of_name(name), None, "{name}");
        }
    }

    #[test]
    fn a_click_moves_an_endpoint_over_while_a_cut_is_drawn_and_chooses_it_otherwise() {
        let next = std::rc::Rc::new(std::cell::Cell::new(DeskState::default()));
        let desk = |state| {
            let next = next.clone();
            Desk::new(state, Callback::from(move |state| next.set(state)))
        };
        desk(DeskState::default()).pick(Selected::Replica(1));
        assert_eq!(next.get().selected, Some(Selected::Replica(1)));
        let cut = Cut::proposed(3, 0);
        desk(DeskState { cut: Some(cut), ..DeskState::default() }).pick(Selected::Replica(1));
        assert_eq!(next.get().cut, Some(cut.toggled(Endpoint::Replica(1))));
    }
}
