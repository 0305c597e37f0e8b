//! Runs and checks a Raft configuration, and computes its election statistics.

pub mod breakage;
pub mod challenge;
pub mod elections;
pub mod finite;
mod goals;
pub mod history;
mod live;
pub mod log_analysis;
pub mod narration;
mod timeouts;
mod why;

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_model::analysis::checks::{Property, one_leader};
use faultline_model::analysis::counterexample::{DeepSearch, Scope, SearchSpec};
use faultline_model::analysis::leadership::{leadership_intervals, without_able_leader};
use faultline_model::protocols::raft::Raft;
use faultline_model::units::tick::Tick;

use super::settings::RaftConfig;

/// Election statistics of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ElectionStats {
    /// Number of elections won.
    pub n_won: usize,
    /// Time with no leader that could reach a quorum.
    pub without_leader: Tick,
    /// Number of acknowledged writes that were lost.
    pub n_lost: usize,
}

/// Builds the counterexample search for a property under these settings.
pub fn search_spec(config: &RaftConfig, property: Property) -> SearchSpec<Raft> {
    let spec = SearchSpec::new(config.protocol_without_logs(), config.setup(), config.servers, property);
    // Between two steps of the deep search, leaders send one heartbeat and no election timer fires.
    let heartbeat = config.heartbeat.min(Tick(config.election_timeout.0 - 1));
    let scope = Scope { special: 1, can_stand: true, ..spec.scope };
    SearchSpec { scope, deep_search: Some(DeepSearch::new(heartbeat)), ..spec }
}

/// Simulates the configuration and checks its guarantees, including the absence of a split brain.
pub fn experiment(config: &RaftConfig) -> Experiment {
    let experiment = Experiment::simulate(&config.protocol(), &config.setup(), config.servers);
    check(&experiment);
    experiment
}

fn check(experiment: &Experiment) {
    experiment.verdicts_with(|| vec![one_leader::check(&*experiment.recording)]);
}

impl ElectionStats {
    pub fn new(config: &RaftConfig, experiment: &Experiment) -> ElectionStats {
        let recording = &*experiment.recording;
        let lost = experiment.verdict(Property::NoAckedWriteLost);
        ElectionStats {
            n_won: leadership_intervals(recording).len().saturating_sub(1),
            without_leader: without_able_leader(recording, config.protocol().quorum_size() as u8, recording.end()),
            n_lost: lost.map_or(0, |verdict| verdict.violations.len()),
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::counterexample::violated_properties;

    use super::*;

    #[test]
    fn counterexamples_reproduce_in_the_lab() {
        assert!(
            !violated_properties::<RaftConfig, _>("", search_spec, experiment).contains(&Property::NoAckedWriteLost)
        );
        for query in ["first=off", "majority=off"] {
            let all = violated_properties::<RaftConfig, _>(query, search_spec, experiment);
            assert!(all.contains(&Property::NoAckedWriteLost), "{query}: {all:?}");
        }
    }

    #[test]
    fn the_figure_8_counterexample_reproduces_in_the_lab() {
        // The model's tests find this scenario by deep search, which is too slow for an unoptimised build.
        let steps = "69 partition r0 | r1 r2;120 write c0 r0 x=1;172 stand r1;249 heal;300 partition r1 | r0 r2;\
                     351 stand r0;445 crash r0;496 write c1 r1 x=2;548 heal";
        let loses_write = |rules: &str| {
            let config = RaftConfig::from_query(&format!("{rules}do={steps}")).0;
            experiment(&config).violates(Property::NoAckedWriteLost)
        };
        assert!(loses_write("own=off&") && !loses_write(""));
    }
}
