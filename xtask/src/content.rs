//! Runs the content compiler, and keeps the committed index up to date.

use crate::{build::WorkDir, files, shell};
use anyhow::Result;
use std::path::PathBuf;

/// The generated Rust file with the part of the content that is compiled into the app.
pub const INDEX: &str = "crates/platform/src/content/index.rs";
/// The directory of the text bundles, in the development site and in the compiler's output.
pub const TEXT_DIR: &str = "words";

/// The output of the content compiler.
pub struct CompiledContent {
    /// The contents of [`INDEX`].
    pub index: Vec<u8>,
    /// The directory of the text bundles and exercises.
    pub text_dir: PathBuf,
}

/// Compiles `content/`. Rewrites [`INDEX`] only if it has changed, since that makes cargo recompile the app.
pub fn compile(work: &WorkDir) -> Result<CompiledContent> {
    let out_dir = work.join("content");
    let mut cargo = shell::cargo();
    cargo.args(["run", "--quiet", "--package", "faultline-content", "--"]);
    shell::run(cargo.arg(crate::root().join("content")).arg(&out_dir), "compiling the content")?;
    let index = files::read(&out_dir.join(files::file_name(INDEX)))?;
    let committed = crate::root().join(INDEX);
    if !files::read(&committed).is_ok_and(|old| old == index) {
        files::write(&committed, &index)?;
        shell::progress(format!("Updated {INDEX}; commit it with the content"));
    }
    Ok(CompiledContent { index, text_dir: out_dir.join(TEXT_DIR) })
}
