//! Plain-text report of the alerting lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::alerting::{AlertOutcome, Settings};

use super::run::AlertMetrics;
use super::strings::{by_rule, pages_closed_form, pages_per_month, results};

/// Names of the rows of [`results`].
const RESULTS: [&str; 5] = [
    "Somebody is woken",
    "The alarm rings on after the errors for",
    "False alarms",
    "Used up of what may fail in 30 days",
    "Requests that may fail in 30 days",
];

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics, false_alerts: &[u32]) -> String {
    let results =
        RESULTS.into_iter().zip(results(settings, metrics)).map(|(name, [_, result])| format!("{name}: {result}"));
    let rules = by_rule(settings, outcome, metrics);
    let rules = rules.into_iter().map(|[rule, after, formula]| format!("{rule}: {after} (formula: {formula})"));
    let false_alerts = format!(
        "False alarms a month: {} (formula: {})",
        pages_per_month(false_alerts),
        pages_closed_form(settings).as_deref().unwrap_or("none")
    );
    // Content files use ordinary spaces.
    results.chain(rules).chain([false_alerts]).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}
