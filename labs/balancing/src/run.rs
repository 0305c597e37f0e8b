//! Simulates every load-balancing policy on the same requests, as one resumable job.

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::job::{self, Job};
use faultline_model::statistics::confidence::Mean;
use faultline_model::topics::queueing::formulas::{choices_response, closed_form_under, mean_response};
use faultline_model::topics::queueing::{
    ArrivalRate, BalancingPolicy, Decision, Health, QueueOutcome, ServiceTimeDist, Setup, Simulation, Workload,
};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

use super::queue_layout::QUEUES_SHOWN;
use super::settings::{BalancingConfig, RULES};

/// The 99th percentile, as a quantile in millionths.
const P99: u32 = 990_000;

/// Results of all policies, in the order of [`RULES`].
#[derive(Debug, Clone, PartialEq)]
pub struct BalancingRun {
    pub results: Vec<PolicyResult>,
}

/// Result of one policy.
#[derive(Debug, Clone, PartialEq)]
pub struct PolicyResult {
    pub setup: Setup,
    /// Explicit arrival rate. `None` derives it from the setup.
    pub rate: Option<ArrivalRate>,
    pub health: Health,
    pub outcome: QueueOutcome,
    /// Number of requests that failed after the warm-up.
    pub n_failed: u32,
    /// Mean response time in microseconds.
    pub mean: Mean,
    /// The decisions that can be drawn: those during playback that involve only the servers shown.
    pub decisions: Vec<Decision>,
}

/// Job that simulates the policies one after another.
pub struct ComparisonJob {
    config: BalancingConfig,
    current: Option<Simulation>,
    results: Vec<PolicyResult>,
}

impl ComparisonJob {
    pub fn new(config: &BalancingConfig) -> ComparisonJob {
        ComparisonJob { config: config.clone(), current: None, results: Vec::with_capacity(RULES.len()) }
    }
}

impl Job for ComparisonJob {
    type Output = BalancingRun;

    fn advance(&mut self, units: u32) -> Option<BalancingRun> {
        let Some((_, policy)) = RULES.get(self.results.len()) else {
            return Some(BalancingRun { results: std::mem::take(&mut self.results) });
        };
        let workload = self.config.workload(*policy);
        let start = || Simulation::under(&workload).with_health(self.config.health()).watching(QUEUES_SHOWN);
        let simulation = self.current.get_or_insert_with(start);
        if let Some(outcome) = simulation.advance(units) {
            // There are always ten batches, so there is always a mean.
            let mean = mean_response(&outcome).unwrap_or(Mean { value: 0.0, half_width: 0.0, n: 0 });
            self.results.push(PolicyResult {
                setup: workload.setup,
                rate: workload.rate,
                health: self.config.health(),
                outcome,
                n_failed: simulation.n_failed(),
                mean,
                decisions: simulation.take_decisions(),
            });
            self.current = None;
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.results.len() * 1_000 / RULES.len()) as u16
    }
}

thread_local! {
    static LAST_RESULT: LastResult<(Workload, Health), BalancingRun> = const { LastResult::new() };
}

impl BalancingRun {
    /// Runs the job to completion. The last result is cached because playback requests it on every animation frame.
    pub fn compute(config: &BalancingConfig) -> Rc<BalancingRun> {
        LAST_RESULT.with(|cache| cache.get_or_compute(&config.run_key(), |_| job::run(ComparisonJob::new(config))))
    }

    /// Returns the result of one policy.
    pub fn result(&self, policy: BalancingPolicy) -> &PolicyResult {
        &self.results[RULES.iter().position(|(_, other)| *other == policy).unwrap_or_default()]
    }

    /// Returns a short hash of the runs of all policies.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        self.results.iter().for_each(|result| hash.word(result.outcome.fingerprint));
        base32_id(hash.finalize())
    }
}

impl PolicyResult {
    /// Returns the setup together with its arrival rate.
    pub fn workload(&self) -> Workload {
        Workload::new(self.setup, self.rate)
    }

    /// Returns whether the system is stable, meaning that no queue grows without bound.
    pub fn is_stable(&self) -> bool {
        self.workload().is_stable_with(&self.health)
    }

    pub fn p99(&self) -> Tick {
        self.outcome.times.quantile(P99)
    }

    /// Returns whether any request succeeded.
    pub fn has_successes(&self) -> bool {
        self.outcome.n_counted() > 0
    }

    /// Returns whether this policy has a lower mean response time than `other` without causing more errors.
    pub fn is_better_than(&self, other: &PolicyResult) -> bool {
        let is_faster = !other.is_stable() || self.mean.value < other.mean.value;
        let has_more_errors = self.failed_share() > other.failed_share() * 1.1;
        self.is_stable() && self.has_successes() && is_faster && !has_more_errors
    }

    /// Returns the fraction of requests that went to the first server.
    pub fn first_server_share(&self) -> f64 {
        let all: u32 = self.outcome.served.iter().sum();
        f64::from(self.outcome.served[0]) / f64::from(all.max(1))
    }

    /// Returns the share of all requests that fail.
    pub fn failed_share(&self) -> f64 {
        f64::from(self.n_failed) / f64::from((self.outcome.n_counted() + self.n_failed).max(1))
    }

    /// Returns whether server 1 returns errors, and no health check takes it out.
    pub fn has_unchecked_errors(&self) -> bool {
        self.setup.is_failing && self.health.check_interval().is_none()
    }

    /// Returns the servers that the balancer uses at `at`, which counts from the end of the warm-up.
    pub fn in_service(&self, at: Tick) -> Vec<u16> {
        self.health.in_service(&self.setup, at)
    }

    /// Returns whether the health checks leave a server out for good.
    pub fn lacks_servers(&self) -> bool {
        self.in_service(Tick(Health::NEVER.0 - 1)).len() < usize::from(self.setup.n_queues)
    }

    /// Counts the requests since the warm-up that a server's outages have failed by `at`.
    pub fn n_failed_at(&self, server: u16, at: Tick) -> usize {
        let origin = self.outcome.counted_from;
        let ended = self
            .outcome
            .window
            .iter()
            .filter(|it| it.queue == server && origin <= it.arrived && it.done <= origin + at);
        ended.filter(|request| self.health.has_failed(request, origin)).count()
    }

    /// Returns the closed-form mean response time in microseconds, if there is one. The formula for two choices is
    /// exact only in the limit of many servers.
    pub fn closed_form_mean(&self) -> Option<f64> {
        let Setup { policy, n_servers, slowness, is_failing, staleness, service_time_distribution, service, .. } =
            self.setup;
        let utilisation = self.workload().busy_permille() as f64 / 1_000.0;
        let is_plain = (n_servers, slowness, is_failing, staleness, service_time_distribution)
            == (1, 1, false, Tick::ZERO, ServiceTimeDist::Exponential);
        match policy {
            _ if self.health.has_outages() || is_failing && !self.has_unchecked_errors() => None,
            BalancingPolicy::TwoChoices if is_plain => {
                (utilisation < 1.0).then(|| choices_response(utilisation, 2) * service.0 as f64)
            }
            _ => closed_form_under(&self.workload()).ok().map(|closed| closed.mean_us()),
        }
    }
}
