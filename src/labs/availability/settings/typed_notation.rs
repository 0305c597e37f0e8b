//! Rewrites a diagram as people type it in the strict notation of the model, and asks about whatever is ambiguous.

use faultline_model::block_diagram::outage_log::split_outages;
use faultline_model::decimal::Decimal;

use crate::platform::number::{self, NumberError, Numeral, Quantity};

/// Other names of a failure rate. They may also name a component, as in `lambda 99.95`.
const LAMBDA: [&str; 2] = ["lambda", "λ"];
/// One FIT (failure in time) is one failure in 10⁹ hours.
const FIT_POWER: i32 = -9;

/// Rewrites the numbers in typed notation as the parser expects them: `web 99,9` becomes `web 99.9%`, and `mtbf 1,000,000
/// hours` becomes `mtbf 1000000 h`. Anything else is left for the parser to report.
///
/// # Errors
/// Returns the question to ask about an ambiguous number.
pub fn normalise(text: &str) -> Result<String, String> {
    Ok(rewrite(text)?.into_iter().map(|(_, plain)| plain).collect())
}

/// A word or a single delimiter, with its context.
struct Word<'a> {
    text: &'a str,
    /// The word before it, as rewritten and in lower case.
    previous: &'a str,
    follows_amount: bool,
    /// All that follows it, in lower case and without leading spaces.
    next: &'a str,
}

/// Splits the text into words and single delimiters, and returns each as typed and as rewritten.
fn rewrite(text: &str) -> Result<Vec<(String, String)>, String> {
    let text = text.chars().map(number::to_ascii).collect::<String>().replace("->", " >").replace('→', ">");
    let lower = text.to_ascii_lowercase();
    let mut pieces = Vec::new();
    let mut previous = String::new();
    let mut follows_amount = false;
    let mut start = 0;

    while start < text.len() {
        // A list of outages is rewritten as a whole.
        if previous == "down"
            && let Some(length) = outage_list_length(&lower[start..])
        {
            let list = &text[start..start + length];
            pieces.push((list.to_owned(), rewrite_outages(list)?));
            start += length;
            previous.clear();
            continue;
        }

        let end = start + word_length(&text[start..], &previous);
        let word =
            Word { text: &text[start..end], previous: &previous, follows_amount, next: lower[end..].trim_start() };
        let rewritten = match word.rewritten() {
            Ok(rewritten) => rewritten,
            Err(NumberError::Invalid) => word.text.to_owned(),
            Err(NumberError::Ambiguous(question)) => return Err(question),
        };

        if rewritten != " " {
            // In `2 of 3 days`, the last word is a name.
            follows_amount = word.numeral().is_some() && !matches!(word.previous, "of" | "standby");
            previous = rewritten.to_ascii_lowercase();
        }
        pieces.push((text[start..end].to_owned(), rewritten));
        start = end;
    }
    Ok(pieces)
}

/// Returns the length in bytes of the outages that `text` starts with, if `in` or `within` follows them as in a log.
fn outage_list_length(text: &str) -> Option<usize> {
    let value = text.split(['>', '|', ')', '/']).next()?;
    if !value.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    value.find(" in ").or_else(|| value.find(" within "))
}

fn rewrite_outages(list: &str) -> Result<String, String> {
    let mut outages = split_outages(list);
    for outage in &mut outages {
        match number::normalise(outage, Quantity::Duration, "") {
            Ok(plain) => *outage = plain,
            Err(NumberError::Invalid) => {}
            Err(NumberError::Ambiguous(question)) => return Err(question),
        }
    }
    Ok(outages.join(", "))
}

fn takes_amount(keyword: &str) -> bool {
    matches!(keyword, "mtbf" | "mttf" | "mttr" | "down" | "rate") || LAMBDA.contains(&keyword)
}

