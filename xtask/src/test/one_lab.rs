//! Selects the tests of `cargo xtask test --lab`.

use crate::shell;
use anyhow::Result;

/// Runs the tests in the lab's crate.
pub fn native_tests(lab: &str) -> Result<()> {
    let package = format!("lab-{}", lab.replace('_', "-"));
    shell::run(shell::cargo().args(["test", "--package", &package]), "the lab's native tests")
}

/// Returns Playwright's filter for the lab's own spec files, and for the tests whose title starts with its id.
pub fn playwright_filter(lab: &str) -> String {
    format!(r"--grep= {}-(lab|problems|systems)\.spec\.js | {lab}: ", lab.replace('_', "-"))
}
