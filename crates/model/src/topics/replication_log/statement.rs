//! Parser and printer for SQL-like statements on the table `posts`.
//!
//! ```text
//! insert author=ana likes=3 at=NOW()         the id comes from the replica's counter; likes and at are 0 if left out
//! update likes=likes+1 where likes<10        also `-` and `*`; without a condition: all rows
//! update author=bob where id=1
//! delete where likes>5
//! ```
//!
//! A numeric value may be `NOW()` (the replica's clock, in milliseconds), `RANDOM()` (0 to 99) or `COUNT()` (the rows
//! visible to the statement). Spaces around operators and commas between columns are optional.

use std::fmt;

use super::execute::PinnedValues;
use super::table::{Cell, Column};
use crate::units::ids::ShortStr;

/// Largest magnitude of a number. Computed values saturate at it.
pub const NUMBER_MAX: i32 = 999_999;

/// An insert, update or delete statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// Inserts a row with this author and these other columns.
    Insert(ShortStr, Vec<Assignment>),
    Update(Vec<Assignment>, Option<Condition>),
    Delete(Option<Condition>),
}

/// An assignment to a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assignment {
    pub column: Column,
    pub to: Term,
}

/// An expression on the right of an assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Term {
    Cell(Cell),
    /// The column's current value plus a constant.
    Plus(i32),
    /// The column's current value times a constant.
    Times(i32),
    Now,
    Random,
    Count,
}

/// A `where` clause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Condition {
    pub column: Column,
    pub operator: Operator,
    pub cell: Cell,
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Less,
    LessOrEqual,
    Equal,
    GreaterOrEqual,
    Greater,
    NotEqual,
}

/// Error from parsing a line of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StatementError {
    /// The line does not start with insert, update, delete, commit or rollback; contains its first word.
    Verb(String),
    /// Unexpected text.
    Shape { expected: &'static str, found: String },
    /// An unknown column.
    Column(String),
    /// An invalid value for the column.
    Value { column: Column, found: String },
    /// The column is assigned twice.
    Twice(Column),
    /// An insert without an author.
    NoAuthor,
    /// An invalid transaction name; contains the text.
    Transaction(String),
    /// Ends a transaction that has not begun.
    NotBegun(u8),
    /// More than [`LINES_MAX`](super::LINES_MAX) lines.
    TooMany,
}

impl Operator {
    /// Longer symbols come first, because shorter ones are their prefixes.
    const ALL: [(&'static str, Operator); 6] = [
        ("<=", Operator::LessOrEqual),
        (">=", Operator::GreaterOrEqual),
        ("!=", Operator::NotEqual),
        ("<", Operator::Less),
        (">", Operator::Greater),
        ("=", Operator::Equal),
    ];

    pub(super) fn symbol(self) -> &'static str {
        Operator::ALL.iter().find(|(_, operator)| *operator == self).map_or("", |(symbol, _)| symbol)
    }
}

impl std::str::FromStr for Statement {
    type Err = StatementError;

    fn from_str(text: &str) -> Result<Statement, StatementError> {
        let text = normalise_spaces(text);
        let mut words: Vec<&str> = text.split_whitespace().collect();
        let verb = if words.is_empty() { "" } else { words.remove(0) };
        if !matches!(verb, "insert" | "update" | "delete") {
            return Err(StatementError::Verb(truncate(verb)));
        }

        let condition = match words.iter().position(|word| *word == "where") {
            Some(at) => Some(parse_condition(&words.split_off(at)[1..])?),
            None => None,
        };
        let sets = parse_sets(&words, verb == "insert")?;

        match verb {
            "insert" if condition.is_some() => Err(syntax_error("`insert` without a condition", "where")),
            "insert" => insert_statement(sets),
            "update" if sets.is_empty() => {
                Err(syntax_error("what to change, such as `likes=likes+1`", &words.concat()))
            }
            "update" => Ok(Statement::Update(sets, condition)),
            _ if !sets.is_empty() => Err(syntax_error("`delete` or `delete where likes>5`", words[0])),
            _ => Ok(Statement::Delete(condition)),
        }
    }
}

/// Builds an insert from its assignments, one of which must give the author.
fn insert_statement(mut sets: Vec<Assignment>) -> Result<Statement, StatementError> {
    let at = sets.iter().position(|set| set.column == Column::Author);
    match at.map(|at| sets.remove(at).to) {
        Some(Term::Cell(Cell::Word(author))) => Ok(Statement::Insert(author, sets)),
        _ => Err(StatementError::NoAuthor),
    }
}

