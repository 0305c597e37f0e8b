//! Groups wasm modules into files at a low total cost, given a weight for each chunk.
//!
//! A chunk pays for every file that contains one of its modules: for the request, and for all of the file's bytes. The
//! total cost is the weighted sum over all chunks. Finding the minimum is a clustering problem, so two heuristics take
//! turns: [`merge_greedily`] joins whole groups, and [`move_modules`] corrects it one module at a time.

use fixedbitset::{Block, FixedBitSet};
use std::{array::from_fn, mem};

/// The cost of one more file, in uncompressed bytes: its request, and the compression that is lost by packing it apart.
const REQUEST_COST: u64 = 5_500;
/// The part of that which is the lost compression.
const SEPARATION_COST: u64 = 1_600;

/// A bit set of chunks, indexed by their position in the list of names.
pub type ChunkSet = FixedBitSet;

/// One of the splitter's modules.
#[derive(Debug, Clone, PartialEq)]
pub struct Module<'a> {
    pub name: &'a str,
    /// The chunks that need it.
    pub chunks: ChunkSet,
    /// The uncompressed size, once it is merged.
    pub bytes: u64,
}

/// Modules that will be merged into one file.
#[derive(Debug, Clone, PartialEq)]
pub struct ModuleGroup<'a> {
    /// The chunks that load this file.
    pub chunks: ChunkSet,
    pub modules: Vec<Module<'a>>,
    /// The total uncompressed size of the modules.
    pub bytes: u64,
}

impl<'a> ModuleGroup<'a> {
    pub fn new(modules: Vec<Module<'a>>) -> Self {
        let mut chunks = ChunkSet::new();
        modules.iter().for_each(|module| chunks |= &module.chunks);
        ModuleGroup { chunks, bytes: modules.iter().map(|module| module.bytes).sum(), modules }
    }

    /// Lists the modules in the order of their chunk sets, which keeps related code together.
    pub fn sort(&mut self) {
        self.modules.sort_by(|a, b| a.chunks.ones().rev().cmp(b.chunks.ones().rev()));
    }
}

/// A number for each chunk, which can be summed over a set of chunks quickly.
///
/// That is needed millions of times, so each byte of each block of a set has a lookup table.
struct SumTable(Vec<[[u64; 256]; size_of::<Block>()]>);

impl SumTable {
    fn new(chunks: &[u64]) -> SumTable {
        let sum_of_byte = |byte: usize, bits: usize| -> u64 {
            let numbers = chunks.iter().skip(8 * byte).take(8).enumerate();
            numbers.filter(|(bit, _)| bits >> bit & 1 == 1).map(|(_, number)| number).sum()
        };
        let first_bytes = (0..chunks.len().div_ceil(8)).step_by(size_of::<Block>());
        SumTable(first_bytes.map(|first| from_fn(|byte| from_fn(|bits| sum_of_byte(first + byte, bits)))).collect())
    }

    /// Sums over the union of `sets`.
    fn sum<const N: usize>(&self, sets: [&ChunkSet; N]) -> u64 {
        let mut sum = 0;
        for (index, tables) in self.0.iter().enumerate() {
            let block = sets.iter().fold(0, |block, set| block | set.as_slice().get(index).unwrap_or(&0));
            sum += (0..tables.len()).map(|byte| tables[byte][block >> (8 * byte) & 0xff]).sum::<u64>();
        }
        sum
    }
}

/// The chunks' weights, which are all positive.
pub struct Weights {
    chunks: SumTable,
    /// What the bytes of each chunk weigh besides, because it is near its allowance. Requests do not count there.
    pressures: SumTable,
    /// The weight of the offline cache, which requests every file.
    cache: u64,
    /// The chunks whose requests count for more than their bytes, and the weight that each adds to a request.
    request_averse: (Vec<usize>, u64),
}

impl Weights {
    pub fn new(chunks: &[u64], cache: u64) -> Weights {
        Weights { chunks: SumTable::new(chunks), pressures: SumTable::new(&[]), cache, request_averse: (Vec::new(), 0) }
    }

    pub fn with_pressures(self, pressures: &[u64]) -> Weights {
        Weights { pressures: SumTable::new(pressures), ..self }
    }

