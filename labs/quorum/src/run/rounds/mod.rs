//! The quorums of a leaderless run, live or finite: who replied to each request, the W and R badges, and the sentence
//! that explains each result.

mod digest;
pub mod marks;
mod progress;
mod replies;
mod sentences;

use faultline_model::analysis::checks::all_of;
use faultline_model::analysis::explain::{Anomaly, RunFacts};
use faultline_model::protocols::leaderless::{Leaderless, Message};
use faultline_model::protocols::quorum_system::members;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord, Payload, Trace};
use faultline_model::units::ids::{Endpoint, OpId, ShortStr};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::server_list;

pub use self::digest::digest;
pub use self::marks::marks;
pub use self::progress::with_progress;
use self::replies::{Reply, owners, senders};

/// Who collects the replies to a request, as the picture shows it.
#[derive(Clone, Copy)]
pub enum Coordinator<'a> {
    /// The client itself. The values count up.
    Client,
    /// The server that the client asked. It replies too if it is one of the `n` replicas, with the values that `own`
    /// lists for that operation.
    Server { n: u8, own: &'a [Vec<Value>] },
}

/// A leaderless trace with what it does not record itself.
pub struct QuorumTrace<'a> {
    pub trace: &'a Trace<Leaderless>,
    pub coordinator: Coordinator<'a>,
    /// The settings, each with the time from which it applies. Not empty.
    pub phases: &'a [(Tick, &'a Leaderless)],
    pub facts: &'a RunFacts,
}

/// A request and the replies that decided it.
pub struct Round {
    pub operation: Operation,
    /// The coordinating server, unless the client coordinates.
    coordinator: Option<u8>,
    /// The number of replies that make the quorum. With votes or sets, that depends on who replies.
    n_needed: usize,
    /// R or W, unless the quorums are sets.
    size: Option<u8>,
    /// The votes of the replies, if the quorums count votes.
    votes: Option<u32>,
    replies: Vec<Reply>,
    /// The number of replicas. Any further server is a spare.
    n: u8,
    /// Whether the coordinator refused the request without asking any replica.
    is_refused: bool,
    /// The value written or read.
    value: String,
    /// Whether a read returned an older value than it should have.
    is_outdated: bool,
    /// Whether the latest write before this request ended without a quorum, so that only some servers may have it.
    follows_failed_write: bool,
    /// Whether a write of another value was in progress during this request.
    overlaps_write: bool,
}

