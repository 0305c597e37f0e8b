//! Runs wasm-bindgen to generate a module's JavaScript glue: `bind MODULE.wasm OUT_DIR [--split]`.
//!
//! ```text
//! faultline.wasm ──wasm-bindgen──▶ faultline.js, faultline_bg.wasm
//! ```
//!
//! Pass `--split` if the input is the main module from the splitter, `cut`.
//!
//! This is a separate binary because wasm-bindgen takes longer to compile than all of xtask, which can show progress
//! meanwhile.

use std::env;

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

/// The stem of the output file names.
const OUTPUT_NAME: &str = "faultline";

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (module, out_dir, is_split) = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [module, out_dir] => (module, out_dir, false),
        [module, out_dir, "--split"] => (module, out_dir, true),
        ["--version"] => {
            println!("{}", env!("CARGO_PKG_VERSION"));
            return Ok(());
        }
        _ => bail!("usage: bind MODULE.wasm OUT_DIR [--split]"),
    };
    let mut bindgen = Bindgen::new();
    // Chunks import the main module's tables under the linker's export names.
    bindgen.input_path(module).out_name(OUTPUT_NAME).typescript(false).keep_lld_exports(is_split).web(true)?;
    bindgen.generate(out_dir).context("wasm-bindgen failed")
}
