//! Collects the licence notices of the Rust crates in the wasm bundle and in the `faultline` command.
//!
//! `license-fetcher` resolves the dependencies from `Cargo.lock` and reads their licence files from cargo's registry.

use anyhow::{Context, Result, anyhow};
use license_fetcher::prelude::{CargoDirective, ConfigBuilder, Package, package_list_with_licenses};
use std::{collections::BTreeMap, path::Path};
use xtask::{build, files, licences, shell};

/// A cargo configuration for the browser and for the systems that the command runs on. With a fixed list of targets,
/// every machine generates the same notices.
const CARGO_CONFIG: &str = r#"build.target = [
    "wasm32-unknown-unknown", "x86_64-unknown-linux-gnu", "aarch64-apple-darwin", "x86_64-pc-windows-msvc",
]"#;

const INTRODUCTION: &str = "\
Each crate is listed with its licence, authors and source code. The licence files follow the list. If a crate has no
licence file, its authors hold the copyright, and the standard text of its licence applies: https://spdx.org/licenses/
";

/// Returns the list of third-party crates, followed by their licence files.
///
/// # Errors
/// Fails if cargo cannot resolve or download the dependencies, or if a crate states no licence.
pub fn notices() -> Result<String> {
    Ok(render(&third_party_crates()?)? + &licences::section("QuickJS", &quickjs_licence()?))
}

/// Reads the JavaScript engine's own licence. `rquickjs-sys` keeps it in a subdirectory, which the library skips.
fn quickjs_licence() -> Result<String> {
    let args = ["metadata", "--locked", "--format-version=1", "--filter-platform=x86_64-unknown-linux-gnu"];
    let metadata = shell::output(shell::cargo().args(args)).context("`cargo metadata` failed")?;
    let manifest = metadata.split('"').find(|text| text.contains("/rquickjs-sys") && text.ends_with("/Cargo.toml"));
    let manifest = Path::new(manifest.context("cannot find the source of rquickjs-sys")?);
    files::read_to_string(&manifest.with_file_name("quickjs/LICENSE"))
}

fn third_party_crates() -> Result<Vec<Package>> {
    // The library has no option for targets, but cargo reads them from the directory that it runs in.
    let dir = xtask::root().join(build::WORK_DIR).join("licences");
    files::write(&dir.join(".cargo/config.toml"), CARGO_CONFIG)?;
    let config = ConfigBuilder::default().manifest_dir(dir).cargo_directives([CargoDirective::Locked]);
    let config = config.enabled_features("faultline/split").build().map_err(|error| anyhow!("{error:?}"))?;
    let packages = package_list_with_licenses(config);
    let packages = packages.map_err(|error| anyhow!("cannot list the licences of the Rust crates: {error:?}"))?;
    let is_ours = |package: &&Package| ["faultline", "lab-"].iter().any(|prefix| package.name.starts_with(prefix));
    Ok(packages.iter().filter(|package| !is_ours(package)).cloned().collect())
}

/// Formats the notices. A text that several crates share appears once.
fn render(packages: &[Package]) -> Result<String> {
    let mut list = String::new();
    // Keyed by the words of a text, because copies of one licence differ in their line breaks and indentation.
    let mut texts: BTreeMap<Vec<&str>, (Vec<&str>, &str)> = BTreeMap::new();
    for package in packages {
        let Package { name, version, authors, .. } = package;
        let licence = package.license_identifier.as_ref().with_context(|| format!("`{name}` states no licence"))?;
        list += &format!("\n{name} {version}: {licence}\n");
        list.extend(authors.iter().chain(&package.repository).map(|line| format!("    {line}\n")));
        for (_, text) in &package.license_texts {
            let (names, shown) = texts.entry(text.split_whitespace().collect()).or_insert((Vec::new(), text));
            // A crate's files come in the order of the file system, so choose among the copies by their content.
            *shown = (*shown).min(text);
            names.push(name);
        }
    }
    let mut texts: Vec<_> = texts.into_values().collect();
    texts.sort_unstable();
    let sections = texts.into_iter().map(|(mut names, text)| {
        names.dedup();
        licences::section(&names.join(", "), text)
    });
    Ok(licences::section("Rust crates", &format!("{INTRODUCTION}{list}")) + &sections.collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notices_cover_the_app_the_workers_and_the_command() {
        let text = notices().unwrap();
        let wasm = "--target wasm32-unknown-unknown --features faultline/split -p faultline-script-worker -p \
                    faultline-jobs-worker";
        for args in [wasm, "--target x86_64-unknown-linux-gnu"] {
            let tree = format!("tree --locked --edges normal --prefix none -p faultline {args}");
            let tree = shell::output(shell::cargo().args(tree.split_whitespace())).expect("cargo tree succeeds");
            // Cargo prints the folder of each of our own crates.
            let root = xtask::root().display().to_string();
            let crates = tree.lines().filter(|line| !line.is_empty() && !line.contains(&root));
            assert!(crates.clone().count() > 50, "{tree}");
            for line in crates {
                let name_and_version = line.split(' ').take(2).collect::<Vec<_>>().join(" ").replace(" v", " ");
                assert!(text.contains(&format!("\n{name_and_version}: ")), "{name_and_version} is not listed");
            }
        }
        // A BSD licence requires its text to accompany a binary.
        let is_bsd_text = |section: &str| section.starts_with("fsrs") && section.contains("in binary form");
        assert!(text.split("\n\n--- ").any(is_bsd_text), "fsrs has no licence text");
        assert!(text.contains("Fabrice Bellard"), "QuickJS has no notice");
        assert!(!text.contains("\nlab-quorum "), "our own crates are no third party's");
        assert!(!text.contains("\nproptest "), "test dependencies are not shipped");
    }
}
