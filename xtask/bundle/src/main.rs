//! Turns the compiled program into the files that a browser loads: `bundle PROGRAM.wasm FOLDER [--split]`.
//!
//! ```text
//! faultline.wasm ──split──▶ main module + parts ──wasm-bindgen──▶ faultline.js, faultline_bg.wasm, parts, parts.txt
//! ```
//!
//! With `--split` the program is cut at the functions that `src/parts.rs` of the app marks. `parts.txt` then says which
//! modules each part consists of, a line each.
//!
//! `bundle --merge FOLDER` puts modules together ([`merge`]). The folder's `merge.txt` says which, a line for each
//! module that is made: its file, and the files that it takes the place of.
//!
//! A program of its own, because the libraries that it calls take longer to compile than all of xtask: xtask can say
//! what is going on meanwhile.

mod merge;

use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, anyhow, bail};
use wasm_bindgen_cli_support::Bindgen;

/// What the files are named after.
const NAME: &str = "faultline";
/// The list of the parts' modules.
const PARTS: &str = "parts.txt";
/// The list of modules to put together.
const MERGE: &str = "merge.txt";

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (program, folder, is_split) = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--merge", folder] => return merge_all(Path::new(folder)),
        [program, folder] => (program, folder, false),
        [program, folder, "--split"] => (program, folder, true),
        ["--version"] => {
            println!("{}", env!("CARGO_PKG_VERSION"));
            return Ok(());
        }
        _ => bail!("usage: bundle PROGRAM.wasm FOLDER [--split], or bundle --merge FOLDER"),
    };
    let (program, folder) = (Path::new(program), Path::new(folder));
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let main = if is_split { split(program, folder)? } else { program.to_path_buf() };
    bind(&main, folder, is_split)?;
    if is_split {
        fs::remove_file(&main).with_context(|| format!("cannot remove {}", main.display()))?;
    }
    Ok(())
}

/// Cuts the program into parts; gives the main module, which is not bound yet.
fn split(program: &Path, folder: &Path) -> Result<PathBuf> {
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
    fs::write(folder.join(PARTS), lines.concat()).context("cannot write the list of parts")?;
    Ok(main)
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

/// Makes the script through which the program and the browser call each other.
fn bind(main: &Path, folder: &Path, is_split: bool) -> Result<()> {
    let mut bindgen = Bindgen::new();
    // The parts look up the main module's tables by the linker's names.
    bindgen.input_path(main).out_name(NAME).typescript(false).keep_lld_exports(is_split).web(true)?;
    bindgen.generate(folder).context("wasm-bindgen refused the program")
}
