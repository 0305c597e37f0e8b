//! Checks for Python, and installs pinned pip packages into `.tools/`.

use super::{Tool, tools_dir};
use crate::{files, shell};
use anyhow::{Context, Result};
use std::{env, ffi::OsString, fs, path::PathBuf, sync::Mutex};

struct PipPackage {
    name: &'static str,
    version: &'static str,
}

const ANKI_PACKAGE: PipPackage = PipPackage { name: "anki", version: "26.9.3" };
const RUFF_PACKAGE: PipPackage = PipPackage { name: "ruff", version: "0.17.8" };
const MYPY_PACKAGE: PipPackage = PipPackage { name: "mypy", version: "2.5.0" };
/// A marker file, written once the installation has succeeded.
const INSTALLED_VERSION_FILE: &str = "installed-version";

static PIP_LOCK: Mutex<()> = Mutex::new(());

pub const PYTHON: Tool = Tool::prerequisite("Python", find_python);
/// Anki's own library, with which the end-to-end tests import exported decks.
pub const ANKI: Tool = Tool {
    name: "the Anki library",
    find: || Ok(ANKI_PACKAGE.find()),
    install_time: "a few seconds",
    install: || ANKI_PACKAGE.install(),
    lock: &PIP_LOCK,
};
pub const RUFF: Tool = Tool {
    name: "ruff",
    find: || Ok(RUFF_PACKAGE.find()),
    install_time: "a few seconds",
    install: || RUFF_PACKAGE.install(),
    lock: &PIP_LOCK,
};
pub const MYPY: Tool = Tool {
    name: "mypy",
    find: || Ok(MYPY_PACKAGE.find()),
    install_time: "a few seconds",
    install: || MYPY_PACKAGE.install(),
    lock: &PIP_LOCK,
};

/// Returns the `PYTHONPATH` for ruff and mypy.
pub fn python_linters_path() -> Result<OsString> {
    Ok(env::join_paths([RUFF_PACKAGE.name, MYPY_PACKAGE.name].map(tools_dir))?)
}

/// Returns the `PYTHONPATH` entry for the Anki library.
pub fn anki_dir() -> PathBuf {
    tools_dir(ANKI_PACKAGE.name)
}

fn find_python() -> Result<Option<String>> {
    let version = shell::output(shell::command("python3").arg("--version"));
    version.map(Some).context("python3 not found; install Python 3, whose web server the browser tests use")
}

impl PipPackage {
    fn find(&self) -> Option<String> {
        let dir = tools_dir(self.name);
        let installed = fs::read_to_string(dir.join(INSTALLED_VERSION_FILE)).unwrap_or_default();
        (installed == self.version).then(|| dir.display().to_string())
    }

    fn install(&self) -> Result<()> {
        let PipPackage { name, version } = self;
        let dir = tools_dir(name);
        let mut pip = shell::command("python3");
        pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--upgrade", "--target"]);
        pip.arg(&dir).arg(format!("{name}=={version}"));
        shell::run_logged(&mut pip, &format!("installing {name}"), "pip")?;
        files::write(&dir.join(INSTALLED_VERSION_FILE), version)
    }
}
