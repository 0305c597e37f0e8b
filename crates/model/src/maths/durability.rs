//! How fast changes can be saved, and how much a power cut or a failure costs.
//!
//! A force takes about as long for fifty changes as for one, so what a disk saves each second grows with the group.
//! Where changes are forced only from time to time, a power cut loses those since the last force: on average half of
//! a period's, at worst all. Where a long computation saves checkpoints, each costs time, and a failure costs the
//! work since the last one (Young, *A First Order Approximation to the Optimum Checkpoint Interval*, 1974).
//! [`sample_lost`] and [`sample_cost`] play both.

use crate::maths::confidence::Mean;
use crate::maths::service_time::waited;
use crate::prng::stream;
use crate::tick::Tick;

/// How many changes a disk can save each second, so many at a time; none where nothing is waited for.
pub fn saved_per_second(n_together: u32, force: Tick, n_forces: u32) -> Option<u64> {
    (u64::from(n_together) * Tick::SECOND.0).checked_div(force.0 * u64::from(n_forces))
}

/// The mean number of changes that a power cut loses, if they are forced after each such period.
pub fn lost_mean(per_second: u32, period: Tick) -> f64 {
    lost_max(per_second, period) / 2.0
}

/// The number of changes that it loses at worst, just before a force.
pub fn lost_max(per_second: u32, period: Tick) -> f64 {
    f64::from(per_second) * period.0 as f64 / Tick::SECOND.0 as f64
}

/// Of the whole time, the share that checkpoints and repeated work cost, if failures come at random.
///
/// Until a failure, on average 1 / (e^((τ + c) / M) − 1) intervals are worked through and saved. The rest is lost.
pub fn checkpoint_cost(cost: Tick, interval: Tick, mtbf: Tick) -> f64 {
    let [cost, interval, mtbf] = [cost, interval, mtbf].map(|span| span.0 as f64);
    1.0 - interval / mtbf / libm::expm1((interval + cost) / mtbf)
}

/// What so many power cuts lose, each at a moment of its own, while changes come at random.
pub fn sample_lost(per_second: u32, period: Tick, n_cuts: u32, seed: u64) -> Option<Mean> {
    let mut luck = stream(seed, "saving", "changes");
    let gap = Tick::SECOND.0 as f64 / f64::from(per_second.max(1));
    let lost = |cut: u32| {
        // Spread over the period, so that chance is in the changes alone.
        let since_force = period.0 as f64 * (f64::from(cut) + 0.5) / f64::from(n_cuts);
        let (mut before, mut n) = (waited(gap, &mut luck), 0_u32);
        while before < since_force {
            n += 1;
            before += waited(gap, &mut luck);
        }
        f64::from(n)
    };
    Mean::of((0..n_cuts).map(lost).collect::<Vec<_>>().into_iter())
}

/// The share of the time that checkpoints and repeated work cost, over so many failures at random moments.
pub fn sample_cost(cost: Tick, interval: Tick, mtbf: Tick, n_failures: u32, seed: u64) -> Option<Mean> {
    let mut luck = stream(seed, "saving", "failures");
    let [cost, interval, mtbf] = [cost, interval, mtbf].map(|span| span.0 as f64);
    let lost = |_| {
        let until_failure = waited(mtbf, &mut luck);
        let n_checkpoints = libm::floor(until_failure / (interval + cost));
        (until_failure - n_checkpoints * interval) / mtbf
    };
    Mean::of((0..n_failures).map(lost).collect::<Vec<_>>().into_iter())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::maths::estimates::checkpoint_interval;

    #[test]
    fn a_force_for_fifty_saves_fifty_times_as_many() {
        let force = Tick(5 * Tick::MILLISECOND.0);
        let table = [(1, 1, Some(200)), (50, 1, Some(10_000)), (1, 2, Some(100)), (1, 0, None)];
        for (n_together, n_forces, expected) in table {
            assert_eq!(saved_per_second(n_together, force, n_forces), expected, "{n_together}, {n_forces}");
        }
        assert_eq!(saved_per_second(1, Tick::ZERO, 1), None, "a force that takes no time is no limit");
    }

    #[test]
    fn a_power_cut_loses_half_a_period_on_average() {
        assert_eq!((lost_mean(100, Tick::SECOND), lost_max(100, Tick::SECOND)), (50.0, 100.0));
        for seed in 0..5 {
            let sampled = sample_lost(100, Tick::SECOND, 10_000, seed).expect("there were cuts");
            assert!(sampled.contains(50.0) && sampled.half < 1.0, "{sampled:?}");
        }
    }

    /// Computed apart from this code: 37.9 minutes, which cost 2.6 %.
    #[test]
    fn youngs_interval_costs_what_simulated_failures_cost() {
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
