//! Caption of the delivery semantics lab: how many times the customer is charged, and why.

use faultline_model::topics::delivery_semantics::{DeliveryEventKind as Kind, DeliveryRun, KeyScope, Plan, Step};

use super::strings::charged;

/// Explains `run`, which is one of `runs`. The text may link to the glossary.
pub fn caption(plan: &Plan, runs: &[DeliveryRun], run: &DeliveryRun) -> String {
    let cause = match run.n_paid {
        0 => cause_of_loss(run),
        1 => cause_of_one_charge(run),
        _ => cause_of_duplicate(plan, run, &runs[0]),
    };
    format!("Ana is {}: {cause}.{}", charged(run.n_paid), remark(plan, runs, run))
}

/// Says that the message is dead-lettered, or whether the other crash points are as safe as this one. May be empty.
fn remark(plan: &Plan, runs: &[DeliveryRun], run: &DeliveryRun) -> String {
    let is_dead_lettered = run.events.iter().any(|event| event.kind == Kind::DeadLettered);
    let is_seen_as_duplicate = run.events.iter().any(|event| matches!(event.kind, Kind::Known { .. }));
    let is_overcharged = run.n_paid > 1;
    let is_wrongly_skipped = run.n_paid == 0 && is_seen_as_duplicate;
    if is_dead_lettered && (is_overcharged || is_wrongly_skipped) {
        return format!(
            " At its delivery limit of {}, the queue moves it to the [dead-letter queue](term:dead-letter-queue).",
            plan.tries_max
        );
    }
    let is_only_crash_point = runs.len() == 1;
    if run.n_paid != 1 || is_only_crash_point {
        return String::new();
    }

    let is_ack_in_transaction = plan.transaction.is_some_and(|steps| steps.contains(&Step::Ack));
    let remark = if runs.iter().any(|other| other.n_paid != 1) {
        " Not every crash point is safe."
    } else if is_ack_in_transaction {
        " Every crash point is safe, provided that the queue lives in the same database."
    } else {
        " Every crash point is safe."
    };
    remark.to_owned()
}

fn cause_of_one_charge(run: &DeliveryRun) -> &'static str {
    let has = |kind| run.events.iter().any(|event| event.kind == kind);
    let has_first = |kind| run.events.iter().any(|event| event.server == 0 && event.kind == kind);
    let payer = run.events.iter().find(|event| event.kind == Kind::Did(Step::Pay)).map(|event| event.server);
    if has(Kind::DeadLettered) && has(Kind::Known { is_error: false }) {
        "later consumers find the key and skip the charge. None of them sends an ack in time, so the message ends up \
         in the [dead-letter queue](term:dead-letter-queue)"
    } else if has(Kind::DeadLettered) {
        "no ack arrives in time, so the message ends up in the [dead-letter queue](term:dead-letter-queue)"
    } else if run.events.iter().any(|event| event.kind == Kind::Undone && Some(event.server) != payer) {
        "two consumers have the message at once, and the slower one gives way"
    } else if !has_first(Kind::Did(Step::Pay)) {
        "A never charges her, so the queue redelivers and another consumer does"
    } else if has(Kind::Known { is_error: false }) {
        "the message is redelivered, but the next consumer finds its [key](term:idempotency-key) and skips the charge"
    } else if has_first(Kind::Did(Step::Ack)) {
        "A charges her, and its ack makes the queue delete the message"
    } else {
        "A charges her, and no later consumer gets that far"
    }
}

fn cause_of_loss(run: &DeliveryRun) -> &'static str {
    let has = |kind| run.events.iter().any(|event| event.kind == kind);
    if has(Kind::Known { is_error: true }) {
        "the error was stored with the key, so the retry only repeats it"
    } else if has(Kind::Known { is_error: false }) {
        "the key was stored first, so the next consumer skips the charge"
    } else if has(Kind::DeadLettered) {
        "the message ends up in the [dead-letter queue](term:dead-letter-queue)"
    } else {
        "the message was already acknowledged, so it is not redelivered"
    }
}

fn cause_of_duplicate(plan: &Plan, run: &DeliveryRun, without_crash: &DeliveryRun) -> &'static str {
    if run.crash.is_none() {
        return "the charge outlasts the visibility timeout, so the message is redelivered";
    }
    if without_crash.n_paid > 1 {
        return "the charge outlasts the visibility timeout, so the message is redelivered to one consumer after another";
    }

    let has_stored_key = run.events.iter().any(|event| event.server == 0 && event.kind == Kind::Did(Step::Note));
    match plan.idempotency_key {
        KeyScope::Nothing => "the message is redelivered and has no [idempotency key](term:idempotency-key)",
        KeyScope::Try => "the redelivered message has a new key, so it looks like a new payment",
        KeyScope::Payment if has_stored_key => "the key has expired by the time the message is redelivered",
        KeyScope::Payment => "the message is redelivered, and no key marks it as a duplicate",
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::topics::delivery_semantics::table;

    use super::*;
    use crate::settings::OnceConfig;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("", "no key marks it"),
            ("order=done-pay-note", "already acknowledged"),
            ("order=note-pay-done", "the key was stored first"),
            ("work=40s", "outlasts the visibility timeout"),
            ("order=note-pay-done&tie=pay-done&crashes=20&row=2", "moves it to the [dead-letter queue]"),
            ("work=40s", "times"),
            ("tie=pay-note", "finds its [key](term:idempotency-key) and skips the charge. Every crash point is safe"),
            ("crashes=0", "its ack makes the queue delete the message"),
            ("row=1", "another consumer does. Not every crash point is safe"),
            ("tie=pay-note&work=40s&crashes=0", "the slower one gives way"),
            ("error=kept&work=40s&crashes=0", "A never charges her"),
            ("tie=pay-note&number=try", "has a new key"),
            ("tie=pay-note&wait=25h", "has expired"),
            ("tie=pay-note&error=kept", "the error was stored"),
            ("tie=pay-note&crashes=20&row=1", "dead-letter queue"),
            ("tie=pay-note&crashes=20", "find the key and skip the charge"),
        ] {
            let row = if query.contains("row=") { "" } else { "&row=2" };
            let (config, _) = OnceConfig::from_query(&format!("{query}{row}"));
            let runs = table(&config.plan);
            let caption = caption(&config.plan, &runs, config.selected_run(&runs));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
