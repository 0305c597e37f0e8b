//! Load balance and data movement of partitioning schemes, in closed form and sampled over seeds.
//!
//! On a consistent-hashing ring with N nodes of V tokens each, a node's share is Beta(V, (N−1)V), the sum of V gaps
//! between NV random points. The coefficient of variation (CV) of the loads is therefore √((N−1)/(NV+1)). With V = 1
//! the expected largest share is H_N/N, where H_N = 1 + 1/2 + … + 1/N (David and Nagaraja, Order Statistics, 6.4). If
//! each of n keys goes to a uniformly random node, the CV is the multinomial √((N−1)/n). On a ring both effects
//! combine: CV² = (N−1)/(NV+1)·(1 − 1/n) + (N−1)/n.
//!
//! These are root mean squares. The mean CV over many clusters is lower, by Jensen's inequality: 0.868 against 0.905
//! for N = 10 and V = 1. Both are reported.
//!
//! The shares of moved keys are expectations over tokens or hashes: a joining node takes its fair share, and a leaving
//! node gives up its own (Karger and others, 1997). For hash mod N the share is exact by the Chinese remainder theorem,
//! since for lists of a and b slots all remainders modulo lcm(a, b) are equally frequent.

use crate::job::Job;
use crate::partitioning::placement::rebalance::{Change, Plan, PlanError, Scheme, Setup, plan};
use crate::partitioning::placement::ring::Node;
use crate::statistics::confidence::Mean;
use crate::units::prng::{Fnv1a, base32_id};

/// Default number of seeds in a sample.
pub const N_SEEDS: u32 = 40;
/// Maximum number of keys in each sampled cluster.
const SAMPLE_KEYS: u32 = 10_000;

/// Closed-form results for a scheme and a cluster change; `None` where there is no formula.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClosedForm {
    /// The expected share of keys that move.
    pub moved: Option<f64>,
    /// Root mean square of the CV of the loads before the change.
    pub cv_before: Option<f64>,
    /// Root mean square of the CV of the loads after the change.
    pub cv_after: Option<f64>,
}

/// Statistics over clusters that differ only in their seed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlacementSample {
    /// The share of keys that move.
    pub moved: Mean,
    /// Mean CV of the loads before the change.
    pub cv_before: Mean,
    /// Root mean square of that CV, comparable with [`ClosedForm::cv_before`]: the value and the ends of its interval.
    pub cv_before_rms: (f64, f64, f64),
    /// Mean CV of the loads after the change.
    pub cv_after: Mean,
    /// Like [`PlacementSample::cv_before_rms`], after the change.
    pub cv_after_rms: (f64, f64, f64),
    /// Number of keys in each cluster.
    pub n_keys: u32,
}

impl PlacementSample {
    /// Returns a short hash of all statistics.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for mean in [self.moved, self.cv_before, self.cv_after] {
            hash.word(mean.value.to_bits());
            hash.word(mean.half_width.to_bits());
        }
        for (value, low, high) in [self.cv_before_rms, self.cv_after_rms] {
            [value, low, high].iter().for_each(|number| hash.word(number.to_bits()));
        }
        base32_id(hash.finalize())
    }
}

/// Returns √((N−1)/(NV+1)): the CV of the ring shares of `n` nodes with `v` tokens each.
pub fn ring_cv(n: u32, v: u32) -> f64 {
    let n = f64::from(n.max(1));
    let v = f64::from(v);
    ((n - 1.0) / (n * v + 1.0)).sqrt()
}

/// Returns √((N−1)/n): the CV of the loads if `n_keys` are placed uniformly at random on `n_nodes`.
pub fn hash_cv(n_nodes: u32, n_keys: u32) -> f64 {
    ((f64::from(n_nodes.max(1)) - 1.0) / f64::from(n_keys.max(1))).sqrt()
}

/// Returns H_N/N: the expected largest share among `n` nodes with one token each.
pub fn ring_max_share(n: u32) -> f64 {
    (1..=n).rev().map(|i| 1.0 / f64::from(i)).sum::<f64>() / f64::from(n.max(1))
}

