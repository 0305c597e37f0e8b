//! Runs the single-leader cluster, measures the cost of its failovers and reruns the scenario under other settings.

use faultline_model::checks::{Past, Property, consistent_prefix, one_leader};
use faultline_model::counterexample::{Question, Scope};
use faultline_model::history::Operation;
use faultline_model::leadership::{Reign, reigns, without_able_leader};
use faultline_model::maths::latency::Latency;
use faultline_model::protocols::single_leader::{Failover, SingleLeader};
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;

use super::settings::LeaderConfig;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::client_stats::Latencies;

/// Start-up time of a cold standby in the comparison.
const COLD: Tick = Tick(60_000);

/// A variation of the settings under which the scenario is rerun.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Variant {
    AsSet,
    Hot,
    Cold,
    Asynchronous,
    /// Semi-synchronous: one follower must acknowledge each write.
    OneFollower,
    NoFailover,
}

/// Availability, durability and latency metrics of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cost {
    /// Time during which no leader could reach enough followers to acknowledge a write, up to the end of the user's own
    /// run.
    pub without_leader: Tick,
    /// Number of times that another replica became leader.
    pub n_failovers: usize,
    /// Number of writes whose outcome is unknown to their client.
    pub n_writes_unanswered: usize,
    /// Number of acknowledged writes that were lost.
    pub n_writes_lost: usize,
    pub writes: Option<Latencies>,
    pub reads: Option<Latencies>,
}

impl Variant {
    pub const ALL: [Variant; 6] =
        [Variant::AsSet, Variant::Hot, Variant::Cold, Variant::Asynchronous, Variant::OneFollower, Variant::NoFailover];

    /// Returns the configuration with this variation applied.
    fn of(self, config: &LeaderConfig) -> LeaderConfig {
        let mut config = config.clone();
        match self {
            Variant::Hot | Variant::Cold => {
                let startup = if self == Variant::Cold { COLD.max(config.failover.startup) } else { Tick::ZERO };
                config.failover = Failover { startup, ..config.failover };
                config.has_failover = true;
            }
            Variant::Asynchronous => config.acks = 0,
            Variant::OneFollower => config.acks = 1,
            Variant::NoFailover => config.has_failover = false,
            Variant::AsSet => {}
        }
        config
    }
}

/// Returns the specification of a search for a counterexample to `property`.
pub fn question(config: &LeaderConfig, property: Property) -> Question<SingleLeader> {
    let question = Question::new(config.protocol(), config.setup(), config.followers + 1, property);
    Question { scope: Scope { special: 1, ..question.scope }, ..question }
}

/// Runs the cluster and checks its properties.
pub fn experiment(config: &LeaderConfig) -> Experiment {
    let experiment = unjudged(config);
    judge(&experiment);
    experiment
}

/// Runs the cluster without checking its properties yet.
pub fn unjudged(config: &LeaderConfig) -> Experiment {
    Experiment::of(&config.protocol(), &config.setup(), config.followers + 1)
}

/// Checks a run, including the properties specific to leaders: one leader at a time, and consistent prefix reads.
pub fn judge(experiment: &Experiment) {
    let recording = &*experiment.recording;
    experiment.judged_also(|| {
        vec![one_leader::judge(recording), consistent_prefix::judge(&Past::of(recording.operations()))]
    });
}

/// Returns the cost under each variation. `current` is the run of the user's own settings.
pub fn compared(config: &LeaderConfig, own: &Experiment) -> Vec<(Variant, Cost)> {
    let until = own.recording.end();
    let cost = |variant: Variant| {
        let config = variant.of(config);
        match variant {
            Variant::AsSet => (variant, Cost::of(&config, own, until)),
            _ => (variant, Cost::of(&config, &experiment(&config), until)),
        }
    };
    Variant::ALL.into_iter().map(cost).collect()
}

