//! Invariant tests of the queueing simulation. Comparisons with formulae are in `maths::queueing`.

use super::*;
use crate::job::Job;

const SETUP: Setup = Setup {
    n_queues: 3,
    n_servers: 2,
    policy: BalancingPolicy::Random,
    utilisation_percent: 85,
    service_time_distribution: ServiceTimeDist::Hyperexponential,
    service: Tick(100_000),
    slowness: 2,
    n_requests: 20_000,
    seed: 7,
    ..Setup::DEFAULT
};

#[test]
fn result_is_independent_of_slicing() {
    let unsliced = run(&SETUP);
    let mut job = Simulation::new(&SETUP);
    let sliced = (1..).find_map(|units| job.advance(units)).expect("the job finishes");
    assert_eq!(sliced, unsliced);
    assert_eq!(job.done_permille(), 1_000);
    assert_ne!(run(&Setup { seed: 8, ..SETUP }).fingerprint, unsliced.fingerprint);
}

#[test]
fn a_decision_has_the_queue_lengths_of_its_last_refresh_and_picks_the_shortest_candidate() {
    for (policy, staleness) in
        [(BalancingPolicy::TwoChoices, Tick::ZERO), (BalancingPolicy::LeastConnections, Tick(300_000))]
    {
        let setup = Setup { policy, staleness, ..SETUP };
        let mut job = Simulation::new(&setup).watching(setup.n_queues);
        let outcome = (1..).find_map(|units| job.advance(units)).expect("the job finishes");
        assert_eq!(outcome, run(&setup));
        let decisions = job.take_decisions();
        let counted = outcome.window.iter().filter(|request| request.arrived >= outcome.counted_from);
        assert!(counted.map(|it| (it.arrived, it.queue)).eq(decisions.iter().map(|it| (it.at, it.queue))));
        for decision in decisions.iter().filter(|it| it.at - it.age >= outcome.counted_from) {
            let seen_at = decision.at - decision.age;
            let present = outcome.window.iter().filter(|request| request.arrived < seen_at && seen_at < request.done);
            let lengths: Vec<u64> =
                (0..3).map(|queue| present.clone().filter(|it| it.queue == queue).count() as u64).collect();
            assert_eq!(decision.scores, lengths);
            let candidates = decision.rival.map_or(vec![0, 1, 2], |rival| vec![rival]);
            assert!(candidates.iter().all(|it| lengths[usize::from(decision.queue)] <= lengths[usize::from(*it)]));
            assert!(decision.age <= staleness);
        }
    }
}

#[test]
fn servers_serve_one_request_at_a_time_in_fifo_order() {
    let mut window = run(&SETUP).window;
    assert!(window.len() > 400, "{}", window.len());
    window.sort_by_key(|request| request.began);
    for queue in 0..SETUP.n_queues {
        let in_queue: Vec<&Request> = window.iter().filter(|request| request.queue == queue).collect();
        assert!(in_queue.is_sorted_by_key(|request| request.arrived), "queue {queue}");
        for server in 0..SETUP.n_servers {
            let on_server: Vec<&&Request> = in_queue.iter().filter(|request| request.server == server).collect();
            assert!(on_server.windows(2).all(|pair| pair[0].done <= pair[1].began), "queue {queue}, server {server}");
        }
    }
    assert!(window.iter().all(|request| request.arrived <= request.began && request.began < request.done));
}

#[test]
fn utilisation_matches_the_setup() {
    for (n_queues, n_servers, slowness, busy) in [(1, 1, 1, 80), (1, 10, 1, 95), (1, 10, 3, 50), (4, 1, 1, 30)] {
        let setup = Setup {
            n_queues,
            n_servers,
            slowness,
            utilisation_percent: busy,
            service_time_distribution: ServiceTimeDist::Deterministic,
            ..SETUP
        };
        let outcome = run(&setup);
        let (last, _) = *outcome.samples.last().expect("samples");
        let capacity = u64::from(n_queues * n_servers - 1) * u64::from(slowness) + 1;
        // The number of requests that the servers could have completed by then.
        let possible = last.0 * capacity / u64::from(slowness) / setup.service.0;
        let percent = u64::from(setup.n_requests) * 100 / possible;
        assert!(percent.abs_diff(busy.into()) <= 2, "{setup:?}: {percent} %");
    }
}

#[test]
fn overloaded_queue_grows_without_bound() {
    let outcome = run(&Setup { utilisation_percent: 120, slowness: 1, n_queues: 1, ..SETUP });
    let [early, late] = [N_SAMPLES / 4, N_SAMPLES - 1].map(|at| outcome.samples[at].1);
    assert!(late > 2 * early && late > 2_000, "{early}, then {late}");
}

#[test]
fn mean_wait_matches_the_formula_for_constant_service_times() {
    // M/D/1: W = ρS / 2(1 − ρ).
    for (utilisation_percent, expected_us) in [(50, 50_000), (80, 200_000)] {
        let mut job = Simulation::new(&Setup {
            utilisation_percent,
            service_time_distribution: ServiceTimeDist::Deterministic,
            ..Setup::DEFAULT
        });
        while job.advance(10_000).is_none() {}
        let measured_us = job.mean_wait().0;
        assert!(measured_us.abs_diff(expected_us) < expected_us / 20, "{utilisation_percent} %: {measured_us} µs");
    }
}
