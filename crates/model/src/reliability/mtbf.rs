//! Reliability versus availability: MTBF, MTTR and outage frequency.
//!
//! Availability is the share of time that something is up; it does not say whether the downtime is one long outage or
//! many short ones. With mean time between failures (MTBF) and mean time to repair (MTTR), A = MTBF / (MTBF + MTTR). At
//! a constant failure rate, the reliability R(t) = e^(−t/MTBF) is the probability of running for a time t without a
//! failure.

use crate::statistics::probability::Probability;
use crate::units::tick::Tick;

/// Mean time between failures and mean time to repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeanTimes {
    /// Mean time up, from a repair to the next failure.
    pub mtbf: Tick,
    /// Mean time to repair.
    pub mttr: Tick,
}

/// Returns the reliability R(t) = e^(−t/MTBF) as `up`: the probability of no failure within `t` at a constant failure
/// rate.
pub fn reliability(mtbf: Tick, t: Tick) -> Probability {
    if mtbf == Tick::ZERO {
        return if t == Tick::ZERO { Probability::UP } else { Probability::DOWN };
    }
    let x = t.0 as f64 / mtbf.0 as f64;
    Probability { up: libm::exp(-x), down: -libm::expm1(-x) }
}

/// Returns the outages in a mean year of 8765.82 h: one year divided by MTBF + MTTR.
pub fn outages_per_year(times: MeanTimes) -> f64 {
    Tick::YEAR.0 as f64 / (times.mtbf + times.mttr).0.max(1) as f64
}

/// Returns the MTBF and MTTR that give an availability with this many outages a year, or `None` for zero outages.
pub fn same_availability(availability: Probability, outages_per_year: f64) -> Option<MeanTimes> {
    if outages_per_year.is_nan() || outages_per_year <= 0.0 {
        return None;
    }
    let cycle = Tick::YEAR.0 as f64 / outages_per_year;
    let part = |share: f64| Tick(libm::round(cycle * share) as u64);
    Some(MeanTimes { mtbf: part(availability.up), mttr: part(availability.down) })
}

/// Returns the mean times that give an availability at this MTTR (MTBF = MTTR·A/U), or `None` if it never fails.
pub fn at_repair_time(availability: Probability, mttr: Tick) -> Option<MeanTimes> {
    (availability.down > 0.0).then(|| {
        let mtbf = mttr.0 as f64 * (availability.up / availability.down);
        MeanTimes { mtbf: Tick(libm::round(mtbf) as u64), mttr }
    })
}

/// Returns the longest MTTR that gives an availability at this MTTF, in the same unit: MTTF × U / A.
pub fn needed_mttr(mttf: f64, availability: Probability) -> f64 {
    mttf * availability.down / availability.up
}

/// Returns the shortest MTTF that gives an availability at this MTTR, in the same unit: MTTR × A / U.
pub fn needed_mttf(mttr: f64, availability: Probability) -> f64 {
    mttr * availability.up / availability.down
}

/// Many independent units of one kind, each of which is repaired or replaced when it fails. Times are in hours.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fleet {
    size: u32,
    mttr: f64,
    cycle: f64,
}

impl Fleet {
    /// Creates a fleet. An `mttr` of 0 means that a unit is replaced at once.
    pub fn new(size: u32, mttf: f64, mttr: f64) -> Fleet {
        Fleet { size, mttr, cycle: mttf + mttr }
    }

    /// Returns the expected number of failures in this time, in the steady state.
    pub fn failures_in(self, hours: f64) -> f64 {
        f64::from(self.size) * hours / self.cycle
    }

    /// Returns the expected number of units that are down at a time, in the steady state.
    pub fn mean_units_down(self) -> f64 {
        f64::from(self.size) * self.mttr / self.cycle
    }

    /// Returns the mean time from a failure of any unit to the next.
    pub fn mean_time_between_failures(self) -> f64 {
        self.cycle / f64::from(self.size)
    }
}
