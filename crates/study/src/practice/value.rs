//! The value of a numeric answer: formatting, and grading against a tolerance.

use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{Tolerance, Unit};

/// Fixed-point scale of counts, which are stored in millionths.
pub const MILLION: u64 = 1_000_000;
/// An answer within this multiple of the tolerance is near: probably a rounding error rather than a wrong method.
const NEAR_FACTOR: u64 = 10;
/// However wide the tolerance, rounding explains no more than a tenth of the value.
const NEAR_DIVISOR: u64 = 10;
/// Values are displayed with four significant digits, that is, with a mantissa below this.
const MANTISSA_LIMIT: u64 = 10_000;

/// The units of an exported duration, in microseconds.
const TIME_UNITS: [(u64, &str); 3] =
    [(3_600 * MILLION, "in hours"), (60 * MILLION, "in minutes"), (MILLION, "in seconds")];

/// The answer to a numeric question.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Value {
    /// A duration.
    Time(Tick),
    /// A probability or fraction, in `up`.
    Share(Probability),
    /// A count, in millionths.
    Count(u64),
}

/// The grade of a numeric answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NumberVerdict {
    /// Within the tolerance.
    Right,
    /// Outside the tolerance, but so little that rounding may explain it.
    Near,
    Wrong,
}

impl Value {
    /// Formats the value as the labs' reports do: `43 min 49.7 s`, `99.9 %`, `0.999`, `2.667`, `12 ms`.
    pub fn format(self, unit: Unit) -> String {
        match (self, unit) {
            (Value::Time(time), Unit::Ms) => format!("{} ms", decimal(rounded(time.0), 3)),
            (Value::Time(time), _) => time.to_string(),
            (Value::Share(share), Unit::Share) => percent_to_fraction(&share.percent()),
            (Value::Share(share), _) => format!("{} %", share.percent()),
            (Value::Count(millionths), _) => decimal(rounded(millionths), 6),
        }
    }
}

impl Value {
    /// Returns the value and its absolute tolerance as plain numbers, for tools that grade numbers themselves, and a
    /// phrase that names their unit. A duration is in the unit that a person would choose.
    pub fn number(self, unit: Unit, tolerance: Tolerance) -> (String, String, &'static str) {
        match self {
            Value::Time(Tick(us)) => {
                let deviation = deviation(us, tolerance);
                let (size, phrase) = export_unit(us, deviation, unit);
                let scaled = |us: u64| decimal((u128::from(us) * u128::from(MILLION) / u128::from(size)) as u64, 6);
                (scaled(us), scaled(deviation), phrase)
            }
            Value::Count(value) => (decimal(value, 6), decimal(deviation(value, tolerance), 6), "as a number"),
            Value::Share(share) if unit == Unit::Percent => {
                (share.percent(), share_deviation(share, 100.0, tolerance), "in per cent")
            }
            Value::Share(share) => {
                let text = percent_to_fraction(&share.percent());
                (text, share_deviation(share, 1.0, tolerance), "as a decimal between 0 and 1")
            }
        }
    }
}

/// Returns how far an answer may be from `value`, in the same unit.
fn deviation(value: u64, tolerance: Tolerance) -> u64 {
    match tolerance {
        Tolerance::Relative(ppm) => (u128::from(value) * u128::from(ppm) / u128::from(MILLION)) as u64,
        Tolerance::Absolute(deviation) => deviation,
    }
}

/// Formats how far an answer may be from `share`, on a scale from 0 to `whole`.
fn share_deviation(share: Probability, whole: f64, tolerance: Tolerance) -> String {
    let ppm = if let Tolerance::Relative(ppm) = tolerance { ppm } else { 0 };
    let billionths = share.up.min(share.down) * whole * f64::from(ppm) * 1e3;
    decimal((billionths + 0.5) as u64, 9)
}

/// Chooses the unit in which a duration is exported, and returns its size and its phrase. All times are in microseconds.
fn export_unit(us: u64, deviation: u64, unit: Unit) -> (u64, &'static str) {
    const MILLISECONDS: (u64, &str) = (1_000, "in milliseconds");
    if unit == Unit::Ms {
        return MILLISECONDS;
    }

    // Six decimal places must be enough to give the answer within its tolerance.
    let suits = |size: u64| us >= 2 * size && (us.is_multiple_of(size) || deviation >= size / 1_000);
    TIME_UNITS.into_iter().find(|(size, _)| suits(*size)).unwrap_or(MILLISECONDS)
}

