//! Finds Chromium and chromedriver, and installs them with apt or through Playwright.

use super::{
    Tool,
    apt::{self, APT_LOCK},
    e2e_dir, parse_version, tools_dir,
};
use crate::{files, shell};
use anyhow::{Context, Result, bail};
use std::{
    env,
    path::{Path, PathBuf},
    sync::atomic::{AtomicBool, Ordering},
};

/// Set when the headless shell cannot be installed, so that the full browser stands in for it.
static HEADLESS_SHELL_UNAVAILABLE: AtomicBool = AtomicBool::new(false);

pub const CHROMIUM: Tool = Tool {
    name: "Chromium",
    find: || Ok(chromium().map(|path| path.display().to_string())),
    install_time: "about a minute",
    install: install_chromium,
    lock: &APT_LOCK,
};
/// Chromium's headless shell. It opens a page in less than half the CPU time of the full browser (1.2 s against 3.2 s
/// on two busy cores), which halves the duration of the browser tests.
pub const HEADLESS_CHROMIUM: Tool = Tool {
    name: "headless Chromium",
    find: || Ok(headless_chromium().map(|path| path.display().to_string())),
    install_time: "up to a minute",
    install: install_headless_chromium,
    lock: &APT_LOCK,
};
pub const CHROMEDRIVER: Tool = Tool {
    name: "chromedriver",
    find: find_chromedriver,
    install_time: "about a minute",
    install: install_chromedriver,
    lock: &APT_LOCK,
};

/// Finds the full browser: `$CHROME`, a system installation, or Playwright's download.
pub fn chromium() -> Option<PathBuf> {
    const NAMES: &[&str] = &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    const MACOS_PATH: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
    env::var_os("CHROME")
        .map(PathBuf::from)
        .or_else(|| NAMES.iter().find_map(|name| shell::which(name)))
        .or_else(|| Some(PathBuf::from(MACOS_PATH)))
        .filter(|path| path.is_file())
        .or_else(downloaded_chromium)
}

/// Finds the browser for Playwright: `$CHROME`, the headless shell or, if that is unavailable, the full browser.
pub fn headless_chromium() -> Option<PathBuf> {
    const NAMES: [&str; 2] = ["chromium-headless-shell", "chrome-headless-shell"];
    if env::var_os("CHROME").is_some() || HEADLESS_SHELL_UNAVAILABLE.load(Ordering::Relaxed) {
        return chromium();
    }
    NAMES.iter().find_map(|name| shell::which(name)).or_else(|| downloaded_headless_shell(&tools_dir("browsers")))
}

/// Finds chromedriver: `$CHROMEDRIVER`, `$CHROMEWEBDRIVER/chromedriver` (set on hosted CI runners), or the system's.
pub fn chromedriver() -> Option<PathBuf> {
    env::var_os("CHROMEDRIVER")
        .map(PathBuf::from)
        .or_else(|| env::var_os("CHROMEWEBDRIVER").map(|dir| PathBuf::from(dir).join("chromedriver")))
        .or_else(|| shell::which("chromedriver"))
        .or_else(|| Some("/usr/lib/chromium-browser/chromedriver".into()))
        .filter(|path| path.is_file())
}

/// Asks Playwright for the browser that it has downloaded, whose path depends on the system.
fn downloaded_chromium() -> Option<PathBuf> {
    let mut node = shell::command("node");
    node.args(["--print", "require('@playwright/test').chromium.executablePath()"]).current_dir(e2e_dir());
    let path = shell::output(node.env("PLAYWRIGHT_BROWSERS_PATH", tools_dir("browsers")))?;
    Some(PathBuf::from(path)).filter(|path| path.is_file())
}

/// Searches Playwright's downloads for the headless shell, because Playwright has no API for its path.
fn downloaded_headless_shell(dir: &Path) -> Option<PathBuf> {
    let is_shell = |path: &String| matches!(files::file_name(path), "chrome-headless-shell" | "headless_shell");
    files::list(dir).ok()?.into_iter().rfind(is_shell).map(|path| dir.join(path))
}

/// Finds chromedriver and checks that its major version is the browser's, without which it refuses every session.
fn find_chromedriver() -> Result<Option<String>> {
    let Some(browser) = chromium() else { return Ok(None) };
    let Some(driver) = chromedriver() else { return Ok(None) };

    match (major_version(&browser), major_version(&driver)) {
        (Some(browser_version), Some(driver_version)) if browser_version != driver_version => bail!(
            "{} is version {browser_version}, but {} is version {driver_version}: install matching versions, or set \
             CHROME and CHROMEDRIVER",
            browser.display(),
            driver.display()
        ),
        _ => Ok(Some(driver.display().to_string())),
    }
}

fn major_version(program: &Path) -> Option<u32> {
    let output = shell::output(shell::command(program).arg("--version")).unwrap_or_default();
    parse_version(&output).first().copied()
}

fn install_chromium() -> Result<()> {
    if apt::install(&["chromium", "chromium-driver"])? {
        return Ok(());
    }
    let mut playwright = shell::command(e2e_dir().join("node_modules/.bin/playwright"));
    playwright.args(["install", "chromium"]).env("PLAYWRIGHT_BROWSERS_PATH", tools_dir("browsers"));
    shell::run_logged(&mut playwright, "downloading Playwright's Chromium", "chromium").context(
        "the tests need Chromium: install it (on Debian, `apt-get install chromium chromium-driver`), or set CHROME \
         to its path",
    )
}

fn install_headless_chromium() -> Result<()> {
    // Not every Debian derivative has this package, so a failure is not an error.
    if apt::install(&["chromium-headless-shell"]).unwrap_or(false) {
        return Ok(());
    }
    if chromium().is_none() {
        // Playwright's download includes the headless shell.
        install_chromium()?;
    }
    if headless_chromium().is_none() {
        HEADLESS_SHELL_UNAVAILABLE.store(true, Ordering::Relaxed);
    }
    Ok(())
}

fn install_chromedriver() -> Result<()> {
    if apt::install(&["chromium", "chromium-driver"])? {
        return Ok(());
    }
    bail!(
        "the tests need a chromedriver that matches the browser: install it (on Debian, `apt-get install \
         chromium-driver`), or set CHROMEDRIVER to its path"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_downloaded_headless_shell_of_any_system() {
        for path in ["1/chrome-headless-shell-mac-arm64/chrome-headless-shell", "1/chrome-linux/headless_shell"] {
            let dir = files::TempDir::new(&[(path, ""), ("1/other", "")]);
            assert_eq!(downloaded_headless_shell(&dir.0), Some(dir.0.join(path)));
        }
    }
}
