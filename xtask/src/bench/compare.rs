//! The quorum lab beside a page of any make, by turns in one run: until each can be used, and from a step of its first
//! slider to the next paint.
//!
//! A page can be used once it has loaded, our program has started, and the browser has nothing else to do. Both are
//! served as static hosts do, with gzip.

use super::{Row, in_chromium};
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::Path};

/// Under which conditions.
const HOWS: [(&str, &str); 3] = [
    ("1x", ""),
    ("4x", ", processor slowed 4 times"),
    ("4x-slow-network", ", processor slowed 4 times, 1.6 Mbit/s and 150 ms"),
];

/// The site in `dist` beside the page in the folder `other`.
pub fn rows(dist: &Path, other: &Path) -> Result<Vec<Row>> {
    let other = other.canonicalize().context("the other page has no folder")?;
    compared(&in_chromium(&["beside", &dist.to_string_lossy(), &other.to_string_lossy()])?)
}

fn compared(times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (how, condition) in HOWS {
        for (mark, label) in [("ready", "until it can be used"), ("step", "a step of the first slider to paint")] {
            let time = |which: &str| times.get(&format!("{which}-{mark}-{how}")).copied();
            // Not every page has a slider.
            let (Some(value), Some(against)) = (time("own"), time("other")) else { continue };
            rows.push(Row {
                label: format!("quorum lab: {label}{condition}, median"),
                value: format!("{value:.0} ms"),
                against: format!("the other page {against:.0} ms"),
                ratio: value / against,
            });
        }
    }
    anyhow::ensure!(!rows.is_empty(), "the browser measured nothing");
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::named_numbers;

    #[test]
    fn a_page_without_sliders_is_compared_by_its_start() {
        let text = "own-ready-1x 600\nother-ready-1x 1000\nown-step-1x 10\nown-ready-4x 900\nother-ready-4x 900\n";
        let rows = compared(&named_numbers(text)).expect("there are numbers");
        assert_eq!(rows.iter().map(|row| row.ratio).collect::<Vec<_>>(), [0.6, 1.0]);
        assert!(compared(&BTreeMap::new()).is_err());
    }
}
