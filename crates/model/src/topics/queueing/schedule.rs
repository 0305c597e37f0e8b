//! A short run from given arrivals and service times, without a warm-up or any randomness.

use super::Request;
use crate::units::tick::Tick;

/// A request that has yet to be served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Arrival {
    pub at: Tick,
    /// The time for which it occupies a server.
    pub service: Tick,
}

impl Arrival {
    /// Creates a request that arrives at `at` and needs `service`.
    pub fn new(at: Tick, service: Tick) -> Arrival {
        Arrival { at, service }
    }
}

/// Serves the arrivals from one FIFO queue, and returns their timelines in the order of `arrivals`.
///
/// The servers start idle, and there is at least one. A request takes the lowest-numbered server that is free.
/// Simultaneous arrivals queue in the order in which they are given.
pub fn serve(arrivals: &[Arrival], n_servers: u16) -> Vec<Request> {
    let mut order: Vec<usize> = (0..arrivals.len()).collect();
    order.sort_by_key(|index| arrivals[*index].at);
    let mut free_at = vec![Tick::ZERO; n_servers.max(1).into()];
    let unserved = Request { done: Tick::ZERO, arrived: Tick::ZERO, began: Tick::ZERO, queue: 0, server: 0 };
    let mut requests = vec![unserved; arrivals.len()];
    for index in order {
        let Arrival { at: arrived, service } = arrivals[index];
        let server = (0..free_at.len()).min_by_key(|server| free_at[*server].max(arrived)).unwrap_or_default();
        let began = free_at[server].max(arrived);
        let done = began + service;
        free_at[server] = done;
        requests[index] = Request { done, arrived, began, queue: 0, server: server as u16 };
    }
    requests
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use super::*;
    use crate::units::prng::{between, stream};

    /// Returns each request's start and server, by stepping a clock and keeping an explicit queue.
    fn step_by_step(arrivals: &[Arrival], n_servers: u16) -> Vec<(Tick, u16)> {
        let mut starts = vec![(Tick::ZERO, 0); arrivals.len()];
        let mut queue = VecDeque::new();
        let mut work_left = vec![0; n_servers.into()];
        for now in (0..1_000).map(Tick) {
            queue.extend((0..arrivals.len()).filter(|index| arrivals[*index].at == now));
            for (server, left) in (0..).zip(&mut work_left) {
                if *left == 0
                    && let Some(index) = queue.pop_front()
                {
                    starts[index] = (now, server);
                    *left = arrivals[index].service.0;
                }
                *left = left.saturating_sub(1);
            }
        }
        starts
    }

    #[test]
    fn serving_matches_a_clock_that_is_stepped() {
        for seed in 0..200 {
            let rng = &mut stream(seed, "test", "arrivals");
            let mut draw = |low, high| Tick(between(rng, low, high).into());
            let arrivals: Vec<Arrival> = (0..12).map(|_| Arrival::new(draw(0, 60), draw(1, 20))).collect();
            let n_servers = 1 + (seed % 3) as u16;
            let requests = serve(&arrivals, n_servers);
            let starts: Vec<_> = requests.iter().map(|request| (request.began, request.server)).collect();
            assert_eq!(starts, step_by_step(&arrivals, n_servers), "seed {seed}");
            for (request, arrival) in requests.iter().zip(&arrivals) {
                assert_eq!((request.arrived, request.done - request.began), (arrival.at, arrival.service));
            }
        }
    }
}
