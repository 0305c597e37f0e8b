//! Decides which wasm modules to merge into one file, trading requests against unneeded bytes.
//!
//! [`grouping`] does that for given weights of the chunks. If a page would come near its size ceiling,
//! [`fit_to_allowances`] levels the result with [`Loads`], and tries again with a higher weight for its chunk.
//! There is nothing here to tune: a page that is still too large needs more lazy loading.

use super::grouping::{self, ChunkSet, Module, ModuleGroup, Weights};
use super::loads::{File, Loads};
use anyhow::Result;
use std::collections::BTreeMap;
use xtask::chunk_table;
use xtask::gzip;
use xtask::size_ceilings::{CORE_CEILING, DEFAULT_CEILING};

/// The part of a lab's ceiling that is left for its HTML, styles, scripts and text, with a margin, in gzipped bytes.
///
/// All reserves need about the same margin, because an excess that cannot be avoided is shared out evenly.
const LAB_RESERVE: u64 = 64_500;
/// The same for the pages of cards, which have more text.
const CARDS_RESERVE: u64 = 95_000;
/// The same for the notes and the glossary, which have the most.
const READING_RESERVE: u64 = 108_000;
/// The same for exams and most sheets of Solve, which have little text.
const EXERCISE_RESERVE: u64 = 67_000;
/// The same for the remaining pages.
const PAGE_RESERVE: u64 = 72_000;
/// The chunks whose pages have the same ceiling as the labs.
const CORE_CHUNKS: [&str; 4] = ["opening", "studying", "daily", "quiz"];
/// The chunks that nearly every visitor loads just after a first screen.
const CORE_RESTS: [&str; 3] = ["availability_rest", "cap_rest", "quorum_rest"];
const MAX_ROUNDS: usize = 25;
/// A round raises the weight of a chunk whose excess is at least this percentage of the largest. Weights are relative, so
/// raising them all would only push unneeded bytes onto the remaining pages.
const WORST_PERCENT: u64 = 85;
/// The initial weight of a chunk that blocks a page's first load, and that of the rest of a core lab.
const BLOCKING_WEIGHT: u64 = 10_000;
/// The weight of a chunk that loads after its page is interactive.
const NON_BLOCKING_WEIGHT: u64 = 150;
/// What each request weighs besides for the rest of a core lab, which would otherwise come in some seventy files.
const CORE_REQUEST_WEIGHT: u64 = 400_000;
/// The weight of the service worker, which eventually fetches every file.
const CACHE_WEIGHT: u64 = 2_000;
/// The size of merged and packed modules, as a percentage of the estimate for their concatenation.
const MERGED_SIZE_PERCENT: u64 = 78;
/// What that estimate misses for each file, in packed bytes.
const FILE_OVERHEAD: u64 = 350;
/// Load order within a lab, as name suffixes: the first chunk of each pair always loads after the second.
const LOAD_ORDER: [(&str, &str); 2] = [("_rest", ""), ("_search", "_rest")];

/// Returns the chunk names in the splitter's `module_list`, and the groups to merge.
///
/// `main_size` is the packed size of the main module.
pub fn plan(
    module_list: &str,
    read_module: impl Fn(&str) -> Result<Vec<u8>>,
    main_size: u64,
) -> Result<(Vec<&str>, Vec<ModuleGroup<'_>>)> {
    let (names, chunks_by_module) = parse_module_list(module_list);

    let mut modules = Vec::new();
    let mut contents = BTreeMap::new();
    for (name, chunks) in chunks_by_module {
        let bytes = read_module(name)?;
        modules.push(Module { name, chunks: with_dependants(chunks, &names), bytes: bytes.len() as u64 });
        contents.insert(name, bytes);
    }

    let allowances: Vec<Option<u64>> = names.iter().map(|name| allowance(name, main_size)).collect();
    let precached = (0..names.len()).filter(|bit| !chunk_table::is_deferred(names[*bit])).collect();
    let core_rests = (0..names.len()).filter(|bit| CORE_RESTS.contains(&names[*bit])).collect();
    let groups =
        fit_to_allowances(&modules, &allowances, &precached, &core_rests, |group| estimate_size(group, &contents));
    Ok((names, groups))
}

