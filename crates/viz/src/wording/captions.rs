//! A result and its cause in one or two sentences, for captions, logs and reports.

use faultline_model::analysis::explain::{
    Anomaly, AnomalyKind, Discard, Fact, Miss, Moment, Reason, Replacement, Replies, Shortfall, Skew,
};
use faultline_model::sim::history::Command;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::Wording;
use super::facts::Voice;

/// Follows a write that has timed out after some replica had stored it.
const MAY_TAKE_EFFECT: &str = " It may still take effect.";

/// Whether an explanation also says what may still come of a result.
#[derive(Clone, Copy, PartialEq)]
pub enum Outlook {
    Told,
    Withheld,
}

/// Handle to the lazily loaded code that finds and words the causes of results. That is about 25 kB of a lab's rest.
#[derive(Clone, Copy)]
pub struct Narrate {
    explain: fn(&Wording, OpId, Outlook) -> String,
    outlook: Outlook,
}

impl Narrate {
    /// Tells all. A chunk that names it loads its code.
    pub const FULL: Narrate = Narrate { explain, outlook: Outlook::Told };

    pub fn without_outlook(self) -> Narrate {
        Narrate { outlook: Outlook::Withheld, ..self }
    }

    /// Explains a request's anomaly if it ever has one, and otherwise its success.
    pub fn tell(self, wording: &Wording, op: OpId) -> String {
        (self.explain)(wording, op, self.outlook)
    }
}

fn explain(wording: &Wording, op: OpId, outlook: Outlook) -> String {
    match wording.facts.anomaly_of(op, Tick(u64::MAX)) {
        Some(anomaly) => wording.cause(anomaly, outlook),
        None => wording.success(op),
    }
}

