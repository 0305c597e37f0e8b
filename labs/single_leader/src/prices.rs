//! What the choices of a live run gain and cost, measured in short runs of their own.

use faultline_lab_kit::cluster::{ClientResult, ClusterLab, OpStatus, RunViewModel};
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;

use super::settings::LeaderConfig;

/// The length of the run without faults.
const CALM_LENGTH: Tick = Tick::from_millis(216);
/// When the leader crashes in each of the other runs: at four moments of the second round.
const CRASHES_MS: [u64; 4] = [40, 49, 58, 67];
/// How long a run goes on after a failover should have begun.
const RECOVERY: Tick = Tick::from_millis(100);
/// The longest wait for a failover that is simulated.
const DETECTION_MAX: Tick = Tick::from_millis(400);

/// What a crash of the leader does, the mildest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CrashOutcome {
    NothingLost,
    /// No write succeeds in the rest of the run.
    WritesStop,
    WriteLost,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Prices {
    /// The latency of Ana's last write, or `None` if it failed.
    pub write_wait: Option<Tick>,
    /// The worst outcome of the crashes that were tried.
    pub crash: CrashOutcome,
    pub n_reads: usize,
    pub n_stale_reads: usize,
    pub n_leader_reads: usize,
}

impl Prices {
    pub fn measure(config: &LeaderConfig) -> Prices {
        let calm = simulate(config, Vec::new(), CALM_LENGTH);
        let last_write = calm.results.iter().rfind(|result| !result.is_read);
        let write_wait = last_write.filter(|write| is_saved_write(write)).map(|write| write.returned - write.invoked);

        let reads: Vec<&ClientResult> = calm.results.iter().filter(|result| result.is_read).collect();
        let n_stale_reads = reads.iter().filter(|read| read.status == OpStatus::Anomaly).count();
        let panel = &calm.panels[0];
        let asks_leader =
            |read: &ClientResult| panel.server_asked_by(1, read.invoked) == panel.running_leader(read.invoked);
        let n_leader_reads = reads.iter().filter(|read| asks_leader(read)).count();

        let outcomes = CRASHES_MS.map(|millis| crash_outcome(config, Tick::from_millis(millis)));
        let crash = outcomes.into_iter().fold(CrashOutcome::NothingLost, CrashOutcome::max);
        Prices { write_wait, crash, n_reads: reads.len(), n_stale_reads, n_leader_reads }
    }
}

fn crash_outcome(config: &LeaderConfig, at: Tick) -> CrashOutcome {
    let failover = config.failover;
    let detection = (failover.ping + failover.timeout + failover.startup).min(DETECTION_MAX);
    let model = simulate(config, vec![Step::once(at, Action::Crash(0))], at + detection + RECOVERY);

    if model.results.iter().any(|result| result.lost_at.is_some()) {
        CrashOutcome::WriteLost
    } else if model.results.iter().any(|result| is_saved_write(result) && result.invoked > at) {
        CrashOutcome::NothingLost
    } else {
        CrashOutcome::WritesStop
    }
}

fn simulate(config: &LeaderConfig, steps: Vec<Step>, until: Tick) -> RunViewModel {
    let mut config = config.clone();
    config.scenario.steps = steps;
    LeaderConfig::simulate(&[(Tick::ZERO, config)], until)
}

pub fn is_saved_write(result: &ClientResult) -> bool {
    !result.is_read && result.status == OpStatus::Ok
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_platform::content::exercises;

    use super::*;

    fn prices(more: &str) -> Prices {
        let play = &exercises("single_leader").play.scene.query;
        let query = play.replace("reader=leader", more);
        Prices::measure(&scene::parse(&query))
    }

    #[test]
    fn a_synchronous_follower_trades_a_round_trip_for_the_lost_write() {
        let figures =
            [0, 1, 2].map(|acks| prices(&format!("reader=leader&acks={acks}"))).map(|it| (it.write_wait, it.crash));
        let wait = |millis| Some(Tick::from_millis(millis));
        let expected = [
            (wait(12), CrashOutcome::WriteLost),
            (wait(20), CrashOutcome::NothingLost),
            (wait(20), CrashOutcome::WritesStop),
        ];
        assert_eq!(figures, expected);
    }

    #[test]
    fn follower_reads_relieve_the_leader_and_are_stale() {
        let figures = ["leader", "turn", "follower"].map(|reader| prices(&format!("reader={reader}")));
        let figures = figures.map(|it| [it.n_reads, it.n_leader_reads, it.n_stale_reads]);
        assert_eq!(figures, [[6, 6, 0], [6, 2, 4], [6, 0, 6]]);
    }

    #[test]
    fn ben_keeps_reading_while_ana_waits_for_a_crashed_follower() {
        let config: LeaderConfig = scene::parse(&exercises("single_leader").play.scene.query);
        let crash = vec![Step::once(Tick::ZERO, Action::Crash(1))];
        let model = simulate(&LeaderConfig { acks: 2, ..config }, crash, CALM_LENGTH);
        assert!(model.results.iter().all(|result| result.is_read == (result.status == OpStatus::Ok)));
        assert!(model.results[1].invoked < model.results[0].returned);
    }
}