/// Returns the exact share of keys that hash mod N moves when the slot list changes from `before` to `after`.
///
/// Among the lcm(a, b) equally frequent remainders, exactly one maps to slot i of `before` and slot j of `after` if i ≡
/// j modulo gcd(a, b), and none otherwise.
pub fn mod_moved(before: &[u16], after: &[u16]) -> f64 {
    let gcd = gcd(before.len(), after.len());
    let same = |(i, node): (usize, &u16)| (i % gcd..after.len()).step_by(gcd).filter(|j| after[*j] == *node).count();
    let n_kept: usize = before.iter().enumerate().map(same).sum();
    1.0 - n_kept as f64 / (before.len() / gcd * after.len()) as f64
}

fn gcd(a: usize, b: usize) -> usize {
    if b == 0 { a.max(1) } else { gcd(b, a % b) }
}

/// Returns ⌊S/(N+1)⌋/S: the share of a fixed number of shards that a new node of equal weight takes.
fn fixed_moved(shards: u32, n_before: u32) -> f64 {
    f64::from(shards / (n_before + 1)) / f64::from(shards.max(1))
}

/// Evaluates the formulae for a cluster with `n_keys` keys that changes from the nodes `before` to `after`.
pub fn closed_form(scheme: Scheme, before: &[Node], after: &[Node], change: Change, n_keys: u32) -> ClosedForm {
    let moved = match change {
        Change::Grow { .. } | Change::Shrink { .. } => (!matches!(scheme, Scheme::Dynamic { .. })).then_some(0.0),
        _ => closed_form_moved(scheme, before, after),
    };
    ClosedForm {
        moved,
        cv_before: closed_form_cv(scheme, before, n_keys),
        cv_after: closed_form_cv(scheme, after, n_keys),
    }
}

fn closed_form_moved(scheme: Scheme, before: &[Node], after: &[Node]) -> Option<f64> {
    let units = |nodes: &[Node]| nodes.iter().map(|node| u32::from(node.weight)).sum::<u32>();
    let slots = |nodes: &[Node]| -> Vec<u16> {
        nodes.iter().flat_map(|node| std::iter::repeat_n(node.id, node.weight.into())).collect()
    };
    let less = units(before).min(units(after));
    let more = units(before).max(units(after));
    match scheme {
        Scheme::ModN => Some(mod_moved(&slots(before), &slots(after))),
        Scheme::Ring { .. } | Scheme::Rendezvous | Scheme::Jump => Some(f64::from(more - less) / f64::from(more)),
        Scheme::Fixed { shards } => {
            let is_equal = before.iter().chain(after).all(|node| node.weight == before[0].weight);
            let one_joins = after.len() == before.len() + 1;
            (is_equal && one_joins).then(|| fixed_moved(shards, before.len() as u32))
        }
        Scheme::Dynamic { .. } | Scheme::PerNode { .. } => None,
    }
}

fn closed_form_cv(scheme: Scheme, nodes: &[Node], n_keys: u32) -> Option<f64> {
    let n = nodes.len() as u32;
    let keys = f64::from(n_keys.max(1));
    let is_equal = nodes.iter().all(|node| node.weight == nodes[0].weight);
    let key_cv = hash_cv(n, n_keys);
    match scheme {
        _ if !is_equal => None,
        Scheme::ModN | Scheme::Rendezvous | Scheme::Jump => Some(key_cv),
        Scheme::Ring { vnodes } => {
            let shares = ring_cv(n, u32::from(vnodes) * nodes.first().map_or(1, |node| u32::from(node.weight)));
            Some((shares * shares * (1.0 - 1.0 / keys) + key_cv * key_cv).sqrt())
        }
        // Each node has ⌊S/N⌋ shards, and S mod N nodes have one more.
        Scheme::Fixed { shards } => {
            let fair = f64::from(shards) / f64::from(n);
            let rest = f64::from(shards % n) / f64::from(n);
            let shares = (rest * (1.0 - rest)).sqrt() / fair;
            Some((shares * shares * (1.0 - 1.0 / keys) + key_cv * key_cv).sqrt())
        }
        Scheme::Dynamic { .. } | Scheme::PerNode { .. } => None,
    }
}

/// Job that samples a setup's first change over many seeds, each with different tokens and keys.
#[derive(Clone, Debug)]
pub struct SamplingJob {
    setup: Setup,
    plan: Plan,
    n_seeds: u32,
    /// Per seed so far: the share moved, the CV before and the CV after, in parts per million.
    samples: Vec<[u32; 3]>,
}

