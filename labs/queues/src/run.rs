//! Simulates the queueing system and evaluates its closed forms.

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::job::{self, Job};
use faultline_model::statistics::confidence::Mean;
use faultline_model::topics::queueing::formulas::{
    ClosedForm, NoClosedForm, closed_form, closed_form_under, mean_response,
};
use faultline_model::topics::queueing::{ArrivalRate, BalancingPolicy, QueueOutcome, Setup, Simulation, Workload};
use faultline_model::units::tick::Tick;

use super::settings::QueuesConfig;

/// The 99th percentile, as a quantile in millionths.
pub const P99: u32 = 990_000;
/// The utilisations of a [`LoadSweep`], in per cent.
pub const LOADS: [u16; 5] = [50, 60, 70, 80, 90];
/// Maximum number of requests simulated for each of them.
const SAMPLED_MAX: u32 = 100_000;

/// Result of a queueing run.
#[derive(Debug, Clone, PartialEq)]
pub struct QueuesRun {
    pub setup: Setup,
    /// Explicit arrival rate. `None` derives it from the setup.
    pub rate: Option<ArrivalRate>,
    pub outcome: QueueOutcome,
    pub closed_form: Result<ClosedForm, NoClosedForm>,
    /// Mean response time in microseconds.
    pub mean: Mean,
    /// Mean time in the queue.
    pub mean_wait: Tick,
}

/// Resumable job that computes a [`QueuesRun`].
pub struct QueuesJob {
    workload: Workload,
    simulation: Simulation,
}

impl QueuesJob {
    pub fn new(workload: Workload) -> QueuesJob {
        QueuesJob { workload, simulation: Simulation::under(&workload) }
    }
}

impl Job for QueuesJob {
    type Output = QueuesRun;

    fn advance(&mut self, units: u32) -> Option<QueuesRun> {
        let outcome = self.simulation.advance(units)?;
        let mean = mean_of(&outcome);
        let mean_wait = self.simulation.mean_wait();
        let Workload { setup, rate, .. } = self.workload;
        Some(QueuesRun { setup, rate, closed_form: closed_form_under(&self.workload), mean, mean_wait, outcome })
    }

    fn done_permille(&self) -> u16 {
        self.simulation.done_permille()
    }
}

/// Returns the mean response time. It always exists, because there are always ten batches.
fn mean_of(outcome: &QueueOutcome) -> Mean {
    mean_response(outcome).unwrap_or(Mean { value: 0.0, half_width: 0.0, n: 0 })
}

thread_local! {
    static LAST_RESULT: LastResult<Workload, QueuesRun> = const { LastResult::new() };
    static LAST_SWEEP: LastResult<Setup, LoadSweep> = const { LastResult::new() };
}

impl QueuesRun {
    /// Runs the job to completion. The last result is cached because a figure requests it on every render.
    pub fn compute(config: &QueuesConfig) -> Rc<QueuesRun> {
        LAST_RESULT
            .with(|cache| cache.get_or_compute(&config.workload(), |workload| job::run(QueuesJob::new(*workload))))
    }

    /// Returns the setup together with its arrival rate.
    pub fn workload(&self) -> Workload {
        Workload::new(self.setup, self.rate)
    }

    /// Returns whether the system is stable, meaning that no queue grows without bound.
    pub fn is_stable(&self) -> bool {
        self.workload().is_stable()
    }

    /// Returns the 99th percentile of the response time.
    pub fn p99(&self) -> Tick {
        self.outcome.times.quantile(P99)
    }

    /// Returns the highest utilisation, in whole per cent, at which the 99th percentile is within `slo`. Returns `None`
    /// if there is no closed form.
    pub fn max_utilisation(&self, slo: Tick) -> Option<u16> {
        let meets_slo = |&utilisation_percent: &u16| {
            let closed = closed_form(&Setup { utilisation_percent, ..self.setup }).ok();
            closed.and_then(|closed| closed.tail_probability(slo)).is_some_and(|slower| slower <= 0.01)
        };
        closed_form(&Setup { utilisation_percent: 1, ..self.setup }).ok()?.tail_probability(slo)?;
        Some((1..100).take_while(meets_slo).last().unwrap_or_default())
    }
}

