//! The compiled program: from source to the files in the site's folder `program/`.
//!
//! ```text
//! source ─cargo▶ one wasm file ─bundle▶ main module, pieces, glue ─Binaryen▶ small ones ─pack▶ parts
//! ```
//!
//! A release is cut into parts that a page fetches when it needs them (`src/parts.rs` of the app). A development build
//! stays in one piece, which is made faster, and so does a release that has to do without the splitter. Two small
//! programs run in threads beside the page: one runs the programs of readers, and one does long jobs. All of it is one
//! folder: the glue and the parts name each other, so none of them can carry its own hash.

use crate::{
    assets::files,
    build::{Kind, copy},
    bundle_tools, chunks, minify_imports, setup, shell,
    sizes::{gzip, kilobytes, quick_gzip},
};
use anyhow::{Context, Result};
use std::{
    cmp::Reverse,
    env, fs,
    path::{Path, PathBuf},
    thread,
};

/// The folder of the program, in the site's sources and in its assets.
pub const FOLDER: &str = "program/";
/// The glue, which starts the program.
pub const GLUE: &str = "program/faultline.js";
/// What fetches the parts of a program that is cut.
pub const PART_LOADER: &str = "program/__wasm_split.js";
/// The main module.
pub const MAIN: &str = "program/faultline_bg.wasm";
/// The main module as the splitter leaves it in that folder, without glue.
const UNBOUND: &str = "faultline.wasm";
/// The folder in it of the program that runs what readers write, beside one page alone.
pub const WORKER: &str = "worker/";
/// The folder of the program that does long jobs. No page needs it: without it they are done on the page.
pub const JOBS: &str = "jobs/";
/// Their packages.
const WORKER_PACKAGE: &str = "faultline-worker";
const JOBS_PACKAGE: &str = "faultline-jobs-worker";
/// The script that answers for both, wherever they run.
const ANSWERS: &str = "answers.js";
/// The compressed module of the program for jobs, as its script names it.
const JOBS_MODULE: &str = "jobs.bin";

/// Makes the program's folder in `site` and gives the parts: a line each, of its name and its files.
pub fn make(site: &Path, kind: Kind) -> Result<String> {
    let (dev, is_split) = (kind.is_dev(), kind.is_split());
    println!("compiling the program ({})", if dev { "development" } else { "release" });
    // All in one go. Each by itself would ask for other features of what they share, and compile the model again.
    let mut more = vec!["--package", WORKER_PACKAGE, "--package", JOBS_PACKAGE, "--no-default-features"];
    more.extend(is_split.then_some("--features=faultline/split"));
    let wasm = compile("faultline", &crate::root(), dev, &more)?;
    let beside = |package: &str| wasm.with_file_name(format!("{package}.wasm"));
    println!("making its glue{}", if is_split { " and its parts" } else { "" });
    let folder = site.join(FOLDER);
    bundle(&wasm, &folder, is_split)?;
    make_worker(&beside(WORKER_PACKAGE), &folder.join(WORKER), "worker.js")?;
    make_jobs(&beside(JOBS_PACKAGE), &folder.join(JOBS), dev)?;
    if dev {
        return Ok(String::new());
    }
    shrink(&folder)?;
    minify_imports::shorten(&site.join(MAIN), &site.join(GLUE))?;
    if is_split { chunks::pack(&folder) } else { Ok(String::new()) }
}

/// Makes the folder of a worker's program, with the script that a thread starts.
fn make_worker(wasm: &Path, folder: &Path, script: &str) -> Result<()> {
    bundle(wasm, folder, false)?;
    [script, ANSWERS]
        .into_iter()
        .try_for_each(|name| copy(&crate::root().join("xtask/tools").join(name), &folder.join(name)))
}

