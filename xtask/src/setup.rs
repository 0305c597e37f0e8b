//! What the build needs beyond Rust, and how each missing part is installed.
//!
//! A [`Tool`] answers two questions: is it there, and how is it installed? Whatever can be installed inside the
//! repository goes into `.tools/` (git ignores it). Beyond that only three things change on the machine: rustup's wasm
//! target and components, and, as root on Debian, Chromium's packages. For everything else a sentence says what to
//! install.
//!
//! Left out: Windows. The commands are POSIX ones; under Windows, use WSL.

use crate::{bundle_tools, shell};
use anyhow::{Context, Result, anyhow, bail};
use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Instant,
};

/// Something that a command needs.
pub struct Tool {
    /// What it is called in messages.
    name: &'static str,
    /// Its version and place if it is there and good enough; `None` if it is to be installed; an error if only the user
    /// can help.
    find: fn() -> Result<Option<String>>,
    /// How long installing takes, for the one who waits.
    effort: &'static str,
    install: fn() -> Result<()>,
}

/// For `cargo xtask build` and `serve`.
const BUILD: &[Tool] = &[RUSTC, WASM_TARGET, NODE, SHRINKERS, NPM_SCRIPTS];
/// For the formatter and the lints.
pub const LINT: &[Tool] = &[RUSTC, COMPONENTS, WASM_TARGET];
/// For native tests.
pub const NATIVE: &[Tool] = &[RUSTC];
/// For wasm tests in a browser.
pub const BROWSER: &[Tool] = &[RUSTC, WASM_TARGET, NODE, TEST_RUNNER, E2E, CHROMIUM, CHROMEDRIVER];
/// For tests and measurements of the built site.
pub const SITE: &[Tool] = &[NODE, PYTHON, ANKI, E2E, CHROMIUM, HEADLESS];
/// For measuring our ring against others.
pub const RINGS: &[Tool] = &[NODE, NPM_RINGS];
/// For measuring our queues against others.
pub const QUEUES: &[Tool] = &[NODE, PYTHON, SIMPY];

const NODE_MAJOR: u32 = 20;
/// The package of Anki's library, which reads what we export, and that of SimPy.
const PIP_ANKI: (&str, &str) = ("anki", "26.9.3");
const PIP_SIMPY: (&str, &str) = ("simpy", "4.1.2");

