//! Monte Carlo samples to show next to the closed forms: the same cluster over many seeds, and with different numbers
//! of tokens per node.
//!
//! Sampling is debounced and runs in the background, so the page never waits for it.

use std::rc::Rc;

use faultline_model::job::Job;
use faultline_model::partitioning::placement::formulas::{N_SEEDS, PlacementSample, SamplingJob};
use faultline_model::partitioning::placement::rebalance::{Change, Plan, RebalanceOutcome, Scheme, Setup, plan};
use faultline_model::partitioning::placement::ring::equal_nodes;
use faultline_platform::jobs::use_job_if;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::run::setup;
use crate::settings::{RebalancingConfig, SchemeKind};

/// Cluster sizes at which the joining of one node is sampled.
const CLUSTER_SIZES: [u16; 8] = [1, 2, 3, 5, 10, 20, 50, 100];
/// Numbers of virtual nodes at which load balance is sampled.
const VNODES: [u16; 9] = [1, 2, 4, 8, 16, 32, 64, 128, 256];
/// Numbers of tokens per node in the comparison table.
const TOKENS: [u16; 4] = [1, 8, 64, 256];
/// Maximum number of nodes in a sampled cluster.
pub const SAMPLED_NODES_MAX: u16 = 100;
/// Maximum number of keys in a sampled cluster.
const KEYS_MAX: u32 = 10_000;
/// Keys per sample of the moved share, which gives enough precision.
const MOVED_KEYS: u32 = 2_000;
/// Time for which the settings must be unchanged before sampling starts, in milliseconds.
const DEBOUNCE_MS: u32 = 400;

/// The sampled results.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Curves {
    /// For each cluster size, the samples of one node joining, under hash mod N and on a ring.
    pub moved: Vec<(u16, [PlacementSample; 2])>,
    /// For each number of virtual nodes, the samples of load balance.
    pub balance: Vec<(u16, PlacementSample)>,
    /// For each number of tokens per node, the outcome of the scenario.
    pub tokens: Vec<(u16, RebalanceOutcome)>,
    /// Cluster size at which load balance was sampled.
    pub n_nodes: u16,
}

/// One unit of sampling work.
#[derive(Debug, Clone)]
enum Task {
    Moved { n: u16, scheme: Scheme },
    Balance { v: u16 },
    Tokens { v: u16 },
}

/// The task in progress.
enum RunningTask {
    Sampling(Task, Box<SamplingJob>),
    Plan(u16, Box<Plan>),
}

/// Resumable job that computes the [`Curves`].
pub struct CurvesJob {
    config: RebalancingConfig,
    todo: std::vec::IntoIter<Task>,
    n_tasks: usize,
    current: Option<RunningTask>,
    by_mod: Option<PlacementSample>,
    curves: Curves,
}

/// Samples the curves for a configuration while their tab `is_open`, debounced by [`DEBOUNCE_MS`].
#[hook]
pub fn use_curves(config: RebalancingConfig, is_open: bool) -> Option<Rc<Curves>> {
    let config = config.scenario();
    let debounced = use_state_eq(|| None::<RebalancingConfig>);
    {
        let debounced = debounced.setter();
        use_effect_with(is_open.then(|| config.clone()), move |config| {
            let timer = config.clone().map(|config| Timeout::new(DEBOUNCE_MS, move || debounced.set(Some(config))));
            move || drop(timer)
        });
    }
    let is_wanted = is_open && debounced.as_ref() == Some(&config);
    let job = use_job_if(is_wanted, config.clone(), || Some(CurvesJob::new(&config)));
    job.output
}

impl CurvesJob {
    pub fn new(config: &RebalancingConfig) -> CurvesJob {
        let vnodes = config.vnodes;
        let moved = CLUSTER_SIZES
            .into_iter()
            .flat_map(|n| [Scheme::ModN, Scheme::Ring { vnodes }].map(|scheme| Task::Moved { n, scheme }));
        let balance = VNODES.into_iter().map(|v| Task::Balance { v });
        let tokens = TOKENS.into_iter().map(|v| Task::Tokens { v });
        let todo: Vec<Task> = tokens.chain(balance).chain(moved).collect();
        let n_nodes = config.n.clamp(2, SAMPLED_NODES_MAX);
        CurvesJob {
            config: config.clone(),
            n_tasks: todo.len(),
            todo: todo.into_iter(),
            current: None,
            by_mod: None,
            curves: Curves { n_nodes, ..Curves::default() },
        }
    }

