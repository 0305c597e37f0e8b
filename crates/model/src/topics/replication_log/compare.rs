//! Finds the cells in which a follower has diverged from the leader, and diagnoses the cause.
//!
//! The follower is replayed with one kind of the leader's nondeterministic values pinned (time, random numbers or ids),
//! then two, then all. The first set that makes the cell agree is the cause. If none does, the statement matched
//! different rows than on the leader, so the cause is the execution order.

use super::execute::PinnedValues;
use super::leader::Execution;
use super::log::replay;
use super::table::{Cell, Column, OLDER_ID, Table};
use super::{LogKind, STORAGE_VERSION, Setting};

/// A cell that differs between a follower and the leader. A row that only one of them has is reported by its id cell
/// alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The follower, from 1.
    pub replica: u8,
    /// The row's id.
    pub row: u8,
    pub column: Column,
    /// `None` if the leader has no such row.
    pub leader: Option<Cell>,
    /// `None` if the follower has no such row.
    pub follower: Option<Cell>,
    /// A minimal, non-empty set of causes.
    pub causes: Vec<Cause>,
}

/// A cause of divergence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The follower read its own clock.
    Clock,
    /// The follower drew its own random number.
    Random,
    /// The follower used its own auto-increment counter.
    Counter,
    /// The statement matched different rows, because the commit order differs from the execution order on the leader.
    Order,
    /// The follower cannot read the log's storage format.
    Format,
}

/// A cell that differs between two tables.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Mismatch {
    row: u8,
    column: Column,
    leader: Option<Cell>,
    follower: Option<Cell>,
}

/// Returns the differences between a follower's table and the leader's, with their causes.
pub(super) fn differences(execution: &Execution, table: &Table, setting: &Setting, replica: u8) -> Vec<Difference> {
    let mismatches = find_mismatches(&execution.table, table);
    if mismatches.is_empty() {
        return Vec::new();
    }

    let remaining: Vec<_> = match setting.kind {
        LogKind::Statement(_) => {
            SUBSETS.iter().map(|causes| replay_pinned(execution, setting, replica, causes)).collect()
        }
        LogKind::Row | LogKind::WriteAhead => Vec::new(),
    };
    let is_format = setting.kind == LogKind::WriteAhead && setting.follower_version != STORAGE_VERSION;
    let default_cause = if is_format { Cause::Format } else { Cause::Order };

    let differences = mismatches.iter().map(|mismatch| Difference {
        replica,
        row: mismatch.row,
        column: mismatch.column,
        leader: mismatch.leader,
        follower: mismatch.follower,
        causes: smallest_fix(mismatch, &remaining).unwrap_or(&[default_cause]).to_vec(),
    });
    differences.collect()
}

/// Returns the first of [`SUBSETS`] whose pinning removes a mismatch. `remaining` has the mismatches that each leaves.
fn smallest_fix(mismatch: &Mismatch, remaining: &[Vec<Mismatch>]) -> Option<&'static [Cause]> {
    let is_same_cell = |other: &Mismatch| other.row == mismatch.row && other.column == mismatch.column;
    let nth = remaining.iter().position(|left| !left.iter().any(is_same_cell))?;
    Some(SUBSETS[nth])
}

/// The sets of values to pin, smallest first.
const SUBSETS: [&[Cause]; 7] = [
    &[Cause::Clock],
    &[Cause::Random],
    &[Cause::Counter],
    &[Cause::Clock, Cause::Random],
    &[Cause::Clock, Cause::Counter],
    &[Cause::Random, Cause::Counter],
    &[Cause::Clock, Cause::Random, Cause::Counter],
];

/// Replays a follower with `causes` pinned to the leader's values, in addition to what the log pins. Returns the
/// remaining mismatches.
fn replay_pinned(execution: &Execution, setting: &Setting, replica: u8, causes: &[Cause]) -> Vec<Mismatch> {
    let LogKind::Statement(substitutes) = setting.kind else { return Vec::new() };
    let pinned = |used: &PinnedValues| {
        let mut pinned = substitutes.logged_values(used);
        for cause in causes {
            match cause {
                Cause::Clock => pinned.now = used.now,
                Cause::Random => pinned.random = used.random,
                Cause::Counter => pinned.id = used.id,
                Cause::Order | Cause::Format => {}
            }
        }
        pinned
    };
    find_mismatches(&execution.table, &replay(execution, setting.seed, replica, pinned).table)
}

fn find_mismatches(leader: &Table, follower: &Table) -> Vec<Mismatch> {
    let mut mismatches = Vec::new();
    let last = |table: &Table| table.rows().last().map_or(0, |row| row.id);
    let id_max = last(leader).max(last(follower));
    for row in OLDER_ID..=id_max {
        let left = leader.row(row);
        let right = follower.row(row);
        let is_on_both = left.is_some() && right.is_some();
        for column in Column::ALL {
            let leader = left.map(|row| row.cell(column));
            let follower = right.map(|row| row.cell(column));
            if leader != follower && (is_on_both || column == Column::Id) {
                mismatches.push(Mismatch { row, column, leader, follower });
            }
        }
    }
    mismatches
}
