//! Follows each committed statement from the leader's rows, through the log, to the first follower's rows.

use super::LogKind;
use super::execute::PinnedValues;
use super::leader::{Execution, clock};
use super::log::{Logged, WalText, statements};
use super::statement::Statement;
use super::table::Change;

/// A committed statement, what was logged for it, and its effect on the leader and on the first follower.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The transaction's number; `None` for an autocommit statement.
    pub transaction: Option<u8>,
    pub statement: Statement,
    /// The statement as the client sent it.
    pub sql: String,
    /// The statement with the leader's substitutions, if the log is statement-based.
    pub logged_sql: Option<String>,
    /// The text of its lines in the log. The older rows share one line.
    pub records: Vec<String>,
    /// The parts of each of those lines, if the log is a write-ahead log.
    pub wal_records: Vec<WalText>,
    /// Its size in the log.
    pub n_bytes: u64,
    pub leader: Applied,
    /// The leader's clock at the commit, in milliseconds. In a transaction, that is later than the statement ran.
    pub committed_at: i32,
    /// `None` if the follower cannot read the log.
    pub follower: Option<Applied>,
}

/// The effect of a statement on one replica.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Applied {
    /// The replica's clock, in milliseconds since the script began.
    pub at: i32,
    /// The changed rows, sorted by id.
    pub changes: Vec<Change>,
}

/// Joins the committed statements with their records and their effects on a follower.
pub(super) fn entries(execution: &Execution, kind: LogKind, log: &[Logged], follower: &[Applied]) -> Vec<Entry> {
    let entries = statements(execution).zip(log).enumerate().map(|(index, ((transaction, executed), logged))| Entry {
        transaction: transaction.number,
        statement: executed.statement.clone(),
        sql: executed.statement.sql_with(&PinnedValues::default()),
        logged_sql: match kind {
            LogKind::Statement(substitutes) => {
                Some(executed.statement.sql_with(&substitutes.logged_values(&executed.used)))
            }
            LogKind::Row | LogKind::WriteAhead => None,
        },
        records: logged.lines.iter().map(|line| line.text.clone()).collect(),
        wal_records: logged.wal_records.clone(),
        n_bytes: logged.n_bytes,
        leader: Applied { at: clock(executed.line), changes: executed.changes.clone() },
        committed_at: transaction.at,
        follower: follower.get(index).cloned(),
    });
    entries.collect()
}
