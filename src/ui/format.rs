//! Number formatting. It uses integer arithmetic, because the standard library's float formatting would be a tenth of
//! the wasm bundle.

use faultline_model::maths::probability::Probability;
use faultline_model::tick::Tick;

/// Formats a number from 0 to about 10¹⁵ with up to 6 decimals.
pub fn fixed(number: f64, decimals: u32) -> String {
    let unit = 10_u64.pow(decimals.min(6));
    // Rounds to nearest. The cast saturates if the value is out of range.
    let scaled = (number * unit as f64 + 0.5) as u64;
    match decimals {
        0 => scaled.to_string(),
        _ => format!("{}.{:0width$}", scaled / unit, scaled % unit, width = decimals as usize),
    }
}

/// Rounds exactly as [`fixed`] does.
pub fn rounded(number: f64, decimals: u32) -> f64 {
    let unit = 10_u64.pow(decimals.min(6)) as f64;
    ((number * unit + 0.5) as u64) as f64 / unit
}

/// Formats a number that a verdict compares with `limit`. It adds decimals, up to 6, while rounding would hide on which
/// side of the limit the number lies: `99.96` instead of `100`.
pub fn fixed_against(number: f64, limit: f64, decimals: u32) -> String {
    let (side, limit) = (rounded(number, 6).partial_cmp(&rounded(limit, 6)), rounded(limit, 6));
    let is_faithful = |decimals: &u32| rounded(number, *decimals).partial_cmp(&limit) == side;
    fixed(number, (decimals..6).find(is_faithful).unwrap_or(6))
}

/// Formats a duration that a verdict compares with `limit`: with `format`, or exactly if that would make them look equal.
pub fn duration_against(duration: Tick, limit: Tick, format: fn(Tick) -> String) -> String {
    let text = format(duration);
    // `Tick`'s own format marks a rounded value with ".0", which still reads as equal.
    let digits = |text: &str| -> String {
        text.strip_suffix(" 0.0 s")
            .unwrap_or(text)
            .split(' ')
            .map(|word| word.strip_suffix(".0").unwrap_or(word))
            .collect()
    };
    if duration != limit && digits(&text) == digits(&format(limit)) { exact_duration(duration) } else { text }
}

/// Formats a duration without rounding: `200.35 ms`, `5 min 0.2 s`.
pub fn exact_duration(duration: Tick) -> String {
    let mut text = String::new();
    for c in duration.compact().chars() {
        if text.ends_with('m') && c != 's' {
            text.push_str("in");
        }
        if !text.is_empty() && c.is_ascii_alphabetic() != text.ends_with(|last: char| last.is_ascii_alphabetic()) {
            text.push(' ');
        }
        text.push(c);
    }
    if text.ends_with('m') { text + "in" } else { text }
}

/// Formats a share from 0 to 1 as a percentage: `12.5 %`.
pub fn percent(share: f64, decimals: u32) -> String {
    format!("{}\u{a0}%", fixed(share * 100.0, decimals))
}

/// Formats parts per million as a percentage.
pub fn percent_from_ppm(ppm: u32, decimals: u32) -> String {
    format!("{}\u{a0}%", fixed(f64::from(ppm) / 10_000.0, decimals))
}

/// Formats `part / whole` as a percentage with one decimal. An exact half rounds up.
pub fn percent_of(part: u64, whole: u64) -> String {
    let tenths = (u128::from(part) * 2_000 / u128::from(whole.max(1))).div_ceil(2);
    format!("{}.{}\u{a0}%", tenths / 10, tenths % 10)
}

/// Formats a probability as a percentage, with enough digits to show its distance from 100 %.
pub fn probability(probability: Probability) -> String {
    format!("{}\u{a0}%", probability.percent())
}

/// Formats a time in whole seconds, rounded down: `45 s`.
pub fn whole_seconds(time: Tick) -> String {
    format!("{}\u{a0}s", time.0 / Tick::SECOND.0)
}

