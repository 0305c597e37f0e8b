//! Finds and installs the Orca screen reader, and the desktop that `tests/e2e/orca/desktop.js` starts for it.

use super::{
    Tool,
    apt::{self, APT_LOCK},
};
use crate::shell;
use anyhow::{Result, ensure};

const PACKAGES: [&str; 10] = [
    "orca",
    "at-spi2-core",
    "dbus",
    "dbus-x11",
    "openbox",
    "speech-dispatcher-espeak-ng",
    "x11-xkb-utils",
    "x11-xserver-utils",
    "xdotool",
    "xvfb",
];

pub const ORCA: Tool =
    Tool { name: "Orca", find: find_orca, install_time: "about a minute", install: install_orca, lock: &APT_LOCK };

/// Asks dpkg, because several of the packages put no program on the `PATH`.
fn find_orca() -> Result<Option<String>> {
    ensure!(
        shell::which("dpkg-query").is_some(),
        "the screen reader tests need Debian or a derivative, with the packages {}",
        PACKAGES.join(" ")
    );
    if !PACKAGES.into_iter().all(is_installed) {
        return Ok(None);
    }
    Ok(shell::which("orca").map(|path| path.display().to_string()))
}

fn is_installed(package: &str) -> bool {
    let mut query = shell::command("dpkg-query");
    query.args(["--show", "--showformat=${db:Status-Status}", package]);
    shell::output(&mut query).is_some_and(|status| status == "installed")
}

fn install_orca() -> Result<()> {
    ensure!(
        apt::install(&PACKAGES)?,
        "the screen reader tests need Orca: run `apt-get install --no-install-recommends {}`",
        PACKAGES.join(" ")
    );
    Ok(())
}