/// Returns the names of the chunks, and the chunks that need each module.
fn parse_module_list(module_list: &str) -> (Vec<&str>, BTreeMap<&str, ChunkSet>) {
    let mut names = Vec::new();
    let mut chunks_by_module: BTreeMap<&str, ChunkSet> = BTreeMap::new();
    for line in module_list.lines() {
        let mut fields = line.split_whitespace();
        let Some(name) = fields.next() else { continue };
        for module in fields {
            chunks_by_module.entry(module).or_default().grow_and_insert(names.len());
        }
        names.push(name);
    }
    (names, chunks_by_module)
}

/// Estimates the size of a group's file, once it is merged and packed.
fn estimate_size(group: &ModuleGroup, contents: &BTreeMap<&str, Vec<u8>>) -> u64 {
    let modules: Vec<&[u8]> = group.modules.iter().map(|module| &contents[module.name][..]).collect();
    gzip::estimate_size(&modules.concat()) * MERGED_SIZE_PERCENT / 100 + FILE_OVERHEAD
}

/// Adds the chunks that always load after one of `chunks`. For them, a module that is already loaded costs nothing.
pub fn with_dependants(mut chunks: ChunkSet, names: &[&str]) -> ChunkSet {
    // Sets of different lengths are never equal.
    chunks.grow(names.len());
    for (suffix, earlier_suffix) in LOAD_ORDER {
        for (bit, lab) in names.iter().enumerate().filter_map(|(bit, name)| Some((bit, name.strip_suffix(suffix)?))) {
            let earlier = names.iter().position(|name| name.strip_prefix(lab) == Some(earlier_suffix));
            if earlier.is_some_and(|earlier| chunks.contains(earlier)) {
                chunks.insert(bit);
            }
        }
    }
    chunks
}

/// Returns how many gzipped bytes a chunk may load, or `None` if it blocks no first load.
fn allowance(name: &str, main_size: u64) -> Option<u64> {
    let is_core = chunk_table::is_lab(name) || CORE_CHUNKS.contains(&name);
    let ceiling = if is_core { CORE_CEILING } else { DEFAULT_CEILING };
    let reserve = match name {
        "studying" | "daily" => CARDS_RESERVE,
        "reading" => READING_RESERVE,
        "examining" | "solving" => EXERCISE_RESERVE,
        _ if chunk_table::is_lab(name) => LAB_RESERVE,
        _ => PAGE_RESERVE,
    };

    chunk_table::is_blocking(name).then(|| ceiling.saturating_sub(reserve + main_size))
}

