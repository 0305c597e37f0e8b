//! The anomalies that Play names, and those at which it pauses.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind};
use faultline_model::units::tick::Tick;

/// An anomaly that Play names until the next move or notice.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Notice {
    pub system: usize,
    pub anomaly: Anomaly,
    /// Whether it is the run's first notice of its kind.
    pub pauses: bool,
}

/// Returns the gravity of an anomaly, the gravest first. Failed reads and writes share theirs.
pub fn rank(anomaly: &Anomaly) -> AnomalyKind {
    anomaly.kind.min(AnomalyKind::FailedWrite)
}

/// Returns a run's notices in time order. After a notice, only a graver anomaly gets one until the next move.
///
/// `systems` has each system's anomalies, and `moves` the times of the user's moves. All are in time order.
pub fn notices(systems: &[&[Anomaly]], moves: &[Tick]) -> Vec<Notice> {
    let mut all: Vec<(usize, &Anomaly)> = Vec::new();
    for (system, anomalies) in systems.iter().enumerate() {
        for anomaly in *anomalies {
            let place = all.partition_point(|(_, other)| (other.at, rank(other)) <= (anomaly.at, rank(anomaly)));
            all.insert(place, (system, anomaly));
        }
    }
    let mut notices: Vec<Notice> = Vec::new();
    for (system, anomaly) in all {
        let standing = current(&notices, moves, anomaly.at);
        if standing.is_none_or(|notice| rank(anomaly) < rank(&notice.anomaly)) {
            let pauses = notices.iter().all(|notice| rank(&notice.anomaly) != rank(anomaly));
            notices.push(Notice { system, anomaly: *anomaly, pauses });
        }
    }
    notices
}

/// Returns the notice that stands at `now`.
pub fn current(notices: &[Notice], moves: &[Tick], now: Tick) -> Option<Notice> {
    let latest = notices.iter().rfind(|notice| notice.anomaly.at <= now)?;
    let has_moved = moves.iter().any(|at| latest.anomaly.at < *at && *at <= now);
    (!has_moved).then_some(*latest)
}

/// Returns the notice of the latest failure by `now`, if `notice` is about a failure, and otherwise `notice` itself.
///
/// Failures follow each other with different clients and causes, and the caption is about the latest.
pub fn latest_failure(notice: Notice, systems: &[&[Anomaly]], now: Tick) -> Notice {
    let is_later_failure = |it: &&Anomaly| it.kind.is_failure() && notice.anomaly.at < it.at && it.at <= now;
    match systems[notice.system].iter().rfind(is_later_failure) {
        Some(anomaly) if notice.anomaly.kind.is_failure() => Notice { anomaly: *anomaly, pauses: false, ..notice },
        _ => notice,
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::analysis::explain::RunFacts;
    use faultline_model::protocols::leaderless::Leaderless;
    use faultline_model::sim::world::Setup;

    use super::*;

    /// Has a failed read at about 51 ms, stale reads at 102 and 152 ms, and another failed read at 231 ms.
    const STEPS: &str = "0 partition c2 | r0; 0 partition r0 | r2; 1 read c2 r0 x; 60 write c0 r0 x=1; \
                         100 read c1 r2 x; 150 read c1 r2 x; 181 read c2 r0 x";

    fn noticed(moves_ms: &[u64]) -> Vec<(AnomalyKind, bool)> {
        let cluster = Leaderless::new(3, 1, 1);
        let setup = Setup { client_timeout: Tick(50_000), ..Setup::from_steps(&cluster, STEPS).unwrap() };
        let facts = RunFacts::from_scenario(&cluster, &setup);
        let moves: Vec<Tick> = moves_ms.iter().map(|ms| Tick(ms * 1_000)).collect();
        notices(&[facts.anomalies()], &moves).iter().map(|notice| (notice.anomaly.kind, notice.pauses)).collect()
    }

    #[test]
    fn without_a_move_only_a_graver_anomaly_is_named() {
        assert_eq!(noticed(&[]), [(AnomalyKind::FailedRead, true), (AnomalyKind::StaleRead, true)]);
    }

    #[test]
    fn the_notice_of_a_failure_follows_the_latest_one() {
        let cluster = Leaderless::new(3, 1, 1);
        let setup = Setup::from_steps(&cluster, "0 crash r0; 1 write c0 r0 x=1; 50 read c1 r0 x").unwrap();
        let facts = RunFacts::from_scenario(&cluster, &setup);
        let systems = [facts.anomalies()];
        let [first] = notices(&systems, &[])[..] else { panic!("one notice") };

        assert_eq!(latest_failure(first, &systems, first.anomaly.at), first);
        assert_eq!(latest_failure(first, &systems, Tick::HOUR).anomaly.kind, AnomalyKind::FailedRead);
    }

    #[test]
    fn after_a_move_a_known_kind_is_named_again_but_does_not_pause() {
        let later = [(AnomalyKind::StaleRead, false), (AnomalyKind::FailedRead, false)];
        assert_eq!(noticed(&[120, 200])[2..], later);
    }
}
