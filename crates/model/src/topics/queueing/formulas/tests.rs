//! Tests of the queueing formulae and the simulation against published and independently computed figures.

use super::*;
use crate::topics::queueing::run;

/// One server at 80 % utilisation, with exponential service times of 100 ms.
const ONE: Setup = Setup { n_requests: 400_000, ..Setup::DEFAULT };

fn in_service_times(us: f64) -> f64 {
    us / ONE.service.0 as f64
}

#[track_caller]
fn assert_close(value: f64, expect: f64, tolerance: f64) {
    assert!((value / expect - 1.0).abs() < tolerance, "{value} against {expect}");
}

#[test]
fn mmc_mean_and_percentiles_match_erlang() {
    let table = [
        (1, 80, [5.00, 3.47, 15.0, 23.0, 34.5]),
        (5, 80, [1.554, 1.20, 4.20, 6.08, 8.67]),
        (20, 80, [1.064, 0.77, 3.08, 4.69, 6.99]),
        (100, 95, [1.101, 0.81, 3.12, 4.72, 7.03]),
    ];
    for (n_servers, utilisation_percent, [mean, quantiles @ ..]) in table {
        let setup = Setup { n_servers, utilisation_percent, ..ONE };
        let (predicted, outcome) = (closed_form(&setup).expect("Erlang"), run(&setup));
        assert_close(in_service_times(predicted.mean_us()), mean, 0.001);
        let simulated = mean_response(&outcome).expect("ten batches");
        assert_close(in_service_times(simulated.value), mean, 0.03);
        for (ppm, expect) in [500_000, 950_000, 990_000, 999_000].into_iter().zip(quantiles) {
            let quantile = predicted.quantile(ppm).expect("Erlang").0 as f64;
            assert_close(in_service_times(quantile), expect, 0.008);
            assert_close(in_service_times(outcome.times.quantile(ppm).0 as f64), expect, 0.08);
        }
    }
}

#[test]
fn one_fast_server_beats_a_shared_queue_beats_separate_queues() {
    let mean = |setup: &Setup| closed_form(setup).expect("exponential service").mean_us() / 1_000.0;
    assert_close(mean(&Setup { n_queues: 10, ..ONE }), 500.0, 1e-6);
    assert_close(mean(&Setup { n_servers: 10, ..ONE }), 120.5, 1e-3);
    assert_close(mean(&Setup { service: Tick(10_000), ..ONE }), 50.0, 1e-6);
}

#[test]
fn mg1_mean_matches_pollaczek_khinchine() {
    // Twice the half-width of each published interval, since this run has a different length.
    for (service_time_distribution, mean, tolerance) in [
        (ServiceTimeDist::Deterministic, 3.0, 0.06),
        (ServiceTimeDist::Exponential, 5.0, 0.15),
        (ServiceTimeDist::Hyperexponential, 11.0, 0.6),
    ] {
        let setup = Setup { service_time_distribution, n_requests: 1_000_000, ..ONE };
        assert_close(in_service_times(closed_form(&setup).expect("one server").mean_us()), mean, 1e-6);
        let simulated = in_service_times(mean_response(&run(&setup)).expect("ten batches").value);
        assert!((simulated - mean).abs() < tolerance, "{service_time_distribution:?}: {simulated}");
    }
}

#[test]
fn round_robin_matches_the_gi_m_1_formula() {
    for (n_queues, slowness, utilisation_percent) in [(2, 1, 50), (10, 1, 50), (10, 2, 35)] {
        let setup = Setup { n_queues, slowness, policy: BalancingPolicy::RoundRobin, utilisation_percent, ..ONE };
        let (predicted, outcome) = (closed_form(&setup).expect("exponential service"), run(&setup));
        let simulated = mean_response(&outcome).expect("ten batches");
        assert_close(simulated.value, predicted.mean_us(), 0.02);
        assert_close(
            outcome.times.quantile(990_000).0 as f64,
            predicted.quantile(990_000).expect("exponential").0 as f64,
            0.05,
        );
        assert_close(f64::from(outcome.n_waited) / f64::from(outcome.n_counted()), predicted.wait_probability(), 0.03);
    }
}

#[test]
fn interval_covers_the_formula_for_about_95_of_100_seeds() {
    let mean = closed_form(&ONE).expect("Erlang").mean_us();
    let hits = |utilisation_percent: u16| {
        let setup = |seed| Setup { seed, utilisation_percent, n_requests: 100_000, ..ONE };
        let mean = closed_form(&setup(0)).expect("Erlang").mean_us();
        (0..100).filter(|seed| mean_response(&run(&setup(*seed))).is_some_and(|it| it.contains(mean))).count()
    };
    assert!((mean - 500_000.0).abs() < 1.0);
    let found = [50, 80, 90].map(hits);
    assert!(found.iter().all(|hits| (88..=100).contains(hits)), "{found:?}");
}

