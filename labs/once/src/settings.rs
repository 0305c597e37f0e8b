//! Settings of the delivery semantics lab and their query-string encoding.

use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, DURATION_FIELD, DurationSetting, Setting, SliderSetting, TextSetting, row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::delivery_semantics::{DeliveryRun, FirstTry, KeyScope, Plan, Step};
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, choice_name, parse_choice, parse_duration_in};

use super::strings;

/// Processing steps with their names in the query string.
pub const STEPS: Choices<Step> = &[("pay", Step::Pay), ("note", Step::Note), ("done", Step::Ack)];
/// Pairs of steps that can form a transaction, with their names in the query string.
pub const TRANSACTIONS: Choices<Option<[Step; 2]>> = &[
    ("off", None),
    ("pay-note", Some([Step::Pay, Step::Note])),
    ("pay-done", Some([Step::Pay, Step::Ack])),
    ("note-done", Some([Step::Note, Step::Ack])),
];
const KEY_SCOPES: Choices<KeyScope> =
    &[("payment", KeyScope::Payment), ("try", KeyScope::Try), ("none", KeyScope::Nothing)];
const FIRST_TRIES: Choices<FirstTry> =
    &[("works", FirstTry::Works), ("kept", FirstTry::FailsAndIsNoted), ("forgotten", FirstTry::Fails)];

/// Maximum visibility timeout. It exceeds that of real queues, so that the retry can be the next day's job.
const VISIBILITY_TIMEOUT_MAX: Tick = Tick(7 * Tick::DAY.0);
const FOREVER: &str = "forever";

#[derive(Debug, Clone, PartialEq)]
pub struct OnceConfig {
    pub plan: Plan,
    /// Percentage of messages and acknowledgements that are lost. Used only by the probabilities tab.
    pub loss: u8,
    /// Index of the run in the picture: 0 for no crash, then one for each crash point.
    pub row: u8,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for OnceConfig {
    fn default() -> Self {
        let plan = Plan {
            order: [Step::Pay, Step::Note, Step::Ack],
            transaction: None,
            idempotency_key: KeyScope::Payment,
            first_try: FirstTry::Works,
            visibility_timeout: Tick::from_secs(30),
            tries_max: 5,
            work: Tick::from_millis(100),
            ttl: Some(Tick::DAY),
            crashes: 1,
        };
        OnceConfig { plan, loss: 10, row: 0, trace: None }
    }
}

impl OnceConfig {
    /// Returns the selected run of the plan's table, or the last one if a change of settings has left fewer.
    pub fn selected_run<'a>(&self, runs: &'a [DeliveryRun]) -> &'a DeliveryRun {
        &runs[usize::from(self.row).min(runs.len() - 1)]
    }

    /// Selects a run. If it has a crash, at least one consumer crashes.
    pub fn select(&mut self, row: u8) {
        self.row = row;
        self.plan.crashes = self.plan.crashes.max(u8::from(row > 0));
    }
}

impl Config for OnceConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "order",
            strings::ORDER_LABEL,
            &TextSetting {
                lens: lens!(plan.order),
                parse: parse_order,
                format: format_order,
                control: Control::Hidden,
            },
        ),
        row(
            "tie",
            "In one transaction",
            &ChoiceSetting { lens: lens!(plan.transaction), choices: TRANSACTIONS, name: strings::transaction },
        ),
        row(
            "number",
            "Idempotency key",
            &ChoiceSetting { lens: lens!(plan.idempotency_key), choices: KEY_SCOPES, name: key_scope },
        ),
        row(
            "error",
            "The first charge",
            &ChoiceSetting { lens: lens!(plan.first_try), choices: FIRST_TRIES, name: first_try },
        ),
        row(
            "wait",
            "Visibility timeout: wait for an ack",
            &DurationSetting { lens: lens!(plan.visibility_timeout), min: Tick::SECOND, max: VISIBILITY_TIMEOUT_MAX },
        )
        .hint("In Amazon SQS, the default is 30\u{a0}s and the maximum is 12\u{a0}h."),
        row("work", "Time per charge", &DurationSetting { lens: lens!(plan.work), min: Tick::ZERO, max: Tick::MINUTE }),
        row(
            "keep",
            "Keys expire after",
            &TextSetting {
                lens: lens!(plan.ttl),
                parse: parse_retention,
                format: format_retention,
                control: DURATION_FIELD,
            },
        )
        .hint("A duration, or “forever”. Stripe keeps idempotency keys for at least 24 h."),
        row(
            "tries",
            "Deliveries before dead-lettering",
            &SliderSetting { lens: lens!(plan.tries_max), min: 1, max: |_| 20 },
        ),
        row("crashes", strings::CRASHES_LABEL, &SliderSetting { lens: lens!(plan.crashes), min: 0, max: |_| 20 }),
        row("loss", "Message loss (%)", &SliderSetting { lens: lens!(loss), min: 0, max: |_| 30 }).link_only("chances"),
        row("row", "Crash before step number (0: no crash)", &SliderSetting { lens: lens!(row), min: 0, max: |_| 3 }),
    ];

    fingerprint_field!(trace);
}

