//! The sentence that explains a result by its quorum.

use faultline_model::history::{Command, Outcome};
use faultline_model::ids::Endpoint;
use faultline_model::trace::DeliveryStatus;

use super::{MissedWrite, Round, replies};
use crate::lab_kit::sim::strings::REPLIED_FIRST;
use crate::ui::format::pluralise;
use crate::viz::strings::display_name;

impl Round {
    /// Explains the result of a read or a write, or returns `None` if its replies do not explain it.
    pub fn sentence(&self) -> Option<String> {
        let is_done = self.operation.outcome.is_done();
        // With a coordinating server, a timeout means that the server or its link to the client has failed.
        let lacks_quorum = !self.has_quorum() && self.operation.outcome != Outcome::TimedOut;
        let is_explained = self.coordinator.is_none() || if is_done { !self.replies.is_empty() } else { lacks_quorum };
        match self.operation.action {
            _ if self.is_refused => Some(self.refusal()),
            Command::Read | Command::Write(_) if is_explained && is_done => Some(self.success()),
            Command::Read | Command::Write(_) if is_explained => Some(self.failure()),
            _ => None,
        }
    }

    fn client(&self) -> String {
        display_name(Endpoint::Client(self.operation.client))
    }

    fn refusal(&self) -> String {
        let (client, refused) = (self.client(), "was [refused](term:refused-request)");
        match self.is_read() {
            true => format!("No read quorum could be reached, so {client}’s read {refused} at once."),
            false => format!("No quorum could be reached, so {client}’s write {refused}. Nothing was stored."),
        }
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

    fn failure(&self) -> String {
        let (client, failed) =
            (self.client(), if self.coordinator.is_some() && !self.is_read() { "failed" } else { "timed out" });
        if self.is_read() && self.has_quorum() {
            return format!(
                "Too few replicas confirmed the write-back (a second round trip) in time, so {client}’s read {failed}."
            );
        }
        let few = match self.replies.len() {
            0 => "No replica".to_owned(),
            n @ 6.. if self.size.is_some() && self.votes.is_none() => format!("Only {n} replicas"),
            _ => format!("Only {}", self.voters()),
        };
        let (answered, letter, request) = match self.is_read() {
            true => ("replied".to_owned(), "R", "read"),
            false => (format!("confirmed the {}", self.value), "W", "write"),
        };
        let rule = match self.size {
            Some(size) => format!("but {letter}\u{a0}=\u{a0}{size}"),
            None => format!("which is not a {request} quorum"),
        };
        let has_spare = self.replies.iter().any(|reply| reply.server >= self.n);
        let note = if self.is_read() && has_spare { " In a read, a spare counts only once." } else { "" };
        format!("{few} {answered}, {rule}, so {client}’s {request} {failed}.{note}")
    }

    fn success(&self) -> String {
        let (Round { value, n_needed, .. }, servers) = (self, self.voters());
        let replied = if *n_needed > 1 { "replied" } else { REPLIED_FIRST };
        if !self.is_read() {
            let rule = self.size.map_or("is a write quorum".to_owned(), |w| format!("meets W\u{a0}=\u{a0}{w}"));
            return format!("{servers} confirmed the {value}. That {rule}, so it is saved.");
        }
        if let Some(missed) = &self.missed {
            let newer = &missed.value;
            return match (self.replies.first(), self.coordinator) {
                (Some(first), Some(_)) if missed.had_arrived => {
                    let first = display_name(Endpoint::Replica(first.server));
                    format!("{first} had received the {newer}, but kept a write with a later timestamp.")
                }
                (_, None) if value == "0" => format!(
                    "{servers} {replied}, but had missed the {newer}{}. The 0 stands for “no value”.",
                    self.cause(missed)
                ),
                _ => format!("{servers} {replied}, but had missed the {newer}{}.", self.cause(missed)),
            };
        }
        match (self.outvoted(), self.coordinator.map(|_| self.operation.outcome.seen().len())) {
            (_, Some(0)) => format!("{servers} {replied}, with no value."),
            (_, Some(2..)) => format!("{servers} {replied}, with the values of concurrent writes."),
            (Some(older), _) => {
                let (old, client) = (&older.value, self.client());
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

    /// Says why the only server to reply lacked a write, as the end of a sentence.
    fn cause(&self, MissedWrite { sender, fate, .. }: &MissedWrite) -> String {
        match (fate, self.coordinator) {
            _ if self.n_needed > 1 => String::new(),
            _ if self.replies.iter().all(|reply| reply.server >= self.n) => {
                ", because a spare holds only hints".to_owned()
            }
            (None, None) => " because it had only just joined".to_owned(),
            (None, Some(_)) => String::new(),
            (Some(DeliveryStatus::Cut), _) => format!(" because its link to {} was cut", display_name(*sender)),
            (Some(DeliveryStatus::Down), _) => " while it was down".to_owned(),
            (Some(DeliveryStatus::Lost), _) | (Some(DeliveryStatus::Dropped), Some(_)) => {
                " because the message was lost".to_owned()
            }
            // The write may have arrived and lost to an older one with a later timestamp.
            (Some(_), Some(_)) => String::new(),
            (Some(_), None) => ", which was still on its way".to_owned(),
        }
    }
}
