//! Compiles and runs the build's native tools: the prerenderer and the preview renderer.

use crate::{
    background::{self, Task},
    build::Mode,
    setup, shell,
};
use std::{process::Command, thread};

pub const PRERENDERER: &str = "faultline";
pub const PREVIEW_RENDERER: &str = "faultline-previews";

/// Creates a command for a tool that has been compiled.
pub fn command(tool: &str) -> Command {
    shell::command(shell::target_dir().join("debug").join(tool))
}

/// Starts compiling the tools, to use the cores that the wasm build leaves idle.
///
/// That build takes longest and ends in one thread, so this one waits for the bundle tools and leaves it a core.
pub fn compile_in_background(mode: Mode) -> Task<()> {
    background::spawn("prerenderer", move || {
        setup::ensure_bundle_tools(mode.is_split())?;
        let jobs = thread::available_parallelism().map_or(1, |cores| (cores.get() - 1).max(1));
        let mut cargo = shell::cargo();
        // The test profile optimises fewer packages.
        cargo.args(["build", "--profile", "test", "--package", PRERENDERER, "--jobs", &jobs.to_string()]);
        if !mode.is_dev() {
            cargo.args(["--package", PREVIEW_RENDERER]);
        }
        shell::run(&mut cargo, "compiling the prerenderer")
    })
}
