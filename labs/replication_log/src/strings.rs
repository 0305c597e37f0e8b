//! The words that several files of the replication log lab share.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::topics::replication_log::Term;
use faultline_platform::format::{fixed, format_thousands, pluralise_large};

use super::settings::LogFormat;

pub const SETTINGS: &str = "Script and log";
pub const TEXT_VIEW: &str = "The log and the tables in full";
pub const SCRIPT_LABEL: &str = "Script for the leader";
pub const VERSION_LABEL: &str = "B’s storage format";
pub const EMPTY: &str = "The log is empty.";
pub const FORMATS: &str = "This script in every log format";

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
