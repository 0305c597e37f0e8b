//! Probabilistically bounded staleness (PBS): Monte Carlo t-visibility in the WARS model of Dynamo-style quorums.
//!
//! A trial is one write and one read (Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
//! Quorums", VLDB 2012, section 4.1). Both go to all N replicas. For replica i the write takes Wᵢ, its acknowledgement
//! Aᵢ, the read Rᵢ and its reply Sᵢ. The write is acknowledged at w, the W-th smallest Wᵢ + Aᵢ. The read starts Δ later
//! and uses the R replicas with the smallest Rᵢ + Sᵢ. It is consistent iff the write reached one of those before the
//! read did: w + Δ + Rᵢ ≥ Wᵢ. (A reprint of the paper has ≤ here; the authors' code has ≥.)
//!
//! Each trial therefore has a *threshold*: the minimum of Wᵢ − w − Rᵢ over the replicas used. It is consistent for
//! every Δ from there on, so the CDF of the thresholds is the whole consistency curve. It comes from one set of samples
//! and is monotonic by construction, and the Δ for 99.9 % consistency is one of its quantiles. Sweeping Δ with fresh
//! samples and stopping at the first share above 99.9 % underestimates it, which probably explains why the
//! [`published`] values are a few percent lower.
//!
//! Samples are drawn once per latency distribution and seed ([`Samples`]) and re-evaluated for each N, R and W
//! ([`Evaluated`]), so a slider compares settings on the same trials. Each replica has its own RNG stream and keeps its
//! samples when N grows.
//!
//! The model covers a read after an acknowledged write (a regular register, not a linearizable one), without failures
//! and with independent legs. The coordinator is not a replica, and there is no read repair, hinted handoff or
//! anti-entropy. For [`Latency::Wan`], only replica 0 is in the coordinator's data centre;
//! [`Samples::consistent_anywhere`] covers readers elsewhere.

use crate::protocols::quorum_system::formulas::N_MAX;
use crate::sim::latency::{Latency, Leg, Locality, REMOTE_MS};
use crate::statistics::confidence::Proportion;
use crate::units::decimal::Decimal;
use crate::units::prng::{self, Fnv1a, SimRng};

/// Maximum number of stored trials.
pub const TRIALS_MAX: u32 = 1_000_000;

/// Draws per trial and replica: one for each leg.
const N_LEGS: u32 = 4;

/// Trials sampled for one replica before moving to the next, so that all replicas progress together.
const BATCH_TRIALS: u32 = 2_000;

/// Sampled leg latencies of many trials, stored for repeated evaluation.
#[derive(Clone, Debug)]
pub struct Samples {
    latency: Latency,
    seed: u64,
    replicas: Vec<ReplicaSamples>,
}

/// One replica's samples for all trials.
#[derive(Clone, Debug)]
struct ReplicaSamples {
    locality: Locality,
    rng: SimRng,
    trials: Vec<Legs>,
}

/// One replica's legs in one trial, in milliseconds.
#[derive(Clone, Copy, Debug)]
struct Legs {
    /// W − R: how long after the write the read must start for this replica to have the new value.
    lead: OrderedF32,
    /// W + A.
    acknowledged: OrderedF32,
    /// R + S.
    replied: OrderedF32,
}

/// An `f32` mapped to a `u32` with the same ordering, so that `min` and `max` need no unpredictable branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct OrderedF32(u32);

/// Results of all trials (at least one) for one choice of N, R and W.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evaluated {
    n_trials: u32,
    /// The positive thresholds.
    thresholds: SortedTimes,
    writes: SortedTimes,
    reads: SortedTimes,
}

/// A quantile in milliseconds, with its 95 % confidence interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Quantile {
    /// The sample's quantile.
    pub value_ms: f64,
    /// The lower end.
    pub low_ms: f64,
    /// The upper end; infinite if there are too few trials to bound it.
    pub high_ms: f64,
}

/// A point on the consistency curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// Δ, from the acknowledgement of the write to the start of the read.
    pub t_ms: f64,
    /// The trials that are consistent at this Δ.
    pub consistent: Proportion,
}

