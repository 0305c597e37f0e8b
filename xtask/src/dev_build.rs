//! The site of the development server: what is needed to look at pages, and nothing more.
//!
//! ```text
//! src/     ─cargo▶ program in one piece ──┐
//! content/ ─faultline-content▶ texts ─────┼─▶ target/site/dev, with one page without text for all addresses
//! static/  ───────────────────────────────┘
//! ```
//!
//! The program can draw every page itself, so none is prerendered: that would mean compiling all of it a second time,
//! for this machine. What only the native program knows is asked of it when a page calls for it ([`knobs`]).

use crate::{
    build::{self, Kind},
    precache, setup, shell,
};
use anyhow::{Context, Result};
use faultline_server::POLICY;
use std::{fs, path::PathBuf, time::Instant};

/// The page that is shown at every address.
pub const PAGE: &str = "shell.html";
/// What the texts' program writes beside them: the part of the content that is compiled into the program.
const INDEX: &str = "index.rs";
/// Where the texts are, in the site and in its pages.
const WORDS: &str = "words";
/// How the names of files begin that say what can be locked and hidden in a lab.
const KNOBS: &str = "lab-";

/// A step and how long it usually takes: at first, and after a change.
type Step = (&'static str, &'static str, &'static str);

const STEPS: [Step; 4] = [
    ("tools", "some seconds on a new machine", "at once"),
    ("texts", "a minute", "a second"),
    ("program", "3 to 6 minutes", "half a minute"),
    ("site", "a second", "a second"),
];

/// The site, and what is known of it.
pub struct Site {
    /// Where it is.
    pub folder: PathBuf,
    /// What the present program was compiled with; none if there is no such program.
    index: Option<Vec<u8>>,
    /// Whether all steps were taken once.
    is_begun: bool,
}

impl Site {
    /// A site that is not built yet.
    pub fn new() -> Site {
        Site { folder: crate::root().join(build::WORK).join("dev"), index: None, is_begun: false }
    }

    /// Builds what a change calls for. If it `is_light`, no source of the program has changed.
    pub fn build(&mut self, is_light: bool) -> Result<()> {
        self.step(0, || setup::begin_build(false))?;
        let texts = crate::root().join(build::WORK).join("texts");
        self.step(1, || {
            let mut cargo = shell::cargo();
            cargo.args(["run", "--quiet", "--package", "faultline-content", "--"]);
            shell::run(cargo.arg(crate::root().join("content")).arg(&texts), "writing the texts")
        })?;
        let index = fs::read(texts.join(INDEX)).context("the texts have no index")?;
        if !is_light || self.index.as_ref() != Some(&index) {
            self.index = None;
            self.step(2, || build::program(Kind::Development).map(drop))?;
            self.index = Some(index);
        }
        self.step(3, || self.put_together(&texts))?;
        self.is_begun = true;
        Ok(())
    }

    /// Takes a step, and says before how long it usually takes.
    fn step(&self, at: usize, work: impl FnOnce() -> Result<()>) -> Result<()> {
        let (name, first, later) = STEPS[at];
        let usual = if self.is_begun { later } else { first };
        println!("step {} of {}: {name} (usually {usual})", at + 1, STEPS.len());
        let start = Instant::now();
        work()?;
        println!("  {}", shell::duration(start.elapsed()));
        Ok(())
    }

    fn put_together(&self, texts: &std::path::Path) -> Result<()> {
        let work = crate::root().join(build::WORK);
        let next = work.join("next-dev");
        let site = build::named(Kind::Development, &next)?;
        for path in crate::assets::files(&texts.join(WORDS))? {
            build::copy(&texts.join(WORDS).join(&path), &next.join(WORDS).join(&path))?;
        }
        fs::write(next.join(PAGE), page(&site.template)).with_context(|| format!("cannot write {PAGE}"))?;
        precache::write(&next, "/", false)?;
        build::swap(&next, &self.folder, &work.join("last-dev"))
    }
}

/// The page for all addresses, of the template of all pages.
fn page(template: &str) -> String {
    let charset = "<meta charset=\"utf-8\">";
    template.replace(charset, &format!("{charset}{POLICY}")).replace("\"./", "\"/").replace("%DESCRIPTION%", "")
}

/// What of a lab can be locked and hidden, if that is what the path asks for: frames of other pages need it.
pub fn knobs(path: &str) -> Option<Vec<u8>> {
    let lab = path.strip_prefix(WORDS)?.strip_prefix('/')?.strip_prefix(KNOBS)?.strip_suffix(".txt")?;
    println!("asking the native program what can be locked in {lab} (2 minutes if it must be compiled)");
    let mut cargo = shell::cargo();
    cargo.args(["run", "--quiet", "--package", "faultline", "--", "knobs", lab]);
    shell::output(&mut cargo).map(String::into_bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_for_all_addresses_starts_at_the_root() {
        let page = page("<meta charset=\"utf-8\"><p data-root=\"./\"><script src=\"./assets/a.js\">");
        assert!(page.contains("data-root=\"/\"") && page.contains("src=\"/assets/a.js\""), "{page}");
        assert!(page.contains("Content-Security-Policy"), "{page}");
    }

    #[test]
    fn only_a_lab_is_asked_for_what_can_be_locked() {
        assert_eq!(knobs("words/cards-cap.bin"), None);
        assert_eq!(knobs("assets/lab-cap.txt"), None);
    }
}
