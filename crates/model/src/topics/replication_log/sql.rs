//! Prints statements as SQL, and values as a database client shows them.

use super::execute::PinnedValues;
use super::statement::{Assignment, Condition, Statement, Term};
use super::table::{Cell, Column};

/// The time of day at which a script begins: noon.
const START_MS: i64 = 12 * 3_600_000;
const DAY_MS: i64 = 24 * 3_600_000;

/// Formats the milliseconds since a script began as a time of day: `12:00:01`, or `12:00:00.664`.
pub fn time_of_day(at: i32) -> String {
    let ms = (START_MS + i64::from(at)).rem_euclid(DAY_MS);
    let whole = format!("{:02}:{:02}:{:02}", ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60);
    if ms % 1_000 == 0 { whole } else { format!("{whole}.{:03}", ms % 1_000) }
}

impl Cell {
    /// Formats the value of a column for reading: an author with a capital letter, and a time as a time of day.
    pub fn readable(self, column: Column) -> String {
        match self {
            Cell::Number(at) if column == Column::At => time_of_day(at),
            Cell::Number(number) => number.to_string(),
            Cell::Word(word) => {
                let mut letters = word.as_str().chars();
                letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
            }
        }
    }
}

impl Statement {
    /// Formats the statement as SQL, substituting `pinned` values for function calls and the id.
    pub(super) fn sql_with(&self, pinned: &PinnedValues) -> String {
        match self {
            Statement::Insert(author, sets) => {
                let value = |column| match sets.iter().find(|set| set.column == column) {
                    Some(set) => expression(set, pinned),
                    None => literal(Cell::Number(0), column),
                };
                let id = pinned.id.map(|id| format!("{id}, ")).unwrap_or_default();
                let author = literal(Cell::Word(*author), Column::Author);
                format!("INSERT INTO posts VALUES ({id}{author}, {}, {})", value(Column::Likes), value(Column::At))
            }
            Statement::Update(sets, condition) => {
                let assignment = |set: &Assignment| format!("{} = {}", set.column.name(), expression(set, pinned));
                let assignments: Vec<String> = sets.iter().map(assignment).collect();
                format!("UPDATE posts SET {}{}", assignments.join(", "), where_clause(*condition))
            }
            Statement::Delete(condition) => format!("DELETE FROM posts{}", where_clause(*condition)),
        }
    }
}

fn literal(cell: Cell, column: Column) -> String {
    let text = cell.readable(column);
    if matches!(column, Column::Author | Column::At) { format!("'{text}'") } else { text }
}

fn expression(&Assignment { column, to }: &Assignment, pinned: &PinnedValues) -> String {
    let call =
        |name: &str, value: Option<i32>| value.map_or_else(|| name.into(), |it| literal(Cell::Number(it), column));
    match to {
        Term::Cell(cell) => literal(cell, column),
        Term::Plus(by) => format!("{} {} {}", column.name(), if by < 0 { '-' } else { '+' }, by.unsigned_abs()),
        Term::Times(by) => format!("{} * {by}", column.name()),
        Term::Now => call("NOW()", pinned.now),
        Term::Random => call("RANDOM()", pinned.random),
        Term::Count => call("COUNT()", None),
    }
}

fn where_clause(condition: Option<Condition>) -> String {
    let Some(Condition { column, operator, cell }) = condition else { return String::new() };
    format!(" WHERE {} {} {}", column.name(), operator.symbol(), literal(cell, column))
}
