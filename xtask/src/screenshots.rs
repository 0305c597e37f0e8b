//! The runner behind `cargo xtask screenshots`: serves a development build to `tests/e2e/screenshots/main.js`, which
//! writes the contact sheets and lists text problems.

use crate::{
    build::{self, Mode, WorkDir},
    serve, setup, shell,
    test::playwright::NESTED_PATH,
};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;

/// The directory of the contact sheets, relative to the repository's root.
const OUT_DIR: &str = "target/screenshots";

/// The options of `cargo xtask screenshots`.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// The ids of the labs. An empty list means all labs.
    pub labs: Vec<String>,
    /// Whether to use the dark theme.
    pub dark: bool,
    /// Whether to use the previous development build, if there is one.
    pub no_build: bool,
}

/// Writes the contact sheets. Fails if a lab panics or times out, but not because of text problems.
pub fn run(options: &Options) -> Result<()> {
    setup::ensure(setup::SMOKE)?;
    let url = serve::serve_dir(development_site(options.no_build)?)?;
    let browser = setup::headless_chromium().context("Chromium not found; run `cargo xtask setup`")?;
    let status = shell::command("node")
        .args(["tests/e2e/screenshots/main.js", "--url", &url, "--out", OUT_DIR])
        .args(options.dark.then_some("--dark"))
        .args(&options.labs)
        .env("FAULTLINE_CHROME", browser)
        .status()
        .context("cannot start node")?;
    ensure!(status.success(), "some screenshots could not be taken; see the output above");
    Ok(())
}

/// Builds the site in the smoke tests' directory, so that either command can reuse the other's build.
fn development_site(no_build: bool) -> Result<PathBuf> {
    let work = WorkDir::new("smoke");
    let site =
        build::Options { out_dir: work.join("root").join(NESTED_PATH), ..build::Options::new(Mode::Development) };
    if !(no_build && site.out_dir.exists()) {
        build::build_site(&site, &work)?;
    }
    Ok(site.out_dir)
}
