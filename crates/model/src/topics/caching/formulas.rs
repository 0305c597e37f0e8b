//! Closed-form cache hit ratios, and confidence intervals for measured ones.
//!
//! The formulae assume independent requests and stable key popularity.
//!
//! - LRU (Che's approximation): every key stays for the same characteristic time T after its last request, where T
//!   solves Σ(1 − e^(−pᵢT)) = C for capacity C (Che, Tung and Wang, *Hierarchical Web caching systems*, 2002).
//! - FIFO: a key stays for T after its insertion, so it is cached pᵢT/(1 + pᵢT) of the time (Fricker, Robert and
//!   Roberts, *A versatile and accurate approximation for LRU cache performance*, 2012).
//! - LFU: in the steady state, the most popular keys are cached.
//! - A key with a TTL of T that is read λ times a second: λT/(1 + λT), as each miss is followed by λT hits.

use crate::statistics::confidence::Mean;
use crate::statistics::service_time::exponential_f64;
use crate::statistics::zipf;
use crate::topics::caching::EvictionPolicy;
use crate::topics::caching::hits::HitCounts;
use crate::units::prng;
use crate::units::tick::Tick;

/// Convergence tolerance of the expected occupancy, in keys.
const TOLERANCE: f64 = 1e-6;
const STEPS_MAX: u32 = 100;
/// Number of reads in the TTL simulation.
const N_READS: u32 = 100_000;
const N_BATCHES: u32 = 20;

/// Returns the steady-state hit ratio for Zipf-distributed keys, with the exponent in hundredths. Returns `None` for
/// policies without a formula.
pub fn hit_ratio(policy: EvictionPolicy, capacity: u32, n_keys: u32, zipf: u16) -> Option<f64> {
    let weights = || (1..=n_keys.max(1)).map(|rank| f64::from(zipf::weight(rank, zipf)));
    let sum: f64 = weights().sum();
    let probabilities: Vec<f64> = weights().map(|weight| weight / sum).collect();

    let occupancy: OccupancyFn = match policy {
        EvictionPolicy::Lru => lru_occupancy,
        EvictionPolicy::Fifo => fifo_occupancy,
        EvictionPolicy::Lfu => return Some(probabilities.iter().take(capacity as usize).sum()),
        _ => return None,
    };
    if capacity >= n_keys {
        return Some(1.0);
    }

    let time = characteristic_time(&probabilities, capacity, occupancy);
    Some(probabilities.iter().map(|p| p * occupancy(*p, time).probability).sum())
}

/// The probability that a key is cached, and its derivative in the characteristic time.
struct Occupancy {
    probability: f64,
    growth: f64,
}

/// A policy's occupancy for a key of popularity `p`, at a characteristic time.
type OccupancyFn = fn(p: f64, time: f64) -> Occupancy;

fn lru_occupancy(p: f64, time: f64) -> Occupancy {
    let absent = libm::exp(-p * time);
    Occupancy { probability: 1.0 - absent, growth: p * absent }
}

fn fifo_occupancy(p: f64, time: f64) -> Occupancy {
    let cycle = 1.0 + p * time;
    Occupancy { probability: p * time / cycle, growth: p / (cycle * cycle) }
}

/// Returns the characteristic time at which the keys' occupancies add up to `capacity`.
fn characteristic_time(probabilities: &[f64], capacity: u32, occupancy: OccupancyFn) -> f64 {
    // The sum is concave, so Newton's method converges from below without overshooting.
    let mut time = f64::from(capacity);
    for _ in 0..STEPS_MAX {
        let mut filled = 0.0;
        let mut growth = 0.0;
        for key in probabilities.iter().map(|p| occupancy(*p, time)) {
            filled += key.probability;
            growth += key.growth;
        }

        let missing = f64::from(capacity) - filled;
        if missing < TOLERANCE || growth <= 0.0 {
            break;
        }
        time += missing / growth;
    }
    time
}

/// Returns the smallest LRU capacity that reaches a hit ratio, by Che's approximation. Caching all keys reaches any
/// ratio.
pub fn capacity_for(hits_percent: u8, n_keys: u32, zipf: u16) -> u32 {
    let wanted = f64::from(hits_percent.min(100)) / 100.0;
    let mut low = 0;
    let mut high = n_keys.max(1);
    while high - low > 1 {
        let middle = low + (high - low) / 2;
        let is_enough = hit_ratio(EvictionPolicy::Lru, middle, n_keys, zipf).is_some_and(|ratio| ratio >= wanted);
        if is_enough { high = middle } else { low = middle }
    }
    high
}

