//! Minifies a release's scripts and style sheets, and lowers them to what the oldest supported browsers understand.
//!
//! esbuild handles the scripts and inlines CSS imports. It cannot lower `light-dark()` or prefix `text-decoration`, so
//! Lightning CSS then rewrites each style sheet.

use crate::{files, setup, shell};
use anyhow::Result;
use std::path::Path;

/// The oldest supported browsers: esbuild's name, Browserslist's name and the version.
///
/// The README and the page for teachers state these versions, and `static/boot.js` turns older browsers away.
const BROWSERS: [(&str, &str, &str); 4] = [
    ("safari", "safari", "16.4"),
    ("ios", "ios_saf", "16.4"),
    ("firefox", "firefox", "121"),
    ("chrome", "chrome", "111"),
];

/// Rewrites all scripts and style sheets below `dir` in place.
pub fn run(dir: &Path) -> Result<()> {
    let (style_sheets, scripts): (Vec<String>, Vec<String>) = files::list(dir)?
        .into_iter()
        .filter(|path| path.ends_with(".js") || path.ends_with(".css"))
        .partition(|path| path.ends_with(".css"));
    let esbuild = |paths: &[String], extra_args: &[&str]| {
        let mut esbuild = setup::esbuild();
        esbuild.current_dir(dir).args(paths).args(extra_args).arg(esbuild_target());
        esbuild.args(["--minify", "--allow-overwrite", "--log-level=warning", "--outdir=.", "--outbase=."]);
        shell::run_logged(&mut esbuild, "minifying scripts and style sheets", "esbuild")
    };
    let (whole, scripts): (Vec<String>, Vec<String>) =
        scripts.into_iter().partition(|path| path.ends_with("/embed.js"));
    esbuild(&scripts, &[])?;
    // It has no imports or exports. Told so, esbuild minifies it further.
    esbuild(&whole, &["--bundle", "--format=esm"])?;
    // Lightning CSS keeps a licence comment only at the top of a file, and esbuild would move it to the end.
    esbuild(&style_sheets, &["--bundle", "--external:*.woff2", "--legal-comments=inline"])?;
    let lightningcss = setup::lightningcss()?;
    let targets = BROWSERS.map(|(_, name, version)| format!("{name} {version}")).join(", ");
    style_sheets.iter().try_for_each(|path| {
        let mut command = shell::command(&lightningcss);
        command.current_dir(dir).args([path, "--output-file", path, "--minify", "--targets", &targets]);
        shell::run_logged(&mut command, &format!("lowering {path}"), "lightningcss")
    })
}

/// Returns the option that limits esbuild's output to the syntax of the supported browsers.
pub fn esbuild_target() -> String {
    format!("--target={}", BROWSERS.map(|(name, _, version)| format!("{name}{version}")).join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_statement_of_browser_support_names_the_build_targets() {
        let [safari, ios, firefox, chrome] = BROWSERS.map(|(_, _, version)| version);
        assert_eq!(safari, ios);
        let expected = format!("Safari or iOS {safari}, Firefox {firefox} or Chrome {chrome}");
        for path in ["README.md", "static/boot.js", "src/pages/teach/mod.rs"] {
            let text = files::read_to_string(&crate::root().join(path)).unwrap();
            assert!(text.contains(&expected), "{path} does not say `{expected}`");
        }
    }
}
