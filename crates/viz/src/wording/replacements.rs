//! The sentences about a write that a server has replaced with another.

use faultline_model::analysis::explain::{Discard, Replacement, Skew};
use faultline_model::sim::history::Command;
use faultline_model::sim::scenario::ms;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::Wording;

impl Wording<'_> {
    /// Says that a server no longer has a write, and why if that is known.
    pub(super) fn overwritten(&self, write: OpId, server: u8, by: Option<OpId>, why: Option<Replacement>) -> String {
        let server = self.names.server(server);
        let written = self.written(write);
        match (why, by) {
            (Some(Replacement::Timestamp { discard, skew }), _) => {
                format!("{} {}", self.discard(write, &server, &discard), self.timestamps(&discard, skew))
            }
            (Some(Replacement::NewLeader), _) => format!("{server} discarded the {written} to follow the new leader."),
            (Some(Replacement::OneSibling), Some(update)) => format!(
                "{} had read [siblings](term:sibling) and built on only one. On {server}, it replaced the one with the \
                 {written} too.",
                self.request(update)
            ),
            (Some(Replacement::Unread), Some(update)) => format!(
                "{} had started from a value without the {written}. {server} stored the result instead.",
                self.request(update)
            ),
            (_, Some(winner)) => format!("{server} replaced the {written} with the {}.", self.kept(winner)),
            (_, None) => format!("{server} no longer had the {written}."),
        }
    }

    fn discard(&self, write: OpId, server: &str, discard: &Discard) -> String {
        let kept = self.kept(discard.kept);
        let written = self.the_write(write);
        if discard.dropped != write {
            let heir = self.kept(discard.dropped);
            return format!("{server} kept the {kept} and discarded the {heir}, which had replaced {written}.");
        }
        if discard.was_stored {
            format!("{server} kept the {kept} and discarded {written}.")
        } else {
            format!("{server} already had the {kept}, and discarded {written} at once.")
        }
    }

    /// Gives the timestamps that decided a discard, and the wrong clock behind them.
    pub(super) fn timestamps(&self, discard: &Discard, skew: Option<Skew>) -> String {
        let [kept, dropped] = [discard.kept_stamp, discard.dropped_stamp].map(|stamp| ms(stamp.clock));
        if kept == dropped {
            return format!("Both have the timestamp {kept}\u{a0}ms, and a fixed order broke the tie.");
        }

        let winner = match self.facts.operation(discard.kept).command {
            Command::Write(_) => format!("The {}", self.written(discard.kept)),
            _ => format!("{}’s version", self.client(discard.kept)),
        };
        let clock = skew.map(|skew| format!(", because {}", self.wrong_clock(skew))).unwrap_or_default();
        format!("{winner} has the later timestamp ({kept} against {dropped}\u{a0}ms){clock}.")
    }

    fn wrong_clock(&self, Skew { server, ahead_us, .. }: Skew) -> String {
        let direction = if ahead_us > 0 { "ahead" } else { "behind" };
        format!("{}’s clock was {}\u{a0}ms {direction}", self.names.server(server), ms(Tick(ahead_us.unsigned_abs())))
    }

    /// Names the value that a write left, for use after "the".
    pub(super) fn kept(&self, write: OpId) -> String {
        match self.facts.operation(write).command {
            Command::Write(_) => self.written(write),
            _ => format!("version with {}’s {}", self.client(write), self.written(write)),
        }
    }
}
