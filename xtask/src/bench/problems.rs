//! Measures how long an edit of a large exercise takes to update its figures, in a lab and on a sheet, in Chromium.

use super::{Row, in_chromium, labs::measurement, run_in_chromium};
use crate::serve;
use anyhow::Result;
use std::{collections::BTreeMap, path::Path};

const BUDGET_MS: f64 = 50.0;

/// A label and a query for each diagram of 12 components.
const DIAGRAMS: [(&str, &str); 2] = [
    (
        "12 components with their working",
        "d=bridge(a+90%25|b+91%25|c+92%25|d+93%25|e+94%25)%3E2+of+4+f+99%25%3E(g+95%25|h+96%25|i+97%25)&mttr=1d&show=working",
    ),
    ("12 components with 1,716 minimal sets", "d=6+of+12+a+99%25&mttr=1d&show=cuts"),
];

/// An edit on a sheet of Solve.
struct SheetEdit {
    label: &'static str,
    /// The sheet's URL below `solve/`.
    path: &'static str,
    /// The given that is edited.
    key: &'static str,
    /// The texts that the given takes by turns.
    texts: [String; 2],
}

fn sheet_edits() -> Vec<SheetEdit> {
    let edit = |label, path, key, texts| SheetEdit { label, path, key, texts };
    let votes = || [1, 2].map(|first| format!("{first} 1 1 1 1 1 1 1 1 1 1 1"));
    let sizes = || [7, 8].map(|size| size.to_string());
    let bridges = [90, 89]
        .map(|a| format!("bridge(a {a}% | b 91% | c 92% | d 93% | e 94%) > 2 of 4 f 99% > (g 95% | h 96% | i 97%)"));
    let groups = [6, 7].map(|needed| format!("{needed} of 12 a 99%"));
    let nodes = || [3, 9].map(evenly_spaced_nodes);

    vec![
        edit("12 replicas, their availability", "quorums/?find=availability&n=12&r=6&w=9", "w", sizes()),
        edit("12 replicas, all their quorums", "votes/?find=all&w=7&r=6", "votes", votes()),
        edit("12 replicas, their minimal quorums", "votes/?find=minimal&w=7&r=6", "votes", votes()),
        edit("12 replicas, their legal pairs", "votes/?find=pairs", "votes", votes()),
        edit("12 replicas, their load", "votes/?find=load&w=7&r=6", "votes", votes()),
        edit("12 components, their availability", "availability/?find=availability", "d", bridges),
        edit("12 components, their minimal sets", "availability/?find=cuts", "d", groups),
        edit("64 nodes, a join", "ring/?find=join&ring=1024&join=500&n=3", "tokens", nodes()),
        edit("64 nodes, a lookup", "ring/?find=route&ring=1024&key=1000", "tokens", nodes()),
    ]
}

/// Lists 64 positions on a ring of 1,024.
fn evenly_spaced_nodes(first: u32) -> String {
    let positions: Vec<String> = (first..1_024).step_by(16).map(|position| position.to_string()).collect();
    positions.join(", ")
}

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let site = serve::serve_dir(dist.to_path_buf())?;
    let times = in_chromium(&["slide", "slide", &format!("{site}labs/quorum/?live=on&n=12&w=6&r=7&show=pairs")])?;
    let mut rows = vec![
        edit_row("12 replicas with their legal pairs: slider R", "slide-r", &times)?,
        edit_row("12 replicas with their legal pairs: slider N", "slide-n", &times)?,
    ];
    for (label, query) in DIAGRAMS {
        let times = in_chromium(&["control", "control", &format!("{site}labs/availability/?{query}")])?;
        rows.push(edit_row(&format!("{label}: slider for availability"), "control", &times)?);
    }
    for SheetEdit { label, path, key, texts: [first, second] } in sheet_edits() {
        let times = run_in_chromium("bench-solve.mjs", &[&format!("{site}solve/{path}"), key, &first, &second])?;
        rows.push(edit_row(&format!("Solve: {label}"), "edit", &times)?);
    }
    Ok(rows)
}

/// Compares the measurement `name`, a time from input to paint, with the budget for an edit.
pub(super) fn edit_row(label: &str, name: &str, times: &BTreeMap<String, f64>) -> Result<Row> {
    let [median, worst] = ["", "-worst"].map(|metric| measurement(times, &format!("{name}-1x{metric}")));
    let median = median?;
    let worst = worst?;
    Ok(Row {
        label: format!("{label}, input to paint, median of 24"),
        value: format!("{median:.1} ms (worst {worst:.1} ms)"),
        baseline: format!("budget {BUDGET_MS:.0} ms"),
        ratio: median / BUDGET_MS,
    })
}
