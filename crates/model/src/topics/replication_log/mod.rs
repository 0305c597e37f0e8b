//! Replication log formats: statement-based, row-based (logical) and write-ahead log (WAL) shipping, and how followers
//! diverge under each.
//!
//! A [`Script`] runs on the leader (`leader`) at one line per second, with interleaved transactions at the *read
//! committed* isolation level. Transactions are logged in commit order (`log`). Each follower applies them serially
//! with its own clock, RNG and auto-increment counter, and its table is compared with the leader's cell by cell
//! (`compare`).
//!
//! Row and WAL records contain results, so followers always agree, provided that they can read them: a WAL requires the
//! same storage format. A statement is re-executed, so the follower may read a different time, draw a different random
//! number, assign different ids or match different rows (Kleppmann, *Designing Data-Intensive Applications*, 2017,
//! chapter 5; MySQL Reference Manual, *Replication Formats*).
//!
//! [`replicate`] also follows each statement from the leader's rows through the log to the first follower's rows
//! (`entry`), and counts its bytes: those of its SQL text (`sql`), or of its records, without framing or compression.
//!
//! Not modelled: other isolation levels, locks other than on modified rows, statements that depend on physical row
//! order (`LIMIT`), and per-row function calls (`RANDOM()` is evaluated once per statement). A real WAL also contains
//! uncommitted changes.

mod compare;
mod entry;
mod execute;
mod leader;
mod log;
mod script;
mod sql;
mod statement;
mod table;

pub use compare::{Cause, Difference};
pub use entry::{Applied, Entry};
pub use leader::Remark;
pub use log::{LogLine, WalText};
pub use script::{BadLine, LINES_MAX, Line, Script, parse_script};
pub use sql::time_of_day;
pub use statement::{Assignment, Condition, NUMBER_MAX, Operator, Statement, StatementError, Term};
pub use table::{Cell, Change, Column, OLDER_ID, Row, Table};

/// Maximum number of followers.
pub const FOLLOWERS_MAX: u8 = 5;
/// The leader's storage format version, which a follower must share to read a write-ahead log.
pub const STORAGE_VERSION: u8 = 1;

/// Format of the replication log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogKind {
    /// Statement-based: the SQL statements.
    Statement(Substitutes),
    /// Row-based (logical): the new contents of each changed row.
    Row,
    /// Physical: the bytes written to each slot of each page.
    WriteAhead,
}

/// The nondeterministic values that the leader replaces with constants before logging a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Substitutes {
    /// None: statements are logged verbatim.
    Nothing,
    /// `NOW()` and `RANDOM()`.
    Calls,
    /// `NOW()`, `RANDOM()` and auto-increment ids, as in MySQL.
    CallsAndIds,
}

/// Inputs of a run, besides its script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub kind: LogKind,
    /// Clamped to between 1 and [`FOLLOWERS_MAX`].
    pub n_followers: u8,
    /// The followers' storage format version.
    pub follower_version: u8,
    /// Seed for the replicas' clocks and random numbers.
    pub seed: u64,
    /// The first follower's replication lag, with exact clocks. Each further follower lags a second more. With `None`,
    /// each follower has a random lag of up to 40 ms and a random clock skew.
    pub lag_ms: Option<u16>,
    /// The number of rows that every replica has before the script: see [`OLDER_ID`].
    pub n_older_rows: u32,
}

/// Result of [`replicate`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replication {
    pub outcome: ReplayOutcome,
    /// The committed statements, in log order.
    pub entries: Vec<Entry>,
}

/// Result of running a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplayOutcome {
    pub leader: Table,
    /// The log, in the order in which followers apply it.
    pub log: Vec<LogLine>,
    /// The followers' tables, starting with `r1`.
    pub followers: Vec<Table>,
    /// Differences from the leader, sorted by follower, row and column.
    pub differences: Vec<Difference>,
    /// Deviations from the script on the leader.
    pub remarks: Vec<Remark>,
    /// Whether the followers cannot read the log, and so have applied none of it.
    pub is_unreadable: bool,
}

impl Setting {
    /// Creates settings with two followers that share the leader's storage format.
    pub fn new(kind: LogKind, seed: u64) -> Setting {
        Setting { kind, n_followers: 2, follower_version: STORAGE_VERSION, seed, lag_ms: None, n_older_rows: 0 }
    }
}

impl Replication {
    /// Returns the size of the log.
    pub fn n_bytes(&self) -> u64 {
        self.entries.iter().map(|entry| entry.n_bytes).sum()
    }
}

/// Runs the script on the leader, and its log on each follower.
pub fn replicate(script: &Script, setting: &Setting) -> Replication {
    let execution = leader::execute(script, setting);
    let is_unreadable = setting.kind == LogKind::WriteAhead && setting.follower_version != STORAGE_VERSION;
    let mut followers = Vec::new();
    let mut differences = Vec::new();
    for replica in 1..=setting.n_followers.clamp(1, FOLLOWERS_MAX) {
        let follower = log::apply(&execution, setting, replica);
        differences.extend(compare::differences(&execution, &follower.table, setting, replica));
        followers.push(follower);
    }
    let logged = log::write(&execution, setting.kind);
    let entries = entry::entries(&execution, setting.kind, &logged, &followers[0].applied);
    let outcome = ReplayOutcome {
        leader: execution.table,
        log: logged.into_iter().flat_map(|logged| logged.lines).collect(),
        followers: followers.into_iter().map(|follower| follower.table).collect(),
        differences,
        remarks: execution.remarks,
        is_unreadable,
    };
    Replication { outcome, entries }
}
