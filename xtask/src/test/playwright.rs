//! Runs Playwright. The `FAULTLINE_*` variables set here are read by `tests/e2e/playwright.config.js`.

use crate::{build, files, setup, shell};
use anyhow::{Context, Result};
use std::{net::TcpListener, path::Path, process::Command};

/// The site's path below the web server's root. It is arbitrary, and proves that the site works in a subdirectory.
pub const NESTED_PATH: &str = "a/nested/folder";

/// Creates a `playwright test` command for the site at `nested_path` below `server_root`.
pub fn command(server_root: &Path, nested_path: &str, port: u16) -> Result<Command> {
    let browser = setup::headless_chromium().context("Chromium not found; run `cargo xtask setup`")?;
    let mut command = shell::command(setup::e2e_dir().join("node_modules/.bin/playwright"));
    command
        .arg("test")
        .current_dir(setup::e2e_dir())
        .env_remove("FAULTLINE_SUITE")
        .env("FAULTLINE_CHROME", browser)
        .envs(setup::chromium().map(|path| ("FAULTLINE_FULL_CHROME", path)))
        .envs(setup::firefox().map(|path| ("FAULTLINE_FIREFOX", path)))
        .envs(setup::nginx().map(|path| ("FAULTLINE_NGINX", path)))
        .envs(setup::apache().map(|path| ("FAULTLINE_APACHE", path)))
        .env("FAULTLINE_SERVER_ROOT", server_root)
        .env("FAULTLINE_NESTED", nested_path)
        .env("FAULTLINE_PORT", port.to_string())
        .env("FAULTLINE_ANKI", setup::anki_dir());
    Ok(command)
}

/// Runs a [`command`], and appends the titles of tests that passed only on retry to `flaky_tests`.
pub fn run(command: &mut Command, step: &str, flaky_tests: &mut Vec<String>) -> Result<()> {
    let report = crate::root().join(build::WORK_DIR).join("flaky-tests.txt");
    files::write(&report, "")?;
    let outcome = shell::run(command.env("FAULTLINE_FLAKY_REPORT", &report), step);
    let titles = files::read_to_string(&report).unwrap_or_default();
    flaky_tests.extend(titles.lines().filter(|title| !title.is_empty()).map(String::from));
    outcome
}

/// Returns a loopback port that is currently unused.
pub fn free_port() -> Result<u16> {
    let listener = TcpListener::bind("127.0.0.1:0").context("cannot open a port")?;
    Ok(listener.local_addr()?.port())
}
