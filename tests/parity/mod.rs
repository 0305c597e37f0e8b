//! The golden text that native and wasm builds must both produce exactly: `reports.txt`, with the report and
//! fingerprint of every lab's default, presets, pinned links, live story steps and live goals.
//!
//! Event logs are omitted. The fingerprint covers every event, `faultline report` prints them, and the model's golden
//! traces pin their wording.
//!
//! The native test rewrites the file with `UPDATE_EXPECT=1`. The browser tests only read it.

use std::collections::BTreeSet;
use std::fmt::Write;

use faultline::labs::DESCRIPTORS;
use faultline_lab_kit::descriptor::{LabDescriptor, Report};
use faultline_platform::{content, query};

/// Returns the expected contents of `reports.txt`. `report` runs one query.
pub fn reports(report: fn(&LabDescriptor, &str) -> Report) -> String {
    let mut text = String::new();
    for descriptor in DESCRIPTORS {
        let presets =
            content::exercises(descriptor.lab.id).predictions().map(|preset| query::encode_query(&preset.scene.query));
        let pinned = descriptor.pinned_links().map(str::to_owned);
        let mut queries: Vec<String> = std::iter::once(String::new()).chain(presets).chain(pinned).collect();
        queries.dedup();
        for query in queries.into_iter().chain(live_queries(descriptor)) {
            let report = report(descriptor, &query);
            let (outcome, fingerprint) = (without_log(&report.text), report.fingerprint);
            writeln!(text, "--- {}?{query}\n{outcome}Trace: {fingerprint}\n", descriptor.lab.id)
                .expect("writing to a string");
        }
    }
    text
}

/// Returns a lab's live story steps and live goals. Each gets a playhead, so that a browser opens it paused.
fn live_queries(descriptor: &LabDescriptor) -> BTreeSet<String> {
    let exercises = content::exercises(descriptor.lab.id);
    let all = exercises.story.iter().chain([&exercises.play]).chain(exercises.goals());
    let queries =
        all.flat_map(|exercise| std::iter::once(exercise.scene.query.clone()).chain(exercise.solution.clone()));
    let paused = |unencoded: String| {
        let query = (descriptor.canonical)(&query::encode_query(&unencoded));
        let value = |key| query.split('&').find_map(|pair| pair.strip_prefix(key));
        let until = value("live=")?;
        Some(if value("at=").is_some() { query.clone() } else { format!("{query}&at={until}") })
    };
    queries.filter_map(paused).collect()
}

/// Removes each run's event log from a report. A log ends at the heading for the replicas' final state.
fn without_log(report: &str) -> String {
    let is = |line: &str, heading: &str| line == heading || line.ends_with(&format!(": {heading}"));
    let mut is_in_log = false;
    let is_kept = |line: &&str| {
        is_in_log = (is_in_log || is(line, "Log:")) && !is(line, "Holds at the end:");
        !is_in_log
    };
    report.lines().filter(is_kept).map(|line| format!("{line}\n")).collect()
}
