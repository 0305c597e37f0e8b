//! The name of an anomaly, the sentence that states it, and the question about it.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Fact};
use faultline_model::sim::history::Command;
use faultline_model::units::ids::OpId;

use super::{Wording, noun};
use crate::cluster::labels::{self, Term};

impl Wording<'_> {
    /// Returns the glossary term for an anomaly.
    pub fn term(&self, anomaly: &Anomaly) -> &'static Term {
        let client = |op| self.facts.operation(op).client;
        match anomaly.kind {
            AnomalyKind::LostWrite => &labels::LOST_WRITE,
            AnomalyKind::TwoLeaders => &labels::SPLIT_BRAIN,
            AnomalyKind::StaleRead => &labels::STALE_READ,
            AnomalyKind::NonMonotonicRead if anomaly.witness.map(client) == Some(client(anomaly.op)) => {
                &labels::NON_MONOTONIC_READ
            }
            AnomalyKind::NonMonotonicRead => &labels::NEW_OLD_INVERSION,
            AnomalyKind::Conflict => &labels::WRITE_CONFLICT,
            _ if anomaly.is_refused => &labels::REFUSAL,
            _ => &labels::TIMEOUT,
        }
    }

    /// States what went wrong, without its cause.
    pub fn statement(&self, anomaly: &Anomaly) -> String {
        let op = anomaly.op;
        let witness = anomaly.witness.unwrap_or(op);
        match anomaly.kind {
            AnomalyKind::LostWrite => self.state_lost_write(anomaly),
            AnomalyKind::TwoLeaders => self.state_two_leaders([op, witness]),
            AnomalyKind::StaleRead => self.state_stale_read(op, witness),
            AnomalyKind::NonMonotonicRead => self.state_non_monotonic_read(op, witness),
            AnomalyKind::Conflict => {
                let both = if self.values(op).len() == 2 { "both " } else { "" };
                format!("{} got {both}{}, as siblings.", self.client(op), self.got(op))
            }
            _ => format!("{} {}.", self.request(op), self.failed(self.facts.operation(op), anomaly.is_refused)),
        }
    }

    fn state_lost_write(&self, loss: &Anomaly) -> String {
        let client = self.client(loss.op);
        let saved = self.saved(loss.op);
        if self.was_doomed(loss) {
            let it_is = self.agreeing_with(loss.op, ["it is", "they are"]);
            return format!("{client} was told that the {saved}, but {it_is} already lost.");
        }

        let it = self.agreeing_with(loss.op, ["it", "they"]);
        format!("{client}’s {saved}, and then {it} disappeared.")
    }

    fn state_two_leaders(&self, writes: [OpId; 2]) -> String {
        let leaders =
            writes.into_iter().filter_map(|write| match self.facts.result(self.facts.operation(write))?.fact {
                Fact::Acknowledged(replies) => replies.coordinator,
                _ => None,
            });
        let set = leaders.fold(0, |set, server| set | 1 << server);
        format!("{} both acknowledged writes as leader.", self.servers(set))
    }

    fn state_stale_read(&self, op: OpId, missed: OpId) -> String {
        let client = self.client(op);
        let saw = match self.facts.operation(op).command {
            Command::Read => format!("{client} got"),
            _ => format!("{client}’s withdrawal saw"),
        };

        let is_value = matches!(self.facts.operation(missed).command, Command::Write(_));
        let owner = if is_value { String::new() } else { format!("{}’s ", self.client(missed)) };
        let was = self.agreeing_with(missed, ["was", "were"]);
        format!("{saw} {}, although {owner}{} {was} already saved.", self.got(op), self.written(missed))
    }

    fn state_non_monotonic_read(&self, op: OpId, earlier: OpId) -> String {
        let first = self.client(earlier);
        let client = self.client(op);
        let second = if first == client { String::new() } else { format!("{client} got ") };
        let older = if self.values(op).is_empty() && !self.is_live { "" } else { "the older " };
        format!("{first} got {}, and then {second}{older}{}.", self.got(earlier), self.got(op))
    }

    /// Returns whether a write was lost before its client was told that it was saved.
    pub(super) fn was_doomed(&self, loss: &Anomaly) -> bool {
        self.facts.operation(loss.op).returned == Some(loss.at)
    }

    /// Returns the question that "Why?" answers.
    pub fn question(&self, anomaly: &Anomaly) -> String {
        let op = anomaly.op;
        let witness = anomaly.witness.unwrap_or(op);
        let operation = self.facts.operation(op);
        let client = self.client(op);
        match anomaly.kind {
            AnomalyKind::LostWrite => {
                format!("Why {} the {} lost?", self.agreeing_with(op, ["was", "were"]), self.written(op))
            }
            AnomalyKind::TwoLeaders => "Why were there two leaders?".to_owned(),
            AnomalyKind::StaleRead => match (&operation.command, &self.facts.operation(witness).command) {
                (Command::Read, Command::Write(value)) => {
                    format!("Why did {client} get {} instead of {value}?", self.got(op))
                }
                _ => format!("Why did {client}’s {} miss the {}?", noun(operation), self.written(witness)),
            },
            AnomalyKind::NonMonotonicRead => {
                format!("Why did {client} get {} after {}?", self.got(op), self.got(witness))
            }
            AnomalyKind::Conflict => format!("Why did {client} get more than one value?"),
            _ if anomaly.is_refused => format!("Why was {} refused?", self.request(op)),
            _ if self.is_error(operation) => format!("Why did {} fail?", self.request(op)),
            _ => format!("Why did {} time out?", self.request(op)),
        }
    }
}
