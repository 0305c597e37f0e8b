//! Evaluates a configuration: the simulated cluster, the closed forms and the Monte Carlo samples.

pub mod analysis;
mod awaited;
pub mod catch_up;
pub mod challenge;
pub mod coordinators;
pub mod finite;
pub mod goals;
mod hops;
pub mod latency;
mod live;
mod live_setup;
mod live_words;
pub mod load;
pub mod numbers;
pub mod prices;
mod remedies;
pub mod report;
pub mod rounds;
mod surprises;
mod why;

use std::cell::RefCell;

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::SearchSpec;
use faultline_model::protocols::leaderless::staleness::within_k;
use faultline_model::protocols::leaderless::wars::{Evaluated, Samples};
use faultline_model::protocols::leaderless::{Conflicts, Leaderless};
use faultline_model::protocols::quorum_system::formulas::{availability, availability_by_size, sampled_availability};
use faultline_model::protocols::quorum_system::{Family, first};
use faultline_model::reliability::block_diagram::Spec;
use faultline_model::statistics::confidence::Proportion;
use faultline_model::statistics::probability::Probability;

use self::analysis::Analysis;
use super::settings::QuorumConfig;

/// The values of k for which k-staleness is shown.
pub const K_VALUES: [u8; 5] = [1, 2, 3, 5, 10];
/// Number of samples for the sampled availability.
pub const N_AVAILABILITY_SAMPLES: u32 = 20_000;
/// Number of WARS trials.
pub const N_TRIALS: u32 = 100_000;

/// The 99th percentile, as the sampled latencies take it.
pub const P99_PER_MILLE: u16 = 990;

/// The closed-form results for the quorums.
#[derive(Debug, Clone, PartialEq)]
pub struct ClosedForm {
    /// Number of crashes that reads and writes survive.
    pub crashes: (u8, u8),
    /// Availability of reads and of writes.
    pub availability: (Probability, Probability),
}

impl ClosedForm {
    pub fn new(config: &QuorumConfig) -> ClosedForm {
        let Analysis { completed_reads: reads, writes, .. } = &*Analysis::of(config);
        let available = |family: &Family, size| {
            if config.counts_replicas() {
                availability(config.n, size, node_availability(config))
            } else {
                availability_by_size(&family.counts_by_size(), node_availability(config))
            }
        };
        ClosedForm {
            crashes: (reads.n_crashes_survived(), writes.n_crashes_survived()),
            availability: (available(reads, config.replicas_per_read()), available(writes, config.w)),
        }
    }
}

/// Returns the probability of reading one of the last k versions, for each of [`K_VALUES`].
pub fn within_versions(config: &QuorumConfig) -> [Probability; K_VALUES.len()] {
    K_VALUES.map(|k| within_k(config.n, config.r, config.w, k))
}

/// Returns the availability of one replica.
pub fn node_availability(config: &QuorumConfig) -> Probability {
    Spec::percent(config.node).map_or(Probability::UP, |spec| Probability::from_spec(&spec))
}

/// Returns the sampled availability of reads and of writes.
pub fn availability_samples(config: &QuorumConfig) -> (Proportion, Proportion) {
    let sample =
        |k| sampled_availability(config.n, k, node_availability(config), N_AVAILABILITY_SAMPLES, config.scenario.seed);
    (sample(config.replicas_per_read()), sample(config.w))
}

/// Simulates the cluster.
pub fn experiment(config: &QuorumConfig) -> Experiment {
    let merges = config.conflicts == Conflicts::Merge;
    Experiment::simulate(&config.protocol(), &config.setup(), config.n).with_merging(merges)
}

/// Returns the counterexample search for a property under these settings.
pub fn search_spec(config: &QuorumConfig, property: Property) -> SearchSpec<Leaderless> {
    let mut spec = SearchSpec::new(config.protocol(), config.setup(), config.n, property);
    if !config.counts_replicas() || config.has_own_latencies() {
        // Votes, sets and latencies tell the replicas apart, so one cannot stand for the others.
        spec.scope.special = first(config.n_replicas());
    }
    spec
}

