//! What the quorums cost if the replicas have distances: the waits, the stale reads and the crashes survived.
//!
//! The model has a formula for plain quorums. Any other setting, such as message loss, is measured in a long run.

use faultline_lab_kit::scenario::standing_faults::standing_faults;
use faultline_lab_kit::scenario::{Scenario, SimConfig};
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::protocols::leaderless::quorum_round::QuorumRound;
use faultline_model::protocols::leaderless::{Distances, Repair};
use faultline_model::sim::closed_loop::play_timed;
use faultline_model::sim::history::Operation;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, percent};

use super::analysis::Analysis;
use super::coordinators::Coordinators;
use crate::settings::QuorumConfig;
use crate::settings::distance::READ_GAP;

/// The length of a measured run, in timeouts, and the most events that it may have. It lasts about a thousand rounds.
const N_MEASURED_TIMEOUTS: u64 = 1_000;
const MEASURED_EVENTS_MAX: usize = 80_000;

/// The figures of one choice of quorums, under lasting faults.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Prices {
    /// The mean waits; `None` if no such request succeeds.
    pub write_wait: Option<Tick>,
    pub read_wait: Option<Tick>,
    pub staleness: Staleness,
    /// How many more crashes both quorums survive, if they count replicas; `None` if one is already out of reach.
    pub n_crashes: Option<u8>,
}

/// How often a read misses the write that was saved just before it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Staleness {
    /// The quorums overlap. No measurement earns this.
    Never,
    Share(f64),
    /// The quorums need not overlap, but no read follows a saved write.
    Possible,
}

/// A row of replicas with the faults that they have at one time.
#[derive(Clone, PartialEq)]
pub struct Situation {
    /// Without its steps.
    config: QuorumConfig,
    distances: Distances,
    faults: Vec<Action>,
}

thread_local! {
    static MEASURED: LastResult<Situation, Prices> = const { LastResult::new() };
}

impl Situation {
    /// Returns `None` unless the replicas have distances. `config` has the settings that are in force at `at`.
    pub fn at(config: &QuorumConfig, at: Tick) -> Option<Situation> {
        let distances = config.distances?;
        let faults = standing_faults(&config.scenario.steps, at, config.n_replicas());

        let scenario = Scenario { seed: config.scenario.seed, ..Scenario::from_steps("") };
        let config = QuorumConfig { scenario, ben_writes: false, initial: 0, ..config.clone() };
        Some(Situation { config, distances, faults })
    }

    pub fn has_crash(&self) -> bool {
        self.faults.iter().any(|fault| matches!(fault, Action::Crash(_)))
    }

    /// Returns the model of a round, which knows nothing of repair, loss, votes or stand-ins.
    pub fn round(&self) -> QuorumRound {
        QuorumRound::new(self.distances, self.config.n, self.config.timeout, &self.faults)
    }

    /// Returns whether [`Self::round`] describes these settings. Background read repair comes too late to matter.
    pub fn has_formula(&self) -> bool {
        let config = &self.config;
        let has_other_paths = config.has_hints || config.sync.is_some() || config.repair == Repair::WriteBack;
        let loses_messages = config.setup().network.loss_ppm > 0;
        config.counts_replicas() && !has_other_paths && !loses_messages
    }

    pub fn prices(&self) -> Prices {
        if !self.has_formula() {
            return *MEASURED.with(|cache| cache.get_or_compute(self, Situation::measure));
        }
        self.estimate()
    }

    /// Returns what the formula gives, whether or not it describes these settings.
    pub fn estimate(&self) -> Prices {
        let QuorumConfig { w, r, .. } = self.config;
        let round = self.round();
        Prices {
            write_wait: round.mean_write_wait(w),
            read_wait: round.read_wait(r),
            staleness: self.staleness(|| round.stale_share(w, r, READ_GAP)),
            n_crashes: round.n_crashes_survived(w, r),
        }
    }

    fn staleness(&self, share: impl FnOnce() -> Option<f64>) -> Staleness {
        if self.has_overlap() {
            return Staleness::Never;
        }
        share().map_or(Staleness::Possible, Staleness::Share)
    }

    fn has_overlap(&self) -> bool {
        let config = &self.config;
        if config.is_sloppy() {
            return false;
        }
        if config.counts_replicas() {
            return config.sizes_overlap();
        }
        let analysis = Analysis::of(config);
        analysis.writes.first_disjoint(&analysis.reads).is_none()
    }

    /// Measures the figures in a long run.
    fn measure(&self) -> Prices {
        let operations = self.long_run();
        let rounds: Vec<&[Operation]> =
            operations.chunks_exact(2).filter(|round| round[1].returned.is_some()).collect();

        let written = |round: &[Operation]| round[0].id;
        let has_seen = |round: &[Operation]| round[1].outcome.seen().iter().any(|seen| seen.write == written(round));
        let served = || rounds.iter().filter(|round| round.iter().all(|request| request.outcome.is_done()));
        let n_served = served().count();
        let n_stale = served().filter(|round| !has_seen(round)).count();

        Prices {
            write_wait: mean_wait(rounds.iter().map(|round| &round[0])),
            read_wait: mean_wait(rounds.iter().map(|round| &round[1])),
            staleness: self.staleness(|| (n_served > 0).then(|| n_stale as f64 / n_served as f64)),
            n_crashes: self.round().n_crashes_survived(self.config.w, self.config.replicas_per_read()),
        }
    }

