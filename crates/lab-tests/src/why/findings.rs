//! Checks of what "Why?" says and offers in one run.

use faultline_lab_kit::why::{ChangeReport, Explained, Explanation, explain_query};
use faultline_model::analysis::explain::AnomalyKind::FailedWrite;
use faultline_model::analysis::explain::{AnomalyKind, Verdict};
use faultline_platform::query::encode_query;

/// Returns the explanation of the first anomaly of a kind. `query` is not encoded.
pub fn explain<C: Explained>(query: &str, kind: AnomalyKind) -> Explanation {
    let explanations = explain_query::<C>(&encode_query(query));
    explanations.into_iter().find(|explanation| explanation.kind == kind).expect("the run has that anomaly")
}

#[track_caller]
pub fn assert_says(explanation: &Explanation, words: &str) {
    let moments = explanation.moments.iter().map(|moment| moment.sentence.as_str());
    let changes = explanation.changes.iter().flat_map(|change| [change.sentence.as_str(), &change.rule]);
    let closing = [&explanation.rule, &explanation.cause_sentence].into_iter().flatten().map(String::as_str);
    let sentences: Vec<&str> = moments.chain(changes).chain(closing).collect();
    assert!(sentences.iter().any(|sentence| sentence.contains(words)), "{words}: {sentences:#?}");
}

pub fn verdict(explanation: &Explanation, start: &str) -> Verdict {
    explanation.changes.iter().find(|change| change.notation.starts_with(start)).expect("it is offered").verdict
}

/// Checks that a write which times out is offered a setting that prevents it.
#[track_caller]
pub fn check_offered<C: Explained>(query: &str, setting: &str) {
    let failed = explain::<C>(query, FailedWrite);
    let works = |change: &ChangeReport| change.notation.contains(setting) && change.verdict.prevents();
    assert!(failed.changes.iter().any(works), "{query}");
}
