//! Tests of the capacity estimates against the simulators and independently derived formulae.

use libm::{exp, log};
use proptest::prelude::*;
use rand_xoshiro::rand_core::Rng;

use super::*;
use crate::job;
use crate::topics::alerting;
use crate::topics::caching::EvictionPolicy;
use crate::topics::caching::formulas::{capacity_for, measured_hit_ratio};
use crate::topics::caching::hits::count;
use crate::topics::caching::workload::{AccessPattern, Workload};
use crate::topics::queueing::formulas::mean_response;
use crate::topics::queueing::{self, ArrivalRate, ServiceTimeDist, Setup, Simulation};
use crate::topics::retry_storm::ServiceJob;
use crate::topics::retry_storm::formulas::{self, ClosedForm};
use crate::units::prng::stream;

const EXAMPLE: Service = Service {
    load: 300,
    servers: 16,
    service_time: Tick(40_000),
    timeout: Tick(300_000),
    tries: 3,
    hits_percent: 90,
    database: 400,
};

/// Burn rate that pages someone, in tenths: 14.4 over one hour (Google's SRE Workbook).
const BURN_TENTHS: u64 = 144;

impl Service {
    /// Returns the service with the recommended number of servers if it is overloaded, and otherwise unchanged.
    fn stabilised(self) -> Service {
        if self.is_stable() { self } else { Service { servers: self.servers_recommended(), ..self } }
    }

    /// Returns the number of failed requests in an hour that should page someone.
    fn alert_threshold(&self) -> u64 {
        (u64::from(self.load) * 3_600 * ERRORS_PPM * BURN_TENTHS).div_ceil(10_000_000)
    }
}

#[test]
fn recommended_size_gives_75_percent_utilisation() {
    assert_eq!((EXAMPLE.utilisation_percent(), EXAMPLE.servers_min(), EXAMPLE.servers_recommended()), (75, 13, 16));
    assert_eq!(
        (EXAMPLE.capacity(), EXAMPLE.load_max(), EXAMPLE.misses(), EXAMPLE.alert_threshold()),
        (400, 340, 30, 15_552)
    );
    let small = Service { servers: 8, ..EXAMPLE };
    assert_eq!((small.is_stable(), small.utilisation_percent(), small.p99()), (false, 150, None));
    assert_eq!(small.stabilised(), EXAMPLE);
    let large = Service { load: 1_900, ..EXAMPLE }.stabilised();
    assert_eq!((large.servers, large.outage(false).capacity_per_s), (102, 2_550));
}

#[test]
fn response_times_match_a_simulated_queue() {
    let setup = Setup {
        n_queues: 1,
        n_servers: 16,
        policy: queueing::BalancingPolicy::RoundRobin,
        utilisation_percent: 75,
        service_time_distribution: ServiceTimeDist::Exponential,
        service: EXAMPLE.service_time,
        slowness: 1,
        is_failing: false,
        staleness: Tick::ZERO,
        n_requests: 400_000,
        seed: 7,
    };
    let simulated = job::run(Simulation::new(&setup)).times.quantile(990_000).0;
    let calculated = EXAMPLE.p99().expect("the queue is stable").0;
    assert!(calculated.abs_diff(simulated) * 50 < simulated, "{calculated} calculated, {simulated} simulated");
}

#[test]
fn example_recovers_only_with_the_mitigations() {
    let after = |is_mitigated| recovery_time(job::run(ServiceJob::new(&EXAMPLE.outage(is_mitigated))).recovery);
    assert_eq!(after(false), None);
    assert!(after(true).is_some_and(|time| time <= Tick(3_000_000)), "{:?}", after(true));
}

/// Yields a fixed sequence of pseudo-random services.
fn services() -> impl Iterator<Item = Service> {
    const N_SERVICES: usize = 100;
    let mut rng = stream(7, "test", "services");
    let mut any = move |from: u64, to: u64| from + rng.next_u64() % (to - from + 1);
    std::iter::repeat_with(move || {
        let service_time = Tick(any(2, 400) * 1_000);
        let load = any(5, 2_000) as u32;
        let servers = any(1, 100) as u32;
        let [timeout_multiple, tries] = [any(4, 40), any(1, 4)];
        let timeout = Tick((service_time.0 * timeout_multiple).clamp(10_000, 30_000_000));
        let (hits_percent, database) = (any(0, 99) as u8, any(10, 4_000) as u32);
        Service { load, servers, service_time, timeout, tries: tries as u8, hits_percent, database }.stabilised()
    })
    .filter(|service| service.servers <= SERVERS_MAX)
    .take(N_SERVICES)
}

/// Erlang's C by the textbook formula, with factorials as sums of logarithms. The model uses a recurrence instead.
fn erlang_c_by_definition(servers: u32, load: f64) -> f64 {
    let term = |n: u32| exp(f64::from(n) * log(load) - (1..=n).map(|i| log(f64::from(i))).sum::<f64>());
    let all = term(servers) * f64::from(servers) / (f64::from(servers) - load);
    all / ((0..servers).map(term).sum::<f64>() + all)
}

