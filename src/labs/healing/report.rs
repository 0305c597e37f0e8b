//! Plain-text report of the self-healing lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::kubernetes::{KubernetesOutcome, Settings};

use super::strings::results;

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
pub fn report(settings: &Settings, outcome: &KubernetesOutcome) -> String {
    let results = RESULTS.into_iter().zip(results(settings, outcome)).map(|(name, [_, result, closed_form])| {
        match closed_form.as_str() {
            "" => format!("{name}: {result}"),
            closed_form => format!("{name}: {result} (closed form: {closed_form})"),
        }
    });
    let events = outcome.events.iter().map(|event| event.to_string());
    // Content files use ordinary spaces.
    results.chain(events).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}
