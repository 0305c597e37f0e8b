//! The moment at which a request ended: who replied, and why that was or was not enough.

use super::RunFacts;
use super::evidence::Evidence;
use super::exchange::{Exchange, Shortfall};
use super::moments::{Fact, Moment};
use crate::protocols::quorum_system::members;
use crate::sim::history::{Command, Operation};
use crate::sim::trace::{Event, EventKind};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

impl RunFacts {
    /// Returns the moment at which a request ended, if it has.
    pub fn result(&self, operation: &Operation) -> Option<Moment> {
        self.result_without(operation, None)
    }

    /// Like [`Self::result`], for a read that `lacks` a write.
    pub(super) fn result_without(&self, operation: &Operation, lacks: Option<OpId>) -> Option<Moment> {
        let at = operation.returned?;
        if !operation.outcome.is_answer() {
            return Some(self.failure(operation, at));
        }

        let is_saved = operation.command.is_write() && operation.outcome.is_done() && lacks.is_none();
        let exchange = if is_saved { self.exchange(operation) } else { self.read_exchange(operation) };
        let replies = self.replies(operation, &exchange);
        let fact = if is_saved {
            Fact::Acknowledged(replies)
        } else {
            let caught_up = lacks.map_or(0, |write| self.caught_up(self.operation(write), &exchange, at));
            Fact::Answered { replies, lacks, differ: self.do_replies_differ(operation, &exchange), caught_up }
        };
        Some(Moment::new(at, operation.id, fact, self.evidence_of_result(operation, &exchange, at)))
    }

    /// Returns the moment at which the servers that a failed request needed missed it.
    pub(super) fn silence(&self, operation: &Operation) -> Option<Moment> {
        let exchange = self.failed_exchange(operation);
        let shortfall = self.shortfall(operation, &exchange);
        Moment::missed(operation.id, self.silences(operation, &exchange, shortfall))
    }

    /// Follows the round in which an operation reads. With quorums, an update has one before the round that writes.
    pub(super) fn read_exchange(&self, operation: &Operation) -> Exchange {
        let has_own_round = self.source.rules(operation).quorum.is_some();
        if !has_own_round {
            return self.exchange(operation);
        }
        self.exchange(&Operation { command: Command::Read, ..operation.clone() })
    }

    /// Follows the round in which a request failed.
    fn failed_exchange(&self, operation: &Operation) -> Exchange {
        let whole = self.exchange(operation);
        let is_update = !matches!(operation.command, Command::Read | Command::Write(_));
        if !is_update || whole.rules.quorum.is_none() || whole.has_second_round() {
            return whole;
        }

        // A coordinator that asks nobody has refused, for want of either quorum.
        let read = self.read_exchange(operation);
        let reachable = members(read.rules.homes).filter(|it| self.unreachable(operation, &read, *it).is_none());
        let reachable = reachable.fold(0, |set, replica| set | 1 << replica);
        let can_read = read.rules.quorum.as_ref().is_some_and(|quorum| quorum.is_met(reachable));
        if whole.asked.is_empty() && can_read { whole } else { read }
    }

    fn failure(&self, operation: &Operation, at: Tick) -> Moment {
        let exchange = self.failed_exchange(operation);
        let shortfall = self.shortfall(operation, &exchange);
        let mut replies = self.replies(operation, &exchange);
        if matches!(shortfall, Shortfall::NotReceived | Shortfall::Unreachable) {
            replies.servers = 0;
        }

        let mut evidence = self.evidence_of_result(operation, &exchange, at);
        if shortfall == Shortfall::Crashed
            && let Some((coordinator, accepted)) = exchange.coordinator
            && let Some(crashed) = self.crash_between(coordinator, accepted, at)
        {
            evidence = evidence.and(self.crash_of(coordinator, crashed).in_background());
        }

        let is_refused = self.is_refused(operation);
        let kept_by = self.holders(operation, &exchange, at);
        Moment::new(at, operation.id, Fact::Failed { replies, shortfall, is_refused, kept_by }, evidence)
    }

    /// Returns the set of servers that are known to store a failed write at `at`.
    fn holders(&self, write: &Operation, exchange: &Exchange, at: Tick) -> u32 {
        if exchange.is_read || !write.outcome.may_have_effect() || !exchange.was_attempted {
            return 0;
        }
        let own = exchange.coordinator.map(|(replica, _)| replica);
        if own.is_some_and(|leader| self.elections.has_doomed(write, leader, at)) {
            return 0;
        }

        let is_erased =
            |replica| exchange.rules.erases_logs && self.crash_between(replica, write.invoked, at).is_some();
        let is_kept = |replica: &u8| self.discard_of(write.id, *replica, at).is_none() && !is_erased(*replica);
        let arrivals = self.carriers(write, at).filter(|message| message.has_arrived_by(at));
        let reached = arrivals.filter_map(|message| message.to.replica()).chain(own);
        self.servers_of(reached.filter(is_kept))
    }

    /// Returns the arrival of each reply that counted, and the result itself.
    fn evidence_of_result(&self, operation: &Operation, exchange: &Exchange, at: Tick) -> Evidence {
        let arrivals = self.counted(exchange).into_iter().map(|reply| Evidence::of(reply.message.event_by(at)));
        arrivals.fold(Evidence::of(Event { at, kind: EventKind::Returned(operation.id) }), Evidence::and)
    }

    /// Returns whether one of several replicas that replied to a read had not received the write that the read returned.
    fn do_replies_differ(&self, read: &Operation, of_read: &Exchange) -> bool {
        let [seen] = read.outcome.seen() else { return false };
        let write = self.operation(seen.write);
        let of_write = self.exchange(write);
        let replies = self.counted(of_read);
        let has_missed =
            replies.iter().any(|reply| self.received(reply.replica, write, &of_write, reply.sent).is_none());
        of_read.rules.quorum.is_some() && replies.len() > 1 && has_missed
    }

    /// Returns the set of servers that first received a write after they had replied to a read, and before `at`.
    fn caught_up(&self, write: &Operation, of_read: &Exchange, at: Tick) -> u32 {
        let of_write = self.exchange(write);
        let has_received = |replica: u8, by: Tick| self.received(replica, write, &of_write, by).is_some();

        let mut replies = self.counted(of_read);
        replies.retain(|reply| !has_received(reply.replica, reply.sent) && has_received(reply.replica, at));
        self.servers_of(replies.iter().map(|reply| reply.replica))
    }
}