    /// Adds `weight` to every request of each of these chunks.
    pub fn with_dearer_requests(self, chunks: &ChunkSet, weight: u64) -> Weights {
        Weights { request_averse: (chunks.ones().collect(), weight), ..self }
    }

    /// Returns the cost of a file that the union of `sets` loads. A file that no chunk loads does not exist.
    fn cost<const N: usize>(&self, sets: [&ChunkSet; N], bytes: u64) -> u64 {
        let weight = self.chunks.sum(sets);
        if weight == 0 {
            return 0;
        }

        let (averse, added_weight) = &self.request_averse;
        let n_averse = averse.iter().filter(|chunk| sets.iter().any(|set| set.contains(**chunk))).count();
        let request_weight = weight + self.cache + added_weight * n_averse as u64;
        weight * bytes + request_weight * REQUEST_COST + self.pressures.sum(sets) * (bytes + SEPARATION_COST)
    }
}

/// Runs each heuristic once on an existing grouping.
pub fn improve<'a>(groups: Vec<ModuleGroup<'a>>, weights: &Weights) -> Vec<ModuleGroup<'a>> {
    let mut groups = merge_greedily(groups, weights);
    while move_modules(&mut groups, weights) {}
    groups.retain(|group| !group.modules.is_empty());
    groups.iter_mut().for_each(ModuleGroup::sort);
    groups
}

/// Merges the most profitable pair of groups until no merge saves more in requests than it costs in unneeded bytes.
fn merge_greedily<'a>(groups: Vec<ModuleGroup<'a>>, weights: &Weights) -> Vec<ModuleGroup<'a>> {
    let mut merger = GroupMerger::new(groups, weights);
    let mut partners: Vec<Option<Partner>> = (0..merger.groups.len()).map(|index| merger.best_partner(index)).collect();

    while let Some((expected_gain, from, into)) = most_profitable(&partners) {
        // An entry whose partner has changed is still an upper bound, so it is corrected only once it is the largest.
        if merger.gain(from, into) != Some(expected_gain) {
            partners[from] = merger.best_partner(from);
            continue;
        }

        merger.merge(from, into);
        partners[from] = None;
        partners[into] = merger.best_partner(into);
        for (later, partner) in partners.iter_mut().enumerate().skip(into + 1) {
            *partner = (*partner).max(merger.partner(later, into));
        }
    }

    merger.groups.into_iter().flatten().map(|priced| priced.group).collect()
}

/// Returns the largest gain, with the index of the group that has it and that of its partner.
fn most_profitable(partners: &[Option<Partner>]) -> Option<(u64, usize, usize)> {
    partners.iter().enumerate().filter_map(|(from, best)| best.map(|Partner { gain, into }| (gain, from, into))).max()
}

/// The group into which another could be merged. A better partner compares as greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Partner {
    gain: u64,
    into: usize,
}

struct PricedGroup<'a> {
    group: ModuleGroup<'a>,
    cost: u64,
}

impl<'a> PricedGroup<'a> {
    fn new(group: ModuleGroup<'a>, weights: &Weights) -> Self {
        PricedGroup { cost: weights.cost([&group.chunks], group.bytes), group }
    }
}

/// The groups during [`merge_greedily`].
struct GroupMerger<'a, 'w> {
    /// A group that has been merged into another is `None`, so that the indices stay valid.
    groups: Vec<Option<PricedGroup<'a>>>,
    weights: &'w Weights,
}

impl<'a, 'w> GroupMerger<'a, 'w> {
    fn new(groups: Vec<ModuleGroup<'a>>, weights: &'w Weights) -> Self {
        let groups = groups.into_iter().map(|group| Some(PricedGroup::new(group, weights))).collect();
        GroupMerger { groups, weights }
    }

    /// Returns what merging two groups would save, if both exist and it saves anything.
    fn gain(&self, from: usize, into: usize) -> Option<u64> {
        let a = self.groups[from].as_ref()?;
        let b = self.groups[into].as_ref()?;
        let merged_cost = self.weights.cost([&a.group.chunks, &b.group.chunks], a.group.bytes + b.group.bytes);
        (a.cost + b.cost).checked_sub(merged_cost).filter(|gain| *gain > 0)
    }

    fn partner(&self, from: usize, into: usize) -> Option<Partner> {
        self.gain(from, into).map(|gain| Partner { gain, into })
    }

