//! The text report of the replication log lab. Evidence in the content files is checked against it.

use faultline_model::topics::replication_log::{Cause, Cell, Column, Difference, OLDER_ID, ReplayOutcome, Replication};
use faultline_platform::format::format_thousands;

use super::settings::LogConfig;
use super::strings;

/// Formats the run as plain text, in the notation of scripts.
pub fn report(config: &LogConfig, run: &Replication) -> String {
    let format = if config.is_upgraded {
        format!("{}, to a newer storage version", strings::log_format(config.format))
    } else {
        strings::log_format(config.format).to_owned()
    };
    let mut lines = vec![format!("Log format: {format}")];
    lines.extend(run.outcome.log.iter().map(|line| format!("  {}", in_transaction(line.transaction, &line.text))));
    lines.push(format!("Log size: {}", strings::bytes(run.n_bytes())));
    if config.n_older_rows > 0 {
        lines.push(format!("Older rows: {}, listed as row {OLDER_ID}", format_thousands(config.n_older_rows.into())));
    }
    lines.extend(differences(&run.outcome, |cell, _| cell.to_string()));
    lines.join("\n")
}

/// Prefixes a log entry with its transaction.
pub fn in_transaction(transaction: Option<u8>, text: &str) -> String {
    transaction.map_or_else(|| text.to_owned(), |number| format!("T{number}: {text}"))
}

/// Lists the model's remarks on the script, then says where and why the followers diverge, or that they agree.
pub fn differences(outcome: &ReplayOutcome, format_cell: fn(Cell, Column) -> String) -> Vec<String> {
    let mut lines: Vec<String> = outcome.remarks.iter().map(ToString::to_string).collect();
    if outcome.is_unreadable {
        lines
            .push("The followers cannot read the log, because its bytes belong to another storage version.".to_owned());
    } else if outcome.differences.is_empty() {
        lines.push("The followers have the same data as the leader.".to_owned());
    } else {
        lines.extend(outcome.differences.iter().map(|it| difference(it, format_cell)));
    }
    lines
}

fn difference(difference: &Difference, format_cell: fn(Cell, Column) -> String) -> String {
    let &Difference { replica, row, column, .. } = difference;
    let value = |cell: Option<Cell>| cell.map_or_else(|| "no such row".to_owned(), |cell| format_cell(cell, column));
    let actual = value(difference.follower);
    let leader = value(difference.leader);
    let causes: Vec<&str> = difference.causes.iter().map(|cause| describe_cause(*cause)).collect();
    let follower = strings::follower(replica);
    let column = column.name();
    format!("{follower}, row {row}, {column}: {actual} instead of {leader}, because {}", causes.join(" and "))
}

fn describe_cause(cause: Cause) -> &'static str {
    match cause {
        Cause::Clock => "it asked its own clock",
        Cause::Random => "it drew its own number",
        Cause::Counter => "it counted its own ids",
        Cause::Order => "it found other rows when the transactions came in another order",
        Cause::Format => "it cannot read the log",
    }
}
