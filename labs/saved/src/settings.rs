//! Settings of the crash recovery lab and their query-string encoding.

use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DurationSetting, IntegerSetting, Setting, SliderSetting, TextSetting,
    row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::storage::power_cut::{Block, FsyncMode, PAGES_MAX, Plan};
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, parse_count};

use super::step_order::StepOrder;
use super::strings;

const FORCES: Choices<FsyncMode> =
    &[("works", FsyncMode::Works), ("fails", FsyncMode::FailsOnce), ("lies", FsyncMode::Lies)];

pub const MOMENTS: Choices<CrashPhase> =
    &[("before", CrashPhase::Before), ("cut", CrashPhase::PowerCut), ("recovered", CrashPhase::Recovered)];
/// The value of `arrived` when no block did.
const NO_BLOCK: &str = "none";

/// The moment that the picture shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CrashPhase {
    /// The power is still on.
    Before,
    PowerCut,
    /// The power is back, and recovery has run.
    Recovered,
}

#[derive(Debug, Clone, PartialEq)]
pub struct SavedConfig {
    pub order: StepOrder,
    /// Whether power cuts are simulated.
    pub has_cut: bool,
    pub n_pages: u8,
    pub has_checksum: bool,
    pub fsync: FsyncMode,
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
    /// Index of the step after which the power fails. Without one, it fails where it first does damage.
    pub cut_after: Option<u8>,
    /// The blocks that reached the disk without an fsync. Without a list, the picture shows the worst outcome.
    pub arrived: Option<Vec<Block>>,
    pub moment: CrashPhase,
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
            fsync: FsyncMode::Works,
            group_size: 1,
            force_time: Tick::from_millis(5),
            rate: 100,
            flush_interval: Tick::SECOND,
            checkpoint: Tick::from_secs(30),
            mtbf: Tick::DAY,
            cut_after: None,
            arrived: None,
            moment: CrashPhase::Recovered,
            trace: None,
        }
    }
}

impl SavedConfig {
    /// Returns the model's plan for writing the change.
    pub fn plan(&self) -> Plan {
        let &SavedConfig { n_pages, has_checksum, fsync, .. } = self;
        Plan { steps: self.order.steps.clone(), n_pages, has_checksum, fsync }
    }

    /// Returns the moment in the picture, which is before the power cut if the power cannot fail.
    pub fn shown_moment(&self) -> CrashPhase {
        if self.has_cut { self.moment } else { CrashPhase::Before }
    }

    /// Shows another moment, and lets the power fail if that moment needs it.
    pub fn set_moment(&mut self, moment: CrashPhase) {
        self.moment = moment;
        self.has_cut = true;
    }

    /// Moves the power cut, which opens on its worst outcome.
    pub fn move_cut(&mut self, after: usize) {
        self.cut_after = Some(after as u8);
        self.arrived = None;
    }

    /// Replaces the order of the steps. The power cut stays among them, and opens on its worst outcome.
    pub fn reorder(&mut self, order: StepOrder) {
        if order != self.order {
            self.cut_after = self.cut_after.map(|after| after.min(order.steps.len() as u8 - 1));
            self.order = order;
            self.arrived = None;
        }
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
        row("cut", "The power can fail", &BoolSetting { lens: lens!(has_cut), is_inverted: false }),
        row("pages", "Pages per change", &SliderSetting { lens: lens!(n_pages), min: 1, max: |_| PAGES_MAX })
            .hint("The disk writes each single page atomically."),
        row("checksum", "Log entries have a checksum", &BoolSetting { lens: lens!(has_checksum), is_inverted: false }),
        row("force", "Behaviour of fsync", &ChoiceSetting { lens: lens!(fsync), choices: FORCES, name: fsync_label }),
        row(
            "together",
            "Group commit: changes per fsync",
            &IntegerSetting {
                lens: lens!(group_size),
                min: 1,
                max: 1_000,
                stops: &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000],
            },
        )
        .in_advanced_panel(),
        row(
            "takes",
            strings::FORCE_TIME_LABEL,
            &DurationSetting { lens: lens!(force_time), min: Tick::from_micros(10), max: Tick::SECOND },
        )
        .in_advanced_panel(),
        row(
            "rate",
            "Periodic flushing: changes per second",
            &IntegerSetting { lens: lens!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        )
        .in_advanced_panel(),
        row(
            "every",
            "Periodic flushing: interval",
            &DurationSetting { lens: lens!(flush_interval), min: Tick::MILLISECOND, max: Tick::from_secs(10) },
        )
        .in_advanced_panel()
        .hint("By default, Redis fsyncs its append-only file once a second, if that file is enabled."),
        row(
            "checkpoint",
            "Time per checkpoint",
            &DurationSetting { lens: lens!(checkpoint), min: Tick::SECOND, max: Tick::from_mins(10) },
        )
        .in_advanced_panel(),
        row(
            "failure",
            "Mean time between failures (MTBF)",
            &DurationSetting { lens: lens!(mtbf), min: Tick::HOUR, max: Tick::YEAR },
        )
        .in_advanced_panel(),
        row(
            "row",
            strings::CUT_AFTER_LABEL,
            &TextSetting {
                lens: lens!(cut_after),
                parse: |text| (!text.is_empty()).then(|| parse_count(text, 0, 5)).transpose(),
                format: |after| after.map(|after| after.to_string()).unwrap_or_default(),
                control: Control::Hidden,
            },
        ),
        row(
            "arrived",
            strings::ARRIVED_LABEL,
            &TextSetting {
                lens: lens!(arrived),
                parse: parse_blocks,
                format: |blocks| blocks.as_deref().map(format_blocks).unwrap_or_default(),
                control: Control::Hidden,
            },
        ),
        row(
            "moment",
            strings::MOMENT_LABEL,
            &ChoiceSetting { lens: lens!(moment), choices: MOMENTS, name: strings::moment },
        ),
    ];

