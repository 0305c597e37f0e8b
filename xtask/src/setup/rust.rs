//! Checks the Rust toolchain, and installs its components with rustup.

use super::{Tool, parse_version};
use crate::{files, shell};
use anyhow::{Context, Result, bail};
use std::{path::Path, sync::Mutex};

static RUSTUP_LOCK: Mutex<()> = Mutex::new(());

pub const RUSTC: Tool = Tool::prerequisite("rustc", find_rustc);
pub const LINT_COMPONENTS: Tool = Tool {
    name: "rustfmt and clippy",
    find: find_lint_components,
    install_time: "a few seconds",
    install: || rustup("rustfmt and clippy", &["component", "add", "rustfmt", "clippy"]),
    lock: &RUSTUP_LOCK,
};
pub const WASM_TARGET: Tool = Tool {
    name: "the wasm32 target",
    find: find_wasm_target,
    install_time: "a few seconds",
    install: || rustup("the wasm32 target", &["target", "add", "wasm32-unknown-unknown"]),
    lock: &RUSTUP_LOCK,
};

fn find_rustc() -> Result<Option<String>> {
    let manifest = files::read_to_string(&crate::root().join("Cargo.toml"))?;
    let minimum = manifest
        .lines()
        .find_map(|line| line.strip_prefix("rust-version = "))
        .context("Cargo.toml has no rust-version")?
        .trim_matches('"');
    let version = shell::output(shell::command("rustc").arg("--version"))
        .context("rustc not found; install Rust from https://rustup.rs")?;
    if parse_version(&version) < parse_version(minimum) {
        bail!("{version} is too old: Faultline needs rustc {minimum} or newer; run `rustup update stable`");
    }
    Ok(Some(version))
}

fn find_lint_components() -> Result<Option<String>> {
    Ok(match ["fmt", "clippy"].map(|name| shell::output(shell::cargo().args([name, "--version"]))) {
        [Some(fmt), Some(clippy)] => Some(format!("{fmt}, {clippy}")),
        _ => None,
    })
}

fn find_wasm_target() -> Result<Option<String>> {
    let sysroot = shell::output(shell::command("rustc").args(["--print", "sysroot"]));
    let sysroot = sysroot.context("cannot determine rustc's sysroot")?;
    let libraries = Path::new(&sysroot).join("lib/rustlib/wasm32-unknown-unknown/lib");
    Ok(libraries.is_dir().then(|| "wasm32-unknown-unknown".to_string()))
}

fn rustup(component: &str, args: &[&str]) -> Result<()> {
    if shell::which("rustup").is_none() {
        bail!(
            "cannot install {component} without rustup: use your system's package manager, or install Rust from \
             https://rustup.rs"
        );
    }
    shell::run_uninterrupted(shell::command("rustup").args(args), &format!("installing {component}"), "rustup")
}
