//! Permalink fingerprints: detects when a shared URL no longer reproduces the run that its author saw.
//!
//! ```text
//! trace=1.9pf9z79        model version 1, trace fingerprint 9pf9z79
//! trace=9pf9z79          the same, in the older format without a version
//! ```
//!
//! Version and fingerprint share one value, so that an edit drops both together and no second query key is reserved. A
//! URL is never rejected for its version. It opens with a warning that says what differs.

use faultline_model::{CHANGES, VERSION};

use crate::platform::query::shortened;

/// The model version of fingerprints without a version prefix.
const FIRST: u32 = 1;

pub const OTHER_RUN: &str = "This link showed another run";

/// Returns the value of `trace=`: the fingerprint prefixed with the model version.
pub fn signed(fingerprint: &str) -> String {
    format!("{VERSION}.{fingerprint}")
}

/// Returns a warning's title and text if the URL's `trace=` value `expected` does not match the fingerprint `actual`.
pub fn difference(then: &str, now: &str) -> Option<(&'static str, String)> {
    difference_of(then, now, VERSION, CHANGES)
}

fn difference_of(then: &str, now: &str, here: u32, changes: &[(u32, &str)]) -> Option<(&'static str, String)> {
    let (made_by, then) = read(then);
    if then == now {
        return None;
    }
    let mut text = match made_by == here {
        true => "It was changed after it was copied.".to_owned(),
        false => format!("It was made with version {made_by} of the model; this page has version {here}."),
    };
    for (version, change) in changes.iter().filter(|(version, _)| *version > made_by) {
        text += &format!(" Since version {version} {change}.");
    }
    Some((OTHER_RUN, format!("{text} Its fingerprint was {}, and here it is {now}.", shortened(then))))
}

/// Splits a `trace=` value into version and fingerprint.
fn read(trace: &str) -> (u32, &str) {
    let signed = trace.split_once('.').and_then(|(version, then)| Some((version.parse().ok()?, then)));
    signed.unwrap_or((FIRST, trace))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    fn check(then: &str, expect: Expect) {
        let changes = [(2, "a crash loses more"), (3, "hints are handed over at once")];
        let warning = difference_of(then, "9pf9z79", 3, &changes);
        let warning = warning.map(|(title, text)| format!("{title}.\n{}\n", text.replace(". ", ".\n")));
        expect.assert_eq(&warning.unwrap_or_default());
    }

    #[test]
    fn a_link_of_this_version_with_its_run_says_nothing() {
        check("3.9pf9z79", expect![[""]]);
    }

    #[test]
    fn a_link_of_an_older_version_says_what_changed_since() {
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
            "vpk012h",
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
    fn a_link_of_an_older_version_with_the_same_run_says_nothing() {
        check("1.9pf9z79", expect![[""]]);
    }

    #[test]
    fn a_link_of_a_newer_version_opens_and_says_so() {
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
    fn a_link_changed_by_hand_says_so() {
        check(
            "3.vpk012h",
            expect![[r#"
            This link showed another run.
            It was changed after it was copied.
            Its fingerprint was vpk012h, and here it is 9pf9z79.
        "#]],
        );
        check(
            "elsewhere",
            expect![[r#"
            This link showed another run.
            It was made with version 1 of the model; this page has version 3.
            Since version 2 a crash loses more.
            Since version 3 hints are handed over at once.
            Its fingerprint was elsewhere, and here it is 9pf9z79.
        "#]],
        );
        check(
            "-1.<b>",
            expect![[r#"
            This link showed another run.
            It was made with version 1 of the model; this page has version 3.
            Since version 2 a crash loses more.
            Since version 3 hints are handed over at once.
            Its fingerprint was -1.<b>, and here it is 9pf9z79.
        "#]],
        );
    }

    #[test]
    fn what_is_signed_is_read_back() {
        assert_eq!(read(&signed("9pf9z79")), (VERSION, "9pf9z79"));
        assert_eq!(difference(&signed("9pf9z79"), "9pf9z79"), None);
    }

    proptest! {
        #[test]
        fn whatever_a_link_says_of_its_trace_is_answered_briefly(then in "\\PC*") {
            let n_chars = difference(&then, "9pf9z79").map_or(0, |(_, text)| text.chars().count());
            prop_assert!(n_chars < 400);
        }
    }
}
