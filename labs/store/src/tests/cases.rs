//! Compares the store lab's report with `cases.json`.
//!
//! A separate program computed its lines by brute force. Its replica sets equal those of the token map in
//! `cassandra-driver` 3.30.1.

use faultline_lab_kit::descriptor::report;
use faultline_platform::query::encode_query;
use serde_json::Value;

use crate::StoreConfig;

/// Returns the percentage in a line about availability.
fn percentage(line: &str) -> Option<f64> {
    line.split_once(" availability: ")?.1.strip_suffix(" %")?.parse().ok()
}

#[test]
fn the_report_agrees_with_a_brute_force_oracle() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("cases.json")).expect("valid JSON");
    assert_eq!(cases.len(), 25);
    for case in cases {
        let query = case["query"].as_str().expect("a query");
        let report = report::<StoreConfig>(&encode_query(query));
        let expected = case["expect"].as_array().expect("lines");
        // The oracle has the figures, and not the sentences that work out a level.
        let is_working = |line: &str| line.starts_with("Write level: ") || line.starts_with("Read level: ");
        // Nor does it have finger tables, which the model's tests compare with a walk round the ring.
        let is_known = |line: &&str| !is_working(line) && !line.starts_with("Finger");
        let figures: Vec<&str> = report.text.lines().filter(is_known).collect();
        assert_eq!((report.warnings, figures.len()), (vec![], expected.len()), "{query}");
        for (found, expected) in figures.into_iter().zip(expected.iter().filter_map(Value::as_str)) {
            match percentage(found).zip(percentage(expected)) {
                // The last of six decimals may differ by one.
                Some((found, expected)) => {
                    assert!((found - expected).abs() < 1.5e-6, "{query}: {found}, not {expected}")
                }
                None => assert_eq!(found, expected, "{query}"),
            }
        }
    }
}
