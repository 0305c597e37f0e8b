//! Runs rustfmt, clippy and rustdoc.
//!
//! Their findings change with every Rust release. They therefore fail the run only on the tested compiler, which CI
//! uses. On any other they are shown, and the tests still run.
//!
//! They yield to a site build in the background, which takes longer and later leaves a core idle.

use crate::{files, shell};
use anyhow::Result;
use std::env;

/// The version of the tested compiler. The workflows read the same file.
const TESTED_VERSION: &str = include_str!("../../../.ci/rust-version").trim_ascii();

pub const NATIVE: &str = "--workspace --all-targets";
/// Uses the features of the release build.
pub const WASM: &str = "--package faultline --lib --bins --test browser --target wasm32-unknown-unknown \
                        --no-default-features --features split";

pub fn check_formatting() -> Result<()> {
    // `cargo fmt --all` covers only workspace members.
    const STANDALONE: [&str; 4] =
        ["xtask/bundle/src", "xtask/empty-app/src", "xtask/model-bench/src", "xtask/search-bench/src"];
    let mut rustfmt = shell::command("rustfmt");
    rustfmt.args(["--check", "--edition", "2024"]);
    for dir in STANDALONE.map(|dir| crate::root().join(dir)) {
        rustfmt.args(files::list(&dir)?.iter().filter(|path| path.ends_with(".rs")).map(|path| dir.join(path)));
    }
    shell::run(shell::cargo().args(["fmt", "--all", "--check"]), "the format check (fix it with `cargo fmt --all`)")
        .and_then(|()| shell::run(&mut rustfmt, "the format check (fix it with `rustfmt`)"))
        .or_else(|error| if are_fatal() { Err(error) } else { Ok(()) })
}

/// Runs clippy on [`NATIVE`] or [`WASM`].
pub fn clippy(targets: &str) -> Result<()> {
    shell::run(
        shell::low_priority_cargo().arg("clippy").args(targets.split_whitespace()).args(["--", level_flag()]),
        "clippy",
    )
}

/// Documents the libraries and `xtask/release`. The `faultline` binary is left out: its output would overwrite the library's.
pub fn check_docs() -> Result<()> {
    let flags = format!("{} {}", env::var("RUSTDOCFLAGS").unwrap_or_default(), level_flag());
    let mut cargo = shell::low_priority_cargo();
    // `--examples` enables the features of the dev-dependencies, so that the dependencies that clippy checked are reused.
    cargo.args([
        "doc",
        "--workspace",
        "--no-deps",
        "--document-private-items",
        "--lib",
        "--bin",
        "faultline-release",
        "--examples",
        "--keep-going",
    ]);
    shell::run(cargo.env("RUSTDOCFLAGS", flags.trim()), "rustdoc")
}

fn level_flag() -> &'static str {
    // The cap also covers new lints that are errors by default.
    if are_fatal() { "--deny=warnings" } else { "--cap-lints=warn" }
}

/// Returns whether lints fail the run, and prints a note if they do not.
fn are_fatal() -> bool {
    let compiler = shell::output(shell::command("rustc").arg("--version")).unwrap_or_default();
    let is_tested = is_tested(&compiler);
    if !is_tested {
        println!("note: lints fail the run only with Rust {TESTED_VERSION}, and this is {compiler}");
    }
    is_tested
}

fn is_tested(compiler: &str) -> bool {
    compiler.split(' ').nth(1) == Some(TESTED_VERSION)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_exact_release_is_the_tested_compiler() {
        assert!(is_tested(&format!("rustc {TESTED_VERSION} (59807616e 2026-04-14)")));
        assert!(!is_tested(&format!("rustc {TESTED_VERSION}-nightly (59807616e 2026-04-14)")));
        assert!(!is_tested("rustc 1.88.0"));
    }
}