/// Parses assignments, each to a different column.
fn parse_sets(words: &[&str], is_insert: bool) -> Result<Vec<Assignment>, StatementError> {
    let sets = words.iter().map(|word| parse_set(word, is_insert)).collect::<Result<Vec<_>, _>>()?;
    for (i, set) in sets.iter().enumerate() {
        if sets[..i].iter().any(|other| other.column == set.column) {
            return Err(StatementError::Twice(set.column));
        }
    }
    Ok(sets)
}

/// Removes commas, and spaces around operators.
fn normalise_spaces(text: &str) -> String {
    let is_operator = |c: char| "=<>!+*-".contains(c);
    let mut normalised = String::new();
    let mut has_space = false;
    for c in text.chars() {
        if c.is_whitespace() || c == ',' {
            has_space = true;
            continue;
        }
        if has_space && !is_operator(c) && !normalised.ends_with(is_operator) {
            normalised.push(' ');
        }
        has_space = false;
        normalised.push(c);
    }
    normalised
}

fn parse_column(text: &str) -> Result<Column, StatementError> {
    let column = Column::ALL.into_iter().find(|column| column.name() == text);
    column.ok_or_else(|| StatementError::Column(truncate(text)))
}

fn parse_number(text: &str) -> Option<i32> {
    text.parse().ok().filter(|number: &i32| number.unsigned_abs() <= NUMBER_MAX as u32 && !text.starts_with('+'))
}

/// Parses exactly one condition, such as `likes<10`.
fn parse_condition(words: &[&str]) -> Result<Condition, StatementError> {
    const EXPECTED: &str = "one condition such as `likes<10`";
    let [word] = words else { return Err(syntax_error(EXPECTED, &words.join(" "))) };
    let at = word.find(['<', '>', '=', '!']).ok_or_else(|| syntax_error(EXPECTED, word))?;
    let (name, rest) = word.split_at(at);
    let column = parse_column(name)?;
    let (symbol, operator) = Operator::ALL
        .into_iter()
        .find(|(symbol, _)| rest.starts_with(symbol))
        .ok_or_else(|| syntax_error(EXPECTED, word))?;
    let is_order = !matches!(operator, Operator::Equal | Operator::NotEqual);
    let cell = parse_cell(column, &rest[symbol.len()..])?;
    if is_order && column == Column::Author {
        return Err(syntax_error("`author=` or `author!=`", word));
    }
    Ok(Condition { column, operator, cell })
}

fn parse_cell(column: Column, text: &str) -> Result<Cell, StatementError> {
    let cell = match column {
        Column::Author => text.parse().ok().map(Cell::Word),
        Column::Id | Column::Likes | Column::At => parse_number(text).map(Cell::Number),
    };
    cell.ok_or_else(|| StatementError::Value { column, found: truncate(text) })
}

/// Parses an assignment such as `likes=likes+1`. An insert cannot refer to the column's current value.
fn parse_set(word: &str, is_insert: bool) -> Result<Assignment, StatementError> {
    let (name, text) =
        word.split_once('=').ok_or_else(|| syntax_error("a column and its value such as `likes=3`", word))?;
    let column = parse_column(name)?;
    match column {
        Column::Id => return Err(syntax_error("author, likes or at (ids come from the counter)", word)),
        Column::Author => return Ok(Assignment { column, to: Term::Cell(parse_cell(column, text)?) }),
        Column::Likes | Column::At => {}
    }

    let calls = [("now()", Term::Now), ("random()", Term::Random), ("count()", Term::Count)];
    if let Some((_, call)) = calls.into_iter().find(|(name, _)| text.eq_ignore_ascii_case(name)) {
        return Ok(Assignment { column, to: call });
    }
    let Some(arithmetic) = text.strip_prefix(name) else {
        return Ok(Assignment { column, to: Term::Cell(parse_cell(column, text)?) });
    };
    match parse_arithmetic(arithmetic) {
        Some(to) if !is_insert => Ok(Assignment { column, to }),
        _ => Err(StatementError::Value { column, found: truncate(text) }),
    }
}

/// Parses `+1`, `-1` or `*2`.
fn parse_arithmetic(text: &str) -> Option<Term> {
    let (symbol, number) = text.split_at_checked(1)?;
    if number.starts_with('-') {
        return None;
    }
    let number = parse_number(number)?;
    match symbol {
        "+" => Some(Term::Plus(number)),
        "-" => Some(Term::Plus(-number)),
        "*" => Some(Term::Times(number)),
        _ => None,
    }
}

