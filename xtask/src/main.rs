//! Faultline's build tool: `cargo xtask <command>` serves, builds, tests and benchmarks the site.
//!
//! [`cli`] parses the command line. Each command installs the tools it needs ([`setup`]), mostly into the git-ignored
//! `.tools/`. Start reading at [`build`] for the build pipeline and at [`mod@test`] for the test tiers.

mod assets;
mod background;
mod bench;
mod build;
mod bundle_tools;
mod chunks;
mod cli;
mod dev_build;
mod editor;
mod files;
mod first_load;
mod fuel;
mod gzip;
mod install_test;
mod licences;
mod lms;
mod minify;
mod minify_imports;
mod native_tools;
mod precache;
mod record;
mod references;
mod screenshots;
mod serve;
mod setup;
mod shell;
mod single_file;
mod size_ceilings;
mod sizes;
mod styles;
mod test;
mod trunk;
mod verify_site;
mod wasm;
mod watch;

use cli::Command;
use std::{path::PathBuf, process::ExitCode};

fn main() -> ExitCode {
    if cfg!(windows) {
        eprintln!("warning: building the site needs Linux or macOS. On Windows, use WSL (`wsl --install`).");
    }
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = cli::parse(&arguments).and_then(|command| match command {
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
    });
    background::cancel_all();
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Returns the root directory of the repository.
fn root() -> PathBuf {
    let manifest_dir = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    manifest_dir.parent().unwrap_or(&manifest_dir).to_path_buf()
}
