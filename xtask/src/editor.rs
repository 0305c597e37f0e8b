//! Builds what only the protocol editor loads: the script worker, the JavaScript engine and the code editor.

use crate::{files, fuel, gzip, minify, setup, shell, wasm};
use anyhow::Result;
use std::path::Path;

/// The worker's scripts, relative to the repository's root.
const WORKER_SOURCES: &str = "crates/script-worker/js";
/// The code editor's scripts, relative to `static/`. They are published only as a bundle.
pub const EDITOR_SOURCES: &str = "editor/";
/// The bundle that defines `<faultline-editor>`.
pub const EDITOR_SCRIPT: &str = "editor.js";
/// The bundle that loads the worker's two modules and serves requests.
pub const SERVICE_SCRIPT: &str = "service.js";
const WORKER_SCRIPT: &str = "worker.js";
/// The modules that the service fetches: the simulator with the judge, and the gzipped engine.
pub const MODULES: [&str; 2] = ["faultline_bg.wasm", "quickjs.bin"];

/// Writes all files to `dir`. `module` is the compiled script worker.
pub fn build(module: &Path, dir: &Path, dev: bool) -> Result<()> {
    let sources = crate::root().join(WORKER_SOURCES);
    wasm::build_worker(module, dir)?;
    for name in files::list(&sources)?.iter().filter(|name| name.ends_with(".js")) {
        files::copy(&sources.join(name), &dir.join(name))?;
    }
    bundle(&dir.join(SERVICE_SCRIPT), &dir.join(SERVICE_SCRIPT))?;
    for name in files::list(dir)? {
        if ![SERVICE_SCRIPT, WORKER_SCRIPT, MODULES[0]].contains(&name.as_str()) {
            files::remove(&dir.join(name))?;
        }
    }
    bundle(&crate::root().join("static").join(EDITOR_SOURCES).join(EDITOR_SCRIPT), &dir.join(EDITOR_SCRIPT))?;
    let engine = fuel::instrument(&files::read(&setup::vendored_packages().join("quickjs-wasi/quickjs.wasm"))?)?;
    files::write(&dir.join(MODULES[1]), if dev { gzip::compress_fast(&engine) } else { gzip::compress(&engine) })
}

/// Bundles a module with everything that it imports.
fn bundle(entry: &Path, output: &Path) -> Result<()> {
    let mut esbuild = setup::esbuild();
    esbuild.arg(entry).arg(format!("--outfile={}", output.display())).env("NODE_PATH", setup::vendored_packages());
    esbuild.args(["--bundle", "--format=esm", "--minify", "--allow-overwrite", "--log-level=warning"]);
    shell::run_logged(esbuild.arg(minify::esbuild_target()), "bundling the protocol editor's scripts", "esbuild-editor")
}
