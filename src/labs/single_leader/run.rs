//! The run of a configuration, what its failovers cost, and the same steps under other settings.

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

/// How long a cold standby takes to start where the page compares.
const COLD: Tick = Tick(60_000);

/// A setting that the same steps are run under.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Variant {
    AsSet,
    Hot,
    Cold,
    Asynchronous,
    /// One follower must hold a write.
    OneFollower,
    NoFailover,
}

/// What a run cost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cost {
    /// How long nobody led who reached the followers that must confirm a write, up to the end of the page's own run.
    pub without_leader: Tick,
    /// How often another replica took over.
    pub n_failovers: usize,
    /// Writes whose clients do not know whether they took effect.
    pub n_writes_unanswered: usize,
    /// Writes that were acknowledged and are gone.
    pub n_writes_lost: usize,
    pub writes: Option<Latencies>,
    pub reads: Option<Latencies>,
}

impl Variant {
    pub const ALL: [Variant; 6] =
        [Variant::AsSet, Variant::Hot, Variant::Cold, Variant::Asynchronous, Variant::OneFollower, Variant::NoFailover];

    /// The same steps under this setting.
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

/// How a promise can be broken under these settings.
pub fn question(config: &LeaderConfig, property: Property) -> Question<SingleLeader> {
    let question = Question::new(config.protocol(), config.setup(), config.followers + 1, property);
    Question { scope: Scope { special: 1, ..question.scope }, ..question }
}

/// Runs the cluster.
pub fn experiment(config: &LeaderConfig) -> Experiment {
    let experiment = unjudged(config);
    judge(&experiment);
    experiment
}

/// The same, to be judged later.
pub fn unjudged(config: &LeaderConfig) -> Experiment {
    Experiment::of(&config.protocol(), &config.setup(), config.followers + 1)
}

/// Judges a run, also by what only leaders can break.
pub fn judge(experiment: &Experiment) {
    let recording = &*experiment.recording;
    experiment.judged_also(|| {
        vec![one_leader::judge(recording), consistent_prefix::judge(&Past::of(recording.operations()))]
    });
}

/// What each setting costs; `own` is the page's run.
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
    /// What a run cost, up to a time.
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

/// How often a replica has taken over from another one.
fn n_failovers(reigns: &[Reign]) -> usize {
    let terms = reigns.iter().filter(|reign| reign.term > 1);
    // One that restarts leads on in its old term.
    let is_first = |reign: &&Reign| {
        let is_same = |other: &&Reign| (other.term, other.replica) == (reign.term, reign.replica);
        reigns.iter().find(is_same).is_some_and(|first| first.from == reign.from)
    };
    terms.filter(is_first).count()
}

/// How often the steps crash a replica that leads.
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

/// How long a write takes that nothing delays, if all messages take the same time: to the leader, its service, to the
/// followers that must hold it and back. Nothing where times differ.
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
