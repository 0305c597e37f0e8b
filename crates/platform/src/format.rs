//! Number formatting. Halves are rounded up, as students round them, whereas the standard library rounds them to even.
//!
//! Scripts read the labs' reports, so the digits, the rounding and the kind of space before a unit never change. That is
//! why some formats come in several variants.

use std::fmt::Display;

use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;

/// Formats a number from 0 to about 10¹⁵ with up to 6 decimals.
pub fn fixed(number: f64, decimals: u32) -> String {
    let decimals = decimals.min(6);
    // Rounds to nearest. The cast saturates if the value is out of range.
    with_decimal_point((number * 10_u64.pow(decimals) as f64 + 0.5) as u64, decimals)
}

/// Formats a number of up to ten digits, rounded down to `decimals`.
pub fn fixed_rounded_down(number: f64, decimals: u32) -> String {
    // Above the rounding error of ten digits, so that 99.99 does not become 99.98.
    const GUARD: f64 = 1e-5;
    with_decimal_point((number * 10_u64.pow(decimals) as f64 + GUARD) as u64, decimals)
}

/// Formats `scaled / 10^decimals`.
fn with_decimal_point(scaled: u64, decimals: u32) -> String {
    let unit = 10_u64.pow(decimals);
    match decimals {
        0 => scaled.to_string(),
        _ => format!("{}.{:0width$}", scaled / unit, scaled % unit, width = decimals as usize),
    }
}

