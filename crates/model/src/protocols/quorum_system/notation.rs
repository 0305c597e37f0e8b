//! The notation for quorums as sets, which has the operators of a block diagram.
//!
//! ```text
//! A > B    AB    A and B    {A, B}    both
//! A | B    A, B  A or B               either; binds less tightly
//! 2 of (A | B | CD)    at least two of the three
//! a*b + c*d            as in Quoracle. Without a `*`, a `+` is rejected, because it may mean "and"
//! {1, 2}, {2, 3}       in braces, 1 is A, 2 is B, and so on
//! row 3x4              a whole row of a grid of 3 rows and 4 columns, which is lettered row by row
//! column 3x4           a whole column
//! grid 3x4             a whole row and a whole column
//! cover 3x4            one replica of every column
//! ```
//!
//! A comma is rejected where it seems to list the members of a set: `(A, B), (B, C)`, `A, B | B, C` or `A, B and C`.

use std::fmt;
use std::str::FromStr;

use super::grid::Shape;
use super::{Quorum, members};

/// Maximum number of replicas that the notation can name: A to P.
pub const NAMED_MAX: u8 = 16;

const SHAPES: [(&str, Shape); 4] =
    [("grid", Shape::RowAndColumn), ("row", Shape::Row), ("column", Shape::Column), ("cover", Shape::Cover)];

/// Maximum length of the notation, which also bounds its depth and the time to evaluate it.
pub const NOTATION_CHARS_MAX: usize = 400;

/// Error returned when the notation of a quorum is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotationError {
    /// The index of the character.
    at: usize,
    expected: String,
    found: Option<char>,
}

impl fmt::Display for NotationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.found {
            Some(found) => write!(f, "at character {}, expected {}, not `{found}`", self.at + 1, self.expected),
            None => write!(f, "at the end, expected {}", self.expected),
        }
    }
}

impl std::error::Error for NotationError {}

/// Formats a set by the letters of its replicas: `ABD`.
pub fn letters(set: u32) -> String {
    members(set).map(|replica| char::from(b'A' + replica)).collect()
}

/// Parses sets of the replicas A to P, in either case: `A | B > C`, `AB, AC`, `2 of (A | B | C)` or `grid 4x4`.
impl FromStr for Quorum {
    type Err = NotationError;

    fn from_str(text: &str) -> Result<Quorum, NotationError> {
        let mut parser = Parser { chars: text.chars().collect(), at: 0 };
        if parser.chars.len() > NOTATION_CHARS_MAX {
            parser.at = NOTATION_CHARS_MAX;
            return Err(parser.error(format!("the end: the limit is {NOTATION_CHARS_MAX} characters")));
        }
        let alternatives = parser.alternatives(1)?;
        match parser.peek() {
            Some(_) => Err(parser.error("`>` (and) or `|` (or)")),
            None => Ok(Quorum::from_parts(1, alternatives)),
        }
    }
}

/// The operator between two alternatives.
#[derive(Clone, Copy, PartialEq)]
enum Separator {
    Comma,
    Sign,
    Word,
}

struct Parser {
    chars: Vec<char>,
    at: usize,
}

impl Parser {
    fn current(&self) -> Option<char> {
        self.chars.get(self.at).copied()
    }

    /// Skips spaces, and returns the next character.
    fn peek(&mut self) -> Option<char> {
        while self.current().is_some_and(char::is_whitespace) {
            self.at += 1;
        }
        self.current()
    }

    /// Consumes the next character if it is one of these.
    fn eat(&mut self, options: &str) -> bool {
        let is_next = self.peek().is_some_and(|next| options.contains(next));
        self.at += usize::from(is_next);
        is_next
    }

    /// Consumes a word, in either case, if it is next.
    fn eat_word(&mut self, word: &str) -> bool {
        self.peek();
        let next: String = self.chars[self.at..].iter().take_while(|c| c.is_alphabetic()).collect();
        let is_next = next.eq_ignore_ascii_case(word);
        self.at += if is_next { word.len() } else { 0 };
        is_next
    }

    fn error(&self, expected: impl Into<String>) -> NotationError {
        NotationError { at: self.at, expected: expected.into(), found: self.current() }
    }

    /// Parses alternatives, of which the caller needs `needed`.
    fn alternatives(&mut self, needed: u32) -> Result<Vec<Quorum>, NotationError> {
        let mut all = Vec::new();
        // The first comma after a lone replica, and whether another operator suggests that it lists a set.
        let mut listing_comma = None;
        let mut is_comma_ambiguous = false;
        let mut has_seen_or = false;

        loop {
            let start = self.at;
            all.push(self.conjunction()?);
            let text: String = self.chars[start..self.at].iter().collect();
            if needed == 1 {
                self.reject_tuple(start)?;
            }

            is_comma_ambiguous |= listing_comma.is_some() && text.to_ascii_lowercase().contains(" and ");
            match self.separator() {
                Some(Separator::Comma) if is_lone_replica(&text) => {
                    listing_comma.get_or_insert(self.at - 1);
                    is_comma_ambiguous |= has_seen_or;
                }
                Some(Separator::Comma) => {}
                Some(Separator::Sign) => is_comma_ambiguous = true,
                // `A, B or C` is plain English, but `A, B or B, C` lists two sets.
                Some(Separator::Word) => has_seen_or = true,
                None => break,
            }
        }

        match listing_comma {
            Some(at) if is_comma_ambiguous => Err(ambiguous_comma(at)),
            _ => Ok(all),
        }
    }

