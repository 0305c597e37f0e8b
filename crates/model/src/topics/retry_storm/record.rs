//! What happened to each client and attempt of a run, and what its circuit breaker counted.

use super::SLOT;
use crate::units::tick::Tick;

/// What a client got in the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reply {
    Answered,
    /// No answer, after waiting for at least one timeout.
    TimedOut,
    /// No answer, because the circuit breaker or the servers rejected every attempt at once.
    FailedFast,
    /// The fallback, in place of either failure.
    Fallback,
}

/// A client, from its arrival to its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientRecord {
    pub arrived: Tick,
    /// The time of its reply, and that reply. `None` if it still waits when the run ends.
    pub ended: Option<(Tick, Reply)>,
    has_timed_out: bool,
}

/// An attempt that got past the circuit breaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AttemptRecord {
    pub sent: Tick,
    pub is_retry: bool,
    /// When it left the queue, and when the servers were done with it. Both are equal if it was rejected or dropped.
    handled: Option<[Tick; 2]>,
}

impl AttemptRecord {
    /// Returns whether it is waiting in the queue at a time.
    pub fn is_queued(&self, at: Tick) -> bool {
        self.sent <= at && self.handled.is_none_or(|[began, _]| at < began)
    }

    /// Returns whether a server is working on it at a time.
    pub fn is_in_service(&self, at: Tick) -> bool {
        self.handled.is_some_and(|[began, done]| (began..done).contains(&at))
    }
}

/// The calls in a circuit breaker's window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct FailureCount {
    pub n_calls: u32,
    pub n_failed: u32,
}

/// The details of a run that its counts leave out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// Every client in order of arrival, if [`super::Settings::records_requests`] is set.
    pub clients: Vec<ClientRecord>,
    /// Every attempt in the order of sending, on the same condition.
    pub attempts: Vec<AttemptRecord>,
    /// The number of clients that got the fallback.
    pub n_fallbacks: u32,
    /// The circuit breaker's last count in each slot in which it changed.
    failure_counts: Vec<(Tick, FailureCount)>,
}

impl Record {
    /// Returns the circuit breaker's count at a time. It may lag by up to a [`SLOT`].
    pub fn failure_count(&self, at: Tick) -> FailureCount {
        let n_before = self.failure_counts.partition_point(|(since, _)| *since <= at);
        self.failure_counts[..n_before].last().map(|(_, count)| *count).unwrap_or_default()
    }

    pub(super) fn count_failures(&mut self, now: Tick, count: FailureCount) {
        match self.failure_counts.last_mut() {
            Some((_, last)) if *last == count => {}
            Some(last) if last.0.0 / SLOT.0 == now.0 / SLOT.0 => *last = (now, count),
            _ => self.failure_counts.push((now, count)),
        }
    }

    pub(super) fn add_client(&mut self, now: Tick) {
        self.clients.push(ClientRecord { arrived: now, ended: None, has_timed_out: false });
    }

    pub(super) fn add_attempt(&mut self, now: Tick, is_retry: bool) {
        self.attempts.push(AttemptRecord { sent: now, is_retry, handled: None });
    }

    pub(super) fn handle(&mut self, attempt: u32, began: Tick, done: Tick) {
        if let Some(attempt) = self.attempts.get_mut(attempt as usize) {
            attempt.handled = Some([began, done]);
        }
    }

    pub(super) fn time_out(&mut self, client: u32) {
        if let Some(client) = self.clients.get_mut(client as usize) {
            client.has_timed_out = true;
        }
    }

    pub(super) fn answer(&mut self, client: u32, now: Tick) {
        if let Some(client) = self.clients.get_mut(client as usize) {
            client.ended = Some((now, Reply::Answered));
        }
    }

    pub(super) fn give_up(&mut self, client: u32, now: Tick, has_fallback: bool) {
        self.n_fallbacks += u32::from(has_fallback);
        let Some(client) = self.clients.get_mut(client as usize) else { return };
        let failure = if client.has_timed_out { Reply::TimedOut } else { Reply::FailedFast };
        client.ended = Some((now, if has_fallback { Reply::Fallback } else { failure }));
    }
}
