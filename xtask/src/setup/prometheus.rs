//! Finds and installs `promtool`, which tests the exported Prometheus rules.

use super::{
    Tool,
    apt::{self, APT_LOCK},
    tools_dir,
};
use crate::shell;
use anyhow::{Result, ensure};
use std::path::PathBuf;

pub const PROMTOOL: Tool = Tool {
    name: "promtool",
    find: || Ok(promtool().map(|path| path.display().to_string())),
    install_time: "a few seconds",
    install,
    lock: &APT_LOCK,
};

/// Finds `promtool`: a system installation, or the copy in `.tools/`.
pub fn promtool() -> Option<PathBuf> {
    shell::which("promtool")
        .or_else(|| Some(tools_dir("prometheus").join("usr/bin/promtool")).filter(|path| path.is_file()))
}

/// Installing Debian's package would start a Prometheus server, so this only unpacks it.
fn install() -> Result<()> {
    let dir = tools_dir("prometheus");
    // Debian 12 ships the tool in `prometheus`. Later releases have a separate package.
    for package in ["prometheus", "promtool"] {
        if !apt::unpack(&[package], &dir)? || promtool().is_some() {
            break;
        }
    }
    ensure!(promtool().is_some(), "the tests need promtool: install Prometheus, and make sure that it is on the PATH");
    Ok(())
}