/// Names the scope of an idempotency key.
fn key_scope(key_scope: KeyScope) -> &'static str {
    match key_scope {
        KeyScope::Payment => "one per payment",
        KeyScope::Try => "a new one per delivery",
        KeyScope::Nothing => "none",
    }
}

/// Describes the outcome of the first payment attempt.
fn first_try(first: FirstTry) -> &'static str {
    match first {
        FirstTry::Works => "succeeds",
        FirstTry::FailsAndIsNoted => "fails, and the error is stored",
        FirstTry::Fails => "fails, and nothing is stored",
    }
}

fn parse_order(text: &str) -> Result<[Step; 3], String> {
    let steps: Option<Vec<Step>> = text.split('-').map(|word| parse_choice(word.trim(), STEPS).ok()).collect();
    let order = steps.and_then(|steps| <[Step; 3]>::try_from(steps).ok());
    let has_each = |order: &[Step; 3]| STEPS.iter().all(|(_, step)| order.contains(step));
    order.filter(has_each).ok_or_else(|| {
        format!("expected pay, note and done in some order, such as `pay-note-done`, not `{}`", truncate(text))
    })
}

fn format_order(order: &[Step; 3]) -> String {
    order.map(|step| choice_name(step, STEPS)).join("-")
}

fn parse_retention(text: &str) -> Result<Option<Tick>, String> {
    match text.trim() {
        FOREVER => Ok(None),
        text => match parse_duration_in(text, Tick::MINUTE, Tick::YEAR) {
            Ok(retention) => Ok(Some(retention)),
            Err(_) => {
                Err(format!("expected forever, or a time from a minute to a year such as 1d, not `{}`", truncate(text)))
            }
        },
    }
}

fn format_retention(retention: &Option<Tick>) -> String {
    retention.map_or_else(|| FOREVER.to_owned(), Tick::compact)
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<OnceConfig>(
            "order=pay-note-done&tie=pay-note&wait=30s&keep=forever&row=2",
            expect![[r#"
            tie=pay-note&keep=forever&row=2
        "#]],
        );
        assert_eq!(OnceConfig::default().to_query(), "");
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<OnceConfig>(
            "order=pay-pay-done&tie=all&number=x&wait=0s&keep=never&tries=0&row=9&lag=5ms",
            expect![[r#"

            order: expected pay, note and done in some order, such as `pay-note-done`, not `pay-pay-done`; used pay-note-done instead
            tie: expected off, pay-note, pay-done, note-done, not `all`; used off instead
            number: expected payment, try, none, not `x`; used payment instead
            wait: expected a duration from 1s to 7d, not `0s`; used 30s instead
            keep: expected forever, or a time from a minute to a year such as 1d, not `never`; used 1d instead
            tries: expected a number from 1 to 20, not `0`; used 5 instead
            row: expected a number from 0 to 3, not `9`; used 0 instead
            lag: this page has no such setting and ignored it; it knows order, tie, number, error, wait, work, keep, tries, crashes, loss, row, trace"#]],
        );
    }
}
