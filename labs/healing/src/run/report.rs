//! Plain-text report of the self-healing lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::kubernetes::EventKind;

use super::Run;
use crate::strings::results;

/// Names of the rows of [`results`].
const RESULTS: [&str; 7] = [
    "Felt as if all had been down for",
    "Every request is answered",
    "As many pods as wanted",
    "Who did it",
    "Fewest pods that could answer",
    "Most work for a pod",
    "Pods at the end",
];

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(run: &Run) -> String {
    let results =
        RESULTS.into_iter().zip(results(run)).map(|(name, [_, result, closed_form])| match closed_form.as_str() {
            "" => format!("{name}: {result}"),
            closed_form => format!("{name}: {result} (closed form: {closed_form})"),
        });
    let events = run.log(EventKind::to_string).into_iter().map(|(at_s, sentence)| format!("{at_s} s: {sentence}"));
    // Content files use ordinary spaces.
    results.chain(events).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}