    /// Fails if the text since `start` is like `(A, B)`. An item of a list needs no parentheses, unless it is meant as a set.
    fn reject_tuple(&self, start: usize) -> Result<(), NotationError> {
        let text: String = self.chars[start..self.at].iter().collect();
        let inner = text.trim().strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
        let lists_replicas = inner.is_some_and(|inner| inner.split(',').all(is_lone_replica));
        match text.chars().position(|c| c == ',') {
            Some(comma) if lists_replicas => Err(ambiguous_comma(start + comma)),
            _ => Ok(()),
        }
    }

    fn separator(&mut self) -> Option<Separator> {
        if self.eat(",") {
            Some(Separator::Comma)
        } else if self.eat("|") || self.chars.contains(&'*') && self.eat("+") {
            Some(Separator::Sign)
        } else {
            self.eat_word("or").then_some(Separator::Word)
        }
    }

    fn conjunction(&mut self) -> Result<Quorum, NotationError> {
        let mut parts = vec![self.part()?];
        while self.eat(">*") || self.eat_word("and") {
            parts.push(self.part()?);
        }
        Ok(Quorum::from_parts(parts.len() as u32, parts))
    }

    fn part(&mut self) -> Result<Quorum, NotationError> {
        match self.peek() {
            Some('(') => Ok(Quorum::from_parts(1, self.bracket(1)?)),
            Some('{') => self.braces(),
            Some('0'..='9') => self.threshold(),
            _ => match SHAPES.iter().find(|(name, _)| self.eat_word(name)) {
                Some((_, shape)) => self.grid(*shape),
                None => self.word(),
            },
        }
    }

    fn bracket(&mut self, needed: u32) -> Result<Vec<Quorum>, NotationError> {
        if !self.eat("(") {
            return Err(self.error("`(`, as in `2 of (A | B | C)`"));
        }
        let alternatives = self.alternatives(needed)?;
        if self.eat(")") { Ok(alternatives) } else { Err(self.error("`>` (and), `|` (or) or `)`")) }
    }

    /// Parses a set as textbooks write it, `{A, B}`, or a set of such sets, any one of which is enough.
    fn braces(&mut self) -> Result<Quorum, NotationError> {
        self.eat("{");
        let is_family = self.peek() == Some('{');
        let mut parts = Vec::new();
        while parts.is_empty() || self.eat(",") {
            let start = self.at;
            parts.push(self.member()?);
            self.reject_tuple(start)?;
        }
        let needed = if is_family { 1 } else { parts.len() as u32 };
        if self.eat("}") { Ok(Quorum::from_parts(needed, parts)) } else { Err(self.error("`,` or `}`")) }
    }

    /// Parses an item between braces, where a number without `of` is a replica.
    fn member(&mut self) -> Result<Quorum, NotationError> {
        self.peek();
        let start = self.at;
        let number = self.number();
        if self.at == start || matches!(self.peek(), Some('o' | 'O')) {
            self.at = start;
            return self.part();
        }
        if number == 0 || number > NAMED_MAX.into() {
            self.at = start;
            return Err(self.error("a replica from 1 to 16, or from A to P"));
        }
        Ok(Quorum::from_count(1, 1 << (number - 1)))
    }

    /// Consumes any digits, and returns their value, or 0 if there are none.
    fn number(&mut self) -> u32 {
        let mut number = 0_u32;
        while let Some(digit) = self.current().and_then(|next| next.to_digit(10)) {
            number = number.saturating_mul(10).saturating_add(digit);
            self.at += 1;
        }
        number
    }

    /// Parses the size of a grid: its rows, `x` and its columns.
    fn grid(&mut self, shape: Shape) -> Result<Quorum, NotationError> {
        self.peek();
        let start = self.at;
        let n_rows = self.number();
        let has_sign = self.eat("xX×*");
        self.peek();
        let n_columns = self.number();
        if !has_sign || !(1..=NAMED_MAX.into()).contains(&n_rows.saturating_mul(n_columns)) {
            self.at = start;
            return Err(self.error("rows and columns with at most 16 replicas, as in `4x4`"));
        }
        Ok(shape.quorum(n_rows as u8, n_columns as u8))
    }

    fn threshold(&mut self) -> Result<Quorum, NotationError> {
        let start = self.at;
        let needed = self.number();
        if !(self.eat("oO") && self.eat("fF")) {
            return Err(self.error("`of`, as in `2 of (A | B | C)`, or braces, as in `{1, 2}`"));
        }
        let parts = self.bracket(needed)?;
        if needed == 0 || needed as usize > parts.len() {
            self.at = start;
            return Err(self.error(format!("a number from 1 to {}", parts.len())));
        }
        Ok(Quorum::from_parts(needed, parts))
    }

    /// Parses adjacent letters, all of which are needed.
    fn word(&mut self) -> Result<Quorum, NotationError> {
        let start = self.at;
        if self.eat_word("one") {
            self.at = start;
            return Err(self.error("`1 of (A | B | C)` for any one replica, or `ENO` for those three"));
        }
        let mut set = 0_u32;
        while set == 0 || self.current().is_some_and(char::is_alphabetic) {
            let replica = match self.current().map(|letter| letter.to_ascii_uppercase()) {
                Some(letter @ 'A'..='P') => 1 << (letter as u8 - b'A'),
                _ => return Err(self.error("a replica from A to P")),
            };
            if set & replica != 0 {
                return Err(self.error("a replica that is not yet in this set"));
            }
            set |= replica;
            self.at += 1;
        }
        Ok(Quorum::from_count(set.count_ones(), set))
    }
}

fn is_lone_replica(text: &str) -> bool {
    text.trim().len() == 1
}

fn ambiguous_comma(at: usize) -> NotationError {
    NotationError { at, expected: "`AB` for both replicas or `A | B` for either".to_owned(), found: Some(',') }
}