impl Cost {
    /// Measures a run, counting the time without a leader up to `until`.
    pub fn of(config: &LeaderConfig, experiment: &Experiment, until: Tick) -> Cost {
        let recording = &*experiment.recording;
        let of = |is_write| {
            let those = recording.operations().iter().filter(|operation| operation.action.is_write() == is_write);
            those.cloned().collect::<Vec<Operation>>()
        };
        let writes = of(true);
        let lost = experiment.verdict(Property::NoAckedWriteLost);
        Cost {
            without_leader: without_able_leader(recording, config.acks + 1, until),
            n_failovers: n_failovers(&reigns(recording)),
            n_writes_unanswered: writes.iter().filter(|write| write.returned.is_some() && !is_answered(write)).count(),
            n_writes_lost: lost.map_or(0, |verdict| verdict.violations.len()),
            writes: Latencies::of(&writes),
            reads: Latencies::of(&of(false)),
        }
    }
}

fn is_answered(operation: &Operation) -> bool {
    operation.outcome.is_answer()
}

/// Counts how often a replica took over leadership from another.
fn n_failovers(reigns: &[Reign]) -> usize {
    let terms = reigns.iter().filter(|reign| reign.term > 1);
    // A leader that restarts resumes its old term, which is not a failover.
    let is_first = |reign: &&Reign| {
        let is_same = |other: &&Reign| (other.term, other.replica) == (reign.term, reign.replica);
        reigns.iter().find(is_same).is_some_and(|first| first.from == reign.from)
    };
    terms.filter(is_first).count()
}

/// Counts the scenario's crashes that hit the current leader.
pub fn n_leader_crashes(recording: &dyn Recording) -> usize {
    let crashes = recording.steps().iter().filter_map(|step| match step.deed {
        Action::Crash(replica) => Some((replica, step.at)),
        _ => None,
    });
    let reigns = reigns(recording);
    let ended = |(replica, at): &(u8, Tick)| {
        reigns.iter().any(|reign| reign.replica == *replica && reign.from <= *at && reign.to == Some(*at))
    };
    crashes.filter(ended).count()
}

/// Returns the closed-form latency of an undelayed write: the client's round trip, the leader's service time and the
/// round trip to the synchronous followers. Returns `None` unless latency is constant.
pub fn exact_write(config: &LeaderConfig) -> Option<Tick> {
    let client = 2 * config.setup().network.client_delay.0;
    match config.latency {
        Latency::Constant(way) => {
            let round = if config.acks > 0 { 2 * way.0 } else { 0 };
            Some(Tick(client + config.service.0 + round))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_cards_call_the_least_is_what_the_search_finds() {
        use crate::lab_kit::sim::counterexample::testing::least;
        least::<LeaderConfig, _>(&[("least-lost-write", Property::NoAckedWriteLost)], question);
    }

    #[test]
    fn what_is_found_breaks_the_promise_in_the_lab() {
        use crate::lab_kit::sim::counterexample::testing::broken;
        for query in ["", "acks=1", "followers=1&failover=off", "fencing=off&majority=off", "reads=leader"] {
            let all = broken::<LeaderConfig, _>(query, question, experiment);
            assert!(!all.is_empty(), "{query}");
        }
    }

    fn reign(replica: u8, term: u16, from: u64, to: Option<u64>) -> Reign {
        Reign { replica, term, from: Tick(from), to: to.map(Tick) }
    }

    #[test]
    fn a_failover_is_a_new_term_and_no_restart() {
        let check = |reigns: &[Reign], n: usize| assert_eq!(n_failovers(reigns), n, "{reigns:?}");
        check(&[], 0);
        check(&[reign(0, 1, 0, Some(30))], 0);
        check(&[reign(0, 1, 0, Some(30)), reign(1, 2, 45, None)], 1);
        check(&[reign(0, 1, 0, Some(60)), reign(1, 2, 45, None)], 1);
        check(&[reign(0, 1, 0, Some(30)), reign(1, 2, 40, Some(50)), reign(1, 2, 60, None)], 1);
    }

    #[test]
    fn a_write_takes_what_the_closed_form_says() {
        use crate::lab_kit::setting::Config;
        for (query, us) in [("", 2_000), ("acks=1", 6_000), ("acks=2&lat=7ms", 16_000), ("service=5ms", 7_000)] {
            let query = format!("{query}&failover=off&do=0 write c0 r0 x=1");
            let config = LeaderConfig::from_query(&query).0;
            let cost = Cost::of(&config, &experiment(&config), Tick(100_000));
            assert_eq!(exact_write(&config), Some(Tick(us)), "{query}");
            assert_eq!(cost.writes.map(|writes| writes.slowest), Some(Tick(us)), "{query}");
        }
    }
}
