//! Measures a large deck (2,000 cards with 20 reviews each): scheduling a day, rendering its pages, and previewing it.
//! It also measures notes with as many questions, and Quiz with 10,000 reviews.
//!
//! Scheduling uses the `schedule` binary of `xtask/model-bench`, natively and in Chromium. Rendering uses the built
//! site, with the deck and its reviews in browser storage. It is timed from the start of navigation until all cards are
//! listed or the first question is shown, along with the longest task that blocks input meanwhile.

use super::model::{Binaries, time_row};
use super::{Row, in_chromium};
use crate::serve;
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::PathBuf};

/// The budget for scheduling a day, which happens after every answer.
const SCHEDULE_BUDGET_MS: f64 = 50.0;
/// For each measured page: its key, its label, and the budget for its time without throttling.
const PAGES: [(&str, &str, f64); 5] = [
    ("list", "custom deck of 2,000 cards, until all cards are listed", 1_000.0),
    ("study", "custom deck of 2,000 cards, until the first question is shown", 1_000.0),
    ("import", "custom deck of 2,000 cards, until its file is previewed", 1_000.0),
    ("notes", "notes with 2,000 questions, until they are previewed", 1_000.0),
    ("quiz", "Quiz with 10,000 reviews, from the app being ready until the week is shown", 100.0),
];
/// For each throttling level: its key, its label, its factor on a page's budget, and the budget for the longest task.
const THROTTLINGS: [(&str, &str, f64, f64); 2] = [("1x", "", 1.0, 200.0), ("4x", ", 4× CPU throttling", 3.0, 800.0)];

pub fn rows(binaries: &Binaries, dist: PathBuf) -> Result<Vec<Row>> {
    let schedule = binaries.measure("schedule")?;
    let label =
        |condition: &str| format!("scheduling a day for {} cards with 20 reviews each, {condition}", schedule.count);
    let mut rows = vec![
        time_row(label("native"), schedule.native_ms, "budget", SCHEDULE_BUDGET_MS),
        time_row(label("wasm in Chromium"), schedule.wasm_ms, "budget", SCHEDULE_BUDGET_MS),
    ];
    let site = serve::serve_dir(dist)?;
    rows.extend(page_rows(&in_chromium(&["deck", "deck", &site])?)?);
    Ok(rows)
}

fn page_rows(times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (page, what, page_ms) in PAGES {
        for (throttling, condition, factor, task_ms) in THROTTLINGS {
            let total_ms = page_ms * factor;
            for (metric, variant, budget_ms) in [("", "time", total_ms), ("-longest", "longest task", task_ms)] {
                let name = format!("deck-{page}-{throttling}{metric}");
                let value = *times.get(&name).with_context(|| format!("missing measurement {name}"))?;
                rows.push(Row {
                    label: format!("{what}{condition}: {variant}, median of 5"),
                    value: format!("{value:.0} ms"),
                    baseline: format!("budget {budget_ms:.0} ms"),
                    ratio: value / budget_ms,
                });
            }
        }
    }
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::parse_measurements;

    #[test]
    fn compares_each_page_with_their_budgets() {
        let mut text = String::new();
        for (page, ..) in PAGES {
            for (throttling, ms) in [("1x", 500), ("4x", 6_000)] {
                text += &format!("deck-{page}-{throttling} {ms}\ndeck-{page}-{throttling}-longest {}\n", ms / 10);
            }
        }
        let rows = page_rows(&parse_measurements(&text)).unwrap();
        let ratios: Vec<f64> = rows.iter().map(|row| row.ratio).collect();
        assert_eq!(ratios, [[0.5, 0.25, 2.0, 0.75].repeat(4), vec![5.0, 0.25, 20.0, 0.75]].concat());
        assert!(page_rows(&BTreeMap::new()).is_err());
    }
}
