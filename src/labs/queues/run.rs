//! Simulates the queueing system and evaluates its closed forms.

use std::rc::Rc;

use faultline_model::job::{self, Job};
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::queueing::{Closed, Unknown, closed, closed_paced, mean_response};
use faultline_model::queueing::{Paced, QueueOutcome, Rule, Setup, Simulation};
use faultline_model::tick::Tick;

use super::settings::QueuesConfig;
use crate::lab_kit::last_result::Newest;

/// The 99th percentile, as a quantile in millionths.
pub const P99: u32 = 990_000;
/// Utilisations at which the latency curve is sampled, in per cent.
const LOADS: [u16; 12] = [10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 95];
/// Maximum number of requests simulated per point of the curve.
const SAMPLED_MAX: u32 = 100_000;

/// Result of a queueing run.
#[derive(Debug, Clone, PartialEq)]
pub struct QueuesRun {
    pub setup: Setup,
    /// Explicit arrival rate in requests per second. `None` derives it from the setup.
    pub per_s: Option<u32>,
    pub outcome: QueueOutcome,
    pub closed: Result<Closed, Unknown>,
    /// Mean response time in microseconds.
    pub mean: Mean,
}

/// Resumable job that computes a [`QueuesRun`].
pub struct Working {
    paced: Paced,
    simulation: Simulation,
}

impl Working {
    pub fn new(paced: Paced) -> Working {
        Working { paced, simulation: Simulation::paced(&paced) }
    }
}

impl Job for Working {
    type Output = QueuesRun;

    fn advance(&mut self, units: u32) -> Option<QueuesRun> {
        let outcome = self.simulation.advance(units)?;
        let mean = mean_of(&outcome);
        let Paced { setup, per_s } = self.paced;
        Some(QueuesRun { setup, per_s, closed: closed_paced(&self.paced), mean, outcome })
    }

    fn done_permille(&self) -> u16 {
        self.simulation.done_permille()
    }
}

/// Returns the mean response time. It always exists, because there are always ten batches.
fn mean_of(outcome: &QueueOutcome) -> Mean {
    mean_response(outcome).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 })
}

thread_local! {
    static NEWEST: Newest<Paced, QueuesRun> = const { Newest::none() };
}

impl QueuesRun {
    /// Runs the job to completion. The last result is cached because playback requests it on every animation frame.
    pub fn of(config: &QueuesConfig) -> Rc<QueuesRun> {
        NEWEST.with(|newest| newest.of(&config.paced(), |paced| job::run(Working::new(*paced))))
    }

    /// Returns the setup together with its arrival rate.
    pub fn paced(&self) -> Paced {
        Paced { setup: self.setup, per_s: self.per_s }
    }

    /// Returns whether the system is stable, meaning that no queue grows without bound.
    pub fn settles(&self) -> bool {
        self.paced().settles()
    }

    /// Returns the 99th percentile of the response time.
    pub fn p99(&self) -> Tick {
        self.outcome.times.quantile(P99)
    }

    /// Returns the highest utilisation, in whole per cent, at which the 99th percentile is within `slo`. Returns `None`
    /// if there is no closed form.
    pub fn load_within(&self, promise: Tick) -> Option<u16> {
        let is_kept = |busy_percent: &u16| {
            let closed = closed(&Setup { busy_percent: *busy_percent, ..self.setup }).ok();
            closed.and_then(|closed| closed.slower(promise)).is_some_and(|slower| slower <= 0.01)
        };
        closed(&Setup { busy_percent: 1, ..self.setup }).ok()?.slower(promise)?;
        Some((1..100).take_while(is_kept).last().unwrap_or_default())
    }
}

/// Returns the closed-form mean response time in microseconds of three arrangements with the same load and total
/// capacity: a queue per server, one shared queue, and one server as fast as all together.
pub fn ways(&Paced { setup, per_s }: &Paced) -> [Option<f64>; 3] {
    let n = setup.n_queues * setup.n_servers;
    let like = Setup { slowness: 1, rule: Rule::Random, ..setup };
    let fast = Tick((setup.service.0 / u64::from(n)).max(1));
    let ways = [
        Setup { n_queues: n, n_servers: 1, ..like },
        Setup { n_queues: 1, n_servers: n, ..like },
        Setup { n_queues: 1, n_servers: 1, service: fast, ..like },
    ];
    ways.map(|setup| closed_paced(&Paced { setup, per_s }).ok().map(|closed| closed.mean_us()))
}

/// Mean response time, with its confidence interval, at several utilisations.
#[derive(Debug, Clone, PartialEq)]
pub struct Curve {
    pub points: Vec<(u16, Mean)>,
}

/// Resumable job that samples a [`LatencyCurve`].
pub struct Sampling {
    setup: Setup,
    present: Option<Simulation>,
    found: Vec<(u16, Mean)>,
    n_done: usize,
}

impl Sampling {
    /// Creates the job. It ignores the setup's own utilisation.
    pub fn new(setup: Setup) -> Sampling {
        let setup = Setup { n_requests: setup.n_requests.min(SAMPLED_MAX), ..setup };
        Sampling { setup, present: None, found: Vec::new(), n_done: 0 }
    }
}

impl Job for Sampling {
    type Output = Curve;

    fn advance(&mut self, units: u32) -> Option<Curve> {
        let Some(&busy_percent) = LOADS.get(self.n_done) else {
            return Some(Curve { points: std::mem::take(&mut self.found) });
        };
        let setup = Setup { busy_percent, ..self.setup };
        let simulation = self.present.get_or_insert_with(|| Simulation::new(&setup));
        if let Some(outcome) = simulation.advance(units) {
            // An unstable system has no mean.
            self.found.extend(setup.settles().then(|| (busy_percent, mean_of(&outcome))));
            (self.present, self.n_done) = (None, self.n_done + 1);
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.n_done * 1_000 / LOADS.len()) as u16
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sampled_curve_lies_on_its_formula() {
        let setup = QueuesConfig { n: 3, ..QueuesConfig::default() }.setup();
        let curve = job::run(Sampling::new(setup));
        assert_eq!(curve.points.len(), LOADS.len());
        for (busy_percent, mean) in curve.points {
            let exact = closed(&Setup { busy_percent, ..setup }).expect("Erlang").mean_us();
            assert!((mean.value - exact).abs() < 2.0 * mean.half, "{busy_percent} %: {mean:?} against {exact}");
        }
    }

    #[test]
    fn a_promise_holds_up_to_the_load_at_which_its_percentile_is_reached() {
        // For M/M/1, p99 = ln 100 · S/(1 − ρ), so a limit of one second allows ρ up to 1 − 0.46.
        let run = QueuesRun::of(&QueuesConfig::default());
        assert_eq!(run.load_within(Tick::SECOND), Some(53));
        assert_eq!(run.load_within(Tick::MILLISECOND), Some(0));
    }
}
