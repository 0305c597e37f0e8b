//! Why a server lacked a write, or did not reply to a request.

use super::RunFacts;
use super::exchange::{Exchange, Shortfall};
use crate::fault_state::FaultState;
use crate::history::{Command, Operation};
use crate::ids::{Endpoint, MessageId};
use crate::quorum_system::members;
use crate::scenario::Action;
use crate::tick::Tick;
use crate::trace::{DeliveryStatus, EventKind, MessageRecord};

/// What kept a message from a server. An endpoint here is a server or a client, as the picture shows them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reason {
    /// The server's link to this endpoint was cut, without a [partition](crate::fault_state).
    Cut(Endpoint),
    Partition,
    /// The server was down.
    Down,
    /// This server crashed before it had passed the write on.
    Unsent(u8),
    /// This server had not passed the write on yet.
    Pending(u8),
    /// The message was still on its way.
    Late,
    /// The network lost the message.
    Lost,
    /// The server had received the write, but a crash erased its log.
    Erased,
    /// The server had received the write, but not applied it.
    Unapplied,
    /// The server had received the write, but kept one with a later timestamp.
    Outranked,
    /// The server was not one of the write's replicas.
    NotAReplica,
    /// The server had received the request, but had not agreed to it.
    Unconfirmed,
}

/// Servers that missed something for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Miss {
    /// The set of servers.
    pub servers: u32,
    pub reason: Reason,
    /// Whether the servers got the request, and it was their reply that did not arrive.
    pub is_reply: bool,
    /// The other end of the link that the message took, or would have taken.
    pub peer: Option<Endpoint>,
}

/// One server's miss, with its time and the time at which a picture shows it best.
#[derive(Clone, Copy)]
pub(super) struct TimedMiss {
    pub miss: Miss,
    pub at: Tick,
    pub shown_at: Tick,
}

impl RunFacts {
    /// Returns the first time from `from` to `until` at which a replica crashed.
    pub(super) fn crash_between(&self, replica: u8, from: Tick, until: Tick) -> Option<Tick> {
        let is_crash = |step: u16| self.source.steps()[usize::from(step)].deed == Action::Crash(replica);
        let mut events = self.events_between(from, until);
        events.find(|event| matches!(event.what, EventKind::Step(step) if is_crash(step))).map(|event| event.at)
    }

    /// Returns the messages that carry a write and were sent by `until`.
    pub(super) fn carriers(&self, write: &Operation, until: Tick) -> impl Iterator<Item = MessageRecord> {
        let records = self.source.records();
        let first = records.partition_point(|record| record.sent < write.invoked);
        let sent = (first as u32..).zip(&records[first..]).take_while(move |(_, record)| record.sent <= until);
        sent.filter(move |(message, _)| self.source.carries(MessageId(*message), write.id)).map(|(_, record)| *record)
    }

    /// Returns when a replica first received a write, if that was before `at`.
    pub(super) fn received(&self, replica: u8, write: &Operation, exchange: &Exchange, at: Tick) -> Option<Tick> {
        let own = exchange.coordinator.filter(|(coordinator, _)| *coordinator == replica).map(|(_, received)| received);
        let copies = self.carriers(write, at).filter(|record| record.to == Endpoint::Replica(replica));
        let arrivals =
            copies.filter(|record| record.fate == DeliveryStatus::Delivered).filter_map(|record| record.ended);
        own.into_iter().chain(arrivals).filter(|received| *received < at).min()
    }

    /// Explains why a replica lacked a write at `at`. `exchange` is the write's.
    pub(super) fn missed_write(
        &self,
        replica: u8,
        write: &Operation,
        exchange: &Exchange,
        at: Tick,
    ) -> Option<TimedMiss> {
        let on = MissContext { facts: self, operation: write, exchange };
        if let Some(received) = self.received(replica, write, exchange, at) {
            return Some(on.received_in_vain(replica, received, at));
        }
        if let Some(first) = self.carriers(write, at).find(|record| record.to == Endpoint::Replica(replica)) {
            return Some(on.undelivered(replica, &first, at));
        }
        on.unsent(replica, at)
    }

