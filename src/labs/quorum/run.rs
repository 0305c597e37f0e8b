//! Evaluates a configuration: the simulated cluster, the closed forms and the Monte Carlo samples.

use std::cell::RefCell;

use faultline_model::block_diagram::Spec;
use faultline_model::checks::Property;
use faultline_model::counterexample::Question;
use faultline_model::maths::confidence::Share;
use faultline_model::maths::probability::Chance;
use faultline_model::maths::quorum::{availability, min_overlap, n_crashes_survived, sampled_availability};
use faultline_model::maths::staleness::within_k;
use faultline_model::maths::wars::{Evaluated, Samples};
use faultline_model::protocols::leaderless::{Conflicts, Leaderless};

use super::settings::QuorumConfig;
use crate::lab_kit::sim::Experiment;

/// The values of k for which k-staleness is shown.
pub const AGES: [u8; 5] = [1, 2, 3, 5, 10];
/// Number of samples for the sampled availability.
pub const N_LOOKS: u32 = 20_000;
/// Number of WARS trials.
pub const N_TRIALS: u32 = 100_000;

/// The closed-form results for N, R and W.
#[derive(Debug, Clone, PartialEq)]
pub struct Exact {
    /// Minimum number of replicas that a read and a write quorum share.
    pub overlap: u8,
    /// Number of crashes that reads and writes survive.
    pub crashes: (u8, u8),
    /// Availability of reads and of writes.
    pub availability: (Chance, Chance),
    /// Probability of reading one of the last k versions, for each of [`K_VALUES`].
    pub within: [Chance; AGES.len()],
}

impl Exact {
    pub fn of(config: &QuorumConfig) -> Exact {
        let QuorumConfig { n, r, w, .. } = *config;
        let node = node(config);
        Exact {
            overlap: min_overlap(n, r, w),
            crashes: (n_crashes_survived(n, r), n_crashes_survived(n, w)),
            availability: (availability(n, r, node), availability(n, w, node)),
            within: AGES.map(|k| within_k(n, r, w, k)),
        }
    }
}

/// Returns the availability of one replica.
pub fn node(config: &QuorumConfig) -> Chance {
    Spec::percent(config.node).map_or(Chance::UP, |spec| Chance::of(&spec))
}

/// Returns the sampled availability of reads and of writes.
pub fn looked_at(config: &QuorumConfig) -> (Share, Share) {
    let of = |k| sampled_availability(config.n, k, node(config), N_LOOKS, config.script.seed);
    (of(config.r), of(config.w))
}

/// Simulates the cluster.
pub fn experiment(config: &QuorumConfig) -> Experiment {
    let is_united = config.conflicts == Conflicts::Merge;
    Experiment::of(&config.protocol(), &config.setup(), config.n).united(is_united)
}

/// Returns the counterexample search for a property under these settings.
pub fn question(config: &QuorumConfig, property: Property) -> Question<Leaderless> {
    Question::new(config.protocol(), config.setup(), config.n, property)
}

thread_local! {
    /// The samples for the latest latency distribution and seed. Changing N, R or W reuses them.
    static SAMPLES: RefCell<Option<Samples>> = const { RefCell::new(None) };
}

/// Samples more trials, and returns whether all are done. `budget_draws` counts random numbers; tens of thousands take
/// a few milliseconds.
pub fn draw(config: &QuorumConfig, budget_draws: u32) -> bool {
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).grow(config.n, N_TRIALS, budget_draws))
}

/// Evaluates the trials sampled so far for this N, R and W, or returns `None` if there are none.
pub fn sampled(config: &QuorumConfig) -> Option<Evaluated> {
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).evaluate(config.n, config.r, config.w))
}

/// Returns whether all trials for this N have been sampled.
pub fn is_drawn(config: &QuorumConfig) -> bool {
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).n_trials(config.n) >= N_TRIALS)
}

/// Returns the share of reads that are consistent immediately after a write, for a reader in a random data centre.
/// `None` if the latency model has no data centres.
pub fn consistent_anywhere(config: &QuorumConfig, same: &Evaluated) -> Option<f64> {
    let sizes = (config.n, config.r, config.w);
    SAMPLES.with_borrow_mut(|samples| samples_of(samples, config).consistent_anywhere(same, sizes, 0.0))
}

/// Evaluates the trials, or returns `None` until all have been sampled.
pub fn sampled_whole(config: &QuorumConfig) -> Option<Evaluated> {
    is_drawn(config).then(|| sampled(config)).flatten()
}

fn samples_of<'a>(samples: &'a mut Option<Samples>, config: &QuorumConfig) -> &'a mut Samples {
    let is_other = samples.as_ref().is_some_and(|samples| !samples.is_of(config.latency, config.script.seed));
    if is_other {
        *samples = None;
    }
    samples.get_or_insert_with(|| Samples::new(config.latency, config.script.seed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::sim::counterexample::testing::{broken, least};

    #[test]
    fn what_cards_call_the_least_is_what_the_search_finds() {
        let cards = [("least-stale-read", Property::NoStaleRead), ("least-two-copies", Property::Linearizable)];
        least::<QuorumConfig, _>(&cards, question);
    }

    #[test]
    fn what_is_found_breaks_the_promise_in_the_lab() {
        let all = broken::<QuorumConfig, _>("r=1&w=1", question, experiment);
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
            assert!(!broken::<QuorumConfig, _>(query, question, experiment).is_empty(), "{query}");
        }
    }
}
