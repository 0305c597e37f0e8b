//! Compares the quorum lab's report with `cases.json`.
//!
//! A separate SymPy program computed its values, and Quoracle confirmed the crashes survived. A text is the start of its
//! line, and a number is a percentage.

use faultline_lab_kit::descriptor::report;
use faultline_platform::query::encode_query;
use serde_json::Value;

use crate::QuorumConfig;

#[test]
fn the_report_agrees_with_independently_solved_problems() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("cases.json")).expect("valid JSON");
    assert_eq!(cases.len(), 7);
    for case in cases {
        let (_, query) = case["query"].as_str().and_then(|link| link.split_once('?')).expect("a link");
        let report = report::<QuorumConfig>(&encode_query(query));
        assert!(report.warnings.is_empty(), "{query}: {:?}", report.warnings);
        for (label, expected) in case["expect"].as_object().expect("labels") {
            let found = report.text.lines().find_map(|line| line.strip_prefix(label.as_str())?.strip_prefix(": "));
            let found = found.unwrap_or_else(|| panic!("{query} has no line `{label}`"));
            let agrees = match expected.as_f64() {
                // The report gives four significant digits of the unavailability.
                Some(percent) => {
                    let shown: f64 = found.trim_end_matches(" %").parse().expect(found);
                    (shown - percent).abs() <= 5e-4 * (100.0 - percent)
                }
                None => format!("{found} ").starts_with(&format!("{} ", expected.as_str().expect("a text"))),
            };
            assert!(agrees, "{query}: {label} is `{found}`, not {expected}");
        }
    }
}
