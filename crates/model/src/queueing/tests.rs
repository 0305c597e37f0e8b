//! Invariant tests of the queueing simulation. Comparisons with formulae are in `maths::queueing`.

use super::*;
use crate::job::Job;

const SETUP: Setup = Setup {
    n_queues: 3,
    n_servers: 2,
    rule: BalancingPolicy::Random,
    busy_percent: 85,
    work: ServiceTimeDist::Uneven,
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
        let setup = Setup { n_queues, n_servers, slowness, busy_percent: busy, work: ServiceTimeDist::Even, ..SETUP };
        let outcome = run(&setup);
        let (last, _) = *outcome.moments.last().expect("samples");
        let capacity = u64::from(n_queues * n_servers - 1) * u64::from(slowness) + 1;
        // The number of requests that the servers could have completed by then.
        let possible = last.0 * capacity / u64::from(slowness) / setup.service.0;
        let percent = u64::from(setup.n_requests) * 100 / possible;
        assert!(percent.abs_diff(busy.into()) <= 2, "{setup:?}: {percent} %");
    }
}

#[test]
fn overloaded_queue_grows_without_bound() {
    let outcome = run(&Setup { busy_percent: 120, slowness: 1, n_queues: 1, ..SETUP });
    let [early, late] = [N_MOMENTS / 4, N_MOMENTS - 1].map(|at| outcome.moments[at].1);
    assert!(late > 2 * early && late > 2_000, "{early}, then {late}");
}
