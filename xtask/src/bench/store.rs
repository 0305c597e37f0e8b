//! Measures the store lab with its largest cluster, in Chromium.

use super::{
    Row, in_chromium,
    labs::{FPS_TARGET, measurement},
    problems::edit_row,
};
use crate::serve;
use anyhow::Result;
use std::path::Path;

/// Three regions of six nodes, with as many replicas as the controls allow.
const CLUSTER: &str = "regions=3&nodes=6&n=5";
const BRIEF_BUDGET_MS: f64 = 1_000.0;

/// A label and a selector for each press that is undone by repeating it.
const PRESSES: [(&str, &str); 2] = [
    ("switch the placement", "[data-setting=place] [aria-pressed=false]"),
    ("crash and restart a node", "#picture .hands [aria-label$=' A']"),
];

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let url = format!("{}labs/store/?{CLUSTER}", serve::serve_dir(dist.to_path_buf())?);
    let mut rows = Vec::new();
    for (label, selector) in PRESSES {
        let times = in_chromium(&["press", "press", &url, selector])?;
        rows.push(edit_row(&format!("18 nodes: {label}"), "press", &times)?);
    }
    let fps = measurement(&in_chromium(&["live", "live", &url])?, "live-frames-1x")?;
    rows.push(Row {
        label: "18 nodes: frames per second".to_owned(),
        value: format!("{fps:.1}"),
        baseline: format!("budget {FPS_TARGET:.0}"),
        ratio: fps / FPS_TARGET,
    });
    let ms = measurement(&in_chromium(&["brief", "brief", &format!("{url}&challenge=payment-ledger")])?, "brief")?;
    rows.push(Row {
        label: "18 nodes: from “Test my design” to the verdict, with the tour of the drills".to_owned(),
        value: format!("{ms:.0} ms"),
        baseline: format!("budget {BRIEF_BUDGET_MS:.0} ms"),
        ratio: ms / BRIEF_BUDGET_MS,
    });
    Ok(rows)
}
