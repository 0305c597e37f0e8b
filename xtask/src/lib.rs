//! Faultline's build tool: `cargo xtask <command>` serves, builds, tests and benchmarks the site.
//!
//! [`cli`] parses the command line. Each command installs the tools it needs ([`setup`]), mostly into the git-ignored
//! `.tools/`. Start reading at [`build`] for the build pipeline and at [`mod@test`] for the test tiers.
//!
//! This is a library only so that `xtask/release` can share its public modules.

#![allow(rustdoc::private_intra_doc_links, reason = "the docs are read with their private items")]

mod assets;
mod background;
mod bench;
pub mod build;
mod build_info;
pub mod bundle_tools;
pub mod chunk_table;
mod cli;
mod content;
mod dev_build;
pub mod editor;
pub mod files;
pub mod first_load;
mod fuel;
pub mod gzip;
mod install_test;
pub mod licences;
pub mod minify;
mod native_tools;
mod optimiser;
pub mod precache;
mod record;
pub mod references;
mod screenshots;
mod serve;
pub mod setup;
pub mod shell;
pub mod size_ceilings;
pub mod sizes;
mod styles;
mod test;
mod trunk;
mod verify_site;
pub mod wasm;
mod watch;

use cli::Command;
use std::{path::PathBuf, process::ExitCode};

/// Runs the command line.
pub fn main() -> ExitCode {
    if cfg!(windows) {
        eprintln!("warning: building the site needs Linux or macOS. On Windows, use WSL (`wsl --install`).");
    }

    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = cli::parse(&arguments).and_then(run);
    background::cancel_all();

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(command: Command) -> anyhow::Result<()> {
    match command {
        Command::Serve { port } => serve::run(port),
        Command::Build(options) => build::run(&options),
        Command::Test(options) => test::run(&options),
        Command::Screenshots(options) => screenshots::run(&options),
        Command::Bench(options) => bench::run(&options),
        Command::Record(options) => record::run(&options),
        Command::Setup => setup::run(),
        Command::TrunkHook => trunk::complete_site(),
        Command::Help => {
            println!("{}", cli::USAGE);
            Ok(())
        }
    }
}

/// Returns the root directory of the repository.
pub fn root() -> PathBuf {
    let manifest_dir = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    manifest_dir.parent().unwrap_or(&manifest_dir).to_path_buf()
}
