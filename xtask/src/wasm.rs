//! Builds the wasm bundle: compiles, splits, binds and optimises the app and its two Web Workers.
//!
//! ```text
//! source ─cargo▶ one module ─split, wasm-bindgen▶ main module, glue, split modules ─Binaryen▶ optimised modules
//! ```
//!
//! A release is code-split into lazy-loaded chunks. Development and `--unsplit` builds stay in one module. The script
//! worker runs users' scripts, and the jobs worker runs long computations.
//!
//! All output goes into one directory, which is hashed as a whole: the glue and the chunk loader import each other, so
//! the files cannot carry individual content hashes.

use crate::{
    build::{Mode, WorkDir},
    bundle_tools, editor, files, gzip,
    optimiser::optimise,
    setup, shell,
};
use anyhow::Result;
use std::{
    env,
    path::{Path, PathBuf},
    thread,
};

/// The bundle's directory, relative to the site's sources.
pub const BUNDLE_DIR: &str = "program/";
/// The JavaScript glue from wasm-bindgen, which instantiates the main module.
pub const GLUE: &str = "program/faultline.js";
/// The script that fetches and instantiates chunks.
pub const CHUNK_LOADER: &str = "program/__wasm_split.js";
pub const MAIN_MODULE: &str = "program/faultline_bg.wasm";
/// The main module of a split build, which is packed like its chunks.
pub const PACKED_MAIN_MODULE: &str = "program/faultline_bg.bin";
/// The splitter's main module before wasm-bindgen has processed it.
const UNBOUND_MODULE: &str = "faultline.wasm";

/// The directory of the script worker and the code editor within the bundle. Only the protocol editor loads it.
pub const SCRIPT_WORKER_DIR: &str = "worker/";
/// The jobs worker's directory within the bundle. It is optional: without it, jobs run on the main thread.
pub const JOBS_WORKER_DIR: &str = "jobs/";
const SCRIPT_WORKER_PACKAGE: &str = "faultline-script-worker";
const JOBS_WORKER_PACKAGE: &str = "faultline-jobs-worker";
/// The message handler that both workers share.
const MESSAGE_HANDLER: &str = "answers.js";
/// The jobs worker's gzipped module, under the name that `jobs.js` fetches.
const JOBS_MODULE: &str = "jobs.bin";

/// The cargo profile of development builds. The root `Cargo.toml` explains why it is not `dev`.
const DEV_PROFILE: &str = "wasm-dev";
const RELEASE_PROFILE: &str = "wasm-release";

/// Clears the work directory's sources and builds the bundle there.
pub fn build(work: &WorkDir, mode: Mode) -> Result<()> {
    let dev = mode.is_dev();
    let split = mode.is_split();
    shell::progress(format!("Compiling the wasm bundle ({})", if dev { "development" } else { "release" }));
    // Separate cargo invocations would resolve different features and compile the model several times.
    let mut args = vec!["--package", SCRIPT_WORKER_PACKAGE, "--package", JOBS_WORKER_PACKAGE, "--no-default-features"];
    args.extend(split.then_some("--features=faultline/split"));
    let app = compile("faultline", &crate::root(), mode, &args)?;

    shell::progress(if split { "Splitting the bundle and running wasm-bindgen" } else { "Running wasm-bindgen" });
    files::recreate_dir(&work.sources())?;
    let dir = work.sources().join(BUNDLE_DIR);
    setup::ensure_bundle_tools(split)?;
    thread::scope(|scope| {
        let workers = scope.spawn(|| build_workers(&app, &dir, mode));
        bind(&app, &dir, mode)?;
        workers.join().expect("building the workers does not panic")
    })?;
    if dev { Ok(()) } else { optimise(&dir, &work.join("optimised")) }
}

/// Builds only the two workers and the code editor, for development, and writes them below `dir`.
pub fn build_dev_workers(dir: &Path) -> Result<()> {
    let module =
        compile(SCRIPT_WORKER_PACKAGE, &crate::root(), Mode::Development, &["--package", JOBS_WORKER_PACKAGE])?;
    build_workers(&module, dir, Mode::Development)
}

