//! UI strings and text report of the replication log lab.

use faultline_model::placement::ring::node_label;
use faultline_model::replication_log::{Cause, Cell, Difference, LogLine, ReplayOutcome};

use super::settings::{LogConfig, LogFormat};

pub const SETTINGS: &str = "Script and log";
pub const SCRIPT_AND_FOLLOWERS: &str = "Script and followers";
pub const VISUALISATION: &str = "The log and the tables";
pub const TEXT_VIEW: &str = "The log and the tables in full";
pub const FOLLOWERS_LABEL: &str = "Followers";
pub const SCRIPT_LABEL: &str = "Script for the leader";
pub const FORMAT_LABEL: &str = "Log format";
pub const STATEMENTS_LABEL: &str = "Script as text, one line per second";
pub const STATEMENTS_NOTATION: &str =
    "insert author=ann at=NOW(); update likes=likes+1 where id=1; delete; T1: …; commit T1";
pub const OWN_SCRIPT: &str = "your own script";
pub const LOG: &str = "The log";
pub const LEADER: &str = "Leader A";
pub const SEED_LABEL: &str = "Seed for the servers’ clocks and random numbers";
/// Name of the client. This and the following labels appear in the visualisation.
pub const ANA: &str = "Ana";
pub const POST: &str = "Post it";
pub const LEADS: &str = "leader";
pub const FOLLOWS: &str = "follower";
pub const ASKING: &str = "The leader has written its log. The followers apply it once you have made your prediction.";
pub const AGREE: &str = "The replicas agree";
pub const DIFFER: &str = "The replicas diverge";
pub const EMPTY: &str = "The script writes nothing into the log.";
pub const RESET: &str = "Start again";

/// Example scripts as (label, script), each of which demonstrates one effect.
pub const SCRIPTS: [(&str, &str); 8] = [
    ("one post", "insert author=ana"),
    ("one post with its time: NOW()", "insert author=ana at=NOW()"),
    ("plain updates", "insert author=ann;insert author=bob;update likes=likes+1 where author=ann"),
    ("a time: NOW()", super::settings::STATEMENTS),
    (
        "a random number: RANDOM()",
        "insert author=ann likes=RANDOM();insert author=bob;update likes=RANDOM() where id=2",
    ),
    (
        "ids in another order",
        "T1: insert author=ann;T2: insert author=bob;commit T2;commit T1;update likes=likes+1 where id=1",
    ),
    (
        "UPDATE … WHERE on rows that another transaction changes",
        "insert author=ann likes=1;T1: update likes=likes+10 where author=bob;T2: update author=bob where id=1;\
         commit T2;commit T1",
    ),
    ("a time inside transactions", "T1: insert author=ann at=NOW();T2: insert author=bob at=NOW();commit T2;commit T1"),
];

pub fn log_format(log_format: LogFormat) -> &'static str {
    match log_format {
        LogFormat::Statement => "statement-based",
        LogFormat::Values => "statements, with NOW() and RANDOM() fixed",
        LogFormat::ValuesAndIds => "statements, with the ids fixed too",
        LogFormat::Row => "row-based (logical log)",
        LogFormat::WriteAhead => "write-ahead log shipping (bytes)",
        LogFormat::WriteAheadUpgrade => "log shipping to a newer storage version",
    }
}

pub fn follower(n: u8) -> String {
    format!("Follower {}", node_label(n.into()))
}

/// Returns the letter that names a replica. The leader is replica 0.
pub fn letter(replica: u8) -> String {
    node_label(replica.into())
}

/// Truncates text to at most `max_chars` characters, including the ellipsis.
pub fn ellipsise(text: &str, max_chars: usize) -> String {
    match text.chars().count() > max_chars {
        true => text.chars().take(max_chars.saturating_sub(1)).chain(['…']).collect(),
        false => text.to_owned(),
    }
}

/// Describes the visualisation for screen readers.
pub fn describe(outcome: &ReplayOutcome) -> String {
    let (n, followers) = (outcome.log.len(), outcome.followers.len());
    format!(
        "A leader's table, its log of {n} entries, and the tables of {followers} followers. {}",
        differences(outcome).join(" ")
    )
}

/// Says that `n` further entries are not shown.
pub fn more(n: usize) -> String {
    format!("… and {n} more")
}

/// Formats a log entry, prefixed with its transaction.
pub fn log_line(line: &LogLine) -> String {
    match line.transaction {
        Some(number) => format!("T{number}: {}", line.text),
        None => line.text.clone(),
    }
}

/// Lists the model's remarks on the script, then says where and why the followers diverge, or that they agree.
pub fn differences(outcome: &ReplayOutcome) -> Vec<String> {
    let mut lines: Vec<String> = outcome.remarks.iter().map(ToString::to_string).collect();
    if outcome.is_unreadable {
        lines
            .push("The followers cannot read the log, because its bytes belong to another storage version.".to_owned());
    } else if outcome.differences.is_empty() {
        lines.push("The followers have the same data as the leader.".to_owned());
    } else {
        lines.extend(outcome.differences.iter().map(difference));
    }
    lines
}

fn difference(diff: &Difference) -> String {
    let Difference { replica, row, column, .. } = diff;
    let value = |cell: Option<Cell>| cell.map_or_else(|| "no such row".to_owned(), |cell| cell.to_string());
    let (actual, leader) = (value(diff.follower), value(diff.leader));
    let causes: Vec<&str> = diff.causes.iter().map(|cause| describe_cause(*cause)).collect();
    let (follower, column) = (self::follower(*replica), column.name());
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

/// Says in a sentence whether the replicas agree, and why not.
pub fn caption(outcome: &ReplayOutcome) -> String {
    let remarks = outcome.remarks.iter().map(|remark| format!(" {remark}")).collect::<String>();
    let verdict = match outcome.differences.first().and_then(|difference| difference.causes.first()) {
        _ if outcome.is_unreadable => "The followers cannot read the log: its bytes belong to another storage version.",
        None if outcome.differences.is_empty() => "Replaying the log gives every follower the same data as the leader.",
        Some(Cause::Clock) => "The replicas diverge: each follower evaluates NOW() with its own clock.",
        Some(Cause::Random) => "The replicas diverge: each follower draws its own value for RANDOM().",
        Some(Cause::Counter) => "The replicas diverge: the followers assign auto-increment ids in another order.",
        Some(Cause::Order) => "The replicas diverge: in commit order, a WHERE clause matches different rows.",
        Some(Cause::Format) | None => "The replicas diverge.",
    };
    format!("{verdict}{remarks}")
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &LogConfig, outcome: &ReplayOutcome) -> String {
    let mut lines = vec![format!("Log format: {}", log_format(config.format))];
    lines.extend(outcome.log.iter().map(|line| format!("  {}", log_line(line))));
    lines.extend(differences(outcome));
    lines.join("\n")
}
