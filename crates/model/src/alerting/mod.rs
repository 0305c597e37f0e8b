//! Alarms that follow from an objective: some requests fail, and after a while somebody is woken.
//!
//! If 99.9 % of the requests in 30 days must succeed, 0.1 % of them may fail. This is the error budget, and the *burn
//! rate* says how many times faster than planned it is being spent. The three [`RULES`] are those of *The Site
//! Reliability Workbook* (Beyer and others, 2018, table 5-8). A rule rings while its long window and its short window
//! both burn faster than its rate. The long one keeps short spikes from waking anybody, and the short one ends the
//! alarm soon after the errors.
//!
//! 1. Requests come evenly. Each fails by itself, with the chance that the curve of errors gives it ([`Part`]).
//! 2. Before the run there were as many requests, and none failed.
//! 3. The rules are looked at once in each [slot](Settings::slot), which is a second in runs of up to 12 hours.
//!
//! A run is a [`Job`](crate::job::Job) that keeps the sum of the failures for each slot, not the single requests.
//! [`QuietMonths`] counts how often the same rules ring while the objective is kept.
//!
//! Left out: traffic that changes with the time of day, and alarms on anything but failed requests.

mod false_positives;
mod run;
#[cfg(test)]
mod tests;

use crate::tick::Tick;

pub use false_positives::{N_MONTHS, QuietMonths};
pub use run::{AlarmJob, AlarmOutcome, Counts, first_after};

/// The objective is kept or missed over so long.
pub const PERIOD: Tick = Tick(30 * Tick::DAY.0);
/// The most slots of a run.
const SLOTS_MAX: u64 = 43_200;

/// When an alarm rings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    pub long: Tick,
    pub short: Tick,
    /// The burn rate, in tenths.
    pub rate_tenths: u32,
    /// Whether it wakes somebody, or only writes a ticket.
    pub is_page: bool,
}

/// The rules of the workbook, the quickest first.
pub const RULES: [Rule; 3] = [
    Rule { long: Tick::HOUR, short: Tick(5 * Tick::MINUTE.0), rate_tenths: 144, is_page: true },
    Rule { long: Tick(6 * Tick::HOUR.0), short: Tick(30 * Tick::MINUTE.0), rate_tenths: 60, is_page: true },
    Rule { long: Tick(3 * Tick::DAY.0), short: Tick(6 * Tick::HOUR.0), rate_tenths: 10, is_page: false },
];

/// From a time on, so many of a million requests fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub from: Tick,
    pub failing_ppm: u32,
}

/// All that a run depends on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Requests an hour, at least 1.
    pub per_hour: u32,
    /// Of a million requests, how many may fail.
    pub allowed_ppm: u32,
    /// The curve of errors, by rising time. Nothing fails before its first part.
    pub curve: Vec<Part>,
    /// Which of the [`RULES`] there are.
    pub has_rule: [bool; 3],
    /// Whether they look at their short windows, too.
    pub has_short: bool,
    /// A rule does not ring until so many requests have failed in its long window.
    pub n_failed_min: u32,
    /// The length of the run, in whole minutes.
    pub end: Tick,
    pub seed: u64,
}

/// What the formula says of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Closed {
    /// It rings so long after the first errors.
    After(Tick),
    /// The errors are too few, or over too soon.
    Never,
}

impl Settings {
    /// How often the rules are looked at.
    pub fn slot(&self) -> Tick {
        Tick(self.end.0 / SLOTS_MAX).max(Tick::SECOND)
    }

    /// Of a million requests at that time, how many fail.
    pub fn failing_ppm(&self, at: Tick) -> u32 {
        let n_begun = self.curve.partition_point(|part| part.from <= at);
        n_begun.checked_sub(1).map_or(0, |last| self.curve[last].failing_ppm)
    }

    /// From when until when more requests fail than may; with the quieter times in between.
    pub fn trouble(&self) -> Option<[Tick; 2]> {
        let is_bad = |part: &Part| part.failing_ppm > self.allowed_ppm && part.from < self.end;
        let first = self.curve.iter().find(|part| is_bad(part))?;
        let last = self.curve.iter().rposition(is_bad)?;
        let until = self.curve.get(last + 1).map_or(self.end, |next| next.from.min(self.end));
        Some([first.from, until])
    }

    /// How many requests may fail in the whole [`PERIOD`], in millionths.
    pub fn budget_millionths(&self) -> u64 {
        u64::from(self.allowed_ppm) * u64::from(self.per_hour) * (PERIOD.0 / Tick::HOUR.0)
    }

    /// When a rule rings: long window × rate × allowed share / share of errors, and not before enough requests have
    /// failed. None where there is no formula, because the share of errors changes. Errors at the end of the run go on
    /// for ever.
    pub fn closed(&self, rule: &Rule) -> Option<Closed> {
        let [from, until] = self.trouble()?;
        let ppm = self.failing_ppm(from);
        let is_constant = self.curve.iter().all(|part| match part.from {
            at if at < from || at >= until => part.failing_ppm == 0,
            _ => part.failing_ppm == ppm,
        });
        if !is_constant {
            return None;
        }
        let (tenths, failing) = (u128::from(rule.rate_tenths * self.allowed_ppm), 10 * u128::from(ppm));
        let burnt = u128::from(rule.long.0) * tenths / failing;
        let failed = u128::from(self.n_failed_min) * u128::from(Tick::HOUR.0) * 1_000_000
            / (u128::from(self.per_hour) * u128::from(ppm));
        let after = Tick(burnt.max(failed) as u64);
        let lasts = until == self.end || after < until - from;
        let is_reached = tenths < failing && lasts && failed <= u128::from(rule.long.0);
        Some(if is_reached { Closed::After(after) } else { Closed::Never })
    }
}

/// The earlier name of [`AlarmOutcome`].
#[deprecated(note = "now `AlarmOutcome`")]
pub type Outcome = AlarmOutcome;

/// The earlier name of [`AlarmJob`].
#[deprecated(note = "now `AlarmJob`")]
pub type Run = AlarmJob;
