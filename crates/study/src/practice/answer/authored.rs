//! Marks a number in a story against its author's answer. Unlike a card's, that may be negative and have any unit.

use faultline_model::units::tick::Tick;
use faultline_platform::number::{Number, to_ascii};

use super::{
    AnswerError, PERCENT, Unit, Value, fold_case, number, numeral, parse, readings, separator_spellings,
    split_magnitude, unit_length, without_lead_in,
};

/// The part of an answer by which floating-point arithmetic may be off.
const FLOAT_ERROR: f64 = 1e-12;
/// The part of a fraction by which three significant digits may be off.
const FRACTION_ROUNDING: f64 = 0.005;
const NO_NUMBER: &str = "Type a number, such as 3 or 99.5.";

/// A number with the unit that follows it. `52 min 36 s` is 52.6 in the unit `min`.
#[derive(Debug, Clone, PartialEq)]
pub struct Amount {
    pub value: f64,
    /// As typed, or empty.
    pub unit: String,
    /// How far a number may lie from this one and still round to it. A whole number is taken to be exact.
    rounding: f64,
}

impl Amount {
    /// Parses a number, a fraction or a time in several units.
    ///
    /// # Errors
    /// Returns a sentence that says what to type.
    pub fn parse(text: &str) -> Result<Amount, String> {
        let text: String = text.trim().chars().map(to_ascii).collect();
        let (sign, text) = text.strip_prefix('-').map_or((1.0, text.as_str()), |rest| (-1.0, rest));
        match Amount::parse_unsigned(text) {
            Ok(amount) => Ok(Amount { value: sign * amount.value, ..amount }),
            Err(AnswerError::Message(doubt)) => Err(doubt + "."),
            Err(AnswerError::Invalid) => Err(NO_NUMBER.to_owned()),
        }
    }

    fn parse_unsigned(text: &str) -> Result<Amount, AnswerError> {
        let has_digit = |text: &str| text.contains(|c: char| c.is_ascii_digit());
        let (first, rest) = numeral(text)?;
        if !has_digit(rest) {
            let half_digit = Number { digits: 5, exponent: first.last_place - 1 };
            let rounding = if first.last_place < 0 { half_digit.to_f64() } else { 0.0 };
            let unit = rest.trim_start_matches(['.', ',', ' ']).to_owned();
            return Ok(Amount { value: first.value.to_f64(), unit, rounding });
        }
        let Some(denominator) = rest.strip_prefix('/') else {
            return Amount::from_time(text, first_word(rest)).ok_or(AnswerError::Invalid);
        };
        let (denominator, unit) = number(denominator.trim_start())?;
        if denominator.digits == 0 || has_digit(unit) {
            return Err(AnswerError::Invalid);
        }
        let value = first.value.to_f64() / denominator.to_f64();
        Ok(Amount { value, unit: unit.to_owned(), rounding: value * FRACTION_ROUNDING })
    }

    /// Parses a time in several units, of which `unit` is the first. It is taken to be rounded to the last.
    fn from_time(text: &str, unit: &str) -> Option<Amount> {
        let length = time_length(unit)?;
        let Ok(Value::Time(time)) = parse(text, Unit::Duration) else { return None };
        let last_unit = text.rsplit(|c: char| c.is_ascii_digit()).next()?.trim_start();
        let rounding = time_length(last_unit).map_or(0.0, |last| in_units(last, length) / 2.0);
        Some(Amount { value: in_units(time, length), unit: unit.to_owned(), rounding })
    }

    /// Returns the value in `unit`, if that is this amount's unit or both are times. No unit counts as the same.
    fn value_in(&self, unit: &str) -> Option<f64> {
        if self.unit.is_empty() || is_same_unit(&self.unit, unit) {
            return Some(self.value);
        }
        Some(self.value * in_units(time_length(&self.unit)?, time_length(unit)?))
    }
}

/// An author's answer with its tolerance.
#[derive(Debug, Clone, PartialEq)]
pub struct AnswerKey {
    answer: Amount,
    /// In the answer's unit.
    tolerance: f64,
}

