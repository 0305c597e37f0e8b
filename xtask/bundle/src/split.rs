//! Cuts the compiled program into parts: `cut PROGRAM.wasm FOLDER`.
//!
//! ```text
//! faultline.wasm ──split──▶ the main module faultline.wasm, the parts' modules, parts.txt
//! ```
//!
//! It cuts at the functions that `src/parts.rs` of the app marks. `parts.txt` says which modules each part consists of,
//! a line each. The main module is not bound yet: `bind` does that.
//!
//! `cut --merge FOLDER` puts modules together ([`merge`]). The folder's `merge.txt` says which, a line for each module
//! that is made: its file, and the files that it takes the place of.

mod merge;

use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result, anyhow, bail};

/// What the files are named after.
const NAME: &str = "faultline";
/// The list of the parts' modules.
const PARTS: &str = "parts.txt";
/// The list of modules to put together.
const MERGE: &str = "merge.txt";

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--merge", folder] => merge_all(Path::new(folder)),
        [program, folder] => split(Path::new(program), Path::new(folder)),
        ["--version"] => {
            println!("{}", env!("CARGO_PKG_VERSION"));
            Ok(())
        }
        _ => bail!("usage: cut PROGRAM.wasm FOLDER, or cut --merge FOLDER"),
    }
}

fn split(program: &Path, folder: &Path) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let bytes = fs::read(program).with_context(|| format!("cannot read {}", program.display()))?;
    let main = folder.join(format!("{NAME}.wasm"));
    let script = format!("./{NAME}.js");
    let mut options = wasm_split_cli_support::Options::new(&bytes);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.main_module = &script;
    let made = wasm_split_cli_support::transform(options).map_err(|error| anyhow!("cannot split: {error:#}"))?;
    let mut lines: Vec<String> = made
        .prefetch_map
        .iter()
        .map(|(part, files)| {
            format!("{part} {}\n", files.iter().map(|file| format!("{file}.wasm")).collect::<Vec<_>>().join(" "))
        })
        .collect();
    lines.sort();
    fs::write(folder.join(PARTS), lines.concat()).context("cannot write the list of parts")
}

/// Puts modules together as the folder's list says, and removes the list and what was merged.
fn merge_all(folder: &Path) -> Result<()> {
    let list = fs::read_to_string(folder.join(MERGE)).with_context(|| format!("cannot read {MERGE}"))?;
    for line in list.lines() {
        let mut names = line.split_whitespace();
        let into = names.next().context("a line names no file")?;
        let names: Vec<&str> = names.collect();
        let read = |name: &&str| fs::read(folder.join(name)).with_context(|| format!("cannot read {name}"));
        let modules: Vec<Vec<u8>> = names.iter().map(read).collect::<Result<_>>()?;
        let merged = merge::merge(&modules).with_context(|| format!("cannot make {into}"))?;
        for name in names {
            fs::remove_file(folder.join(name)).with_context(|| format!("cannot remove {name}"))?;
        }
        fs::write(folder.join(into), merged).with_context(|| format!("cannot write {into}"))?;
    }
    fs::remove_file(folder.join(MERGE)).with_context(|| format!("cannot remove {MERGE}"))
}
