//! Tests of the fleet estimates against the queueing and retry storm simulators.

use proptest::prelude::*;

use super::*;
use crate::topics::queueing::formulas::erlang_c;
use crate::topics::queueing::{ArrivalRate, BalancingPolicy, Setup, Simulation, Workload};

const EXAMPLE: Service = Service {
    load: 300,
    servers: 16,
    service_time: Tick(40_000),
    timeout: Tick(300_000),
    tries: 3,
    hits_percent: 90,
    database: 400,
};
const POLICIES: [Balancing; 4] =
    [Balancing::SharedQueue, Balancing::LeastConnections, Balancing::RoundRobin, Balancing::Random];

#[test]
fn one_queue_follows_erlangs_formula() {
    for (workers, offered) in [(1, 0.3), (2, 1.0), (16, 12.0), (16, 15.9), (500, 470.5), (60_000, 59_800.0)] {
        let (found, expected) = (waiting::round_robin(1, workers.into(), offered), erlang_c(workers, offered));
        assert!((found.probability - expected).abs() < 1e-7, "{workers}, {offered}: {found:?} against {expected}");
    }
}

#[test]
fn every_policy_matches_the_queueing_simulator() {
    for (load, servers, workers) in [(300, 16, 1), (160, 2, 4), (850, 8, 5), (1_800, 4, 20), (50, 3, 2)] {
        for balancing in POLICIES {
            let (n_queues, n_servers, policy) = match balancing {
                Balancing::SharedQueue => (1, servers * workers, BalancingPolicy::RoundRobin),
                Balancing::LeastConnections => (servers, workers, BalancingPolicy::LeastConnections),
                Balancing::RoundRobin => (servers, workers, BalancingPolicy::RoundRobin),
                Balancing::Random => (servers, workers, BalancingPolicy::Random),
            };
            let setup = Setup {
                n_queues,
                n_servers,
                policy,
                service: EXAMPLE.service_time,
                n_requests: 1_000_000,
                ..Setup::DEFAULT
            };
            let simulated = job::run(Simulation::under(&Workload::new(setup, Some(ArrivalRate::new(load, 1)))));
            let service = Service { load, servers: servers.into(), ..EXAMPLE };
            let fleet = Fleet { workers: workers.into(), balancing, ..Fleet::new(service) };
            let times = fleet.response_times().expect("the fleet is stable");
            let waited = f64::from(simulated.n_waited) / f64::from(simulated.n_counted());
            assert!((times.waiting.probability - waited).abs() < 0.03, "{fleet:?}: {times:?} against {waited}");
            for ppm in [500_000, 990_000, 999_000] {
                let (found, expected) = (times.quantile(ppm).0, simulated.times.quantile(ppm).0);
                assert!(found.abs_diff(expected) * 10 < expected, "{fleet:?}, {ppm}: {found} against {expected}");
            }
        }
    }
}

#[test]
fn the_policy_decides_whether_the_example_meets_its_slo() {
    let fleets = POLICIES.map(|balancing| Fleet { balancing, ..Fleet::new(EXAMPLE) });
    assert_eq!(fleets.map(|fleet| fleet.meets_slo()), [true, false, false, false]);
    let recommended = fleets.map(|fleet| fleet.servers_recommended());
    assert!(recommended[0] == 16 && recommended.is_sorted(), "{recommended:?}");
    assert_eq!((fleets[0].load_max(), fleets[0].queue_limit()), (Some(340.0), 30));
}

#[test]
fn slow_requests_keep_their_fractional_capacity() {
    let service = Service { load: 1, servers: 3, service_time: Tick(2_000_000), timeout: Tick(30_000_000), ..EXAMPLE };
    let fleet = Fleet::new(service);
    assert!(fleet.load_max().is_some_and(|load| (1.2..1.3).contains(&load)), "{:?}", fleet.load_max());
    assert_eq!(service.load_max(), 1);
    assert_eq!(
        (fleet.outage_method(), fleet.after_outage(false)),
        (Method::Formula, OutageResult::Recovers(Tick::ZERO))
    );
}

#[test]
fn predicted_outages_match_simulated_ones() {
    for (servers, tries) in [(14, 1), (16, 1), (16, 3), (30, 2), (30, 3), (60, 3)] {
        let fleet = Fleet::new(Service { servers, tries, ..EXAMPLE });
        assert_eq!(fleet.outage_method(), Method::Simulation);
        for is_mitigated in [false, true] {
            match (fleet.predict_outage(is_mitigated), fleet.after_outage(is_mitigated)) {
                (OutageResult::Recovers(predicted), OutageResult::Recovers(simulated)) => {
                    let tolerance = 3_000_000 + predicted.0 / 3;
                    assert!(predicted.0.abs_diff(simulated.0) <= tolerance, "{fleet:?}: {predicted:?}, {simulated:?}");
                }
                (predicted, simulated) => assert_eq!(predicted, simulated, "{fleet:?}"),
            }
        }
    }
}

#[test]
fn a_queue_limit_rejects_no_more_than_predicted() {
    let fleet = Fleet::new(EXAMPLE);
    let run = Settings { n_tries: 1, queue_max: Some(5), incident_duration: Tick::ZERO, ..EXAMPLE.outage(false) };
    let outcome = job::run(ServiceJob::new(&run));
    let rejected = outcome.sum(|slot| slot.n_refused) * 1_000_000 / outcome.sum(|slot| slot.n_sent);
    let bound = u64::from(fleet.rejected_ppm(5));
    assert!(rejected <= bound && bound <= 6 * rejected, "{rejected} ppm against {bound}");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// Inputs are powers of ten times a digit, so that every order of magnitude is tried.
    #[test]
    fn the_recommended_fleet_survives_the_loss_of_a_server(
        (load, service_time, workers) in (0_u32..6, 2_u32..7, 0_u32..3),
        digits in [1_u32..10, 1_u32..10, 1_u32..10],
        (timeout_multiple, policy, allowed_ppm) in (1_u64..30, 0_usize..4, 10_u32..50_000),
    ) {
        let service_time = Tick(u64::from(digits[1] * 10_u32.pow(service_time)));
        let timeout = Tick(service_time.0 * timeout_multiple);
        let service = Service { load: digits[0] * 10_u32.pow(load), service_time, timeout, ..EXAMPLE };
        let fleet = Fleet { service, workers: digits[2] * 10_u32.pow(workers), balancing: POLICIES[policy], allowed_ppm };
        let recommended = fleet.with_servers(fleet.servers_recommended());
        let degraded = fleet.with_servers(recommended.service.servers - 1);
        prop_assert!(degraded.is_stable() && recommended.pooled().utilisation_percent() <= 75);
        let times = recommended.response_times().expect("the fleet is stable");
        prop_assert!(times.slower_ppm(timeout) >= fleet.unavoidable_timeouts_ppm());
        if fleet.servers_for_slo().is_some() {
            prop_assert!(degraded.meets_slo());
            prop_assert!(recommended.load_max().is_some_and(|load| load >= f64::from(service.load)));
        }
    }
}