impl Wording<'_> {
    /// Returns whether a request ever has an anomaly.
    pub fn has_problem(&self, op: OpId) -> bool {
        self.facts.anomaly_of(op, Tick(u64::MAX)).is_some()
    }

    /// Explains an anomaly. It leaves a read's result to the client's bubble.
    pub fn cause(&self, anomaly: &Anomaly, outlook: Outlook) -> String {
        let moments = self.facts.moments(anomaly);
        let misses = moments.iter().find_map(|moment| match &moment.fact {
            Fact::Missed(misses) => Some(&misses[..]),
            _ => None,
        });
        let misses = misses.unwrap_or_default();

        let op = anomaly.op;
        match (anomaly.kind, moments.last().map(|moment| &moment.fact)) {
            (AnomalyKind::LostWrite, _) => self.loss(anomaly, &moments, misses),
            (AnomalyKind::Conflict, _) => {
                format!("{} Neither writer had read the other’s value, so both are kept.", self.statement(anomaly))
            }
            (_, Some(Fact::Answered { replies, lacks: Some(write), .. })) => {
                self.missed_write(anomaly, replies, *write, misses)
            }
            (_, Some(Fact::Failed { shortfall: Shortfall::NotReceived | Shortfall::AnswerMissed, .. }))
                if !misses.is_empty() =>
            {
                format!("{} {}", self.statement(anomaly), self.misses(op, misses, Voice::Impersonal))
            }
            (_, Some(Fact::Failed { replies, shortfall, is_refused, kept_by })) => {
                let is_stored = *kept_by != 0;
                let doubt = if is_stored && outlook == Outlook::Told { MAY_TAKE_EFFECT } else { "" };
                self.failure(op, replies, *shortfall, *is_refused) + doubt
            }
            _ => self.statement(anomaly),
        }
    }

    /// Explains why those who answered a read lacked a write.
    fn missed_write(&self, anomaly: &Anomaly, replies: &Replies, write: OpId, misses: &[Miss]) -> String {
        let answer_clause = self.source(replies);
        let written = self.written(write);
        if self.facts.loss_of(write).is_some_and(|loss| loss.at <= anomaly.at) {
            return format!("{answer_clause}, but the {written} had been lost.");
        }

        if self.facts.discard_on_arrival(write).is_some() {
            return format!(
                "{answer_clause}, but the {written} had been discarded for a write with a later timestamp."
            );
        }

        // The miss may be that of a server which should have passed the write on.
        let reason = match misses {
            [miss] if miss.servers & replies.servers != 0 => self.reason(miss, Voice::Impersonal),
            _ => None,
        };
        let because = reason.map(|reason| format!(" because {reason}")).unwrap_or_default();
        format!("{answer_clause}, but had missed the {written}{because}.")
    }

    fn loss(&self, anomaly: &Anomaly, moments: &[Moment], misses: &[Miss]) -> String {
        let server = moments.iter().find_map(|moment| match &moment.fact {
            Fact::Acknowledged(replies) => Some(self.coordinator(replies)),
            _ => None,
        });
        let Some(server) = server else { return self.statement(anomaly) };
        let Some(loss) = self.facts.loss_of(anomaly.op) else { return self.statement(anomaly) };

        if let Some((leader, _)) = loss.election {
            return self.loss_by_election(anomaly, &server, leader, misses);
        }
        match moments.iter().find_map(|moment| moment.replacement) {
            Some(Replacement::Timestamp { discard, skew }) => {
                self.loss_by_timestamp(anomaly.op, &discard, skew, misses)
            }
            _ => self.statement(anomaly),
        }
    }

    /// Explains a write that `server` acknowledged, and that a new `leader` lacks.
    fn loss_by_election(&self, anomaly: &Anomaly, server: &str, leader: u8, misses: &[Miss]) -> String {
        let written = self.written(anomaly.op);
        let is_erased = misses.iter().any(|miss| miss.reason == Reason::Erased && miss.servers >> leader & 1 == 1);
        let leader = self.names.server(leader);

        let cause = if is_erased {
            format!("A crash erased the {written} from the log of {leader}. {leader} took over")
        } else if self.was_doomed(anomaly) {
            format!("{server} acknowledged the {written}, but {leader} had taken over without it")
        } else {
            format!("{server} acknowledged the {written} before {leader} had it. {leader} took over")
        };
        cause + ", so the write is lost."
    }

    /// Explains a write that lost to one with a later timestamp.
    fn loss_by_timestamp(&self, write: OpId, discard: &Discard, skew: Option<Skew>, misses: &[Miss]) -> String {
        let winner = discard.kept;
        let client = self.client(write);
        let written = self.written(write);
        let rival = self.client(winner);
        let kept = self.written(winner);

        let [write, winner] = [write, winner].map(|op| self.facts.operation(op));
        if skew.is_some() {
            return format!(
                "{rival}’s {kept} is older than {client}’s {written}. Clock skew gave it the later timestamp, so the \
                 {written} is lost."
            );
        }

        let cause = if winner.invoked < write.invoked && winner.received > write.received {
            format!("{rival} sent the {kept} first, but it was delayed.")
        } else if matches!(misses, [Miss { reason: Reason::Partition | Reason::Cut(_) | Reason::Down, .. }]) {
            self.misses(write.id, misses, Voice::Impersonal)
        } else if discard.is_concurrent {
            format!("{client} and {rival} wrote concurrently.")
        } else {
            format!("{rival}’s {kept} has the later timestamp.")
        };
        format!("{cause} The last write wins, so {client}’s {written} is lost.")
    }

    /// States the result of a request that was served.
    pub fn achievement(&self, op: OpId) -> String {
        let operation = self.facts.operation(op);
        match operation.command {
            Command::Read => format!("{} got {}.", self.client(op), self.got(op)),
            _ if operation.outcome.is_done() => format!("{} succeeded.", self.request(op)),
            _ => format!("{} was declined.", self.request(op)),
        }
    }

    /// Explains a request that was served.
    pub fn success(&self, op: OpId) -> String {
        let operation = self.facts.operation(op);
        let sentence = self.facts.result(operation).map(|moment| self.moment(&moment)).unwrap_or_default();
        let write = operation.outcome.seen().first().map(|seen| self.facts.operation(seen.write));
        let has_failed = write.is_some_and(|write| {
            !write.outcome.is_done() && write.returned.is_some_and(|at| Some(at) <= operation.returned)
        });
        match operation.command {
            Command::Read if has_failed => sentence + " That write had timed out, but it was stored.",
            _ => sentence,
        }
    }
}