/// Returns the first grouping in which every chunk is within its allowance, or else the one that exceeds them least.
///
/// Modules that a `precached` chunk needs are never merged with the others, which keeps deferred code out of the
/// precache.
fn fit_to_allowances<'a>(
    modules: &[Module<'a>],
    allowances: &[Option<u64>],
    precached: &ChunkSet,
    core_rests: &ChunkSet,
    compressed_size: impl Fn(&ModuleGroup) -> u64,
) -> Vec<ModuleGroup<'a>> {
    let (eager, deferred): (Vec<_>, Vec<_>) =
        modules.iter().cloned().partition(|module| !module.chunks.is_disjoint(precached));
    // Only a chunk that blocks a first load has an allowance.
    let initial_weight =
        |allowance: &Option<u64>| if allowance.is_some() { BLOCKING_WEIGHT } else { NON_BLOCKING_WEIGHT };
    let mut weights: Vec<u64> = allowances.iter().map(initial_weight).collect();
    for chunk in core_rests.ones() {
        weights[chunk] = BLOCKING_WEIGHT;
    }

    let mut best = Vec::new();
    let mut least_excess = u64::MAX;
    for _ in 0..MAX_ROUNDS {
        let table = Weights::new(&weights, CACHE_WEIGHT).with_dearer_requests(core_rests, CORE_REQUEST_WEIGHT);
        let groups = [grouping::group(&eager, &table), grouping::group(&deferred, &table)].concat();
        let files = groups.into_iter().map(|group| File { size: compressed_size(&group), group }).collect();
        let mut loads = Loads { files, allowances, precached };
        loads.level();

        // Levelling has only estimated the sizes of its files.
        for file in &mut loads.files {
            file.group.sort();
            file.size = compressed_size(&file.group);
        }
        let excesses = loads.excesses();
        let largest_excess = excesses.iter().copied().max().unwrap_or_default();
        raise_worst(&mut weights, &excesses, largest_excess);

        if largest_excess < least_excess {
            least_excess = largest_excess;
            best = loads.files.into_iter().map(|file| file.group).collect();
        }
        if largest_excess == 0 {
            break;
        }
    }
    best
}

/// Raises the weights of the chunks whose excess is near the `largest` by half.
fn raise_worst(weights: &mut [u64], excesses: &[u64], largest: u64) {
    for (weight, excess) in weights.iter_mut().zip(excesses) {
        if excess * 100 >= largest * WORST_PERCENT {
            *weight += *weight / 2;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(bits: usize) -> ChunkSet {
        ChunkSet::with_capacity_and_blocks(3, [bits])
    }

    #[test]
    fn a_labs_lazy_chunks_depend_on_it_but_its_lesson_figure_does_not() {
        let names = ["cap", "cap_rest", "cap_static", "cap_search", "raft_rest"];
        assert_eq!(
            [0b1, 0b10, 0b100].map(|bits| with_dependants(set(bits), &names).as_slice()[0]),
            [0b1011, 0b1010, 0b100]
        );
    }

    #[test]
    fn a_chunk_at_its_allowance_loads_no_unneeded_bytes() {
        let modules =
            [("a", 0b001, 400_000), ("b", 0b010, 50_000), ("c", 0b011, 1_000), ("d", 0b111, 2_500), ("e", 0b100, 900)]
                .map(|(name, bits, bytes)| Module { name, chunks: set(bits), bytes });
        let allowances = [Some(403_500), Some(500_000), Some(500_000)];
        let merged = fit_to_allowances(&modules, &allowances, &set(0b111), &set(0), |group| group.bytes);
        let loaded: u64 = merged.iter().filter(|group| group.chunks.contains(0)).map(|group| group.bytes).sum();
        assert_eq!(loaded, 403_500, "{merged:?}");
        assert!(merged.len() < modules.len(), "chunks with bytes to spare save requests: {merged:?}");
    }

    #[test]
    fn reads_each_modules_chunks_from_the_list() {
        let (names, groups) = plan("a x.wasm y.wasm\nb y.wasm\n", |_| Ok(vec![0; 1_000_000]), 0).unwrap();
        assert_eq!(names, ["a", "b"]);
        assert_eq!(groups.iter().map(|group| group.chunks.as_slice()[0]).collect::<Vec<_>>(), [0b01, 0b11]);
    }

    #[test]
    fn the_number_of_chunks_is_not_limited() {
        let list: String = (0..300).map(|chunk| format!("c{chunk} own{chunk} shared\n")).collect();
        let (_, groups) = plan(&list, |_| Ok(vec![0; 20_000]), 0).unwrap();
        for chunk in 0..300 {
            let loaded = groups.iter().filter(|group| group.chunks.contains(chunk)).flat_map(|group| &group.modules);
            assert_eq!(loaded.map(|module| module.name).collect::<Vec<_>>(), [&format!("own{chunk}"), "shared"]);
        }
    }
}