    fingerprint_field!(trace);
}

/// Describes how fsync behaves.
fn fsync_label(fsync: FsyncMode) -> &'static str {
    match fsync {
        FsyncMode::Works => "works: the data reaches the disk",
        FsyncMode::FailsOnce => "fails once, then reports success",
        FsyncMode::Lies => "lies: the data stays in the disk’s cache",
    }
}

/// Returns a block's name in the query string: `log1`, `commit` or `page2`.
fn block_key(block: Block) -> String {
    let file = if block.is_log() { "log" } else { "page" };
    block.page().map_or_else(|| "commit".to_owned(), |page| format!("{file}{}", page + 1))
}

/// Parses block names separated by hyphens, and puts the blocks in disk order.
fn parse_blocks(text: &str) -> Result<Option<Vec<Block>>, String> {
    let names = || text.split('-').map(str::trim);
    let blocks: Vec<Block> = Block::all(PAGES_MAX).filter(|it| names().any(|name| name == block_key(*it))).collect();
    match text {
        "" => Ok(None),
        _ if text == NO_BLOCK || blocks.len() == names().count() => Ok(Some(blocks)),
        _ => Err(format!(
            "expected {NO_BLOCK}, or some of log1 to log4, commit and page1 to page4, each once, such as `log1-commit`, not `{}`",
            truncate(text)
        )),
    }
}

fn format_blocks(blocks: &[Block]) -> String {
    let names: Vec<String> = blocks.iter().copied().map(block_key).collect();
    if names.is_empty() { NO_BLOCK.to_owned() } else { names.join("-") }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        settings::check::<SavedConfig>(
            "order=pages-forcepages-saved&pages=3&force=works&row=2&arrived=page2-commit&moment=cut",
            expect![[r#"
                order=pages-forcepages-saved&row=2&arrived=commit-page2&moment=cut
            "#]],
        );
        settings::check::<SavedConfig>(
            "order=log-log&cut=maybe&pages=5&checksum=x&force=no&together=0&takes=2s&every=1h&row=6&arrived=log5&moment=x",
            expect![[r#"

                order: expected some of log, forcelog, saved, pages, forcepages, clear, each once, such as `pages-forcepages-saved`, not `log-log`; used log-forcelog-saved-pages-forcepages-clear instead
                cut: expected off, on, not `maybe`; used on instead
                pages: expected a number from 1 to 4, not `5`; used 3 instead
                checksum: expected off, on, not `x`; used on instead
                force: expected works, fails, lies, not `no`; used works instead
                together: expected a whole number from 1 to 1000, not `0`; used 1 instead
                takes: expected a duration from 0.01ms to 1s, not `2s`; used 5ms instead
                every: expected a duration from 1ms to 10s, not `1h`; used 1s instead
                row: expected a number from 0 to 5, not `6`; ignored
                arrived: expected none, or some of log1 to log4, commit and page1 to page4, each once, such as `log1-commit`, not `log5`; ignored
                moment: expected before, cut, recovered, not `x`; used recovered instead"#]],
        );
        assert_eq!(SavedConfig::default().to_query(), "");
    }
}
