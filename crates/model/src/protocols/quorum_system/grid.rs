//! Quorums of replicas that stand in a grid, numbered row by row.
//!
//! One row with one column is Maekawa's quorum (ACM TOCS 1985). In the grid protocol of Cheung, Ammar and Ahamad (ICDE
//! 1990), a read needs one replica of every column, and a write needs a whole column too.

use super::{Quorum, first};

/// What a quorum needs of a grid.
#[derive(Clone, Copy)]
pub(super) enum Shape {
    Row,
    Column,
    RowAndColumn,
    /// One replica of every column.
    Cover,
}

impl Shape {
    /// Creates this quorum for a grid of at most 32 replicas.
    pub fn quorum(self, n_rows: u8, n_columns: u8) -> Quorum {
        let first_column = (0..n_rows).fold(0, |set, row| set | 1 << (row * n_columns));
        let any_line = |first_line: u32, n_lines: u8, step: u8| {
            let line = |nth: u8| Quorum::from_count(first_line.count_ones(), first_line << (nth * step));
            Quorum::from_parts(1, (0..n_lines).map(line).collect())
        };
        let row = any_line(first(n_columns), n_rows, n_columns);
        let column = any_line(first_column, n_columns, 1);
        match self {
            Shape::Row => row,
            Shape::Column => column,
            Shape::RowAndColumn => Quorum::from_parts(2, vec![row, column]),
            Shape::Cover => column.dual(),
        }
    }
}
