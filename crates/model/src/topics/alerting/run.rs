//! Simulation of an alerting run: samples the failures in each slot and evaluates the rules.

use rand_xoshiro::rand_core::Rng;

use super::{RULES, Settings};
use crate::job::Job;
use crate::statistics::binomial::Binomial;
use crate::units::prng::{self, Fnv1a, SimRng, base32_id};
use crate::units::tick::Tick;

/// Request and failure counts over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    per_hour: u32,
    slot: Tick,
    /// Cumulative failures at the start of the run and at the end of each slot.
    failed: Vec<u64>,
}

/// Result of an alerting run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlertOutcome {
    pub counts: Counts,
    /// Firing intervals of each of the [`RULES`].
    pub firing: [Vec<[Tick; 2]>; 3],
}

impl Counts {
    /// Returns the failed and total requests in the window that ends at `at`. The window must be no longer than the
    /// last rule's long window.
    pub fn within(&self, at: Tick, window: Tick) -> [u64; 2] {
        let now = self.slots_until(at);
        [self.failed_within(now, self.slots_in(window)), self.requests_within(now, self.slots_in(window))]
    }

    /// Returns the cumulative failures at `at`, saturating. Above a million requests an hour, use [`Counts::n_failed`].
    pub fn failed(&self, at: Tick) -> u32 {
        u32::try_from(self.n_failed(at)).unwrap_or(u32::MAX)
    }

    /// Returns the cumulative failures at `at`.
    pub fn n_failed(&self, at: Tick) -> u64 {
        self.failed[self.slots_until(at)]
    }

    fn slots_in(&self, window: Tick) -> usize {
        (window.0 / self.slot.0) as usize
    }

    fn slots_until(&self, at: Tick) -> usize {
        self.slots_in(at).min(self.failed.len() - 1)
    }

    /// Like [`Counts::within`], but in slots, which avoids a division.
    fn failed_within(&self, now: usize, length: usize) -> u64 {
        self.failed[now] - self.failed[now.saturating_sub(length)]
    }

    fn requests_within(&self, now: usize, length: usize) -> u64 {
        // Offset the origin by the longest window, so that no window starts before zero.
        let end = RULES[2].long.0 + now as u64 * self.slot.0;
        let until = |at: u64| u64::from(self.per_hour) * (at / Tick::SECOND.0) / 3_600;
        until(end) - until(end - length as u64 * self.slot.0)
    }
}

impl AlertOutcome {
    /// Returns the intervals during which a paging rule fired. Overlapping intervals are merged into one page.
    pub fn pages(&self) -> Vec<[Tick; 2]> {
        let pages = RULES.iter().zip(&self.firing).filter(|(rule, _)| rule.is_page);
        let mut intervals: Vec<[Tick; 2]> = pages.flat_map(|(_, intervals)| intervals.iter().copied()).collect();
        intervals.sort_unstable();
        let mut merged: Vec<[Tick; 2]> = Vec::new();
        for [from, until] in intervals {
            match merged.last_mut() {
                Some(last) if from <= last[1] => last[1] = last[1].max(until),
                _ => merged.push([from, until]),
            }
        }
        merged
    }

    /// Returns a short hash of the outcome.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        self.counts.failed.iter().for_each(|failed| hash.word(*failed));
        for [from, until] in self.firing.iter().flatten() {
            hash.word(from.0);
            hash.word(until.0);
        }
        base32_id(hash.finalize())
    }
}

/// Returns the time from `at` until the next span begins: zero if one is in progress, `None` if there is none.
pub fn first_after(spans: &[[Tick; 2]], at: Tick) -> Option<Tick> {
    spans.iter().find(|[_, until]| *until > at).map(|[from, _]| *from - at)
}

/// An alerting run as a resumable job. One unit of work is one slot.
pub struct AlertJob {
    settings: Settings,
    rng: SimRng,
    n_slots: usize,
    /// The long and the short window of each rule, in slots.
    windows: [[usize; 2]; 3],
    outcome: AlertOutcome,
    /// Cache of recent distributions. Two suffice because request counts of slots differ by at most one.
    binomials: [Option<((u32, u32), Binomial)>; 2],
}

