//! Measurements, as Markdown tables: bytes of the first load, time to first paint and to interactive, how fast the
//! model is ([`model`], [`rings`], [`queues`]), how large a deck may be ([`decks`]), how smooth the quorum lab
//! ([`labs`]), how soon frames in other pages are of use ([`embeds`]), how long a move to another page takes
//! ([`navigation`]), how quick the search is ([`search`]). A page of any make can be measured beside ours ([`compare`]).
//!
//! Each value stands beside what it is compared with: a limit, or an empty Yew application built by the same steps. The
//! first load is measured for every page, and compared further for one page of each part of the program. All values are
//! for people to judge, because times depend on the machine and on what else it does; what the build refuses stands in
//! [`size_budget`]. A ratio is of the value to what stands beside it: small is good for bytes and times, great for rates.
//!
//! A further measurement is a function that returns [`Row`]s, and one line in one of the [`GROUPS`].

mod compare;
mod decks;
mod embeds;
mod labs;
mod model;
mod navigation;
mod queues;
mod rings;
mod search;

use crate::{
    build,
    first_load::{self, Load},
    serve, setup, shell, size_budget,
    sizes::{Size, kilobytes},
    wasm,
};
use anyhow::{Context, Result, bail, ensure};
use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    process::Stdio,
};

/// One measured value and what it is compared with.
struct Row {
    label: String,
    value: String,
    against: String,
    ratio: f64,
}

/// Measures something of the site in a folder.
type Measure = fn(&Path) -> Result<Vec<Row>>;

/// What can be measured alone, by its name on the command line.
const GROUPS: [(&str, Measure); 5] = [
    ("bytes", first_loads),
    ("start", starts),
    ("labs", |dist| labs::rows(dist.to_path_buf())),
    ("model", model_times),
    ("search", |_| search::rows()),
];

/// What to measure.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// Names of groups. All, if there is none and no other page either.
    pub groups: Vec<String>,
    /// The folder of another page to compare with.
    pub beside: Option<PathBuf>,
    /// Measure the `dist/` that is there.
    pub no_build: bool,
}

impl Options {
    fn has(&self, group: &str) -> bool {
        self.groups.iter().any(|name| name == group) || self.groups.is_empty() && self.beside.is_none()
    }
}

/// Whether a group has that name.
pub fn is_group(name: &str) -> bool {
    GROUPS.iter().any(|(group, _)| *group == name)
}

/// Measures, and prints each group's table as soon as it is there.
pub fn run(options: &Options) -> Result<()> {
    setup::ensure(setup::SITE)?;
    if !options.no_build {
        build::run(build::Plan::new(build::Kind::Release))?;
    }
    let dist = crate::root().join("dist");
    ensure!(dist.join("index.html").exists(), "dist/ is not there; build it with `cargo xtask build`");
    for (name, measure) in GROUPS.into_iter().filter(|(name, _)| options.has(name)) {
        println!("\n=== {name} ===");
        println!("\n{}", table(&measure(&dist)?));
    }
    if let Some(other) = &options.beside {
        println!("\n=== beside {} ===", other.display());
        println!("\n{}", table(&compare::rows(&dist, other)?));
    }
    Ok(())
}

fn first_loads(dist: &Path) -> Result<Vec<Row>> {
    let empty = build_empty_app()?;
    let sizes = first_load::sizes(dist)?;
    let loads = first_load::loads(dist, &sizes)?;
    // The empty application is one page, where a site has its home.
    let empty_load = first_load::loads(&empty, &first_load::sizes(&empty)?)?.remove(0);
    let mut rows: Vec<Row> = loads.iter().map(budget_row).collect();
    rows.extend(loads.iter().filter(|load| stands_for_its_part(load)).flat_map(|own| byte_rows(own, &empty_load)));
    rows.push(words_row(&sizes, &loads[0]));
    Ok(rows)
}

