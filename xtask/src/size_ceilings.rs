//! Size ceilings for the release: each page's [first load](crate::first_load), the precache and the fonts.
//!
//! Ceilings are in gzipped bytes, since that is how most hosts serve files. The tests fail above a ceiling and list the
//! largest files.
//!
//! The ceilings are fixed, and catch accidents such as a library in the wrong chunk. Keep a page light by lazy loading,
//! not with code whose only purpose is to save bytes.

use crate::{
    files::file_name,
    first_load::{self, FirstLoad},
    precache,
    sizes::{Size, kilobytes},
};
use anyhow::{Context, Result, bail, ensure};
use std::{collections::BTreeMap, path::Path};

/// The first-load ceiling of the home page and of [`CORE_ROUTES`].
pub const CORE_CEILING: u64 = 400_000;
/// The route prefixes of the labs and the card pages.
const CORE_ROUTES: [&str; 5] = ["labs/", "cards/", "quiz/", "study/", "tonight/"];
/// The first-load ceiling of all other pages.
pub const DEFAULT_CEILING: u64 = 450_000;
/// The ceiling of everything that the service worker precaches, excluding fonts.
const PRECACHE_CEILING: u64 = 2_800_000;
const FONTS_CEILING: u64 = 80_000;

/// The script that embedding sites load.
const EMBED_SCRIPT: &str = "embed.js";
/// Its limit in minified, uncompressed bytes.
const EMBED_SCRIPT_LIMIT: u64 = 3_000;
/// The number of largest files to list for a violation.
const LISTED_FILES: usize = 5;

/// Returns the ceiling for a page's first load.
pub fn page_ceiling(load: &FirstLoad) -> u64 {
    let is_core = load.route.is_empty() || CORE_ROUTES.iter().any(|prefix| load.route.starts_with(prefix));
    if is_core { CORE_CEILING } else { DEFAULT_CEILING }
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
    Ok(check(&loads, &sizes).err())
}

fn precached(sizes: &BTreeMap<String, Size>) -> impl Iterator<Item = (&String, &Size)> {
    sizes.iter().filter(|(path, _)| precache::is_precached(path) && !first_load::is_font(path))
}

/// Fails with a list of all exceeded ceilings.
fn check(loads: &[FirstLoad], sizes: &BTreeMap<String, Size>) -> Result<()> {
    let mut violations = Vec::new();
    for load in loads {
        violations.extend(violation(&format!("first load of {}", load.name()), page_ceiling(load), load.files.iter()));
    }
    violations.extend(violation("offline precache", PRECACHE_CEILING, precached(sizes)));
    violations.extend(violation("fonts", FONTS_CEILING, sizes.iter().filter(|(path, _)| first_load::is_font(path))));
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
        let check = |loads: &[FirstLoad]| check(loads, &BTreeMap::new());
        let (lab, other) = (CORE_CEILING - 1_000, DEFAULT_CEILING - 1_000);
        assert!(check(&[load("labs/raft/", lab), load("exam/", other)]).is_ok());
        let error = check(&[load("labs/raft/", lab + 1)]).unwrap_err().to_string();
        let [total, ceiling] = [CORE_CEILING + 1, CORE_CEILING].map(kilobytes);
        assert!(error.contains(&format!("first load of labs/raft: {total}, ceiling {ceiling}")), "{error}");
        assert!(error.contains(&format!("largest: shared.bin {}, index.html 1.0 kB", kilobytes(lab + 1))), "{error}");
    }

    #[test]
    fn the_precache_and_the_fonts_have_ceilings() {
        let size = Size { raw: 9, gzip: PRECACHE_CEILING + 1, brotli: 4 };
        let sizes = |path: &str| BTreeMap::from([(path.to_string(), size)]);
        assert!(check(&[], &sizes("assets/words-1/a.bin")).is_err());
        assert!(check(&[], &sizes("packages/a.zip")).is_ok(), "downloads are never cached");
        assert!(check(&[], &sizes("assets/a.woff2")).unwrap_err().to_string().contains("fonts: "));
        assert!(check(&[], &sizes("topics/cap/index.html")).is_ok(), "pages are cached only when visited");
    }
}
