//! Merges the splitter's output into a small number of chunk files, and generates the script that lazy-loads them.
//!
//! A *chunk* is a unit of code splitting that the app loads by name. The splitter emits one *module* for each set of
//! chunks that share code, so a hundred chunks become thousands of modules, most of them tiny, and a page would make
//! hundreds of requests. [`plan`] groups the modules into a few files, and `xtask/bundle` merges each group.
//! [`pack`] then compresses those files and the main module.
//!
//! The splitter's own loader fetches every module separately, so `xtask/tools/parts.js` replaces it.

mod grouping;
mod import_names;
mod null_elements;
mod pack;
mod plan;

use anyhow::{Result, ensure};
use grouping::ModuleGroup;
use import_names::Bound;
use pack::Packer;
use std::{collections::BTreeMap, fmt::Write as _, path::Path};
use xtask::{
    bundle_tools, chunk_table,
    files::{self, file_name},
    precache, shell,
    wasm::{CHUNK_LOADER, GLUE, MAIN_MODULE, PACKED_MAIN_MODULE},
};

/// The splitter's output: one line per chunk, with its name and its modules.
const MODULE_LIST: &str = "parts.txt";
/// The merger's input: one line per output file, with its name and its modules.
const MERGE_LIST: &str = "merge.txt";
const LOADER_TEMPLATE: &str = "xtask/tools/parts.js";
const DECODER_TEMPLATE: &str = "xtask/tools/unpack.js";
/// Code in the splitter's loader whose behaviour [`LOADER_TEMPLATE`] reproduces. If it changes, the template must too.
const EXPECTED_LOADER_CODE: [&str; 3] = [
    "return async (callbackIndex, callbackData) =>",
    "sharedImports.__wasm_split.__indirect_function_table.get(callbackIndex)(callbackData, success)",
    "initSync(undefined, undefined)",
];

/// Merges and packs the modules in the bundle directory `dir`, and replaces the loader.
///
/// Returns the chunk list: one line per chunk, with its name and its files.
///
/// # Errors
/// Fails if the splitter's loader no longer contains [`EXPECTED_LOADER_CODE`].
pub fn merge(dir: &Path) -> Result<String> {
    let loader = dir.join(file_name(CHUNK_LOADER));
    let original_loader = files::read_to_string(&loader)?;
    for code in EXPECTED_LOADER_CODE {
        ensure!(original_loader.contains(code), "the splitter's loader lacks `{code}`: update {LOADER_TEMPLATE}");
    }

    let module_list = files::read_to_string(&dir.join(MODULE_LIST))?;
    let read_module = |module: &str| files::read(&dir.join(module));
    let mut packer = Packer::default();
    pack_main_module(dir, &mut packer)?;
    let (names, groups) = plan::plan(&module_list, read_module)?;
    chunk_table::check_owners(&names)?;

    let all_files: Vec<String> =
        groups.iter().enumerate().map(|(index, group)| group_file_name(index, group, &names)).collect();
    merge_groups(dir, &groups, &all_files)?;
    for file in &all_files {
        files::write(&dir.join(file), packer.pack(&read_module(file)?)?)?;
    }
    files::remove(&dir.join(MODULE_LIST))?;

    let files_by_chunk = files_by_chunk(&names, &groups, &all_files);
    let template = files::read_to_string(&xtask::root().join(LOADER_TEMPLATE))?;
    files::write(&loader, decoder_script(&packer)? + &loader_script(&template, &all_files, &files_by_chunk)?)?;
    Ok(files_by_chunk.iter().map(|(name, files)| format!("{name} {}\n", files.join(" "))).collect())
}

/// Names the file of the group with this index. `names` are those of all chunks.
fn group_file_name(index: usize, group: &ModuleGroup, names: &[&str]) -> String {
    // A file is named after a chunk if only that chunk and its dependants use it.
    let is_owner = |bit: &usize| plan::with_dependants([*bit].into_iter().collect(), names) == group.chunks;
    if let Some(owner) = group.chunks.ones().find(is_owner) {
        return format!("{}.bin", names[owner]);
    }

    let is_deferred = group.chunks.ones().all(|bit| chunk_table::is_deferred(names[bit]));
    let prefix = if is_deferred { precache::DEFERRED_PREFIX } else { precache::SHARED_PREFIX };
    format!("{prefix}{index}.bin")
}