/// Results published in the paper for one configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Published {
    /// Reads that are consistent at Δ = 0, in percent.
    pub consistent_at_0_percent: Decimal,
    /// The Δ at which 99.9 % of reads are consistent, in milliseconds.
    pub t_999_ms: Decimal,
}

/// Returns the values of Bailis et al. (VLDB 2012, section 5) for a configuration, if known.
pub fn published(latency: Latency, n: u8, r: u8, w: u8) -> Option<Published> {
    let (percent, t_999_ms) = match (latency, n, r, w) {
        (Latency::LnkdSsd, 3, 1, 1) => (Decimal::new(974, 1)?, Decimal::new(185, 2)?),
        (Latency::LnkdDisk, 3, 1, 1) => (Decimal::new(439, 1)?, Decimal::new(455, 1)?),
        _ => return None,
    };
    Some(Published { consistent_at_0_percent: percent, t_999_ms })
}

impl Samples {
    /// Creates an empty set of samples; see [`Samples::grow`].
    pub fn new(latency: Latency, seed: u64) -> Samples {
        Samples { latency, seed, replicas: Vec::new() }
    }

    /// Returns whether these samples belong to the given distribution and seed.
    pub fn matches(&self, latency: Latency, seed: u64) -> bool {
        (self.latency, self.seed) == (latency, seed)
    }

    /// Samples until the first `n_replicas` have `n_trials` each, or until about `budget_draws` random words are used.
    /// Returns whether sampling is complete.
    ///
    /// `n_replicas` is clamped to between 1 and [`N_MAX`], and `n_trials` to [`TRIALS_MAX`]. The final samples do not
    /// depend on the budget, and each call adds at least one trial.
    pub fn grow(&mut self, n_replicas: u8, n_trials: u32, budget_draws: u32) -> bool {
        let n = usize::from(n_replicas.clamp(1, N_MAX));
        let n_trials = n_trials.min(TRIALS_MAX);
        for i in self.replicas.len()..n {
            let rng = prng::stream(self.seed, "wars", &format!("r{i}"));
            let locality = if i == 0 { Locality::Local } else { Locality::Remote };
            self.replicas.push(ReplicaSamples { locality, rng, trials: Vec::new() });
        }
        let mut left = (budget_draws / N_LEGS).max(1);
        while let Some(replica) = self.replicas[..n].iter_mut().min_by_key(|replica| replica.trials.len()) {
            let missing = n_trials.saturating_sub(replica.trials.len() as u32);
            if missing == 0 {
                return true;
            }
            if left == 0 {
                break;
            }
            let batch = missing.min(left).min(BATCH_TRIALS);
            replica.trials.reserve_exact(missing as usize);
            (0..batch).for_each(|_| replica.draw(self.latency));
            left -= batch;
        }
        false
    }

    /// Returns the number of trials that all of the first `n_replicas` have.
    pub fn n_trials(&self, n_replicas: u8) -> u32 {
        let trials_of = |i: u8| self.replicas.get(usize::from(i)).map_or(0, |replica| replica.trials.len());
        (0..n_replicas.clamp(1, N_MAX)).map(trials_of).min().unwrap_or(0) as u32
    }

    /// Evaluates all trials for `n` replicas with quorums `r` and `w`. Returns `None` if there are no trials yet.
    ///
    /// `n` is clamped to between 1 and [`N_MAX`], and `r` and `w` to between 1 and `n`.
    pub fn evaluate(&self, n: u8, r: u8, w: u8) -> Option<Evaluated> {
        let n_trials = self.n_trials(n) as usize;
        if n_trials == 0 {
            return None;
        }
        let n = n.clamp(1, N_MAX);
        let r = usize::from(r.clamp(1, n));
        let w = usize::from(w.clamp(1, n));

        let mut replicas: [&[Legs]; N_MAX as usize] = [&[]; N_MAX as usize];
        let replicas = &mut replicas[..n.into()];
        for (trials, replica) in replicas.iter_mut().zip(&self.replicas) {
            *trials = &replica.trials[..n_trials];
        }

        let mut thresholds = Vec::new();
        let mut writes = Vec::with_capacity(n_trials);
        let mut reads = Vec::with_capacity(n_trials);
        for trial in 0..n_trials {
            let (threshold, write, read) = evaluate_trial(replicas, trial, r, w);
            // Any other trial is consistent from the start, and counts only towards `n_trials`.
            if threshold > 0.0 {
                thresholds.push(OrderedF32::new(threshold));
            }
            writes.push(write);
            reads.push(read);
        }

        let mut scratch = vec![OrderedF32::MIN; n_trials];
        let writes = SortedTimes::new(writes, &mut scratch);
        let reads = SortedTimes::new(reads, &mut scratch);
        let thresholds = SortedTimes::new(thresholds, &mut scratch);
        Some(Evaluated { n_trials: n_trials as u32, thresholds, writes, reads })
    }
}

