//! Settings of the replication log lab and their query-string encoding.

use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, IntegerSetting, SeedSetting, Setting, SettingValue, SliderSetting, TextSetting, row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::replication_log::{
    self, BadLine, LogKind, STORAGE_VERSION, Script, Substitutes, parse_script,
};
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, parse_builtin, parse_count};

use super::strings;

/// Maximum number of followers. A third would show nothing new.
const FOLLOWERS_MAX: u8 = 2;
const LAG_MAX_S: u8 = 9;
const OLDER_ROWS: &[u32] = &[0, 10, 100, 1_000, 10_000, 100_000, 1_000_000];
/// The default script.
const STATEMENTS: &str = "insert author=ann at=NOW();insert author=bob;update likes=likes+1 where author=ann";

pub const LOG_FORMATS: Choices<LogFormat> = &[
    ("statement", LogFormat::Statement),
    ("values", LogFormat::Values),
    ("ids", LogFormat::ValuesAndIds),
    ("row", LogFormat::Row),
    ("wal", LogFormat::WriteAhead),
];
/// Whether the followers have a newer storage format than the leader.
pub const VERSIONS: Choices<bool> = &[("same", false), ("newer", true)];

/// Format of the replication log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    Statement,
    /// Statements, with `NOW()` and `RANDOM()` replaced by their values.
    Values,
    /// Like `Values`, but also with the generated ids.
    ValuesAndIds,
    Row,
    WriteAhead,
}

impl LogFormat {
    /// Returns whether followers execute the statements again.
    pub fn has_statements(self) -> bool {
        !matches!(self, LogFormat::Row | LogFormat::WriteAhead)
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct LogConfig {
    /// Number of followers: 1 or 2.
    pub followers: u8,
    pub format: LogFormat,
    /// Whether the followers have a newer storage format than the leader.
    pub is_upgraded: bool,
    /// B's replication lag in seconds, with exact clocks. At 0, the clocks have a random skew instead.
    pub lag_s: u8,
    /// Number of rows that every replica has before the script.
    pub n_older_rows: u32,
    pub statements: Script,
    /// Seed of each replica's clock and RNG.
    pub seed: u64,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for LogConfig {
    fn default() -> Self {
        LogConfig {
            followers: 2,
            format: LogFormat::Statement,
            is_upgraded: false,
            lag_s: 0,
            n_older_rows: 0,
            statements: parse_builtin(STATEMENTS),
            seed: 1,
            trace: None,
        }
    }
}

impl LogConfig {
    /// Returns the model's settings for running the script.
    pub fn setting(&self) -> replication_log::Setting {
        let kind = match self.format {
            LogFormat::Statement => LogKind::Statement(Substitutes::Nothing),
            LogFormat::Values => LogKind::Statement(Substitutes::Calls),
            LogFormat::ValuesAndIds => LogKind::Statement(Substitutes::CallsAndIds),
            LogFormat::Row => LogKind::Row,
            LogFormat::WriteAhead => LogKind::WriteAhead,
        };
        let follower_version = STORAGE_VERSION + u8::from(self.is_upgraded);
        replication_log::Setting {
            kind,
            n_followers: self.followers,
            follower_version,
            seed: self.seed,
            lag_ms: (self.lag_s > 0).then(|| u16::from(self.lag_s) * 1_000),
            n_older_rows: self.n_older_rows,
        }
    }
}

impl Config for LogConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("followers", "Followers", &SliderSetting { lens: lens!(followers), min: 1, max: |_| FOLLOWERS_MAX })
            .link_only(""),
        row("log", "Log format", &ChoiceSetting { lens: lens!(format), choices: LOG_FORMATS, name: format_button }),
        row(
            "version",
            strings::VERSION_LABEL,
            &ChoiceSetting { lens: lens!(is_upgraded), choices: VERSIONS, name: strings::version },
        ),
        row(
            "lag",
            "Replication lag",
            &TextSetting {
                lens: lens!(lag_s),
                parse: parse_lag,
                format: |seconds| format!("{seconds}s"),
                // 0 stands for clock skew, which only a link can set.
                control: Control::Slider { min: 1, max: LAG_MAX_S as i32, unit: "s" },
            },
        ),
        row(
            "older",
            "Older rows that every table starts with",
            &IntegerSetting { lens: lens!(n_older_rows), min: 0, max: 1_000_000, stops: OLDER_ROWS },
        ),
        row("script", strings::SCRIPT_LABEL, &Statements),
        row("seed", "Seed for random numbers and clock skew", &SeedSetting { lens: lens!(seed) }).advanced(""),
    ];

    fingerprint_field!(trace);
}

/// Returns the short name of a format.
fn format_button(format: LogFormat) -> &'static str {
    match format {
        LogFormat::Statement => "Statements",
        LogFormat::Values => "SQL + values",
        LogFormat::ValuesAndIds => "SQL + values + ids",
        LogFormat::Row => "Rows",
        LogFormat::WriteAhead => "Write-ahead log (WAL)",
    }
}

fn parse_lag(text: &str) -> Result<u8, String> {
    let expected = |_| format!("expected whole seconds from 0s to {LAG_MAX_S}s, not `{}`", truncate(text));
    parse_count(text.strip_suffix('s').unwrap_or(text), 0, LAG_MAX_S).map_err(expected)
}

/// Codec for the script that the leader executes.
struct Statements;

impl SettingValue<LogConfig> for Statements {
    fn read(&self, config: &mut LogConfig, text: &str) -> Result<(), String> {
        config.statements = text.parse().map_err(|bad: BadLine| bad.to_string())?;
        Ok(())
    }

    fn write(&self, config: &LogConfig) -> String {
        config.statements.to_string()
    }

    fn control(&self, _: &LogConfig) -> Control {
        Control::Hidden
    }

    /// Reports each invalid line and keeps the others.
    fn read_lenient(&self, config: &mut LogConfig, text: &str, warn: &mut dyn FnMut(String)) {
        let (statements, bad) = parse_script(text);
        config.statements = statements;
        let describe = |bad: &BadLine| format!("line {}, `{}`: {}", bad.line, truncate(&bad.text), bad.error);
        bad.iter().map(describe).for_each(warn);
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<LogConfig>(
            "followers=2&log=row&seed=1&script=insert author=ann",
            expect![[r#"
            log=row&script=insert+author=ann
        "#]],
        );
        assert_eq!(LogConfig::default().to_query(), "");
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<LogConfig>(
            "followers=3&log=tree&script=drop;insert author=bob&seed=x&lag=5ms",
            expect![[r#"
                script=insert+author=bob
                followers: expected a number from 1 to 2, not `3`; used 2 instead
                log: expected statement, values, ids, row, wal, not `tree`; used statement instead
                lag: expected whole seconds from 0s to 9s, not `5ms`; used 0s instead
                script: line 1, `drop`: expected a statement such as `insert author=ana`, `T1: update likes=likes+1 where likes<10`, `delete where likes>5` or `commit T1`, not `drop`
                seed: expected a whole number such as 7, not `x`; used 1 instead"#]],
        );
    }
}
