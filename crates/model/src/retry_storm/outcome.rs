//! What a run came to: counts for every tenth of a second, what happened, and whether the service came back.

use std::fmt;

use super::{SLOT, Settings, Trouble};
use crate::prng::{Fnv1a, short_name};
use crate::tick::Tick;

/// In a bad second, more than so many of a hundred callers fail.
const BAD_PERCENT: u32 = 10;
/// So many bad seconds in a row are an outage; a single one is bad luck.
const OUTAGE_S: usize = 3;
/// How many slots a second has.
pub const SLOTS_IN_SECOND: usize = (Tick::SECOND.0 / SLOT.0) as usize;

/// What happened in a tenth of a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slot {
    /// Callers who came.
    pub n_asked: u32,
    /// Tries that were sent, first ones and retries.
    pub n_sent: u32,
    /// Tries that were answered in time.
    pub n_answered: u32,
    /// Tries that the servers refused.
    pub n_refused: u32,
    /// Tries that the breaker refused; they were not sent.
    pub n_cut_off: u32,
    /// Callers who gave up for good, by when their last try was sent.
    pub n_failed: u32,
    /// Tries in the queue at the end, and those of them that somebody still waits for.
    pub n_waiting: u32,
    pub n_alive: u32,
    /// Work that was begun in this time, and how much of it was for nobody.
    pub worked: Tick,
    pub wasted: Tick,
}

/// Something that happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    pub what: EventKind,
}

/// What kind of event it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Trouble(Trouble),
    TroubleOver,
    /// The first caller gives up for good.
    FirstFailure,
    /// From now on people get answers.
    Recovered,
    /// The breaker refuses all calls from now on.
    Opened,
    /// It lets a few calls through as a test.
    HalfOpen,
    /// It lets all calls through.
    Closed,
}

/// Whether the service came back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// It was never down for long.
    NeverDown,
    /// So long after the end of the trouble, in whole seconds.
    After(Tick),
    /// Not within the run.
    StillDown,
}

/// How it went.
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

    /// Finds out what came of the counts; the events of callers and the breaker are there already.
    pub(super) fn judge(&mut self, settings: &Settings) {
        // Who sent the last try after this may still get an answer.
        let known_s = settings.end.0.saturating_sub(settings.timeout.0) / Tick::SECOND.0;
        let seconds = self.slots.chunks(SLOTS_IN_SECOND).take(known_s as usize);
        let is_bad: Vec<bool> = seconds.map(ServiceOutcome::is_bad).collect();
        let last = is_bad.windows(OUTAGE_S).rposition(|seconds| seconds.iter().all(|is_bad| *is_bad));
        let down_until = last.map(|last| last + OUTAGE_S);
        self.recovery = match down_until {
            None => Recovery::NeverDown,
            Some(until) if until == is_bad.len() => Recovery::StillDown,
            Some(until) => {
                let until = Tick(until as u64 * Tick::SECOND.0);
                Recovery::After(Tick(until.0.saturating_sub(settings.trouble_end().0)))
            }
        };
        if settings.trouble_for > Tick::ZERO {
            self.tell(settings.trouble_at, EventKind::Trouble(settings.trouble));
            self.tell(settings.trouble_end(), EventKind::TroubleOver);
        }
        if let Recovery::After(after) = self.recovery {
            self.tell(settings.trouble_end() + after, EventKind::Recovered);
        }
        self.events.retain(|event| event.at <= settings.end);
    }

    fn tell(&mut self, at: Tick, kind: EventKind) {
        let place = self.events.partition_point(|event| event.at <= at);
        self.events.insert(place, Event { at, what: kind });
    }

    fn is_bad(second: &[Slot]) -> bool {
        let sum = |count: fn(&Slot) -> u32| second.iter().map(count).sum::<u32>();
        sum(|slot| slot.n_failed) * 100 > sum(|slot| slot.n_asked) * BAD_PERCENT
    }

    /// The sum of a count over the run.
    pub fn sum(&self, count: fn(&Slot) -> u32) -> u64 {
        self.slots.iter().map(|slot| u64::from(count(slot))).sum()
    }

    /// How much of the servers' work was for nobody, in thousandths.
    pub fn wasted_permille(&self) -> u32 {
        let sum = |of: fn(&Slot) -> Tick| self.slots.iter().map(|slot| of(slot).0).sum::<u64>();
        (sum(|slot| slot.wasted) * 1_000).checked_div(sum(|slot| slot.worked)).unwrap_or(0) as u32
    }

    /// How many tries were sent for each caller, in thousandths.
    pub fn load_permille(&self) -> u32 {
        (self.sum(|slot| slot.n_sent) * 1_000).checked_div(self.sum(|slot| slot.n_asked)).unwrap_or(0) as u32
    }

    /// A short name of all that happened: equal runs have equal ones.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for slot in &self.slots {
            hash.word(u64::from(slot.n_asked) << 32 | u64::from(slot.n_sent));
            hash.word(u64::from(slot.n_answered) << 32 | u64::from(slot.n_failed));
            hash.word(u64::from(slot.n_waiting) << 32 | u64::from(slot.n_alive));
        }
        for event in &self.events {
            hash.word(event.at.0);
            hash.bytes(event.what.to_string().as_bytes());
        }
        short_name(hash.mixed())
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            EventKind::Trouble(Trouble::Stopped) => "the service stops",
            EventKind::Trouble(Trouble::Slow) => "the service needs twice as long for everything",
            EventKind::Trouble(Trouble::Shard) => "one shard in ten fails",
            EventKind::Trouble(Trouble::Down) => "the service refuses every request",
            EventKind::TroubleOver => "the service works again",
            EventKind::FirstFailure => "the first caller gives up",
            EventKind::Recovered => "people get answers again",
            EventKind::Opened => "the circuit breaker opens",
            EventKind::HalfOpen => "the circuit breaker is half-open and tests the service",
            EventKind::Closed => "the circuit breaker closes",
        })
    }
}
