//! Decides which wasm modules to merge into one file, trading requests against unneeded bytes.
//!
//! [`grouping`] does that for given weights of the chunks. [`fit_to_allowances`] adjusts those weights over several
//! rounds, so that pages stay near their first-load targets.

use super::grouping::{self, ChunkSet, Module, ModuleGroup, Weights};
use super::table;
use crate::gzip;
use crate::size_ceilings::{CORE_CEILING, DEFAULT_CEILING};
use anyhow::Result;
use std::collections::BTreeMap;

/// The default first-load target, in gzipped bytes. The planner can miss a target where chunks share much code, so the
/// tests enforce the limits in [`size_ceilings`](crate::size_ceilings). Most pages can reach it. A lower default would
/// give them all the maximum weight, and so no priority to the pages in [`CHUNK_TARGETS`].
const DEFAULT_TARGET: u64 = 310_000;
/// The target for labs and lessons.
const LAB_TARGET: u64 = 290_000;
/// Other targets, by chunk: lower for the pages that most visitors open first, and for the largest labs, to keep
/// them clear of their ceiling. A new lab needs no entry.
const CHUNK_TARGETS: [(&str, u64); 10] = [
    ("opening", 220_000),
    ("availability", 225_000),
    ("quorum", 235_000),
    ("progress", 255_000),
    ("cap", 260_000),
    ("studying", 260_000),
    ("families", 250_000),
    ("membership", 250_000),
    ("raft", 265_000),
    ("store", 265_000),
];
/// The gzipped size of a page's HTML, style sheet and scripts.
const PAGE_OVERHEAD: u64 = 37_500;
/// The gzipped size of the further text and styles of text-heavy pages, by chunk. It is that of the largest page.
const CONTENT_SIZES: [(&str, u64); 12] = [
    ("reading", 42_000),
    ("studying", 34_000),
    ("daily", 20_000),
    ("availability", 7_000),
    ("cap", 7_000),
    ("quorum", 7_000),
    ("raft", 5_000),
    ("multi_leader", 5_000),
    ("single_leader", 5_000),
    ("store", 4_000),
    ("membership", 3_000),
    ("families", 2_000),
];

/// The chunks whose pages have the same ceiling as the labs.
const CORE_CHUNKS: [&str; 4] = ["opening", "studying", "daily", "progress"];
/// The maximum number of rounds of weight adjustment. About ten chunks are near their ceiling, and each needs several.
const MAX_ROUNDS: usize = 32;
/// The precision with which rounds are compared by their distance from the ceilings, in gzipped bytes.
const SAME_SIZE: i64 = 2_000;
/// The initial and minimum weight of a chunk that blocks a page's first load.
const MIN_WEIGHT: u64 = 1_000;
/// The maximum weight of a chunk at its allowance. At twice the allowance, it is four times that.
const MAX_WEIGHT: u64 = 40_000;
/// The weight of a chunk that loads after its page is interactive.
const NON_BLOCKING_WEIGHT: u64 = 150;
/// The weight of the service worker, which eventually fetches every file.
const CACHE_WEIGHT: u64 = 2_000;
/// The size of merged and packed modules, as a percentage of the estimate for their concatenation.
const MERGED_SIZE_PERCENT: u64 = 78;
/// Load order within a lab, as name suffixes: the first chunk of each pair always loads after the second.
const LOAD_ORDER: [(&str, &str); 2] = [("_tabs", ""), ("_search", "_tabs")];

