//! Build script. Embeds the whole site ([`site`]) in the builds that need it.

mod pack;
mod site;

use std::env;
use std::path::PathBuf;

fn main() {
    if cfg!(feature = "split") && is_wasm() {
        // The wasm splitter builds its reference graph from the linker's relocations.
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }

    let folder = |name: &str| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    if let Err(error) = site::embed(&folder("OUT_DIR"), &folder("CARGO_MANIFEST_DIR")) {
        println!("cargo::error={error}");
    }
}

fn is_wasm() -> bool {
    env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32")
}