/// Returns the length in bytes of the word or the delimiter that `text` starts with.
fn word_length(text: &str, previous: &str) -> usize {
    // Only a number after a keyword can have spaces in it. Elsewhere, `web 1 100` is a name and a value.
    let numeral = if takes_amount(previous) { Numeral::take(text) } else { None };
    let from = numeral.map_or(0, |(numeral, _)| numeral.text.len());
    text[from..].find([' ', '>', '|', '(', ')', '/', '=']).map_or(text.len(), |at| from + at).max(1)
}

fn ends_value(next: &str) -> bool {
    next.is_empty() || next.starts_with(['>', '|', ')']) || next.starts_with("mttr")
}

fn starts_with_fit(text: &str) -> bool {
    text.strip_prefix("fit").is_some_and(|next| ends_value(next.trim_start()))
}

/// Returns whether the text starts with a number and the unit of a rate.
fn starts_with_rate(text: &str) -> bool {
    let unit = Numeral::take(text.trim_start_matches(['=', ' '])).map_or("", |(_, unit)| unit);
    unit.starts_with('/') || unit.starts_with("per ") || starts_with_fit(unit)
}

impl Word<'_> {
    /// Returns the word's numeral, if it is nothing else.
    fn numeral(&self) -> Option<Numeral<'_>> {
        let (numeral, rest) = Numeral::take(self.text)?;
        matches!(rest, "" | "." | ",").then_some(numeral)
    }

    fn read(&self, quantity: Quantity) -> Result<String, NumberError> {
        number::normalise(self.text, quantity, "")
    }

    /// Returns the word in the strict notation. `Invalid` means that it stays as it is.
    fn rewritten(&self) -> Result<String, NumberError> {
        if let Some(numeral) = self.numeral() {
            return self.rewritten_numeral(numeral);
        }
        let is_number = self.text.starts_with(|c: char| c.is_ascii_digit());
        let plain = match self.text.to_ascii_lowercase().as_str() {
            word if is_number && word.ends_with('%') => return Ok(self.read(Quantity::Percent)? + "%"),
            _ if is_number => return self.read(Quantity::Duration),
            "=" if takes_amount(self.previous) => " ",
            word if LAMBDA.contains(&word) && starts_with_rate(self.next) => "rate",
            "percent" if self.follows_amount => "%",
            "per" if self.follows_amount => "/",
            "fit" if self.follows_amount && ends_value(self.next) => "/h",
            word if self.follows_amount => number::time_unit(word).ok_or(NumberError::Invalid)?,
            word if self.next.starts_with("nines") => {
                return number::count_of_nines(word).map(|n| n.to_string()).ok_or(NumberError::Invalid);
            }
            _ => return Err(NumberError::Invalid),
        };
        Ok(plain.to_owned())
    }

    fn rewritten_numeral(&self, numeral: Numeral) -> Result<String, NumberError> {
        let is_count = matches!(self.previous, "of" | "standby");
        if starts_with_fit(self.next) && !is_count {
            // Asks about `1.500`.
            self.read(Quantity::Duration)?;
            let hourly = numeral.value.shifted(FIT_POWER).to_decimal().ok_or(NumberError::Invalid)?;
            Ok(format!("{}{hourly}", if self.previous == "rate" { "" } else { "rate " }))
        } else if ends_value(self.next) && !matches!(self.previous, "mtbf" | "mttr") {
            match self.missing_unit(numeral) {
                Some(question) => Err(NumberError::Ambiguous(question)),
                None => Ok(self.read(Quantity::Availability)? + "%"),
            }
        } else if ["%", "percent", "nine"].iter().any(|unit| self.next.starts_with(unit)) {
            self.read(Quantity::Percent)
        } else {
            self.read(Quantity::Duration)
        }
    }

    /// Returns the question about a bare number that may be no availability. Without it, `a mttf 50` would be a
    /// component "a mttf" of 50 %.
    fn missing_unit(&self, numeral: Numeral) -> Option<String> {
        let Word { text, previous, .. } = *self;
        let percent = numeral.value.shifted(2).to_decimal()?;
        let doubt_below = Decimal::from(if LAMBDA.contains(&previous) { 50 } else { 10 });

        if previous == "mttf" {
            Some(format!("`mttf {text}` needs a unit, such as `mttf {text}h`"))
        } else if previous == "rate" {
            Some(format!("`rate {text}` needs a unit, such as `rate {text}/h`"))
        } else if percent == Decimal::from(100) {
            Some(format!("`{text}` could mean 1 % or 100 %; write `1%` or `100%`"))
        } else if percent > Decimal::ZERO && percent < doubt_below {
            Some(format!(
                "`{text}` needs a unit: write `rate {text}/h` for a failure rate, or `{percent}%` for an availability"
            ))
        } else {
            None
        }
    }
}

