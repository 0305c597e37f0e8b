//! Settings of the delivery semantics lab and their query-string encoding.

use faultline_model::delivery_semantics::{DeliveryRun, FirstTry, Numbered, Plan, Step};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::setting::{Choice, Config, Control, Count, FIELD, Setting, Span, Text, keeps_trace, place, row};
use crate::platform::query::shortened;
use crate::platform::query_values::{Choices, choice_word, parse_choice, parse_span};

/// Processing steps with their names in the query string.
pub const STEPS: Choices<Step> = &[("pay", Step::Pay), ("note", Step::Note), ("done", Step::Confirm)];
/// Pairs of steps that can form a transaction, with their names in the query string.
pub const TIES: Choices<Option<[Step; 2]>> = &[
    ("off", None),
    ("pay-note", Some([Step::Pay, Step::Note])),
    ("pay-done", Some([Step::Pay, Step::Confirm])),
    ("note-done", Some([Step::Note, Step::Confirm])),
];
const NUMBERED: Choices<Numbered> =
    &[("payment", Numbered::Payment), ("try", Numbered::Try), ("none", Numbered::Nothing)];
const FIRST_TRIES: Choices<FirstTry> =
    &[("works", FirstTry::Works), ("kept", FirstTry::FailsAndIsNoted), ("forgotten", FirstTry::Fails)];

/// Maximum visibility timeout. It exceeds that of real queues, so that the retry can be the next day's job.
const HIDDEN_MAX: Tick = Tick(7 * Tick::DAY.0);
const FOREVER: &str = "forever";

#[derive(Debug, Clone, PartialEq)]
pub struct OnceConfig {
    pub plan: Plan,
    /// Percentage of messages and acknowledgements that are lost. Used only by the probabilities tab.
    pub loss: u8,
    /// Index of the row whose event log is shown.
    pub row: u8,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for OnceConfig {
    fn default() -> Self {
        let plan = Plan {
            order: [Step::Pay, Step::Note, Step::Confirm],
            tied: None,
            numbered: Numbered::Payment,
            first_try: FirstTry::Works,
            hidden: Tick(30 * Tick::SECOND.0),
            tries_max: 5,
            work: Tick(100 * Tick::MILLISECOND.0),
            kept: Some(Tick::DAY),
            crashes: 1,
        };
        OnceConfig { plan, loss: 10, row: 0, trace: None }
    }
}

impl OnceConfig {
    /// Returns the selected run, or the last one if a change of settings has left fewer rows.
    pub fn chosen_run<'a>(&self, runs: &'a [DeliveryRun]) -> Option<&'a DeliveryRun> {
        runs.get(usize::from(self.row)).or(runs.last())
    }
}

impl Config for OnceConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "order",
            strings::ORDER_LABEL,
            &Text { place: place!(plan.order), parse: parse_order, show: show_order, control: Control::Elsewhere },
        ),
        row("tie", strings::TIE_LABEL, &Choice { place: place!(plan.tied), choices: TIES, name: strings::tie }),
        row(
            "number",
            strings::NUMBER_LABEL,
            &Choice { place: place!(plan.numbered), choices: NUMBERED, name: strings::numbered },
        ),
        row(
            "error",
            strings::ERROR_LABEL,
            &Choice { place: place!(plan.first_try), choices: FIRST_TRIES, name: strings::first_try },
        ),
        row("wait", strings::HIDE_LABEL, &Span { place: place!(plan.hidden), min: Tick::SECOND, max: HIDDEN_MAX })
            .hint(strings::HIDE_HINT),
        row("work", strings::WORK_LABEL, &Span { place: place!(plan.work), min: Tick::ZERO, max: Tick::MINUTE }),
        row(
            "keep",
            strings::KEEP_LABEL,
            &Text { place: place!(plan.kept), parse: parse_kept, show: show_kept, control: FIELD },
        )
        .hint(strings::KEEP_HINT),
        row("tries", strings::TRIES_LABEL, &Count { place: place!(plan.tries_max), min: 1, max: |_| 20 }),
        row("crashes", strings::CRASHES_LABEL, &Count { place: place!(plan.crashes), min: 0, max: |_| 20 }),
        row("loss", strings::LOSS_LABEL, &Count { place: place!(loss), min: 0, max: |_| 30 }),
        row("row", "", &Count { place: place!(row), min: 0, max: |_| 3 }),
    ];

    keeps_trace!(trace);
}

fn parse_order(text: &str) -> Result<[Step; 3], String> {
    let steps: Option<Vec<Step>> = text.split('-').map(|word| parse_choice(word.trim(), STEPS).ok()).collect();
    let order = steps.and_then(|steps| <[Step; 3]>::try_from(steps).ok());
    let has_each = |order: &[Step; 3]| STEPS.iter().all(|(_, step)| order.contains(step));
    order.filter(has_each).ok_or_else(|| {
        format!("expected pay, note and done in some order, such as `pay-note-done`, not `{}`", shortened(text))
    })
}

fn show_order(order: &[Step; 3]) -> String {
    order.map(|step| choice_word(step, STEPS)).join("-")
}

fn parse_kept(text: &str) -> Result<Option<Tick>, String> {
    match text.trim() {
        FOREVER => Ok(None),
        text => match parse_span(text, Tick::MINUTE, Tick::YEAR) {
            Ok(kept) => Ok(Some(kept)),
            Err(_) => Err(format!(
                "expected forever, or a time from a minute to a year such as 1d, not `{}`",
                shortened(text)
            )),
        },
    }
}

fn show_kept(kept: &Option<Tick>) -> String {
    kept.map_or_else(|| FOREVER.to_owned(), Tick::compact)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<OnceConfig>(
            "order=pay-note-done&tie=pay-note&wait=30s&keep=forever&row=2",
            expect![[r#"
            tie=pay-note&keep=forever&row=2
        "#]],
        );
        assert_eq!(OnceConfig::default().to_query(), "");
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<OnceConfig>(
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

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((order|tie|number|error|wait|work|keep|tries|crashes|loss|row|trace)=[a-z0-9,-]{0,14}&?){0,8}"
        ) {
            testing::survives_its_link::<OnceConfig>(&query)?;
        }
    }
}
