//! How even a scheme of placement is and how much it moves: in closed form, and sampled over seeds.
//!
//! With N nodes of which each has V tokens on a ring, shares are distributed as the gaps between NV random points: a
//! node's share is Beta(V, (N−1)V), so the coefficient of variation of loads is √((N−1)/(NV+1)), and with V = 1 the
//! largest share is H_N/N in the mean, where H_N = 1 + 1/2 + … + 1/N (David and Nagaraja, Order Statistics, 6.4). Where
//! every one of n keys goes to a node by chance alone, that coefficient is √((N−1)/n), the multinomial one. On a ring
//! both add up: CV² = (N−1)/(NV+1)·(1 − 1/n) + (N−1)/n.
//!
//! These are roots of mean squares. The mean of the coefficients of many clusters is below it, because a root bends
//! down (Jensen): with N = 10 and V = 1 .868 against .905. Both are given.
//!
//! Of what a change moves, these are expectations over tokens or hashes: a node that joins takes its fair share, and
//! one that goes leaves its own (Karger and others, 1997). Hash mod N is exact by the Chinese remainder theorem: of two
//! lists of a and b slots, of which lcm(a, b) remainders are equally frequent.

use crate::job::Job;
use crate::maths::confidence::Mean;
use crate::placement::rebalance::{Change, Fault, Plan, Scheme, Setup, plan};
use crate::placement::ring::Node;
use crate::prng::{Fnv1a, short_name};

/// As many seeds as a sample has by default.
pub const N_SEEDS: u32 = 40;
/// The keys of one of the sample's clusters, at most.
const SAMPLE_KEYS: u32 = 10_000;

/// What a formula says of a scheme and a change, where there is one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Closed {
    /// The expected share of keys that move.
    pub moved: Option<f64>,
    /// The root of the expected squared coefficient of variation of the loads before the change.
    pub cv_before: Option<f64>,
    /// The same after it.
    pub cv_after: Option<f64>,
}

/// What so many clusters that differ by their seed alone come to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sampled {
    /// The share of keys that move.
    pub moved: Mean,
    /// The coefficient of variation of the loads before the change, in the mean.
    pub cv_before: Mean,
    /// The root of its mean square, to be compared with [`Closed::cv_before`]: value, and ends of the interval.
    pub cv_before_rms: (f64, f64, f64),
    /// After the change.
    pub cv_after: Mean,
    /// After the change; see [`Sampled::cv_before_rms`].
    pub cv_after_rms: (f64, f64, f64),
    /// How many keys each cluster had.
    pub n_keys: u32,
}

impl Sampled {
    /// A short name for all of its numbers.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for mean in [self.moved, self.cv_before, self.cv_after] {
            hash.word(mean.value.to_bits());
            hash.word(mean.half.to_bits());
        }
        for (value, low, high) in [self.cv_before_rms, self.cv_after_rms] {
            [value, low, high].iter().for_each(|number| hash.word(number.to_bits()));
        }
        short_name(hash.mixed())
    }
}

/// √((N−1)/(NV+1)): the coefficient of variation of the shares of `n` nodes with `v` tokens each.
pub fn ring_cv(n: u32, v: u32) -> f64 {
    let (n, v) = (f64::from(n.max(1)), f64::from(v));
    ((n - 1.0) / (n * v + 1.0)).sqrt()
}

/// √((N−1)/n): the coefficient of variation of the loads of `n_nodes` among which `n_keys` fall evenly by chance.
pub fn hash_cv(n_nodes: u32, n_keys: u32) -> f64 {
    ((f64::from(n_nodes.max(1)) - 1.0) / f64::from(n_keys.max(1))).sqrt()
}

/// H_N/N: the expected share of the most loaded of `n` nodes with one token each.
pub fn ring_max_share(n: u32) -> f64 {
    (1..=n).rev().map(|i| 1.0 / f64::from(i)).sum::<f64>() / f64::from(n.max(1))
}

/// The share of keys whose node by hash mod N is another when a list of slots becomes another: exact.
///
/// Of lcm(a, b) equally frequent remainders, slot i of `before` meets slot j of `after` in one if i and j leave the
/// same remainder when divided by gcd(a, b), and in none otherwise.
pub fn mod_moved(before: &[u16], after: &[u16]) -> f64 {
    let gcd = gcd(before.len(), after.len());
    let same = |(i, node): (usize, &u16)| (i % gcd..after.len()).step_by(gcd).filter(|j| after[*j] == *node).count();
    let n_kept: usize = before.iter().enumerate().map(same).sum();
    1.0 - n_kept as f64 / (before.len() / gcd * after.len()) as f64
}

fn gcd(a: usize, b: usize) -> usize {
    if b == 0 { a.max(1) } else { gcd(b, a % b) }
}

/// ⌊S/(N+1)⌋/S: the share of a fixed number of shards that one more node of equal weight takes.
pub fn fixed_moved(shards: u32, n_before: u32) -> f64 {
    f64::from(shards / (n_before + 1)) / f64::from(shards.max(1))
}