/// Converts a character position in `normalise(text)` to one in `text`.
pub fn typed_position(text: &str, position: usize) -> usize {
    let mut at = 0;
    let mut left = position;
    for (typed, plain) in rewrite(text).unwrap_or_default() {
        let n_typed = typed.chars().count();
        let n_plain = plain.chars().count();
        if left < n_plain {
            return at + left.min(n_typed);
        }
        at += n_typed;
        left -= n_plain;
    }
    at
}

#[cfg(test)]
mod tests {
    use faultline_model::block_diagram::Diagram;

    use super::*;

    #[test]
    fn a_bare_one_is_asked_about() {
        assert!(normalise("a 1 > b 0.9").unwrap_err().contains("1 % or 100 %"));
    }

    #[test]
    fn numbers_may_be_written_as_people_write_them() {
        for (typed, expected) in [
            ("web 99,9% > db2 99,95", "web 99.9% > db2 99.95%"),
            ("(web 1 99.9|web2 99) > 2 of 3 db 3,5 nines", "(web 1 99.9%|web2 99%) > 2 of 3 db 3.5 nines"),
            ("a 99 mttr 1,5h > b mtbf 100h mttr 4h | db2", "a 99% mttr 1.5h > b mtbf 100h mttr 4h | db2"),
            ("a 0.9995 > b 99,95 % > c three nines > d ９９．９", "a 99.95% > b 99.95 % > c 3 nines > d 99.9%"),
            ("lb 99.9% -> web 99 → db 0.9", "lb 99.9%  > web 99% > db 90%"),
            ("a mtbf 1200000 hours mttr 30 minutes", "a mtbf 1200000 h mttr 30 m"),
            ("a mtbf 1 000 000 h mttr 4 hours > b 1 100", "a mtbf 1000000 h mttr 4 h > b 1 100%"),
            ("a mtbf 1'000'000 hrs mttr 1h | b 99,5 percent", "a mtbf 1000000 h mttr 1h | b 99.5 %"),
            ("a down 1h, 2h and 5h within 200h", "a down 1h, 2h, 5h within 200h"),
            ("2 of 3 days mtbf 1,000,000 h mttr 1h", "2 of 3 days mtbf 1000000 h mttr 1h"),
        ] {
            assert_eq!(normalise(typed).as_deref(), Ok(expected));
        }
    }

    #[test]
    fn a_lifetime_without_a_unit_is_asked_about() {
        assert!(normalise("a mttf 50 mttr 1h > b 9%").is_err_and(|fix| fix.contains("`mttf 50h`")));
        assert!(normalise("(b 9% | a rate 0.002)").is_err_and(|fix| fix.contains("`rate 0.002/h`")));
        assert_eq!(normalise("error rate 99% > a mttf 50 h > b rate 2/h").err(), None);
    }

    #[test]
    fn an_ambiguous_duration_is_rejected() {
        assert!(normalise("a mtbf 1,000 h mttr 1h").is_err_and(|question| question.contains("1000 or 1.")));
    }

    #[test]
    fn an_error_is_located_in_the_typed_text() {
        let text = "a 99 > b 99 > & c";
        let error = normalise(text).expect("unambiguous").parse::<Diagram>().expect_err("a stray character");
        assert_eq!(Some(typed_position(text, error.at.start)), text.find('&'));
    }
}