    /// Starts a task, or skips it if its setup is invalid.
    fn begin(&mut self, task: Task) {
        let base = Setup { seed: self.config.seed, changes: Vec::new(), n_keys: KEYS_MAX, ..Setup::default() };
        let sampling = |setup: Setup| SamplingJob::new(&setup, N_SEEDS).ok().map(Box::new);
        self.current = match task {
            Task::Moved { n, scheme } => {
                let changes = vec![Change::Add { n: 1, weight: 1 }];
                let setup = Setup { scheme, nodes: equal_nodes(n), changes, n_keys: MOVED_KEYS, ..base };
                sampling(setup).map(|sampling| RunningTask::Sampling(task, sampling))
            }
            Task::Balance { v } => {
                let setup =
                    Setup { scheme: Scheme::Ring { vnodes: v }, nodes: equal_nodes(self.curves.n_nodes), ..base };
                sampling(setup).map(|sampling| RunningTask::Sampling(task, sampling))
            }
            Task::Tokens { v } => {
                let config = RebalancingConfig { n_keys: self.config.n_keys.min(KEYS_MAX), ..self.config.clone() };
                let setup = Setup { scheme: Scheme::Ring { vnodes: v }, ..setup(&config, SchemeKind::Ring).setup };
                plan(&setup).ok().map(|plan| RunningTask::Plan(v, Box::new(plan)))
            }
        };
    }

    fn finish(&mut self, task: &Task, sampled: PlacementSample) {
        match *task {
            Task::Moved { scheme: Scheme::ModN, .. } => self.by_mod = Some(sampled),
            Task::Moved { n, .. } => {
                self.curves.moved.extend(self.by_mod.take().map(|by_mod| (n, [by_mod, sampled])));
            }
            Task::Balance { v } => self.curves.balance.push((v, sampled)),
            Task::Tokens { .. } => {}
        }
    }
}

impl Job for CurvesJob {
    type Output = Curves;

    fn advance(&mut self, units: u32) -> Option<Curves> {
        match self.current.take() {
            None => match self.todo.next() {
                None => return Some(std::mem::take(&mut self.curves)),
                Some(task) => self.begin(task),
            },
            Some(RunningTask::Sampling(task, mut sampling)) => match sampling.advance(units) {
                Some(sampled) => self.finish(&task, sampled),
                None => self.current = Some(RunningTask::Sampling(task, sampling)),
            },
            Some(RunningTask::Plan(v, mut plan)) => match plan.advance(units) {
                Some(outcome) => self.curves.tokens.push((v, outcome)),
                None => self.current = Some(RunningTask::Plan(v, plan)),
            },
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.n_tasks - self.todo.len();
        (n_done * 1_000 / self.n_tasks.max(1)).min(1_000) as u16
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::job;
    use faultline_model::partitioning::placement::formulas::{hash_cv, ring_cv};

    use super::*;

    #[test]
    fn samples_match_their_closed_forms() {
        let config = RebalancingConfig { n: 10, vnodes: 64, ..RebalancingConfig::default() };
        let curves = job::run(CurvesJob::new(&config));
        assert_eq!((curves.moved.len(), curves.balance.len(), curves.tokens.len()), (8, 9, 4));
        for (n, [by_mod, by_ring]) in &curves.moved {
            let n = f64::from(*n);
            // Allow twice the half-width of the 95 % interval. The seeds are fixed, so this cannot be flaky.
            let is_near = |sampled: &PlacementSample, expected: f64| {
                (sampled.moved.value - expected).abs() < 2.0 * sampled.moved.half_width
            };
            assert!(
                is_near(by_mod, n / (n + 1.0)) && is_near(by_ring, 1.0 / (n + 1.0)),
                "{n} nodes: {by_mod:?} {by_ring:?}"
            );
        }
        for (v, sampled) in &curves.balance {
            let expected = (ring_cv(10, (*v).into()).powi(2) + hash_cv(10, KEYS_MAX).powi(2)).sqrt();
            let (rms, low, high) = sampled.cv_before_rms;
            assert!((rms - expected).abs() < high - low, "{v} vnodes: {rms} against {expected}");
        }
    }
}