/// Makes the program for jobs. Its module is compressed at once, so it is not shrunk: it is made for speed.
fn make_jobs(wasm: &Path, folder: &Path, dev: bool) -> Result<()> {
    make_worker(wasm, folder, "jobs.js")?;
    let module = folder.join(MAIN.replace(FOLDER, ""));
    let pack = if dev { quick_gzip } else { gzip };
    fs::read(&module)
        .and_then(|bytes| fs::write(folder.join(JOBS_MODULE), pack(&bytes)))
        .and_then(|()| fs::remove_file(&module))
        .with_context(|| format!("cannot compress {}", module.display()))
}

/// Compiles the package in `source` to one wasm file; `more` goes to cargo.
pub fn compile(package: &str, source: &Path, dev: bool, more: &[&str]) -> Result<PathBuf> {
    let mut cargo = shell::cargo();
    cargo.current_dir(source).env("CARGO_TARGET_DIR", shell::target());
    cargo.args(["build", "--package", package, "--bins", "--target", "wasm32-unknown-unknown"]);
    if dev {
        // Debug information would be more than half of the file, and the bundler leaves it out.
        cargo.env("CARGO_PROFILE_DEV_DEBUG", "false");
    } else {
        cargo.arg("--release").env("CARGO_ENCODED_RUSTFLAGS", anonymous_paths());
    }
    shell::run(cargo.args(more), "compiling the program")?;
    let profile = if dev { "debug" } else { "release" };
    Ok(shell::target().join("wasm32-unknown-unknown").join(profile).join(format!("{package}.wasm")))
}

/// Compiler flags that keep this machine's folders out of the panic messages, so that every machine builds equal bytes.
///
/// In the form of `CARGO_ENCODED_RUSTFLAGS`, which allows for folders with spaces.
fn anonymous_paths() -> String {
    let home = env::var_os("HOME").map(PathBuf::from).unwrap_or_default();
    let cargo = env::var_os("CARGO_HOME").map_or_else(|| home.join(".cargo"), PathBuf::from);
    let remap = |from: &Path, to: &str| format!("--remap-path-prefix={}={to}", from.display());
    let given = env::var("RUSTFLAGS").unwrap_or_default();
    let mut flags: Vec<String> = given.split_whitespace().map(String::from).collect();
    flags.extend([remap(&cargo, "cargo"), remap(&crate::root(), ".")]);
    flags.join("\u{1f}")
}

/// Makes what a browser loads from a wasm file.
pub fn bundle(wasm: &Path, folder: &Path, is_split: bool) -> Result<()> {
    setup::ensure_bundler(is_split)?;
    let bind = |wasm: &Path| {
        let mut bind = shell::command(bundle_tools::path(bundle_tools::BIND)?);
        shell::run(bind.arg(wasm).arg(folder).args(is_split.then_some("--split")), "making the program's glue")
    };
    if !is_split {
        return bind(wasm);
    }
    shell::run(shell::command(bundle_tools::path(bundle_tools::CUT)?).arg(wasm).arg(folder), "cutting the program")?;
    let main = folder.join(UNBOUND);
    bind(&main)?;
    fs::remove_file(&main).with_context(|| format!("cannot remove {}", main.display()))
}

/// Optimises all wasm files in a folder for size, on all cores.
pub fn shrink(folder: &Path) -> Result<()> {
    println!("shrinking it");
    let size = |path: &PathBuf| fs::metadata(path).map_or(0, |data| data.len());
    let mut all: Vec<PathBuf> =
        files(folder)?.into_iter().filter(|path| path.ends_with(".wasm")).map(|path| folder.join(path)).collect();
    all.sort_by_key(|path| Reverse(size(path)));
    let before: u64 = all.iter().map(size).sum();
    let n_cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let running: Vec<_> = (0..n_cores)
            .map(|core| {
                // By turns, from large to small: every core has as much to do.
                let mut node = setup::shrinker();
                node.args(all.iter().skip(core).step_by(n_cores));
                scope.spawn(move || shell::run_quietly(&mut node, "shrinking the program", &format!("shrink-{core}")))
            })
            .collect();
        running.into_iter().try_for_each(|thread| thread.join().expect("a step fails without a panic"))
    })?;
    println!("  {} → {}", kilobytes(before), kilobytes(all.iter().map(size).sum()));
    Ok(())
}
