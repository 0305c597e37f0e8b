//! Detects a table's decimal separator: `1.500` means 1500 in a file that also contains `99,95`.
//!
//! Unambiguous numbers decide how the ambiguous ones are read. If there are none, and the file's format does not
//! suggest a convention, the ambiguous number is reported as an error rather than guessed.

use super::Fault;
use super::card_draft::Field;
use crate::platform::query::shortened;

/// The decimal separator used in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decimals {
    Point,
    Comma,
    /// No evidence, but comma-separated files normally use a point.
    Usual,
    Open,
}

/// Fields that hold numbers if the card has a unit.
const NUMBERS: [&str; 2] = ["answer", "tolerance"];

impl Decimals {
    /// Infers the separator from the numbers in `rows`.
    pub fn of<'a>(rows: impl Iterator<Item = &'a Vec<Field>>, separator: char) -> Decimals {
        let (mut has_point, mut has_comma) = (false, false);
        for field in rows.filter(|row| has_unit(row)).flatten().filter(|field| NUMBERS.contains(&field.name)) {
            for figure in field.text.split(is_no_figure) {
                has_point |= decimal(figure) == Some('.');
                has_comma |= decimal(figure) == Some(',');
            }
        }
        match (has_point, has_comma) {
            (true, false) => Decimals::Point,
            // A workbook's numeric cells always use points, whatever the author typed in text cells.
            (false, true) if separator != ',' => Decimals::Comma,
            (false, false) if separator == ',' => Decimals::Usual,
            _ => Decimals::Open,
        }
    }

    /// Rewrites a card's ambiguous numbers with a decimal point and no thousands separator.
    ///
    /// # Errors
    /// Fails if a number is ambiguous and the file's convention is unknown.
    pub fn settle(self, mut row: Vec<Field>) -> Result<Vec<Field>, Fault> {
        if self == Decimals::Usual || !has_unit(&row) {
            return Ok(row);
        }
        for field in row.iter_mut().filter(|field| NUMBERS.contains(&field.name)) {
            let open = field.text.split(is_no_figure).find(|figure| is_open(figure)).map(str::to_owned);
            let Some(figure) = open else { continue };
            let (whole, thousandths) = figure.split_once(['.', ',']).unwrap_or((&figure, ""));
            let begins_decimals = match self {
                Decimals::Point => figure.contains('.'),
                Decimals::Comma => figure.contains(','),
                Decimals::Usual | Decimals::Open => {
                    let (quoted, part) = (shortened(&figure), thousandths.trim_end_matches('0'));
                    let part = if part.is_empty() { "0" } else { part };
                    let message =
                        format!("`{quoted}` can be {whole}.{part} or {whole}{thousandths}; write the one you mean");
                    return Err(Fault { place: field.place, what: message });
                }
            };
            let plain = format!("{whole}{}{thousandths}", if begins_decimals { "." } else { "" });
            field.text = field.text.replacen(&figure, &plain, 1);
        }
        Ok(row)
    }
}

fn has_unit(row: &[Field]) -> bool {
    row.iter().any(|field| field.name == "unit" && !field.text.trim().is_empty())
}

fn is_no_figure(letter: char) -> bool {
    !letter.is_ascii_digit() && letter != '.' && letter != ','
}

/// Returns whether a number has a single separator followed by three digits, which could be thousands or decimals.
fn is_open(figure: &str) -> bool {
    figure.split_once(['.', ',']).is_some_and(|(whole, rest)| {
        let is_whole = (1..=3).contains(&whole.len()) && !whole.starts_with('0');
        is_whole && rest.len() == 3 && rest.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Returns a number's decimal separator, if it is unambiguous.
fn decimal(figure: &str) -> Option<char> {
    let figure = figure.trim_end_matches(['.', ',']);
    let last = figure.rfind(['.', ','])?;
    let (whole, sign) = (&figure[..last], if figure[last..].starts_with('.') { '.' } else { ',' });
    let other = if sign == '.' { ',' } else { '.' };
    match () {
        () if is_open(figure) => None,
        // A repeated mark separates thousands: 1.234.567
        () if whole.contains(sign) => Some(other),
        () => Some(sign),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::Place;

    /// Asserts how a file's space-separated `answers` are resolved.
    fn check(separator: char, answers: &str, expect: &str) {
        let field = |name, text: &str| Field { name, n: 0, text: text.to_owned(), place: Place::default() };
        let row = |answer: &str| vec![field("answer", answer), field("unit", "count")];
        let rows: Vec<Vec<Field>> = answers.split(' ').map(row).collect();
        let decimals = Decimals::of(rows.iter(), separator);
        let settled = rows.into_iter().map(|row| match decimals.settle(row) {
            Ok(row) => row[0].text.clone(),
            Err(fault) => fault.what,
        });
        assert_eq!(settled.collect::<Vec<_>>().join(" "), expect, "{answers}");
    }

    #[test]
    fn numbers_of_one_reading_tell_it_for_those_of_two() {
        check(';', "1.500 99,95", "1500 99,95");
        check(';', "1.500 2,250 1.234.567", "1500 2.250 1.234.567");
        check(';', "1,500 99.95", "1500 99.95");
        check('\t', "1.500 0.25", "1.500 0.25");
        check(',', "1,500 99.95", "1500 99.95");
    }

    #[test]
    fn where_none_tells_it_the_author_is_asked() {
        check(';', "1.500", "`1.500` can be 1.5 or 1500; write the one you mean");
        check(';', "1,000 7", "`1,000` can be 1.0 or 1000; write the one you mean 7");
        check(';', "1.500 99,95 99.95", "`1.500` can be 1.5 or 1500; write the one you mean 99,95 99.95");
        check(',', "1.500 7", "1.500 7");
    }
}
