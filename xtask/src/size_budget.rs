//! Size budgets for the release: each page's [first load](crate::first_load), the precache and the fonts.
//!
//! Budgets are in gzipped bytes, since that is how most hosts serve files. The tests fail above a budget and list the
//! largest files. The [chunk planner](crate::chunks) aims for lower targets.
//!
//! Each kind of page has one budget: its largest first load plus 3%. Budgets may be lowered, but never raised.

use crate::{
    files::file_name,
    first_load::{self, FirstLoad},
    precache,
    sizes::{Size, kilobytes},
};
use anyhow::{Context, Result, bail, ensure};
use std::{collections::BTreeMap, path::Path};

/// First-load budgets by route prefix.
const FIRST_LOAD_BUDGETS: [(&str, u64); 6] = [
    ("labs/", LAB_BUDGET),
    ("topics/", LESSON_BUDGET),
    ("cards/", CARDS_BUDGET),
    ("quiz/", CARDS_BUDGET),
    ("study/", CARDS_BUDGET),
    ("tonight/", CARDS_BUDGET),
];
const HOME_BUDGET: u64 = 247_800;
/// The budget of a lab, until its visualisation can be played.
const LAB_BUDGET: u64 = 309_600;
const LESSON_BUDGET: u64 = 318_900;
/// The budget of a flashcard page, including the simulations that cards play.
const CARDS_BUDGET: u64 = 316_300;
const DEFAULT_BUDGET: u64 = 350_900;
/// The budget of everything that the service worker precaches, excluding fonts.
const PRECACHE_BUDGET: u64 = 1_709_300;
const FONTS_BUDGET: u64 = 80_000;

/// The script that embedding sites load.
const EMBED_SCRIPT: &str = "embed.js";
/// Its limit in minified, uncompressed bytes.
const EMBED_SCRIPT_LIMIT: u64 = 3_000;
/// The number of largest files to list for a violation.
const LISTED_FILES: usize = 5;

/// Returns the budget for a page's first load.
pub fn page_budget(load: &FirstLoad) -> u64 {
    let row = FIRST_LOAD_BUDGETS.iter().find(|(prefix, _)| load.route.starts_with(prefix));
    row.map_or(if load.route.is_empty() { HOME_BUDGET } else { DEFAULT_BUDGET }, |(_, budget)| *budget)
}

/// Prints the sizes of a site's assets and first loads. Returns the budget violations, if any.
pub fn report(site: &Path) -> Result<Option<anyhow::Error>> {
    let sizes = first_load::file_sizes(site)?;
    let (pages, assets): (Vec<_>, Vec<_>) = sizes.iter().partition(|(path, _)| path.ends_with(".html"));
    ensure!(!pages.is_empty(), "the site has no pages");
    let embed_bytes = sizes.get(EMBED_SCRIPT).with_context(|| format!("the site has no {EMBED_SCRIPT}"))?.raw;
    ensure!(embed_bytes < EMBED_SCRIPT_LIMIT, "{EMBED_SCRIPT} is {embed_bytes} bytes; EMBEDDING.md says under 3 kB");

    let print_row = |name: &str, size: Size| println!("{name:<44}{:>10}{:>10}", size.raw, size.gzip);
    println!("\n{:<44}{:>10}{:>10}", "file", "bytes", "gzip");
    for (path, size) in assets {
        print_row(path, *size);
    }
    print_row(&format!("{} pages", pages.len()), pages.iter().map(|(_, size)| **size).sum());
    let loads = first_load::of_all_pages(site, &sizes)?;
    for load in &loads {
        print_row(&format!("first load of {}", load.name()), load.total());
    }
    println!("Offline precache: {} gzipped", kilobytes(precached(&sizes).map(|(_, size)| size.gzip).sum()));
    Ok(check(&loads, &sizes).err())
}

fn precached(sizes: &BTreeMap<String, Size>) -> impl Iterator<Item = (&String, &Size)> {
    sizes.iter().filter(|(path, _)| precache::is_precached(path) && !first_load::is_font(path))
}

/// Fails with a list of all exceeded budgets.
fn check(loads: &[FirstLoad], sizes: &BTreeMap<String, Size>) -> Result<()> {
    let mut violations = Vec::new();
    for load in loads {
        violations.extend(violation(&format!("first load of {}", load.name()), page_budget(load), load.files.iter()));
    }
    violations.extend(violation("offline precache", PRECACHE_BUDGET, precached(sizes)));
    violations.extend(violation("fonts", FONTS_BUDGET, sizes.iter().filter(|(path, _)| first_load::is_font(path))));
    if violations.is_empty() {
        return Ok(());
    }
    bail!("size budget exceeded (see xtask/src/size_budget.rs):\n  {}", violations.join("\n  "))
}

/// Describes the violation if `files` together exceed `budget`.
fn violation<'a>(subject: &str, budget: u64, files: impl Iterator<Item = (&'a String, &'a Size)>) -> Option<String> {
    let mut files: Vec<(u64, &str)> = files.map(|(path, size)| (size.gzip, file_name(path))).collect();
    let total: u64 = files.iter().map(|(bytes, _)| bytes).sum();
    if total <= budget {
        return None;
    }
    files.sort_unstable_by(|a, b| b.cmp(a));
    let largest = files.iter().take(LISTED_FILES).map(|(bytes, name)| format!("{name} {}", kilobytes(*bytes)));
    let largest = largest.collect::<Vec<_>>().join(", ");
    Some(format!("{subject}: {}, budget {}; largest: {largest}", kilobytes(total), kilobytes(budget)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_over_budget_fails_and_lists_its_largest_files() {
        let size = |gzip| Size { raw: 9, gzip, brotli: 4 };
        let load = |route: &str, gzip| {
            let files = [("index.html".to_string(), size(1_000)), ("assets/p/shared.bin".to_string(), size(gzip))];
            FirstLoad { route: route.to_string(), files: files.into() }
        };
        let check = |loads: &[FirstLoad]| check(loads, &BTreeMap::new());
        let (lab, other) = (LAB_BUDGET - 1_000, DEFAULT_BUDGET - 1_000);
        assert!(check(&[load("labs/raft/", lab), load("exam/", other)]).is_ok());
        let error = check(&[load("labs/raft/", lab + 1)]).unwrap_err().to_string();
        let [total, budget] = [LAB_BUDGET + 1, LAB_BUDGET].map(kilobytes);
        assert!(error.contains(&format!("first load of labs/raft: {total}, budget {budget}")), "{error}");
        assert!(error.contains(&format!("largest: shared.bin {}, index.html 1.0 kB", kilobytes(lab + 1))), "{error}");
    }

    #[test]
    fn the_precache_and_the_fonts_have_budgets() {
        let size = Size { raw: 9, gzip: PRECACHE_BUDGET + 1, brotli: 4 };
        let sizes = |path: &str| BTreeMap::from([(path.to_string(), size)]);
        assert!(check(&[], &sizes("assets/words-1/a.bin")).is_err());
        assert!(check(&[], &sizes("packages/a.zip")).is_ok(), "downloads are never cached");
        assert!(check(&[], &sizes("assets/a.woff2")).unwrap_err().to_string().contains("fonts: "));
        assert!(check(&[], &sizes("topics/cap/index.html")).is_ok(), "pages are cached only when visited");
    }
}
