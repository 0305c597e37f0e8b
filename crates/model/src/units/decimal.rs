//! Exact decimal numbers for user input: `99.95` is 9995 hundredths, never 99.9500000000000028.
//!
//! A decimal consists of its digits and a scale (the number of fractional digits). Trailing fractional zeros are
//! dropped, so `99.90` and `99.9` are equal and both display as `99.9`.
//!
//! Signs and exponents are not supported, because no input needs them.

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

/// Maximum number of significant digits, and of fractional digits.
pub const DIGITS_MAX: usize = 18;

/// A number from 0 to 999,999,999,999,999,999, exact, with at most [`DIGITS_MAX`] significant digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub struct Decimal {
    digits: u64,
    scale: u8,
}

/// Error returned when parsing a [`Decimal`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DecimalError {
    /// The input, which is not digits with at most one decimal point.
    NotANumber(String),
    /// The input, which has more than [`DIGITS_MAX`] significant or fractional digits.
    TooLong(String),
}

impl Decimal {
    /// Zero.
    pub const ZERO: Decimal = Decimal { digits: 0, scale: 0 };

    /// Returns `digits` · 10^−`scale`, or `None` if that needs more than [`DIGITS_MAX`] digits.
    pub fn new(mut digits: u64, mut scale: u8) -> Option<Decimal> {
        while scale > 0 && digits.is_multiple_of(10) {
            digits /= 10;
            scale -= 1;
        }
        let fits = digits < 10u64.pow(DIGITS_MAX as u32) && usize::from(scale) <= DIGITS_MAX;
        fits.then_some(Decimal { digits, scale })
    }

    /// Returns the digits without the point: 9995 for `99.95`.
    pub fn digits(self) -> u64 {
        self.digits
    }

    /// Returns the number of fractional digits: 2 for `99.95`.
    pub fn scale(self) -> u8 {
        self.scale
    }

    /// Returns the value in units of 10^−`scale`, or `None` if it has more fractional digits than that or overflows.
    pub fn digits_at_scale(self, scale: u32) -> Option<u64> {
        self.digits.checked_mul(10u64.checked_pow(scale.checked_sub(self.scale.into())?)?)
    }

    /// Returns `whole - self` in units of 10^−scale, or `None` if that is negative.
    ///
    /// The complement of `99.9` to 100 is 1 (tenth). Subtracting integers avoids catastrophic cancellation.
    pub fn complement(self, whole: u64) -> Option<u128> {
        (u128::from(whole) * self.unit()).checked_sub(u128::from(self.digits))
    }

    /// Returns 10^scale.
    pub fn unit(self) -> u128 {
        10u128.pow(u32::from(self.scale))
    }
}

impl From<u32> for Decimal {
    fn from(whole: u32) -> Decimal {
        Decimal { digits: whole.into(), scale: 0 }
    }
}

impl Ord for Decimal {
    fn cmp(&self, other: &Decimal) -> Ordering {
        let left = u128::from(self.digits) * other.unit();
        left.cmp(&(u128::from(other.digits) * self.unit()))
    }
}

impl PartialOrd for Decimal {
    fn partial_cmp(&self, other: &Decimal) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_fixed(self.digits, self.scale.into()))
    }
}

/// Formats `value` · 10^−`places` without trailing fractional zeros. `places` is at most 18.
pub(crate) fn format_fixed(value: u64, places: usize) -> String {
    let unit = 10u64.pow(places as u32);
    let text = format!("{}.{:0places$}", value / unit, value % unit);
    text.trim_end_matches('0').trim_end_matches('.').into()
}

impl FromStr for Decimal {
    type Err = DecimalError;

    fn from_str(text: &str) -> Result<Decimal, DecimalError> {
        let (whole, places) = text.split_once('.').unwrap_or((text, ""));
        let is_point_bare = text.contains('.') && places.is_empty();
        let is_all_digits = whole.bytes().chain(places.bytes()).all(|byte| byte.is_ascii_digit());
        if whole.is_empty() || is_point_bare || !is_all_digits {
            return Err(DecimalError::NotANumber(text.into()));
        }

        let places = places.trim_end_matches('0');
        let digits = format!("{whole}{places}");
        let digits = match digits.trim_start_matches('0') {
            "" => "0",
            digits => digits,
        };

        let too_long = || DecimalError::TooLong(text.into());
        if digits.len() > DIGITS_MAX || places.len() > DIGITS_MAX {
            return Err(too_long());
        }
        let digits = digits.parse().map_err(|_| too_long())?;
        Decimal::new(digits, places.len() as u8).ok_or_else(too_long)
    }
}

impl fmt::Display for DecimalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DecimalError::NotANumber(text) => write!(f, "expected a number such as `99.95`, not `{text}`"),
            DecimalError::TooLong(text) => {
                write!(f, "expected at most {DIGITS_MAX} digits, such as `99.999999`, not `{text}`")
            }
        }
    }
}

impl std::error::Error for DecimalError {}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(input: &str, expect: Result<&str, &str>) {
        let got = input.parse::<Decimal>().map(|d| d.to_string()).map_err(|e| e.to_string());
        assert_eq!(got.as_ref().map(String::as_str).map_err(String::as_str), expect, "{input}");
    }

    #[test]
    fn decimals_round_trip() {
        for text in ["0", "7", "99.95", "0.05", "100", "99.9999999999999999", "0.000000000000000001"] {
            check(text, Ok(text));
        }
    }

    #[test]
    fn leading_and_trailing_zeros_are_dropped() {
        check("099.90", Ok("99.9"));
        check("5.000", Ok("5"));
        check("0.00", Ok("0"));
    }

    #[test]
    fn parse_errors_quote_the_input() {
        check("", Err("expected a number such as `99.95`, not ``"));
        check("9,5", Err("expected a number such as `99.95`, not `9,5`"));
        check("-1", Err("expected a number such as `99.95`, not `-1`"));
        check("1.", Err("expected a number such as `99.95`, not `1.`"));
        check(".5", Err("expected a number such as `99.95`, not `.5`"));
        check("1.2.3", Err("expected a number such as `99.95`, not `1.2.3`"));
        let long = "1234567890123456789";
        check(long, Err("expected at most 18 digits, such as `99.999999`, not `1234567890123456789`"));
    }

    #[test]
    fn decimals_are_ordered_by_value() {
        let d = |text: &str| text.parse::<Decimal>().expect("a decimal");
        assert!(d("99.9") > d("99.89"));
        assert!(d("0.1") < d("1"));
        assert_eq!(d("1.50"), d("1.5"));
    }

    #[test]
    fn complement_is_exact() {
        let d: Decimal = "99.9999999".parse().expect("a decimal");
        assert_eq!((d.complement(100), d.unit()), (Some(1), 10_000_000));
        assert_eq!(Decimal::from(101).complement(100), None);
    }
}