    /// Returns whether a server that has received a write may prefer one that is not newer.
    fn may_be_outranked(&self, write: &Operation) -> bool {
        let has_skew = self.source.steps().iter().any(|step| matches!(step.deed, Action::Skew(..)));
        self.elections.is_empty() && (has_skew || !matches!(write.action, Command::Write(_)))
    }

    /// Explains the silence of the servers that a failed request needed.
    pub(super) fn silences(&self, operation: &Operation, exchange: &Exchange, shortfall: Shortfall) -> Vec<TimedMiss> {
        let on = MissContext { facts: self, operation, exchange };
        let gave_up = exchange.answer.map(|answer| answer.sent).or(operation.returned).unwrap_or(operation.invoked);

        match (shortfall, exchange.coordinator) {
            (Shortfall::NotReceived, _) => {
                exchange.undelivered.iter().filter_map(|request| on.undelivered_request(request, gave_up)).collect()
            }
            (Shortfall::AnswerMissed, _) => {
                exchange.answer.iter().filter_map(|answer| on.undelivered_reply(answer, operation.returned?)).collect()
            }
            (Shortfall::Unreachable, Some((coordinator, at))) => {
                members(exchange.rules.homes).filter_map(|replica| on.unreachable(replica, coordinator, at)).collect()
            }
            (Shortfall::TooFewReplies, _) => {
                exchange.asked.iter().filter_map(|asked| on.silence(asked, gave_up)).collect()
            }
            _ => Vec::new(),
        }
    }
}

/// The operation whose messages are explained.
struct MissContext<'a> {
    facts: &'a RunFacts,
    operation: &'a Operation,
    exchange: &'a Exchange,
}

