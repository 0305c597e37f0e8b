//! Waiting time at servers with several workers each, for Poisson arrivals and exponential service times.
//!
//! Offered loads are in Erlangs: the mean number of busy workers across all servers.

use crate::topics::queueing::formulas::round_robin_wait_probability;
use crate::units::prng::{stream, uniform_53};

/// Number of events in a least-connections simulation. The first tenth is a warm-up.
const N_EVENTS: u32 = 200_000;
/// Maximum number of simulated servers. More servers at the same utilisation wait less, so this errs on the safe side.
const SIMULATED_SERVERS_MAX: u32 = 100;

/// The first events, which are not measured.
const N_WARM_UP_EVENTS: u32 = N_EVENTS / 10;

/// Distribution of the time in the queue: zero, or else exponential.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Waiting {
    /// Probability that a request has to wait.
    pub probability: f64,
    /// Reciprocal of the mean wait of those that do, in service times.
    pub rate: f64,
}

/// Solves the GI/M/c queue of one of `servers` that get requests in turn (Takács, Introduction to the Theory of Queues,
/// 1962). With one server it is Erlang's C formula. The queue must be stable.
///
/// With φ(j) = (1 + j/a)⁻ⁿ and σ = φ(c(1 − σ)), the rate is r = c(1 − σ), and the probability is the reciprocal of
/// 1 + (1 − σ) Σⱼ C(c, j) Πᵢ≤ⱼ (1/φ(i) − 1) · (c(1 − φ(j)) − j)/((1 − φ(j))(r − j)).
pub fn round_robin(servers: u32, workers: f64, offered: f64) -> Waiting {
    let n = f64::from(servers);
    let c = workers;
    let sigma = if servers == 1 { offered / c } else { round_robin_wait_probability(n, offered / c) };
    // The floor keeps the quantiles of a nearly saturated queue within a `Tick`.
    let rate = (c * (1.0 - sigma)).max(1e-9);
    let mut sum = 0.0;
    let mut product = 1.0;
    let mut j = 1.0;
    // Stopping at negligible terms takes about √c steps instead of c.
    while j <= c && product > 1e-18 {
        let odds = libm::expm1(n * libm::log1p(j / offered));
        product *= (c - j + 1.0) / j * odds;
        if product > 1e15 {
            return Waiting { probability: 0.0, rate };
        }
        let phi = 1.0 / (1.0 + odds);
        let complement = odds / (1.0 + odds);
        // At j = r the quotient is 0/0, so use its limit.
        let is_singular = (rate - j).abs() < 1e-6;
        let quotient = if is_singular { 1.0 - c * n * phi / (offered + j) } else { (c * complement - j) / (rate - j) };
        sum += product * quotient / complement;
        j += 1.0;
    }
    Waiting { probability: (1.0 / (1.0 + rate / c * sum)).clamp(0.0, 1.0), rate }
}

/// Simulates the queue lengths under least connections, for which there is no exact formula.
///
/// Timing individual requests would leave too few slow ones to estimate a tail of 0.01 %. So this measures the shortest
/// queue, which every request joins, and fits an exponential wait with the same mean. The real tail is thinner.
pub(crate) fn least_connections(servers: u32, workers: u32, offered: f64) -> Waiting {
    let per_server = offered / f64::from(servers);
    let n = servers.min(SIMULATED_SERVERS_MAX);
    let arrival_rate = per_server * f64::from(n);
    let event_rate = arrival_rate + f64::from(n * workers);

    let mut rng = stream(1, "capacity", "least connections");
    // Requests at each server, in descending order.
    let mut lengths = vec![per_server as u32; n as usize];
    // How often a new request would have had to wait, and for how many departures in total.
    let mut n_waiting = 0_u32;
    let mut departures_awaited = 0_u64;
    for event in 0..N_EVENTS {
        let shortest = lengths[lengths.len() - 1];
        if event >= N_WARM_UP_EVENTS && shortest >= workers {
            n_waiting += 1;
            departures_awaited += u64::from(shortest - workers + 1);
        }

        // Uniformisation: the event is an arrival, or a random worker finishes its request if it has one.
        let uniform = (uniform_53(&mut rng) - 1) as f64 / (1_u64 << 53) as f64;
        let draw = uniform * event_rate - arrival_rate;
        let is_arrival = draw < 0.0;
        if is_arrival {
            // Joining the first of the shortest queues keeps the lengths in order.
            let first_shortest = lengths.partition_point(|length| *length > shortest);
            lengths[first_shortest] += 1;
        } else {
            finish_request(&mut lengths, draw as u32, workers);
        }
    }

    let mean_departures = (departures_awaited as f64 / f64::from(n_waiting.max(1))).max(1.0);
    let probability = f64::from(n_waiting) / f64::from(N_EVENTS - N_WARM_UP_EVENTS);
    Waiting { probability, rate: f64::from(workers) / mean_departures }
}

/// Removes the request of `worker`, counted across all servers, if it has one. Keeps `lengths` in descending order.
fn finish_request(lengths: &mut [u32], worker: u32, workers_per_server: u32) {
    let Some(&chosen) = lengths.get((worker / workers_per_server) as usize) else { return };
    let is_busy = worker % workers_per_server < chosen;
    if is_busy {
        let last = lengths.partition_point(|length| *length >= chosen) - 1;
        lengths[last] -= 1;
    }
}
