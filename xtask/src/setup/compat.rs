//! Finds and installs the programs that the compatibility tests run: Firefox, WebKitGTK, nginx and Apache.

use super::{
    Tool,
    apt::{self, APT_LOCK},
    tools_dir,
};
use crate::shell;
use anyhow::{Result, ensure};
use std::{env, path::PathBuf};

pub const FIREFOX: Tool = Tool {
    name: "Firefox",
    find: || Ok(firefox().map(|path| path.display().to_string())),
    install_time: "about a minute",
    install: || install("Firefox", &["firefox-esr"]),
    lock: &APT_LOCK,
};
pub const WEBKIT: Tool = Tool {
    name: "WebKitGTK",
    find: || Ok(find_webkit()),
    install_time: "about a minute",
    install: install_webkit,
    lock: &APT_LOCK,
};
pub const NGINX: Tool = Tool {
    name: "nginx",
    find: || Ok(nginx().map(|path| path.display().to_string())),
    install_time: "a few seconds",
    install: install_nginx,
    lock: &APT_LOCK,
};
pub const APACHE: Tool = Tool {
    name: "Apache",
    find: || Ok(apache().map(|path| path.display().to_string())),
    install_time: "a few seconds",
    install: install_apache,
    lock: &APT_LOCK,
};

/// Finds Firefox: `$FIREFOX`, or a system installation.
pub fn firefox() -> Option<PathBuf> {
    env::var_os("FIREFOX")
        .map(PathBuf::from)
        .or_else(|| ["firefox-esr", "firefox"].into_iter().find_map(shell::which))
        .or_else(|| Some("/Applications/Firefox.app/Contents/MacOS/firefox".into()))
        .filter(|path| path.is_file())
}

/// Finds nginx: a system installation, or the copy in `.tools/`.
pub fn nginx() -> Option<PathBuf> {
    shell::which("nginx").or_else(|| Some(tools_dir("nginx").join("usr/sbin/nginx")).filter(|path| path.is_file()))
}

/// Finds Debian's Apache: a system installation, or the copy in `.tools/`.
pub fn apache() -> Option<PathBuf> {
    const PROGRAM: &str = "usr/sbin/apache2";
    [PathBuf::from("/"), tools_dir("apache")].map(|root| root.join(PROGRAM)).into_iter().find(|path| path.is_file())
}

fn find_webkit() -> Option<String> {
    if !cfg!(target_os = "linux") {
        return Some("needs Linux; its tests are skipped".into());
    }
    let has_display = ["xvfb-run", "xauth"].into_iter().all(|name| shell::which(name).is_some());
    if !has_display {
        return None;
    }
    shell::which("WebKitWebDriver").map(|path| path.display().to_string())
}

fn install(name: &str, packages: &[&str]) -> Result<()> {
    ensure!(apt::install(packages)?, "the tests need {name}: on Debian, run `apt-get install {}`", packages.join(" "));
    Ok(())
}

/// The driver's package has a different name from Ubuntu 26.04 on.
fn install_webkit() -> Result<()> {
    let install = |driver| apt::install(&[driver, "xvfb", "xauth"]);
    ensure!(
        install("webkit2gtk-driver").or_else(|_| install("webkitgtk-webdriver"))?,
        "the tests need WebKitGTK's WebDriver and Xvfb: on Debian or Ubuntu, run `apt-get install webkit2gtk-driver \
         xvfb xauth`. On newer releases, the first package is `webkitgtk-webdriver`"
    );
    Ok(())
}

/// Installing Debian's package would start a server on port 80, so this only unpacks it.
fn install_nginx() -> Result<()> {
    let is_unpacked = apt::unpack(&["nginx", "nginx-common"], &tools_dir("nginx"))?;
    ensure!(is_unpacked, "the tests need nginx: install it, and make sure that it is on the PATH");
    Ok(())
}

/// Only unpacks the packages, as for nginx.
fn install_apache() -> Result<()> {
    let is_unpacked = apt::unpack(&["apache2-bin", "libapr1", "libaprutil1", "media-types"], &tools_dir("apache"))?;
    ensure!(is_unpacked, "the tests need the package apache2-bin of Debian or Ubuntu");
    Ok(())
}