const RUSTC: Tool = Tool { name: "rustc", find: find_rustc, effort: "", install: || Ok(()) };
const COMPONENTS: Tool = Tool {
    name: "rustfmt and clippy",
    find: find_components,
    effort: "a few seconds",
    install: || rustup("rustfmt and clippy", &["component", "add", "rustfmt", "clippy"]),
};
const WASM_TARGET: Tool = Tool {
    name: "wasm target",
    find: find_wasm_target,
    effort: "a few seconds",
    install: || rustup("the wasm target", &["target", "add", "wasm32-unknown-unknown"]),
};
const NODE: Tool = Tool { name: "Node", find: find_node, effort: "", install: || Ok(()) };
const SHRINKERS: Tool = Tool {
    name: "Binaryen and esbuild (npm)",
    find: || Ok(find_packages(&tools_folder("npm"), &crate::root().join("xtask/tools"))),
    effort: "a few seconds",
    install: || install_packages("xtask/tools", &tools_folder("npm"), "installing Binaryen and esbuild"),
};
const NPM_SCRIPTS: Tool = Tool {
    name: "QR codes, workbooks (npm)",
    find: || Ok(find_packages(&scripts_folder(), &crate::root().join("xtask/scripts"))),
    effort: "a few seconds",
    install: || {
        install_packages("xtask/scripts", &scripts_folder(), "installing what reads workbooks and makes QR codes")
    },
};
/// With the lowest priority: the program beside it ends with a long step on one core, which leaves the others free.
const BINDER: Tool = Tool {
    name: "what makes the glue",
    find: || bundle_tools::find(bundle_tools::BIND),
    effort: "about 2 minutes on 2 cores, once for this machine",
    install: || bundle_tools::install(shell::patient_cargo(), &[bundle_tools::BIND], &[]),
};
/// What makes the glue comes along with this tool and the next, because it is made of the same packages.
const CUTTER: Tool = Tool {
    name: "what cuts the program",
    find: || bundle_tools::find(bundle_tools::CUT),
    effort: "about 2 minutes on 2 cores, once for this machine",
    install: || bundle_tools::install(shell::cargo(), &[bundle_tools::BIND, bundle_tools::CUT], &["--features", "cut"]),
};
const TEST_RUNNER: Tool = Tool {
    name: "what runs wasm tests",
    find: || bundle_tools::find(bundle_tools::RUN_TESTS),
    effort: "about 3 minutes on 2 cores, once for this machine",
    install: || {
        bundle_tools::install(shell::cargo(), &[bundle_tools::BIND, bundle_tools::RUN_TESTS], &["--features", "tests"])
    },
};
const E2E: Tool = Tool {
    name: "Playwright and axe (npm)",
    find: || Ok(find_packages(&e2e_folder(), &e2e_folder())),
    effort: "a few seconds",
    install: || npm_ci(&e2e_folder(), "installing Playwright and axe"),
};
const NPM_RINGS: Tool = Tool {
    name: "hash rings (npm)",
    find: || Ok(find_packages(&rings_folder(), &crate::root().join("xtask/ring-bench"))),
    effort: "a few seconds",
    install: || install_packages("xtask/ring-bench", &rings_folder(), "installing hash rings"),
};
const CHROMIUM: Tool = Tool {
    name: "Chromium",
    find: || Ok(chromium().map(|path| path.display().to_string())),
    effort: "about a minute",
    install: install_chromium,
};
/// The same browser without the parts that draw its window: opening a page takes less than half the processor's time
/// (1.2 against 3.2 s on two busy cores), so the end-to-end tests take half as long.
const HEADLESS: Tool = Tool {
    name: "Chromium without a window",
    find: || Ok(headless().map(|path| path.display().to_string())),
    effort: "a few seconds",
    install: || {
        let is_there = apt_get(&["chromium-headless-shell"]).unwrap_or(false);
        NO_SHELL.store(!is_there, Ordering::Relaxed);
        Ok(())
    },
};
const CHROMEDRIVER: Tool =
    Tool { name: "chromedriver", find: find_chromedriver, effort: "about a minute", install: install_chromedriver };
const ANKI: Tool = Tool {
    name: "Anki's library (pip)",
    find: || Ok(find_pip(PIP_ANKI)),
    effort: "a few seconds",
    install: || install_pip(PIP_ANKI),
};
const SIMPY: Tool = Tool {
    name: "SimPy (pip)",
    find: || Ok(find_pip(PIP_SIMPY)),
    effort: "a few seconds",
    install: || install_pip(PIP_SIMPY),
};
const PYTHON: Tool = Tool { name: "Python", find: find_python, effort: "", install: || Ok(()) };

/// Sets up everything and lists it.
pub fn run() -> Result<()> {
    let mut seen: Vec<&str> = Vec::new();
    for tool in [LINT, BROWSER, BUILD, &[CUTTER, BINDER], SITE, RINGS, QUEUES].into_iter().flatten() {
        if !seen.contains(&tool.name) {
            seen.push(tool.name);
            let found = ensure_one(tool)?;
            println!("{:<26}{found}", tool.name);
        }
    }
    Ok(())
}

/// Installs what is missing; silent where nothing is.
pub fn ensure(tools: &[Tool]) -> Result<()> {
    tools.iter().try_for_each(|tool| ensure_one(tool).map(drop))
}

/// Installs what a build needs. What binds the program, and cuts one that `is_split`, takes minutes. It is needed only
/// once the program is compiled, so it is begun beside this thread, and [`ensure_bundler`] waits for it.
pub fn begin_build(is_split: bool) -> Result<()> {
    ensure(BUILD)?;
    // Whoever waits for it tries again, and hears why it fails.
    shell::beside(move || ensure_bundler(is_split));
    Ok(())
}

/// Installs what binds the program, and cuts one that `is_split`; or waits for the thread that does.
pub fn ensure_bundler(is_split: bool) -> Result<()> {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock();
    ensure(if is_split { &[CUTTER, BINDER] } else { &[BINDER] })
}

fn ensure_one(tool: &Tool) -> Result<String> {
    if let Some(found) = (tool.find)()? {
        return Ok(found);
    }
    println!("{} is missing: installing it ({}) …", tool.name, tool.effort);
    let start = Instant::now();
    (tool.install)()?;
    let found = (tool.find)()?
        .ok_or_else(|| anyhow!("{} was installed, but is still not found; remove .tools/ and try again", tool.name))?;
    println!("{}: {found}, in {}", tool.name, shell::duration(start.elapsed()));
    Ok(found)
}

