//! Imports multiple-choice tables that have one column per option and an answer key column.
//!
//! ```text
//! Question            Option A      Option B      Option C       Correct
//! What is a quorum?   One server    A majority    All servers    B
//! ```
//!
//! The key is the correct option's letter, number or text. A number can be ambiguous: `2` is either the second option
//! or the option that says 2. The file's other rows decide, and if they do not, the row is reported as an error.

use super::column_names::OPTION;
use crate::platform::query::shortened;
use crate::study::decks::card_draft::Field;
use crate::study::decks::{Fault, Place};

/// How a file's answer keys identify the correct option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Naming {
    /// By letter or number.
    Places,
    /// By the option's text.
    Words,
    /// Mixed or unknown, so each row must be unambiguous by itself.
    Either,
    /// The key is the correct answer itself, and all options are distractors.
    Apart,
}

/// The indices of the options that a key could refer to.
#[derive(Debug, Default, PartialEq)]
struct Right {
    by_place: Vec<usize>,
    by_words: Option<usize>,
}

impl Naming {
    /// Infers the style from all rows.
    pub fn of<'a>(rows: impl Iterator<Item = &'a Vec<Field>>) -> Naming {
        let (mut n_by_place, mut n_by_words, mut n_both) = (0, 0, 0);
        for row in rows {
            let options = options(row);
            if let Some(key) = key(row).filter(|_| !options.is_empty()) {
                match Right::of(&key.text, &options) {
                    Right { by_place, by_words: None } if !by_place.is_empty() => n_by_place += 1,
                    Right { by_place, by_words: Some(_) } if by_place.is_empty() => n_by_words += 1,
                    Right { by_words: Some(_), .. } => n_both += 1,
                    Right { .. } => {}
                }
            }
        }
        match (n_by_place, n_by_words, n_both) {
            (0, 0, 0) => Naming::Apart,
            (1.., 0, _) => Naming::Places,
            (0, 1.., _) => Naming::Words,
            _ => Naming::Either,
        }
    }

    /// Converts a row's options and key into an answer and distractors. Rows without options are unchanged.
    ///
    /// # Errors
    /// Fails if the key is missing or ambiguous, or matches several options or none.
    pub fn settle(self, row: Vec<Field>) -> Result<Vec<Field>, Fault> {
        let options: Vec<Field> = options(&row).into_iter().cloned().collect();
        let Some(first) = options.first() else { return Ok(row) };
        let key = key(&row).cloned().ok_or_else(|| fault(first.place, NO_KEY))?;
        let right = match self {
            Naming::Apart => None,
            _ => Some(self.right(&key, &options)?),
        };
        let mut fields: Vec<Field> =
            row.into_iter().filter(|field| ![OPTION, "answer"].contains(&field.name)).collect();
        let n_wrong = fields.iter().filter(|field| field.name == "wrong #").map(|field| field.n).max();
        let answer = right.map_or_else(|| key.clone(), |at| options[at].clone());
        fields.push(Field { name: "answer", n: 0, ..answer });
        let wrong = options.into_iter().enumerate().filter(|(at, _)| right != Some(*at));
        fields.extend(wrong.zip(n_wrong.unwrap_or_default() + 1..).map(|((_, field), n)| Field {
            name: "wrong #",
            n,
            ..field
        }));
        Ok(fields)
    }

    fn right(self, key: &Field, options: &[Field]) -> Result<usize, Fault> {
        let Right { by_place, by_words } = Right::of(&key.text, &options.iter().collect::<Vec<_>>());
        let (quoted, n) = (shortened(&key.text), options.len());
        match (self, &by_place[..], by_words) {
            (Naming::Words, _, Some(at)) | (_, [], Some(at)) => Ok(at),
            (Naming::Either, &[place], Some(at)) if place != at => {
                let message =
                    format!("`{quoted}` can be the place of the right answer or what it says; write its letter");
                Err(fault(key.place, &message))
            }
            (_, &[at], _) => Ok(at),
            (_, [_, _, ..], _) => Err(fault(key.place, "it has several right answers; ask about one of them")),
            (_, [], None) => {
                let message =
                    format!("`{quoted}` is none of its {n} answers; write the letter of the right one, such as `B`");
                Err(fault(key.place, &message))
            }
        }
    }
}

