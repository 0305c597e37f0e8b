//! Decides from a run's counts whether the service was down, and when it recovered.
//!
//! Failures alone do not tell. Patient clients never give up, and under a light load most seconds have no failure
//! because they have no client.

use super::{Incident, Recovery, SLOTS_IN_SECOND, Settings, Slot};
use crate::units::tick::Tick;

/// Percentage of failed clients above which a period counts as bad.
const BAD_PERCENT: u32 = 10;
/// Consecutive bad seconds that count as an outage; a single one may be noise.
const OUTAGE_S: usize = 3;
/// The number of answers, or of failures, that is more than luck.
const EVIDENCE: u32 = 10;

/// The counts of a period.
struct Totals {
    n_arrivals: u32,
    n_answered: u32,
    n_failed: u32,
    /// Whether an attempt was rejected, or served too late.
    has_futile_attempt: bool,
}

impl Totals {
    fn new(slots: &[Slot]) -> Totals {
        let sum = |count: fn(&Slot) -> u32| slots.iter().map(count).sum();
        Totals {
            n_arrivals: sum(|slot| slot.n_arrivals),
            n_answered: sum(|slot| slot.n_answered),
            n_failed: sum(|slot| slot.n_failed),
            has_futile_attempt: slots
                .iter()
                .any(|slot| slot.wasted > Tick::ZERO || slot.n_refused + slot.n_short_circuited > 0),
        }
    }

    fn is_failing(&self) -> bool {
        self.n_failed * 100 > self.n_arrivals * BAD_PERCENT
    }

    fn is_serving(&self) -> bool {
        !self.is_failing() && self.n_answered >= EVIDENCE && 2 * self.n_answered >= self.n_arrivals
    }
}

pub(super) fn recovery(settings: &Settings, slots: &[Slot]) -> Recovery {
    let seconds: Vec<Totals> = slots.chunks(SLOTS_IN_SECOND).map(Totals::new).collect();
    let from_second = |second: usize| Totals::new(slots.get(second * SLOTS_IN_SECOND..).unwrap_or_default());
    let incident_end = settings.incident_end();
    let incident_end_s = incident_end.0.div_ceil(Tick::SECOND.0) as usize;

    // Attempts sent after this time may still succeed.
    let known_s = (settings.end.0.saturating_sub(settings.timeout.0) / Tick::SECOND.0) as usize;
    let failing_until = last_outage_end(seconds.iter().take(known_s).map(|second| Some(second.is_failing())));
    let stalled_until = last_outage_end((0..).zip(&seconds).map(|(at, second)| is_stalled(settings, at, second)));

    let down_until = match (failing_until, stalled_until) {
        (Some(failing), _) if failing == known_s => return Recovery::StillDown,
        // A failure counts when its attempt is sent, so answers always resume a little later.
        (Some(failing), Some(stalled)) if stalled >= failing.max(incident_end_s) + OUTAGE_S => stalled,
        (Some(until), _) | (None, Some(until)) => until,
        (None, None) => {
            let later = from_second(incident_end_s);
            let keeps_failing = later.is_failing() && later.n_failed >= EVIDENCE;
            return if keeps_failing { Recovery::StillDown } else { Recovery::NeverDown };
        }
    };

    if from_second(down_until.max(incident_end_s)).is_serving() {
        Recovery::After(Tick((down_until as u64 * Tick::SECOND.0).saturating_sub(incident_end.0)))
    } else {
        Recovery::StillDown
    }
}

/// Returns whether the service was unable to answer in a second, or `None` if nothing put it to the test.
fn is_stalled(settings: &Settings, at_s: u64, second: &Totals) -> Option<bool> {
    let start = Tick::from_secs(at_s);
    let is_in_incident = settings.incident_start <= start && start + Tick::SECOND <= settings.incident_end();
    if is_in_incident && matches!(settings.incident, Incident::Stopped | Incident::Down) {
        return Some(true);
    }
    (second.n_answered > 0 || second.has_futile_attempt).then_some(second.n_answered == 0)
}

/// Returns the end of the last [`OUTAGE_S`] bad seconds in a row. Seconds without a verdict are skipped.
fn last_outage_end(is_bad: impl Iterator<Item = Option<bool>>) -> Option<usize> {
    let judged: Vec<(usize, bool)> = is_bad.enumerate().filter_map(|(at, is_bad)| Some((at, is_bad?))).collect();
    let outage = judged.windows(OUTAGE_S).rfind(|seconds| seconds.iter().all(|(_, is_bad)| *is_bad))?;
    outage.last().map(|(at, _)| at + 1)
}