fn syntax_error(expected: &'static str, found: &str) -> StatementError {
    StatementError::Shape { expected, found: truncate(found) }
}

/// Truncates a token for use in an error message.
pub(super) fn truncate(text: &str) -> String {
    const CHARS_MAX: usize = 30;
    match text.chars().count() {
        n if n > CHARS_MAX => text.chars().take(CHARS_MAX).chain(['…']).collect(),
        _ => text.into(),
    }
}

impl Statement {
    /// Formats the statement for the log, substituting `pinned` values for function calls and the id.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub(super) fn format_with(&self, pinned: &PinnedValues) -> String {
        let mut text = match (self, pinned.id) {
            (Statement::Insert(author, _), Some(id)) => format!("insert id={id} author={author}"),
            (Statement::Insert(author, _), None) => format!("insert author={author}"),
            (Statement::Update(..), _) => "update".to_owned(),
            (Statement::Delete(_), _) => "delete".to_owned(),
        };

        for set in self.sets() {
            let value = match (set.to, pinned.now, pinned.random) {
                (Term::Now, Some(now), _) => now.to_string(),
                (Term::Random, _, Some(random)) => random.to_string(),
                (to, ..) => to.format(set.column),
            };
            text.push_str(&format!(" {}={value}", set.column.name()));
        }

        if let Statement::Update(_, Some(condition)) | Statement::Delete(Some(condition)) = self {
            text.push_str(&format!(" where {condition}"));
        }
        text
    }

    /// Returns whether the statement contains this function call.
    pub(super) fn calls(&self, call: Term) -> bool {
        self.sets().iter().any(|set| set.to == call)
    }

    /// Returns the assignments, excluding an insert's author.
    pub fn sets(&self) -> &[Assignment] {
        match self {
            Statement::Insert(_, sets) | Statement::Update(sets, _) => sets,
            Statement::Delete(_) => &[],
        }
    }
}

impl Term {
    fn format(self, column: Column) -> String {
        let column = column.name();
        match self {
            Term::Cell(cell) => cell.to_string(),
            Term::Plus(number) if number < 0 => format!("{column}{number}"),
            Term::Plus(number) => format!("{column}+{number}"),
            Term::Times(number) => format!("{column}*{number}"),
            Term::Now => "NOW()".into(),
            Term::Random => "RANDOM()".into(),
            Term::Count => "COUNT()".into(),
        }
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with(&PinnedValues::default()))
    }
}

/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.column.name(), self.operator.symbol(), self.cell)
    }
}

impl fmt::Display for StatementError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StatementError::Verb(found) => write!(
                f,
                "expected a statement such as `insert author=ana`, `T1: update likes=likes+1 where likes<10`, \
                 `delete where likes>5` or `commit T1`, not `{found}`"
            ),
            StatementError::Shape { expected, found } if found.is_empty() => write!(f, "expected {expected}"),
            StatementError::Shape { expected, found } => write!(f, "expected {expected}, not `{found}`"),
            StatementError::Column(found) => write!(f, "expected id, author, likes or at, not `{found}`"),
            StatementError::Value { column: Column::Author, found } => {
                write!(f, "expected 1 to 8 small letters, digits or hyphens for author, such as `ana`, not `{found}`")
            }
            StatementError::Value { column: Column::Id, found } => {
                write!(f, "expected a number for id, such as `1`, not `{found}`")
            }
            StatementError::Value { column, found } => {
                let name = column.name();
                write!(
                    f,
                    "expected a number up to {NUMBER_MAX} for {name}, `NOW()`, `RANDOM()` or `COUNT()`, or in an update \
                     `{name}+1`, `{name}-1` or `{name}*2`, not `{found}`"
                )
            }
            StatementError::Twice(column) => write!(f, "`{}` stands twice: leave one out", column.name()),
            StatementError::NoAuthor => f.write_str("an insert needs an author, such as `insert author=ana`"),
            StatementError::Transaction(found) => write!(f, "expected a transaction from `T1` to `T9`, not `{found}`"),
            StatementError::NotBegun(number) => {
                write!(f, "T{number} has nothing to end here: begin it with a line such as `T{number}: delete`")
            }
            StatementError::TooMany => write!(f, "there are more than {} lines", super::LINES_MAX),
        }
    }
}

impl std::error::Error for StatementError {}
