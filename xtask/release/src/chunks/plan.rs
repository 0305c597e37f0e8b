//! Decides which wasm modules to merge into one file, trading requests against unneeded bytes.
//!
//! This file knows the chunks and what each may load, and [`Search`] finds the grouping. A page that is still too large
//! needs more lazy loading.

use super::estimate::{self, Sections};
use super::grouping::{ChunkSet, Module, ModuleGroup};
use super::search::Search;
use anyhow::Result;
use std::collections::BTreeMap;
use xtask::chunk_table;
use xtask::size_ceilings::{CORE_CEILING, DEFAULT_CEILING};

/// The labs of replicated servers, which have the longest stories.
const CLUSTER_LABS: [&str; 5] = ["quorum", "cap", "single_leader", "multi_leader", "raft"];
/// The chunks whose pages have the same ceiling as the labs.
const CORE_CHUNKS: [&str; 5] = ["opening", "catalogue", "studying", "daily", "quiz"];
/// The chunks that nearly every visitor loads just after a first screen.
const CORE_RESTS: [&str; 3] = ["availability_rest", "cap_rest", "quorum_rest"];
/// Load order within a lab, as name suffixes: the first chunk of each pair always loads after the second.
const LOAD_ORDER: [(&str, &str); 2] = [("_rest", ""), ("_search", "_rest")];

/// Returns the chunk names in the splitter's `module_list`, and the groups to merge.
///
/// `main_size` is the packed size of the main module, and `measure` returns that of each group's file.
pub fn plan(
    module_list: &str,
    read_module: impl Fn(&str) -> Result<Vec<u8>>,
    main_size: u64,
    measure: impl Fn(&[ModuleGroup]) -> Result<Vec<u64>>,
) -> Result<(Vec<&str>, Vec<ModuleGroup<'_>>)> {
    let (names, chunks_by_module) = parse_module_list(module_list);

    let mut modules = Vec::new();
    let mut contents = BTreeMap::new();
    for (name, chunks) in chunks_by_module {
        let sections = Sections::parse(&read_module(name)?)?;
        modules.push(Module { name, chunks: with_dependants(chunks, &names), bytes: sections.merged_size() });
        contents.insert(name, sections);
    }

    let allowances: Vec<Option<u64>> = names.iter().map(|name| allowance(name, main_size)).collect();
    let precached = (0..names.len()).filter(|bit| !chunk_table::is_deferred(names[*bit])).collect();
    let core_rests = (0..names.len()).filter(|bit| CORE_RESTS.contains(&names[*bit])).collect();
    let packed_size = |group: &ModuleGroup| {
        let sections: Vec<&Sections> = group.modules.iter().map(|module| &contents[module.name]).collect();
        estimate::packed_size(&sections)
    };
    let search = Search {
        allowances: &allowances,
        precached: &precached,
        core_rests: &core_rests,
        estimate: &packed_size,
        measure: &measure,
    };
    Ok((names, search.run(&modules)?))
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

/// Returns how many gzipped bytes a chunk may load, or `None` if it blocks no first load.
fn allowance(name: &str, main_size: u64) -> Option<u64> {
    let is_core = chunk_table::is_lab(name) || CORE_CHUNKS.contains(&name);
    let ceiling = if is_core { CORE_CEILING } else { DEFAULT_CEILING };

    chunk_table::is_blocking(name).then(|| ceiling.saturating_sub(reserve(name) + main_size))
}

/// Returns the part of a chunk's ceiling that is left for its pages' HTML, styles, scripts and text, in gzipped bytes.
///
/// A reserve that is too generous is not harmless: the search pays for it with the bytes of other pages.
fn reserve(name: &str) -> u64 {
    match name {
        "reading" => 86_000,
        "studying" => 72_200,
        "daily" => 62_600,
        "teaching" | "writing" => 52_200,
        _ if name.starts_with("solving") => 52_200,
        _ if CLUSTER_LABS.contains(&name) => 43_500,
        _ if chunk_table::is_lab(name) => 41_900,
        _ => 49_000,
    }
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

    fn no_sizes(groups: &[ModuleGroup]) -> Result<Vec<u64>> {
        Ok(vec![0; groups.len()])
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
        let (names, groups) = plan("a x.wasm y.wasm\nb y.wasm\n", |_| Ok(module(1_000_000)), 0, no_sizes).unwrap();
        assert_eq!(names, ["a", "b"]);
        assert_eq!(groups.iter().map(|group| group.chunks.as_slice()[0]).collect::<Vec<_>>(), [0b01, 0b11]);
    }

    #[test]
    fn the_number_of_chunks_is_not_limited() {
        let list: String = (0..300).map(|chunk| format!("c{chunk} own{chunk} shared\n")).collect();
        let (_, groups) = plan(&list, |_| Ok(module(20_000)), 0, no_sizes).unwrap();
        for chunk in 0..300 {
            let loaded = groups.iter().filter(|group| group.chunks.contains(chunk)).flat_map(|group| &group.modules);
            assert_eq!(loaded.map(|module| module.name).collect::<Vec<_>>(), [&format!("own{chunk}"), "shared"]);
        }
    }
}