// Readers in another data centre.
impl Samples {
    /// Evaluates the same trials for a reader in the data centre of r1, where r0 and all other replicas are remote.
    /// Returns `None` unless the latency is [`Latency::Wan`] and there are at least two replicas.
    fn evaluate_remote_reader(&self, n: u8, r: u8, w: u8) -> Option<Evaluated> {
        let mut remote = Samples { replicas: self.replicas.iter().take(n.into()).cloned().collect(), ..*self };
        let [writers, readers, ..] = &mut remote.replicas[..] else { return None };
        if self.latency != Latency::Wan {
            return None;
        }
        writers.move_reader(REMOTE_MS as f32);
        readers.move_reader(-REMOTE_MS as f32);
        remote.evaluate(n, r, w)
    }

    /// Returns the share of reads (0 to 1) that are consistent `t_ms` after the write if the reader is in a random data
    /// centre. `same` is the evaluation for a reader in the writer's data centre.
    pub fn consistent_anywhere(&self, same: &Evaluated, (n, r, w): (u8, u8, u8), t_ms: f64) -> Option<f64> {
        let remote = self.evaluate_remote_reader(n, r, w)?;
        let [same, remote] = [same, &remote].map(|trials| trials.consistent_at(t_ms).value().up);
        Some((same + f64::from(n - 1) * remote) / f64::from(n))
    }
}

impl ReplicaSamples {
    /// Adds `by_ms` to both legs of the read.
    fn move_reader(&mut self, by_ms: f32) {
        for legs in &mut self.trials {
            legs.lead = OrderedF32::new(legs.lead.ms() - by_ms);
            legs.replied = OrderedF32::new(legs.replied.ms() + 2.0 * by_ms);
        }
    }

    fn draw(&mut self, latency: Latency) {
        let mut leg = |leg| latency.draw_ms(leg, self.locality, &mut self.rng);
        let [write, ack, read, reply] = [leg(Leg::Write), leg(Leg::Ack), leg(Leg::Read), leg(Leg::Reply)];
        let [lead, acknowledged, replied] =
            [write - read, write + ack, read + reply].map(|ms| OrderedF32::new(ms as f32));
        self.trials.push(Legs { lead, acknowledged, replied });
    }
}

/// Evaluates one trial, returning its threshold, write latency and read latency in milliseconds.
///
/// Replicas that tie with the R-th reply are included. With a constant latency they are identical; otherwise a tie
/// needs all 24 bits to match, which is too rare to affect the results.
fn evaluate_trial(replicas: &[&[Legs]], trial: usize, r: usize, w: usize) -> (f32, OrderedF32, OrderedF32) {
    let mut acknowledged = SmallestK::new(w);
    let mut replied = SmallestK::new(r);
    for trials in replicas {
        acknowledged.insert(trials[trial].acknowledged);
        replied.insert(trials[trial].replied);
    }
    let write = acknowledged.greatest();
    let read = replied.greatest();
    let mut lead = OrderedF32::MAX;
    for trials in replicas {
        let legs = &trials[trial];
        lead = lead.min(if legs.replied <= read { legs.lead } else { OrderedF32::MAX });
    }
    (lead.ms() - write.ms(), write, read)
}

/// The k smallest values seen so far, sorted.
struct SmallestK {
    k: usize,
    smallest: [OrderedF32; N_MAX as usize],
}

impl SmallestK {
    fn new(k: usize) -> SmallestK {
        SmallestK { k, smallest: [OrderedF32::MAX; N_MAX as usize] }
    }

    fn insert(&mut self, mut value: OrderedF32) {
        for slot in &mut self.smallest[..self.k] {
            (*slot, value) = (value.min(*slot), value.max(*slot));
        }
    }

