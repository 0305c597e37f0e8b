//! What the native tests and the tests in a browser must agree on, to the last letter: `reports.txt`, the report and
//! the fingerprint of every lab's default, presets and promised links.
//!
//! A run's log is left out: its fingerprint stands for every event, `faultline report` shows them, and the model's
//! golden traces keep their wording.
//!
//! The native test writes the file anew with `UPDATE_EXPECT=1`; the tests in a browser only ever read it.

use std::fmt::Write;

use faultline::content;
use faultline::labs::EXHIBITS;
use faultline::platform::query;

/// The text that `reports.txt` must hold.
pub fn reports() -> String {
    let mut text = String::new();
    for exhibit in EXHIBITS {
        let presets = content::presets_of(exhibit.lab.id).iter().map(|preset| query::from_readable(preset.scenario));
        let promised = exhibit.promised.iter().map(|(query, _)| (*query).to_owned());
        let mut queries: Vec<String> = std::iter::once(String::new()).chain(presets).chain(promised).collect();
        queries.dedup();
        for query in queries {
            let report = (exhibit.report)(&query);
            let (outcome, fingerprint) = (without_log(&report.text), report.fingerprint);
            writeln!(text, "--- {}?{query}\n{outcome}Trace: {fingerprint}\n", exhibit.lab.id)
                .expect("writing to a string");
        }
    }
    text
}

/// The lines of a report without each run's log, which ends where it says what the replicas hold.
fn without_log(report: &str) -> String {
    let is = |line: &str, heading: &str| line == heading || line.ends_with(&format!(": {heading}"));
    let mut is_in_log = false;
    let is_kept = |line: &&str| {
        is_in_log = (is_in_log || is(line, "Log:")) && !is(line, "Holds at the end:");
        !is_in_log
    };
    report.lines().filter(is_kept).map(|line| format!("{line}\n")).collect()
}