/// Returns the chunk names in the splitter's `module_list`, and the groups to merge.
///
/// `main_size` is the packed size of the main module.
pub fn plan(
    module_list: &str,
    read_module: impl Fn(&str) -> Result<Vec<u8>>,
    main_size: u64,
) -> Result<(Vec<&str>, Vec<ModuleGroup<'_>>)> {
    let mut names = Vec::new();
    let mut chunks_by_module: BTreeMap<&str, ChunkSet> = BTreeMap::new();
    for line in module_list.lines() {
        let mut fields = line.split_whitespace();
        let Some(name) = fields.next() else { continue };
        fields.for_each(|module| chunks_by_module.entry(module).or_default().grow_and_insert(names.len()));
        names.push(name);
    }
    let contents: BTreeMap<&str, Vec<u8>> =
        chunks_by_module.keys().map(|module| Ok((*module, read_module(module)?))).collect::<Result<_>>()?;
    let module =
        |(name, chunks)| Module { name, chunks: with_dependants(chunks, &names), bytes: contents[name].len() as u64 };
    let modules: Vec<Module> = chunks_by_module.into_iter().map(module).collect();
    let allowances: Vec<Option<u64>> = names.iter().map(|name| allowance(name, target(name), main_size)).collect();
    let compressed_size = |group: &ModuleGroup| {
        let modules: Vec<&[u8]> = group.modules.iter().map(|module| &contents[module.name][..]).collect();
        gzip::estimate_size(&modules.concat()) * MERGED_SIZE_PERCENT / 100
    };
    let precached = (0..names.len()).filter(|bit| !table::is_deferred(names[*bit])).collect();
    let limits: Vec<Option<u64>> = names.iter().map(|name| allowance(name, ceiling(name), main_size)).collect();
    let groups = fit_to_allowances(&modules, &allowances, &precached, &limits, compressed_size);
    Ok((names, groups))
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

/// Returns the first-load target of a chunk's pages.
fn target(name: &str) -> u64 {
    let default = if table::is_lab(name) || name == "reading" { LAB_TARGET } else { DEFAULT_TARGET };
    CHUNK_TARGETS.iter().find(|(chunk, _)| *chunk == name).map_or(default, |(_, bytes)| *bytes)
}

/// Returns the first-load ceiling of a chunk's pages.
fn ceiling(name: &str) -> u64 {
    if table::is_lab(name) || CORE_CHUNKS.contains(&name) { CORE_CEILING } else { DEFAULT_CEILING }
}

/// Returns how many gzipped bytes of a `first_load` are left for a chunk, or `None` if it blocks no first load.
fn allowance(name: &str, first_load: u64, main_size: u64) -> Option<u64> {
    let content = CONTENT_SIZES.iter().find(|(chunk, _)| *chunk == name).map_or(0, |(_, bytes)| *bytes);
    table::is_blocking(name).then(|| (first_load - PAGE_OVERHEAD - content).saturating_sub(main_size).max(1))
}

/// Groups the modules so that chunks exceed their allowances as little as possible, by least squares.
///
/// A chunk's weight rises after each round in which it is over its allowance, and falls when it is under. Modules that a
/// `precached` chunk needs are never merged with the others, which keeps deferred code out of the precache.
///
/// The rounds differ by several kilobytes for one chunk, and some chunks are close to the `limits` that the ceilings set.
/// So each round gives the closest a lasting priority, and the round that is kept is the best one of those that leave
/// them the most room.
fn fit_to_allowances<'a>(
    modules: &[Module<'a>],
    allowances: &[Option<u64>],
    precached: &ChunkSet,
    limits: &[Option<u64>],
    compressed_size: impl Fn(&ModuleGroup) -> u64,
) -> Vec<ModuleGroup<'a>> {
    let (eager, deferred): (Vec<_>, Vec<_>) =
        modules.iter().cloned().partition(|module| !module.chunks.is_disjoint(precached));
    let mut weights: Vec<u64> =
        allowances.iter().map(|allowance| allowance.map_or(NON_BLOCKING_WEIGHT, |_| MIN_WEIGHT)).collect();
    let mut priorities = vec![1; weights.len()];
    let mut best: Option<((i64, u64), Vec<ModuleGroup>)> = None;
    for _ in 0..MAX_ROUNDS {
        let scaled: Vec<u64> = weights.iter().zip(&priorities).map(|(weight, priority)| weight * priority).collect();
        let table = Weights::new(&scaled, CACHE_WEIGHT);
        let candidate = [grouping::group(&eager, &table), grouping::group(&deferred, &table)].concat();
        let sizes: Vec<u64> = candidate.iter().map(&compressed_size).collect();
        let bytes_loaded_by = |chunk: usize| -> u64 {
            let loaded = candidate.iter().zip(&sizes).filter(|(group, _)| group.chunks.contains(chunk));
            loaded.map(|(_, size)| size).sum()
        };
        let mut excess = 0;
        for (chunk, allowance) in allowances.iter().enumerate() {
            let Some(allowance) = allowance else { continue };
            let permille = bytes_loaded_by(chunk) * 1_000 / allowance;
            excess += permille.saturating_sub(1_000).pow(2);
            // Each 1% over the allowance adds 14% to the weight, but at least 33% in total, since there are few rounds.
            let min_factor = if permille > 1_000 { 1_333 } else { 600 };
            let factor = (1_000 + 14 * permille).saturating_sub(14_000).clamp(min_factor, 1_800);
            // Many chunks cannot reach their targets. Those that are furthest from them keep priority.
            let max_weight = MAX_WEIGHT * permille.clamp(1_000, 2_000).pow(2) / 1_000_000;
            weights[chunk] = (weights[chunk] * factor / 1_000).clamp(MIN_WEIGHT, max_weight);
        }
        let room = |chunk: usize| Some(limits[chunk]? as i64 - bytes_loaded_by(chunk) as i64);
        let least_room = (0..limits.len()).filter_map(room).min().unwrap_or_default();
        for chunk in (0..limits.len()).filter(|chunk| room(*chunk).is_some_and(|room| room < least_room + SAME_SIZE)) {
            priorities[chunk] += 1;
        }
        let score = (-least_room.div_euclid(SAME_SIZE), excess);
        if best.as_ref().is_none_or(|(best_score, _)| score < *best_score) {
            best = Some((score, candidate));
        }
        if excess == 0 {
            break;
        }
    }
    best.map(|(_, groups)| groups).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(bits: usize) -> ChunkSet {
        ChunkSet::with_capacity_and_blocks(3, [bits])
    }

    #[test]
    fn a_labs_lazy_chunks_depend_on_it_but_its_lesson_figure_does_not() {
        let names = ["cap", "cap_tabs", "cap_static", "cap_search", "raft_tabs"];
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
        let merged = fit_to_allowances(&modules, &allowances, &set(0b111), &[], |group| group.bytes);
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
