//! Compiles and runs the build's native tools: the prerenderer, the preview renderer and `xtask/release`.

use crate::{
    background::{self, Task},
    build::Mode,
    setup, shell,
};
use anyhow::Result;
use std::{path::Path, process::Command, thread};

pub const PRERENDERER: &str = "faultline";
pub const PREVIEW_RENDERER: &str = "faultline-previews";
pub const RELEASE_STEPS: &str = "faultline-release";

/// Creates a command for a tool that has been compiled.
pub fn command(tool: &str) -> Command {
    shell::command(shell::target_dir().join("debug").join(tool))
}

/// Runs a step of `xtask/release` on `path`.
pub fn release_step(step: &str, path: &Path) -> Result<()> {
    shell::run(command(RELEASE_STEPS).arg(step).arg(path), &format!("the release step `{step}`"))
}

/// Returns the tools that assemble a site.
pub fn for_mode(mode: Mode) -> &'static [&'static str] {
    if mode.is_dev() { &[PRERENDERER] } else { &[PRERENDERER, PREVIEW_RENDERER, RELEASE_STEPS] }
}

/// Starts compiling `tools`, to use the cores that the wasm build leaves idle.
///
/// That build takes longest and ends in one thread, so this one waits for the bundle tools and leaves it a core.
pub fn compile_in_background(mode: Mode, tools: &'static [&str]) -> Task<()> {
    background::spawn("prerenderer", move || {
        setup::ensure_bundle_tools(mode.is_split())?;
        let jobs = thread::available_parallelism().map_or(1, |cores| (cores.get() - 1).max(1));
        let mut cargo = shell::cargo();
        // The test profile optimises fewer packages.
        cargo.args(["build", "--profile", "test", "--jobs", &jobs.to_string()]);
        cargo.args(tools.iter().flat_map(|tool| ["--package", tool]));
        shell::run(&mut cargo, "compiling the prerenderer")
    })
}