    /// Returns the requests of a long run: a write, a read, a write and so on.
    fn long_run(&self) -> Vec<Operation> {
        let mut config = self.config.clone();
        config.scenario.steps = self.faults.iter().map(|fault| Step::once(Tick::ZERO, fault.clone())).collect();

        let coordinators = Coordinators::new(&[(Tick::ZERO, config.clone())]);
        let setup = Setup { n_events_max: MEASURED_EVENTS_MAX, ..config.live_setup(coordinators) };
        let phases = [config.phase(Tick::ZERO, coordinators)];
        let until = Tick(N_MEASURED_TIMEOUTS * config.timeout.max(Tick::from_millis(100)).0);
        play_timed(&setup, &phases, until, config.simulator_timing(coordinators), &mut |_| {}).trace.operations
    }
}

/// Returns the mean time that these requests took, or `None` if none succeeded.
fn mean_wait<'a>(requests: impl Iterator<Item = &'a Operation> + Clone) -> Option<Tick> {
    requests.clone().find(|request| request.outcome.is_done())?;
    let waits = requests.filter_map(|request| Some((request.returned? - request.invoked).0));
    Some(Tick(waits.clone().sum::<u64>() / waits.count() as u64))
}

/// Formats a share of stale reads. One that rounds to nothing must not read as a guarantee.
pub fn stale_percent(share: f64, decimals: u32) -> String {
    if share < 0.01 { "under 1\u{a0}%".to_owned() } else { percent(share, decimals) }
}

impl Prices {
    /// Returns the report's lines, as labels and values.
    pub fn lines(&self) -> [(&'static str, String); 3] {
        let in_ms = |wait: Tick| format!("{}\u{a0}ms", fixed(wait.0 as f64 / 1_000.0, 1));
        let wait = |wait: Option<Tick>| wait.map_or_else(|| "times out".to_owned(), in_ms);
        let share = match self.staleness {
            Staleness::Never => "never".to_owned(),
            Staleness::Share(share) => stale_percent(share, 1),
            Staleness::Possible => "possible, once requests succeed".to_owned(),
        };
        [
            ("Mean write wait", wait(self.write_wait)),
            ("Mean read wait", wait(self.read_wait)),
            ("Stale read share", share),
        ]
    }

    /// Returns the figures that have a value, by their JSON keys.
    pub fn numbers(&self) -> impl Iterator<Item = (&'static str, f64)> + use<> {
        let in_ms = |wait: Tick| wait.0 as f64 / 1_000.0;
        let share = match self.staleness {
            Staleness::Never => Some(0.0),
            Staleness::Share(share) => Some(share),
            Staleness::Possible => None,
        };
        let figures = [
            ("mean_write_wait_ms", self.write_wait.map(in_ms)),
            ("mean_read_wait_ms", self.read_wait.map(in_ms)),
            ("stale_read_share", share),
        ];
        figures.into_iter().filter_map(|(key, value)| Some((key, value?)))
    }
}

/// Returns the prices that a report gives: under the faults at the end of a live run, and without those of a scenario.
pub fn reported(config: &QuorumConfig) -> Option<Prices> {
    let situation = match config.scenario.live.until {
        Some(until) => Situation::at(config, until)?,
        None => Situation { faults: Vec::new(), ..Situation::at(config, Tick::ZERO)? },
    };
    Some(situation.prices())
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    fn situation(query: &str) -> Situation {
        Situation::at(&scene::parse(&format!("distance=5ms..45ms&{query}")), Tick::ZERO).expect("distances")
    }

    #[test]
    fn the_formula_agrees_with_a_long_run_of_the_simulator() {
        let faults =
            ["", "0 crash r0", "0 partition c0 | r2", "0 partition c1 | r2", "0 partition r1 > c0", "0 slow r1 30"];
        let sizes = [(3, 1, 1), (3, 2, 1), (3, 1, 2), (3, 3, 1), (4, 2, 2), (5, 2, 2), (5, 3, 2), (9, 2, 3), (9, 4, 1)];
        for ((n, w, r), fault) in sizes.into_iter().flat_map(|sizes| faults.map(|fault| (sizes, fault))) {
            let query = format!("n={n}&w={w}&r={r}&repair=async&do={fault}");
            let (formula, run) = (situation(&query).prices(), situation(&query).measure());

            assert_eq!(formula.read_wait, run.read_wait, "{query}");
            let waits = [formula.write_wait, run.write_wait].map(|wait| wait.map_or(0, |wait| wait.0));
            assert!(waits[0].abs_diff(waits[1]) <= waits[0] / 25, "{query}: {waits:?}");
            match (formula.staleness, run.staleness) {
                (Staleness::Share(one), Staleness::Share(other)) => {
                    assert!((one - other).abs() < 0.05, "{query}: {one} and {other}");
                }
                (one, other) => assert_eq!(one, other, "{query}"),
            }
        }
    }

    #[test]
    fn settings_without_a_formula_are_measured() {
        let plain = situation("w=2&r=2").prices();
        assert!(situation("w=2&r=2&repair=write-back").prices().read_wait > plain.read_wait);
        assert!(situation("w=2&r=2&loss=20").prices().write_wait > plain.write_wait);
        assert!(matches!(situation("w=2&r=2&hints=on&sloppy=on").prices().staleness, Staleness::Share(_)));
        assert_eq!(situation("votes=2 1 1&w=3&r=2").prices().staleness, Staleness::Never);
    }
}
