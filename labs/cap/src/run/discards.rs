//! The acknowledged writes that servers gave up for a conflicting one.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::conflicts::{Conflict, Resolution};
use faultline_lab_kit::cluster::{ValueCard, ValueStyle};
use faultline_model::sim::history::Command;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use crate::picture::values::pictograms;

/// A lost write leaving one server.
#[derive(Debug, Clone, PartialEq)]
pub struct Discard {
    pub server: u8,
    pub at: Tick,
    /// What the write did: `2`, `bread` or `−80`.
    pub card: ValueCard,
}

/// Returns the discards of a run, in time order.
pub fn discards(stats: &ClientStats) -> Vec<Discard> {
    let mut discards = Vec::new();
    for &Conflict { first, second, resolution } in stats.conflicts.iter() {
        let Resolution::Lost(lost) = resolution else { continue };
        let winner = if lost == first { second } else { first };
        let text = effect(&stats.operations()[lost.0 as usize].command);
        let pictograms = pictograms(&text, stats.operations()).unwrap_or_default();
        let card = ValueCard { pictograms, ..ValueCard::new(text, ValueStyle::Anomalous) };

        for server in 0..stats.experiment.holdings.len() as u8 {
            let at = time_of_replacement(stats, server, lost, winner);
            discards.extend(at.map(|at| Discard { server, at, card: card.clone() }));
        }
    }
    discards.sort_by_cached_key(|discard| discard.at);
    discards
}

/// Returns when a server that held `lost` stored `winner` instead.
fn time_of_replacement(stats: &ClientStats, server: u8, lost: OpId, winner: OpId) -> Option<Tick> {
    let holdings = &stats.experiment.holdings[usize::from(server)];
    let holds = |write: OpId, at: Tick| {
        holdings.at(at).is_some_and(|(values, _)| values.iter().any(|value| value.write == write && !value.is_hint))
    };

    let mut changes = holdings.times().zip(holdings.times().skip(1));
    changes.find(|&(before, at)| holds(lost, before) && !holds(lost, at) && holds(winner, at)).map(|(_, at)| at)
}

/// Names what a write does.
pub fn effect(command: &Command) -> String {
    match command {
        Command::Read => String::new(),
        Command::Write(value) => value.to_string(),
        Command::Add(item) => item.to_string(),
        Command::Withdraw(amount) => format!("−{amount}"),
        Command::Increment(amount) => format!("+{amount}"),
    }
}
