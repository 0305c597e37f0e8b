//! Closed-form cache hit ratios, and confidence intervals for measured ones.
//!
//! The formulae assume independent requests and stable key popularity.
//!
//! - LRU (Che's approximation): every key stays for the same characteristic time T after its last request, where T
//!   solves Σ(1 − e^(−pᵢT)) = C for capacity C (Che, Tung and Wang, *Hierarchical Web caching systems*, 2002).
//! - FIFO: a key stays for T after its insertion, so it is cached pᵢT/(1 + pᵢT) of the time (Fricker, Robert and Roberts,
//!   *A versatile and accurate approximation for LRU cache performance*, 2012).
//! - LFU: in the steady state, the most popular keys are cached.
//! - A key with a TTL of T that is read λ times a second: λT/(1 + λT), as each miss is followed by λT hits.

use super::confidence::Mean;
use super::service_time::waited;
use super::zipf;
use crate::caching::Rule;
use crate::caching::hits::Counted;
use crate::prng;
use crate::tick::Tick;

/// Convergence tolerance of the expected occupancy, in keys.
const NEAR: f64 = 1e-6;
const STEPS_MAX: u32 = 100;
/// Number of reads in the TTL simulation.
const N_READS: u32 = 100_000;
const N_BATCHES: u32 = 20;

/// Returns the steady-state hit ratio for Zipf-distributed keys, with the exponent in hundredths. Returns `None` for
/// policies without a formula.
pub fn hit_share(rule: Rule, room: u32, n_keys: u32, zipf: u16) -> Option<f64> {
    let weights = || (1..=n_keys.max(1)).map(|rank| f64::from(zipf::weight(rank, zipf)));
    let sum: f64 = weights().sum();
    let chances: Vec<f64> = weights().map(|weight| weight / sum).collect();
    // The probability that a key of popularity p is cached for characteristic time T, and its derivative in T.
    let stays: fn(f64, f64) -> (f64, f64) = match rule {
        Rule::Lru => |p, time| {
            let is_gone = libm::exp(-p * time);
            (1.0 - is_gone, p * is_gone)
        },
        Rule::Fifo => |p, time| (p * time / (1.0 + p * time), p / ((1.0 + p * time) * (1.0 + p * time))),
        Rule::Lfu => return Some(chances.iter().take(room as usize).sum()),
        _ => return None,
    };
    if room >= n_keys {
        return Some(1.0);
    }
    // The sum is concave, so Newton's method converges from below without overshooting.
    let mut time = f64::from(room);
    for _ in 0..STEPS_MAX {
        let (filled, growth) = chances.iter().map(|p| stays(*p, time)).fold((0.0, 0.0), |a, b| (a.0 + b.0, a.1 + b.1));
        let missing = f64::from(room) - filled;
        if missing < NEAR || growth <= 0.0 {
            break;
        }
        time += missing / growth;
    }
    Some(chances.iter().map(|p| p * stays(*p, time).0).sum())
}

/// Returns the smallest LRU capacity that reaches a hit ratio, by Che's approximation. Caching all keys reaches any
/// ratio.
pub fn room_for(hits_percent: u8, n_keys: u32, zipf: u16) -> u32 {
    let wanted = f64::from(hits_percent.min(100)) / 100.0;
    let (mut low, mut high) = (0, n_keys.max(1));
    while high - low > 1 {
        let middle = low + (high - low) / 2;
        let is_enough = hit_share(Rule::Lru, middle, n_keys, zipf).is_some_and(|share| share >= wanted);
        if is_enough { high = middle } else { low = middle }
    }
    high
}

/// Returns the measured hit ratio, with a confidence interval from its batch means.
pub fn counted_share(counted: &Counted) -> Mean {
    let shares = counted.hits.iter().map(|hits| f64::from(*hits) / f64::from(counted.batch));
    Mean::of(shares).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 })
}

/// Returns λT/(1 + λT): the hit ratio of a key with Poisson reads of mean interval `every`, cached for `time_to_live`
/// after each miss.
pub fn expiring_share(every: Tick, time_to_live: Tick) -> f64 {
    let reads = time_to_live.0 as f64 / every.0.max(1) as f64;
    reads / (1.0 + reads)
}

/// Estimates [`ttl_hit_ratio`] by simulating a hundred thousand reads.
pub fn expiring_counted(every: Tick, time_to_live: Tick, seed: u64) -> Mean {
    let mut stream = prng::stream(seed, "cache", "expiring");
    let (mut now, mut fresh_until) = (0.0, 0.0);
    let mut batch = || {
        let mut n_hits = 0;
        for _ in 0..N_READS / N_BATCHES {
            now += waited(every.0 as f64, &mut stream);
            if now < fresh_until {
                n_hits += 1;
            } else {
                fresh_until = now + time_to_live.0 as f64;
            }
        }
        f64::from(n_hits) / f64::from(N_READS / N_BATCHES)
    };
    let shares: Vec<f64> = (0..N_BATCHES).map(|_| batch()).collect();
    Mean::of(shares.into_iter()).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulae_give_the_computed_figures() {
        // 10,000 keys, Zipf 1.0, capacity 1,000; computed independently.
        let table = [(Rule::Lru, 0.6756), (Rule::Fifo, 0.6309), (Rule::Lfu, 0.7648)];
        for (rule, expect) in table {
            let share = hit_share(rule, 1_000, 10_000, 100).expect("it has a formula");
            assert!((share - expect).abs() < 6e-5, "{rule:?}: {share} against {expect}");
        }
        assert_eq!(hit_share(Rule::Sieve, 1_000, 10_000, 100), None);
    }

    #[test]
    fn the_room_for_a_share_of_hits_is_the_least_that_has_it() {
        for (hits_percent, zipf) in [(1, 100), (50, 100), (90, 100), (90, 0), (99, 150)] {
            let room = room_for(hits_percent, 10_000, zipf);
            let share = |room| hit_share(Rule::Lru, room, 10_000, zipf).expect("it has a formula") * 100.0;
            let (has, wanted) = (share(room), f64::from(hits_percent));
            assert!(has >= wanted && (room == 1 || share(room - 1) < wanted), "{hits_percent} %: {room}, {has}");
        }
        assert_eq!((room_for(100, 1_000, 100), room_for(0, 1_000, 100)), (1_000, 1));
    }

    #[test]
    fn formulae_hold_at_the_ends() {
        for rule in [Rule::Lru, Rule::Fifo, Rule::Lfu] {
            for zipf in [0, 100, 150] {
                let share = |room| hit_share(rule, room, 1_000, zipf).expect("it has a formula");
                assert!((share(1_000) - 1.0).abs() < 1e-9 && share(1) > 0.0, "{rule:?}, {zipf}");
                assert!((1..10).all(|part| share(part * 100) < share(part * 100 + 100)), "{rule:?}, {zipf}");
            }
            let alike = hit_share(rule, 250, 1_000, 0).expect("it has a formula");
            assert!((alike - 0.25).abs() < 1e-6, "{rule:?} with equal keys: {alike}");
        }
    }

    #[test]
    fn an_entry_that_expires_is_hit_as_often_as_the_formula_says() {
        for (every_s, live_s) in [(10, 60), (1, 1), (60, 10), (1, 1_000)] {
            let [every, live] = [every_s, live_s].map(|seconds| Tick(seconds * 1_000_000));
            let (closed, counted) = (expiring_share(every, live), expiring_counted(every, live, 1));
            let tolerance = 2.0 * counted.half;
            assert!((closed - counted.value).abs() < tolerance, "{every_s} s, {live_s} s: {closed} and {counted:?}");
        }
    }
}
