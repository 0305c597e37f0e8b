//! Textbook reliability problems: the availability lab's report agrees with answers that were computed independently.

use faultline_lab_kit::descriptor::report;
use faultline_platform::query::encode_query;
use serde_json::Value;

use crate::AvailabilityConfig;

/// Returns whether a printed value, such as `833.333 h`, is `expected` rounded to the digits that it shows.
fn is_rounding_of(printed: &str, expected: f64) -> bool {
    let (number, unit) = printed.split_once(' ').expect("a number and a unit");
    let places = number.split_once('.').map_or(0, |(_, fraction)| fraction.len());
    // A time has six significant digits, so a long one ends in zeros. A percentage has four of its distance from 100.
    let tolerance = match unit {
        "%" => (0.5 / 10_f64.powi(places as i32)).min(5e-4 * (100.0 - expected)),
        _ => 5e-6 * expected.abs(),
    };
    (number.parse::<f64>().expect("a number") - expected).abs() <= tolerance * (1.0 + 1e-6)
}

#[test]
fn the_report_gives_every_expected_value() {
    let file: Value = serde_json::from_str(include_str!("cases.json")).expect("valid JSON");
    let cases = file["cases"].as_array().expect("a list of cases");
    assert_eq!(cases.len(), 15);
    for case in cases {
        let (_, query) = case["query"].as_str().and_then(|link| link.split_once('?')).expect("a lab and a query");
        let report = report::<AvailabilityConfig>(&encode_query(query));
        assert_eq!(report.warnings, [], "{query}");
        for (label, expected) in case["expect"].as_object().expect("values by label") {
            let printed = report.text.lines().find_map(|line| line.strip_prefix(label)?.strip_prefix(": "));
            let is_right = printed.is_some_and(|printed| match expected.as_f64() {
                Some(number) => is_rounding_of(printed, number),
                None => printed.starts_with(expected.as_str().expect("a number or a string")),
            });
            assert!(is_right, "{query}: `{label}` should be {expected}\n{}", report.text);
        }
    }
}