// --- Rust

fn find_rustc() -> Result<Option<String>> {
    let manifest = read(&crate::root().join("Cargo.toml"))?;
    let wanted = manifest
        .lines()
        .find_map(|line| line.strip_prefix("rust-version = "))
        .context("Cargo.toml names no rust-version")?
        .trim_matches('"');
    let text = shell::output(shell::command("rustc").arg("--version"))
        .context("rustc is not there; install Rust from https://rustup.rs")?;
    if version(&text) < version(wanted) {
        bail!("{text} is too old: Faultline needs rustc {wanted} or newer; run `rustup update stable`");
    }
    Ok(Some(text))
}

fn find_components() -> Result<Option<String>> {
    let both = [["fmt", "--version"], ["clippy", "--version"]].map(|words| shell::output(shell::cargo().args(words)));
    Ok(match both {
        [Some(fmt), Some(clippy)] => Some(format!("{fmt}, {clippy}")),
        _ => None,
    })
}

fn find_wasm_target() -> Result<Option<String>> {
    let root = shell::output(shell::command("rustc").args(["--print", "sysroot"])).context("rustc has no sysroot")?;
    let target = Path::new(&root).join("lib/rustlib/wasm32-unknown-unknown/lib");
    Ok(target.is_dir().then(|| "wasm32-unknown-unknown".to_string()))
}

fn rustup(component: &str, words: &[&str]) -> Result<()> {
    if shell::find("rustup").is_none() {
        bail!(
            "{component} must be installed, but rustup is not there: install the package of your system that holds it, or \
             Rust from https://rustup.rs"
        );
    }
    shell::run_quietly(shell::command("rustup").args(words), &format!("installing {component}"), "rustup")
}

// --- Node

fn find_node() -> Result<Option<String>> {
    let advice = format!("install Node {NODE_MAJOR} or newer with npm, for example from https://nodejs.org");
    let Some(text) = shell::output(shell::command("node").arg("--version")) else {
        bail!("Node is not there; {advice}");
    };
    if version(&text).first() < Some(&NODE_MAJOR) {
        bail!("Node {text} is too old; {advice}");
    }
    if shell::find("npm").is_none() {
        bail!("Node {text} is there, but npm is not; {advice}");
    }
    Ok(Some(text))
}

fn tools_folder(name: &str) -> PathBuf {
    crate::root().join(".tools").join(name)
}

/// The folder of the end-to-end tests, which is an npm package of its own.
pub fn e2e_folder() -> PathBuf {
    crate::root().join("tests/e2e")
}

/// Installed packages are good as long as they come from the lock file that is there now.
fn find_packages(folder: &Path, source: &Path) -> Option<String> {
    let lock = fs::read(source.join("package-lock.json")).ok()?;
    let installed = fs::read(folder.join("node_modules/.installed-lock.json")).ok()?;
    (lock == installed).then(|| folder.join("node_modules").display().to_string())
}

/// Where the packages are installed that the site's own scripts import.
fn scripts_folder() -> PathBuf {
    tools_folder("scripts")
}

