//! Runs and checks a Raft configuration, and computes its election statistics.

use faultline_model::checks::{Property, one_leader};
use faultline_model::counterexample::{Long, Question, Scope};
use faultline_model::leadership::{reigns, without_able_leader};
use faultline_model::protocols::raft::Raft;
use faultline_model::tick::Tick;

use super::settings::RaftConfig;
use crate::lab_kit::sim::Experiment;

/// Election statistics of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Elections {
    /// Number of elections won.
    pub n_won: usize,
    /// Time with no leader that could reach a quorum.
    pub without_leader: Tick,
    /// Number of acknowledged writes that were lost.
    pub n_lost: usize,
}

/// Builds the counterexample search for a property under these settings.
pub fn question(config: &RaftConfig, property: Property) -> Question<Raft> {
    let question = Question::new(config.protocol(), config.setup(), config.servers, property);
    // Between two steps of the deep search, leaders send one heartbeat and no election timer fires.
    let beat = config.heartbeat.min(Tick(config.wait.0 - 1));
    let scope = Scope { special: 1, can_stand: true, ..question.scope };
    Question { scope, long: Some(Long::new(beat)), ..question }
}

/// Simulates the configuration and checks its guarantees.
pub fn experiment(config: &RaftConfig) -> Experiment {
    let experiment = unjudged(config);
    judge(&experiment);
    experiment
}

/// Simulates the configuration without checking it.
pub fn unjudged(config: &RaftConfig) -> Experiment {
    Experiment::of(&config.protocol(), &config.setup(), config.servers)
}

/// Checks a run's guarantees, including the split-brain check.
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
        // The model's tests find this scenario by deep search, which is too slow for an unoptimised build.
        let steps = "69 partition r0 | r1 r2;120 write c0 r0 x=1;172 stand r1;249 heal;300 partition r1 | r0 r2;\
                     351 stand r0;445 crash r0;496 write c1 r1 x=2;548 heal";
        let breaks = |rules: &str| {
            let config = RaftConfig::from_query(&format!("{rules}do={steps}")).0;
            experiment(&config).breaks(Property::NoAckedWriteLost)
        };
        assert!(breaks("own=off&") && !breaks(""));
    }
}
