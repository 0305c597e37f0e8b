//! Permalink fingerprints: detects when a shared URL no longer reproduces the run that its author saw.
//!
//! ```text
//! trace=1.9pf9z79        model version 1, trace fingerprint 9pf9z79
//! ```
//!
//! Version and fingerprint share one value, so that an edit drops both together and no second query key is reserved. A
//! URL is never rejected for its version. It opens with a warning that says what differs.

use faultline_model::{CHANGES, VERSION};

use crate::query::truncate_to;

/// The most characters of a URL's fingerprint that a warning quotes. A real one has seven.
const QUOTED_CHARS_MAX: usize = 16;

pub const MISMATCH_TITLE: &str = "This link showed another run";
const UNCHECKED_TITLE: &str = "This link may have shown another run";

/// Returns the value of `trace=`: the fingerprint prefixed with the model version.
pub fn versioned_fingerprint(fingerprint: &str) -> String {
    format!("{VERSION}.{fingerprint}")
}

/// Returns a warning's title and text if the URL's `trace=` value `expected` does not match the fingerprint `actual`.
pub fn mismatch_warning(expected: &str, actual: &str) -> Option<(&'static str, String)> {
    mismatch_warning_for(expected, actual, VERSION, CHANGES)
}

fn mismatch_warning_for(
    expected: &str,
    actual: &str,
    current_version: u32,
    changes: &[(u32, &str)],
) -> Option<(&'static str, String)> {
    let Some((link_version, expected)) = parse_trace(expected) else {
        let quoted = truncate_to(expected, QUOTED_CHARS_MAX);
        let text =
            format!("Its trace, {quoted}, lacks the model’s version. This run’s trace is {current_version}.{actual}.");
        return Some((UNCHECKED_TITLE, text));
    };
    if expected == actual {
        return None;
    }
    let mut text = if link_version == current_version {
        "It was changed after it was copied.".to_owned()
    } else {
        format!("It was made with version {link_version} of the model; this page has version {current_version}.")
    };
    for (version, change) in changes.iter().filter(|(version, _)| *version > link_version) {
        text += &format!(" Since version {version} {change}.");
    }
    let quoted = truncate_to(expected, QUOTED_CHARS_MAX);
    Some((MISMATCH_TITLE, format!("{text} Its fingerprint was {quoted}, and here it is {actual}.")))
}

/// Splits a `trace=` value into version and fingerprint.
fn parse_trace(trace: &str) -> Option<(u32, &str)> {
    let (version, fingerprint) = trace.split_once('.')?;
    Some((version.parse().ok()?, fingerprint))
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    use super::*;

    fn check(expected: &str, expect: Expect) {
        let changes = [(2, "a crash loses more"), (3, "hints are handed over at once")];
        let warning = mismatch_warning_for(expected, "9pf9z79", 3, &changes);
        let warning = warning.map(|(title, text)| format!("{title}.\n{}\n", text.replace(". ", ".\n")));
        expect.assert_eq(&warning.unwrap_or_default());
    }

    #[test]
    fn a_matching_fingerprint_gives_no_warning() {
        check("3.9pf9z79", expect![[""]]);
    }

    #[test]
    fn an_older_version_lists_the_changes_since() {
        check(
            "2.vpk012h",
            expect![[r#"
            This link showed another run.
            It was made with version 2 of the model; this page has version 3.
            Since version 3 hints are handed over at once.
            Its fingerprint was vpk012h, and here it is 9pf9z79.
        "#]],
        );
        check(
            "1.vpk012h",
            expect![[r#"
            This link showed another run.
            It was made with version 1 of the model; this page has version 3.
            Since version 2 a crash loses more.
            Since version 3 hints are handed over at once.
            Its fingerprint was vpk012h, and here it is 9pf9z79.
        "#]],
        );
    }

    #[test]
    fn an_older_version_with_the_same_run_gives_no_warning() {
        check("1.9pf9z79", expect![[""]]);
    }

    #[test]
    fn a_newer_version_gives_a_warning() {
        check(
            "7.vpk012h",
            expect![[r#"
            This link showed another run.
            It was made with version 7 of the model; this page has version 3.
            Its fingerprint was vpk012h, and here it is 9pf9z79.
        "#]],
        );
    }

    #[test]
    fn an_edited_url_gives_a_warning() {
        check(
            "3.vpk012h",
            expect![[r#"
            This link showed another run.
            It was changed after it was copied.
            Its fingerprint was vpk012h, and here it is 9pf9z79.
        "#]],
        );
    }

    #[test]
    fn a_trace_without_a_version_gives_a_warning() {
        check(
            "9pf9z79",
            expect![[r#"
            This link may have shown another run.
            Its trace, 9pf9z79, lacks the model’s version.
            This run’s trace is 3.9pf9z79.
        "#]],
        );
        check(
            "-1.<b>",
            expect![[r#"
            This link may have shown another run.
            Its trace, -1.<b>, lacks the model’s version.
            This run’s trace is 3.9pf9z79.
        "#]],
        );
    }

    #[test]
    fn versioned_fingerprints_round_trip() {
        assert_eq!(parse_trace(&versioned_fingerprint("9pf9z79")), Some((VERSION, "9pf9z79")));
        assert_eq!(mismatch_warning(&versioned_fingerprint("9pf9z79"), "9pf9z79"), None);
    }

    proptest! {
        #[test]
        fn warnings_are_short_for_any_input(expected in "\\PC*") {
            let n_chars = mismatch_warning(&expected, "9pf9z79").map_or(0, |(_, text)| text.chars().count());
            prop_assert!(n_chars < 400);
        }
    }
}