/// Formats millionths as a decimal: `0.05`, `-2`, `1500`.
pub fn from_millionths(millionths: i64) -> String {
    let sign = if millionths < 0 { "-" } else { "" };
    let size = millionths.unsigned_abs();
    let text = format!("{sign}{}.{:06}", size / 1_000_000, size % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Rounds exactly as [`fixed`] does.
pub fn rounded(number: f64, decimals: u32) -> f64 {
    let unit = 10_u64.pow(decimals.min(6)) as f64;
    ((number * unit + 0.5) as u64) as f64 / unit
}

/// Formats a number that a verdict compares with `limit`. It adds decimals, up to 6, while rounding would hide on which
/// side of the limit the number lies: `99.96` instead of `100`.
pub fn fixed_against(number: f64, limit: f64, decimals: u32) -> String {
    let side = rounded(number, 6).partial_cmp(&rounded(limit, 6));
    let limit = rounded(limit, 6);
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

/// Formats an estimate given in seconds: `0.5 s`, `13 s`, `2 h 17 min`, `7.7 days`, `140 days`.
pub fn rough_duration(seconds: f64) -> String {
    let whole = (seconds + 0.5) as u64;
    match whole {
        0..10 => format!("{} s", fixed(seconds, 1)),
        10..120 => format!("{whole} s"),
        120..7_200 => format!("{} min", (whole + 30) / 60),
        7_200..172_800 => format!("{} h {} min", (whole + 30) / 3_600, (whole + 30) % 3_600 / 60),
        172_800..864_000 => format!("{} days", fixed(seconds / 86_400.0, 1)),
        _ => format!("{} days", format_thousands((whole + 43_200) / 86_400)),
    }
}

/// Formats a duration, rounded to at most two units: `4.2 s`, `3 h 20 min`.
pub fn two_unit_duration(span: Tick) -> String {
    const UNITS: [(Tick, &str); 4] = [(Tick::DAY, "d"), (Tick::HOUR, "h"), (Tick::MINUTE, "min"), (Tick::SECOND, "s")];
    // Half of the last digit of the next smaller form, which would otherwise read `60 min 0 s`.
    const MARGINS: [Tick; 3] = [Tick::from_secs(30), Tick::from_millis(500), Tick::from_millis(50)];

    let Some(at) = (0..MARGINS.len()).find(|at| span + MARGINS[*at] >= UNITS[*at].0) else {
        return if span < Tick::SECOND { span.to_string() } else { seconds(span, 1) };
    };
    let (large, name) = UNITS[at];
    let (small, rest) = UNITS[at + 1];
    let n = (span.0 + small.0 / 2) / small.0;
    let each = large.0 / small.0;
    format!("{} {name} {} {rest}", n / each, n % each)
}

/// Formats a duration to about two significant digits: `52 s`, `8.6 min`, `3.6 h`.
pub fn short_duration(span: Tick) -> String {
    let (unit, name) = match span {
        Tick::ZERO => return "0".to_owned(),
        span if span.0 < 2 * Tick::MINUTE.0 => (Tick::SECOND, "s"),
        span if span.0 < 2 * Tick::HOUR.0 => (Tick::MINUTE, "min"),
        span if span.0 < 3 * Tick::DAY.0 => (Tick::HOUR, "h"),
        _ => (Tick::DAY, "days"),
    };
    let decimals = if unit == Tick::SECOND { 0 } else { 1 };
    let number = fixed(span.0 as f64 / unit.0 as f64, decimals);
    format!("{}\u{a0}{name}", number.trim_end_matches(".0"))
}

/// Formats a duration, rounding up to whole seconds from ten seconds on.
pub fn duration_rounded_up(time: Tick) -> String {
    let second = Tick::SECOND.0;
    let rounded = if time.0 >= 10 * second { time.0.div_ceil(second) * second } else { time.0 };
    Tick(rounded).to_string()
}

/// Appends a non-breaking space and `%` to a number that is already a percentage.
pub fn with_percent_sign(percent: impl Display) -> String {
    format!("{percent}\u{a0}%")
}

/// Formats a share from 0 to 1 as a percentage: `12.5 %`.
pub fn percent(share: f64, decimals: u32) -> String {
    with_percent_sign(percent_number(share, decimals))
}

/// Formats a share as [`percent`] does, but with an ordinary space.
pub fn plain_percent(share: f64, decimals: u32) -> String {
    format!("{} %", percent_number(share, decimals))
}

/// Formats a share as a percentage with up to four decimals and no space: `0.09%`.
pub fn compact_percent(share: f64) -> String {
    format!("{}%", percent_number(share, 4).trim_end_matches('0').trim_end_matches('.'))
}

/// Formats a share as a percentage without the sign, as at the start of a range: `12.5`.
pub fn percent_number(share: f64, decimals: u32) -> String {
    fixed(share * 100.0, decimals)
}

/// Formats a share as [`percent_number`] does, with enough decimals to show its side of `limit_percent`.
pub fn percent_number_against(share: f64, limit_percent: f64, decimals: u32) -> String {
    fixed_against(share * 100.0, limit_percent, decimals)
}

/// Formats a probability as a percentage, with extra decimals if it would otherwise be rounded up to 100 %.
pub fn percent_below_all(probability: Probability, decimals: u32) -> String {
    with_percent_sign(percent_number_against(probability.up, 100.0, decimals))
}

/// Formats thousandths as a percentage.
pub fn percent_from_permille(permille: u64, decimals: u32) -> String {
    with_percent_sign(fixed(permille as f64 / 10.0, decimals))
}

/// Formats parts per million as a percentage.
pub fn percent_from_ppm(ppm: u32, decimals: u32) -> String {
    with_percent_sign(fixed(f64::from(ppm) / 10_000.0, decimals))
}

/// Formats parts per million as a percentage. Below 0.1 % it has at least three decimals, so as not to read as zero.
pub fn nonzero_percent(ppm: u32, decimals: u32) -> String {
    percent_from_ppm(ppm, if (1..1_000).contains(&ppm) { decimals.max(3) } else { decimals })
}

/// Formats parts per million as a percentage, without rounding: `0.05 %`.
pub fn exact_percent(ppm: u32) -> String {
    with_percent_sign(from_millionths(i64::from(ppm) * 100))
}

/// Formats `part / whole` as a whole percentage. Rounds down, so that 100 % always means all.
pub fn percent_rounded_down(part: u32, whole: u32) -> String {
    with_percent_sign(u64::from(part) * 100 / u64::from(whole.max(1)))
}

/// Formats `part / whole` as a percentage with one decimal. An exact half rounds up.
pub fn percent_of(part: u64, whole: u64) -> String {
    let tenths = (u128::from(part) * 2_000 / u128::from(whole.max(1))).div_ceil(2);
    format!("{}.{}\u{a0}%", tenths / 10, tenths % 10)
}

/// Formats a probability as a percentage, with enough digits to show its distance from 100 %.
pub fn probability(probability: Probability) -> String {
    with_percent_sign(probability.percent())
}

/// Formats a time in whole seconds, rounded down: `45 s`.
pub fn whole_seconds(time: Tick) -> String {
    seconds_rounded_down(time, 0)
}

/// Formats a time in seconds with up to 6 decimals and an ordinary space: `6.2 s`. An exact half rounds up.
pub fn seconds(time: Tick, decimals: u32) -> String {
    let half = 10_u64.pow(6 - decimals.min(6)) / 2;
    format!("{} s", truncated_seconds(Tick(time.0 + half), decimals))
}

/// Formats a time in seconds with up to 6 decimals, rounded down: `6.0 s`.
pub fn seconds_rounded_down(time: Tick, decimals: u32) -> String {
    format!("{}\u{a0}s", truncated_seconds(time, decimals))
}

/// Formats a time in seconds, rounded down to 0.1 s and without a trailing zero: `10 s`, `1.1 s`.
pub fn short_seconds(time: Tick) -> String {
    format!("{}\u{a0}s", truncated_seconds(time, 1).trim_end_matches(".0"))
}

fn truncated_seconds(time: Tick, decimals: u32) -> String {
    let decimals = decimals.min(6);
    with_decimal_point(time.0 / 10_u64.pow(6 - decimals), decimals)
}

/// Formats a time in whole milliseconds, rounded down: `250 ms`.
pub fn milliseconds(time: Tick) -> String {
    format!("{} ms", time.0 / Tick::MILLISECOND.0)
}

/// Formats a time given in microseconds as milliseconds, rounded to nearest.
pub fn rounded_ms(us: f64, decimals: u32) -> String {
    format!("{} ms", fixed(us / 1_000.0, decimals))
}

/// Formats a time given in microseconds as milliseconds with four significant digits.
pub fn significant_ms(us: f64) -> String {
    format!("{} ms", significant(us / 1_000.0))
}

/// Formats a time as [`significant_ms`] does.
pub fn time_in_ms(time: Tick) -> String {
    significant_ms(time.0 as f64)
}

/// Formats a latency given in milliseconds, with fewer decimals for larger values: `1.25 ms`, `12.5 ms`.
pub fn latency(ms: f64) -> String {
    format!("{}\u{a0}ms", fixed(ms, latency_decimals(ms)))
}

/// Returns the number of decimals that [`latency`] shows.
pub fn latency_decimals(ms: f64) -> u32 {
    if ms < 10.0 { 2 } else { u32::from(ms < 1_000.0) }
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

/// Capitalises the first letter, if it is an ASCII one.
pub fn capitalised(mut text: String) -> String {
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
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

/// Formats a count with thousands separators and its noun: `1 key`, `2,000 keys`.
pub fn pluralise_large(n: u64, noun: &str) -> String {
    format!("{} {noun}{}", format_thousands(n), if n == 1 { "" } else { "s" })
}

/// Formats a count with thousands separators and the words that agree with it: `1 pod is`, `2,000 pods are`.
pub fn counted(n: u64, one: &str, many: &str) -> String {
    format!("{} {}", format_thousands(n), if n == 1 { one } else { many })
}

/// Formats a positive number to four significant digits, without trailing zeros: `0.001999`, `2.5 × 10^-9`.
pub fn significant(number: f64) -> String {
    if number <= 0.0 {
        return "0".to_owned();
    }
    if number >= 1_000.0 {
        return fixed(number, 0);
    }

    // The number is digits × 10^−places, with digits from 1000 to 9999.
    let mut mantissa = number;
    let mut places = 0_usize;
    while mantissa < 999.95 && places < 300 {
        mantissa *= 10.0;
        places += 1;
    }
    let digits = ((mantissa + 0.5) as u64).to_string();

    let n_leading_zeros = places.saturating_sub(digits.len());
    if n_leading_zeros > 5 {
        let (first, rest) = digits.split_at(1);
        return format!("{} × 10^-{}", without_trailing_zeros(first, rest), places - 3);
    }

    let padded = format!("{digits:0>width$}", width = places + 1);
    let (whole, fraction) = padded.split_at(padded.len() - places);
    without_trailing_zeros(whole, fraction)
}

/// Joins the digits before and after the decimal point.
fn without_trailing_zeros(whole: &str, fraction: &str) -> String {
    match fraction.trim_end_matches('0') {
        "" => whole.to_owned(),
        fraction => format!("{whole}.{fraction}"),
    }
}

/// Formats a review interval: `tomorrow`, `in 3 days`.
pub fn format_interval(days: u32) -> String {
    match days {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        2..60 => format!("in {days} days"),
        60..700 => format!("in {} months", (days + 15) / 30),
        _ => format!("in {} years", (days + 182) / 365),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use crate::format::*;

    #[test]
    fn a_duration_near_its_limit_is_exact() {
        let against = |us, limit| duration_against(Tick(us), Tick(limit), |time| time.to_string());
        assert_eq!(against(200_020, 200_000), "200.02 ms");
        assert_eq!(against(1_280_000, 1_260_000), "1.28 s");
        assert_eq!(against(1_480_000, 1_260_000), "1.5 s");
        let exact = [200_350, 300_200_000, 5_400_000_000].map(|us| exact_duration(Tick(us)));
        assert_eq!(exact, ["200.35 ms", "5 min 0.2 s", "1 h 30 min"]);
    }

    #[test]
    fn seconds_round_as_documented() {
        assert_eq!([6_149_999, 6_150_000, 9_950_000].map(|us| seconds(Tick(us), 1)), ["6.1 s", "6.2 s", "10.0 s"]);
        let time = Tick(10_059_000);
        assert_eq!([0, 1, 2].map(|n| seconds_rounded_down(time, n)), ["10\u{a0}s", "10.0\u{a0}s", "10.05\u{a0}s"]);
        assert_eq!([Tick::ZERO, time, Tick(1_190_000)].map(short_seconds), ["0\u{a0}s", "10\u{a0}s", "1.1\u{a0}s"]);
    }

    #[test]
    fn small_and_large_percentages_keep_their_meaning() {
        assert_eq!([0, 50, 1_000].map(|ppm| nonzero_percent(ppm, 1)), ["0.0\u{a0}%", "0.005\u{a0}%", "0.1\u{a0}%"]);
        assert_eq!([exact_percent(500), percent_rounded_down(999, 1_000)], ["0.05\u{a0}%", "99\u{a0}%"]);
        assert_eq!([0.0, 0.000_9, 1.0].map(compact_percent), ["0%", "0.09%", "100%"]);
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

    #[test]
    fn rough_days_are_rounded() {
        let shown = [7.67, 36.525].map(|days| rough_duration(days * 86_400.0).replace('\u{a0}', " "));
        assert_eq!(shown, ["7.7 days", "37 days"]);
    }
}