/// Returns the measured hit ratio, with a confidence interval from its batch means.
pub fn measured_hit_ratio(counts: &HitCounts) -> Mean {
    let ratios = counts.hits.iter().map(|hits| f64::from(*hits) / f64::from(counts.batch));
    Mean::from_samples(ratios).unwrap_or(Mean { value: 0.0, half_width: 0.0, n: 0 })
}

/// Returns λT/(1 + λT): the hit ratio of a key with Poisson reads of mean interval `every`, cached for `time_to_live`
/// after each miss.
pub fn ttl_hit_ratio(every: Tick, time_to_live: Tick) -> f64 {
    let reads = time_to_live.0 as f64 / every.0.max(1) as f64;
    reads / (1.0 + reads)
}

/// Estimates [`ttl_hit_ratio`] by simulating a hundred thousand reads.
pub fn sample_ttl_hit_ratio(every: Tick, time_to_live: Tick, seed: u64) -> Mean {
    let mut rng = prng::stream(seed, "cache", "expiring");
    let mut now = 0.0;
    let mut fresh_until = 0.0;
    let mut batch = || {
        let mut n_hits = 0;
        for _ in 0..N_READS / N_BATCHES {
            now += exponential_f64(every.0 as f64, &mut rng);
            if now < fresh_until {
                n_hits += 1;
            } else {
                fresh_until = now + time_to_live.0 as f64;
            }
        }
        f64::from(n_hits) / f64::from(N_READS / N_BATCHES)
    };
    let ratios: Vec<f64> = (0..N_BATCHES).map(|_| batch()).collect();
    Mean::from_samples(ratios.into_iter()).unwrap_or(Mean { value: 0.0, half_width: 0.0, n: 0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hit_ratios_match_independently_computed_values() {
        // 10,000 keys, Zipf 1.0, capacity 1,000; computed independently.
        let table = [(EvictionPolicy::Lru, 0.6756), (EvictionPolicy::Fifo, 0.6309), (EvictionPolicy::Lfu, 0.7648)];
        for (policy, expect) in table {
            let ratio = hit_ratio(policy, 1_000, 10_000, 100).expect("the policy has a closed form");
            assert!((ratio - expect).abs() < 6e-5, "{policy:?}: {ratio} against {expect}");
        }
        assert_eq!(hit_ratio(EvictionPolicy::Sieve, 1_000, 10_000, 100), None);
    }

    #[test]
    fn capacity_for_returns_the_smallest_sufficient_capacity() {
        for (hits_percent, zipf) in [(1, 100), (50, 100), (90, 100), (90, 0), (99, 150)] {
            let capacity = capacity_for(hits_percent, 10_000, zipf);
            let ratio =
                |capacity| hit_ratio(EvictionPolicy::Lru, capacity, 10_000, zipf).expect("a closed form") * 100.0;
            let (achieved, wanted) = (ratio(capacity), f64::from(hits_percent));
            assert!(
                achieved >= wanted && (capacity == 1 || ratio(capacity - 1) < wanted),
                "{hits_percent} %: {capacity}, {achieved}"
            );
        }
        assert_eq!((capacity_for(100, 1_000, 100), capacity_for(0, 1_000, 100)), (1_000, 1));
    }

    #[test]
    fn formulae_hold_at_the_extremes() {
        for policy in [EvictionPolicy::Lru, EvictionPolicy::Fifo, EvictionPolicy::Lfu] {
            for zipf in [0, 100, 150] {
                let ratio = |capacity| hit_ratio(policy, capacity, 1_000, zipf).expect("a closed form");
                assert!((ratio(1_000) - 1.0).abs() < 1e-9 && ratio(1) > 0.0, "{policy:?}, {zipf}");
                assert!((1..10).all(|tenth| ratio(tenth * 100) < ratio(tenth * 100 + 100)), "{policy:?}, {zipf}");
            }
            let uniform = hit_ratio(policy, 250, 1_000, 0).expect("a closed form");
            assert!((uniform - 0.25).abs() < 1e-6, "{policy:?} with equal keys: {uniform}");
        }
    }

    #[test]
    fn simulated_ttl_hit_ratio_matches_the_formula() {
        for (every_s, ttl_s) in [(10, 60), (1, 1), (60, 10), (1, 1_000)] {
            let [every, ttl] = [every_s, ttl_s].map(|seconds| Tick(seconds * 1_000_000));
            let (predicted, counts) = (ttl_hit_ratio(every, ttl), sample_ttl_hit_ratio(every, ttl, 1));
            let tolerance = 2.0 * counts.half_width;
            assert!((predicted - counts.value).abs() < tolerance, "{every_s} s, {ttl_s} s: {predicted} and {counts:?}");
        }
    }
}