impl SamplingJob {
    /// Creates a job over `n_seeds` seeds, at least 2. If the setup has no change, nothing moves.
    pub fn new(setup: &Setup, n_seeds: u32) -> Result<SamplingJob, PlanError> {
        let changes = setup.changes.iter().copied().take(1).collect();
        let n_keys = setup.n_keys.min(SAMPLE_KEYS);
        // The sampled keys represent all keys, so scale up their size.
        let key_bytes = u64::from(setup.key_bytes) * u64::from(setup.n_keys) / u64::from(n_keys.max(1));
        let setup = Setup { changes, n_keys, key_bytes: key_bytes.min(u32::MAX.into()) as u32, ..setup.clone() };
        Ok(SamplingJob { plan: plan(&setup)?, setup, n_seeds: n_seeds.max(2), samples: Vec::new() })
    }
}

impl Job for SamplingJob {
    type Output = PlacementSample;

    fn advance(&mut self, units: u32) -> Option<PlacementSample> {
        let outcome = self.plan.advance(units)?;
        let cv = |at: usize| outcome.states[at].balance.cv_ppm;
        let moved = outcome.stages.first().map_or(0, |stage| stage.moved_ppm());
        self.samples.push([moved, cv(0), cv(outcome.states.len() - 1)]);
        if self.samples.len() as u32 == self.n_seeds {
            return Some(self.statistics());
        }
        self.setup.seed = self.setup.seed.wrapping_add(1);
        self.setup.first_key = self.setup.first_key.wrapping_add(self.setup.n_keys) % 50_000_000;
        // Cannot fail: planning succeeded for the first seed, and its validity does not depend on the seed.
        self.plan = plan(&self.setup).ok()?;
        None
    }

    fn done_permille(&self) -> u16 {
        let done = self.samples.len() as u32 * 1_000 + u32::from(self.plan.done_permille());
        (done / self.n_seeds).min(1_000) as u16
    }
}

impl SamplingJob {
    fn statistics(&self) -> PlacementSample {
        let [moved, cv_before, cv_after] =
            [0, 1, 2].map(|column| self.samples.iter().map(move |sample| f64::from(sample[column]) / 1e6));
        PlacementSample {
            moved: mean_or_zero(moved),
            cv_before: mean_or_zero(cv_before.clone()),
            cv_before_rms: root_mean_square(cv_before),
            cv_after: mean_or_zero(cv_after.clone()),
            cv_after_rms: root_mean_square(cv_after),
            n_keys: self.setup.n_keys,
        }
    }
}

fn mean_or_zero(values: impl Iterator<Item = f64> + Clone) -> Mean {
    Mean::from_samples(values).unwrap_or(Mean { value: 0.0, half_width: 0.0, n: 0 })
}