/// Formats a time in hours, such as `39996 h` or `49.5 h`.
pub fn format_hours(time: Tick) -> String {
    format!("{} h", decimal(rounded(time.0 / 3_600), 6))
}

/// Rounds to four significant digits, but never to a multiple of more than a million.
fn rounded(value: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= MANTISSA_LIMIT && unit < MILLION {
        unit *= 10;
    }
    value.saturating_add(unit / 2) / unit * unit
}

/// Formats `value` · 10^−`places` without trailing zeros.
fn decimal(value: u64, places: u32) -> String {
    let unit = 10u64.pow(places);
    let fraction = format!("{:0width$}", value % unit, width = places as usize);
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() { (value / unit).to_string() } else { format!("{}.{fraction}", value / unit) }
}

/// Converts a percentage to a fraction by moving the decimal point: `99.9` becomes `0.999`.
fn percent_to_fraction(percent: &str) -> String {
    let (whole, fraction) = percent.split_once('.').unwrap_or((percent, ""));
    let Ok(whole) = whole.parse::<u32>() else { return format!("{percent} %") };
    let digits = format!("{:03}{fraction}", whole);
    let (ones, rest) = digits.split_at(digits.len() - 2 - fraction.len());
    let rest = rest.trim_end_matches('0');
    if rest.is_empty() { ones.to_owned() } else { format!("{ones}.{rest}") }
}

/// Grades `given` against the correct value.
pub fn grade(given: Value, right: Value, tolerance: Tolerance) -> NumberVerdict {
    match (given, right) {
        (Value::Time(given), Value::Time(right)) => grade_integer(given.0, right.0, tolerance),
        // For an exact count, off by one is near.
        (Value::Count(given), Value::Count(right)) if tolerance == Tolerance::Absolute(0) => {
            verdict(given == right, given.abs_diff(right) <= MILLION)
        }
        (Value::Count(given), Value::Count(right)) => grade_integer(given, right, tolerance),
        (Value::Share(given), Value::Share(right)) => {
            let Tolerance::Relative(ppm) = tolerance else { return NumberVerdict::Wrong };
            // Compare on the smaller of p and 1 − p, where floating point is precise.
            let (deviation, reference) = if right.up <= right.down {
                (given.up - right.up, right.up)
            } else {
                (given.down - right.down, right.down)
            };
            let limit = reference * f64::from(ppm) / MILLION as f64;
            let rounding = (limit * NEAR_FACTOR as f64).min(reference / NEAR_DIVISOR as f64);
            // Behind a row of nines, an answer with too few digits is near, although it is not right.
            let near = if right.down < 0.01 { reference / 2.0 } else { 0.0 }.max(rounding);
            // The extra term absorbs floating-point rounding.
            verdict(deviation.abs() <= limit + 1e-12 * reference, deviation.abs() <= near)
        }
        _ => NumberVerdict::Wrong,
    }
}

fn grade_integer(given: u64, right: u64, tolerance: Tolerance) -> NumberVerdict {
    let error = given.abs_diff(right);
    let limit = deviation(right, tolerance);
    let near = limit.saturating_mul(NEAR_FACTOR).min(right / NEAR_DIVISOR);
    verdict(error <= limit, error <= near)
}

