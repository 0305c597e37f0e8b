//! Build script. Selects the labs to compile, and embeds the course text ([`content`]) and the whole site ([`site`]) in
//! the builds that need them.

#[cfg(feature = "text-files")]
mod content;
mod pack;
mod site;

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The environment variable that names the lab for the `one-lab` feature.
const LAB_ENV: &str = "FAULTLINE_LAB";

fn main() -> ExitCode {
    let folder = |name: &str| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    let root = folder("CARGO_MANIFEST_DIR");
    let out_dir = folder("OUT_DIR");
    if cfg!(feature = "split") && is_wasm() {
        // The wasm splitter builds its reference graph from the linker's relocations.
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    select_labs();
    match embed(&root, &out_dir) {
        Ok(()) => ExitCode::SUCCESS,
        Err(errors) => {
            for error in errors.lines() {
                println!("cargo::error={error}");
            }
            ExitCode::FAILURE
        }
    }
}

fn is_wasm() -> bool {
    env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32")
}

/// Sets `cfg(lab)` to a lab's id, or to `all`.
fn select_labs() {
    let mut selection = None;
    if cfg!(feature = "one-lab") {
        println!("cargo::rerun-if-env-changed={LAB_ENV}");
        selection = env::var(LAB_ENV).ok();
    }
    println!("cargo::rustc-check-cfg=cfg(lab, values(any()))");
    println!("cargo::rustc-cfg=lab={:?}", selection.as_deref().unwrap_or("all"));
}

fn embed(root: &Path, out_dir: &Path) -> Result<(), String> {
    println!("cargo::rustc-check-cfg=cfg(embedded_content)");
    // Other builds must not watch `content/`: cargo recompiles the app whenever this script runs.
    #[cfg(feature = "text-files")]
    if is_wasm() || site::is_installation() {
        content::embed(root, out_dir)?;
    }
    site::embed(out_dir, root)
}
