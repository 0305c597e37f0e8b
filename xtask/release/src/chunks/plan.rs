//! Decides which wasm modules to merge into one file, trading requests against unneeded bytes.
//!
//! The plan depends only on the modules and on the fixed weights below. A page that is too large needs more lazy loading.

use super::grouping::{ChunkSet, Module, ModuleGroup, Weights, merge_greedily};
use anyhow::Result;
use std::collections::BTreeMap;
use wasmparser::{Parser, Payload};
use xtask::chunk_table;

/// The first screens that most visitors open: the home page, the three core labs and the quiz.
const CORE_CHUNKS: [&str; 5] = ["opening", "quorum", "cap", "availability", "quiz"];
/// The weight of each of those.
const CORE_WEIGHT: u64 = 5_000;
/// The weight of any other chunk that blocks a page's first load.
const BLOCKING_WEIGHT: u64 = 100;
/// The weight of a chunk that loads after its page is interactive.
const LAZY_WEIGHT: u64 = 10;
/// The weight of the service worker, which eventually fetches every file.
const CACHE_WEIGHT: u64 = 500;

/// The bytes that a module adds to a file besides its code and data, for its exports and table entries.
const MODULE_OVERHEAD: u64 = 10;
/// Load order within a lab, as name suffixes: the first chunk of each pair always loads after the second.
const LOAD_ORDER: [(&str, &str); 2] = [("_rest", ""), ("_search", "_rest")];

/// Returns the chunk names in the splitter's `module_list`, and the groups to merge.
pub fn plan(
    module_list: &str,
    read_module: impl Fn(&str) -> Result<Vec<u8>>,
) -> Result<(Vec<&str>, Vec<ModuleGroup<'_>>)> {
    let (names, chunks_by_module) = parse_module_list(module_list);

    let mut modules = Vec::new();
    for (name, chunks) in chunks_by_module {
        let bytes = merged_size(&read_module(name)?)?;
        modules.push(Module { name, chunks: with_dependants(chunks, &names), bytes });
    }

    let chunk_weights: Vec<u64> = names.iter().map(|name| weight(name)).collect();
    let weights = Weights::new(&chunk_weights, CACHE_WEIGHT);

    // Grouping these apart keeps deferred code out of the first visit's precache.
    let is_deferred = |module: &Module| module.chunks.ones().all(|bit| chunk_table::is_deferred(names[bit]));
    let (deferred, precached) = modules.into_iter().partition(is_deferred);
    let groups = [precached, deferred].map(|modules| merge_greedily(modules, &weights)).concat();
    Ok((names, groups))
}

/// Returns how much it matters that a chunk loads quickly.
fn weight(chunk: &str) -> u64 {
    if CORE_CHUNKS.contains(&chunk) {
        CORE_WEIGHT
    } else if chunk_table::is_blocking(chunk) {
        BLOCKING_WEIGHT
    } else {
        LAZY_WEIGHT
    }
}

/// Returns the uncompressed bytes that a module adds to a file. Its imports go, and they are most of a small module.
fn merged_size(module: &[u8]) -> Result<u64> {
    let mut bytes = MODULE_OVERHEAD;
    for payload in Parser::new(0).parse_all(module) {
        let range = match payload? {
            Payload::CodeSectionStart { range, .. } => range,
            Payload::DataSection(reader) => reader.range(),
            _ => continue,
        };
        bytes += range.end - range.start;
    }
    Ok(bytes)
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

#[cfg(test)]
mod tests {
    use super::*;

    fn set(bits: usize) -> ChunkSet {
        ChunkSet::with_capacity_and_blocks(3, [bits])
    }

    fn module(n_bytes: usize) -> Vec<u8> {
        let mut module = wasm_encoder::Module::new();
        module.section(wasm_encoder::DataSection::new().passive(vec![0; n_bytes]));
        module.finish()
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
    fn reads_each_modules_chunks_from_the_list() {
        let (names, groups) = plan("a x.wasm y.wasm\nb y.wasm\n", |_| Ok(module(1_000_000))).unwrap();
        assert_eq!(names, ["a", "b"]);
        assert_eq!(groups.iter().map(|group| group.chunks.as_slice()[0]).collect::<Vec<_>>(), [0b01, 0b11]);
    }

    #[test]
    fn the_number_of_chunks_is_not_limited() {
        let list: String = (0..300).map(|chunk| format!("c{chunk} own{chunk} shared\n")).collect();
        let (_, groups) = plan(&list, |_| Ok(module(20_000))).unwrap();
        for chunk in 0..300 {
            let loaded = groups.iter().filter(|group| group.chunks.contains(chunk)).flat_map(|group| &group.modules);
            assert_eq!(loaded.map(|module| module.name).collect::<Vec<_>>(), [&format!("own{chunk}"), "shared"]);
        }
    }
}