const NO_KEY: &str = "nothing says which answer is right; write its letter, such as `B`, into a column `correct`";

fn fault(place: Place, message: &str) -> Fault {
    Fault { place, what: message.to_owned() }
}

fn options(row: &[Field]) -> Vec<&Field> {
    row.iter().filter(|field| field.name == OPTION && !field.text.trim().is_empty()).collect()
}

fn key(row: &[Field]) -> Option<&Field> {
    row.iter().find(|field| field.name == "answer" && !field.text.trim().is_empty())
}

impl Right {
    fn of(key: &str, options: &[&Field]) -> Right {
        let tidy = |text: &str| text.trim().to_lowercase();
        let by_words = options.iter().position(|option| tidy(&option.text) == tidy(key));
        // `B`, `2`, `Option B`, `1, 3`
        let place = |part: &str| {
            let last = part.trim().trim_end_matches(['.', ')']).rsplit(' ').next()?.to_ascii_lowercase();
            let n = match last.as_bytes() {
                [letter @ b'a'..=b'h'] => usize::from(letter - b'a') + 1,
                _ => last.parse().ok()?,
            };
            options.iter().position(|option| option.n == n)
        };
        let parts = key.split([',', ';', '&']).map(place).collect::<Option<Vec<usize>>>();
        let is_named = key.split(' ').count() <= 2 || key.contains([',', ';', '&']);
        Right { by_place: parts.filter(|_| is_named).unwrap_or_default(), by_words }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts how rows of the form `key|option|option…` are resolved.
    fn check(rows: &[&str], expect: &str) {
        let field = |name, n, text: &str| Field { name, n, text: text.to_owned(), place: Place::default() };
        let row = |row: &&str| {
            let mut cells = row.split('|');
            let key = field("answer", 0, cells.next().unwrap_or_default());
            std::iter::once(key).chain(cells.zip(1..).map(|(text, n)| field(OPTION, n, text))).collect::<Vec<_>>()
        };
        let rows: Vec<Vec<Field>> = rows.iter().map(row).collect();
        let naming = Naming::of(rows.iter());
        let settled = rows.into_iter().map(|row| match naming.settle(row) {
            Err(fault) => fault.what,
            Ok(fields) => fields.into_iter().map(|field| field.text).collect::<Vec<_>>().join(", not "),
        });
        assert_eq!(settled.collect::<Vec<_>>().join("; "), expect);
    }

    #[test]
    fn the_right_answer_is_named_by_letter_number_or_words() {
        check(&["B|one|most|all", "c)|x|y|z"], "most, not one, not all; z, not x, not y");
        check(&["2|one|most|", "Option A|x|y"], "most, not one; x, not y");
        check(&["Most|one|most", "A|a|b"], "most, not one; a, not b");
        check(&["Paris|Rome|Bonn", "Lima|Quito|Bogota"], "Paris, not Rome, not Bonn; Lima, not Quito, not Bogota");
    }

    #[test]
    fn a_number_is_what_the_other_rows_say() {
        check(&["2|1|2|3", "1|one|most"], "2, not 1, not 3; one, not most");
        check(&["2|2|4|8", "1|one|most"], "4, not 2, not 8; one, not most");
        check(&["2|2|4|8", "16|1|16"], "2, not 4, not 8; 16, not 1");
        check(&["2|2|4|8"], "`2` can be the place of the right answer or what it says; write its letter");
    }

    #[test]
    fn what_names_no_single_answer_is_explained() {
        check(&["A|x|y", "1,2|x|y"], "x, not y; it has several right answers; ask about one of them");
        check(
            &["A|x|y", "E|x|y"],
            "x, not y; `E` is none of its 2 answers; write the letter of the right one, such as `B`",
        );
        check(&["|x|y"], NO_KEY);
    }
}
