//! SLO alerting with multiwindow, multi-burn-rate rules.
//!
//! If 99.9 % of the requests in 30 days must succeed, 0.1 % may fail. This is the error budget, and the *burn rate* is
//! how many times faster than planned it is being spent. The three [`RULES`] are those of *The Site Reliability
//! Workbook* (Beyer and others, 2018, table 5-8). A rule fires while both its long and its short window exceed its burn
//! rate. The long window keeps brief spikes from paging anyone, and the short window resets the alert soon after the
//! errors stop.
//!
//! The model assumes:
//!
//! 1. Requests arrive at a constant rate. Each fails independently, at the current error rate ([`ErrorSegment`]).
//! 2. Before the run, traffic was the same and no request failed.
//! 3. Rules are evaluated once per [slot](Settings::slot), which is one second in runs of up to 12 hours.
//!
//! A run is a [`Job`](crate::job::Job) that stores cumulative failures per slot, not individual requests. Each slot's
//! failures are drawn from the exact binomial distribution with one random word, so the cost does not grow with traffic
//! and different error curves are compared on the same random numbers. [`FalsePositiveJob`] counts how often the same
//! rules fire in a hundred months that meet the SLO.
//!
//! Not modelled: daily traffic patterns, and alerts on anything but failed requests.

mod false_positives;
mod run;
#[cfg(test)]
mod tests;

use crate::units::tick::Tick;

pub use false_positives::{FalsePositiveJob, N_MONTHS};
pub use run::{AlertJob, AlertOutcome, Counts, first_after};

/// The SLO period.
pub const PERIOD: Tick = Tick(30 * Tick::DAY.0);
/// Maximum number of slots in a run.
const SLOTS_MAX: u64 = 43_200;

/// A multiwindow burn-rate alerting rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AlertRule {
    pub long: Tick,
    pub short: Tick,
    /// The burn rate, in tenths.
    pub rate_tenths: u32,
    /// Whether the alert pages someone; otherwise it opens a ticket.
    pub is_page: bool,
}

/// The rules of the SRE Workbook, fastest first.
pub const RULES: [AlertRule; 3] = [
    AlertRule { long: Tick::HOUR, short: Tick::from_mins(5), rate_tenths: 144, is_page: true },
    AlertRule { long: Tick::from_hours(6), short: Tick::from_mins(30), rate_tenths: 60, is_page: true },
    AlertRule { long: Tick(3 * Tick::DAY.0), short: Tick::from_hours(6), rate_tenths: 10, is_page: false },
];

/// A segment of the error curve: from `from` onwards, `failing_ppm` requests per million fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorSegment {
    pub from: Tick,
    pub failing_ppm: u32,
}

/// All inputs of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Requests per hour, at least 1.
    pub per_hour: u32,
    /// Error rate that the SLO allows, in parts per million.
    pub allowed_ppm: u32,
    /// The error curve, sorted by time. No request fails before the first segment.
    pub curve: Vec<ErrorSegment>,
    /// Whether each of the [`RULES`] is enabled.
    pub has_rule: [bool; 3],
    /// Whether the rules also check their short windows.
    pub has_short: bool,
    /// Minimum number of failures in a rule's long window before it can fire.
    pub n_failed_min: u32,
    /// The length of the run, in whole minutes.
    pub end: Tick,
    pub seed: u64,
}

/// Closed-form detection time of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClosedForm {
    /// The rule fires this long after the first errors.
    After(Tick),
    /// The error rate is too low, or the errors stop too soon.
    Never,
}

impl Settings {
    /// Returns the interval between rule evaluations.
    pub fn slot(&self) -> Tick {
        Tick(self.end.0 / SLOTS_MAX).max(Tick::SECOND)
    }

    /// Returns the error rate at the given time, in parts per million.
    pub fn failing_ppm(&self, at: Tick) -> u32 {
        let n_begun = self.curve.partition_point(|segment| segment.from <= at);
        n_begun.checked_sub(1).map_or(0, |last| self.curve[last].failing_ppm)
    }

    /// Returns the span from the first to the last moment at which the error rate exceeds the SLO, including any gaps.
    pub fn incident_span(&self) -> Option<[Tick; 2]> {
        let is_bad = |segment: &ErrorSegment| segment.failing_ppm > self.allowed_ppm && segment.from < self.end;
        let first = self.curve.iter().find(|segment| is_bad(segment))?;
        let last = self.curve.iter().rposition(is_bad)?;
        let until = self.curve.get(last + 1).map_or(self.end, |next| next.from.min(self.end));
        Some([first.from, until])
    }

    /// Returns the error budget of the whole [`PERIOD`], in millionths of a request.
    pub fn budget_millionths(&self) -> u64 {
        u64::from(self.allowed_ppm) * u64::from(self.per_hour) * (PERIOD.0 / Tick::HOUR.0)
    }

    /// Computes when a rule fires: long window × burn rate × allowed error rate / error rate, and not before enough
    /// requests have failed. Returns `None` if the error rate is not constant, since there is then no formula. Errors
    /// at the end of the run are assumed to continue for ever.
    pub fn closed_form(&self, rule: &AlertRule) -> Option<ClosedForm> {
        let [from, until] = self.incident_span()?;
        let ppm = self.failing_ppm(from);
        let is_constant = self.curve.iter().all(|segment| match segment.from {
            at if at < from || at >= until => segment.failing_ppm == 0,
            _ => segment.failing_ppm == ppm,
        });
        if !is_constant {
            return None;
        }
        let tenths = u128::from(rule.rate_tenths * self.allowed_ppm);
        let failing = 10 * u128::from(ppm);
        let time_to_burn = u128::from(rule.long.0) * tenths / failing;
        let time_to_min_failures = u128::from(self.n_failed_min) * u128::from(Tick::HOUR.0) * 1_000_000
            / (u128::from(self.per_hour) * u128::from(ppm));
        let after = Tick(time_to_burn.max(time_to_min_failures) as u64);
        let lasts = until == self.end || after < until - from;
        let is_reached = tenths < failing && lasts && time_to_min_failures <= u128::from(rule.long.0);
        Some(if is_reached { ClosedForm::After(after) } else { ClosedForm::Never })
    }
}
