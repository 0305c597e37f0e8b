//! The quorums of a leaderless run, live or finite: who replied to each request, the W and R badges, and the sentence
//! that explains each result.

pub mod marks;
mod replies;
mod sentences;

use faultline_model::explain::{Anomaly, RunFacts};
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::ids::Endpoint;
use faultline_model::protocols::leaderless::{Message, WithOptions};
use faultline_model::quorum_system::members;
use faultline_model::tick::Tick;
use faultline_model::trace::{DeliveryStatus, Payload, Trace};

pub use self::marks::marks;
use self::replies::{Reply, owners, senders};
use crate::lab_kit::sim::narration::violations::all_of;
use crate::viz::cluster::actions::server_list;
use crate::viz::time_order::sort_by_time;

/// Who collects the replies to a request, as the picture shows it.
#[derive(Clone, Copy)]
pub enum Coordinator<'a> {
    /// The client itself. The values count up from 0.
    Client,
    /// The server that the client asked. It replies too if it is one of the `n` replicas, with the values that `own`
    /// lists for that operation.
    Server { n: u8, own: &'a [Vec<Value>] },
}

/// A leaderless trace with what it does not record itself.
pub struct QuorumTrace<'a> {
    pub trace: &'a Trace<WithOptions>,
    pub coordinator: Coordinator<'a>,
    /// The settings, each with the time from which it applies. Not empty.
    pub phases: &'a [(Tick, &'a WithOptions)],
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
            operations.iter().map(|it| self.own_reply(it).into_iter().collect()).collect();
        for (record, payload) in self.trace.messages() {
            let (Payload::Peer(message), Endpoint::Replica(server), Endpoint::Replica(_)) =
                (payload, record.from, record.to)
            else {
                continue;
            };
            let (task, is_read, value) = match message {
                Message::Stored { task, .. } | Message::Kept { task, .. } => (task, false, String::new()),
                Message::Fetched { task, versions, .. } => (task, true, self.text(versions.iter().map(|it| &it.value))),
                _ => continue,
            };
            let operation = &operations[task.0 as usize];
            let replies = &mut replies[task.0 as usize];
            // A timeout comes before a reply of the same instant.
            let is_in_time = |arrived: &Tick| {
                operation.returned.is_none_or(|end| *arrived < end || *arrived == end && operation.outcome.is_done())
            };
            let arrived = record.ended.filter(|_| record.fate == DeliveryStatus::Delivered).filter(is_in_time);
            let owner = if let Message::Kept { owner, .. } = message { *owner } else { server };
            if let Some(arrived) = arrived.filter(|_| is_read != operation.action.is_write()) {
                replies::add(replies, Reply { server, owner, arrived, value });
            }
        }
        let mut anomalies = vec![None; operations.len()];
        for anomaly in self.facts.anomalies() {
            anomalies[anomaly.op.0 as usize] = Some(anomaly);
        }
        let rounds = operations.iter().zip(replies).zip(anomalies);
        rounds.map(|((operation, replies), anomaly)| self.round(operation, replies, anomaly)).collect()
    }

    fn round(&self, operation: &Operation, mut replies: Vec<Reply>, anomaly: Option<&Anomaly>) -> Round {
        // A change in the instant of a request comes after it.
        let (_, protocol) = self.phases.iter().rfind(|(from, _)| *from < operation.invoked).unwrap_or(&self.phases[0]);
        let (size, quorum) = match (operation.action.is_write(), protocol.options.quorums.as_ref()) {
            (true, quorums) => (protocol.inner.w, quorums.map(|quorums| &quorums.write)),
            (false, quorums) => (protocol.inner.r, quorums.map(|quorums| &quorums.read)),
        };
        let n_needed = quorum.map_or(size.into(), |quorum| {
            sort_by_time(&mut replies, |reply| reply.arrived);
            (1..=replies.len()).find(|n| quorum.is_met(owners(&replies[..*n]))).unwrap_or(replies.len() + 1)
        });
        let coordinator =
            Some(operation.replica).filter(|it| protocol.options.first_client.is_none_or(|first| *it < first));
        // More replies may reach a coordinating server while its response is on the way.
        let n_counted = match (&operation.outcome, coordinator) {
            (Outcome::Failed { n_answers, .. } | Outcome::Refused { n_answers, .. }, Some(_)) => {
                usize::from(*n_answers)
            }
            _ => n_needed,
        };
        while replies.len() > n_counted {
            let latest = (0..replies.len()).max_by_key(|nth| replies[*nth].arrived);
            replies.remove(latest.unwrap_or_default());
        }
        let votes = quorum.and_then(|quorum| quorum.votes_of(owners(&replies)));
        let size = (quorum.is_none() || votes.is_some()).then_some(size);
        let earlier = &self.trace.operations[..operation.id.0 as usize];
        let is_write = |it: &Operation| it.action.is_write() && it.key == operation.key;
        let was_refused = |it: &Operation| matches!(it.outcome, Outcome::Refused { .. });
        let write = earlier.iter().rfind(|it| is_write(it) && !was_refused(it));
        let follows_failed_write =
            write.is_some_and(|it| !it.outcome.is_done() && it.returned.is_some_and(|at| at <= operation.invoked));
        let value = self.value_of(operation);
        let overlaps_write =
            self.trace.operations.iter().take_while(|it| Some(it.invoked) <= operation.returned).any(|it| {
                let is_unfinished = it.returned.is_none_or(|at| at > operation.invoked);
                is_unfinished && is_write(it) && !was_refused(it) && self.value_of(it) != value
            });
        let operation = operation.clone();
        let is_refused = anomaly.is_some_and(|anomaly| anomaly.is_refused);
        let is_outdated = anomaly.is_some_and(|anomaly| anomaly.witness.is_some());
        Round {
            operation,
            coordinator,
            n_needed,
            size,
            votes,
            replies,
            n: protocol.inner.n,
            is_refused,
            value,
            is_outdated,
            follows_failed_write,
            overlaps_write,
        }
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
        match &operation.action {
            Command::Write(value) => value.to_string(),
            Command::Read => self.text(operation.outcome.seen().iter().map(|seen| &seen.value)),
            _ => "update".to_owned(),
        }
    }

    fn text<'v>(&self, values: impl Iterator<Item = &'v Value>) -> String {
        match self.coordinator {
            Coordinator::Client => {
                let values: Vec<&Value> = values.collect();
                if values.is_empty() { "0".to_owned() } else { all_of(values) }
            }
            Coordinator::Server { .. } => all_of(values),
        }
    }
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
        !self.operation.action.is_write()
    }

    /// Returns the servers that replied, in order of their names.
    fn servers(&self) -> Vec<u8> {
        members(senders(&self.replies)).collect()
    }

    /// Returns an outdated reply to a correct read, if another reply has the value that the read returned.
    fn outvoted(&self) -> Option<&Reply> {
        let with = |is_same: bool| self.replies.iter().find(|reply| (reply.value == self.value) == is_same);
        with(true).and(with(false)).filter(|_| self.is_read() && self.operation.outcome.is_done() && !self.is_outdated)
    }

    /// Names the servers that returned `value`.
    fn returners(&self, value: &str) -> String {
        let has_value = |server: &u8| self.replies.iter().any(|reply| reply.server == *server && reply.value == value);
        server_list(&self.servers().into_iter().filter(has_value).collect::<Vec<_>>())
    }
}
