//! Makes the script through which a program and the browser call each other: `bind PROGRAM.wasm FOLDER [--split]`.
//!
//! ```text
//! faultline.wasm ──wasm-bindgen──▶ faultline.js, faultline_bg.wasm
//! ```
//!
//! `--split` says that the program is the main module that `cut` has left.
//!
//! A program of its own, because the library that it calls takes longer to compile than all of xtask: xtask can say
//! what is going on meanwhile.

use std::env;

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

/// What the files are named after.
const NAME: &str = "faultline";

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (program, folder, is_split) = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [program, folder] => (program, folder, false),
        [program, folder, "--split"] => (program, folder, true),
        ["--version"] => {
            println!("{}", env!("CARGO_PKG_VERSION"));
            return Ok(());
        }
        _ => bail!("usage: bind PROGRAM.wasm FOLDER [--split]"),
    };
    let mut bindgen = Bindgen::new();
    // The parts look up the main module's tables by the linker's names.
    bindgen.input_path(program).out_name(NAME).typescript(false).keep_lld_exports(is_split).web(true)?;
    bindgen.generate(folder).context("wasm-bindgen refused the program")
}
