//! What the site may weigh. The tests fail above a limit, and say what is largest.
//!
//! All sizes are with gzip, as most hosts send files. A first load is what a page needs until it can be used, without
//! fonts ([`first_load`](crate::first_load)). The build aims lower when it packs the parts ([`chunks`](crate::chunks)).

use crate::{
    first_load::{self, Load},
    precache,
    sizes::{Size, kilobytes},
};
use anyhow::{Result, bail};
use std::collections::BTreeMap;

/// What a first load may come to, by how the page's address begins; the first row that fits counts.
const FIRST_LOADS: [(&str, u64); 7] = [
    // These two run several protocols side by side.
    ("labs/families/", 357_500),
    ("labs/cap/", 350_000),
    ("labs/", OF_LAB),
    ("topics/", OF_LAB),
    ("cards/", OF_CARDS),
    ("study/", OF_CARDS),
    ("tonight/", OF_CARDS),
];
/// Of a page that is read, and of a lab until its picture can be played.
const OF_LAB: u64 = 340_000;
/// Of a page that asks cards, with the runs that it plays.
const OF_CARDS: u64 = 401_500;
/// Of the home page.
const OF_HOME: u64 = 341_000;
/// Of any other page.
const OF_OTHERS: u64 = 357_500;
/// What a browser keeps for times without a network.
pub const OFFLINE_COPY: u64 = 1_850_000;
/// All fonts together, which come beside that.
pub const FONTS: u64 = 80_000;
/// How many files are named.
const NAMED: usize = 5;

/// What a page's first load may come to in the end.
pub fn of_page(load: &Load) -> u64 {
    let row = FIRST_LOADS.iter().find(|(start, _)| load.address.starts_with(start));
    row.map_or(if load.address.is_empty() { OF_HOME } else { OF_OTHERS }, |(_, limit)| *limit)
}

/// What a browser keeps of these files.
pub fn offline_copy(sizes: &BTreeMap<String, Size>) -> u64 {
    kept(sizes).map(|(_, size)| size.gzip).sum()
}

fn kept(sizes: &BTreeMap<String, Size>) -> impl Iterator<Item = (&String, &Size)> {
    sizes.iter().filter(|(path, _)| precache::is_fetched_at_once(path) && !first_load::is_font(path))
}

/// Fails with everything that is too large.
pub fn check(loads: &[Load], sizes: &BTreeMap<String, Size>) -> Result<()> {
    let mut faults = Vec::new();
    for load in loads {
        let (bytes, limit) = (load.total().gzip, of_page(load));
        if bytes > limit {
            faults.push(fault(&format!("the first load of {}", load.name()), bytes, limit, load.files.iter()));
        }
    }
    let copy = offline_copy(sizes);
    if copy > OFFLINE_COPY {
        faults.push(fault("the copy for times without a network", copy, OFFLINE_COPY, kept(sizes)));
    }
    let fonts = || sizes.iter().filter(|(path, _)| first_load::is_font(path));
    let bytes = fonts().map(|(_, size)| size.gzip).sum();
    if bytes > FONTS {
        faults.push(fault("all fonts together", bytes, FONTS, fonts()));
    }
    if faults.is_empty() {
        return Ok(());
    }
    bail!("the site is too large (xtask/src/size_budget.rs):\n  {}", faults.join("\n  "))
}

fn fault<'a>(subject: &str, bytes: u64, limit: u64, files: impl Iterator<Item = (&'a String, &'a Size)>) -> String {
    let mut files: Vec<(u64, &str)> =
        files.map(|(path, size)| (size.gzip, path.rsplit('/').next().unwrap_or(path))).collect();
    files.sort_unstable_by(|one, other| other.cmp(one));
    let largest = files.iter().take(NAMED).map(|(bytes, name)| format!("{name} {}", kilobytes(*bytes)));
    let largest = largest.collect::<Vec<_>>().join(", ");
    format!("{subject} is {}, the limit is {}; largest: {largest}", kilobytes(bytes), kilobytes(limit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_above_its_limit_is_a_failure_that_names_its_largest_files() {
        let size = |gzip| Size { raw: 9, gzip, brotli: 4 };
        let load = |address: &str, gzip| {
            let files = [("index.html".to_string(), size(1_000)), ("assets/p/shared.bin".to_string(), size(gzip))];
            Load { address: address.to_string(), files: files.into() }
        };
        let check = |loads: &[Load]| check(loads, &BTreeMap::new());
        let (of_lab, other) = (OF_LAB - 1_000, OF_OTHERS - 1_000);
        assert!(check(&[load("labs/raft/", of_lab), load("exam/", other)]).is_ok());
        let error = check(&[load("labs/raft/", of_lab + 1)]).expect_err("too large").to_string();
        let [bytes, limit] = [OF_LAB + 1, OF_LAB].map(kilobytes);
        assert!(error.contains(&format!("the first load of labs/raft is {bytes}, the limit is {limit}")), "{error}");
        assert!(
            error.contains(&format!("largest: shared.bin {}, index.html 1.0 kB", kilobytes(of_lab + 1))),
            "{error}"
        );
    }

    #[test]
    fn what_is_kept_for_times_without_a_network_has_a_limit_too() {
        let size = Size { raw: 9, gzip: OFFLINE_COPY + 1, brotli: 4 };
        let sizes = |path: &str| BTreeMap::from([(path.to_string(), size)]);
        assert!(check(&[], &sizes("assets/words-1/a.bin")).is_err());
        assert!(check(&[], &sizes("packages/a.zip")).is_ok(), "nobody keeps it");
        assert!(check(&[], &sizes("assets/a.woff2")).expect_err("too large").to_string().contains("all fonts"));
        assert!(check(&[], &sizes("topics/cap/index.html")).is_ok(), "it is kept when it was visited");
    }
}