/// The formulae for a change of a cluster with `n_keys` keys, from these nodes to those.
pub fn closed(scheme: Scheme, before: &[Node], after: &[Node], change: Change, n_keys: u32) -> Closed {
    let moved = match change {
        Change::Grow { .. } | Change::Shrink { .. } => (!matches!(scheme, Scheme::Dynamic { .. })).then_some(0.0),
        _ => closed_moved(scheme, before, after),
    };
    Closed { moved, cv_before: closed_cv(scheme, before, n_keys), cv_after: closed_cv(scheme, after, n_keys) }
}

fn closed_moved(scheme: Scheme, before: &[Node], after: &[Node]) -> Option<f64> {
    let units = |nodes: &[Node]| nodes.iter().map(|node| u32::from(node.weight)).sum::<u32>();
    let slots = |nodes: &[Node]| -> Vec<u16> {
        nodes.iter().flat_map(|node| std::iter::repeat_n(node.id, node.weight.into())).collect()
    };
    let (less, more) = (units(before).min(units(after)), units(before).max(units(after)));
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

fn closed_cv(scheme: Scheme, nodes: &[Node], n_keys: u32) -> Option<f64> {
    let (n, keys) = (nodes.len() as u32, f64::from(n_keys.max(1)));
    let is_equal = nodes.iter().all(|node| node.weight == nodes[0].weight);
    let chance = hash_cv(n, n_keys);
    match scheme {
        _ if !is_equal => None,
        Scheme::ModN | Scheme::Rendezvous | Scheme::Jump => Some(chance),
        Scheme::Ring { vnodes } => {
            let shares = ring_cv(n, u32::from(vnodes) * nodes.first().map_or(1, |node| u32::from(node.weight)));
            Some((shares * shares * (1.0 - 1.0 / keys) + chance * chance).sqrt())
        }
        // Shares are ⌊S/N⌋ or one more, so that S mod N nodes have one shard more than the others.
        Scheme::Fixed { shards } => {
            let (fair, rest) = (f64::from(shards) / f64::from(n), f64::from(shards % n) / f64::from(n));
            let shares = (rest * (1.0 - rest)).sqrt() / fair;
            Some((shares * shares * (1.0 - 1.0 / keys) + chance * chance).sqrt())
        }
        Scheme::Dynamic { .. } | Scheme::PerNode { .. } => None,
    }
}

/// Samples a setup's first change over seeds: each time with other tokens and with other keys.
#[derive(Clone, Debug)]
pub struct Sampling {
    setup: Setup,
    plan: Plan,
    n_seeds: u32,
    /// Moved, CV before and CV after, in millionths, for each seed so far.
    found: Vec<[u32; 3]>,
}

impl Sampling {
    /// Samples over so many seeds, at least 2. Without a change, nothing moves.
    pub fn new(setup: &Setup, n_seeds: u32) -> Result<Sampling, Fault> {
        let changes = setup.changes.iter().copied().take(1).collect();
        let n_keys = setup.n_keys.min(SAMPLE_KEYS);
        // A sample of the keys stands for all of them, so each weighs more.
        let key_bytes = u64::from(setup.key_bytes) * u64::from(setup.n_keys) / u64::from(n_keys.max(1));
        let setup = Setup { changes, n_keys, key_bytes: key_bytes.min(u32::MAX.into()) as u32, ..setup.clone() };
        Ok(Sampling { plan: plan(&setup)?, setup, n_seeds: n_seeds.max(2), found: Vec::new() })
    }
}

impl Job for Sampling {
    type Output = Sampled;

    fn advance(&mut self, units: u32) -> Option<Sampled> {
        let outcome = self.plan.advance(units)?;
        let cv = |at: usize| outcome.states[at].evenness.cv_ppm;
        let moved = outcome.stages.first().map_or(0, |stage| stage.moved_ppm());
        self.found.push([moved, cv(0), cv(outcome.states.len() - 1)]);
        if self.found.len() as u32 == self.n_seeds {
            return Some(self.sampled());
        }
        self.setup.seed = self.setup.seed.wrapping_add(1);
        self.setup.first_key = self.setup.first_key.wrapping_add(self.setup.n_keys) % 50_000_000;
        // It was possible with the first seed, and the seed has no say in that.
        self.plan = plan(&self.setup).ok()?;
        None
    }

    fn done_permille(&self) -> u16 {
        let done = self.found.len() as u32 * 1_000 + u32::from(self.plan.done_permille());
        (done / self.n_seeds).min(1_000) as u16
    }
}

impl Sampling {
    fn sampled(&self) -> Sampled {
        let column = |at: usize| self.found.iter().map(move |found| f64::from(found[at]) / 1e6);
        let mean = |at: usize| Mean::of(column(at)).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 });
        let rms = |at: usize| {
            let squares = Mean::of(column(at).map(|cv| cv * cv)).unwrap_or(Mean { value: 0.0, half: 0.0, n: 0 });
            let root = |square: f64| square.max(0.0).sqrt();
            (root(squares.value), root(squares.value - squares.half), root(squares.value + squares.half))
        };
        Sampled {
            moved: mean(0),
            cv_before: mean(1),
            cv_before_rms: rms(1),
            cv_after: mean(2),
            cv_after_rms: rms(2),
            n_keys: self.setup.n_keys,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job;
    use crate::placement::ring::{Ring, equal_nodes};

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

    /// The paper's own lines, with floats.
    fn slot_by_floats(mut key: u64, n: u32) -> u32 {
        let (mut slot, mut next) = (-1.0, 0.0);
        while next < f64::from(n) {
            slot = next;
            key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
            next = ((slot + 1.0) * ((1u64 << 31) as f64 / ((key >> 33) + 1) as f64)).floor();
        }
        slot as u32
    }

    #[test]
    fn jump_hashing_in_whole_numbers_is_that_of_the_paper() {
        for key in (0..50_000).map(|i| crate::placement::hash::of_number("test", i)) {
            for n in [1, 2, 3, 10, 1_000, 8_000] {
                assert_eq!(crate::placement::jump::slot(key, n), slot_by_floats(key, n), "{key:x} of {n}");
            }
        }
    }

    /// Within twice the half of a 95 % interval: with fixed seeds it holds or it does not, and for ever.
    fn agrees(mean: f64, half: f64, expect: f64, label: &str) {
        assert!((mean - expect).abs() <= 2.0 * half, "{label}: {mean} ± {half} against {expect}");
    }

    #[test]
    fn samples_agree_with_the_formulae() {
        for text in ["mod", "ring 1", "ring 100", "rendezvous", "jump", "fixed 1024", "fixed 25"] {
            let setup = Setup { scheme: text.parse().expect("a scheme"), n_keys: 5_000, ..Setup::default() };
            let sampled = job::run(Sampling::new(&setup, 200).expect("a plan"));
            let closed = closed(setup.scheme, &setup.nodes, &equal_nodes(11), setup.changes[0], setup.n_keys);
            agrees(sampled.moved.value, sampled.moved.half, closed.moved.expect("a formula"), text);
            let of = [(sampled.cv_before_rms, closed.cv_before), (sampled.cv_after_rms, closed.cv_after)];
            for ((cv, low, high), expect) in of {
                agrees(cv, (high - low) / 2.0, expect.expect("a formula"), text);
            }
        }
    }

    #[test]
    fn samples_agree_with_the_formulae_when_a_node_goes_and_when_nodes_differ_in_weight() {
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
            let sampled = job::run(Sampling::new(&setup, 100).expect("a plan"));
            let after = job::run(plan(&setup).expect("a plan")).states.remove(1).nodes;
            let after: Vec<Node> = after.into_iter().map(|(node, _)| node).collect();
            let closed = closed(setup.scheme, &setup.nodes, &after, setup.changes[0], setup.n_keys);
            agrees(sampled.moved.value, sampled.moved.half, closed.moved.expect("a formula"), change);
        }
    }

    #[test]
    fn shares_of_rings_agree_with_the_formulae() {
        let share = |n: u16, seed| {
            let shares = Ring::new(&equal_nodes(n), 1, seed).shares();
            shares.into_iter().map(|share| share as f64 / (1u128 << 64) as f64)
        };
        for n in [2, 5, 10, 50] {
            let largest = Mean::of((0..2_000).map(|seed| share(n, seed).fold(0.0, f64::max))).expect("a sample");
            agrees(largest.value, largest.half, ring_max_share(n.into()), "the largest share");
            let fair = 1.0 / f64::from(n);
            let square = |seed| share(n, seed).map(|one| (one / fair - 1.0) * (one / fair - 1.0)).sum::<f64>() * fair;
            let squares = Mean::of((0..2_000).map(square)).expect("a sample");
            agrees(
                squares.value,
                squares.half,
                ring_cv(n.into(), 1) * ring_cv(n.into(), 1),
                "the coefficient's square",
            );
        }
    }

    #[test]
    fn mean_coefficients_are_those_of_the_published_figures() {
        // Computed apart from this, of shares; the loads of 10,000 keys have their own noise besides.
        for (vnodes, expect) in [(1, 0.868), (100, 0.092)] {
            let setup = Setup { scheme: Scheme::Ring { vnodes }, n_keys: 10_000, ..Setup::default() };
            let sampled = job::run(Sampling::new(&setup, 400).expect("a plan"));
            let noise = hash_cv(10, 10_000);
            let of_shares = (sampled.cv_before.value * sampled.cv_before.value - noise * noise).sqrt();
            agrees(of_shares, sampled.cv_before.half, expect, "mean");
        }
    }
}
