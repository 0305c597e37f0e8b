//! Embeds the course text, for the installed command and for Trunk's build. Neither can read it from a checkout.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    println!("cargo::rustc-check-cfg=cfg(embedded_content)");
    println!("cargo::rerun-if-env-changed=FAULTLINE_SITE");

    // Other builds must not watch `content/`: cargo recompiles every lab whenever this script runs.
    if !needs_embedded_text() {
        return;
    }

    let folder = |name: &str| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    if let Err(errors) = embed(&folder("CARGO_MANIFEST_DIR").join("../.."), &folder("OUT_DIR")) {
        for error in errors.lines() {
            println!("cargo::error={error}");
        }
    }
}

fn needs_embedded_text() -> bool {
    let is_wasm = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let has_prebuilt_site = env::var_os("FAULTLINE_SITE").is_some();

    cfg!(feature = "text-files") && (is_wasm || is_release || has_prebuilt_site)
}

/// Compiles `content/` into `out_dir`, and sets `cfg(embedded_content)`.
///
/// `index.rs` takes the place of the committed index, and `text_files.rs` lists each text file's name and contents.
///
/// # Errors
/// Returns the errors in the content, each with its file, line and fix.
fn embed(root: &Path, out_dir: &Path) -> Result<(), String> {
    println!("cargo::rerun-if-changed=../../content");
    println!("cargo::rustc-cfg=embedded_content");
    let content = faultline_content::load(&root.join("content")).map_err(faultline_content::error_lines)?;
    let write = |name: &str, bytes: &[u8]| {
        fs::write(out_dir.join(name), bytes).map_err(|error| format!("cannot write {name}: {error}"))
    };
    let mut rows = String::new();
    for (name, bytes) in faultline_content::text_files(&content) {
        write(&name, &bytes)?;
        rows += &format!("({name:?}, include_bytes!({name:?})),\n");
    }
    write("text_files.rs", format!("&[{rows}]").as_bytes())?;
    write("index.rs", faultline_content::generate_index(&content).as_bytes())
}
