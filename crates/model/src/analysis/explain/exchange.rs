//! The messages of one request: who coordinated it, who was asked, and whose replies counted.

use super::evidence::Traced;
use super::{Needs, Role, Rules, RunFacts};
use crate::sim::history::{Operation, Outcome};
use crate::sim::trace::{Event, EventKind};
use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

/// The servers that decided a request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replies {
    /// The coordinating server. `None` if the request reached none, or if its client has its own coordinator.
    pub coordinator: Option<u8>,
    /// The set of servers whose replies counted. A coordinating replica is one of them.
    pub servers: u32,
    /// Each stand-in, with a replica for which it replied. One that also replied for itself is paired with itself too.
    pub stand_ins: Vec<(u8, u8)>,
    pub needs: Needs,
    /// The votes of the replies, if the quorums count votes.
    pub n_votes: Option<u32>,
    /// Whether a request succeeded with too few replies, because a server stood in for the silent replicas.
    pub is_padded: bool,
    /// Whether they replied to a read. That may be the first round of an update.
    pub is_read: bool,
}

/// The reason that a request got no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Shortfall {
    /// The request, or its forwarded copy, did not arrive.
    NotReceived,
    /// Its server crashed before it answered.
    Crashed,
    /// Its server asked nobody and did not answer: it knew no leader, or was still waiting for an entry.
    NotServed,
    /// Too few replicas were reachable, so none was asked.
    Unreachable,
    TooFewReplies,
    /// The other servers rejected a round as out of date, and the next did not finish in time.
    Preempted,
    /// Enough replied, but a further round trip did not finish in time.
    FurtherRound,
    /// It was carried out, but the answer did not arrive in time.
    AnswerMissed,
    /// Its server had the replies that it needed, and did not answer. The trace does not say why.
    NotAnswered,
}

/// A reply that counted. Both ids are the simulator's.
#[derive(Clone, Copy)]
pub(super) struct Reply {
    pub replica: u8,
    pub owner: u8,
    /// When the replica read or stored the value.
    pub sent: Tick,
    /// The reply, or for a coordinator's own the request.
    pub message: Traced,
}

/// The messages of one request, up to its answer.
pub(super) struct Exchange {
    pub rules: Rules,
    pub is_read: bool,
    /// The replica that last received the request, and when.
    pub coordinator: Option<(u8, Tick)>,
    /// The message with which it did.
    pub accepted: Option<Traced>,
    /// The request or its forwarded copy, while that has not arrived.
    pub undelivered: Option<Traced>,
    /// The first message of the latest round to each replica.
    pub asked: Vec<Traced>,
    /// The replies of the latest round, whether they arrived or not.
    pub sent_replies: Vec<Traced>,
    pub replies: Vec<Reply>,
    pub answer: Option<Traced>,
    /// Whether any replica was asked to carry out the request.
    pub was_attempted: bool,
    was_rejected: bool,
    /// The position of the latest round.
    position: u32,
    /// The set of replicas that the latest round has reached.
    reached: u32,
}

impl RunFacts {
    /// Returns the events from `from` to `until`, inclusive.
    pub(super) fn events_between(&self, from: Tick, until: Tick) -> impl Iterator<Item = &Event> {
        let events = self.source.events();
        events[events.partition_point(|event| event.at < from)..].iter().take_while(move |event| event.at <= until)
    }

    /// Follows a request's messages until it is answered, or until its client gives up.
    pub(super) fn exchange(&self, operation: &Operation) -> Exchange {
        let mut rules = self.source.rules(operation);
        if self.has_own_copies && rules.needs == Needs::Replicas(1) {
            rules.needs = Needs::OwnCopy;
        }

        let mut exchange = Exchange::new(rules, !operation.command.is_write());
        for event in self.events_between(operation.invoked, operation.returned.unwrap_or(Tick(u64::MAX))) {
            if event.kind == EventKind::Returned(operation.id) || exchange.answer.is_some() {
                break;
            }
            let (EventKind::Sent(message) | EventKind::Delivered(message)) = event.kind else { continue };
            let Some(role) = self.source.role(message, operation) else { continue };
            match event.kind {
                EventKind::Sent(_) => exchange.on_sent(role, self.message(message)),
                _ => exchange.on_delivered(role, self.message(message), event.at),
            }
        }
        exchange
    }

