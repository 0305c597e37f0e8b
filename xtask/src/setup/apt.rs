//! Installs Debian packages.

use crate::{files, shell};
use anyhow::Result;
use std::{path::Path, sync::Mutex};

/// The lock for all tools that apt may install, because only one apt can run at a time.
pub static APT_LOCK: Mutex<()> = Mutex::new(());

/// Installs packages. Returns `false` without trying unless xtask runs as root on Debian or a derivative.
pub fn install(packages: &[&str]) -> Result<bool> {
    if !is_available() || !shell::is_root() {
        return Ok(false);
    }
    apt_get(&["update"], &crate::root())?;
    apt_get(&[&["install", "-y", "--no-install-recommends"], packages].concat(), &crate::root())?;
    Ok(true)
}

/// Unpacks packages into `dir` without installing them, so that no service starts and root is not needed. Returns
/// `false` without trying unless the system is Debian or a derivative.
pub fn unpack(packages: &[&str], dir: &Path) -> Result<bool> {
    if !is_available() {
        return Ok(false);
    }
    files::recreate_dir(dir)?;
    if shell::is_root() {
        apt_get(&["update"], dir)?;
    }
    apt_get(&[&["download"], packages].concat(), dir)?;
    for archive in files::list(dir)? {
        let mut dpkg = shell::command("dpkg-deb");
        shell::run_logged(dpkg.args(["--extract", &archive, "."]).current_dir(dir), "unpacking a package", "dpkg")?;
    }
    Ok(true)
}

fn is_available() -> bool {
    Path::new("/etc/debian_version").exists() && shell::which("apt-get").is_some()
}

fn apt_get(args: &[&str], dir: &Path) -> Result<()> {
    let mut apt_get = shell::command("apt-get");
    apt_get.args(["-o", "Acquire::Retries=3"]).args(args).current_dir(dir).env("DEBIAN_FRONTEND", "noninteractive");
    shell::run_uninterrupted(&mut apt_get, &format!("apt-get {}", args.join(" ")), "apt")
}
