//! The name of an anomaly, the sentence that states it, and the question about it.

use faultline_model::explain::{Anomaly, AnomalyKind, Fact};
use faultline_model::history::Command;

use super::{Wording, noun};
use crate::viz::cluster::labels::{self, Term};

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
        let operation = self.facts.operation(op);
        let client = self.client(op);
        match anomaly.kind {
            AnomalyKind::LostWrite if self.was_doomed(anomaly) => {
                let it_is = self.agreeing_with(op, ["it is", "they are"]);
                format!("{client} was told that the {}, but {it_is} already lost.", self.saved(op))
            }
            AnomalyKind::LostWrite => {
                format!(
                    "{client}’s {}, and then {} disappeared.",
                    self.saved(op),
                    self.agreeing_with(op, ["it", "they"])
                )
            }
            AnomalyKind::TwoLeaders => {
                let leader = |op| match self.facts.result(self.facts.operation(op))?.fact {
                    Fact::Acknowledged(replies) => replies.coordinator,
                    _ => None,
                };
                let leaders = [op, witness].into_iter().filter_map(leader).fold(0, |set, server| set | 1 << server);
                format!("{} both acknowledged writes as leader.", self.servers(leaders))
            }
            AnomalyKind::StaleRead => {
                let saw = match operation.action {
                    Command::Read => format!("{client} got"),
                    _ => format!("{client}’s withdrawal saw"),
                };
                let is_value = matches!(self.facts.operation(witness).action, Command::Write(_));
                let owner = if is_value { String::new() } else { format!("{}’s ", self.client(witness)) };
                let was = self.agreeing_with(witness, ["was", "were"]);
                format!("{saw} {}, although {owner}{} {was} already saved.", self.got(op), self.written(witness))
            }
            AnomalyKind::NonMonotonicRead => {
                let first = self.client(witness);
                let second = if first == client { String::new() } else { format!("{client} got ") };
                let older = if self.values(op).is_empty() && !self.is_live { "" } else { "the older " };
                format!("{first} got {}, and then {second}{older}{}.", self.got(witness), self.got(op))
            }
            AnomalyKind::Conflict if self.values(op).len() == 2 => {
                format!("{client} got both {}, as siblings.", self.got(op))
            }
            AnomalyKind::Conflict => format!("{client} got {}, as siblings.", self.got(op)),
            _ => format!("{} {}.", self.request(op), self.failed(operation, anomaly.is_refused)),
        }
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
            AnomalyKind::StaleRead => match (&operation.action, &self.facts.operation(witness).action) {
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