/// The modules of npm that the site's own scripts import, each as `./name.js`: the name, and the file.
pub fn script_modules() -> Vec<(&'static str, PathBuf)> {
    let files = [("fflate", "esm/browser.js"), ("numfmt", "dist/index.js"), ("qr", "index.js")];
    let module =
        |(name, file): (&'static str, &str)| (name, scripts_folder().join("node_modules").join(name).join(file));
    files.map(module).to_vec()
}

/// The same modules by name, each with the file of its licence.
pub fn script_licences() -> impl Iterator<Item = (String, PathBuf)> {
    // Who offers two licences has the MIT licence under a name of its own.
    let licence = |name: &str| {
        let [mit, only] =
            ["LICENSE-MIT", "LICENSE"].map(|file| scripts_folder().join("node_modules").join(name).join(file));
        if mit.exists() { mit } else { only }
    };
    script_modules().into_iter().map(move |(name, _)| (name.to_owned(), licence(name)))
}

/// Where the hash rings of npm are installed.
pub fn rings_folder() -> PathBuf {
    tools_folder("rings")
}

/// Installs what a folder of the repository lists into another.
fn install_packages(from: &str, to: &Path, step: &str) -> Result<()> {
    fs::create_dir_all(to).with_context(|| format!("cannot create {}", to.display()))?;
    for name in ["package.json", "package-lock.json"] {
        let copied = fs::copy(crate::root().join(from).join(name), to.join(name));
        copied.with_context(|| format!("cannot copy {name} to {}", to.display()))?;
    }
    npm_ci(to, step)
}

fn npm_ci(folder: &Path, step: &str) -> Result<()> {
    let mut npm = shell::command("npm");
    npm.args(["ci", "--no-audit", "--no-fund", "--ignore-scripts"])
        .current_dir(folder)
        .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    shell::run_quietly(&mut npm, step, "npm")?;
    fs::copy(folder.join("package-lock.json"), folder.join("node_modules/.installed-lock.json"))
        .with_context(|| format!("{step}: cannot write into {}", folder.display()))?;
    Ok(())
}

/// The command that runs `esbuild`.
pub fn esbuild() -> Command {
    shell::command(tools_folder("npm").join("node_modules/.bin/esbuild"))
}

/// The command that shrinks wasm files, which are its arguments.
pub fn shrinker() -> Command {
    let mut node = shell::command("node");
    node.arg("xtask/tools/shrink.mjs").arg(tools_folder("npm").join("node_modules/binaryen/index.js"));
    node
}

// --- Python's packages

/// Where Anki's library stands, for Python's search path.
pub fn anki_folder() -> PathBuf {
    tools_folder(PIP_ANKI.0)
}

/// The same for SimPy.
pub fn simpy_folder() -> PathBuf {
    tools_folder(PIP_SIMPY.0)
}

fn find_pip((package, version): (&str, &str)) -> Option<String> {
    let folder = tools_folder(package);
    let installed = fs::read_to_string(folder.join("installed-version")).unwrap_or_default();
    (installed == version).then(|| folder.display().to_string())
}

fn install_pip((package, version): (&str, &str)) -> Result<()> {
    let folder = tools_folder(package);
    let mut pip = shell::command("python3");
    pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--upgrade", "--target"]);
    pip.arg(&folder).arg(format!("{package}=={version}"));
    shell::run_quietly(&mut pip, &format!("installing {package}"), "pip")?;
    fs::write(folder.join("installed-version"), version)
        .with_context(|| format!("cannot write into {}", folder.display()))
}

// --- Browser

/// The browser of the tests: `CHROME`, the system's, or Playwright's.
pub fn chromium() -> Option<PathBuf> {
    const NAMES: &[&str] = &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    const MAC: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
    env::var_os("CHROME")
        .map(PathBuf::from)
        .or_else(|| NAMES.iter().find_map(|name| shell::find(name)))
        .or_else(|| Some(PathBuf::from(MAC)))
        .filter(|path| path.is_file())
        .or_else(playwright_chromium)
}

fn playwright_chromium() -> Option<PathBuf> {
    downloaded(&["chrome-linux/chrome", "chrome-linux64/chrome"])
}

/// What Playwright has downloaded, by its path below the folder of a version.
fn downloaded(paths: &[&str]) -> Option<PathBuf> {
    let folders = fs::read_dir(tools_folder("browsers")).ok()?;
    let paths = folders.flatten().flat_map(|folder| paths.iter().map(move |path| folder.path().join(path)));
    paths.into_iter().find(|path| path.is_file())
}

/// Whether there is no package of the browser without a window.
static NO_SHELL: AtomicBool = AtomicBool::new(false);

/// The browser of the end-to-end tests: `CHROME`, or the one without a window; where there is none, the whole one.
pub fn headless() -> Option<PathBuf> {
    const NAMES: [&str; 2] = ["chromium-headless-shell", "chrome-headless-shell"];
    const DOWNLOADED: [&str; 2] =
        ["chrome-linux/headless_shell", "chrome-headless-shell-linux64/chrome-headless-shell"];
    if env::var_os("CHROME").is_some() || NO_SHELL.load(Ordering::Relaxed) {
        return chromium();
    }
    NAMES.iter().find_map(|name| shell::find(name)).or_else(|| downloaded(&DOWNLOADED))
}

/// The driver of that browser: `CHROMEDRIVER`, the folder in `CHROMEWEBDRIVER` (as on hosted CI machines), or the
/// system's.
pub fn chromedriver() -> Option<PathBuf> {
    env::var_os("CHROMEDRIVER")
        .map(PathBuf::from)
        .or_else(|| env::var_os("CHROMEWEBDRIVER").map(|folder| PathBuf::from(folder).join("chromedriver")))
        .or_else(|| shell::find("chromedriver"))
        .or_else(|| Some("/usr/lib/chromium-browser/chromedriver".into()))
        .filter(|path| path.is_file())
}

/// Browser and driver must be of one major version, or every session is refused.
fn find_chromedriver() -> Result<Option<String>> {
    let (Some(browser), Some(driver)) = (chromium(), chromedriver()) else {
        return Ok(None);
    };
    let major = |path: &Path| {
        let text = shell::output(shell::command(path).arg("--version")).unwrap_or_default();
        version(&text).first().copied()
    };
    match (major(&browser), major(&driver)) {
        (Some(b), Some(d)) if b != d => bail!(
            "{} is version {b}, but {} is version {d}: install equal versions, or set CHROME and CHROMEDRIVER",
            browser.display(),
            driver.display()
        ),
        _ => Ok(Some(driver.display().to_string())),
    }
}

fn install_chromium() -> Result<()> {
    if apt_get(&["chromium", "chromium-driver"])? {
        return Ok(());
    }
    let mut playwright = shell::command(e2e_folder().join("node_modules/.bin/playwright"));
    playwright.args(["install", "chromium"]).env("PLAYWRIGHT_BROWSERS_PATH", tools_folder("browsers"));
    shell::run_quietly(&mut playwright, "downloading Playwright's Chromium", "chromium").map_err(|error| {
        anyhow!(
            "the tests need Chromium: install it (on Debian `apt-get install chromium chromium-driver`), or set CHROME to \
             the program. {error:#}"
        )
    })
}

fn install_chromedriver() -> Result<()> {
    if apt_get(&["chromium", "chromium-driver"])? {
        return Ok(());
    }
    bail!(
        "the tests need chromedriver of the browser's version: install it (on Debian `apt-get install chromium-driver`), \
         or set CHROMEDRIVER to the program"
    )
}

/// Installs packages of Chromium by apt; `false` where that is not ours to do.
fn apt_get(packages: &[&str]) -> Result<bool> {
    if !Path::new("/etc/debian_version").exists() || shell::find("apt-get").is_none() || !shell::is_root() {
        return Ok(false);
    }
    let apt = |words: &[&str]| {
        let mut apt = shell::command("apt-get");
        apt.args(words).env("DEBIAN_FRONTEND", "noninteractive");
        shell::run_quietly(&mut apt, "installing Chromium by apt-get", "apt")
    };
    apt(&["update"])?;
    apt(&[&["install", "-y", "--no-install-recommends"], packages].concat())?;
    Ok(true)
}

fn find_python() -> Result<Option<String>> {
    match shell::output(shell::command("python3").arg("--version")) {
        Some(text) => Ok(Some(text)),
        None => bail!("the end-to-end tests serve the site by Python's web server: install Python 3"),
    }
}

// --- Helpers

/// The first dotted number in a text, as numbers: `trunk 0.21.14` is `[0, 21, 14]`.
fn version(text: &str) -> Vec<u32> {
    let start = text.find(|c: char| c.is_ascii_digit()).unwrap_or(text.len());
    let digits = &text[start..];
    let end = digits.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(digits.len());
    digits[..end].split('.').map_while(|part| part.parse().ok()).collect()
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_read_from_what_programs_say() {
        let check = |text: &str, expect: &[u32]| assert_eq!(version(text), expect, "{text}");
        check("trunk 0.21.14", &[0, 21, 14]);
        check("v20.20.2", &[20, 20, 2]);
        check("rustc 1.95.0-nightly (59807616e 2026-04-14)", &[1, 95, 0]);
        check("Chromium 156.0.8078.79 built on Debian", &[156, 0, 8078, 79]);
        check("1.88", &[1, 88]);
        check("no number", &[]);
    }

    #[test]
    fn newer_and_older_versions_are_told_apart() {
        assert!(version("rustc 1.100.0") > version("1.88"));
        assert!(version("rustc 1.88.0") >= version("1.88"));
        assert!(version("rustc 1.87.9") < version("1.88"));
    }
}
