//! A replica's `posts` table: rows with an id, an author, a number of likes and a timestamp.

use std::fmt;

use crate::units::ids::ShortStr;

/// A table of rows, sorted by id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    rows: Vec<Row>,
    /// The number of rows that the row with the id [`OLDER_ID`] stands for.
    n_older: u32,
}

/// The id of the row that stands for all rows that are older than the script. They are identical, so a statement
/// changes all of them or none.
pub const OLDER_ID: u8 = 0;
/// The time of the older rows: ten minutes before the script.
const OLDER_AT: i32 = -600_000;

/// A post.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// Auto-increment id, from 1, or [`OLDER_ID`].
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
#[non_exhaustive]
pub struct Change {
    pub id: u8,
    /// `None` for an insert.
    pub before: Option<Row>,
    /// `None` for a delete.
    pub after: Option<Row>,
}

impl Table {
    /// Creates a table with `n_older` posts by Ben, each with 5 likes.
    pub(super) fn with_older_rows(n_older: u32) -> Table {
        let author = "ben".parse().expect("a valid author");
        let older = (n_older > 0).then_some(Row { id: OLDER_ID, author, likes: 5, at: OLDER_AT });
        Table { rows: older.into_iter().collect(), n_older }
    }

    /// Returns the number of rows that the row with this id stands for.
    pub fn weight(&self, id: u8) -> u32 {
        if id == OLDER_ID { self.n_older } else { 1 }
    }

    /// Counts the rows, including each of the older ones.
    pub(super) fn count(&self) -> u32 {
        self.rows.iter().map(|row| self.weight(row.id)).sum()
    }

    /// Returns the table without its rows.
    pub(super) fn emptied(&self) -> Table {
        Table { rows: Vec::new(), n_older: self.n_older }
    }

    /// Returns the rows, sorted by id.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Returns the row with this id.
    pub fn row(&self, id: u8) -> Option<&Row> {
        self.rows.iter().find(|row| row.id == id)
    }

    pub(super) fn apply(&mut self, change: &Change) {
        let at = self.rows.iter().position(|row| row.id >= change.id).unwrap_or(self.rows.len());
        if self.rows.get(at).is_some_and(|row| row.id == change.id) {
            self.rows.remove(at);
        }
        if let Some(row) = change.after {
            self.rows.insert(at, row);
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
