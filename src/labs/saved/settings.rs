//! Settings of the crash recovery lab and their query-string encoding.

use faultline_model::storage::power_cut::{FsyncMode, PAGES_MAX, Plan};
use faultline_model::tick::Tick;

use super::step_order::StepOrder;
use super::strings;
use crate::lab_kit::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DurationSetting, IntegerSetting, Setting, SliderSetting, TextSetting,
    fingerprint_field, lens, row, state_row,
};
use crate::platform::query_values::Choices;

const FORCES: Choices<FsyncMode> =
    &[("works", FsyncMode::Works), ("fails", FsyncMode::FailsOnce), ("lies", FsyncMode::Lies)];

#[derive(Debug, Clone, PartialEq)]
pub struct SavedConfig {
    pub order: StepOrder,
    /// Whether power cuts are simulated.
    pub has_cut: bool,
    pub n_pages: u8,
    pub has_checksum: bool,
    pub force: FsyncMode,
    /// Number of changes per forced write (group commit).
    pub group_size: u32,
    /// Duration of a forced write (fsync).
    pub force_time: Tick,
    /// Changes per second under periodic flushing. Used only by the metrics tab.
    pub rate: u32,
    /// Interval between periodic flushes.
    pub flush_interval: Tick,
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
            order: StepOrder::default(),
            has_cut: true,
            n_pages: 3,
            has_checksum: true,
            force: FsyncMode::Works,
            group_size: 1,
            force_time: Tick(5 * Tick::MILLISECOND.0),
            rate: 100,
            flush_interval: Tick::SECOND,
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
            &TextSetting {
                lens: lens!(order),
                parse: StepOrder::parse,
                format: StepOrder::format,
                control: Control::Hidden,
            },
        ),
        row("cut", strings::CUT_LABEL, &BoolSetting { lens: lens!(has_cut), is_inverted: false }),
        row("pages", strings::PAGES_LABEL, &SliderSetting { lens: lens!(n_pages), min: 1, max: |_| PAGES_MAX })
            .hint(strings::PAGES_HINT),
        row("checksum", strings::CHECKSUM_LABEL, &BoolSetting { lens: lens!(has_checksum), is_inverted: false }),
        row(
            "force",
            strings::FORCE_LABEL,
            &ChoiceSetting { lens: lens!(force), choices: FORCES, name: strings::force },
        ),
        row(
            "together",
            strings::GROUP_SIZE_LABEL,
            &IntegerSetting {
                lens: lens!(group_size),
                min: 1,
                max: 1_000,
                stops: &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000],
            },
        ),
        row(
            "takes",
            strings::FORCE_TIME_LABEL,
            &DurationSetting { lens: lens!(force_time), min: Tick(10), max: Tick::SECOND },
        ),
        row(
            "rate",
            strings::RATE_LABEL,
            &IntegerSetting { lens: lens!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        ),
        row(
            "every",
            strings::FLUSH_INTERVAL_LABEL,
            &DurationSetting { lens: lens!(flush_interval), min: Tick::MILLISECOND, max: Tick(10 * Tick::SECOND.0) },
        )
        .hint(strings::FLUSH_INTERVAL_HINT),
        row(
            "checkpoint",
            strings::CHECKPOINT_LABEL,
            &DurationSetting { lens: lens!(checkpoint), min: Tick::SECOND, max: Tick(10 * Tick::MINUTE.0) },
        ),
        row("failure", strings::MTBF_LABEL, &DurationSetting { lens: lens!(mtbf), min: Tick::HOUR, max: Tick::YEAR }),
        state_row("row", &SliderSetting { lens: lens!(row), min: 0, max: |_| 5 }),
    ];

    fingerprint_field!(trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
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
}
