//! Simulation of an alerting run: samples the failures in each slot and evaluates the rules.

use rand_xoshiro::rand_core::Rng;

use super::{RULES, Settings};
use crate::job::Job;
use crate::maths::binomial::Binomial;
use crate::prng::{self, Fnv1a, Stream, short_name};
use crate::tick::Tick;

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
pub struct AlarmOutcome {
    pub counts: Counts,
    /// Firing intervals of each of the [`RULES`].
    pub rings: [Vec<[Tick; 2]>; 3],
}

impl Counts {
    /// Returns the failed and total requests in the window that ends at `at`. The window must be no longer than the
    /// last rule's long window.
    pub fn within(&self, at: Tick, window: Tick) -> [u64; 2] {
        let now = self.slots_until(at);
        [self.failed_within(now, self.slots_in(window)), self.asked_within(now, self.slots_in(window))]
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

    fn asked_within(&self, now: usize, length: usize) -> u64 {
        // Offset the origin by the longest window, so that no window starts before zero.
        let end = RULES[2].long.0 + now as u64 * self.slot.0;
        let until = |at: u64| u64::from(self.per_hour) * (at / Tick::SECOND.0) / 3_600;
        until(end) - until(end - length as u64 * self.slot.0)
    }
}

impl AlarmOutcome {
    /// Returns the intervals during which a paging rule fired. Overlapping intervals are merged into one page.
    pub fn calls(&self) -> Vec<[Tick; 2]> {
        let pages = RULES.iter().zip(&self.rings).filter(|(rule, _)| rule.is_page);
        let mut rings: Vec<[Tick; 2]> = pages.flat_map(|(_, rings)| rings.iter().copied()).collect();
        rings.sort_unstable();
        let mut calls: Vec<[Tick; 2]> = Vec::new();
        for [from, until] in rings {
            match calls.last_mut() {
                Some(last) if from <= last[1] => last[1] = last[1].max(until),
                _ => calls.push([from, until]),
            }
        }
        calls
    }

    /// Returns a short hash of the outcome.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        self.counts.failed.iter().for_each(|failed| hash.word(*failed));
        for [from, until] in self.rings.iter().flatten() {
            hash.word(from.0);
            hash.word(until.0);
        }
        short_name(hash.mixed())
    }
}

/// Returns the time from `at` until the next span begins: zero if one is in progress, `None` if there is none.
pub fn first_after(spans: &[[Tick; 2]], at: Tick) -> Option<Tick> {
    spans.iter().find(|[_, until]| *until > at).map(|[from, _]| *from - at)
}

/// An alerting run as a resumable job. One unit of work is one slot.
pub struct AlarmJob {
    settings: Settings,
    luck: Stream,
    n_slots: usize,
    /// The long and the short window of each rule, in slots.
    windows: [[usize; 2]; 3],
    outcome: AlarmOutcome,
    /// Cache of recent distributions. Two suffice because request counts of slots differ by at most one.
    known: [Option<((u32, u32), Binomial)>; 2],
}

impl AlarmJob {
    pub fn new(settings: &Settings) -> AlarmJob {
        AlarmJob::in_slots(settings, settings.slot())
    }

    /// Creates a run with a custom evaluation interval, which must divide every window.
    pub(super) fn in_slots(settings: &Settings, slot: Tick) -> AlarmJob {
        let n_slots = (settings.end.0 / slot.0) as usize;
        let mut failed = Vec::with_capacity(n_slots + 1);
        failed.push(0);
        AlarmJob {
            luck: prng::stream(settings.seed, "alarm", ""),
            n_slots,
            windows: RULES.map(|rule| [rule.long, rule.short].map(|window| (window.0 / slot.0) as usize)),
            outcome: AlarmOutcome {
                counts: Counts { per_hour: settings.per_hour, slot, failed },
                rings: Default::default(),
            },
            known: [None, None],
            settings: settings.clone(),
        }
    }

    /// Samples the number of failures in the slot that begins at `at`.
    fn fail(&mut self, at: Tick) -> u32 {
        // Draw exactly one word per slot, so that different settings are compared on the same random numbers.
        let word = self.luck.next_u64();
        let counts = &self.outcome.counts;
        let asked = counts.asked_within(counts.failed.len(), 1) as u32;
        let key = (asked, self.settings.failing_ppm(at));
        let known = &mut self.known[asked as usize % 2];
        if known.as_ref().is_none_or(|(of, _)| *of != key) {
            *known = Some((key, Binomial::new(key.0, key.1)));
        }
        known.as_ref().map_or(0, |(_, binomial)| binomial.draw(word))
    }

    /// Evaluates all rules at the end of a slot.
    fn look(&mut self, now: Tick) {
        let slot = self.outcome.counts.slot;
        for at in (0..RULES.len()).filter(|at| self.settings.has_rule[*at]) {
            if !self.rings(at) {
                continue;
            }
            // The alert fires at least until the next evaluation, which may be after the end of the run.
            let until = now + slot;
            match self.outcome.rings[at].last_mut() {
                Some(last) if last[1] == now => last[1] = until,
                _ => self.outcome.rings[at].push([now, until]),
            }
        }
    }

    /// Returns whether the rule with this index fires now.
    fn rings(&self, at: usize) -> bool {
        let (settings, counts, [long, short]) = (&self.settings, &self.outcome.counts, self.windows[at]);
        let now = counts.failed.len() - 1;
        let limit = u64::from(RULES[at].rate_tenths * settings.allowed_ppm);
        let is_burning = |window: usize, failed: u64| failed * 10_000_000 > limit * counts.asked_within(now, window);
        let [in_long, in_short] = [long, short].map(|window| counts.failed_within(now, window));
        in_long >= u64::from(settings.n_failed_min.max(1))
            && is_burning(long, in_long)
            && (!settings.has_short || in_short > 0 && is_burning(short, in_short))
    }
}

impl Job for AlarmJob {
    type Output = AlarmOutcome;

    fn advance(&mut self, units: u32) -> Option<AlarmOutcome> {
        for _ in 0..units {
            let n_done = self.outcome.counts.failed.len() - 1;
            let slot = self.outcome.counts.slot;
            let now = Tick(n_done as u64 * slot.0);
            if n_done == self.n_slots {
                let AlarmOutcome { counts, rings } = &mut self.outcome;
                let counts = Counts { failed: std::mem::take(&mut counts.failed), ..*counts };
                return Some(AlarmOutcome { counts, rings: std::mem::take(rings) });
            }
            let failed = self.outcome.counts.failed[n_done] + u64::from(self.fail(now));
            self.outcome.counts.failed.push(failed);
            self.look(now + slot);
        }
        None
    }

    fn done_permille(&self) -> u16 {
        ((self.outcome.counts.failed.len().saturating_sub(1)) * 1_000 / self.n_slots.max(1)) as u16
    }
}