fn verdict(is_right: bool, is_near: bool) -> NumberVerdict {
    match (is_right, is_near) {
        (true, _) => NumberVerdict::Right,
        (false, true) => NumberVerdict::Near,
        (false, false) => NumberVerdict::Wrong,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn share(up: f64) -> Value {
        Value::Share(Probability::from_up(up))
    }

    #[test]
    fn values_are_formatted_with_four_digits_and_their_unit() {
        let check = |value: Value, unit, expect: &str| assert_eq!(value.format(unit), expect);
        check(Value::Time(Tick(2_629_746_000)), Unit::Duration, "43 min 49.7 s");
        check(Value::Time(Tick(12_500)), Unit::Ms, "12.5 ms");
        check(Value::Time(Tick(1_234_567_891)), Unit::Ms, "1235000 ms");
        check(share(0.999), Unit::Percent, "99.9 %");
        check(share(0.999), Unit::Share, "0.999");
        check(share(0.05), Unit::Share, "0.05");
        check(share(1.0), Unit::Share, "1");
        check(share(1.0 / 3.0), Unit::Share, "0.3333");
        check(Value::Count(2_666_667), Unit::Count, "2.667");
        check(Value::Count(7 * MILLION), Unit::Count, "7");
        check(Value::Count(123_456 * MILLION), Unit::Count, "123456");
    }

    #[test]
    fn a_value_is_a_plain_number_with_its_tolerance() {
        let one = Tolerance::Relative(10_000);
        let check = |value: Value, unit, tolerance, number: &str, deviation: &str| {
            let (found_number, found_deviation, _) = value.number(unit, tolerance);
            assert_eq!((found_number.as_str(), found_deviation.as_str()), (number, deviation));
        };
        check(Value::Time(Tick(2_500_000)), Unit::Duration, one, "2.5", "0.025");
        check(Value::Time(Tick(12_500)), Unit::Ms, Tolerance::Absolute(500), "12.5", "0.5");
        check(Value::Time(Tick(71_992_800 * MILLION)), Unit::Duration, one, "19998", "199.98");
        check(Value::Time(Tick(150 * MILLION)), Unit::Duration, Tolerance::Absolute(0), "150", "0");
        check(share(0.999), Unit::Percent, one, "99.9", "0.001");
        check(share(0.25), Unit::Share, one, "0.25", "0.0025");
        check(Value::Count(7 * MILLION), Unit::Count, Tolerance::Absolute(0), "7", "0");
    }

    #[test]
    fn a_probability_is_compared_on_the_smaller_of_p_and_1_minus_p() {
        let one = Tolerance::Relative(10_000);
        assert_eq!(grade(share(0.9999), share(0.999), one), NumberVerdict::Wrong);
        assert_eq!(grade(share(0.99901), share(0.999), one), NumberVerdict::Right);
        assert_eq!(grade(share(0.99905), share(0.999), one), NumberVerdict::Near);
        assert_eq!(grade(share(0.999_999_9), share(0.999_999_875), one), NumberVerdict::Near);
        assert_eq!(grade(share(0.0101), share(0.01), one), NumberVerdict::Right);
    }

    #[test]
    fn near_means_ten_tolerances_or_off_by_one() {
        let count = |whole: u64| Value::Count(whole * MILLION);
        let table = [
            (count(3), count(3), Tolerance::Absolute(0), NumberVerdict::Right),
            (count(4), count(3), Tolerance::Absolute(0), NumberVerdict::Near),
            (count(5), count(3), Tolerance::Absolute(0), NumberVerdict::Wrong),
            (count(101), count(100), Tolerance::Relative(10_000), NumberVerdict::Right),
            (count(109), count(100), Tolerance::Relative(10_000), NumberVerdict::Near),
            (count(111), count(100), Tolerance::Relative(10_000), NumberVerdict::Wrong),
            (Value::Time(Tick(5)), Value::Time(Tick(7)), Tolerance::Absolute(2), NumberVerdict::Right),
            (Value::Time(Tick(5)), count(5), Tolerance::Absolute(2), NumberVerdict::Wrong),
        ];
        for (given, right, tolerance, expect) in table {
            assert_eq!(grade(given, right, tolerance), expect, "{given:?} for {right:?}");
        }
    }

    #[test]
    fn an_answer_that_rounding_cannot_explain_is_not_near() {
        let time = |us: u64| Value::Time(Tick(us));
        for (given, right, tolerance, expect) in [
            (time(35_400), time(20_500), Tolerance::Absolute(1_500), NumberVerdict::Wrong),
            (time(22_100), time(20_500), Tolerance::Absolute(1_500), NumberVerdict::Near),
            (time(900_000), time(20_000), Tolerance::Absolute(0), NumberVerdict::Wrong),
            (time(35_400), time(20_500), Tolerance::Relative(100_000), NumberVerdict::Wrong),
            (share(0.45), share(0.25), Tolerance::Relative(100_000), NumberVerdict::Wrong),
        ] {
            assert_eq!(grade(given, right, tolerance), expect, "{given:?} for {right:?}");
        }
    }
}
