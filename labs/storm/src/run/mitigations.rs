//! Compares mitigations of a retry storm by applying one at a time to the same incident, over ten seeds each. Also
//! simulates the case in which backoff does help: a fixed set of clients contending for one row.

use faultline_model::job::Job;
use faultline_model::statistics::confidence::Mean;
use faultline_model::topics::retry_storm::contention::{BackoffStrategy, Effort, update};
use faultline_model::topics::retry_storm::formulas::{ClosedForm, conclusive_end};
use faultline_model::topics::retry_storm::{Breaker, QueueDiscipline, Recovery, RetryBackoff, ServiceJob, Settings};

use super::{predicted_recovery, run_settings};
use crate::settings::{RUN_MAX, StormConfig};

/// Number of runs per mitigation or backoff strategy.
const N_RUNS: u32 = 10;

/// A change of settings that may end a retry storm.
pub struct Mitigation {
    pub name: &'static str,
    apply: fn(&mut Settings),
}

/// The baseline, followed by the mitigations from most to least effective.
pub const MITIGATIONS: [Mitigation; 9] = [
    Mitigation { name: "No remedy", apply: |_| {} },
    Mitigation { name: "Load shedding: queue limit of 100", apply: |settings| settings.queue_max = Some(100) },
    Mitigation {
        name: "Newest request first (LIFO)",
        apply: |settings| settings.queue_discipline = QueueDiscipline::Lifo,
    },
    Mitigation { name: "Drop requests that have timed out", apply: |settings| settings.drops_expired = true },
    Mitigation { name: "Circuit breaker", apply: |settings| settings.breaker = Some(Breaker::Polly) },
    Mitigation { name: "No retries", apply: |settings| settings.n_tries = 1 },
    Mitigation { name: "Retry budget of 5 %", apply: |settings| settings.budget_percent = Some(5) },
    Mitigation { name: "Retry budget of 10 %", apply: |settings| settings.budget_percent = Some(10) },
    Mitigation { name: "Back-off with jitter", apply: |settings| settings.backoff = RetryBackoff::Jitter },
];

impl Mitigation {
    /// Returns the configuration with only this mitigation enabled, and a run long enough to show its effect.
    pub fn apply_alone(&self, base: &StormConfig) -> StormConfig {
        let mut settings = Settings {
            backoff: RetryBackoff::None,
            budget_percent: None,
            queue_max: None,
            queue_discipline: QueueDiscipline::Fifo,
            drops_expired: false,
            breaker: None,
            breaker_rules: None,
            ..base.run.clone()
        };
        (self.apply)(&mut settings);
        let mut config = StormConfig { run: settings, at: None, ..base.clone() };
        config.run.end = conclusive_end(&run_settings(&config)).min(RUN_MAX);
        config
    }
}

/// Aggregated results of the runs with one mitigation.
#[derive(Debug, Clone, PartialEq)]
pub struct TrialResult {
    pub settings: Settings,
    pub formula: Option<ClosedForm>,
    pub n_runs: u32,
    /// Number of runs in which the service recovered.
    pub n_recovered: u32,
    /// Mean recovery time of those runs, in seconds.
    pub recovery_time: Option<Mean>,
}

impl TrialResult {
    /// Returns a sort key that puts the best result first: the number of runs that did not recover, then the mean
    /// recovery time in milliseconds.
    pub fn rank(&self) -> (u32, u64) {
        (self.n_runs - self.n_recovered, self.recovery_time.map_or(0, |mean| (mean.value * 1_000.0) as u64))
    }
}

/// Resumable job that tries all [`MITIGATIONS`].
pub struct TrialsJob {
    base: StormConfig,
    results: Vec<TrialResult>,
    /// Number of finished runs with the current mitigation. `after_s` has their recovery times in seconds.
    n_done: u32,
    after_s: Vec<f64>,
    run: Option<ServiceJob>,
}

impl TrialsJob {
    pub fn new(base: &StormConfig) -> TrialsJob {
        TrialsJob { base: base.clone(), results: Vec::new(), n_done: 0, after_s: Vec::new(), run: None }
    }

    fn settings(&self) -> Settings {
        let mut config = MITIGATIONS[self.results.len()].apply_alone(&self.base);
        config.run.seed = config.run.seed.wrapping_add(self.n_done.into());
        run_settings(&config)
    }
}

impl Job for TrialsJob {
    type Output = Vec<TrialResult>;

    fn advance(&mut self, units: u32) -> Option<Vec<TrialResult>> {
        let settings = self.settings();
        let outcome = self.run.get_or_insert_with(|| ServiceJob::new(&settings)).advance(units)?;
        self.run = None;
        self.n_done += 1;
        match outcome.goodput_recovery(&settings) {
            Recovery::NeverDown => self.after_s.push(0.0),
            Recovery::After(after) => self.after_s.push(after.0 as f64 / 1e6),
            Recovery::StillDown => {}
        }
        if self.n_done < N_RUNS {
            return None;
        }
        let after_s = std::mem::take(&mut self.after_s);
        let result = TrialResult {
            formula: predicted_recovery(&settings),
            settings,
            n_runs: std::mem::take(&mut self.n_done),
            n_recovered: after_s.len() as u32,
            recovery_time: Mean::from_samples(after_s.into_iter()),
        };
        self.results.push(result);
        (self.results.len() == MITIGATIONS.len()).then(|| std::mem::take(&mut self.results))
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.results.len() as u32 * N_RUNS + self.n_done;
        (n_done * 1_000 / (MITIGATIONS.len() as u32 * N_RUNS)) as u16
    }
}

/// Number of clients that update the same row at once.
const N_CLIENTS: u16 = 100;

/// Returns, for each backoff strategy, the mean number of writes sent and the mean seconds until all clients succeed,
/// over [`N_RUNS`] runs.
pub fn contention_results() -> [(BackoffStrategy, [Option<Mean>; 2]); 4] {
    BackoffStrategy::ALL.map(|backoff| {
        let costs: Vec<Effort> = (0..N_RUNS).map(|seed| update(N_CLIENTS, backoff, seed.into())).collect();
        let mean = |metric: fn(&Effort) -> f64| Mean::from_samples(costs.iter().map(metric));
        (backoff, [mean(|cost| cost.n_writes.into()), mean(|cost| cost.until.0 as f64 / 1e6)])
    })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;
    use faultline_model::job;

    use super::*;

    #[test]
    fn a_bounded_queue_always_recovers_and_jitter_never_does() {
        // Any mitigation in the base settings is removed first.
        let results = job::run(TrialsJob::new(&parse("queue=30&breaker=simple")));
        let n_recovered = |name: &str| {
            let at = MITIGATIONS.iter().position(|mitigation| mitigation.name == name).expect("a mitigation");
            results[at].n_recovered
        };
        let named = ["No remedy", "Load shedding: queue limit of 100", "No retries", "Back-off with jitter"];
        assert_eq!(named.map(n_recovered), [0, N_RUNS, N_RUNS, 0]);
        // A retry budget recovers the service, given enough time.
        let budget =
            MITIGATIONS.iter().position(|mitigation| mitigation.name.ends_with("of 5 %")).expect("a mitigation");
        let [headline, more] = crate::strings::trial_result(&results[budget]);
        assert!(results[budget].n_recovered == N_RUNS && more.contains("formula: 448"), "{headline}, {more}");
    }
}
