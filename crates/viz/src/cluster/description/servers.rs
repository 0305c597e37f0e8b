//! What the servers store, and which of them are down.

use faultline_platform::format::join_words;

use super::SystemState;
use crate::cluster::layout::PictureStyle;
use crate::cluster::view_model::{ServerView, ValueCard, ValueStyle};
use crate::description::{Predicate, grouped_sentences, holding, value_in_words};

/// The most entries that are read from the end of a log.
const ENTRIES_MAX: usize = 5;

impl SystemState<'_> {
    /// Describes the servers, or only the student's own if it cannot see the others.
    pub fn servers(&self) -> Vec<String> {
        let Some(own) = self.canvas.framing.viewpoint() else { return self.holdings(0..self.n_servers()) };
        let others = self.list((0..self.n_servers()).filter(|server| *server != own));
        let mut sentences = vec![format!("You are {}, and cannot see {others}.", self.name(own))];
        sentences.extend(self.holdings(own..own + 1));
        sentences
    }

    fn holdings(&self, shown: std::ops::Range<u8>) -> Vec<String> {
        let servers = (0..).zip(&self.frame.snapshot.servers).filter(|(server, _)| shown.contains(server));
        grouped_sentences(servers.map(|(server, view)| (self.name_with_notes(server), self.predicate(view))))
    }

    /// Names a server with its role and its lesser faults: `A (leader, slow)`.
    pub fn name_with_notes(&self, server: u8) -> String {
        let name = self.name(server);
        match self.frame.snapshot.servers.get(usize::from(server)) {
            Some(view) if !view.is_down && !view.notes.is_empty() => format!("{name} ({})", view.notes.join(", ")),
            _ => name.to_owned(),
        }
    }

    fn predicate(&self, server: &ServerView) -> Predicate {
        let slots = &server.cards;
        let values: Vec<String> = slots.iter().filter(|card| !card.is_gap()).map(card_in_words).collect();
        if self.frame.layout.style != PictureStyle::Logs {
            let values = if values.is_empty() { "nothing".to_owned() } else { join_words(&values, "and") };
            return holding(&values, server.is_down);
        }
        let log = match &values[values.len().saturating_sub(ENTRIES_MAX)..] {
            [] => "an empty log".to_owned(),
            entries => format!("a log that ends with {}", join_words(entries, "and")),
        };
        let gaps = if self.lacks_entries(slots) { ", without entries that another server has" } else { "" };
        holding(&(log + gaps), server.is_down)
    }

    fn lacks_entries(&self, log: &[ValueCard]) -> bool {
        let has_more =
            |other: &ServerView| log.iter().zip(&other.cards).any(|(own, other)| own.is_gap() && !other.is_gap());
        self.frame.snapshot.servers.iter().any(has_more)
    }
}

fn card_in_words(card: &ValueCard) -> String {
    let value = value_in_words(&card.text);
    let value = match card.style {
        ValueStyle::Stale => format!("the old {}", value.trim_start_matches("the ")),
        ValueStyle::Uncommitted => format!("the unconfirmed {}", value.trim_start_matches("the ")),
        ValueStyle::Latest | ValueStyle::Committed | ValueStyle::Anomalous => value,
    };
    match card.caption.as_str() {
        "" => value,
        caption => format!("{value} ({})", caption.replace("t=", "timestamp ")),
    }
}
