//! The state of the cluster at one time: each server's data and faults, and which links are down.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::actions::{Deed, What, is_cut, troubles};
use super::layout::Board;
use super::view_model::{Look, Panel, Server};

/// The part of the cluster view that changes only on events.
#[derive(Debug, Clone, PartialEq)]
pub struct Standing {
    pub servers: Vec<Server>,
    /// Whether each link is partitioned, by its index in the layout.
    pub cut: Vec<bool>,
}

impl Standing {
    /// Returns a panel's state at `at`. Actions from `stale_from` on are not in `panel` yet, and are overlaid.
    pub fn at(panel: &Panel, board: &Board, deeds: &[Deed], at: Tick, known: Tick) -> Standing {
        let newest = panel.newest.at(at).copied().unwrap_or_default();
        let shown = panel.servers.iter().take(board.servers.len());
        let mut servers: Vec<Server> = shown.map(|server| server.at(at).cloned().unwrap_or_default()).collect();
        for card in servers.iter_mut().flat_map(|server| server.cards.iter_mut().flatten()) {
            if card.look == Look::New && card.value < newest {
                card.look = Look::Old;
            }
        }
        for (place, server) in (0..).zip(&mut servers) {
            server.notes.extend(troubles(deeds, at, place));
        }
        for deed in deeds.iter().filter(|deed| deed.at >= known && deed.at <= at) {
            let (place, is_down) = match deed.what {
                What::Step(Action::Crash(server)) => (server, true),
                What::Step(Action::Restart(server)) => (server, false),
                _ => continue,
            };
            if let Some(server) = servers.get_mut(usize::from(place)) {
                server.is_down = is_down;
            }
        }
        let cut = board.cables.iter().map(|cable| is_cut(deeds, at, cable.ends.0, cable.ends.1)).collect();
        Standing { servers, cut }
    }

    pub fn is_down(&self, server: u8) -> bool {
        self.servers.get(usize::from(server)).is_some_and(|server| server.is_down)
    }
}
