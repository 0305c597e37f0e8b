//! Parses decimal numerals, with a decimal point or comma, thousands separators and an exponent.

use super::AnswerError;
use crate::platform::number::{is_ambiguous, split_numeral};

/// Maximum number of significant digits: 10¹⁸ fits in 64 bits.
const DIGITS_MAX: usize = 18;
/// Maximum magnitude of the exponent.
const EXPONENT_MAX: i32 = 24;

/// A decimal number with the value `digits` · 10^`exponent`.
#[derive(Clone, Copy)]
pub struct Number {
    pub digits: u64,
    pub exponent: i32,
}

/// Parses a number at the start of `text` and returns it with the remaining text.
pub fn number(text: &str) -> Result<(Number, &str), AnswerError> {
    let is_digit = |c: char| c.is_ascii_digit();
    let end = text.find(|c: char| !is_digit(c) && c != '.' && c != ',').unwrap_or(text.len());
    // A trailing comma or point is punctuation.
    let numeral = text[..end].trim_end_matches(['.', ',']);
    let mut rest = &text[numeral.len()..];
    if rest.starts_with(['.', ',']) && !rest[1..].trim().is_empty() {
        return Err(AnswerError::Invalid);
    }
    rest = rest.trim_start_matches(['.', ',']);
    let (whole, fraction) = split_decimal(numeral)?;
    let fraction = fraction.trim_end_matches('0');
    let digits = format!("{whole}{fraction}");
    if whole.is_empty() && fraction.is_empty() || digits.trim_start_matches('0').len() > DIGITS_MAX {
        return Err(AnswerError::Invalid);
    }
    let mut exponent = -(fraction.len() as i32);
    if let Some(power) = take_exponent(&mut rest) {
        exponent += power;
    }
    if !(-EXPONENT_MAX..=EXPONENT_MAX).contains(&exponent) {
        return Err(AnswerError::Invalid);
    }
    let digits = digits.parse().map_err(|_| AnswerError::Invalid)?;
    Ok((Number { digits, exponent }, rest.trim_start()))
}

/// Splits a numeral into its integer and fractional parts.
fn split_decimal(numeral: &str) -> Result<(String, &str), AnswerError> {
    let (whole, fraction) = split_numeral(numeral).ok_or(AnswerError::Invalid)?;
    if is_ambiguous(numeral) && numeral.contains(',') {
        return Err(AnswerError::Message(format!(
            "“{numeral}” can be {whole} and a fraction, or {whole}{fraction}: write {whole}.{fraction} or \
             {whole}{fraction}"
        )));
    }
    Ok((whole, fraction))
}

/// Consumes an exponent such as `e-3` from the start of `rest`.
fn take_exponent(rest: &mut &str) -> Option<i32> {
    let after = rest.strip_prefix('e')?;
    let (sign, digits) = match after.strip_prefix('-') {
        Some(digits) => (-1, digits),
        None => (1, after.strip_prefix('+').unwrap_or(after)),
    };
    let end = digits.find(|c: char| !c.is_ascii_digit()).unwrap_or(digits.len());
    let power: i32 = digits[..end].parse().ok().filter(|power| *power <= EXPONENT_MAX)?;
    *rest = &digits[end..];
    Some(sign * power)
}

/// Scales two numbers to integers with the same ratio.
pub fn ratio(numerator: Number, denominator: Number) -> Option<(u128, u128)> {
    let min_exponent = numerator.exponent.min(denominator.exponent);
    let whole = |number: Number| Number { exponent: number.exponent - min_exponent, ..number }.to_integer();
    Some((whole(numerator)?, whole(denominator)?)).filter(|(_, denominator)| *denominator > 0)
}

impl Number {
    /// Converts to an integer. Returns `None` for a negative exponent or on overflow.
    pub fn to_integer(self) -> Option<u128> {
        u128::from(self.digits).checked_mul(10u128.checked_pow(u32::try_from(self.exponent).ok()?)?)
    }

    /// Multiplies by `unit` and rounds to the nearest integer.
    pub fn times(self, unit: u64) -> Option<u64> {
        let all = u128::from(self.digits) * u128::from(unit);
        let scale = 10u128.checked_pow(self.exponent.unsigned_abs())?;
        let scaled = if self.exponent < 0 { (all + scale / 2) / scale } else { all.checked_mul(scale)? };
        // Leave headroom, so that callers can add several without overflow.
        u64::try_from(scaled).ok().filter(|scaled| *scaled < u64::MAX / 16)
    }

    pub fn is_above_one(self) -> bool {
        let scale = 10u128.checked_pow(self.exponent.unsigned_abs()).unwrap_or(u128::MAX);
        let digits = u128::from(self.digits);
        if self.exponent < 0 { digits > scale } else { digits.saturating_mul(scale) > 1 }
    }
}
