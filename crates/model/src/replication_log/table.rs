//! A replica's `posts` table: rows with an id, an author, a number of likes and a timestamp.

use std::fmt;

use crate::ids::ShortStr;

/// A table of rows, sorted by id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table(Vec<Row>);

/// A post.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// Auto-increment id, from 1.
    pub id: u8,
    pub author: ShortStr,
    pub likes: i32,
    /// Milliseconds since the script began.
    pub at: i32,
}

/// A column of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Id,
    Author,
    Likes,
    At,
}

/// The value of one column in one row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Number(i32),
    Word(ShortStr),
}

/// Before and after images of a changed row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Change {
    pub id: u8,
    /// `None` for an insert.
    pub before: Option<Row>,
    /// `None` for a delete.
    pub after: Option<Row>,
}

impl Table {
    /// Returns the rows, sorted by id.
    pub fn rows(&self) -> &[Row] {
        &self.0
    }

    /// Returns the row with this id.
    pub fn row(&self, id: u8) -> Option<&Row> {
        self.0.iter().find(|row| row.id == id)
    }

    pub(super) fn apply(&mut self, change: &Change) {
        let at = self.0.iter().position(|row| row.id >= change.id).unwrap_or(self.0.len());
        if self.0.get(at).is_some_and(|row| row.id == change.id) {
            self.0.remove(at);
        }
        if let Some(row) = change.after {
            self.0.insert(at, row);
        }
    }
}

impl Row {
    /// Returns the value of a column.
    pub fn cell(&self, column: Column) -> Cell {
        match column {
            Column::Id => Cell::Number(self.id.into()),
            Column::Author => Cell::Word(self.author),
            Column::Likes => Cell::Number(self.likes),
            Column::At => Cell::Number(self.at),
        }
    }

    /// Sets a column. Ignores the id column and values of the wrong type.
    pub(super) fn put(&mut self, column: Column, cell: Cell) {
        match (column, cell) {
            (Column::Author, Cell::Word(word)) => self.author = word,
            (Column::Likes, Cell::Number(number)) => self.likes = number,
            (Column::At, Cell::Number(number)) => self.at = number,
            _ => {}
        }
    }
}

impl Column {
    /// All columns, in order.
    pub const ALL: [Column; 4] = [Column::Id, Column::Author, Column::Likes, Column::At];

    /// Returns the column's name in statements.
    pub fn name(self) -> &'static str {
        match self {
            Column::Id => "id",
            Column::Author => "author",
            Column::Likes => "likes",
            Column::At => "at",
        }
    }
}

/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Cell::Number(number) => write!(f, "{number}"),
            Cell::Word(word) => write!(f, "{word}"),
        }
    }
}

/// Writes the row as in the log: `author=ann likes=3 at=2000`.
///
/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "author={} likes={} at={}", self.author, self.likes, self.at)
    }
}
