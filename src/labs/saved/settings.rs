//! Settings of the crash recovery lab and their query-string encoding.

use faultline_model::storage::power_cut::{Force, PAGES_MAX, Plan};
use faultline_model::tick::Tick;

use super::step_order::Order;
use super::strings;
use crate::lab_kit::setting::{
    Choice, Config, Control, Count, Setting, Span, Switch, Text, Whole, keeps_trace, place, row,
};
use crate::platform::query_values::Choices;

const FORCES: Choices<Force> = &[("works", Force::Works), ("fails", Force::FailsOnce), ("lies", Force::Lies)];

#[derive(Debug, Clone, PartialEq)]
pub struct SavedConfig {
    pub order: Order,
    /// Whether power cuts are simulated.
    pub has_cut: bool,
    pub n_pages: u8,
    pub has_checksum: bool,
    pub force: Force,
    /// Number of changes per forced write (group commit).
    pub together: u32,
    /// Duration of a forced write (fsync).
    pub takes: Tick,
    /// Changes per second under periodic flushing. Used only by the metrics tab.
    pub rate: u32,
    /// Interval between periodic flushes.
    pub every: Tick,
    /// Duration of a checkpoint. Used only by the metrics tab.
    pub checkpoint: Tick,
    /// Mean time between failures. Used only by the metrics tab.
    pub mtbf: Tick,
    /// Index of the row whose disk states are listed.
    pub row: u8,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for SavedConfig {
    fn default() -> Self {
        SavedConfig {
            order: Order::default(),
            has_cut: true,
            n_pages: 3,
            has_checksum: true,
            force: Force::Works,
            together: 1,
            takes: Tick(5 * Tick::MILLISECOND.0),
            rate: 100,
            every: Tick::SECOND,
            checkpoint: Tick(30 * Tick::SECOND.0),
            mtbf: Tick::DAY,
            row: 0,
            trace: None,
        }
    }
}

impl SavedConfig {
    /// Returns the model's plan for writing the change.
    pub fn plan(&self) -> Plan {
        let &SavedConfig { n_pages, has_checksum, force, .. } = self;
        Plan { steps: self.order.steps.clone(), n_pages, has_checksum, force }
    }
}

impl Config for SavedConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "order",
            strings::ORDER_LABEL,
            &Text { place: place!(order), parse: Order::parse, show: Order::show, control: Control::Elsewhere },
        ),
        row("cut", strings::CUT_LABEL, &Switch { place: place!(has_cut), is_inverted: false }),
        row("pages", strings::PAGES_LABEL, &Count { place: place!(n_pages), min: 1, max: |_| PAGES_MAX })
            .hint(strings::PAGES_HINT),
        row("checksum", strings::CHECKSUM_LABEL, &Switch { place: place!(has_checksum), is_inverted: false }),
        row("force", strings::FORCE_LABEL, &Choice { place: place!(force), choices: FORCES, name: strings::force }),
        row(
            "together",
            strings::TOGETHER_LABEL,
            &Whole { place: place!(together), min: 1, max: 1_000, stops: &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000] },
        ),
        row("takes", strings::TAKES_LABEL, &Span { place: place!(takes), min: Tick(10), max: Tick::SECOND }),
        row(
            "rate",
            strings::RATE_LABEL,
            &Whole { place: place!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        ),
        row(
            "every",
            strings::EVERY_LABEL,
            &Span { place: place!(every), min: Tick::MILLISECOND, max: Tick(10 * Tick::SECOND.0) },
        )
        .hint(strings::EVERY_HINT),
        row(
            "checkpoint",
            strings::CHECKPOINT_LABEL,
            &Span { place: place!(checkpoint), min: Tick::SECOND, max: Tick(10 * Tick::MINUTE.0) },
        ),
        row("failure", strings::MTBF_LABEL, &Span { place: place!(mtbf), min: Tick::HOUR, max: Tick::YEAR }),
        row("row", "", &Count { place: place!(row), min: 0, max: |_| 5 }),
    ];

    keeps_trace!(trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_what_differs_and_bad_values_are_named() {
        testing::check::<SavedConfig>(
            "order=pages-forcepages-saved&pages=3&force=works&row=2",
            expect![[r#"
                order=pages-forcepages-saved&row=2
            "#]],
        );
        testing::check::<SavedConfig>(
            "order=log-log&cut=maybe&pages=5&checksum=x&force=no&together=0&takes=2s&every=1h&row=6",
            expect![[r#"

                order: expected some of log, forcelog, saved, pages, forcepages, clear, each once, such as `pages-forcepages-saved`, not `log-log`; used log-forcelog-saved-pages-forcepages-clear instead
                cut: expected off, on, not `maybe`; used on instead
                pages: expected a number from 1 to 4, not `5`; used 3 instead
                checksum: expected off, on, not `x`; used on instead
                force: expected works, fails, lies, not `no`; used works instead
                together: expected a whole number from 1 to 1000, not `0`; used 1 instead
                takes: expected a duration from 0.01ms to 1s, not `2s`; used 5ms instead
                every: expected a duration from 1ms to 10s, not `1h`; used 1s instead
                row: expected a number from 0 to 5, not `6`; used 0 instead"#]],
        );
        assert_eq!(SavedConfig::default().to_query(), "");
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((order|cut|pages|checksum|force|together|takes|rate|every|checkpoint|failure|row|trace)=\
                ((log|pages|clear|end|saved|forcelog)-?){0,4}[a-z0-9]{0,5}&?){0,8}"
        ) {
            testing::survives_its_link::<SavedConfig>(&query)?;
        }
    }
}