/// Returns the closed-form mean response time in microseconds of three arrangements with the same load and total
/// capacity: a queue per server, one shared queue, and one server as fast as all together.
pub fn arrangement_means(&Workload { setup, rate, .. }: &Workload) -> [Option<f64>; 3] {
    let n = setup.n_queues * setup.n_servers;
    let base = Setup { slowness: 1, policy: BalancingPolicy::Random, ..setup };
    let fast = Tick((setup.service.0 / u64::from(n)).max(1));
    let setups = [
        Setup { n_queues: n, n_servers: 1, ..base },
        Setup { n_queues: 1, n_servers: n, ..base },
        Setup { n_queues: 1, n_servers: 1, service: fast, ..base },
    ];
    setups.map(|setup| closed_form_under(&Workload::new(setup, rate)).ok().map(|closed| closed.mean_us()))
}

/// The same system at each of the [`LOADS`].
#[derive(Debug, Clone, PartialEq)]
pub struct LoadSweep {
    pub runs: Vec<QueuesRun>,
}

impl LoadSweep {
    /// Returns what a sweep of this configuration depends on, which excludes its utilisation.
    pub fn key(config: &QueuesConfig) -> Setup {
        Setup { utilisation_percent: 0, n_requests: config.n_requests.min(SAMPLED_MAX), ..config.setup() }
    }

    /// Runs the job to completion, and caches the result as [`QueuesRun::compute`] does.
    pub fn compute(config: &QueuesConfig) -> Rc<LoadSweep> {
        LAST_SWEEP.with(|cache| cache.get_or_compute(&Self::key(config), |setup| job::run(SweepJob::new(*setup))))
    }
}

/// Resumable job that computes a [`LoadSweep`].
pub struct SweepJob {
    setup: Setup,
    current: Option<QueuesJob>,
    runs: Vec<QueuesRun>,
}

impl SweepJob {
    pub fn new(setup: Setup) -> SweepJob {
        SweepJob { setup, current: None, runs: Vec::new() }
    }
}

impl Job for SweepJob {
    type Output = LoadSweep;

    fn advance(&mut self, units: u32) -> Option<LoadSweep> {
        let Some(&utilisation_percent) = LOADS.get(self.runs.len()) else {
            return Some(LoadSweep { runs: std::mem::take(&mut self.runs) });
        };
        let setup = Setup { utilisation_percent, ..self.setup };
        let current = self.current.get_or_insert_with(|| QueuesJob::new(setup.into()));
        if let Some(run) = current.advance(units) {
            self.runs.push(run);
            self.current = None;
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.runs.len() * 1_000 / LOADS.len()) as u16
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sweep_matches_the_closed_form_and_the_run_at_the_same_load() {
        let config = QueuesConfig { n: 3, ..QueuesConfig::default() };
        let sweep = LoadSweep::compute(&config);
        assert_eq!(sweep.runs.len(), LOADS.len());
        for (utilisation_percent, QueuesRun { mean, .. }) in LOADS.into_iter().zip(&sweep.runs) {
            let exact = closed_form(&Setup { utilisation_percent, ..config.setup() }).expect("Erlang").mean_us();
            assert!(
                (mean.value - exact).abs() < 2.0 * mean.half_width,
                "{utilisation_percent} %: {mean:?} against {exact}"
            );
        }
        assert!(sweep.runs.contains(&QueuesRun::compute(&config)));
    }

    #[test]
    fn max_utilisation_is_where_p99_reaches_the_slo() {
        // For M/M/1, p99 = ln 100 · S/(1 − ρ), so a limit of one second allows ρ up to 1 − 0.46.
        let run = QueuesRun::compute(&QueuesConfig::default());
        assert_eq!(run.max_utilisation(Tick::SECOND), Some(53));
        assert_eq!(run.max_utilisation(Tick::MILLISECOND), Some(0));
    }
}
