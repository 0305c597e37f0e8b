//! Compiles and caches the binaries of `xtask/bundle`: wasm-bindgen, the wasm splitter and the wasm test runner.
//!
//! They take minutes to compile and rarely change, so they live in the user's cache directory, keyed by a hash of their
//! sources and lock file. All checkouts on a machine share them, and different versions do not collide.

use crate::{assets::short_hash, files, shell};
use anyhow::{Context, Result};
use std::{env, fs, path::PathBuf, process::Command};

const PACKAGE_DIR: &str = "xtask/bundle";
/// The binary that runs wasm-bindgen.
pub const BINDGEN: &str = "bind";
/// The binary that splits the wasm bundle and merges the resulting modules.
pub const SPLITTER: &str = "cut";
/// The binary that runs wasm-bindgen tests in a browser.
pub const TEST_RUNNER: &str = "run-tests";

/// Returns the path of a tool in the cache, whether or not it is installed.
pub fn path(tool: &str) -> Result<PathBuf> {
    let package_dir = crate::root().join(PACKAGE_DIR);
    let mut hash_input = Vec::new();
    for path in files::list(&package_dir)?.into_iter().filter(|path| !path.starts_with("target/")) {
        hash_input.extend(path.as_bytes());
        hash_input.extend(files::read(&package_dir.join(&path))?);
    }
    let os = env::consts::OS;
    let arch = env::consts::ARCH;
    Ok(cache_dir().join(format!("{tool}-{os}-{arch}-{}", short_hash(&hash_input))))
}

/// Returns the path of a tool if it is cached and runs on this machine.
pub fn find(tool: &str) -> Result<Option<String>> {
    let path = path(tool)?;
    let runs = shell::output(shell::command(&path).arg("--version")).is_some();
    Ok(runs.then(|| path.display().to_string()))
}

/// Compiles `tools` and adds each to the cache with an atomic rename, because other processes may be reading it.
pub fn install(mut cargo: Command, tools: &[&str], cargo_args: &[&str]) -> Result<()> {
    let target_dir = shell::target_dir().join("bundle");
    cargo.current_dir(crate::root().join(PACKAGE_DIR)).env("CARGO_TARGET_DIR", &target_dir);
    shell::run_logged(cargo.args(["build", "--locked"]).args(cargo_args), "compiling xtask/bundle", "bundle")?;
    for tool in tools {
        let path = path(tool)?;
        let temporary = path.with_extension(std::process::id().to_string());
        files::copy(&target_dir.join("debug").join(tool), &temporary)?;
        fs::rename(&temporary, &path).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(())
}

fn cache_dir() -> PathBuf {
    let configured = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    let default = || env::var_os("HOME").map(|home| PathBuf::from(home).join(".cache"));
    configured.or_else(default).unwrap_or_else(|| crate::root().join(".tools")).join("faultline")
}
