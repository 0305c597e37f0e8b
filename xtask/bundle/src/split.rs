//! The wasm splitter, which does the code splitting for a release: `cut MODULE.wasm OUT_DIR`.
//!
//! ```text
//! faultline.wasm ──split──▶ the main module faultline.wasm, the chunks' modules, parts.txt
//! ```
//!
//! It splits at the functions that the app marks as lazy-loaded. `parts.txt` has one line per chunk, with its name and
//! its modules. The main module still has to go through wasm-bindgen (`bind`).
//!
//! `cut --merge DIR` then combines modules with [`merge`]. `DIR/merge.txt` has one line per output file, with its name
//! and the modules that it replaces.

mod merge;

use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result, anyhow, bail};

/// The stem of the output file names.
const OUTPUT_NAME: &str = "faultline";
const MODULE_LIST: &str = "parts.txt";
const MERGE_LIST: &str = "merge.txt";

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--merge", dir] => merge_all(Path::new(dir)),
        [module, dir] => split(Path::new(module), Path::new(dir)),
        ["--version"] => {
            println!("{}", env!("CARGO_PKG_VERSION"));
            Ok(())
        }
        _ => bail!("usage: cut MODULE.wasm OUT_DIR, or cut --merge DIR"),
    }
}

fn split(module: &Path, dir: &Path) -> Result<()> {
    fs::create_dir_all(dir).with_context(|| format!("cannot create {}", dir.display()))?;
    let bytes = fs::read(module).with_context(|| format!("cannot read {}", module.display()))?;
    let main = dir.join(format!("{OUTPUT_NAME}.wasm"));
    let glue = format!("./{OUTPUT_NAME}.js");
    let mut options = wasm_split_cli_support::Options::new(&bytes);
    options.output_dir = dir;
    options.main_out_path = &main;
    options.main_module = &glue;
    let output = wasm_split_cli_support::transform(options).map_err(|error| anyhow!("cannot split: {error:#}"))?;
    let mut lines: Vec<String> = output
        .prefetch_map
        .iter()
        .map(|(chunk, files)| {
            format!("{chunk} {}\n", files.iter().map(|file| format!("{file}.wasm")).collect::<Vec<_>>().join(" "))
        })
        .collect();
    lines.sort();
    fs::write(dir.join(MODULE_LIST), lines.concat()).context("cannot write the module list")
}

/// Carries out the merge list in `dir`, then deletes the list and the input modules.
fn merge_all(dir: &Path) -> Result<()> {
    let list = fs::read_to_string(dir.join(MERGE_LIST)).with_context(|| format!("cannot read {MERGE_LIST}"))?;
    for line in list.lines() {
        let mut names = line.split_whitespace();
        let target = names.next().context("the merge list has an empty line")?;
        let names: Vec<&str> = names.collect();
        let read = |name: &&str| fs::read(dir.join(name)).with_context(|| format!("cannot read {name}"));
        let modules: Vec<Vec<u8>> = names.iter().map(read).collect::<Result<_>>()?;
        let merged = merge::merge(&modules).with_context(|| format!("cannot merge the modules of {target}"))?;
        for name in names {
            fs::remove_file(dir.join(name)).with_context(|| format!("cannot remove {name}"))?;
        }
        fs::write(dir.join(target), merged).with_context(|| format!("cannot write {target}"))?;
    }
    fs::remove_file(dir.join(MERGE_LIST)).with_context(|| format!("cannot remove {MERGE_LIST}"))
}
