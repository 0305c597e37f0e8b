//! The sentence that explains a success by its quorum.

use faultline_model::ids::Endpoint;

use super::{Round, replies};
use crate::lab_kit::sim::strings::REPLIED_FIRST;
use crate::ui::format::pluralise;
use crate::viz::strings::display_name;

impl Round {
    fn client(&self) -> String {
        display_name(Endpoint::Client(self.operation.client))
    }

    /// Names the servers that replied, with their votes if those count.
    fn voters(&self) -> String {
        let votes = self.votes.map(|votes| format!(" ({})", pluralise(votes as usize, "vote")));
        // A coordinator that stands in sends no message, and nor does a replica whose reply to a read counts again.
        let is_sloppy = self.operation.outcome.is_done() && !self.has_quorum();
        let note = match (is_sloppy, self.coordinator) {
            (true, Some(server)) if self.replies.iter().all(|reply| reply.server == server) => {
                " (also standing in for the rest)".to_owned()
            }
            (true, Some(server)) => {
                format!(" (with {} standing in for the rest)", display_name(Endpoint::Replica(server)))
            }
            (true, None) => " (also for the silent replicas)".to_owned(),
            (false, _) => votes.unwrap_or_default(),
        };
        replies::names(&self.replies) + &note
    }

    /// Explains a read or a write that succeeded without an anomaly.
    pub fn success(&self) -> String {
        let Round { value, n_needed, .. } = self;
        let servers = self.voters();
        let replied = if *n_needed > 1 { "replied" } else { REPLIED_FIRST };
        if !self.is_read() {
            let rule = self.size.map_or("is a write quorum".to_owned(), |w| format!("meets W\u{a0}=\u{a0}{w}"));
            return format!("{servers} confirmed the {value}. That {rule}, so it is saved.");
        }
        match (self.outvoted(), self.coordinator.map(|_| self.operation.outcome.seen().len())) {
            (_, Some(0)) => format!("{servers} {replied}, with no value."),
            (_, Some(2..)) => format!("{servers} {replied}, with the values of concurrent writes."),
            (Some(older), _) => {
                let old = &older.value;
                let client = self.client();
                let [behind, current] = [old, value].map(|value| self.returners(value));
                let and = if *n_needed > 2 { ";" } else { " and" };
                format!(
                    "{behind} returned {old}{and} {current} returned {value}. {client} keeps the newer value, {value}."
                )
            }
            (None, _) if self.follows_failed_write => {
                format!(
                    "{servers} {replied}, with {value}. The last write is unconfirmed, so reads may or may not see it."
                )
            }
            (None, _) if self.overlaps_write => {
                format!("{servers} {replied}, with {value}. That is not stale: the other write had not finished yet.")
            }
            (None, _) => format!("{servers} {replied}, with the latest value: {value}."),
        }
    }
}