#[test]
fn arrivals_see_the_population_given_by_littles_law() {
    for setup in [ONE, Setup { n_servers: 10, ..ONE }, Setup { n_queues: 5, utilisation_percent: 60, ..ONE }] {
        let outcome = run(&setup);
        let found = outcome.n_found as f64 / f64::from(outcome.n_counted());
        assert_close(found, closed_form(&setup).expect("exponential service").mean_in_system(), 0.04);
    }
}

#[test]
fn missing_closed_forms_give_their_reason() {
    let reason = |setup: Setup| closed_form(&setup).err();
    assert_eq!(reason(Setup { utilisation_percent: 100, ..ONE }), Some(NoClosedForm::Unstable));
    assert_eq!(
        reason(Setup { n_servers: 2, service_time_distribution: ServiceTimeDist::Deterministic, ..ONE }),
        Some(NoClosedForm::SeveralServers)
    );
    assert_eq!(reason(Setup { n_servers: 2, slowness: 2, ..ONE }), Some(NoClosedForm::HeterogeneousServers));
    assert_eq!(
        reason(Setup {
            n_queues: 2,
            policy: BalancingPolicy::RoundRobin,
            service_time_distribution: ServiceTimeDist::Deterministic,
            ..ONE
        }),
        Some(NoClosedForm::RoundRobin)
    );
    // One server in ten is three times slower, so a tenth of the load overloads it from 36 % overall utilisation.
    let slow = Setup { n_queues: 10, policy: BalancingPolicy::RoundRobin, slowness: 3, ..ONE };
    assert_eq!(reason(Setup { utilisation_percent: 50, ..slow }), Some(NoClosedForm::Unstable));
    assert_eq!(reason(Setup { utilisation_percent: 35, ..slow }), None);
}

#[test]
fn median_of_slowest_is_a_high_quantile_of_one_call() {
    assert_eq!([1, 2, 100].map(median_of_slowest_ppm), [500_000, 707_107, 993_092]);
}

/// Many servers with separate queues, at 90 % utilisation.
const MANY: Setup = Setup { n_queues: 100, utilisation_percent: 90, n_requests: 1_000_000, ..Setup::DEFAULT };

#[test]
fn two_choices_remove_most_of_the_waiting() {
    for (choices, expect) in [(1, 10.0), (2, 2.61), (3, 2.03)] {
        assert_close(choices_response(0.9, choices), expect, 0.003);
    }
    // The tolerance is twice the half-width of each published interval.
    let table = [
        (BalancingPolicy::Random, 9.9, 0.4),
        (BalancingPolicy::RoundRobin, 5.2, 0.2),
        (BalancingPolicy::TwoChoices, 2.65, 0.03),
        (BalancingPolicy::LeastConnections, 1.07, 0.02),
    ];
    for (policy, expect, tolerance) in table {
        let mean = in_service_times(mean_response(&run(&Setup { policy, ..MANY })).expect("ten batches").value);
        assert!((mean - expect).abs() < tolerance, "{policy:?}: {mean}");
    }
}

#[test]
fn stale_load_information_makes_least_connections_the_worst() {
    let info_age = Tick(10 * MANY.service.0);
    for (policy, expect, tolerance) in
        [(BalancingPolicy::TwoChoices, 5.1, 0.15), (BalancingPolicy::LeastConnections, 23.1, 1.5)]
    {
        let mean = in_service_times(
            mean_response(&run(&Setup { policy, staleness: info_age, ..MANY })).expect("ten batches").value,
        );
        assert!((mean - expect).abs() < tolerance, "{policy:?}: {mean}");
    }
}

#[test]
fn fast_failing_server_attracts_the_requests() {
    for (n_servers, percent) in [(1, 26), (5, 67), (20, 81)] {
        let setup = Setup {
            n_queues: 10,
            n_servers,
            policy: BalancingPolicy::LeastConnections,
            utilisation_percent: 70,
            is_failing: true,
            n_requests: 200_000,
            ..Setup::DEFAULT
        };
        let served = run(&setup).served;
        let found = f64::from(served[0]) / f64::from(served.iter().sum::<u32>()) * 100.0;
        assert!((found - f64::from(percent)).abs() < 1.0, "{n_servers} workers: {found} %");
    }
}
