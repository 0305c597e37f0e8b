//! Parses decimal numerals, with a decimal point or comma, thousands separators and an exponent.

use super::Why;

/// Maximum number of significant digits: 10¹⁸ fits in 64 bits.
const DIGITS_MAX: usize = 18;
/// Maximum magnitude of the exponent.
const EXPONENT_MAX: i32 = 24;

/// digits · 10^exponent
#[derive(Clone, Copy)]
pub struct Number {
    pub digits: u64,
    pub exponent: i32,
}

/// Parses a number at the start of `text` and returns it with the remaining text.
pub fn number(text: &str) -> Result<(Number, &str), Why> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let end = text.find(|letter: char| !is_digit(letter) && letter != '.' && letter != ',').unwrap_or(text.len());
    // A trailing comma or point is punctuation.
    let written = text[..end].trim_end_matches(['.', ',']);
    let mut rest = &text[written.len()..];
    if rest.starts_with(['.', ',']) && !rest[1..].trim().is_empty() {
        return Err(Why::Unread);
    }
    rest = rest.trim_start_matches(['.', ',']);
    let (whole, fraction) = parts(written)?;
    let whole: String = whole.chars().filter(|letter| is_digit(*letter)).collect();
    let fraction = fraction.trim_end_matches('0');
    let digits = format!("{whole}{fraction}");
    if whole.is_empty() && fraction.is_empty() || digits.trim_start_matches('0').len() > DIGITS_MAX {
        return Err(Why::Unread);
    }
    let mut exponent = -(fraction.len() as i32);
    if let Some(power) = power(&mut rest) {
        exponent += power;
    }
    if !(-EXPONENT_MAX..=EXPONENT_MAX).contains(&exponent) {
        return Err(Why::Unread);
    }
    let digits = digits.parse().map_err(|_| Why::Unread)?;
    Ok((Number { digits, exponent }, rest.trim_start()))
}

/// Splits a numeral into its integer and fractional parts.
fn parts(written: &str) -> Result<(&str, &str), Why> {
    let n_of = |sign: char| written.matches(sign).count();
    let split = |sign: char| written.rsplit_once(sign).unwrap_or((written, ""));
    let (whole, fraction) = match (n_of('.'), n_of(',')) {
        (0, 0) => (written, ""),
        (1, 0) => split('.'),
        (0, 1) => {
            let (whole, fraction) = split(',');
            if fraction.len() == 3 && !whole.is_empty() && !whole.starts_with('0') {
                return Err(Why::Said(format!(
                    "“{written}” can be {whole} and a fraction, or {whole}{fraction}: write {whole}.{fraction} or \
                     {whole}{fraction}"
                )));
            }
            (whole, fraction)
        }
        // If both marks occur, the later one is the decimal separator.
        (1, _) if written.rfind('.') > written.rfind(',') => split('.'),
        (_, 1) if written.rfind(',') > written.rfind('.') => split(','),
        (0, _) | (_, 0) => (written, ""),
        _ => return Err(Why::Unread),
    };
    let mut groups = whole.split(['.', ',']);
    let is_grouped = groups.next().is_some_and(|first| first.len() <= 3) && groups.all(|group| group.len() == 3);
    let is_plain = !whole.contains(['.', ',']);
    if is_plain || is_grouped { Ok((whole, fraction)) } else { Err(Why::Unread) }
}

/// Consumes an exponent such as `e-3` from the start of `rest`.
fn power(rest: &mut &str) -> Option<i32> {
    let after = rest.strip_prefix('e')?;
    let (sign, digits) = match after.strip_prefix('-') {
        Some(digits) => (-1, digits),
        None => (1, after.strip_prefix('+').unwrap_or(after)),
    };
    let end = digits.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(digits.len());
    let power: i32 = digits[..end].parse().ok().filter(|power| *power <= EXPONENT_MAX)?;
    *rest = &digits[end..];
    Some(sign * power)
}

/// Scales two numbers to integers with the same ratio.
pub fn ratio(up: Number, of: Number) -> Option<(u128, u128)> {
    let least = up.exponent.min(of.exponent);
    let whole = |number: Number| Number { exponent: number.exponent - least, ..number }.parts();
    Some((whole(up)?, whole(of)?)).filter(|(_, of)| *of > 0)
}

impl Number {
    /// Converts to an integer. Returns `None` for a negative exponent or on overflow.
    pub fn parts(self) -> Option<u128> {
        u128::from(self.digits).checked_mul(10u128.checked_pow(u32::try_from(self.exponent).ok()?)?)
    }

    /// Multiplies by `unit` and rounds to the nearest integer.
    pub fn times(self, unit: u64) -> Option<u64> {
        let all = u128::from(self.digits) * u128::from(unit);
        let scale = 10u128.checked_pow(self.exponent.unsigned_abs())?;
        let of = if self.exponent < 0 { (all + scale / 2) / scale } else { all.checked_mul(scale)? };
        // Leave headroom, so that callers can add several without overflow.
        u64::try_from(of).ok().filter(|of| *of < u64::MAX / 16)
    }

    pub fn is_above_one(self) -> bool {
        let scale = 10u128.checked_pow(self.exponent.unsigned_abs()).unwrap_or(u128::MAX);
        let digits = u128::from(self.digits);
        if self.exponent < 0 { digits > scale } else { digits.saturating_mul(scale) > 1 }
    }
}
