//! Executes a script on the leader with read-committed isolation and row locks.
//!
//! A statement sees committed data and its own transaction's changes. A row that an open transaction has modified is
//! locked, and another transaction that tries to modify it is aborted. (A real database would wait, but a script
//! cannot, because the line that releases the lock comes later.) A rollback does not return ids to the auto-increment
//! counter.

use std::fmt;

use super::Setting;
use super::execute::{Executor, PinnedValues};
use super::script::{Line, Script};
use super::statement::Statement;
use super::table::{Change, Table};
use crate::units::prng::stream;

/// Time between script lines on the leader's clock, in milliseconds.
const LINE_MS: i32 = 1_000;

/// Result of executing a script on the leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Execution {
    /// See [`Setting::lag_ms`].
    pub lag_ms: Option<u16>,
    /// See [`Setting::n_older_rows`].
    pub n_older_rows: u32,
    pub table: Table,
    /// Transactions in commit order.
    pub committed: Vec<Transaction>,
    pub remarks: Vec<Remark>,
}

/// A committed transaction.
#[derive(Clone, Debug)]
pub(super) struct Transaction {
    /// `None` for an autocommit statement.
    pub number: Option<u8>,
    /// The leader's clock at the commit.
    pub at: i32,
    pub statements: Vec<ExecutedStatement>,
}

/// A statement with its effects on the leader.
#[derive(Clone, Debug)]
pub(super) struct ExecutedStatement {
    /// The line of the script, counted from 0.
    pub line: usize,
    pub statement: Statement,
    pub used: PinnedValues,
    pub changes: Vec<Change>,
}

/// A deviation from the script on the leader. Lines are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// A statement tried to modify a row locked by transaction `by`, so its transaction was aborted.
    Locked { line: usize, transaction: Option<u8>, row: u8, by: u8 },
    /// A line of an aborted transaction was skipped.
    Skipped { line: usize, transaction: u8 },
    /// A transaction was still open at the end of the script, and was rolled back.
    LeftOpen { transaction: u8 },
}

/// A transaction in progress.
struct OpenTransaction {
    number: u8,
    statements: Vec<ExecutedStatement>,
    /// Whether it was aborted; its remaining lines are then skipped.
    is_aborted: bool,
}

/// Runs the script.
pub(super) fn execute(script: &Script, setting: &Setting) -> Execution {
    let Setting { seed, lag_ms, n_older_rows, .. } = *setting;
    let mut leader = Leader {
        execution: Execution {
            lag_ms,
            n_older_rows,
            table: Table::with_older_rows(n_older_rows),
            ..Execution::default()
        },
        executor: Executor::new(stream(seed, "statements", "r0")),
        open: Vec::new(),
    };
    for (i, line) in script.lines().iter().enumerate() {
        leader.execute_line(i, line);
    }
    let still_open = leader.open.iter().filter(|open| !open.is_aborted);
    let still_open = still_open.map(|open| Remark::LeftOpen { transaction: open.number });
    leader.execution.remarks.extend(still_open);
    leader.execution
}

struct Leader {
    execution: Execution,
    executor: Executor,
    open: Vec<OpenTransaction>,
}

impl Leader {
    fn execute_line(&mut self, index: usize, text: &Line) {
        match text {
            Line::Autocommit(statement) => {
                if let Some(executed) = self.try_execute(index, None, statement, self.execution.table.clone()) {
                    self.commit(index, None, vec![executed]);
                }
            }
            Line::Within(number, statement) => self.execute_in_transaction(index, *number, statement),
            Line::Commit(number) | Line::Rollback(number) => {
                let Some(at) = self.open.iter().position(|open| open.number == *number) else { return };
                let open = self.open.remove(at);
                if open.is_aborted {
                    self.execution.remarks.push(Remark::Skipped { line: index, transaction: *number });
                } else if matches!(text, Line::Commit(_)) {
                    self.commit(index, Some(*number), open.statements);
                }
            }
        }
    }

    fn execute_in_transaction(&mut self, line: usize, number: u8, statement: &Statement) {
        let at = self.open.iter().position(|open| open.number == number).unwrap_or_else(|| {
            self.open.push(OpenTransaction { number, statements: Vec::new(), is_aborted: false });
            self.open.len() - 1
        });
        if self.open[at].is_aborted {
            return self.execution.remarks.push(Remark::Skipped { line, transaction: number });
        }
        let mut view = self.execution.table.clone();
        for change in self.open[at].statements.iter().flat_map(|executed| &executed.changes) {
            view.apply(change);
        }
        match self.try_execute(line, Some(number), statement, view) {
            Some(executed) => self.open[at].statements.push(executed),
            None => self.open[at] = OpenTransaction { number, statements: Vec::new(), is_aborted: true },
        }
    }

    /// Executes a statement against its view of the table. Returns `None` on a lock conflict.
    fn try_execute(
        &mut self,
        line: usize,
        transaction: Option<u8>,
        statement: &Statement,
        view: Table,
    ) -> Option<ExecutedStatement> {
        let effect = self.executor.execute(statement, &view, clock(line), &PinnedValues::default());
        for change in &effect.changes {
            if let Some(by) = self.lock_holder(change.id, transaction) {
                self.execution.remarks.push(Remark::Locked { line, transaction, row: change.id, by });
                return None;
            }
        }
        Some(ExecutedStatement { line, statement: statement.clone(), used: effect.used, changes: effect.changes })
    }

    /// Returns the other open transaction that holds the lock on a row.
    fn lock_holder(&self, row: u8, transaction: Option<u8>) -> Option<u8> {
        let others = self.open.iter().filter(|open| Some(open.number) != transaction);
        let mut holders =
            others.filter(|open| open.statements.iter().flat_map(|executed| &executed.changes).any(|c| c.id == row));
        holders.next().map(|open| open.number)
    }

    fn commit(&mut self, line: usize, number: Option<u8>, executed: Vec<ExecutedStatement>) {
        for change in executed.iter().flat_map(|executed| &executed.changes) {
            self.execution.table.apply(change);
        }
        self.execution.committed.push(Transaction { number, at: clock(line), statements: executed });
    }
}

/// Returns the leader's clock at a line.
pub(super) fn clock(line: usize) -> i32 {
    i32::try_from(line + 1).unwrap_or(i32::MAX).saturating_mul(LINE_MS)
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Remark::Locked { line, transaction: Some(number), row, by } => write!(
                f,
                "line {}: T{by} has changed row {row} and is not done, so T{number} gives up and is rolled back",
                line + 1
            ),
            Remark::Locked { line, transaction: None, row, by } => {
                write!(f, "line {}: T{by} has changed row {row} and is not done, so this gives up", line + 1)
            }
            Remark::Skipped { line, transaction } => {
                write!(f, "line {}: skipped, T{transaction} was rolled back", line + 1)
            }
            Remark::LeftOpen { transaction } => write!(f, "T{transaction} is never committed, and is rolled back"),
        }
    }
}
