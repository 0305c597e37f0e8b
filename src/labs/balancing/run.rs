//! Simulates every load-balancing policy on the same requests, as one resumable job.

use std::rc::Rc;

use faultline_model::job::{self, Job};
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::queueing::{choices_response, closed_paced, mean_response};
use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::queueing::{Paced, QueueOutcome, Rule, Setup, Simulation, Work};
use faultline_model::tick::Tick;

use super::settings::{BalancingConfig, RULES};
use crate::lab_kit::last_result::Newest;

/// The 99th percentile, as a quantile in millionths.
const P99: u32 = 990_000;

/// Results of all policies, in the order of [`RULES`].
#[derive(Debug, Clone, PartialEq)]
pub struct BalancingRun {
    pub sides: Vec<Side>,
}

/// Result of one policy.
#[derive(Debug, Clone, PartialEq)]
pub struct Side {
    pub setup: Setup,
    /// Explicit arrival rate in requests per second. `None` derives it from the setup.
    pub per_s: Option<u32>,
    pub outcome: QueueOutcome,
    /// Mean response time in microseconds.
    pub mean: Mean,
}

/// Job that simulates the policies one after another.
pub struct Compare {
    config: BalancingConfig,
    present: Option<Simulation>,
    sides: Vec<Side>,
}

impl Compare {
    pub fn new(config: &BalancingConfig) -> Compare {
        Compare { config: config.clone(), present: None, sides: Vec::with_capacity(RULES.len()) }
    }
}

impl Job for Compare {
    type Output = BalancingRun;

    fn advance(&mut self, units: u32) -> Option<BalancingRun> {
        let Some((_, rule)) = RULES.get(self.sides.len()) else {
            return Some(BalancingRun { sides: std::mem::take(&mut self.sides) });
        };
        let paced = self.config.paced(*rule);
        let simulation = self.present.get_or_insert_with(|| Simulation::paced(&paced));
        if let Some(outcome) = simulation.advance(units) {
            // There are always ten batches, so there is always a mean.
            let mean = mean_response(&outcome).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 });
            self.sides.push(Side { setup: paced.setup, per_s: paced.per_s, mean, outcome });
            self.present = None;
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.sides.len() * 1_000 / RULES.len()) as u16
    }
}

thread_local! {
    static NEWEST: Newest<Paced, BalancingRun> = const { Newest::none() };
}

impl BalancingRun {
    /// Runs the job to completion. The last result is cached because playback requests it on every animation frame.
    pub fn of(config: &BalancingConfig) -> Rc<BalancingRun> {
        NEWEST.with(|newest| newest.of(&config.paced(Rule::Random), |_| job::run(Compare::new(config))))
    }

    /// Returns the result of one policy.
    pub fn side(&self, rule: Rule) -> &Side {
        &self.sides[RULES.iter().position(|(_, other)| *other == rule).unwrap_or_default()]
    }

    /// Returns a short hash of the runs of all policies.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        self.sides.iter().for_each(|side| hash.word(side.outcome.fingerprint));
        short_name(hash.mixed())
    }
}

impl Side {
    /// Returns the setup together with its arrival rate.
    fn paced(&self) -> Paced {
        Paced { setup: self.setup, per_s: self.per_s }
    }

    /// Returns whether the system is stable, meaning that no queue grows without bound.
    pub fn settles(&self) -> bool {
        self.paced().settles()
    }

    pub fn p99(&self) -> Tick {
        self.outcome.times.quantile(P99)
    }

    /// Returns whether any request succeeded.
    pub fn answers(&self) -> bool {
        self.outcome.n_counted() > 0
    }

    /// Returns whether this policy has a lower mean response time than `other` without causing more errors.
    pub fn is_better_than(&self, other: &Side) -> bool {
        let is_quicker = !other.settles() || self.mean.value < other.mean.value;
        let has_more_errors = self.setup.is_failing && self.first() > other.first() * 1.1;
        self.settles() && self.answers() && is_quicker && !has_more_errors
    }

    /// Returns the fraction of requests that went to the first server.
    pub fn first(&self) -> f64 {
        let all: u32 = self.outcome.served.iter().sum();
        f64::from(self.outcome.served[0]) / f64::from(all.max(1))
    }

    /// Returns the closed-form mean response time in microseconds, if there is one. The formula for two choices is
    /// exact only in the limit of many servers.
    pub fn formula(&self) -> Option<f64> {
        let Setup { rule, n_servers, slowness, is_failing, news, work, service, .. } = self.setup;
        let busy = self.paced().busy_permille() as f64 / 1_000.0;
        let is_plain = (n_servers, slowness, is_failing, news, work) == (1, 1, false, Tick::ZERO, Work::Random);
        match rule {
            Rule::TwoChoices if is_plain => (busy < 1.0).then(|| choices_response(busy, 2) * service.0 as f64),
            _ => closed_paced(&self.paced()).ok().map(|closed| closed.mean_us()),
        }
    }
}