thread_local! {
    /// The samples for the latest latency distribution and seed. Changing N, R or W reuses them.
    static SAMPLES: RefCell<Option<Samples>> = const { RefCell::new(None) };
}

/// Samples more trials, and returns whether all are done. `budget_draws` counts random numbers; tens of thousands take
/// a few milliseconds.
pub fn sample_more(config: &QuorumConfig, budget_draws: u32) -> bool {
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).grow(config.n, N_TRIALS, budget_draws))
}

/// Evaluates the trials sampled so far for this N, R and W, or returns `None` if there are none. The trials
/// say nothing about votes, sets or round trips.
pub fn sampled(config: &QuorumConfig) -> Option<Evaluated> {
    if !config.is_sampled() {
        return None;
    }
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).evaluate(config.n, config.r, config.w))
}

/// Returns whether all trials for this N have been sampled.
pub fn is_fully_sampled(config: &QuorumConfig) -> bool {
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).n_trials(config.n) >= N_TRIALS)
}

/// Returns the share of reads that are consistent immediately after a write, for a reader in a random data centre.
/// `None` if the latency model has no data centres.
pub fn consistent_anywhere(config: &QuorumConfig, same: &Evaluated) -> Option<f64> {
    let sizes = (config.n, config.r, config.w);
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).consistent_anywhere(same, sizes, 0.0))
}

/// Evaluates the trials, or returns `None` until all have been sampled.
pub fn sampled_if_complete(config: &QuorumConfig) -> Option<Evaluated> {
    is_fully_sampled(config).then(|| sampled(config)).flatten()
}

fn samples_of<'a>(samples: &'a mut Option<Samples>, config: &QuorumConfig) -> &'a mut Samples {
    let is_other = samples.as_ref().is_some_and(|samples| !samples.matches(config.latency, config.scenario.seed));
    if is_other {
        *samples = None;
    }
    samples.get_or_insert_with(|| Samples::new(config.latency, config.scenario.seed))
}

#[cfg(test)]
mod tests {
    use faultline_lab_tests::counterexample::{check_shortest_run_cards, violated_properties};

    use super::*;

    #[test]
    fn reads_survive_exactly_the_stated_crashes_with_and_without_write_back() {
        for repair in ["off", "write-back"] {
            for (r, w, n_down) in (0..27).map(|nth| (nth / 9 + 1, nth / 3 % 3 + 1, nth % 3)) {
                let crashes = ["", "20 crash r2;", "20 crash r2;20 crash r1;"][usize::from(n_down)];
                let query =
                    format!("lat=2ms&r={r}&w={w}&repair={repair}&do=0 write c0 r0 x=1;{crashes}21 read c1 r0 x");
                let config: QuorumConfig = faultline_lab_kit::page_state::scene::parse(&query);
                let is_read = experiment(&config).recording.operations()[1].outcome.is_done();
                assert_eq!(is_read, n_down <= ClosedForm::new(&config).crashes.0, "{query}");
            }
        }
    }

    #[test]
    fn shortest_run_cards_match_the_search() {
        let cards = [("least-stale-read", Property::NoStaleRead), ("least-two-copies", Property::Linearizable)];
        check_shortest_run_cards::<QuorumConfig, _>(&cards, search_spec);
    }

    #[test]
    fn counterexamples_violate_their_property_on_replay() {
        let all = violated_properties::<QuorumConfig, _>("r=1&w=1", search_spec, experiment);
        assert_eq!(
            all,
            [
                Property::NoAckedWriteLost,
                Property::NoStaleRead,
                Property::ReadYourWrites,
                Property::Linearizable,
                Property::Converged,
            ]
        );
        for query in ["", "n=5&r=2&w=2", "spares=1&hints=on", "repair=async&conflicts=siblings&lat=exp 5ms&loss=5"] {
            assert!(!violated_properties::<QuorumConfig, _>(query, search_spec, experiment).is_empty(), "{query}");
        }
    }
}