impl AnswerKey {
    /// Parses an answer and its tolerance. Without a tolerance, any number that rounds to the answer is correct.
    ///
    /// # Errors
    /// Returns a sentence that tells the author what to type.
    pub fn parse(answer: &str, tolerance: &str) -> Result<AnswerKey, String> {
        let answer = Amount::parse(answer)?;
        let tolerance = match tolerance.trim().trim_start_matches('±') {
            "" => answer.rounding,
            text => {
                Amount::parse(text)?.value_in(&answer.unit).ok_or("Give the tolerance in the answer’s unit.")?.abs()
            }
        };
        Ok(AnswerKey { answer, tolerance })
    }

    /// Returns whether any plausible reading of a student's text is within the tolerance.
    fn mark(&self, typed: &str) -> Result<bool, String> {
        let input = without_lead_in(typed).map_err(|error| error + ".")?;
        let unit = &self.answer.unit;

        let literal = Amount::parse(&input);
        let spellings = separator_spellings(&input, is_percent(unit));
        let amounts = spellings.iter().flat_map(|spelling| Amount::parse(spelling)).chain(literal.clone());
        let mut values: Vec<f64> = amounts.flat_map(|amount| self.conversions(&amount)).collect();
        values.extend(self.clock_or_nines(&input));

        let limit = self.tolerance + self.answer.value.abs() * FLOAT_ERROR;
        if values.iter().any(|value| (value - self.answer.value).abs() <= limit) {
            return Ok(true);
        }
        if let Err(error) = literal
            && (values.is_empty() || input.contains(','))
        {
            return Err(error);
        }
        if !values.is_empty() {
            return Ok(false);
        }

        // It is a number, but its unit does not fit.
        Err(if unit.is_empty() { "Type the number alone.".to_owned() } else { format!("Give it in {unit}.") })
    }

    /// Returns what a student's amount may mean in the answer's unit.
    fn conversions(&self, given: &Amount) -> Vec<f64> {
        let unit = &self.answer.unit;
        let (power, counted) = split_magnitude(&given.unit);
        match given.value_in(unit) {
            Some(value) if given.unit.is_empty() && is_percent(unit) && value.abs() <= 1.0 => {
                vec![value, value * 100.0]
            }
            Some(value) => vec![value],
            None if is_percent(&given.unit) && self.is_probability() => vec![given.value / 100.0],
            None if power > 0 => {
                let value = given.value * Number { digits: 1, exponent: power }.to_f64();
                Amount { value, unit: counted.to_owned(), rounding: 0.0 }.value_in(unit).into_iter().collect()
            }
            None => Vec::new(),
        }
    }

    fn is_probability(&self) -> bool {
        self.answer.unit.is_empty() && self.answer.value.abs() <= 1.0
    }

    /// Returns what `52:36` or `three nines` may mean in the answer's unit.
    fn clock_or_nines(&self, input: &str) -> Vec<f64> {
        let kind = if input.contains(':') {
            Unit::Duration
        } else if input.contains("nine") {
            Unit::Percent
        } else {
            return Vec::new();
        };

        let Ok(readings) = readings(input, kind) else { return Vec::new() };
        readings.values.into_iter().filter_map(|value| self.in_answer_unit(value)).collect()
    }

    fn in_answer_unit(&self, value: Value) -> Option<f64> {
        match value {
            Value::Time(time) => Some(in_units(time, time_length(&self.answer.unit)?)),
            Value::Share(share) if is_percent(&self.answer.unit) => Some(share.up * 100.0),
            Value::Share(share) => self.is_probability().then_some(share.up),
            Value::Count(_) => None,
        }
    }
}

/// Returns the unit of an author's answer, or nothing.
pub fn unit(answer: &str) -> String {
    Amount::parse(answer).map(|amount| amount.unit).unwrap_or_default()
}

/// Returns whether `typed` is within `tolerance` of `answer`. The student may leave the unit out, and may give a time
/// in another unit, a percentage as a fraction, or a fraction as a percentage.
///
/// # Errors
/// Returns a sentence that says what to type, if `typed` is no number or its unit does not fit.
pub fn is_correct(typed: &str, answer: &str, tolerance: &str) -> Result<bool, String> {
    AnswerKey::parse(answer, tolerance)?.mark(typed)
}

fn first_word(text: &str) -> &str {
    text.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default()
}

/// Returns the length of a unit of time, such as `h` or `hours a year`.
fn time_length(unit: &str) -> Option<Tick> {
    // In `5 a day`, the word is no year.
    if unit.starts_with("a ") {
        return None;
    }
    unit_length(first_word(&fold_case(unit)))
}