fn starts(dist: &Path) -> Result<Vec<Row>> {
    let loads = first_load::loads(dist, &first_load::sizes(dist)?)?;
    let pages: Vec<&Load> = loads.iter().filter(|load| stands_for_its_part(load)).collect();
    let mut rows = time_rows(dist.to_path_buf(), build_empty_app()?, &pages)?;
    rows.extend(navigation::rows(dist.to_path_buf())?);
    rows.extend(embeds::rows(dist)?);
    Ok(rows)
}

fn model_times(dist: &Path) -> Result<Vec<Row>> {
    let programs = model::compile()?;
    let mut rows = model::rows(&programs)?;
    rows.extend(rings::rows(&programs)?);
    rows.extend(queues::rows(&programs)?);
    rows.extend(decks::rows(&programs, dist.to_path_buf())?);
    Ok(rows)
}

fn table(rows: &[Row]) -> String {
    let mut text = String::from("| measured | value | against | ratio |\n|---|---:|---:|---:|\n");
    for row in rows {
        text += &format!("| {} | {} | {} | {:.2} |\n", row.label, row.value, row.against, row.ratio);
    }
    text
}

// --- First load

/// Builds the empty application as the site is built, except for hashed names and prerendering, which change no byte
/// that counts.
fn build_empty_app() -> Result<PathBuf> {
    println!("\nbuilding an empty Yew application to compare with");
    let source = crate::root().join("xtask/empty-app");
    copy_lock(&source)?;
    let out = crate::root().join("target/site/empty-app");
    build::empty(&out)?;
    for name in ["index.html", "start.js"] {
        fs::copy(source.join(name), out.join(name)).with_context(|| format!("cannot copy {name}"))?;
    }
    let folder = out.join(wasm::FOLDER);
    wasm::bundle(&wasm::compile("empty-app", &source, false, &[])?, &folder, false)?;
    wasm::shrink(&folder)?;
    Ok(out)
}

/// Equal versions of all dependencies on both sides.
fn copy_lock(to: &Path) -> Result<()> {
    fs::copy(crate::root().join("Cargo.lock"), to.join("Cargo.lock"))
        .with_context(|| format!("cannot copy Cargo.lock to {}", to.display()))?;
    Ok(())
}

fn bytes_row(label: String, value: u64, name: &str, against: u64) -> Row {
    Row {
        label,
        value: kilobytes(value),
        against: format!("{name} {}", kilobytes(against)),
        ratio: value as f64 / against as f64,
    }
}

/// Home, the cards that are due, an exam, own decks, the teachers' page, and the labs: another part of the program
/// draws each.
fn stands_for_its_part(load: &Load) -> bool {
    ["", "study/", "exam/", "deck/", "teachers/"].contains(&load.address.as_str()) || load.address.starts_with("labs/")
}

fn budget_row(own: &Load) -> Row {
    bytes_row(format!("**first load of {}, gzip**", own.name()), own.total().gzip, "limit", size_budget::of_page(own))
}

fn byte_rows(own: &Load, empty: &Load) -> [Row; 4] {
    let (total, empty_total) = (own.total(), empty.total());
    let label = |kind: &str| format!("first load of {}, {kind}", own.name());
    [
        bytes_row(label("gzip"), total.gzip, "empty app", empty_total.gzip),
        bytes_row(label("brotli"), total.brotli, "empty app", empty_total.brotli),
        bytes_row(label("raw"), total.raw, "empty app", empty_total.raw),
        bytes_row(format!("wasm of {}, gzip", own.name()), own.of(".wasm").gzip, "empty app", empty.of(".wasm").gzip),
    ]
}

/// All words: a page's first load has those that it shows, and the rest comes once it is idle.
fn words_row(sizes: &BTreeMap<String, Size>, home: &Load) -> Row {
    let words: Size = sizes.iter().filter(|(path, _)| first_load::is_words(path)).map(|(_, size)| *size).sum();
    let label = "words of all pages, gzip (fetched by the page that shows them, the rest once idle)";
    bytes_row(label.into(), words.gzip, "first load of home", home.total().gzip)
}

// --- Times

