//! Checks for Node, and installs npm packages from the repository's lock files.

use super::{Tool, parse_version, tools_dir};
use crate::{files, shell};
use anyhow::{Context, Result, bail};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::Mutex,
};

const MIN_NODE_VERSION: u32 = 20;
/// A copy of the lock file that the packages were installed from, written once the installation has succeeded.
const INSTALLED_LOCK_FILE: &str = "node_modules/.installed-lock.json";

static NPM_LOCK: Mutex<()> = Mutex::new(());

pub const NODE: Tool = Tool::prerequisite("Node", find_node);
pub const OPTIMISERS: Tool = Tool {
    name: "Binaryen and the minifiers",
    find: || Ok(find_packages("xtask/tools", &optimisers_dir())),
    install_time: "a few seconds",
    install: || install_packages("xtask/tools", &optimisers_dir()),
    lock: &NPM_LOCK,
};
/// The packages that ship with the site.
pub const VENDORED_PACKAGES: Tool = Tool {
    name: "the site's JavaScript libraries",
    find: || Ok(find_packages("xtask/scripts", &vendored_dir())),
    install_time: "a few seconds",
    install: || install_packages("xtask/scripts", &vendored_dir()),
    lock: &NPM_LOCK,
};
pub const E2E_PACKAGES: Tool = Tool {
    name: "the JavaScript test tools",
    find: || Ok(find_packages("tests/e2e", &e2e_dir())),
    install_time: "a few seconds",
    install: || npm_ci("tests/e2e", &e2e_dir()),
    lock: &NPM_LOCK,
};

/// Returns the directory of the browser tests, which is an npm package of its own.
pub fn e2e_dir() -> PathBuf {
    crate::root().join("tests/e2e")
}

fn optimisers_dir() -> PathBuf {
    tools_dir("npm")
}

fn vendored_dir() -> PathBuf {
    tools_dir("scripts")
}

/// Returns the `node_modules` directory of the packages that ship with the site.
pub fn vendored_packages() -> PathBuf {
    vendored_dir().join("node_modules")
}

/// Returns the name and entry file of each npm module that the site's scripts import as `./<name>.js`.
pub fn vendored_modules() -> [(&'static str, PathBuf); 3] {
    [("fflate", "esm/browser.js"), ("numfmt", "dist/index.js"), ("qr", "index.js")]
        .map(|(name, entry)| (name, vendored_packages().join(name).join(entry)))
}

/// Returns the name and licence file of each package in the lock file, choosing MIT for a dual-licensed one.
pub fn vendored_licences() -> Result<Vec<(String, PathBuf)>> {
    let lock_file = files::read_to_string(&crate::root().join("xtask/scripts/package-lock.json"))?;
    let names = lock_file.lines().filter_map(|line| line.trim().strip_prefix("\"node_modules/")?.split('"').next());
    let licence = |name: &str| {
        let package = vendored_packages().join(name);
        let mit = package.join("LICENSE-MIT");
        (name.to_owned(), if mit.exists() { mit } else { package.join("LICENSE") })
    };
    Ok(names.map(licence).collect())
}

pub fn esbuild() -> Command {
    shell::command(optimisers_dir().join("node_modules/.bin/esbuild"))
}

/// Finds the Lightning CSS binary in the package for this platform. The install script that would link it is not run.
pub fn lightningcss() -> Result<PathBuf> {
    let packages = fs::read_dir(optimisers_dir().join("node_modules")).into_iter().flatten().flatten();
    packages
        .filter(|package| package.file_name().to_string_lossy().starts_with("lightningcss-cli-"))
        .map(|package| package.path().join("lightningcss"))
        // On Linux, npm may install the builds for both glibc and musl.
        .find(|binary| shell::output(shell::command(binary).arg("--version")).is_some())
        .context("Lightning CSS has no binary that runs on this machine; delete .tools/npm and try again")
}

/// Creates a command that optimises wasm files in place with Binaryen. Pass the files as arguments.
pub fn wasm_opt() -> Command {
    let mut node = shell::command("node");
    node.arg("xtask/tools/shrink.mjs").arg(optimisers_dir().join("node_modules/binaryen/index.js"));
    node
}

fn find_node() -> Result<Option<String>> {
    let advice = format!("install Node {MIN_NODE_VERSION} or newer with npm, for example from https://nodejs.org");
    let Some(version) = shell::output(shell::command("node").arg("--version")) else {
        bail!("Node not found; {advice}");
    };
    if parse_version(&version).first() < Some(&MIN_NODE_VERSION) {
        bail!("Node {version} is too old; {advice}");
    }
    if shell::which("npm").is_none() {
        bail!("found Node {version} but not npm; {advice}");
    }
    Ok(Some(version))
}

/// Returns the `node_modules` in `install_dir` if it was installed from the current lock file of `package`.
fn find_packages(package: &str, install_dir: &Path) -> Option<String> {
    let current = fs::read(crate::root().join(package).join("package-lock.json")).ok()?;
    let installed = fs::read(install_dir.join(INSTALLED_LOCK_FILE)).ok()?;
    (current == installed).then(|| install_dir.join("node_modules").display().to_string())
}

/// Installs the dependencies of `package`, a directory of the repository, into `install_dir`.
fn install_packages(package: &str, install_dir: &Path) -> Result<()> {
    for name in ["package.json", "package-lock.json"] {
        files::copy(&crate::root().join(package).join(name), &install_dir.join(name))?;
    }
    npm_ci(package, install_dir)
}

fn npm_ci(package: &str, dir: &Path) -> Result<()> {
    let mut npm = shell::command("npm");
    npm.args(["ci", "--no-audit", "--no-fund", "--ignore-scripts"])
        .current_dir(dir)
        .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    shell::run_logged(&mut npm, &format!("installing the npm packages of {package}"), "npm")?;
    files::copy(&dir.join("package-lock.json"), &dir.join(INSTALLED_LOCK_FILE))
}