fn in_units(time: Tick, unit: Tick) -> f64 {
    time.0 as f64 / unit.0 as f64
}

fn is_percent(unit: &str) -> bool {
    unit.starts_with('%') || PERCENT.contains(&fold_case(unit).as_str())
}

fn is_same_unit(one: &str, other: &str) -> bool {
    let singular = |unit: &str| {
        let unit = fold_case(unit).to_lowercase();
        // `ms` is not the plural of `m`.
        unit.strip_suffix('s').filter(|stem| stem.len() > 1).unwrap_or(&unit).to_owned()
    };
    is_percent(one) && is_percent(other) || singular(one) == singular(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_people_type_them() {
        for typed in ["98.01", "98,01", " 98.01 % ", "98.010%", "９８.０１", "98", "98.02."] {
            assert_eq!(is_correct(typed, "98.01 %", "0.01"), Ok(true), "{typed}");
        }
        assert_eq!(is_correct("97.99", "98.01 %", "0.01"), Ok(false));
        assert_eq!(is_correct("1 day", "1 days", ""), Ok(true));
        assert_eq!(is_correct("-3", "3", ""), Ok(false));
        assert_eq!(is_correct("1,000,000", "1000000", ""), Ok(true));
    }

    #[test]
    fn a_fraction_and_a_percentage_are_the_same_answer() {
        assert_eq!(is_correct("0.9899", "98.99 %", ""), Ok(true));
        assert_eq!(is_correct("98.99 %", "0.9899", ""), Ok(true));
        assert_eq!(is_correct("0.98", "98.99 %", "0.1"), Ok(false));
        assert_eq!(is_correct("0.5", "0.5 %", ""), Ok(true));
    }

    #[test]
    fn without_a_tolerance_a_more_exact_answer_is_correct() {
        assert_eq!(is_correct("98.9901", "98.99 %", ""), Ok(true));
        assert_eq!(is_correct("0.989901", "98,99 %", ""), Ok(true));
        assert_eq!(is_correct("99", "98.99 %", ""), Ok(false));
        assert_eq!(is_correct("3.2", "3", ""), Ok(false));
    }

    #[test]
    fn what_cannot_be_marked_says_what_to_type() {
        let error = |typed| is_correct(typed, "7 days", "").expect_err(typed);
        for typed in ["", "seven", "1/0", "."] {
            assert_eq!(error(typed), "Type a number, such as 3 or 99.5.");
        }
        assert_eq!(error("168 GB"), "Give it in days.");
        assert_eq!(error("1,500"), "“1,500” could mean 1500 or 1.5. Write one of those.");
    }

    #[test]
    fn a_story_takes_the_spellings_that_cards_take() {
        let table: [(&str, &[&str], &[&str]); 11] = [
            ("1e-4", &["0.0001", "10^-4", "0.01 %", "1/10000"], &["0.001"]),
            ("52 min 36 s", &["52.6", "52:36", "3156 s", "52m36s", "about 52.6 minutes per year"], &["52", "52:30"]),
            ("5 ms", &["5", "0.005 s", "5000 µs"], &["5 m", "5 s"]),
            ("7 days", &["168 h", "1 week"], &["7 h"]),
            ("1500 requests", &["1,500", "1'500 requests", "1.5k", "n = 1500"], &["1.5"]),
            ("99.9 %", &["three nines", "99.9 per cent", "999/1000", "99,900"], &["4 nines"]),
            ("99.0 %", &["99", "98.96"], &["99.06"]),
            ("1/3", &["0.333", "33.3 %", "2/6"], &["0.3"]),
            ("150 %", &["150"], &["15"]),
            ("-2.5", &["−2,5", "-5/2"], &["2.5"]),
            ("2000000000", &["2 billion"], &["2000000001"]),
        ];
        for (answer, right, wrong) in table {
            for typed in right.iter().chain(wrong) {
                assert_eq!(is_correct(typed, answer, ""), Ok(right.contains(typed)), "{typed} for {answer}");
            }
        }
        assert_eq!(is_correct("53", "52 min 36 s", "± 30 s"), Ok(true));
    }

    #[test]
    fn the_unit_beside_the_field_gives_no_digit_away() {
        assert_eq!(["52 min 36 s", "1e-4", "5 GB/s", "1/4"].map(unit), ["min", "", "GB/s", ""]);
    }
}
