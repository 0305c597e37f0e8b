//! Checks of what a lab reports for a query.
//!
//! A browser test should check that a control reaches the model and that the result reaches the page. What the model
//! computes for further inputs belongs in the lab's `tests/reports.rs`. `faultline report <LAB> <QUERY>` prints a report.

use faultline_lab_kit::descriptor::{LabSpec, report};
use faultline_platform::query;
use faultline_platform::query::encode_query;

use crate::laws::wording;

/// A statement about a run that no card, preset or story makes, with the report lines that prove it.
pub struct Claim {
    pub statement: &'static str,
    /// The lab's query, unescaped as in the content files.
    pub query: &'static str,
    /// Text that the report must contain.
    pub lines: &'static [&'static str],
}

pub fn check_claims<C: LabSpec>(claims: &[Claim]) {
    for Claim { statement, query, lines } in claims {
        let report = report::<C>(&encode_query(query));
        assert!(report.warnings.is_empty(), "{statement}: the lab rejects part of `{query}`");
        for line in *lines {
            assert!(report.text.contains(line), "{statement}: `{line}` is missing from the report:\n{}", report.text);
        }
    }
}

/// Checks that a report has every `expected` text and no `forbidden` one. `query` is not encoded.
#[track_caller]
pub fn check_says<C: LabSpec>(query: &str, expected: &[&str], forbidden: &[&str]) {
    let report = report::<C>(&encode_query(query));
    let notes: Vec<&str> = report.warnings.iter().map(|warning| warning.message.as_str()).collect();
    let text = format!("{}\n{}", notes.join("\n"), report.text);
    for part in expected {
        assert!(text.contains(part), "{query} does not say “{part}”:\n{text}");
    }
    for part in forbidden {
        assert!(!text.contains(part), "{query} says “{part}”:\n{text}");
    }
    assert_eq!(wording::mistakes_in_report(&report.text), [].into(), "{query}");
}

/// Asserts that the report for an unencoded query has the lines in `has` and none in `lacks`.
#[track_caller]
pub fn check_lines<C: LabSpec>(query: &str, has: &[&str], lacks: &[&str]) {
    let text = report::<C>(&query::encode_query(query)).text;
    for line in has {
        assert!(text.lines().any(|it| it == *line), "{query} lacks `{line}`:\n{text}");
    }
    for line in lacks {
        assert!(!text.lines().any(|it| it == *line), "{query} has `{line}`:\n{text}");
    }
}