/// Builds the workers from their compiled modules, which are in the same directory as `sibling`.
fn build_workers(sibling: &Path, dir: &Path, mode: Mode) -> Result<()> {
    let module_of = |package: &str| sibling.with_file_name(format!("{package}.wasm"));
    editor::build(&module_of(SCRIPT_WORKER_PACKAGE), &dir.join(SCRIPT_WORKER_DIR), mode.is_dev())?;
    build_jobs_worker(&module_of(JOBS_WORKER_PACKAGE), &dir.join(JOBS_WORKER_DIR), mode.is_dev())
}

/// Writes a worker's module, glue and message handler to `dir`.
pub fn build_worker(module: &Path, dir: &Path) -> Result<()> {
    bind(module, dir, Mode::Unsplit)?;
    copy_tool(MESSAGE_HANDLER, dir)
}

fn copy_tool(name: &str, dir: &Path) -> Result<()> {
    files::copy(&crate::root().join("xtask/tools").join(name), &dir.join(name))
}

/// Builds the jobs worker. It is compiled for speed, and gzipping it here keeps [`optimise`] from shrinking it.
fn build_jobs_worker(module: &Path, dir: &Path, dev: bool) -> Result<()> {
    build_worker(module, dir)?;
    copy_tool("jobs.js", dir)?;
    let bound = dir.join(files::file_name(MAIN_MODULE));
    let compress = if dev { gzip::compress_fast } else { gzip::compress };
    files::write(&dir.join(JOBS_MODULE), compress(&files::read(&bound)?))?;
    files::remove(&bound)
}

/// Compiles `package` of the workspace at `workspace` for wasm32. Returns the path of its module.
pub fn compile(package: &str, workspace: &Path, mode: Mode, cargo_args: &[&str]) -> Result<PathBuf> {
    let profile = if mode.is_dev() { DEV_PROFILE } else { RELEASE_PROFILE };
    let mut cargo = shell::cargo();
    cargo.current_dir(workspace).env("CARGO_TARGET_DIR", shell::target_dir());
    cargo.args(["build", "--package", package, "--bins", "--target", "wasm32-unknown-unknown", "--profile", profile]);
    if !mode.is_dev() {
        cargo.env("CARGO_ENCODED_RUSTFLAGS", reproducible_rustflags());
    }
    shell::run(cargo.args(cargo_args), "compiling the wasm bundle")?;
    Ok(shell::target_dir().join("wasm32-unknown-unknown").join(profile).join(format!("{package}.wasm")))
}

/// Returns flags that remap local paths in panic messages, so that builds are reproducible across machines.
///
/// The result is in the format of `CARGO_ENCODED_RUSTFLAGS`, which allows spaces in paths.
fn reproducible_rustflags() -> String {
    let home = env::var_os("HOME").map(PathBuf::from).unwrap_or_default();
    let cargo_home = env::var_os("CARGO_HOME").map_or_else(|| home.join(".cargo"), PathBuf::from);
    let remap = |from: &Path, to: &str| format!("--remap-path-prefix={}={to}", from.display());
    let user_flags = env::var("RUSTFLAGS").unwrap_or_default();
    let mut flags: Vec<String> = user_flags.split_whitespace().map(String::from).collect();
    flags.extend([remap(&cargo_home, "cargo"), remap(&crate::root(), ".")]);
    flags.join("\u{1f}")
}

/// Runs wasm-bindgen on `module`, after the splitter if `mode` is split, and writes the output to `dir`.
pub fn bind(module: &Path, dir: &Path, mode: Mode) -> Result<()> {
    let split = mode.is_split();
    setup::ensure_bundle_tools(split)?;
    let bindgen = |module: &Path| {
        let mut bindgen = shell::command(bundle_tools::path(bundle_tools::BINDGEN)?);
        shell::run(bindgen.arg(module).arg(dir).args(split.then_some("--split")), "wasm-bindgen")
    };
    if !split {
        return bindgen(module);
    }
    let mut splitter = shell::command(bundle_tools::path(bundle_tools::SPLITTER)?);
    shell::run(splitter.arg(module).arg(dir), "splitting the wasm bundle")?;
    let main_module = dir.join(UNBOUND_MODULE);
    bindgen(&main_module)?;
    files::remove(&main_module)
}
