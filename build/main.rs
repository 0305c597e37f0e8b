//! Build script. Compiles `content/` into a Rust index and text bundles. An error in a content file fails the build
//! with its file, line and fix.
//!
//! A native release build also embeds the whole site in the CLI binary (see [`site`]).

mod pack;
mod site;

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn main() -> ExitCode {
    let folder = |name: &str| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    let (root, out_dir) = (folder("CARGO_MANIFEST_DIR"), folder("OUT_DIR"));
    if env::var_os("CARGO_FEATURE_SPLIT").is_some() && env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32")
    {
        // The wasm splitter builds its reference graph from the linker's relocations.
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    let result =
        compile_content(&root, &out_dir).and_then(|()| site::embed(&out_dir, &root).map_err(|error| vec![error]));
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(errors) => {
            for error in errors {
                println!("cargo::error={error}");
            }
            ExitCode::FAILURE
        }
    }
}

fn compile_content(root: &Path, out_dir: &Path) -> Result<(), Vec<String>> {
    println!("cargo::rerun-if-changed=content");
    let content = faultline_content::load(&root.join("content"))
        .map_err(|errors| errors.iter().map(ToString::to_string).collect::<Vec<_>>())?;
    faultline_content::write(&content, out_dir).expect("the build folder can be written");
    Ok(())
}
