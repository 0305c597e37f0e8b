//! What a point and a comma mean in the numbers of a table: `1.500` is 1500 where shares are written `99,95`.
//!
//! Numbers that can be read in one way only tell it for those that can be read in two. Where none does, and the file
//! comes from a program that writes commas as often as points, the author is asked instead of guessing.

use super::Fault;
use super::card_draft::Field;
use crate::platform::query::shortened;

/// What begins the decimals in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decimals {
    Point,
    Comma,
    /// Nothing says it, but between commas people write points.
    Usual,
    /// It can be either.
    Open,
}

/// The fields of a card that are numbers, if it has a unit.
const NUMBERS: [&str; 2] = ["answer", "tolerance"];

impl Decimals {
    /// What the numbers of these rows say.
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
            // A workbook writes its own numbers with points, whatever its author typed in texts.
            (false, true) if separator != ',' => Decimals::Comma,
            (false, false) if separator == ',' => Decimals::Usual,
            _ => Decimals::Open,
        }
    }

    /// The fields of a card, with those numbers written plainly that could be read in two ways.
    ///
    /// # Errors
    /// Nothing tells how one is meant.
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

/// Whether a figure can have thousands or decimals: one sign, and three digits behind it.
fn is_open(figure: &str) -> bool {
    figure.split_once(['.', ',']).is_some_and(|(whole, rest)| {
        let is_whole = (1..=3).contains(&whole.len()) && !whole.starts_with('0');
        is_whole && rest.len() == 3 && rest.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// What begins the decimals of a figure, if it can be read in one way only.
fn decimal(figure: &str) -> Option<char> {
    let figure = figure.trim_end_matches(['.', ',']);
    let last = figure.rfind(['.', ','])?;
    let (whole, sign) = (&figure[..last], if figure[last..].starts_with('.') { '.' } else { ',' });
    let other = if sign == '.' { ',' } else { '.' };
    match () {
        () if is_open(figure) => None,
        // Between thousands: 1.234.567
        () if whole.contains(sign) => Some(other),
        () => Some(sign),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::Place;

    /// The answers of a file, as they are understood.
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