    /// Returns whether a request was refused. This is the one definition of a refusal: a server has rejected the request,
    /// and no replica was asked to carry it out. Any other request without an answer has timed out.
    pub fn is_refused(&self, operation: &Operation) -> bool {
        matches!(operation.outcome, Outcome::Refused { .. }) && !self.exchange(operation).was_attempted
    }

    /// Converts a set of the simulator's replicas to a set of servers.
    pub(super) fn servers_of(&self, replicas: impl IntoIterator<Item = u8>) -> u32 {
        replicas.into_iter().filter_map(|replica| self.source.server(replica)).fold(0, |set, server| set | 1 << server)
    }

    /// Returns the replies that counted, with a coordinating replica's own in first place.
    pub(super) fn counted(&self, exchange: &Exchange) -> Vec<Reply> {
        let mut counted: Vec<Reply> = Vec::new();
        for reply in exchange.own_reply().into_iter().chain(exchange.replies.iter().copied()) {
            let is_new = counted.iter().all(|other| other.owner != reply.owner);
            if is_new && !exchange.is_met_by(&counted) {
                counted.push(reply);
            }
        }
        counted
    }

    pub(super) fn replies(&self, operation: &Operation, exchange: &Exchange) -> Replies {
        let counted = self.counted(exchange);
        let stands_in = |replica: u8| counted.iter().any(|reply| reply.replica == replica && reply.owner != replica);
        let stand_ins = counted.iter().filter(|reply| stands_in(reply.replica));
        let quorum = exchange.rules.quorum.as_ref();
        Replies {
            coordinator: exchange.coordinator.and_then(|(replica, _)| self.source.server(replica)),
            servers: self.servers_of(counted.iter().map(|reply| reply.replica)),
            stand_ins: stand_ins.map(|reply| (reply.replica, reply.owner)).collect(),
            needs: exchange.rules.needs,
            n_votes: quorum.and_then(|quorum| quorum.votes_of(owners(&counted))),
            is_padded: operation.outcome.is_done() && quorum.is_some() && !exchange.is_met_by(&counted),
            is_read: exchange.is_read,
        }
    }

    pub(super) fn shortfall(&self, operation: &Operation, exchange: &Exchange) -> Shortfall {
        let Some((coordinator, received)) = exchange.coordinator else { return Shortfall::NotReceived };
        if exchange.undelivered.is_some() {
            return Shortfall::NotReceived;
        }

        let has_answered = exchange.answer.is_some();
        let gave_up = operation.returned.unwrap_or(received);
        if has_answered && matches!(operation.outcome, Outcome::TimedOut) {
            return Shortfall::AnswerMissed;
        }
        if !has_answered && self.crash_between(coordinator, received, gave_up).is_some() {
            return Shortfall::Crashed;
        }
        if exchange.asked.is_empty() {
            return if has_answered { Shortfall::Unreachable } else { Shortfall::NotServed };
        }

        let counted = self.counted(exchange);
        if exchange.is_met_by(&counted) {
            // Only a read has a round that the exchange does not follow: its write-back.
            if exchange.is_read { Shortfall::FurtherRound } else { Shortfall::NotAnswered }
        } else if exchange.was_rejected {
            Shortfall::Preempted
        } else if exchange.lacks_replies(&counted) {
            Shortfall::TooFewReplies
        } else {
            Shortfall::NotAnswered
        }
    }
}

fn owners(replies: &[Reply]) -> u32 {
    replies.iter().fold(0, |set, reply| set | 1 << reply.owner)
}