/// Formats a time given in microseconds, rounded to 0.1 ms below 100 ms and to 1 ms above.
pub fn response_time(us: f64) -> String {
    let unit = if us < 100_000.0 { 100 } else { 1_000 };
    Tick((us / unit as f64 + 0.5) as u64 * unit).to_string()
}

/// Formats an integer with thousands separators: `1,000,000`.
pub fn format_thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Joins items as in a sentence: `a, b and c`.
pub fn join_words(items: &[String], conjunction: &str) -> String {
    match items {
        [others @ .., last] if !others.is_empty() => format!("{} {conjunction} {last}", others.join(", ")),
        _ => items.concat(),
    }
}

/// Formats a count with its noun: `1 card`, `2 cards`.
pub fn pluralise(n: usize, noun: &str) -> String {
    format!("{n} {noun}{}", if n == 1 { "" } else { "s" })
}

/// Formats a positive number to four significant digits, without trailing zeros: `0.001999`, `2.5 × 10^-9`.
pub fn significant(number: f64) -> String {
    if number <= 0.0 {
        return "0".to_owned();
    }
    let (mut mantissa, mut exponent) = (number, 0_i32);
    while mantissa < 999.95 && exponent > -300 {
        mantissa *= 10.0;
        exponent -= 1;
    }
    let digits = (mantissa + 0.5) as u64;
    if number >= 1_000.0 {
        return fixed(number, 0);
    }
    // digits × 10^exponent, with digits from 1000 to 9999.
    let text = digits.to_string();
    let places = usize::try_from(-exponent).unwrap_or_default();
    if places > text.len() + 5 {
        let (first, rest) = text.split_at(1);
        let rest = rest.trim_end_matches('0');
        let point = if rest.is_empty() { "" } else { "." };
        return format!("{first}{point}{rest} × 10^{}", exponent + 3);
    }
    let padded = format!("{text:0>width$}", width = places + 1);
    let (whole, part) = padded.split_at(padded.len() - places);
    let part = part.trim_end_matches('0');
    if part.is_empty() { whole.to_owned() } else { format!("{whole}.{part}") }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_duration_near_its_limit_is_exact() {
        let against = |us, limit| duration_against(Tick(us), Tick(limit), |time| time.to_string());
        assert_eq!(against(200_020, 200_000), "200.02 ms");
        assert_eq!(against(1_280_000, 1_260_000), "1.28 s");
        assert_eq!(against(1_480_000, 1_260_000), "1.5 s");
        let exact = [200_350, 300_200_000, 5_400_000_000].map(|us| exact_duration(Tick(us)));
        assert_eq!(exact, ["200.35 ms", "5 min 0.2 s", "1 h 30 min"]);
    }

    proptest! {
        #[test]
        fn a_number_is_shown_on_its_side_of_the_limit(hundredths in 100..10_000_i32, offset in -9_000..9_000_i32, decimals in 0..3_u32) {
            let (limit, number) = (f64::from(hundredths) / 100.0, f64::from(hundredths * 1_000 + offset) / 1e5);
            let shown: f64 = fixed_against(number, limit, decimals).parse().expect("a number");
            prop_assert_eq!(shown.partial_cmp(&limit), number.partial_cmp(&limit));
        }
    }

    #[test]
    fn formats_numbers() {
        let table = [
            (0.0, "0"),
            (1.0, "1"),
            (0.001_999, "0.001999"),
            (1e-6, "0.000001"),
            (0.019_899, "0.0199"),
            (0.999_96, "1"),
            (2.5e-9, "2.5 × 10^-9"),
            (1e-12, "1 × 10^-12"),
            (365.2425, "365.2"),
            (12_345.6, "12346"),
        ];
        for (number, expected) in table {
            assert_eq!(significant(number), expected, "{number}");
        }
        assert_eq!(
            [format_thousands(7), format_thousands(999), format_thousands(1_000), format_thousands(1_234_567)],
            ["7", "999", "1,000", "1,234,567"]
        );
        assert_eq!([fixed(2.996, 2), fixed(0.5, 0), fixed(99.999, 1)], ["3.00", "1", "100.0"]);
    }
}
