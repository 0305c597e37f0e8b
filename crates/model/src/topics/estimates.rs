//! Back-of-the-envelope formulae used in system design, interviews and exams.
//!
//! Each function is one formula with its source. Rates are per second, and counts may be fractional. The results are
//! means and bounds; for distributions, use the crate's simulators.

use crate::statistics::probability::Probability;
use crate::units::tick::Tick;

const SECOND_US: f64 = 1_000_000.0;

/// Little's law, L = λW: the mean number of requests in flight if `rate` arrive per second and each takes `time`
/// (Little 1961).
pub fn in_flight(rate: f64, time: Tick) -> f64 {
    rate * (time.0 as f64 / SECOND_US)
}

/// M/M/1 response time, T = S/(1 − ρ), for mean service time S and ρ = `utilisation.up` (Kleinrock, Queueing Systems I,
/// 1975). Returns `None` at full utilisation, where the queue grows without bound.
pub fn response_time(service: Tick, utilisation: Probability) -> Option<Tick> {
    (utilisation.down > 0.0).then(|| Tick(libm::round(service.0 as f64 / utilisation.down) as u64))
}

/// Tail latency amplification, 1 − (1 − p)ⁿ: the probability that at least one of `n` parallel calls is slow, if each
/// is independently slow with probability p = `one.up` (Dean and Barroso, The Tail at Scale, 2013).
pub fn slowest_of(one: Probability, n: u32) -> Probability {
    Probability::parallel(std::iter::repeat_n(one, n as usize))
}

/// Mean read latency through a cache with hit ratio h, h·t₁ + (1 − h)·t₂ (the average memory access time of Hennessy
/// and Patterson, Computer Architecture). Here `miss` is the total latency of a miss, not the penalty.
pub fn cached_time(hits: Probability, hit: Tick, miss: Tick) -> Tick {
    Tick(libm::round(hits.up * hit.0 as f64 + hits.down * miss.0 as f64) as u64)
}

/// Time to drain a backlog, B/(μ − λ), for arrival rate λ and service rate μ. Returns `None` if it never drains.
pub fn drain_time(backlog: f64, arriving: f64, served: f64) -> Option<Tick> {
    (served > arriving).then(|| Tick(libm::round(backlog / (served - arriving) * SECOND_US) as u64))
}

/// Retry amplification, aˡ: the calls that reach a failing bottom layer if each of `layers` makes up to `attempts`
/// attempts (Beyer and others, Site Reliability Engineering, 2016, chapter 22). Returns `None` on overflow.
pub fn retries_in_layers(attempts: u32, layers: u32) -> Option<u64> {
    u64::from(attempts).checked_pow(layers)
}

/// Total delay of exponential backoff without jitter, d·(2ʳ − 1), for `retries` retries whose delay starts at `first`
/// and doubles (Metcalfe and Boggs 1976). Returns `None` on overflow.
pub fn backoff(first: Tick, retries: u32) -> Option<Tick> {
    if retries >= 63 {
        return None;
    }
    first.0.checked_mul((1 << retries) - 1).map(Tick)
}

/// Token bucket bound, b + r·t: the most requests admitted in `time` by an initially full bucket of size b with refill
/// rate r (Turner 1986, the leaky bucket as a meter).
pub fn admitted(rate: f64, burst: f64, time: Tick) -> f64 {
    burst + in_flight(rate, time)
}

/// Storage overhead of erasure coding, (k + m)/k, for k data and m parity fragments of which any k suffice
/// (Weatherspoon and Kubiatowicz 2002). Returns `None` if k is 0.
pub fn storage_overhead(data: u32, parity: u32) -> Option<f64> {
    (data > 0).then(|| f64::from(data + parity) / f64::from(data))
}

/// Optimal checkpoint interval, √(2·C·M), for checkpoint cost C and mean time between failures M (Young 1974). Accurate
/// while C is much smaller than M.
pub fn checkpoint_interval(cost: Tick, mtbf: Tick) -> Tick {
    Tick(libm::round((2.0 * cost.0 as f64 * mtbf.0 as f64).sqrt()) as u64)
}

