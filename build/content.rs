//! Embeds the course text, for the installed command and for Trunk's build. Neither can read it from a checkout.

use std::fs;
use std::path::Path;

/// Compiles `content/` into `out_dir`, and sets `cfg(embedded_content)`.
///
/// `index.rs` takes the place of the committed index, and `text_files.rs` lists each text file's name and contents.
///
/// # Errors
/// Returns the errors in the content, each with its file, line and fix.
pub fn embed(root: &Path, out_dir: &Path) -> Result<(), String> {
    println!("cargo::rerun-if-changed=content");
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