/// The start of these pages.
fn time_rows(dist: PathBuf, empty: PathBuf, pages: &[&Load]) -> Result<Vec<Row>> {
    let (own, other) = (serve::serve_folder(dist)?, serve::serve_folder(empty)?);
    let mut times = in_chromium(&["load", "empty", &other])?;
    let mut rows = Vec::new();
    for page in pages {
        times.extend(in_chromium(&["load", "own", &format!("{own}{}", page.address)])?);
        rows.extend(start_rows(page.name(), &times)?);
    }
    Ok(rows)
}

fn start_rows(page: &str, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let time = |name: &str| times.get(name).copied().with_context(|| format!("the browser measured no {name}"));
    let mut rows = Vec::new();
    for (mark, label) in [("paint", "first contentful paint"), ("interactive", "interactive")] {
        for (slow, how) in [("1x", ""), ("4x", ", processor slowed 4 times")] {
            let value = time(&format!("own-{mark}-{slow}"))?;
            let against = time(&format!("empty-{mark}-{slow}"))?;
            rows.push(Row {
                label: format!("{page}: {label}{how}, median of 5"),
                value: format!("{value:.0} ms"),
                against: format!("empty app {against:.0} ms"),
                ratio: value / against,
            });
        }
    }
    Ok(rows)
}

/// Runs `tests/e2e/bench.mjs`; gives its numbers by name.
fn in_chromium(words: &[&str]) -> Result<BTreeMap<String, f64>> {
    let step = "measuring in Chromium";
    let output = shell::command("node")
        .arg("bench.mjs")
        .args(words)
        .current_dir(setup::e2e_folder())
        .env("FAULTLINE_CHROME", setup::chromium().context("Chromium is not there")?)
        .stderr(Stdio::inherit())
        .output()
        .context(step)?;
    if !output.status.success() {
        bail!("{step} failed; see above");
    }
    Ok(named_numbers(&String::from_utf8_lossy(&output.stdout)))
}

fn named_numbers(text: &str) -> BTreeMap<String, f64> {
    let number = |line: &str| {
        let (name, value) = line.split_once(' ')?;
        Some((name.to_string(), value.trim().parse().ok()?))
    };
    text.lines().filter_map(number).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_browsers_numbers_are_read_by_name() {
        let numbers = named_numbers("own-paint-1x 12.5\nnoise\nwasm 3\n");
        assert_eq!(numbers.get("own-paint-1x"), Some(&12.5));
        assert_eq!(numbers.get("wasm"), Some(&3.0));
        assert_eq!(numbers.len(), 2);
    }

    #[test]
    fn all_groups_are_measured_unless_something_is_named() {
        let asked = |groups: &[&str], beside: Option<&str>| -> Vec<&str> {
            let groups = groups.iter().map(ToString::to_string).collect();
            let options = Options { groups, beside: beside.map(PathBuf::from), no_build: false };
            GROUPS.iter().map(|(name, _)| *name).filter(|name| options.has(name)).collect()
        };
        assert_eq!(asked(&[], None), ["bytes", "start", "labs", "model", "search"]);
        assert_eq!(asked(&["search", "labs"], Some("other")), ["labs", "search"]);
        assert!(asked(&[], Some("other")).is_empty());
    }

    fn page(address: &str, gzip: u64) -> Load {
        let size = Size { raw: 9, gzip, brotli: 4 };
        Load { address: address.to_string(), files: BTreeMap::from([("index.html".to_string(), size)]) }
    }

    #[test]
    fn rows_become_a_markdown_table() {
        let (home, empty) = (page("", 50_000), page("empty/", 25_000));
        let text = table(&[budget_row(&home)]) + &table(&byte_rows(&home, &empty));
        let limit = kilobytes(size_budget::of_page(&home));
        let budget = format!("| **first load of home, gzip** | 50.0 kB | limit {limit} | 0.15 |");
        assert!(text.contains(&budget), "{text}");
        assert!(text.contains("| first load of home, gzip | 50.0 kB | empty app 25.0 kB | 2.00 |"), "{text}");
    }
}
