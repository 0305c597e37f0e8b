//! Settings of the replication log lab and their query-string encoding.

use faultline_model::replication_log::{self, BadLine, LogKind, STORAGE_VERSION, Script, Substitutes, parse_script};

use super::strings;
use crate::lab_kit::setting::{Choice, Config, Control, Count, Seed, Setting, Value, keeps_trace, place, row};
use crate::platform::query::shortened;
use crate::platform::query_values::{Choices, ours};

/// Maximum number of followers. A third would show nothing new.
const FOLLOWERS_MAX: u8 = 2;
/// The default script.
pub const STATEMENTS: &str = "insert author=ann at=NOW();insert author=bob;update likes=likes+1 where author=ann";

const LOGS: Choices<Written> = &[
    ("statement", Written::Statement),
    ("values", Written::Values),
    ("ids", Written::ValuesAndIds),
    ("row", Written::Row),
    ("wal", Written::WriteAhead),
    ("upgrade", Written::WriteAheadUpgrade),
];

/// Format of the replication log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Written {
    Statement,
    /// Statements, with `NOW()` and `RANDOM()` replaced by their values.
    Values,
    /// Like `Values`, but also with the generated ids.
    ValuesAndIds,
    Row,
    WriteAhead,
    /// Write-ahead log, with followers that run a newer storage version.
    WriteAheadUpgrade,
}

#[derive(Debug, Clone, PartialEq)]
pub struct LogConfig {
    /// Number of followers: 1 or 2.
    pub followers: u8,
    pub written: Written,
    pub statements: Script,
    /// Seed of each replica's clock and RNG.
    pub seed: u64,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for LogConfig {
    fn default() -> Self {
        LogConfig { followers: 2, written: Written::Statement, statements: ours(STATEMENTS), seed: 1, trace: None }
    }
}

impl LogConfig {
    /// Returns the model's settings for running the script.
    pub fn setting(&self) -> replication_log::Setting {
        let kind = match self.written {
            Written::Statement => LogKind::Statement(Substitutes::Nothing),
            Written::Values => LogKind::Statement(Substitutes::Calls),
            Written::ValuesAndIds => LogKind::Statement(Substitutes::CallsAndIds),
            Written::Row => LogKind::Row,
            Written::WriteAhead | Written::WriteAheadUpgrade => LogKind::WriteAhead,
        };
        let is_later = self.written == Written::WriteAheadUpgrade;
        let follower_version = STORAGE_VERSION + u8::from(is_later);
        let usual = replication_log::Setting::new(kind, self.seed);
        replication_log::Setting { n_followers: self.followers, follower_version, ..usual }
    }
}

impl Config for LogConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("followers", strings::FOLLOWERS_LABEL, &Count { place: place!(followers), min: 1, max: |_| FOLLOWERS_MAX }),
        row("log", strings::WRITTEN_LABEL, &Choice { place: place!(written), choices: LOGS, name: strings::written }),
        row("script", strings::SCRIPT_LABEL, &Statements),
        row("seed", strings::SEED_LABEL, &Seed { place: place!(seed) }),
    ];

    keeps_trace!(trace);
}

/// Codec for the script that the leader executes.
struct Statements;

impl Value<LogConfig> for Statements {
    fn read(&self, config: &mut LogConfig, text: &str) -> Result<(), String> {
        config.statements = text.parse().map_err(|bad: BadLine| bad.to_string())?;
        Ok(())
    }

    fn write(&self, config: &LogConfig) -> String {
        config.statements.to_string()
    }

    fn control(&self, _: &LogConfig) -> Control {
        Control::Elsewhere
    }

    /// Reports each invalid line and keeps the others.
    fn take(&self, config: &mut LogConfig, text: &str, note: &mut dyn FnMut(String)) {
        let (statements, bad) = parse_script(text);
        config.statements = statements;
        let describe = |bad: &BadLine| format!("line {}, `{}`: {}", bad.line, shortened(&bad.text), bad.error);
        bad.iter().map(describe).for_each(note);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<LogConfig>(
            "followers=2&log=row&seed=1&script=insert author=ann",
            expect![[r#"
            log=row&script=insert+author=ann
        "#]],
        );
        assert_eq!(LogConfig::default().to_query(), "");
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<LogConfig>(
            "followers=3&log=tree&script=drop;insert author=bob&seed=x&lag=5ms",
            expect![[r#"
            script=insert+author=bob
            followers: expected a number from 1 to 2, not `3`; used 2 instead
            log: expected statement, values, ids, row, wal, upgrade, not `tree`; used statement instead
            script: line 1, `drop`: expected a statement such as `insert author=ann`, `T1: update likes=likes+1 where likes<10`, `delete where likes>5` or `commit T1`, not `drop`
            seed: expected a whole number such as 7, not `x`; used 1 instead
            lag: this page has no such setting and ignored it; it knows followers, log, script, seed, trace"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((followers|log|script|seed|trace)=[a-z0-9 .;:=-]{0,20}&?){0,8}"
        ) {
            testing::survives_its_link::<LogConfig>(&query)?;
        }
    }
}
