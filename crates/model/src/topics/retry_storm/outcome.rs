//! Results of a retry storm run: counts per tenth of a second, events, and the recovery time.

use std::fmt;

use super::recovery::recovery;
use super::{Incident, Outage, SLOT, Settings};
use crate::units::prng::{Fnv1a, base32_id};
use crate::units::tick::Tick;

/// Number of slots per second.
pub const SLOTS_IN_SECOND: usize = (Tick::SECOND.0 / SLOT.0) as usize;

/// Counts for one tenth of a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slot {
    /// New clients.
    pub n_arrivals: u32,
    /// Attempts sent, including retries.
    pub n_sent: u32,
    /// Attempts answered before their timeout (goodput).
    pub n_answered: u32,
    /// Attempts that the servers rejected.
    pub n_refused: u32,
    /// Attempts that the circuit breaker rejected without sending them.
    pub n_short_circuited: u32,
    /// Clients that gave up, counted at the time of their last attempt.
    pub n_failed: u32,
    /// Queue length at the end of the slot.
    pub n_waiting: u32,
    /// Queued attempts that have not timed out.
    pub n_alive: u32,
    /// Service time of the work started in this slot.
    pub worked: Tick,
    /// The part of that work whose client times out before it completes.
    pub wasted: Tick,
}

/// A timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    pub kind: EventKind,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Incident(Incident),
    IncidentOver,
    /// The first client exhausts its retries.
    FirstFailure,
    /// The service has recovered.
    Recovered,
    /// The circuit breaker opens.
    Opened,
    /// The circuit breaker admits trial calls.
    HalfOpen,
    /// The circuit breaker closes.
    Closed,
}

/// Whether and when the service recovered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// There was no sustained outage.
    NeverDown,
    /// Recovered this long after the incident ended, in whole seconds.
    After(Tick),
    /// Did not recover within the run.
    StillDown,
}

/// Result of a retry storm run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceOutcome {
    /// One for each [`SLOT`] of the run.
    pub slots: Vec<Slot>,
    pub events: Vec<Event>,
    pub recovery: Recovery,
}

impl ServiceOutcome {
    pub(super) fn new(settings: &Settings) -> ServiceOutcome {
        let n_slots = settings.end.0.div_ceil(SLOT.0).max(1) as usize;
        ServiceOutcome { slots: vec![Slot::default(); n_slots], events: Vec::new(), recovery: Recovery::NeverDown }
    }

    /// Derives the recovery time from the counts, and adds the incident and recovery events.
    pub(super) fn finalise(&mut self, settings: &Settings, outages: &[Outage]) {
        self.recovery = recovery(settings, &self.slots);
        for (nth, Outage { incident, span }) in outages.iter().enumerate() {
            self.insert_event(span.start, EventKind::Incident(*incident));
            if outages.get(nth + 1).is_none_or(|next| next.span.start > span.end) {
                self.insert_event(span.end, EventKind::IncidentOver);
            }
        }
        if let Recovery::After(after) = self.recovery {
            self.insert_event(settings.incident_end() + after, EventKind::Recovered);
        }
        self.events.retain(|event| event.at <= settings.end);
    }

    fn insert_event(&mut self, at: Tick, kind: EventKind) {
        let index = self.events.partition_point(|event| event.at <= at);
        self.events.insert(index, Event { at, kind });
    }

    /// Returns when goodput came back. [`ServiceOutcome::recovery`] counts a recovery once clients get answers,
    /// which retries can achieve while the servers still spend most of their time on requests that have timed out.
    pub fn goodput_recovery(&self, settings: &Settings) -> Recovery {
        if self.recovery != Recovery::After(Tick::ZERO) {
            return self.recovery;
        }
        let later = self.slots.get((settings.incident_end().0 / SLOT.0) as usize..).unwrap_or_default();
        let half = Tick::SECOND.0 * u64::from(settings.n_servers) / 2;
        let is_wasted = |second: &&[Slot]| second.iter().map(|slot| slot.wasted.0).sum::<u64>() > half;
        let n_wasted = later.chunks(SLOTS_IN_SECOND).take_while(is_wasted).count();
        Recovery::After(Tick::from_secs(n_wasted as u64))
    }

    /// Sums a counter over the whole run.
    pub fn sum(&self, count: fn(&Slot) -> u32) -> u64 {
        self.slots.iter().map(|slot| u64::from(count(slot))).sum()
    }

    /// Returns the share of the servers' work that was wasted, in thousandths.
    pub fn wasted_permille(&self) -> u32 {
        let sum = |field: fn(&Slot) -> Tick| self.slots.iter().map(|slot| field(slot).0).sum::<u64>();
        (sum(|slot| slot.wasted) * 1_000).checked_div(sum(|slot| slot.worked)).unwrap_or(0) as u32
    }

    /// Returns the retry amplification: attempts sent per client, in thousandths.
    pub fn load_permille(&self) -> u32 {
        (self.sum(|slot| slot.n_sent) * 1_000).checked_div(self.sum(|slot| slot.n_arrivals)).unwrap_or(0) as u32
    }

    /// Returns a short hash of the outcome.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for slot in &self.slots {
            hash.word(u64::from(slot.n_arrivals) << 32 | u64::from(slot.n_sent));
            hash.word(u64::from(slot.n_answered) << 32 | u64::from(slot.n_failed));
            hash.word(u64::from(slot.n_waiting) << 32 | u64::from(slot.n_alive));
        }
        for event in &self.events {
            hash.word(event.at.0);
            hash.bytes(event.kind.to_string().as_bytes());
        }
        base32_id(hash.finalize())
    }
}

/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            EventKind::Incident(Incident::Stopped) => "the service stops",
            EventKind::Incident(Incident::Slow) => "the service needs twice as long for everything",
            EventKind::Incident(Incident::Shard) => "one shard in ten fails",
            EventKind::Incident(Incident::Down) => "the service refuses every request",
            EventKind::IncidentOver => "the service works again",
            EventKind::FirstFailure => "the first caller gives up",
            EventKind::Recovered => "people get answers again",
            EventKind::Opened => "the circuit breaker opens",
            EventKind::HalfOpen => "the circuit breaker is half-open and tests the service",
            EventKind::Closed => "the circuit breaker closes",
        })
    }
}
