//! The tools that cut and bind the program and run its tests in a browser: `xtask/bundle`, compiled once for a machine.
//!
//! They take minutes to compile and seldom change. So the user's cache folder keeps them, under the hash of their
//! sources and of their lock: a second checkout finds them there, and other versions get other names.

use crate::{
    assets::{self, short_hash},
    shell,
};
use anyhow::{Context, Result};
use std::{env, fs, path::PathBuf, process::Command};

/// The package's folder.
const SOURCE: &str = "xtask/bundle";
/// Makes the glue.
pub const BIND: &str = "bind";
/// Cuts the program into parts, and merges modules.
pub const CUT: &str = "cut";
/// Runs tests.
pub const RUN_TESTS: &str = "run-tests";

/// Where a tool belongs.
pub fn path(tool: &str) -> Result<PathBuf> {
    let source = crate::root().join(SOURCE);
    let mut all = Vec::new();
    for path in assets::files(&source)?.into_iter().filter(|path| !path.starts_with("target/")) {
        all.extend(path.as_bytes());
        all.extend(fs::read(source.join(&path)).with_context(|| format!("cannot read {SOURCE}/{path}"))?);
    }
    let (os, processor) = (env::consts::OS, env::consts::ARCH);
    Ok(cache().join(format!("{tool}-{os}-{processor}-{}", short_hash(&all))))
}

/// Where a tool is, if it is there and runs on this machine.
pub fn find(tool: &str) -> Result<Option<String>> {
    let path = path(tool)?;
    let runs = shell::output(shell::command(&path).arg("--version")).is_some();
    Ok(runs.then(|| path.display().to_string()))
}

/// Compiles the tools; `more` goes to `cargo`. Each gets into the cache in one step: others may be looking for it.
pub fn install(mut cargo: Command, tools: &[&str], more: &[&str]) -> Result<()> {
    let target = shell::target().join("bundle");
    cargo.current_dir(crate::root().join(SOURCE)).env("CARGO_TARGET_DIR", &target);
    shell::run_quietly(cargo.args(["build", "--locked"]).args(more), "compiling the tools of xtask/bundle", "bundle")?;
    for tool in tools {
        let path = path(tool)?;
        let part = path.with_extension(std::process::id().to_string());
        fs::create_dir_all(cache())
            .and_then(|()| fs::copy(target.join("debug").join(tool), &part))
            .and_then(|_| fs::rename(&part, &path))
            .with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(())
}

/// The user's folder for what can be made anew.
fn cache() -> PathBuf {
    let given = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    let usual = || env::var_os("HOME").map(|home| PathBuf::from(home).join(".cache"));
    given.or_else(usual).unwrap_or_else(|| crate::root().join(".tools")).join("faultline")
}
