//! Groups wasm modules into files at a low total cost, given a weight for each chunk.
//!
//! A chunk pays for every file that contains one of its modules: for the request, and for all of the file's bytes. The
//! total cost is the weighted sum over all chunks. Finding the minimum is a clustering problem, so the grouping is greedy.

use fixedbitset::{Block, FixedBitSet};
use std::array::from_fn;

/// The cost of one more file, in uncompressed bytes: its request, and the compression that is lost by packing it apart.
const REQUEST_COST: u64 = 3_500;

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
    fn new(module: Module<'a>) -> Self {
        ModuleGroup { chunks: module.chunks.clone(), bytes: module.bytes, modules: vec![module] }
    }

    /// Lists the modules in the order of their chunk sets, which keeps related code together.
    fn sorted(mut self) -> Self {
        self.modules.sort_by(|a, b| a.chunks.ones().rev().cmp(b.chunks.ones().rev()));
        self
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
    /// The weight of the offline cache, which requests every file.
    cache: u64,
}

impl Weights {
    pub fn new(chunks: &[u64], cache: u64) -> Weights {
        Weights { chunks: SumTable::new(chunks), cache }
    }

    /// Returns the cost of a file that the union of `sets` loads.
    fn cost<const N: usize>(&self, sets: [&ChunkSet; N], bytes: u64) -> u64 {
        let weight = self.chunks.sum(sets);
        weight * bytes + (weight + self.cache) * REQUEST_COST
    }
}

/// Groups the modules into files. It merges the most profitable pair of groups until no merge saves more in requests than
/// it costs in unneeded bytes.
pub fn merge_greedily<'a>(modules: Vec<Module<'a>>, weights: &Weights) -> Vec<ModuleGroup<'a>> {
    let mut merger = GroupMerger::new(modules, weights);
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

    merger.groups.into_iter().flatten().map(|priced| priced.group.sorted()).collect()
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
    fn new(modules: Vec<Module<'a>>, weights: &'w Weights) -> Self {
        let groups =
            modules.into_iter().map(|module| Some(PricedGroup::new(ModuleGroup::new(module), weights))).collect();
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

#[cfg(test)]
mod tests {
    use super::*;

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
            assert_eq!(names(&merge_greedily(modules.to_vec(), &Weights::new(&[1, 1, 1], 0))), expected);
        };
        check(&[module("a", 0b011, 100), module("b", 0b111, 100)], &[&["a", "b"]]);
        let large = [module("a", 0b01, 100_000), module("b", 0b10, 100_000), module("c", 0b11, 100_000)];
        check(&large, &[&["a"], &["b"], &["c"]]);
        // Chunks that share nothing never load each other's code.
        check(&[module("a", 0b01, 1), module("b", 0b10, 1)], &[&["a"], &["b"]]);
    }

    #[test]
    fn a_heavy_chunk_is_spared_the_bytes_that_a_light_one_loads_to_save_a_request() {
        let modules = vec![module("own", 0b01, 20_000), module("shared", 0b11, 20_000)];
        let files = |weights: &[u64]| names(&merge_greedily(modules.clone(), &Weights::new(weights, 0)));
        assert_eq!(files(&[10, 1]), [["own", "shared"]]);
        assert_eq!(files(&[1, 10]), [["own"], ["shared"]]);
    }
}