    fn greatest(&self) -> OrderedF32 {
        self.smallest[self.k - 1]
    }
}

impl OrderedF32 {
    const MIN: OrderedF32 = OrderedF32(0);
    const MAX: OrderedF32 = OrderedF32(u32::MAX);

    /// Maps negative floats downwards from the middle of the range, and the others upwards.
    fn new(ms: f32) -> OrderedF32 {
        let bits = ms.to_bits();
        OrderedF32(bits ^ ((bits as i32 >> 31) as u32 | 1 << 31))
    }

    fn ms(self) -> f32 {
        let sign = !(self.0 as i32 >> 31) as u32;
        f32::from_bits(self.0 ^ (sign | 1 << 31))
    }
}

impl Evaluated {
    /// Returns the number of trials.
    pub fn n_trials(&self) -> u32 {
        self.n_trials
    }

    /// Returns a quantile of the time that a write waits for its W acknowledgements; `per_mille` = 500 is the median.
    pub fn write_ms(&self, per_mille: u16) -> Quantile {
        self.writes.quantile(self.n_trials, per_mille)
    }

    /// Returns a quantile of the time that a read waits for its R replies.
    pub fn read_ms(&self, per_mille: u16) -> Quantile {
        self.reads.quantile(self.n_trials, per_mille)
    }

    /// Returns the trials in which a read `t_ms` after the write's acknowledgement is consistent. Negative times count
    /// as 0.
    pub fn consistent_at(&self, t_ms: f64) -> Proportion {
        self.thresholds.up_to(self.n_trials, t_ms.max(0.0))
    }

    /// Returns the t-visibility: the time after a write (possibly 0) at which `per_mille` of the reads are consistent.
    pub fn t_visible(&self, per_mille: u16) -> Quantile {
        self.thresholds.quantile(self.n_trials, per_mille)
    }

    /// Returns the consistency curve at `n_points` (at least two) evenly spaced times from 0 to `t_max_ms`.
    pub fn curve(&self, t_max_ms: f64, n_points: u16) -> Vec<Point> {
        let last = n_points.max(2) - 1;
        let point = |i| {
            let t_ms = t_max_ms * f64::from(i) / f64::from(last);
            Point { t_ms, consistent: self.consistent_at(t_ms) }
        };
        (0..=last).map(point).collect()
    }

    /// Returns a platform-independent hash of all trials' results.
    pub fn fingerprint(&self) -> u64 {
        let mut hash = Fnv1a::default();
        for SortedTimes(all) in [&self.thresholds, &self.writes, &self.reads] {
            hash.word(all.len() as u64);
            all.iter().for_each(|value| hash.word(value.0.into()));
        }
        hash.value()
    }
}

/// Durations in ascending order. Trials that are not stored count as zero.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SortedTimes(Vec<OrderedF32>);

/// Bits per pass of the radix sort; three passes cover all 32.
const DIGIT_BITS: u32 = 11;
const N_DIGITS: usize = 1 << DIGIT_BITS;

impl SortedTimes {
    /// Sorts by LSD radix sort, which is several times faster than a comparison sort and compiles to less code.
    ///
    /// The initial contents of `scratch` do not matter.
    fn new(mut all: Vec<OrderedF32>, scratch: &mut Vec<OrderedF32>) -> SortedTimes {
        scratch.resize(all.len(), OrderedF32::MIN);
        for shift in [0, DIGIT_BITS, 2 * DIGIT_BITS] {
            let digit = |value: OrderedF32| (value.0 >> shift) as usize % N_DIGITS;
            let mut ends = [0; N_DIGITS];
            for &value in &all {
                ends[digit(value)] += 1;
            }
            let mut start = 0;
            for end in &mut ends {
                (*end, start) = (start, start + *end);
            }
            for &value in &all {
                let at = &mut ends[digit(value)];
                scratch[*at] = value;
                *at += 1;
            }
            std::mem::swap(&mut all, scratch);
        }
        SortedTimes(all)
    }

    /// Counts how many of `n` trials took at most `limit_ms`, which must not be negative.
    fn up_to(&self, n: u32, limit_ms: f64) -> Proportion {
        let longer = self.0.len() - self.0.partition_point(|value| f64::from(value.ms()) <= limit_ms);
        Proportion { hits: n - longer as u32, trials: n }
    }