impl Exchange {
    /// Returns the reply that the coordinator gives to itself, if it is a home replica.
    fn own_reply(&self) -> Option<Reply> {
        let (replica, received) = self.coordinator?;
        if self.rules.homes >> replica & 1 == 0 {
            return None;
        }
        let sent = match self.answer {
            // A server that answers alone may first wait for an entry.
            Some(answer) if self.asked.is_empty() => answer.sent,
            _ => received,
        };
        Some(Reply { replica, owner: replica, sent, message: self.accepted? })
    }

    /// Returns whether it has gone on from reading to writing, in a protocol with quorums.
    pub(crate) fn has_second_round(&self) -> bool {
        self.position > 0
    }

    /// Returns whether replies that meet no quorum are known to be too few.
    fn lacks_replies(&self, replies: &[Reply]) -> bool {
        let n_replies = replies.len() as u32;
        match self.rules.needs {
            Needs::Majority => n_replies <= self.rules.homes.count_ones() / 2,
            // The leader's own reply is among them.
            Needs::Followers(n) => n_replies <= n.into(),
            _ => self.rules.homes & !owners(replies) != 0,
        }
    }

    fn new(rules: Rules, is_read: bool) -> Exchange {
        Exchange {
            rules,
            is_read,
            coordinator: None,
            accepted: None,
            undelivered: None,
            asked: Vec::new(),
            sent_replies: Vec::new(),
            replies: Vec::new(),
            answer: None,
            was_attempted: false,
            was_rejected: false,
            position: 0,
            reached: 0,
        }
    }

    /// Returns whether these replies are known to be enough.
    fn is_met_by(&self, replies: &[Reply]) -> bool {
        self.rules.quorum.as_ref().is_some_and(|quorum| quorum.is_met(owners(replies)))
    }

    fn is_coordinator(&self, endpoint: Endpoint) -> bool {
        self.coordinator.is_some_and(|(replica, _)| endpoint == Endpoint::Replica(replica))
    }

    /// Returns whether a message replies to the latest round.
    fn is_reply(&self, position: u32, message: &Traced) -> bool {
        let was_reached = message.from.replica().is_some_and(|replica| self.reached >> replica & 1 == 1);
        was_reached && position >= self.position && self.is_coordinator(message.to)
    }

    fn on_sent(&mut self, role: Role, message: Traced) {
        match role {
            Role::Forward if self.undelivered.is_none() => self.undelivered = Some(message),
            Role::Prepare { position } | Role::Request { position } if self.is_coordinator(message.from) => {
                if position > self.position {
                    self.begin_round(position);
                }
                if self.asked.iter().all(|other| other.to != message.to) {
                    self.asked.push(message);
                }
                self.was_attempted |= matches!(role, Role::Request { .. });
            }
            Role::Reply { position, .. } if self.is_reply(position, &message) => self.sent_replies.push(message),
            Role::Answer => {
                self.answer = Some(message);
                self.undelivered = None;
            }
            _ => {}
        }
    }

    fn begin_round(&mut self, position: u32) {
        self.position = position;
        self.reached = 0;
        self.asked.clear();
        self.sent_replies.clear();
        self.replies.clear();
    }

    fn on_delivered(&mut self, role: Role, message: Traced, at: Tick) {
        let Endpoint::Replica(receiver) = message.to else { return };
        match role {
            Role::Forward if self.undelivered.is_some_and(|sent| sent.to == message.to) => {
                self.coordinator = Some((receiver, at));
                self.accepted = Some(message);
                self.undelivered = None;
            }
            Role::Prepare { position } | Role::Request { position }
                if position == self.position && self.is_coordinator(message.from) =>
            {
                self.reached |= 1 << receiver;
            }
            Role::Reply { position, owner } if self.is_reply(position, &message) => {
                let reply = |replica| Reply { replica, owner: owner.unwrap_or(replica), sent: message.sent, message };
                self.replies.extend(message.from.replica().map(reply));
            }
            Role::Reject if self.is_coordinator(message.to) => self.was_rejected = true,
            _ => {}
        }
    }
}