#[test]
fn random_services_match_simulated_response_times() {
    for service in services() {
        let setup = Setup {
            n_queues: 1,
            n_servers: service.servers as u16,
            service: service.service_time,
            n_requests: 40_000,
            seed: service.load.into(),
            ..Setup::DEFAULT
        };
        let simulated =
            job::run(Simulation::under(&queueing::Workload::new(setup, Some(ArrivalRate::new(service.load, 1)))));
        let responses = service.responses().expect("the queue is stable");
        let needed = f64::from(service.load) * service.service_time.0 as f64 / 1e6;
        assert!(
            (responses.wait_probability() - erlang_c_by_definition(service.servers, needed)).abs() < 1e-9,
            "{service:?}"
        );
        let mean = mean_response(&simulated).expect("ten batches");
        // Near saturation, a queue takes longer than the run to reach its steady state.
        let is_well_below_capacity = needed < 0.9 * f64::from(service.servers);
        assert!(
            !is_well_below_capacity || (mean.value - responses.mean_us()).abs() < 2.5 * mean.half_width,
            "{service:?}: {mean:?}"
        );
        let slower = simulated.times.slower_ppm(service.p99().expect("the queue is stable"));
        assert!(!is_well_below_capacity || (5_000..20_000).contains(&slower), "{service:?}: {slower} ppm took longer");
        let late = simulated.times.slower_ppm(service.timeout) / 1_000;
        let calculated = service.late_permille().expect("the queue is stable");
        assert!(
            !is_well_below_capacity || late.abs_diff(calculated) <= 3 + calculated / 3,
            "{service:?}: {late} ‰ instead of {calculated}"
        );
    }
}

#[test]
fn random_services_recover_as_predicted() {
    let (mut n_compared, mut mismatches) = (0, Vec::new());
    for service in services() {
        let run = service.outage(false);
        let headroom = f64::from(run.capacity_per_s) / formulas::load_in_storm(&run);
        let outage = run.incident_duration.0 as f64 / formulas::tipping_outage(&run).0 as f64;
        let is_full = f64::from(run.arrival_rate) > 0.9 * f64::from(run.capacity_per_s);
        // Near the thresholds the outcome is random.
        if (0.9..1.2).contains(&headroom) || (0.7..1.4).contains(&outage) || is_full {
            continue;
        }
        let found = recovery_time(job::run(ServiceJob::new(&run)).recovery);
        let is_as_predicted = match formulas::closed_form(&run) {
            Some(ClosedForm::Never) => found.is_none(),
            Some(ClosedForm::Harmless) => found.is_some_and(|after| after <= Tick(3_000_000)),
            // A run counts whole seconds.
            Some(ClosedForm::Recovers(after)) => {
                found.is_some_and(|found| found.0.abs_diff(after.0) <= 3_000_000 + after.0 / 3)
            }
            None => continue,
        };
        n_compared += 1;
        if !is_as_predicted {
            mismatches.push((service, found, formulas::closed_form(&run)));
        }
    }
    assert!(mismatches.is_empty() && n_compared > 50, "of {n_compared} services, these are wrong: {mismatches:#?}");
}

#[test]
fn random_services_alert_at_the_predicted_threshold() {
    for service in services() {
        let settings = alerting::Settings {
            per_hour: service.load * 3_600,
            allowed_ppm: ERRORS_PPM as u32,
            // Slightly above a burn rate of 14.4, so the alert takes nearly the whole hour.
            curve: vec![alerting::ErrorSegment { from: Tick::ZERO, failing_ppm: 16_000 }],
            has_rule: [true, false, false],
            has_short: false,
            n_failed_min: 1,
            end: Tick(2 * Tick::HOUR.0),
            seed: 1,
        };
        let outcome = job::run(alerting::AlertJob::new(&settings));
        let [fired_at, _] = outcome.firing[0].first().expect("the alert fires");
        let [failed, _] = outcome.counts.within(*fired_at, Tick::HOUR);
        assert!(
            failed.abs_diff(service.alert_threshold()) <= 1 + service.alert_threshold() / 100,
            "{service:?}: {failed} failed"
        );
    }
}

#[test]
fn random_services_have_the_predicted_cache_misses() {
    const N_KEYS: u32 = 2_000;
    for service in services() {
        let workload =
            Workload { n_keys: N_KEYS, zipf: 100, access_pattern: AccessPattern::Stay, seed: service.load.into() };
        let capacity = capacity_for(service.hits_percent, N_KEYS, workload.zipf);
        let counted = measured_hit_ratio(&job::run(count(workload, 40_000, vec![(EvictionPolicy::Lru, capacity)]))[0]);
        let missed = (1.0 - counted.value) * f64::from(service.load);
        // Even a capacity of one has some hits.
        let least = if capacity == 1 { 0.0 } else { service.misses() as f64 };
        let tolerance = 1.0 + 0.03 * f64::from(service.load);
        assert!(
            missed - service.misses() as f64 <= tolerance && least - missed <= tolerance,
            "{service:?}: {missed} a second"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    /// For any inputs, the recommended size is stable, and one server fewer than the minimum is not.
    #[test]
    fn recommended_size_is_stable(load in 1_u32..2_000, servers in 1_u32..100, ms in 1_u64..2_000) {
        let service = Service { load, servers, service_time: Tick(ms * 1_000), ..EXAMPLE };
        let needed = f64::from(load) * ms as f64 / 1_000.0;
        prop_assert!(f64::from(service.servers_min()) > needed && f64::from(service.servers_min() - 1) <= needed);
        let stable = service.stabilised();
        prop_assert!(stable.is_stable() && stable.utilisation_percent() <= 100);
        if stable.servers <= u32::from(u16::MAX) {
            let p99 = stable.p99().expect("the queue is stable");
            // The service time alone has a 99th percentile of 4.6 means.
            prop_assert!(p99.0 as f64 >= 4.6 * service.service_time.0 as f64, "{p99:?}");
        }
    }
}