/// Rounds of push gossip until all n nodes are informed, log₂ n + ln n, if each informed node tells one other per round
/// and n is large (Frieze and Grimmett 1985, Pittel 1987).
pub fn gossip_rounds(n: u32) -> f64 {
    let n = f64::from(n.max(1));
    libm::log2(n) + libm::log(n)
}

/// Error budget, U·r: how many of `requests` may fail at the given availability target.
///
/// Source: Beyer and others 2016, chapter 3.
pub fn failures_allowed(availability: Probability, requests: f64) -> f64 {
    availability.down * requests
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::prng;
    use rand_xoshiro::rand_core::Rng;

    fn assert_close(value: f64, expect: f64) {
        assert!((value - expect).abs() < 1e-9 * expect.abs().max(1.0), "{value} against {expect}");
    }

    #[test]
    fn formulae_give_the_published_figures() {
        // Dean and Barroso: with 1 % of servers slow and a fan-out of 100, 63 % of requests are slow.
        assert_eq!(slowest_of(Probability::from_up(0.01), 100).percent(), "63.4");
        assert_eq!(
            slowest_of(Probability::from_up(0.01), 100).down,
            Probability::series([Probability::from_up(0.99); 100]).up
        );
        // Beyer and others: three layers of four attempts each are 64.
        assert_eq!(retries_in_layers(4, 3), Some(64));
        assert_close(in_flight(200.0, Tick(50_000)), 10.0);
        assert_eq!(response_time(Tick::SECOND, Probability::from_up(0.75)), Some(Tick(4_000_000)));
        assert_eq!(response_time(Tick::SECOND, Probability::UP), None);
        assert_eq!(cached_time(Probability::from_up(0.5), Tick(1_000), Tick(9_000)), Tick(5_000));
        assert_eq!(drain_time(600.0, 90.0, 100.0), Some(Tick(60_000_000)));
        assert_eq!(drain_time(600.0, 100.0, 100.0), None);
        assert_eq!(backoff(Tick(100), 4), Some(Tick(100 + 200 + 400 + 800)));
        assert_eq!((backoff(Tick(1), 63), retries_in_layers(10, 30)), (None, None));
        assert_close(admitted(10.0, 50.0, Tick(3_000_000)), 80.0);
        assert_close(storage_overhead(10, 4).expect("k is positive"), 1.4);
        assert_eq!(checkpoint_interval(Tick(50), Tick(10_000)), Tick(1_000));
        assert_close(gossip_rounds(1_024), 10.0 + libm::log(1024.0));
        assert_close(failures_allowed(Probability::from_parts(999, 1), 1e6), 1_000.0);
    }

    #[test]
    fn simulated_gossip_matches_the_formula() {
        const N: usize = 2_000;
        let mut rng = prng::stream(1, "test", "rumour");
        let mut n_rounds = 0;
        for _ in 0..40 {
            let mut knows = vec![false; N];
            knows[0] = true;
            while knows.contains(&false) {
                let n_informed = knows.iter().filter(|knows| **knows).count();
                (0..n_informed).for_each(|_| knows[rng.next_u64() as usize % N] = true);
                n_rounds += 1;
            }
        }
        let mean = f64::from(n_rounds) / 40.0;
        assert!((mean - gossip_rounds(N as u32)).abs() < 1.5, "{mean} against {}", gossip_rounds(N as u32));
    }

    #[test]
    fn simulated_mm1_queue_matches_the_formula() {
        let mut rng = prng::stream(2, "test", "queue");
        let mut exponential =
            |mean: f64| -> f64 { -libm::log(prng::uniform_53(&mut rng) as f64 / (1u64 << 53) as f64) * mean };
        let (mut waited, mut total) = (0.0f64, 0.0);
        const N: u32 = 400_000;
        for _ in 0..N {
            let service = exponential(0.6);
            total += waited + service;
            waited = (waited + service - exponential(1.0)).max(0.0);
        }
        let predicted = response_time(Tick(600_000), Probability::from_up(0.6)).expect("not full").0 as f64 / SECOND_US;
        assert!((total / f64::from(N) / predicted - 1.0).abs() < 0.03, "{} against {predicted}", total / f64::from(N));
    }
}