/// Has `xtask/bundle` merge each group's modules into its file.
fn merge_groups(dir: &Path, groups: &[ModuleGroup], all_files: &[String]) -> Result<()> {
    let mut merge_list = String::new();
    for (group, file) in groups.iter().zip(all_files) {
        let modules: Vec<&str> = group.modules.iter().map(|module| module.name).collect();
        writeln!(merge_list, "{file} {}", modules.join(" "))?;
    }
    files::write(&dir.join(MERGE_LIST), &merge_list)?;

    let mut merger = shell::command(bundle_tools::path(bundle_tools::SPLITTER)?);
    shell::run(merger.arg("--merge").arg(dir), "merging the wasm modules")
}

fn files_by_chunk<'a>(
    names: &[&'a str],
    groups: &[ModuleGroup],
    all_files: &[String],
) -> BTreeMap<&'a str, Vec<String>> {
    let mut by_chunk: BTreeMap<&str, Vec<String>> = names.iter().map(|name| (*name, Vec::new())).collect();
    for (group, file) in groups.iter().zip(all_files) {
        for bit in group.chunks.ones() {
            by_chunk.entry(names[bit]).or_default().push(file.clone());
        }
    }
    by_chunk
}

/// Replaces the main module with its packed form.
fn pack_main_module(dir: &Path, packer: &mut Packer) -> Result<()> {
    let [plain, packed, glue, loader] = [MAIN_MODULE, PACKED_MAIN_MODULE, GLUE, CHUNK_LOADER].map(file_name);
    let module = null_elements::remove(&files::read(&dir.join(plain))?)?;
    let script = files::read_to_string(&dir.join(glue))?;
    let bound = import_names::shorten(Bound { module, glue: script })?;

    files::write(&dir.join(packed), packer.pack(&bound.module)?)?;
    files::remove(&dir.join(plain))?;

    // `static/boot.js` gets the decoder from the glue.
    let script = bound.glue.replace(plain, packed);
    files::write(&dir.join(glue), format!("{script}\nexport {{ unpack }} from \"./{loader}\";\n"))
}

/// Returns the script that unpacks what `packer` has packed.
fn decoder_script(packer: &Packer) -> Result<String> {
    const PLACEHOLDER: &str = "const TEMPLATES = [];";
    let template = files::read_to_string(&xtask::root().join(DECODER_TEMPLATE))?;
    ensure!(template.contains(PLACEHOLDER), "{DECODER_TEMPLATE} does not contain `{PLACEHOLDER}`");
    Ok(template.replace(PLACEHOLDER, &format!("const TEMPLATES = {};", packer.templates_as_javascript())))
}

/// Fills in the loader template. A chunk lists its files by their indices in `all_files`.
fn loader_script(template: &str, all_files: &[String], files_by_chunk: &BTreeMap<&str, Vec<String>>) -> Result<String> {
    const PLACEHOLDER: &str = "const FILES = [];";
    ensure!(template.contains(PLACEHOLDER), "{LOADER_TEMPLATE} does not contain `{PLACEHOLDER}`");
    let mut exports = String::new();
    for (name, files) in files_by_chunk {
        let indices: Vec<usize> = (0..all_files.len()).filter(|index| files.contains(&all_files[*index])).collect();
        writeln!(exports, "export const __wasm_split_load_{name} = part({indices:?});")?;
    }
    Ok(template.replace(PLACEHOLDER, &format!("const FILES = {all_files:?};")) + &exports)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loader_exports_each_chunk_under_the_name_that_the_app_imports() {
        let template = files::read_to_string(&xtask::root().join(LOADER_TEMPLATE)).unwrap();
        let chunk = |name: &'static str| (name, vec!["shared_0.bin".to_string(), format!("{name}.bin")]);
        let all_files = ["other.bin", "shared_0.bin", "cap.bin", "raft.bin"].map(String::from);
        let script = loader_script(&template, &all_files, &BTreeMap::from([chunk("cap"), chunk("raft")])).unwrap();
        assert!(script.contains(r#"const FILES = ["other.bin", "shared_0.bin", "cap.bin", "raft.bin"];"#), "{script}");
        assert!(script.ends_with("export const __wasm_split_load_raft = part([1, 3]);\n"), "{script}");
    }
}
