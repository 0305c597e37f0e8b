//! The run of a configuration, and how long it was without a leader that could work.

use faultline_model::checks::{Property, one_leader};
use faultline_model::counterexample::{Long, Question, Scope};
use faultline_model::leadership::{reigns, without_able_leader};
use faultline_model::protocols::raft::Raft;
use faultline_model::tick::Tick;

use super::settings::RaftConfig;
use crate::lab_kit::sim::Experiment;

/// What elections did in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Elections {
    /// How many were won.
    pub n_won: usize,
    /// How long nobody led who reached enough servers to commit anything.
    pub without_leader: Tick,
    /// Writes that were confirmed and are gone.
    pub n_lost: usize,
}

/// How a promise can be broken under these settings.
pub fn question(config: &RaftConfig, property: Property) -> Question<Raft> {
    let question = Question::new(config.protocol(), config.setup(), config.servers, property);
    // Between two steps of a long run leaders say once that they lead, and nobody stands by itself.
    let beat = config.heartbeat.min(Tick(config.wait.0 - 1));
    let scope = Scope { special: 1, can_stand: true, ..question.scope };
    Question { scope, long: Some(Long::new(beat)), ..question }
}

/// Runs the cluster.
pub fn experiment(config: &RaftConfig) -> Experiment {
    let experiment = unjudged(config);
    judge(&experiment);
    experiment
}

/// The same, to be judged later.
pub fn unjudged(config: &RaftConfig) -> Experiment {
    Experiment::of(&config.protocol(), &config.setup(), config.servers)
}

/// Judges a run, also by what only leaders can break.
pub fn judge(experiment: &Experiment) {
    experiment.judged_also(|| vec![one_leader::judge(&*experiment.recording)]);
}

impl Elections {
    pub fn of(config: &RaftConfig, experiment: &Experiment) -> Elections {
        let recording = &*experiment.recording;
        let lost = experiment.verdict(Property::NoAckedWriteLost);
        Elections {
            n_won: reigns(recording).len().saturating_sub(1),
            without_leader: without_able_leader(recording, config.protocol().n_needed() as u8, recording.end()),
            n_lost: lost.map_or(0, |verdict| verdict.violations.len()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::lab_kit::sim::counterexample::testing::broken;

    #[test]
    fn what_is_found_breaks_the_promise_in_the_lab() {
        assert!(!broken::<RaftConfig, _>("", question, experiment).contains(&Property::NoAckedWriteLost));
        for query in ["first=off", "majority=off"] {
            let all = broken::<RaftConfig, _>(query, question, experiment);
            assert!(all.contains(&Property::NoAckedWriteLost), "{query}: {all:?}");
        }
    }

    #[test]
    fn a_long_run_that_is_found_breaks_the_promise_in_the_lab() {
        // The model's tests find it for these settings, in a time that only optimised code takes.
        let steps = "69 partition r0 | r1 r2;120 write c0 r0 x=1;172 stand r1;249 heal;300 partition r1 | r0 r2;\
                     351 stand r0;445 crash r0;496 write c1 r1 x=2;548 heal";
        let breaks = |rules: &str| {
            let config = RaftConfig::from_query(&format!("{rules}do={steps}")).0;
            experiment(&config).breaks(Property::NoAckedWriteLost)
        };
        assert!(breaks("own=off&") && !breaks(""));
    }
}
