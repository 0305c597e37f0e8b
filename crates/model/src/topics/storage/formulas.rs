//! Durability trade-offs: fsync throughput, data lost in a power cut, and the cost of checkpointing.
//!
//! An fsync takes about as long for fifty writes as for one, so throughput grows with the group commit size. With
//! periodic fsync, a power cut loses the writes since the last one: half a period's on average, a whole period's at
//! worst. In a long computation each checkpoint costs time, and a failure costs the work since the last one (Young, *A
//! First Order Approximation to the Optimum Checkpoint Interval*, 1974). [`sample_lost`] and [`sample_cost`] simulate
//! these two losses.

use crate::statistics::confidence::Mean;
use crate::statistics::service_time::exponential_f64;
use crate::units::prng::stream;
use crate::units::tick::Tick;

/// Returns the durable writes per second with group commit, or `None` if writes never wait for an fsync.
pub fn durable_writes_per_second(group_size: u32, fsync: Tick, n_fsyncs: u32) -> Option<u64> {
    (u64::from(group_size) * Tick::SECOND.0).checked_div(fsync.0 * u64::from(n_fsyncs))
}

/// Returns the mean number of writes that a power cut loses with one fsync per `period`.
pub fn lost_mean(per_second: u32, period: Tick) -> f64 {
    lost_max(per_second, period) / 2.0
}

/// Returns the worst-case number of lost writes, for a power cut just before an fsync.
pub fn lost_max(per_second: u32, period: Tick) -> f64 {
    f64::from(per_second) * period.0 as f64 / Tick::SECOND.0 as f64
}

/// Returns the share of time spent on checkpoints and redone work, with exponentially distributed failures.
///
/// On average 1 / (e^((τ + c) / M) − 1) intervals are completed and saved before a failure. The rest is lost.
pub fn checkpoint_cost(cost: Tick, interval: Tick, mtbf: Tick) -> f64 {
    let [cost, interval, mtbf] = [cost, interval, mtbf].map(|span| span.0 as f64);
    1.0 - interval / mtbf / libm::expm1((interval + cost) / mtbf)
}

/// Simulates the writes lost in `n_cuts` power cuts under Poisson arrivals.
pub fn sample_lost(per_second: u32, period: Tick, n_cuts: u32, seed: u64) -> Option<Mean> {
    let mut rng = stream(seed, "saving", "changes");
    let gap = Tick::SECOND.0 as f64 / f64::from(per_second.max(1));
    let lost = |cut: u32| {
        // Spread the cuts evenly over the period, so that only the arrivals are random.
        let since_fsync = period.0 as f64 * (f64::from(cut) + 0.5) / f64::from(n_cuts);
        let mut before = exponential_f64(gap, &mut rng);
        let mut n = 0_u32;
        while before < since_fsync {
            n += 1;
            before += exponential_f64(gap, &mut rng);
        }
        f64::from(n)
    };
    Mean::from_samples((0..n_cuts).map(lost).collect::<Vec<_>>().into_iter())
}

/// Estimates [`checkpoint_cost`] by simulating `n_failures` failures.
pub fn sample_cost(cost: Tick, interval: Tick, mtbf: Tick, n_failures: u32, seed: u64) -> Option<Mean> {
    let mut rng = stream(seed, "saving", "failures");
    let [cost, interval, mtbf] = [cost, interval, mtbf].map(|span| span.0 as f64);
    let lost = |_| {
        let until_failure = exponential_f64(mtbf, &mut rng);
        let n_checkpoints = libm::floor(until_failure / (interval + cost));
        (until_failure - n_checkpoints * interval) / mtbf
    };
    Mean::from_samples((0..n_failures).map(lost).collect::<Vec<_>>().into_iter())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::topics::estimates::checkpoint_interval;

    #[test]
    fn group_commit_of_fifty_gives_fifty_times_the_throughput() {
        let fsync = Tick(5 * Tick::MILLISECOND.0);
        let table = [(1, 1, Some(200)), (50, 1, Some(10_000)), (1, 2, Some(100)), (1, 0, None)];
        for (group_size, n_fsyncs, expected) in table {
            assert_eq!(durable_writes_per_second(group_size, fsync, n_fsyncs), expected, "{group_size}, {n_fsyncs}");
        }
        assert_eq!(durable_writes_per_second(1, Tick::ZERO, 1), None, "an fsync that takes no time is no limit");
    }

    #[test]
    fn a_power_cut_loses_half_a_period_on_average() {
        assert_eq!((lost_mean(100, Tick::SECOND), lost_max(100, Tick::SECOND)), (50.0, 100.0));
        for seed in 0..5 {
            let sampled = sample_lost(100, Tick::SECOND, 10_000, seed).expect("there were cuts");
            assert!(sampled.contains(50.0) && sampled.half_width < 1.0, "{sampled:?}");
        }
    }

    /// Computed independently: 37.9 minutes, which cost 2.6 %.
    #[test]
    fn cost_of_youngs_interval_matches_simulation() {
        let (cost, mtbf) = (Tick(30 * Tick::SECOND.0), Tick::DAY);
        let best = checkpoint_interval(cost, mtbf);
        assert!((best.0 as f64 / Tick::MINUTE.0 as f64 - 37.9).abs() < 0.06);
        let share = checkpoint_cost(cost, best, mtbf);
        assert!((share - 0.026).abs() < 5e-4, "{share}");
        let sampled = sample_cost(cost, best, mtbf, 50_000, 1).expect("there were failures");
        assert!(sampled.contains(share), "{sampled:?}, {share}");
        for other in [Tick(best.0 / 3), Tick(best.0 * 3)] {
            assert!(checkpoint_cost(cost, other, mtbf) > 1.5 * share, "{other}");
        }
    }
}
