//! Caption of the delivery semantics lab: how many times the customer is charged, and why.

use faultline_model::delivery_semantics::{DeliveryEventKind as Kind, DeliveryRun, KeyScope, Plan, Step};

use super::strings::{charged, unit};

/// Returns the index of the first run whose number of charges is furthest from one, unless all charge once.
pub fn focus(runs: &[DeliveryRun]) -> Option<usize> {
    let worst = runs.iter().map(|run| run.n_paid.abs_diff(1)).max().filter(|worst| *worst > 0)?;
    runs.iter().position(|run| run.n_paid.abs_diff(1) == worst)
}

/// Explains the runs in one sentence, which may link to the glossary.
pub fn caption(plan: &Plan, runs: &[DeliveryRun]) -> String {
    let Some(run) = focus(runs).map(|at| &runs[at]) else { return exactly_once(plan, runs).to_owned() };
    let when = match run.crash {
        Some(at) => format!("After a crash before “{}”", unit(&plan.units()[at])),
        None => "Even without a crash".to_owned(),
    };
    let cause = if run.n_paid == 0 { cause_of_loss(run) } else { cause_of_duplicate(plan, run, &runs[0]) };
    format!("{when}, Ana is {}: {cause}.", charged(run.n_paid))
}

fn exactly_once(plan: &Plan, runs: &[DeliveryRun]) -> &'static str {
    match plan.tied {
        _ if runs.len() == 1 => "No consumer crashes, so Ana is charged once.",
        Some([Step::Pay, Step::Note]) => {
            "Ana is always charged once: the charge and its [key](term:idempotency-key) commit together, so a duplicate is skipped."
        }
        Some([Step::Pay, Step::Confirm]) => {
            "Ana is always charged once: the charge and the ack commit together, so only unpaid messages are redelivered."
        }
        _ => "With these settings, Ana is charged once at every crash point.",
    }
}

fn cause_of_loss(run: &DeliveryRun) -> &'static str {
    let has = |kind| run.events.iter().any(|event| event.what == kind);
    if has(Kind::Known { is_error: true }) {
        "the error was stored with the key, so the retry only repeats it"
    } else if has(Kind::Known { is_error: false }) {
        "the key was stored first, so the next consumer skips the charge"
    } else if has(Kind::PutAside) {
        "the message ends up in the [dead-letter queue](term:dead-letter-queue)"
    } else {
        "the message was already acknowledged, so it is not redelivered"
    }
}

fn cause_of_duplicate(plan: &Plan, run: &DeliveryRun, without_crash: &DeliveryRun) -> &'static str {
    let has_stored_key = run.events.iter().any(|event| event.server == 0 && event.what == Kind::Did(Step::Note));
    match plan.numbered {
        _ if run.crash.is_none() => "the charge outlasts the visibility timeout, so the message is redelivered",
        _ if without_crash.n_paid > 1 => {
            "the charge outlasts the visibility timeout, so the message is redelivered to one consumer after another"
        }
        KeyScope::Nothing => "the message is redelivered and has no [idempotency key](term:idempotency-key)",
        KeyScope::Try => "the redelivered message has a new key, so it looks like a new payment",
        KeyScope::Payment if has_stored_key => "the key has expired by the time the message is redelivered",
        KeyScope::Payment => "the message is redelivered, and no key marks it as a duplicate",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::labs::once::settings::OnceConfig;
    use faultline_model::delivery_semantics::table;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("", "no key marks it"),
            ("order=done-pay-note", "already acknowledged"),
            ("order=note-pay-done", "the key was stored first"),
            ("work=40s", "outlasts the visibility timeout"),
            ("work=40s", "times"),
            ("tie=pay-note", "always charged once"),
            ("tie=pay-note&number=try", "has a new key"),
            ("tie=pay-note&wait=25h", "has expired"),
            ("tie=pay-note&error=kept", "the error was stored"),
            ("tie=pay-note&crashes=20", "dead-letter queue"),
        ] {
            let plan = OnceConfig::from_query(query).0.plan;
            let caption = caption(&plan, &table(&plan));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