/// Returns the root mean square, and the lower and upper ends of its confidence interval.
fn root_mean_square(values: impl Iterator<Item = f64> + Clone) -> (f64, f64, f64) {
    let squares = mean_or_zero(values.map(|value| value * value));
    let root = |square: f64| square.max(0.0).sqrt();
    (root(squares.value), root(squares.value - squares.half_width), root(squares.value + squares.half_width))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job;
    use crate::partitioning::placement::ring::{Ring, equal_nodes};

    #[test]
    fn formulae_give_the_published_figures() {
        let close = |value: f64, expect: f64| assert!((value - expect).abs() < 5e-5, "{value} against {expect}");
        close(ring_cv(10, 1), 0.9045);
        close(ring_cv(10, 100), 0.0948);
        let ten: Vec<u16> = (0..10).collect();
        let eleven: Vec<u16> = (0..11).collect();
        close(mod_moved(&ten, &eleven), 0.9091);
        close(mod_moved(&ten, &(0..20).collect::<Vec<_>>()), 0.5);
        close(ring_max_share(10), 0.29290);
        close(fixed_moved(1024, 10), 93.0 / 1024.0);
        close(hash_cv(10, 900), 0.1);
    }

    /// The paper's floating-point algorithm.
    fn reference_jump_hash(mut key: u64, n: u32) -> u32 {
        let (mut slot, mut next) = (-1.0, 0.0);
        while next < f64::from(n) {
            slot = next;
            key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
            next = ((slot + 1.0) * ((1u64 << 31) as f64 / ((key >> 33) + 1) as f64)).floor();
        }
        slot as u32
    }

    #[test]
    fn integer_jump_hash_matches_the_paper() {
        for key in (0..50_000).map(|i| crate::partitioning::placement::hash::hash_number("test", i)) {
            for n in [1, 2, 3, 10, 1_000, 8_000] {
                assert_eq!(
                    crate::partitioning::placement::jump::slot(key, n),
                    reference_jump_hash(key, n),
                    "{key:x} of {n}"
                );
            }
        }
    }

    /// Asserts agreement within twice the half-width of the 95 % interval. Seeds are fixed, so this cannot be flaky.
    fn assert_agrees(mean: f64, half: f64, expect: f64, label: &str) {
        assert!((mean - expect).abs() <= 2.0 * half, "{label}: {mean} ± {half} against {expect}");
    }

    #[test]
    fn samples_agree_with_the_formulae() {
        for text in ["mod", "ring 1", "ring 100", "rendezvous", "jump", "fixed 1024", "fixed 25"] {
            let setup = Setup { scheme: text.parse().expect("a scheme"), n_keys: 5_000, ..Setup::default() };
            let sampled = job::run(SamplingJob::new(&setup, 200).expect("a plan"));
            let predicted = closed_form(setup.scheme, &setup.nodes, &equal_nodes(11), setup.changes[0], setup.n_keys);
            assert_agrees(sampled.moved.value, sampled.moved.half_width, predicted.moved.expect("a formula"), text);
            let cases = [(sampled.cv_before_rms, predicted.cv_before), (sampled.cv_after_rms, predicted.cv_after)];
            for ((cv, low, high), expect) in cases {
                assert_agrees(cv, (high - low) / 2.0, expect.expect("a formula"), text);
            }
        }
    }

    #[test]
    fn samples_agree_with_the_formulae_for_removals_and_weights() {
        let table = [
            ("mod", "remove n2"),
            ("mod", "add 2"),
            ("mod", "add weight 3"),
            ("ring 40", "fail n3"),
            ("ring 40", "add 2 weight 3"),
            ("rendezvous", "remove n0"),
            ("rendezvous", "add weight 2"),
            ("jump", "remove n9"),
        ];
        for (scheme, change) in table {
            let mut nodes = equal_nodes(10);
            nodes[5].weight = if change.contains("weight") { 2 } else { 1 };
            let changes = vec![change.parse().expect("a change")];
            let scheme = scheme.parse().expect("a scheme");
            let setup = Setup { scheme, nodes, changes, n_keys: 5_000, ..Setup::default() };
            let sampled = job::run(SamplingJob::new(&setup, 100).expect("a plan"));
            let after = job::run(plan(&setup).expect("a plan")).states.remove(1).nodes;
            let after: Vec<Node> = after.into_iter().map(|(node, _)| node).collect();
            let predicted = closed_form(setup.scheme, &setup.nodes, &after, setup.changes[0], setup.n_keys);
            assert_agrees(sampled.moved.value, sampled.moved.half_width, predicted.moved.expect("a formula"), change);
        }
    }

    #[test]
    fn shares_of_rings_agree_with_the_formulae() {
        let share = |n: u16, seed| {
            let shares = Ring::new(&equal_nodes(n), 1, seed).shares();
            shares.into_iter().map(|share| share as f64 / (1u128 << 64) as f64)
        };
        for n in [2, 5, 10, 50] {
            let largest =
                Mean::from_samples((0..2_000).map(|seed| share(n, seed).fold(0.0, f64::max))).expect("a sample");
            assert_agrees(largest.value, largest.half_width, ring_max_share(n.into()), "the largest share");
            let fair = 1.0 / f64::from(n);
            let square = |seed| {
                share(n, seed).map(|fraction| (fraction / fair - 1.0) * (fraction / fair - 1.0)).sum::<f64>() * fair
            };
            let squares = Mean::from_samples((0..2_000).map(square)).expect("a sample");
            assert_agrees(
                squares.value,
                squares.half_width,
                ring_cv(n.into(), 1) * ring_cv(n.into(), 1),
                "the squared CV",
            );
        }
    }

    #[test]
    fn mean_cv_matches_independently_computed_values() {
        // Computed independently for ring shares; the loads of 10,000 keys add sampling noise.
        for (vnodes, expect) in [(1, 0.868), (100, 0.092)] {
            let setup = Setup { scheme: Scheme::Ring { vnodes }, n_keys: 10_000, ..Setup::default() };
            let sampled = job::run(SamplingJob::new(&setup, 400).expect("a plan"));
            let noise = hash_cv(10, 10_000);
            let share_cv = (sampled.cv_before.value * sampled.cv_before.value - noise * noise).sqrt();
            assert_agrees(share_cv, sampled.cv_before.half_width, expect, "mean");
        }
    }
}