impl AlertJob {
    pub fn new(settings: &Settings) -> AlertJob {
        AlertJob::with_slot(settings, settings.slot())
    }

    /// Creates a run with a custom evaluation interval, which must divide every window.
    pub(super) fn with_slot(settings: &Settings, slot: Tick) -> AlertJob {
        let n_slots = (settings.end.0 / slot.0) as usize;
        let mut failed = Vec::with_capacity(n_slots + 1);
        failed.push(0);
        AlertJob {
            rng: prng::stream(settings.seed, "alarm", ""),
            n_slots,
            windows: RULES.map(|rule| [rule.long, rule.short].map(|window| (window.0 / slot.0) as usize)),
            outcome: AlertOutcome {
                counts: Counts { per_hour: settings.per_hour, slot, failed },
                firing: Default::default(),
            },
            binomials: [None, None],
            settings: settings.clone(),
        }
    }

    /// Samples the number of failures in the slot that begins at `at`.
    fn sample_failures(&mut self, at: Tick) -> u32 {
        // Draw exactly one word per slot, so that different settings are compared on the same random numbers.
        let word = self.rng.next_u64();
        let counts = &self.outcome.counts;
        let n_requests = counts.requests_within(counts.failed.len(), 1) as u32;
        let key = (n_requests, self.settings.failing_ppm(at));
        let cached = &mut self.binomials[n_requests as usize % 2];
        if cached.as_ref().is_none_or(|(cached_key, _)| *cached_key != key) {
            *cached = Some((key, Binomial::new(key.0, key.1)));
        }
        cached.as_ref().map_or(0, |(_, binomial)| binomial.draw(word))
    }

    /// Evaluates all rules at the end of a slot.
    fn evaluate(&mut self, now: Tick) {
        let slot = self.outcome.counts.slot;
        for rule in (0..RULES.len()).filter(|rule| self.settings.has_rule[*rule]) {
            if !self.is_firing(rule) {
                continue;
            }
            // The alert fires at least until the next evaluation, which may be after the end of the run.
            let until = now + slot;
            match self.outcome.firing[rule].last_mut() {
                Some(last) if last[1] == now => last[1] = until,
                _ => self.outcome.firing[rule].push([now, until]),
            }
        }
    }

    /// Returns whether the rule with this index fires now.
    fn is_firing(&self, rule: usize) -> bool {
        let settings = &self.settings;
        let counts = &self.outcome.counts;
        let [long, short] = self.windows[rule];
        let now = counts.failed.len() - 1;
        // Tenths times parts per million give an error rate in parts per ten million.
        let error_rate_max = u64::from(RULES[rule].rate_tenths * settings.allowed_ppm);
        let is_burning =
            |window: usize, failed: u64| failed * 10_000_000 > error_rate_max * counts.requests_within(now, window);
        let [failed_in_long, failed_in_short] = [long, short].map(|window| counts.failed_within(now, window));

        let has_enough_failures = failed_in_long >= u64::from(settings.n_failed_min.max(1));
        let is_still_burning = || failed_in_short > 0 && is_burning(short, failed_in_short);
        has_enough_failures && is_burning(long, failed_in_long) && (!settings.has_short || is_still_burning())
    }
}

impl Job for AlertJob {
    type Output = AlertOutcome;

    fn advance(&mut self, units: u32) -> Option<AlertOutcome> {
        for _ in 0..units {
            let n_done = self.outcome.counts.failed.len() - 1;
            let slot = self.outcome.counts.slot;
            let now = Tick(n_done as u64 * slot.0);
            if n_done == self.n_slots {
                let AlertOutcome { counts, firing } = &mut self.outcome;
                let counts = Counts { failed: std::mem::take(&mut counts.failed), ..*counts };
                return Some(AlertOutcome { counts, firing: std::mem::take(firing) });
            }
            let failed = self.outcome.counts.failed[n_done] + u64::from(self.sample_failures(now));
            self.outcome.counts.failed.push(failed);
            self.evaluate(now + slot);
        }
        None
    }

    fn done_permille(&self) -> u16 {
        ((self.outcome.counts.failed.len().saturating_sub(1)) * 1_000 / self.n_slots.max(1)) as u16
    }
}
