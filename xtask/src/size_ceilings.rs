//! Size ceilings for the release: each page's [first load](crate::first_load), the precache, the fonts and the site.
//!
//! Downloads are measured in gzipped bytes, since that is how most hosts serve files. The tests fail above a ceiling and
//! list the largest files.
//!
//! A ceiling is an alarm for accidents, such as a library in the wrong chunk. Each is about a fifth above what it
//! measures, so that an ordinary edit needs no release build, and the build itself knows none of them. Keep a page light
//! by lazy loading, not with code whose only purpose is to save bytes.

use crate::{
    files::{self, file_name},
    first_load::{self, FirstLoad},
    precache,
    sizes::{Size, kilobytes},
};
use anyhow::{Context, Result, bail, ensure};
use std::{collections::BTreeMap, path::Path};

/// The first-load ceilings of the home page, the three core labs and the quiz, by route.
const CORE_CEILINGS: [(&str, u64); 5] = [
    ("", 340_000),
    ("labs/quorum/", 500_000),
    ("labs/cap/", 500_000),
    ("labs/availability/", 460_000),
    ("quiz/", 340_000),
];
/// The first-load ceiling of all other pages.
const DEFAULT_CEILING: u64 = 650_000;
/// The ceiling of everything that the service worker precaches, excluding fonts.
const PRECACHE_CEILING: u64 = 3_400_000;
const FONTS_CEILING: u64 = 90_000;
/// The ceiling of all files that a host stores, uncompressed.
const SITE_CEILING: u64 = 35_000_000;

/// The script that embedding sites load.
const EMBED_SCRIPT: &str = "embed.js";
/// Its limit in minified, uncompressed bytes.
const EMBED_SCRIPT_LIMIT: u64 = 3_000;
/// The number of largest files to list for a violation.
const LISTED_FILES: usize = 5;

/// Returns the ceiling for a page's first load.
pub fn page_ceiling(load: &FirstLoad) -> u64 {
    let core = CORE_CEILINGS.iter().find(|(route, _)| *route == load.route);
    core.map_or(DEFAULT_CEILING, |(_, ceiling)| *ceiling)
}

/// Prints the sizes of a site's assets and first loads. Returns the ceiling violations, if any.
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

    let site_bytes = stored_bytes(site)?;
    println!("Whole site: {}", kilobytes(site_bytes));
    Ok(check(&loads, &sizes, site_bytes).err())
}

fn stored_bytes(site: &Path) -> Result<u64> {
    files::list(site)?.iter().map(|path| Ok(site.join(path).metadata()?.len())).sum()
}

fn precached(sizes: &BTreeMap<String, Size>) -> impl Iterator<Item = (&String, &Size)> {
    sizes.iter().filter(|(path, _)| precache::is_precached(path) && !first_load::is_font(path))
}

/// Fails with a list of all exceeded ceilings.
fn check(loads: &[FirstLoad], sizes: &BTreeMap<String, Size>, site_bytes: u64) -> Result<()> {
    let mut violations = Vec::new();
    for load in loads {
        violations.extend(violation(&format!("first load of {}", load.name()), page_ceiling(load), load.files.iter()));
    }
    violations.extend(violation("offline precache", PRECACHE_CEILING, precached(sizes)));
    violations.extend(violation("fonts", FONTS_CEILING, sizes.iter().filter(|(path, _)| first_load::is_font(path))));
    if site_bytes > SITE_CEILING {
        violations.push(format!("whole site: {}, ceiling {}", kilobytes(site_bytes), kilobytes(SITE_CEILING)));
    }

    if violations.is_empty() {
        return Ok(());
    }
    bail!("size ceiling exceeded (see xtask/src/size_ceilings.rs):\n  {}", violations.join("\n  "))
}

/// Describes the violation if `files` together exceed `ceiling`.
fn violation<'a>(subject: &str, ceiling: u64, files: impl Iterator<Item = (&'a String, &'a Size)>) -> Option<String> {
    let mut files: Vec<(u64, &str)> = files.map(|(path, size)| (size.gzip, file_name(path))).collect();
    let total: u64 = files.iter().map(|(bytes, _)| bytes).sum();
    if total <= ceiling {
        return None;
    }
    files.sort_unstable_by(|a, b| b.cmp(a));
    let largest = files.iter().take(LISTED_FILES).map(|(bytes, name)| format!("{name} {}", kilobytes(*bytes)));
    let largest = largest.collect::<Vec<_>>().join(", ");
    Some(format!("{subject}: {}, ceiling {}; largest: {largest}", kilobytes(total), kilobytes(ceiling)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_over_its_ceiling_fails_and_lists_its_largest_files() {
        let size = |gzip| Size { raw: 9, gzip, brotli: 4 };
        let load = |route: &str, gzip| {
            let files = [("index.html".to_string(), size(1_000)), ("assets/p/shared.bin".to_string(), size(gzip))];
            FirstLoad { route: route.to_string(), files: files.into() }
        };
        let check = |loads: &[FirstLoad]| check(loads, &BTreeMap::new(), 0);
        let lab_ceiling = page_ceiling(&load("labs/cap/", 0));
        assert!(lab_ceiling < DEFAULT_CEILING);
        let (lab, other) = (lab_ceiling - 1_000, DEFAULT_CEILING - 1_000);
        assert!(check(&[load("labs/cap/", lab), load("exam/", other)]).is_ok());
        let error = check(&[load("labs/cap/", lab + 1)]).unwrap_err().to_string();
        let [total, ceiling] = [lab_ceiling + 1, lab_ceiling].map(kilobytes);
        assert!(error.contains(&format!("first load of labs/cap: {total}, ceiling {ceiling}")), "{error}");
        assert!(error.contains(&format!("largest: shared.bin {}, index.html 1.0 kB", kilobytes(lab + 1))), "{error}");
    }

    #[test]
    fn the_precache_the_fonts_and_the_site_have_ceilings() {
        let size = Size { raw: 9, gzip: PRECACHE_CEILING + 1, brotli: 4 };
        let sizes = |path: &str| BTreeMap::from([(path.to_string(), size)]);
        assert!(check(&[], &sizes("assets/words-1/a.bin"), 0).is_err());
        assert!(check(&[], &sizes("packages/a.zip"), 0).is_ok(), "downloads are never cached");
        assert!(check(&[], &sizes("assets/a.woff2"), 0).unwrap_err().to_string().contains("fonts: "));
        assert!(check(&[], &sizes("topics/cap/index.html"), 0).is_ok(), "pages are cached only when visited");
        assert!(check(&[], &BTreeMap::new(), SITE_CEILING + 1).unwrap_err().to_string().contains("whole site: "));
    }
}
