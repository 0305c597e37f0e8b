//! Builds the development server's site, with only what is needed to view pages.
//!
//! ```text
//! Rust     ─cargo▶ unsplit wasm bundle ────────┐
//! content/ ─faultline-content▶ content bundles ┼─▶ target/site/dev, with one app shell for all routes
//! static/  ────────────────────────────────────┘
//! ```
//!
//! The app can render every route in the browser, so nothing is prerendered: that would mean compiling the app a second
//! time, natively. The only data that needs the native binary is generated on request ([`embed_options`]).

use crate::{
    build::{self, Mode, WorkDir},
    content::{self, TEXT_DIR},
    files, precache, setup, shell, wasm,
};
use anyhow::Result;
use faultline_static_server::CSP_META;
use std::{
    path::{Path, PathBuf},
    time::Instant,
};

/// The empty page that is served for every route.
pub const APP_SHELL: &str = "shell.html";
/// The file name prefix of a lab's embed options.
const EMBED_OPTIONS_PREFIX: &str = "lab-";

/// Each step's name, and its typical duration in the first build and in a rebuild.
const STEPS: [(&str, &str, &str); 4] = [
    ("Checking tools", "a few seconds", "under a second"),
    ("Compiling content", "half a minute", "a second"),
    ("Building the wasm bundle", "3 to 6 minutes", "under a minute"),
    ("Assembling the site", "a second", "a second"),
];

/// The development site, and the state needed to rebuild it incrementally.
pub struct DevSite {
    pub dir: PathBuf,
    work: WorkDir,
    /// The content index that the current wasm bundle was compiled with, or `None` if there is no valid bundle.
    compiled_index: Option<Vec<u8>>,
    built_once: bool,
}

impl Default for DevSite {
    fn default() -> DevSite {
        let dir = crate::root().join(build::WORK_DIR).join("dev");
        DevSite { dir, work: WorkDir::new("serve"), compiled_index: None, built_once: false }
    }
}

impl DevSite {
    /// Builds the site. The wasm is recompiled only if `code_changed` is set or the content index has changed.
    pub fn build(&mut self, code_changed: bool) -> Result<()> {
        self.step(0, || setup::prepare_build(Mode::Development))?;
        let content = self.step(1, || content::compile(&self.work))?;
        if code_changed || self.compiled_index.as_ref() != Some(&content.index) {
            self.compiled_index = None;
            self.step(2, || wasm::build(&self.work, Mode::Development))?;
            self.compiled_index = Some(content.index);
        }
        self.step(3, || self.assemble(&content.text_dir))?;
        self.built_once = true;
        Ok(())
    }

    /// Runs a step, printing its typical duration before and its actual duration after.
    fn step<T>(&self, index: usize, action: impl FnOnce() -> Result<T>) -> Result<T> {
        let (name, first_build, rebuild) = STEPS[index];
        let typical = if self.built_once { rebuild } else { first_build };
        println!("[{}/{}] {name} (usually {typical})", index + 1, STEPS.len());
        let start = Instant::now();
        let output = action()?;
        println!("  {}", shell::format_duration(start.elapsed()));
        Ok(output)
    }

    fn assemble(&self, text_dir: &Path) -> Result<()> {
        let site = build::stage_assets(Mode::Development, &self.work)?;
        let staging = self.work.staging();
        files::copy_dir(text_dir, &staging.join(TEXT_DIR))?;
        files::write(&staging.join(APP_SHELL), app_shell(&site.template))?;
        precache::disable(&staging)?;
        self.work.publish(&self.dir)
    }
}

/// Turns the template into the app shell, with root-relative URLs and the Content Security Policy.
fn app_shell(template: &str) -> String {
    let charset = "<meta charset=\"utf-8\">";
    template.replace(charset, &format!("{charset}{CSP_META}")).replace("\"./", "\"/").replace("%DESCRIPTION%", "")
}

/// Generates the list of what an embedding page can lock and hide in a lab, if `path` names such a list.
pub fn embed_options(path: &str) -> Option<Vec<u8>> {
    let name = path.strip_prefix(TEXT_DIR)?.strip_prefix('/')?;
    let lab = name.strip_prefix(EMBED_OPTIONS_PREFIX)?.strip_suffix(".txt")?;
    println!("Generating the embed options of {lab} (2 minutes if the CLI has to be compiled first)");
    let mut cargo = shell::cargo();
    cargo.args(["run", "--quiet", "--package", "faultline", "--", "embed-options", lab]);
    shell::output(&mut cargo).map(String::into_bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_app_shell_has_root_relative_urls_and_a_csp() {
        let page = app_shell("<meta charset=\"utf-8\"><p data-root=\"./\"><script src=\"./assets/a.js\">");
        assert!(page.contains("data-root=\"/\"") && page.contains("src=\"/assets/a.js\""), "{page}");
        assert!(page.contains("Content-Security-Policy"), "{page}");
    }

    #[test]
    fn embed_options_ignores_other_paths() {
        assert_eq!(embed_options("words/cards-cap.bin"), None);
        assert_eq!(embed_options("assets/lab-cap.txt"), None);
    }
}