impl QuorumTrace<'_> {
    /// Returns a round for each operation.
    pub fn rounds(&self) -> Vec<Round> {
        let operations = &self.trace.operations;

        let mut replies: Vec<Vec<Reply>> =
            operations.iter().map(|operation| self.own_reply(operation).into_iter().collect()).collect();
        for (record, payload) in self.trace.messages_with_payloads() {
            if let Some((op, reply)) = self.timely_reply(record, payload) {
                replies::add(&mut replies[op.0 as usize], reply);
            }
        }

        let mut anomalies = vec![None; operations.len()];
        for anomaly in self.facts.anomalies() {
            anomalies[anomaly.op.0 as usize] = Some(anomaly);
        }

        let rounds = operations.iter().zip(replies).zip(anomalies);
        rounds.map(|((operation, replies), anomaly)| self.round(operation, replies, anomaly)).collect()
    }

    /// Returns a message as a reply, with its operation, if it is one that reached the coordinator in time.
    fn timely_reply(&self, record: &MessageRecord, payload: &Payload<Message>) -> Option<(OpId, Reply)> {
        let Payload::Peer(message) = payload else { return None };
        let (Endpoint::Replica(server), Endpoint::Replica(_)) = (record.from, record.to) else { return None };
        let (op, value) = match message {
            Message::Stored { task, .. } | Message::Kept { task, .. } => (*task, String::new()),
            Message::Fetched { task, versions, .. } => (*task, self.text(versions.iter().map(|it| &it.value))),
            _ => return None,
        };

        let operation = &self.trace.operations[op.0 as usize];
        let arrived = record.ended?;
        let is_fetched = matches!(message, Message::Fetched { .. });
        let fits_operation = is_fetched != operation.command.is_write();
        if record.status != DeliveryStatus::Delivered || !fits_operation || !is_in_time(operation, arrived) {
            return None;
        }

        let owner = if let Message::Kept { owner, .. } = message { *owner } else { server };
        Some((op, Reply { server, owner, arrived, value }))
    }

    /// Builds an operation's round, keeping only the `replies` that decided it.
    fn round(&self, operation: &Operation, mut replies: Vec<Reply>, anomaly: Option<&Anomaly>) -> Round {
        // A change in the instant of a request comes after it.
        let (_, protocol) = self.phases.iter().rfind(|(from, _)| *from < operation.invoked).unwrap_or(&self.phases[0]);
        let is_write = operation.command.is_write();
        let size = if is_write { protocol.w } else { protocol.r };
        // Votes or listed sets. Without them, any `size` replicas are a quorum.
        let custom_quorum = protocol.quorums.as_ref().map(|both| if is_write { &both.write } else { &both.read });
        let is_coordinated_by_server = protocol.first_client.is_none_or(|first| operation.replica < first);

        let n_needed = match custom_quorum {
            Some(custom_quorum) => {
                replies.sort_by_cached_key(|reply| reply.arrived);
                replies::n_until_met(&replies, custom_quorum)
            }
            None => size.into(),
        };

        // More replies may reach a coordinating server while its response is on the way.
        let n_counted = match operation.outcome {
            Outcome::Failed { n_answers, .. } | Outcome::Refused { n_answers, .. } if is_coordinated_by_server => {
                n_answers.into()
            }
            _ => n_needed,
        };
        replies::keep_earliest(&mut replies, n_counted);

        let votes = custom_quorum.and_then(|custom_quorum| custom_quorum.votes_of(owners(&replies)));
        // Listed sets have no R or W.
        let has_size = custom_quorum.is_none() || votes.is_some();
        let value = self.value_of(operation);
        Round {
            operation: operation.clone(),
            coordinator: is_coordinated_by_server.then_some(operation.replica),
            n_needed,
            size: has_size.then_some(size),
            votes,
            replies,
            n: protocol.n,
            is_refused: anomaly.is_some_and(|anomaly| anomaly.is_refused),
            is_outdated: anomaly.is_some_and(|anomaly| anomaly.witness.is_some()),
            follows_failed_write: self.follows_failed_write(operation),
            overlaps_write: self.overlaps_write(operation, &value),
            value,
        }
    }

    /// Returns whether the latest write before `operation` had ended without a quorum when `operation` started.
    fn follows_failed_write(&self, operation: &Operation) -> bool {
        let earlier = &self.trace.operations[..operation.id.0 as usize];
        let Some(write) = earlier.iter().rfind(|other| may_change(other, operation.key)) else { return false };
        !write.outcome.is_done() && write.returned.is_some_and(|at| at <= operation.invoked)
    }

    /// Returns whether a write of something other than `value` was in progress during `operation`.
    fn overlaps_write(&self, operation: &Operation, value: &str) -> bool {
        let mut started = self.trace.operations.iter().take_while(|other| Some(other.invoked) <= operation.returned);
        started.any(|other| {
            let is_unfinished = other.returned.is_none_or(|at| at > operation.invoked);
            is_unfinished && may_change(other, operation.key) && self.value_of(other) != value
        })
    }

    /// Returns a coordinating replica's reply to itself, for which it sends no message.
    fn own_reply(&self, operation: &Operation) -> Option<Reply> {
        let Coordinator::Server { n, own } = self.coordinator else { return None };
        let server = operation.replica;
        let arrived = operation.received?;
        (server < n).then(|| Reply {
            server,
            owner: server,
            arrived,
            value: self.text(own[operation.id.0 as usize].iter()),
        })
    }

    fn value_of(&self, operation: &Operation) -> String {
        match &operation.command {
            Command::Write(value) => value.to_string(),
            Command::Read => self.text(operation.outcome.seen().iter().map(|seen| &seen.value)),
            _ => "update".to_owned(),
        }
    }

    fn text<'v>(&self, values: impl Iterator<Item = &'v Value>) -> String {
        match self.coordinator {
            Coordinator::Client => {
                let values: Vec<&Value> = values.collect();
                if values.is_empty() { self.facts.initial_value().to_string() } else { all_of(values) }
            }
            Coordinator::Server { .. } => all_of(values),
        }
    }
}

/// Returns whether a reply arrived before its request ended. A timeout comes before a reply of the same instant.
fn is_in_time(operation: &Operation, arrived: Tick) -> bool {
    operation.returned.is_none_or(|end| arrived < end || arrived == end && operation.outcome.is_done())
}

/// Returns whether an operation is a write of `key` that was not refused.
fn may_change(operation: &Operation, key: ShortStr) -> bool {
    operation.command.is_write() && operation.key == key && !matches!(operation.outcome, Outcome::Refused { .. })
}

impl Round {
    /// Returns whether both requests are writes that succeeded on quorums without a common server.
    pub fn is_disjoint_write(&self, other: &Round) -> bool {
        [self, other].iter().all(|round| !round.is_read() && round.operation.outcome.is_done() && round.has_quorum())
            && senders(&self.replies) & senders(&other.replies) == 0
    }

    /// Returns the coordinating server, unless the client coordinates.
    pub fn coordinator(&self) -> Option<u8> {
        self.coordinator
    }

    fn has_quorum(&self) -> bool {
        self.replies.len() >= self.n_needed
    }

    fn is_read(&self) -> bool {
        !self.operation.command.is_write()
    }

    /// Returns the servers that replied, in order of their names.
    fn servers(&self) -> Vec<u8> {
        members(senders(&self.replies)).collect()
    }

    /// Returns an outdated reply to a correct read, if another reply has the value that the read returned.
    fn outvoted(&self) -> Option<&Reply> {
        let is_correct_read = self.is_read() && self.operation.outcome.is_done() && !self.is_outdated;
        if !is_correct_read || !self.replies.iter().any(|reply| reply.value == self.value) {
            return None;
        }
        self.replies.iter().find(|reply| reply.value != self.value)
    }

    /// Names the servers that returned `value`.
    fn returners(&self, value: &str) -> String {
        let has_value = |server: &u8| self.replies.iter().any(|reply| reply.server == *server && reply.value == value);
        server_list(&self.servers().into_iter().filter(has_value).collect::<Vec<_>>())
    }
}
