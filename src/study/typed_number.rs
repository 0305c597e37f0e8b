//! Marks the number that a student types in a story against the one that its author typed.

use crate::platform::number::{is_ambiguous, split_numeral, to_ascii};

/// The part of a tolerance by which floating-point arithmetic may be off.
const ROUNDING: f64 = 1e-9;

/// Parses a number, and returns it with the unit that follows it.
///
/// # Errors
/// Returns a sentence that says what to type.
pub fn parse(text: &str) -> Result<(f64, String), String> {
    let text: String = text.trim().chars().map(to_ascii).collect();
    let (sign, text) = text.strip_prefix(['-', '−']).map_or((1.0, text.as_str()), |rest| (-1.0, rest));
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',').unwrap_or(text.len());
    let (numeral, unit) = (text[..end].trim_end_matches(['.', ',']), text[end..].trim());
    if is_ambiguous(numeral) && numeral.contains(',') {
        return Err(format!(
            "Is that {} or {}? Type one of these.",
            numeral.replace(',', ""),
            numeral.replace(',', ".")
        ));
    }
    let number: Option<f64> = numeral.parse().ok().or_else(|| {
        let (whole, fraction) = split_numeral(numeral)?;
        format!("0{whole}.{fraction}0").parse().ok()
    });
    match number.filter(|_| !numeral.is_empty() && !unit.contains(|c: char| c.is_ascii_digit())) {
        Some(number) => Ok((sign * number, unit.to_owned())),
        None => Err("Type a number, such as 3 or 99.5.".to_owned()),
    }
}

/// Returns the unit of an author's answer, or nothing.
pub fn unit(answer: &str) -> &str {
    answer.trim_start_matches(|c: char| !c.is_alphabetic() && c != '%').trim_end()
}

/// Returns whether `typed` is within `tolerance` of `answer`. The student may leave the unit out, and may give a
/// percentage as a fraction or a fraction as a percentage.
///
/// # Errors
/// Returns a sentence that says what to type, if `typed` is no number or has another unit.
pub fn is_correct(typed: &str, answer: &str, tolerance: &str) -> Result<bool, String> {
    let ((given, given_unit), (expected, unit)) = (parse(typed)?, parse(answer)?);
    let tolerance = parse(tolerance).map_or_else(|_| half_last_decimal(answer), |(tolerance, _)| tolerance.abs());
    let is_near = |given: f64| (given - expected).abs() <= tolerance + expected.abs() * ROUNDING;
    match (given_unit.as_str(), unit.as_str()) {
        ("", "%") if given.abs() <= 1.0 && expected.abs() > 1.0 => return Ok(is_near(given * 100.0)),
        ("%", "") if expected.abs() < 1.0 => return Ok(is_near(given / 100.0)),
        _ => {}
    }
    let singular = |unit: &str| unit.to_lowercase().trim_end_matches('s').to_owned();
    if !given_unit.is_empty() && singular(&given_unit) != singular(&unit) {
        return Err(if unit.is_empty() { "Type the number alone.".to_owned() } else { format!("Give it in {unit}.") });
    }
    Ok(is_near(given))
}

/// Returns how far a number may lie from `answer` and still round to it. A whole number is taken to be exact.
fn half_last_decimal(answer: &str) -> f64 {
    let answer: String = answer.chars().map(to_ascii).collect();
    let numeral = answer.trim_matches(|c: char| !c.is_ascii_digit());
    let n_decimals = numeral.rsplit_once(['.', ',']).map_or(0, |(_, decimals)| decimals.len());
    let is_whole = parse(&answer).is_ok_and(|(number, _)| number.fract() == 0.0);
    if is_whole { 0.0 } else { (0..n_decimals).fold(0.5, |half, _| half / 10.0) }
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
        for typed in ["", "seven", "1/2", "."] {
            assert_eq!(error(typed), "Type a number, such as 3 or 99.5.");
        }
        assert_eq!(error("168 h"), "Give it in days.");
        assert_eq!(error("1,500"), "Is that 1500 or 1.500? Type one of these.");
    }
}
