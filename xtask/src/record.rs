//! `cargo xtask record`: runs the recorder in `validation/recorder/` against real servers, and lints it.

use crate::{setup, shell};
use anyhow::{Result, ensure};
use std::process::Command;

/// The options of `cargo xtask record`.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// Whether to compare the outcomes with the existing recordings instead of replacing them.
    pub check: bool,
    /// Selects the scenarios whose names start with one of these. Empty for all.
    pub prefixes: Vec<String>,
}

pub fn run(options: &Options) -> Result<()> {
    ensure!(cfg!(target_os = "linux"), "the recorder needs Linux, because its proxy identifies servers through /proc");
    setup::ensure(setup::RECORD)?;
    let mut recorder = python();
    recorder.arg("record.py").args(options.check.then_some("--check")).args(&options.prefixes);
    shell::run(recorder.env("PATH", setup::servers_path()?), "the recorder")
}

/// Checks the recorder's formatting, lints and types.
pub fn lint() -> Result<()> {
    for tool in ["ruff format --check", "ruff check", "mypy"] {
        shell::run(python().arg("-m").args(tool.split(' ')).env("PYTHONPATH", setup::python_linters_path()?), tool)?;
    }
    Ok(())
}

fn python() -> Command {
    let mut python = shell::command("python3");
    // -B writes no bytecode into the repository.
    python.arg("-B").current_dir(crate::root().join("validation/recorder"));
    python
}
