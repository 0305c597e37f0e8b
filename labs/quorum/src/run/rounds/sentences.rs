//! The sentence that explains a success by its quorum.

use faultline_lab_kit::cluster::tabs::strings::REPLIED_FIRST;
use faultline_model::units::ids::Endpoint;
use faultline_platform::format::pluralise;
use faultline_viz::strings::display_name;

use super::{Round, replies};

impl Round {
    fn client(&self) -> String {
        display_name(Endpoint::Client(self.operation.client))
    }

    /// Names the servers that replied, with their votes if those count.
    fn voters(&self) -> String {
        // A coordinator that stands in sends no message, and nor does a replica whose reply to a read counts again.
        let is_sloppy = self.operation.outcome.is_done() && !self.has_quorum();
        let note = if is_sloppy {
            self.stand_in_note()
        } else {
            self.votes.map(|votes| format!(" ({})", pluralise(votes as usize, "vote"))).unwrap_or_default()
        };
        replies::names(&self.replies) + &note
    }

    /// Says who made up for the missing replies.
    fn stand_in_note(&self) -> String {
        let Some(server) = self.coordinator else { return " (also for the silent replicas)".to_owned() };
        if self.replies.iter().all(|reply| reply.server == server) {
            " (also standing in for the rest)".to_owned()
        } else {
            format!(" (with {} standing in for the rest)", display_name(Endpoint::Replica(server)))
        }
    }

    /// Explains a read or a write that succeeded without an anomaly.
    pub fn success(&self) -> String {
        if self.is_read() { self.read_success() } else { self.write_success() }
    }

    fn write_success(&self) -> String {
        let rule = self.size.map_or("is a write quorum".to_owned(), |w| format!("meets W\u{a0}=\u{a0}{w}"));
        format!("{} confirmed the {}. That {rule}, so it is saved.", self.voters(), self.value)
    }

    fn read_success(&self) -> String {
        let value = &self.value;
        let servers = self.voters();
        let replied = if self.n_needed > 1 { "replied" } else { REPLIED_FIRST };

        if self.coordinator.is_some() {
            match self.operation.outcome.seen().len() {
                0 => return format!("{servers} {replied}, with no value."),
                1 => {}
                _ => return format!("{servers} {replied}, with the values of concurrent writes."),
            }
        }

        if let Some(older) = self.outvoted() {
            self.newer_value_wins(&older.value)
        } else if self.follows_failed_write {
            format!("{servers} {replied}, with {value}. The last write is unconfirmed, so reads may or may not see it.")
        } else if self.overlaps_write {
            format!("{servers} {replied}, with {value}. That is not stale: the other write had not finished yet.")
        } else {
            format!("{servers} {replied}, with the latest value: {value}.")
        }
    }

    /// Explains a read to which some servers returned the outdated value `old`.
    fn newer_value_wins(&self, old: &str) -> String {
        let value = &self.value;
        let client = self.client();
        let behind = self.returners(old);
        let current = self.returners(value);
        let and = if self.n_needed > 2 { ";" } else { " and" };
        format!("{behind} returned {old}{and} {current} returned {value}. {client} keeps the newer value, {value}.")
    }
}