    /// Returns a quantile of `n` trials, with a confidence interval from order statistics.
    ///
    /// The number of trials below the true quantile is binomial with mean nq and variance nq(1 − q). By the normal
    /// approximation, the ranks 1.96 standard deviations either side, rounded outwards, give a 95 % interval.
    fn quantile(&self, n: u32, per_mille: u16) -> Quantile {
        let per_mille = u32::from(per_mille.clamp(1, 1000));
        let mean = f64::from(n) * f64::from(per_mille) / 1000.0;
        let q = f64::from(per_mille) / 1000.0;
        let half = 1.96 * (mean * (1.0 - q)).sqrt();
        // Ranks count from 1.
        let at = |rank: f64| match (rank.max(1.0) as usize).checked_sub(n as usize - self.0.len()) {
            None | Some(0) => 0.0,
            Some(rank) => self.0.get(rank - 1).map_or(f64::INFINITY, |value| f64::from(value.ms())),
        };
        let value_ms = at((u64::from(n) * u64::from(per_mille)).div_ceil(1000) as f64);
        Quantile { value_ms, low_ms: at((mean - half).floor()), high_ms: at((mean + half).ceil() + 1.0) }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::statistics::probability::Probability;
    use crate::units::prng::uniform_53;
    use crate::units::tick::Tick;

    const UNIFORM: Latency = Latency::Uniform { min: Tick(1_000), max: Tick(9_000) };
    const EXPONENTIAL: Latency = Latency::Exponential { mean: Tick(5_000) };
    const CONSTANT: Latency = Latency::Constant(Tick(5_000));

    fn all_latencies() -> Vec<Latency> {
        let none = Latency::Exponential { mean: Tick::ZERO };
        let plain = [UNIFORM, EXPONENTIAL, CONSTANT, none, Latency::Constant(Tick::ZERO)];
        plain.into_iter().chain(Latency::all_named()).collect()
    }

    fn samples(latency: Latency, seed: u64, n: u8, n_trials: u32) -> Samples {
        let mut samples = Samples::new(latency, seed);
        assert!(samples.grow(n, n_trials, u32::MAX));
        samples
    }

    fn evaluate(latency: Latency, seed: u64, n_trials: u32, (n, r, w): (u8, u8, u8)) -> Evaluated {
        samples(latency, seed, n, n_trials).evaluate(n, r, w).expect("there are trials")
    }

    /// Yields every combination of R and W for `n` replicas.
    fn quorums(n: u8) -> impl Iterator<Item = (u8, u8)> {
        (1..=n).flat_map(move |r| (1..=n).map(move |w| (r, w)))
    }

    /// Computed independently from millions of trials: the percentage consistent at Δ = 0, and the Δ for 99.9 % with
    /// its interval.
    const COMPUTED: [(Latency, f64, f64, [f64; 2]); 2] =
        [(Latency::LnkdSsd, 97.37, 1.963, [1.945, 1.985]), (Latency::LnkdDisk, 43.68, 52.3, [51.3, 53.3])];

    #[test]
    fn hundred_thousand_trials_agree_with_the_computed_figures() {
        for (latency, percent, t, _) in COMPUTED {
            let result = evaluate(latency, 1, 100_000, (3, 1, 1));
            let (low, high) = result.consistent_at(0.0).interval95();
            assert!(low.up * 100.0 <= percent && percent <= high.up * 100.0, "{latency}: {low:?} to {high:?}");
            let visible = result.t_visible(999);
            assert!(visible.low_ms <= t && t <= visible.high_ms, "{latency}: {visible:?}");
        }
    }

    #[test]
    fn million_trials_agree_and_exceed_the_published_times() {
        let f64 = |decimal: Decimal| decimal.digits() as f64 / decimal.unit() as f64;
        for (latency, percent, t, [below, above]) in COMPUTED {
            let result = evaluate(latency, 2, TRIALS_MAX, (3, 1, 1));
            let share = result.consistent_at(0.0).value().up * 100.0;
            let paper = published(latency, 3, 1, 1).expect("the paper has this configuration");
            assert!((share - percent).abs() < 0.15, "{latency}: {share} %");
            assert!((share - f64(paper.consistent_at_0_percent)).abs() < 0.3, "{latency}: {share} %");
            let visible = result.t_visible(999);
            assert!(visible.low_ms <= above && below <= visible.high_ms, "{latency}: {visible:?}");
            assert!((visible.value_ms / t - 1.0).abs() < 0.04, "{latency}: {visible:?}");
            assert!(f64(paper.t_999_ms) < visible.low_ms, "{latency}: {visible:?}");
        }
    }

    #[test]
    fn overlapping_quorums_are_consistent_at_once_in_every_trial() {
        for latency in all_latencies() {
            let samples = samples(latency, 3, N_MAX, 1_000);
            for n in 1..=N_MAX {
                for (r, w) in quorums(n).filter(|(r, w)| r + w > n) {
                    let result = samples.evaluate(n, r, w).expect("there are trials");
                    assert_eq!(
                        result.consistent_at(0.0),
                        Proportion { hits: 1_000, trials: 1_000 },
                        "{latency} {n} {r} {w}"
                    );
                    assert_eq!(result.t_visible(1000).value_ms, 0.0);
                }
            }
        }
    }

    #[test]
    fn consistency_is_monotonic_in_time_and_quorum_size() {
        for latency in Latency::all_named() {
            let samples = samples(latency, 4, 5, 2_000);
            for (r, w) in quorums(5) {
                let result = samples.evaluate(5, r, w).expect("there are trials");
                let curve = result.curve(200.0, 50);
                assert!(curve.windows(2).all(|pair| pair[0].t_ms < pair[1].t_ms));
                assert!(curve.windows(2).all(|pair| pair[0].consistent.hits <= pair[1].consistent.hits));
                assert_eq!((curve.len(), curve[0].t_ms, curve[49].t_ms), (50, 0.0, 200.0));
                let hits = |r, w| samples.evaluate(5, r, w).expect("there are trials").consistent_at(0.0).hits;
                assert!(hits((r + 1).min(5), w) >= hits(r, w) && hits(r, (w + 1).min(5)) >= hits(r, w));
            }
        }
    }

    /// Counts the reads that are consistent `t` after the write, directly from the definition.
    fn consistent_by_definition(latency: Latency, seed: u64, (n, r, w): (u8, u8, u8), t: f64) -> usize {
        let mut rngs: Vec<SimRng> = (0..n).map(|i| prng::stream(seed, "wars", &format!("r{i}"))).collect();
        let mut is_consistent = || {
            let mut legs = Vec::new();
            for (i, rng) in rngs.iter_mut().enumerate() {
                let order = [Leg::Write, Leg::Ack, Leg::Read, Leg::Reply];
                let locality = if i == 0 { Locality::Local } else { Locality::Remote };
                legs.push(order.map(|leg| latency.draw_ms(leg, locality, rng)));
            }
            let mut acknowledged: Vec<f64> = legs.iter().map(|[write, ack, ..]| write + ack).collect();
            acknowledged.sort_by(f64::total_cmp);
            let written = acknowledged[usize::from(w) - 1];
            legs.sort_by(|[.., read, reply], [.., other, others]| (read + reply).total_cmp(&(other + others)));
            legs[..r.into()].iter().any(|[write, _, read, _]| written + t + read >= *write)
        };
        (0..2_000).filter(|_| is_consistent()).count()
    }

    #[test]
    fn thresholds_agree_with_the_definition() {
        for latency in [UNIFORM, EXPONENTIAL, CONSTANT, Latency::LnkdDisk, Latency::Wan] {
            let samples = samples(latency, 5, 4, 2_000);
            for quorum in [(1, 1, 1), (2, 1, 1), (3, 1, 1), (3, 1, 2), (3, 2, 1), (3, 2, 2), (4, 2, 2), (4, 1, 3)] {
                let (n, r, w) = quorum;
                let result = samples.evaluate(n, r, w).expect("there are trials");
                for t in [0.0, 0.5, 3.0, 20.0] {
                    let hits = result.consistent_at(t).hits as usize;
                    let defined = consistent_by_definition(latency, 5, quorum, t);
                    // Thresholds are rounded to 24 bits.
                    assert!(defined.abs_diff(hits) <= 1, "{latency} {quorum:?} at {t}: {hits} against {defined}");
                }
            }
        }
    }

    #[test]
    fn latency_intervals_cover_the_closed_form_quantiles() {
        // Two exponential legs of mean m sum to at most x with probability 1 − (1 + x/m)·e^(−x/m). The k-th fastest of
        // n is at most x if at least k of the n are.
        let at_most = |ms: f64, n: u8, k: u8| {
            let x = ms / 5.0;
            let value = Probability::from_up(1.0 - (1.0 + x) * libm::exp(-x));
            Probability::at_least(k.into(), &vec![value; n.into()]).up
        };
        let mut n_missed = 0;
        for seed in 0..50 {
            for (n, k) in [(1, 1), (3, 1), (3, 2), (5, 5)] {
                let result = evaluate(EXPONENTIAL, seed, 2_000, (n, k, k));
                for (per_mille, found) in [(500, result.write_ms(500)), (990, result.read_ms(990))] {
                    let share = f64::from(per_mille) / 1000.0;
                    assert!(found.low_ms <= found.value_ms && found.value_ms <= found.high_ms);
                    n_missed += u32::from(at_most(found.low_ms, n, k) > share || at_most(found.high_ms, n, k) < share);
                }
            }
        }
        // 5 % of the 400 are expected to miss, or slightly fewer because ranks are rounded outwards.
        assert!((6..=30).contains(&n_missed), "{n_missed} of 400 intervals miss");
    }

    #[test]
    fn constant_legs_add_up() {
        let result = evaluate(CONSTANT, 6, 100, (3, 1, 1));
        assert_eq!((result.write_ms(500).value_ms, result.read_ms(999).value_ms), (10.0, 10.0));
        assert_eq!(result.consistent_at(-1.0), result.consistent_at(0.0));
        assert_eq!(result.write_ms(999).high_ms, f64::INFINITY, "a hundred trials have no bound for one in a thousand");
    }

    #[test]
    fn samples_are_independent_of_the_budget() {
        let mut incremental = Samples::new(Latency::LnkdDisk, 8);
        assert_eq!((incremental.n_trials(3), incremental.evaluate(3, 1, 1)), (0, None));
        let mut n_calls = 1;
        while !incremental.grow(3, 10_000, 7_777) {
            n_calls += 1;
        }
        assert_eq!((n_calls, incremental.n_trials(3), incremental.n_trials(4)), (16, 10_000, 0));
        let three = incremental.evaluate(3, 1, 2);
        assert_eq!(three, Some(evaluate(Latency::LnkdDisk, 8, 10_000, (3, 1, 2))));
        assert!(incremental.grow(9, 10_000, u32::MAX));
        assert_eq!(three, incremental.evaluate(3, 1, 2), "the first replicas keep their samples");
        assert_ne!(three, Some(evaluate(Latency::LnkdDisk, 9, 10_000, (3, 1, 2))));
        assert!(incremental.matches(Latency::LnkdDisk, 8) && !incremental.matches(Latency::LnkdDisk, 9));
        assert!(!Samples::new(UNIFORM, 1).grow(9, 2, 0), "a zero budget leaves the samples incomplete");
    }

    #[test]
    fn out_of_range_parameters_are_clamped() {
        let all = samples(UNIFORM, 10, N_MAX, 500);
        assert_eq!(all.evaluate(0, 0, 0), all.evaluate(1, 1, 1));
        assert_eq!(all.evaluate(200, 200, 0), all.evaluate(N_MAX, N_MAX, 1));
        assert_eq!(all.evaluate(3, 1, 1).map(|result| result.curve(5.0, 0).len()), Some(2));
        assert_eq!(all.evaluate(3, 1, 1).map(|result| result.n_trials()), Some(500));
    }

    #[test]
    fn radix_sort_matches_comparison_sort() {
        let mut rng = prng::stream(11, "test", "sort");
        for n in [1usize, 2, 100, 5_000] {
            let mut floats: Vec<f32> = (0..n)
                .map(|i| {
                    let share = uniform_53(&mut rng) as f64 / (1u64 << 53) as f64;
                    ((share - 0.5) * [1.0, 1e-30, 1e30][i % 3]) as f32
                })
                .collect();
            floats.extend([0.0, -0.0, f32::MAX, f32::MIN, f32::MIN_POSITIVE]);
            let sorted = SortedTimes::new(floats.iter().map(|&ms| OrderedF32::new(ms)).collect(), &mut Vec::new());
            floats.sort_by(f32::total_cmp);
            let bits: Vec<u32> = sorted.0.iter().map(|value| value.ms().to_bits()).collect();
            assert_eq!(bits, floats.iter().map(|ms| ms.to_bits()).collect::<Vec<_>>());
        }
    }

    #[test]
    fn quantiles_include_the_implicit_zeros() {
        // 4,000 implicit zeros, then 1 to 6,000.
        let thresholds =
            SortedTimes::new((1..=6_000).rev().map(|i| OrderedF32::new(i as f32)).collect(), &mut Vec::new());
        let quantile = |per_mille| thresholds.quantile(10_000, per_mille);
        assert_eq!(quantile(500), Quantile { value_ms: 1000.0, low_ms: 902.0, high_ms: 1099.0 });
        assert_eq!(quantile(999), Quantile { value_ms: 5990.0, low_ms: 5983.0, high_ms: 5998.0 });
        assert_eq!(quantile(400), Quantile { value_ms: 0.0, low_ms: 0.0, high_ms: 98.0 });
        assert_eq!((quantile(0).value_ms, quantile(1000).value_ms, quantile(2000).value_ms), (0.0, 6000.0, 6000.0));
        let hits = |limit_ms| thresholds.up_to(10_000, limit_ms).hits;
        assert_eq!((hits(0.0), hits(0.9), hits(1.0), hits(5999.5), hits(6000.0)), (4000, 4000, 4001, 9999, 10_000));
    }

    #[test]
    fn published_covers_only_the_papers_configurations() {
        let text = |latency, n, r, w| {
            published(latency, n, r, w).map(|found| format!("{} {}", found.consistent_at_0_percent, found.t_999_ms))
        };
        assert_eq!(text(Latency::LnkdSsd, 3, 1, 1).as_deref(), Some("97.4 1.85"));
        assert_eq!(text(Latency::LnkdDisk, 3, 1, 1).as_deref(), Some("43.9 45.5"));
        assert_eq!((text(Latency::Ymmr, 3, 1, 1), text(Latency::LnkdSsd, 3, 1, 2)), (None, None));
    }

    #[test]
    fn evaluations_match_golden_values() {
        let mut text = String::new();
        for latency in all_latencies() {
            for quorum in [(3, 1, 1), (5, 2, 3)] {
                let result = evaluate(latency, 7, 5_000, quorum);
                let hits = result.consistent_at(0.0).hits;
                text.push_str(&format!("{latency} {quorum:?}: {hits} {:016x}\n", result.fingerprint()));
            }
        }
        expect![[r#"
            1ms..9ms (3, 1, 1): 4784 2c94e4dcc62c4602
            1ms..9ms (5, 2, 3): 5000 dd012e85ead10b12
            exp 5ms (3, 1, 1): 3726 30fad6c8c7dde7a2
            exp 5ms (5, 2, 3): 4968 1d3b776b07bb9df4
            5ms (3, 1, 1): 5000 c5406652ece605c7
            5ms (5, 2, 3): 5000 c5406652ece605c7
            exp 0s (3, 1, 1): 5000 88387b255ba605c7
            exp 0s (5, 2, 3): 5000 88387b255ba605c7
            0s (3, 1, 1): 5000 88387b255ba605c7
            0s (5, 2, 3): 5000 88387b255ba605c7
            lnkd-ssd (3, 1, 1): 4856 1f17325bb0517fba
            lnkd-ssd (5, 2, 3): 4998 a71021ef5a0f27bc
            lnkd-disk (3, 1, 1): 2202 a6e0ce4138d6457b
            lnkd-disk (5, 2, 3): 4629 a607dfdf3da21703
            ymmr (3, 1, 1): 4445 3a147d8e77c5986c
            ymmr (5, 2, 3): 4967 7c5c1b30432f9f08
            wan (3, 1, 1): 5000 81e0661cf41b8245
            wan (5, 2, 3): 5000 adc1c34be22fb42e
        "#]]
        .assert_eq(&text);
    }
}
