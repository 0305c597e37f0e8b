//! Imports multiple-choice tables that have one column per option and an answer key column.
//!
//! ```text
//! Question            Option A      Option B      Option C       Correct
//! What is a quorum?   One server    A majority    All servers    B
//! ```
//!
//! The key is the correct option's letter, number or text. A number can be ambiguous: `2` is either the second option
//! or the option that says 2. The file's other rows decide, and if they do not, the row is reported as an error.

use faultline_platform::query::truncate;

use super::column_names::OPTION;
use crate::decks::answer_position::{self, ANSWER_POSITION};
use crate::decks::card_draft::Field;
use crate::decks::{ImportError, Position};

/// How a file's answer keys identify the correct option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyStyle {
    /// By letter or number.
    Position,
    /// By the option's text.
    Text,
    /// Mixed or unknown, so each row must be unambiguous by itself.
    Mixed,
    /// The key is the correct answer itself, and all options are distractors.
    Separate,
}

/// The indices of the options that a key could refer to.
#[derive(Debug, Default, PartialEq)]
struct KeyMatch {
    by_position: Vec<usize>,
    by_text: Option<usize>,
}

impl KeyStyle {
    /// Infers the style from all rows.
    pub fn detect<'a>(rows: impl Iterator<Item = &'a Vec<Field>>) -> KeyStyle {
        let mut n_by_position = 0;
        let mut n_by_text = 0;
        let mut n_both = 0;
        for row in rows {
            let Some(key) = key(row) else { continue };
            let options = options(row);
            if options.is_empty() {
                continue;
            }

            let found = KeyMatch::new(&key.text, &options);
            match (found.by_position.first(), found.by_text) {
                (Some(_), None) => n_by_position += 1,
                (None, Some(_)) => n_by_text += 1,
                (Some(_), Some(_)) => n_both += 1,
                (None, None) => {}
            }
        }

        match (n_by_position, n_by_text, n_both) {
            (0, 0, 0) => KeyStyle::Separate,
            (1.., 0, _) => KeyStyle::Position,
            (0, 1.., _) => KeyStyle::Text,
            _ => KeyStyle::Mixed,
        }
    }

    /// Converts a row's options and key into an answer and distractors. Rows without options are unchanged.
    ///
    /// # Errors
    /// Fails if the key is missing or ambiguous, or matches several options or none.
    pub fn resolve(self, row: Vec<Field>) -> Result<Vec<Field>, ImportError> {
        let options: Vec<Field> = options(&row).into_iter().cloned().collect();
        let Some(first) = options.first() else { return Ok(row) };
        let key = key(&row).cloned().ok_or_else(|| error_at(first.position, NO_KEY))?;
        let correct = match self {
            KeyStyle::Separate => None,
            _ => Some(self.correct_option(&key, &options)?),
        };

        let mut fields: Vec<Field> =
            row.into_iter().filter(|field| ![OPTION, "answer"].contains(&field.name)).collect();
        let answer = correct.map_or_else(|| key.clone(), |at| options[at].clone());
        fields.push(Field { name: "answer", n: 0, ..answer });

        let texts: Vec<&String> = options.iter().map(|option| &option.text).collect();
        if let Some(text) = answer_position::from_options(&texts, correct) {
            fields.push(Field { name: ANSWER_POSITION, text, ..key });
        }

        let last_wrong = fields.iter().filter(|field| field.name == "wrong #").map(|field| field.n).max();
        let wrong = options.into_iter().enumerate().filter(|(at, _)| correct != Some(*at));
        for ((_, option), n) in wrong.zip(last_wrong.unwrap_or_default() + 1..) {
            fields.push(Field { name: "wrong #", n, ..option });
        }
        Ok(fields)
    }

    fn correct_option(self, key: &Field, options: &[Field]) -> Result<usize, ImportError> {
        let KeyMatch { by_position, by_text } = KeyMatch::new(&key.text, &options.iter().collect::<Vec<_>>());
        let quoted = truncate(&key.text);
        let n = options.len();
        match (self, &by_position[..], by_text) {
            (KeyStyle::Text, _, Some(at)) | (_, [], Some(at)) => Ok(at),
            (KeyStyle::Mixed, &[position], Some(at)) if position != at => {
                let message =
                    format!("`{quoted}` can be the place of the right answer or what it says; write its letter");
                Err(error_at(key.position, &message))
            }
            (_, &[at], _) => Ok(at),
            (_, [_, _, ..], _) => Err(error_at(key.position, "it has several right answers; ask about one of them")),
            (_, [], None) => {
                let message =
                    format!("`{quoted}` is none of its {n} answers; write the letter of the right one, such as `B`");
                Err(error_at(key.position, &message))
            }
        }
    }
}