impl MissContext<'_> {
    /// Explains why a replica lacked the write at `at`, although it had received it.
    fn received_in_vain(&self, replica: u8, received: Tick, at: Tick) -> TimedMiss {
        if self.exchange.rules.erases_logs
            && let Some(crashed) = self.facts.crash_between(replica, received, at)
        {
            self.miss(replica, Reason::Erased, None, crashed)
        } else if self.facts.may_be_outranked(self.operation) {
            self.miss(replica, Reason::Outranked, None, received)
        } else {
            self.miss(replica, Reason::Unapplied, None, at)
        }
    }

    /// Explains why nobody had sent the write to a replica by `at`. Returns `None` if it was not yet accepted.
    fn unsent(&self, replica: u8, at: Tick) -> Option<TimedMiss> {
        let rules = &self.exchange.rules;
        let (coordinator, accepted) = self.exchange.coordinator.filter(|(_, accepted)| *accepted <= at)?;
        let is_server = rules.servers >> replica & 1 == 1;
        if !is_server {
            return Some(self.miss(replica, Reason::NotAReplica, None, accepted));
        }

        let peer = Some(self.endpoint(Endpoint::Replica(coordinator)));
        let server = self.facts.source.server(coordinator);
        let has_passed_it_on = || self.is_ever_sent_by(coordinator) && !self.exchange.asked.is_empty();
        if let Some(server) = server
            && let Some(crashed) = self.facts.crash_between(coordinator, accepted, at)
            && !has_passed_it_on()
        {
            return Some(self.miss(replica, Reason::Unsent(server), peer, crashed));
        }

        if let Some(miss) = self.unreachable(replica, coordinator, accepted) {
            return Some(miss);
        }
        // A leaderless coordinator sends to all of a write's replicas together, so this server was not one of them.
        let is_leaderless = rules.quorum.is_some();
        if is_leaderless {
            return Some(self.miss(replica, Reason::NotAReplica, None, accepted));
        }
        Some(self.miss(replica, server.map_or(Reason::Late, Reason::Pending), peer, at))
    }

    fn is_ever_sent_by(&self, replica: u8) -> bool {
        self.facts.carriers(self.operation, Tick(u64::MAX)).any(|record| record.from == Endpoint::Replica(replica))
    }

    /// Explains why the message `asked` had no reply when the coordinator gave up. Returns `None` if it had one.
    fn silence(&self, asked: &MessageRecord, gave_up: Tick) -> Option<TimedMiss> {
        let replica = asked.to.replica()?;
        if self.exchange.replies.iter().any(|reply| reply.replica == replica) {
            return None;
        }
        if let Some(reply) = self.exchange.sent_replies.iter().find(|reply| reply.from == asked.to) {
            return self.undelivered_reply(reply, gave_up);
        }

        let has_arrived = asked.fate == DeliveryStatus::Delivered && asked.ended <= Some(gave_up);
        if has_arrived {
            Some(self.miss(replica, Reason::Unconfirmed, None, asked.ended?))
        } else {
            self.undelivered_request(asked, gave_up)
        }
    }

    fn undelivered_request(&self, request: &MessageRecord, at: Tick) -> Option<TimedMiss> {
        Some(self.undelivered(request.to.replica()?, request, at))
    }

    fn undelivered_reply(&self, reply: &MessageRecord, at: Tick) -> Option<TimedMiss> {
        let mut timed = self.undelivered(reply.from.replica()?, reply, at);
        timed.miss.is_reply = true;
        Some(timed)
    }

    /// Converts one of the simulator's endpoints to a server, or to the client for which it coordinates.
    fn endpoint(&self, endpoint: Endpoint) -> Endpoint {
        match endpoint.replica().map(|replica| self.facts.source.server(replica)) {
            Some(Some(server)) => Endpoint::Replica(server),
            Some(None) => Endpoint::Client(self.operation.client),
            None => endpoint,
        }
    }

    fn miss(&self, replica: u8, reason: Reason, peer: Option<Endpoint>, at: Tick) -> TimedMiss {
        let miss = Miss { servers: self.facts.servers_of([replica]), reason, is_reply: false, peer };
        TimedMiss { miss, at, shown_at: at }
    }

    /// Returns the reason for a link that is cut at `at`.
    fn cut(&self, peer: Endpoint, at: Tick) -> Reason {
        let faults = FaultState::at(self.facts.source.steps(), at);
        let is_partition = peer.replica().is_some() && faults.separates(self.exchange.rules.servers);
        if is_partition { Reason::Partition } else { Reason::Cut(self.endpoint(peer)) }
    }

    /// Explains a message to or from `replica` that had not arrived by `at`.
    fn undelivered(&self, replica: u8, record: &MessageRecord, at: Tick) -> TimedMiss {
        let other = if record.to == Endpoint::Replica(replica) { record.from } else { record.to };
        let peer = Some(self.endpoint(other));
        let Some(ended) = record.ended.filter(|ended| *ended <= at) else {
            return self.miss(replica, Reason::Late, peer, at);
        };
        let reason = match record.fate {
            DeliveryStatus::Cut => self.cut(other, ended),
            DeliveryStatus::Down => Reason::Down,
            DeliveryStatus::Lost | DeliveryStatus::Dropped => Reason::Lost,
            DeliveryStatus::Underway | DeliveryStatus::Delivered => Reason::Late,
        };
        // The simulator drops a message as it is sent, whereas a picture lets it travel to the middle of its link.
        let middle = Tick(record.sent.0.midpoint(record.due.0));
        TimedMiss { shown_at: ended.max(middle).min(at), ..self.miss(replica, reason, peer, ended) }
    }

    /// Explains why `coordinator` could not reach `replica` at `at`, if it could not.
    fn unreachable(&self, replica: u8, coordinator: u8, at: Tick) -> Option<TimedMiss> {
        let faults = FaultState::at(self.facts.source.steps(), at);
        let sender = Endpoint::Replica(coordinator);
        let reason = if !faults.is_up(replica) {
            Reason::Down
        } else if faults.is_link_down(sender, Endpoint::Replica(replica)) {
            self.cut(sender, at)
        } else {
            return None;
        };
        Some(self.miss(replica, reason, Some(self.endpoint(sender)), at))
    }
}
