//! From a press of a link until the next page can be used: from a lesson to its lab, right after the lesson was opened,
//! and a while later to the next lab. No page is loaded, but parts of the program are.

use super::{Row, in_chromium};
use crate::serve;
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::PathBuf};

/// The name of a measurement, how it is said, and what it should take, in milliseconds.
const MOVES: [(&str, &str, f64); 4] = [
    ("move-lab-1x", "from a lesson to its lab", 300.0),
    ("move-lab-4x", "from a lesson to its lab, slow processor and network", 2_500.0),
    ("move-next-1x", "from a lab to the next", 150.0),
    ("move-next-4x", "from a lab to the next, slow processor and network", 500.0),
];

/// All measurements of going about in a built site.
pub fn rows(dist: PathBuf) -> Result<Vec<Row>> {
    let site = serve::serve_folder(dist)?;
    rows_of(&in_chromium(&["move", "move", &site])?)
}

fn rows_of(numbers: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let row = |(name, label, budget): &(&str, &str, f64)| {
        let value = *numbers.get(*name).with_context(|| format!("the browser measured no {name}"))?;
        let (label, against) = (format!("{label}, median of 5"), format!("budget {budget:.0} ms"));
        Ok(Row { label, value: format!("{value:.0} ms"), against, ratio: value / budget })
    };
    MOVES.iter().map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::named_numbers;

    #[test]
    fn each_move_stands_beside_its_budget() {
        let times = "move-lab-1x 150\nmove-lab-4x 2500\nmove-next-1x 300\nmove-next-4x 500\n";
        let rows = rows_of(&named_numbers(times)).expect("all numbers");
        assert_eq!(rows.iter().map(|row| row.ratio).collect::<Vec<_>>(), [0.5, 1.0, 2.0, 1.0]);
        assert!(rows_of(&named_numbers("move-lab-1x 150\n")).is_err(), "three are missing");
    }
}