const NO_KEY: &str = "nothing says which answer is right; write its letter, such as `B`, into a column `correct`";

fn error_at(position: Position, message: &str) -> ImportError {
    ImportError { position, message: message.to_owned() }
}

fn options(row: &[Field]) -> Vec<&Field> {
    row.iter().filter(|field| field.name == OPTION && !field.text.trim().is_empty()).collect()
}

fn key(row: &[Field]) -> Option<&Field> {
    row.iter().find(|field| field.name == "answer" && !field.text.trim().is_empty())
}

impl KeyMatch {
    fn new(key: &str, options: &[&Field]) -> KeyMatch {
        let normalise = |text: &str| text.trim().to_lowercase();
        let by_text = options.iter().position(|option| normalise(&option.text) == normalise(key));
        KeyMatch { by_position: named_positions(key, options).unwrap_or_default(), by_text }
    }
}

/// Returns the indices of the options that a key such as `B`, `2`, `Option B` or `1, 3` names.
fn named_positions(key: &str, options: &[&Field]) -> Option<Vec<usize>> {
    const LIST_SEPARATORS: [char; 3] = [',', ';', '&'];

    let may_be_position = key.split(' ').count() <= 2 || key.contains(LIST_SEPARATORS);
    if !may_be_position {
        return None;
    }
    key.split(LIST_SEPARATORS).map(|part| named_position(part, options)).collect()
}

fn named_position(name: &str, options: &[&Field]) -> Option<usize> {
    let last_word = name.trim().trim_end_matches(['.', ')']).rsplit(' ').next()?.to_ascii_lowercase();
    let n = match last_word.as_bytes() {
        [letter @ b'a'..=b'h'] => usize::from(letter - b'a') + 1,
        _ => last_word.parse().ok()?,
    };
    options.iter().position(|option| option.n == n)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts how rows of the form `key|option|option…` are resolved.
    fn check(rows: &[&str], expect: &str) {
        let field = |name, n, text: &str| Field { name, n, text: text.to_owned(), position: Position::default() };
        let row = |row: &&str| {
            let mut cells = row.split('|');
            let key = field("answer", 0, cells.next().unwrap_or_default());
            std::iter::once(key).chain(cells.zip(1..).map(|(text, n)| field(OPTION, n, text))).collect::<Vec<_>>()
        };
        let rows: Vec<Vec<Field>> = rows.iter().map(row).collect();
        let style = KeyStyle::detect(rows.iter());
        let resolved = rows.into_iter().map(|row| match style.resolve(row) {
            Err(error) => error.message,
            Ok(fields) => fields.into_iter().map(|field| field.text).collect::<Vec<_>>().join(", not "),
        });
        assert_eq!(resolved.collect::<Vec<_>>().join("; "), expect);
    }

    #[test]
    fn the_key_is_a_letter_a_number_or_the_text() {
        check(&["B|one|most|all", "c)|x|y|z"], "most, not one, not all; z, not x, not y");
        check(&["2|one|most|", "Option A|x|y"], "most, not one; x, not y");
        check(&["Most|one|most", "A|a|b"], "most, not one; a, not b");
        check(&["Paris|Rome|Bonn", "Lima|Quito|Bogota"], "Paris, not Rome, not Bonn; Lima, not Quito, not Bogota");
    }

    #[test]
    fn other_rows_disambiguate_a_numeric_key() {
        check(&["2|1|2|3", "1|one|most"], "2, not 1, not 3; one, not most");
        check(&["2|2|4|8", "1|one|most"], "4, not 2, not 8; one, not most");
        check(&["2|2|4|8", "16|1|16"], "2, not 4, not 8; 16, not 1");
        check(&["2|2|4|8"], "`2` can be the place of the right answer or what it says; write its letter");
    }

    #[test]
    fn keys_that_match_no_single_option_are_errors() {
        check(&["A|x|y", "1,2|x|y"], "x, not y; it has several right answers; ask about one of them");
        check(
            &["A|x|y", "E|x|y"],
            "x, not y; `E` is none of its 2 answers; write the letter of the right one, such as `B`",
        );
        check(&["|x|y"], NO_KEY);
    }
}
