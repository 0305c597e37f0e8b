//! UI strings of the replication log lab.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::topics::replication_log::Term;
use faultline_platform::format::{fixed, format_thousands, pluralise_large};

use super::settings::LogFormat;

pub const SETTINGS: &str = "Script and log";
pub const SCRIPT_AND_ROWS: &str = "Script and rows";
pub const VISUALISATION: &str = "The log and the tables";
pub const TEXT_VIEW: &str = "The log and the tables in full";
pub const FOLLOWERS_LABEL: &str = "Followers";
pub const SCRIPT_LABEL: &str = "Script for the leader";
pub const FORMAT_LABEL: &str = "Log format";
pub const VERSION_LABEL: &str = "B’s storage format";
pub const LAG_LABEL: &str = "Replication lag";
pub const SKEW_HINT: &str = "This run has a lag of 0\u{a0}s, which gives each follower a random clock skew instead.";
pub const OLDER_ROWS_LABEL: &str = "Older rows that every table starts with";
pub const SEED_LABEL: &str = "Seed for random numbers and clock skew";
pub const STATEMENTS_LABEL: &str = "Script as text, one line per second";
pub const STATEMENTS_NOTATION: &str =
    "insert author=ana at=NOW(); update likes=likes+1 where id=1; delete; T1: …; commit T1";
pub const SETTINGS_HINT: &str = "In a script, at counts milliseconds from 12:00:00. The older rows are identical posts \
    by Ben, and a condition sees their id as 0.";
pub const OWN_SCRIPT: &str = "The writes in the picture";

pub const LOG: &str = "The log";
pub const LEADER: &str = "Leader A";
pub const EMPTY: &str = "The log is empty.";
pub const FORMATS: &str = "This script in every log format";
pub const FORMATS_HEAD: [&str; 4] =
    ["Log format", "Log size", "If B has the same storage format", "If it has a newer one"];
pub const SIZES_HINT: &str = "A statement counts as its SQL text, and a row as its values. Real logs add headers, \
    and may compress their entries.";

pub const ASKING: &str = "A has written its log. B applies it once you have made your prediction.";
pub const TAPE: &str = "Replication log";
pub const UNKNOWN: &str = "?";
/// The id shown for the rows that are older than the script.
pub const OLD: &str = "old";

/// Returns the full name of a format.
pub fn log_format(format: LogFormat) -> &'static str {
    match format {
        LogFormat::Statement => "statement-based",
        LogFormat::Values => "statements with logged values",
        LogFormat::ValuesAndIds => "statements with logged ids and values",
        LogFormat::Row => "row-based (logical log)",
        LogFormat::WriteAhead => "write-ahead log shipping (bytes)",
    }
}

/// Returns the short name of a format.
pub fn format_button(format: LogFormat) -> &'static str {
    match format {
        LogFormat::Statement => "Statements",
        LogFormat::Values => "SQL + values",
        LogFormat::ValuesAndIds => "SQL + values + ids",
        LogFormat::Row => "Rows",
        LogFormat::WriteAhead => "Write-ahead log (WAL)",
    }
}

/// Says what the entries of a format hold.
pub fn log_contents(format: LogFormat) -> &'static str {
    match format {
        LogFormat::Statement => "What Ana asked for",
        LogFormat::Values => "What Ana asked for, with A’s values",
        LogFormat::ValuesAndIds => "Statements with A’s values and ids",
        LogFormat::Row => "The rows that changed",
        LogFormat::WriteAhead => "The bytes that changed on A’s disk",
    }
}

pub fn version(is_upgraded: bool) -> &'static str {
    if is_upgraded { "Newer" } else { "Same" }
}

pub fn follower(n: u8) -> String {
    format!("Follower {}", node_label(n.into()))
}

/// Returns a function call as it is written in SQL.
pub fn call(term: Term) -> &'static str {
    match term {
        Term::Now => "NOW()",
        Term::Random => "RANDOM()",
        _ => "COUNT()",
    }
}

/// Formats a size: `47 bytes`, `1.3 kB`, `130 kB`, `13 MB`.
pub fn bytes(n: u64) -> String {
    let (unit, size) = match n {
        0..1_000 => return pluralise_large(n, "byte"),
        1_000..999_500 => ("kB", n as f64 / 1e3),
        _ => ("MB", n as f64 / 1e6),
    };
    format!("{} {unit}", fixed(size, u32::from(size < 10.0)).trim_end_matches(".0"))
}

/// Says how many rows differ on B.
pub fn verdict(n_rows: u64) -> String {
    match n_rows {
        0 => "B matches A".to_owned(),
        1 => "1 row differs on B".to_owned(),
        _ => format!("{} rows differ on B", format_thousands(n_rows)),
    }
}

/// Says that `n` further things are not drawn.
pub fn and_more(n: u64, [one, many]: [&str; 2]) -> String {
    format!("and {} more {}", format_thousands(n), if n == 1 { one } else { many })
}