    /// Returns a group's best partner among the groups before it.
    fn best_partner(&self, from: usize) -> Option<Partner> {
        (0..from).filter_map(|into| self.partner(from, into)).max()
    }

    fn merge(&mut self, from: usize, into: usize) {
        let mut take = |index: usize| self.groups[index].take().expect("only live groups have a gain").group;
        let source = take(from);
        let mut target = take(into);

        target.chunks |= source.chunks;
        target.bytes += source.bytes;
        target.modules.extend(source.modules);
        self.groups[into] = Some(PricedGroup::new(target, self.weights));
    }
}

/// Moves each module to the group in which it costs least, and returns whether any has moved.
///
/// A small module joins a group early, to save its own request. That group may then grow, and be loaded by many chunks
/// that do not need the module.
fn move_modules(groups: &mut [ModuleGroup], weights: &Weights) -> bool {
    let mut has_moved = false;
    for from in 0..groups.len() {
        for module in groups[from].modules.clone() {
            let mut others = mem::take(&mut groups[from].modules);
            others.retain(|other| other.name != module.name);
            groups[from] = ModuleGroup::new(others);
            let added_cost = |index: usize| {
                let ModuleGroup { chunks, bytes, .. } = &groups[index];
                weights.cost([chunks, &module.chunks], bytes + module.bytes) - weights.cost([chunks], *bytes)
            };
            // On a tie the module stays, so that the moves come to an end.
            let into = (0..groups.len()).min_by_key(|index| (added_cost(*index), *index != from)).unwrap_or(from);
            groups[into].chunks |= &module.chunks;
            groups[into].bytes += module.bytes;
            groups[into].modules.push(module);
            has_moved |= into != from;
        }
    }
    has_moved
}

#[cfg(test)]
mod tests {
    use super::*;

    fn group<'a>(modules: &[Module<'a>], weights: &Weights) -> Vec<ModuleGroup<'a>> {
        improve(modules.iter().map(|module| ModuleGroup::new(vec![module.clone()])).collect(), weights)
    }

    fn module(name: &str, bits: Block, bytes: u64) -> Module<'_> {
        Module { name, chunks: ChunkSet::with_capacity_and_blocks(3, [bits]), bytes }
    }

    fn names<'a>(groups: &[ModuleGroup<'a>]) -> Vec<Vec<&'a str>> {
        let mut names: Vec<Vec<&str>> =
            groups.iter().map(|group| group.modules.iter().map(|module| module.name).collect()).collect();
        names.sort();
        names
    }

    #[test]
    fn merges_small_shared_modules_but_not_large_ones() {
        let check = |modules: &[Module], expected: &[&[&str]]| {
            assert_eq!(names(&group(modules, &Weights::new(&[1, 1, 1], 0))), expected);
        };
        check(&[module("a", 0b011, 100), module("b", 0b111, 100)], &[&["a", "b"]]);
        let large = [module("a", 0b01, 100_000), module("b", 0b10, 100_000), module("c", 0b11, 100_000)];
        check(&large, &[&["a"], &["b"], &["c"]]);
        // Chunks that share nothing never load each other's code.
        check(&[module("a", 0b01, 1), module("b", 0b10, 1)], &[&["a"], &["b"]]);
    }

    #[test]
    fn dearer_requests_merge_the_files_of_their_chunk() {
        let modules = [module("a", 0b01, 20_000), module("b", 0b11, 20_000)];
        let weights = || Weights::new(&[1, 1], 0);
        assert_eq!(names(&group(&modules, &weights())), [["a"], ["b"]]);

        let first_chunk = ChunkSet::with_capacity_and_blocks(3, [0b01]);
        assert_eq!(names(&group(&modules, &weights().with_dearer_requests(&first_chunk, 9))), [["a", "b"]]);
    }

    #[test]
    fn a_module_leaves_a_file_whose_other_users_do_not_need_it() {
        let shared = ModuleGroup::new(vec![module("shared", 0b111, 9_000), module("small", 0b001, 100)]);
        let mut groups = [shared, ModuleGroup::new(vec![module("own", 0b001, 9_000)])];
        let weights = Weights::new(&[1, 1, 1], 0);
        assert!(move_modules(&mut groups, &weights));
        assert_eq!(names(&groups), [vec!["own", "small"], vec!["shared"]]);
        assert!(!move_modules(&mut groups, &weights));
    }
}
