//! Parses a student's numeric answer in the unit that the question asks for.
//!
//! ```text
//! time    43m 50s   43:50   1:02:03   0.73 h   8h45   12 ms   about 90 minutes per year
//! share   99.9 %   0.999   1/3   1e-3   three nines   3 nines
//! count   7   2.667   1,000,000   4k   4 thousand   2/3
//! ```
//!
//! Some input is ambiguous: `4,125` may have a decimal or a thousands separator, `8:45` may be hours or minutes, and
//! `0.5` a percentage or a fraction. A student's answer is accepted if any plausible reading is right ([`readings`]),
//! whereas an author's must be unambiguous ([`parse`]). Values are parsed into integers, and probabilities with their
//! complement, so `99.9999` loses no precision.

pub mod authored;

use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::Unit;
use faultline_platform::number::{Number, Numeral, count_of_nines, is_ambiguous, ratio, time_unit, to_ascii};
use faultline_platform::query::truncate;

use super::value::{MILLION, Value};

/// Maximum input length, in characters.
const CHARS_MAX: usize = 60;

/// Parses an answer, using only its most likely reading.
///
/// # Errors
/// Returns a message that explains the accepted formats.
pub fn parse(text: &str, unit: Unit) -> Result<Value, String> {
    let input = normalise(text)?;
    let parsed = match unit {
        Unit::Duration | Unit::Ms => time(&input, unit).map(Value::Time),
        Unit::Percent | Unit::Share => share(&input).map(Value::Share),
        Unit::Count => count(&input).map(Value::Count),
    };
    parsed.map_err(|error| match error {
        AnswerError::Message(sentence) => sentence,
        AnswerError::Invalid => {
            format!("“{}” cannot be read here: write {}", truncate(text.trim()), accepted_forms(unit))
        }
    })
}

/// The possible interpretations of a student's input.
#[derive(Debug, Clone, PartialEq)]
pub struct Readings {
    /// The plausible values, most likely first. Never empty.
    pub values: Vec<Value>,
    /// Message to show if none of them is right, set when the input has no unit.
    pub ambiguity: Option<String>,
}

/// Parses a student's input in every plausible way.
///
/// # Errors
/// Returns a message that explains the accepted formats.
pub fn readings(text: &str, unit: Unit) -> Result<Readings, String> {
    let input = normalise(text)?;
    let likeliest = parse(&input, unit);
    let is_bare_number = !input.contains(|c: char| c.is_ascii_alphabetic() || c == '%' || c == '/');

    let is_share = matches!(unit, Unit::Percent | Unit::Share);
    let mut spellings = separator_spellings(&input, is_share);
    match unit {
        Unit::Percent if is_bare_number => spellings.push(format!("{input} %")),
        Unit::Duration if input.matches(':').count() == 1 => spellings.extend(clock_spelling(&input)),
        Unit::Duration if is_bare_number && likeliest.is_err() => {
            let number = strip_thousands_separators(&input);
            spellings.extend(["min", "s", "h", "d"].map(|time_unit| format!("{number} {time_unit}")));
        }
        _ => {}
    }

    let mut values: Vec<Value> = likeliest.iter().copied().collect();
    for value in spellings.iter().filter_map(|spelling| parse(spelling, unit).ok()) {
        if !values.contains(&value) {
            values.push(value);
        }
    }

    let lacks_time_unit = is_bare_number && unit == Unit::Duration && !input.contains(':');
    match likeliest {
        Err(error) if values.is_empty() => Err(error),
        Err(error) if lacks_time_unit => Ok(Readings { values, ambiguity: Some(error) }),
        _ => Ok(Readings { values, ambiguity: None }),
    }
}

/// Rewrites `8:45` and `8:45 h` as hours and minutes, and `8:45 min` as minutes and seconds.
fn clock_spelling(input: &str) -> Option<String> {
    let (digits, name) = split_before(input, |c| c.is_ascii_alphabetic());
    match unit_length(name) {
        None if name.is_empty() => Some(format!("{input}:00")),
        Some(Tick::HOUR) => Some(format!("{}:00", digits.trim_end())),
        Some(Tick::MINUTE) => Some(digits.trim_end().to_owned()),
        _ => None,
    }
}

/// Splits a text before the first character that matches, or else at its end.
fn split_before(text: &str, is_match: fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(is_match).unwrap_or(text.len()))
}

/// Rewrites the input once for each plausible meaning of its separators.
fn separator_spellings(input: &str, is_share: bool) -> Vec<String> {
    let mut spellings = vec![strip_thousands_separators(input)];
    // Nobody writes two as `2,000`, but a percentage may well be `99,900`.
    let is_round = Numeral::take(input).is_some_and(|(it, _)| is_ambiguous(it.text) && it.text.ends_with("00"));
    if is_share || !is_round {
        spellings.push(input.replace(',', "."));
    }
    spellings
}

/// Removes thousands separators: `4,000`, `4.000`, `4 000`, `4'000`.
fn strip_thousands_separators(text: &str) -> String {
    let chars: Vec<char> = text.chars().collect();
    let is_digit = |at: usize| chars.get(at).is_some_and(char::is_ascii_digit);
    let is_between = |at: usize| {
        matches!(chars[at], ',' | '.' | ' ' | '\'' | '’')
            && (at > 0 && is_digit(at - 1) && !text.starts_with('0'))
            && (1..=3).all(|next| is_digit(at + next))
            && !is_digit(at + 4)
    };
    (0..chars.len()).filter(|at| !is_between(*at)).map(|at| chars[at]).collect()
}

/// Says how to write an answer. It has no example, which could be the answer to the question on screen.
pub fn accepted_forms(unit: Unit) -> &'static str {
    match unit {
        Unit::Duration => "a time with its units: d, h, min or s",
        Unit::Ms => "a time in ms, or with another unit",
        Unit::Percent => "a percentage or a decimal",
        Unit::Share => "a decimal, a fraction or a percentage",
        Unit::Count => "a number in digits, such as 40 or 2.5",
    }
}

/// A parse failure, with a specific message or without.
enum AnswerError {
    Message(String),
    Invalid,
}

const PERCENT: [&str; 4] = ["%", "percent", "per cent", "pct"];
/// Leading words that mark an approximation and are ignored.
const ABOUT: [&str; 9] = ["about", "approx", "approximately", "around", "roughly", "nearly", "almost", "ca", "circa"];

fn fold_case(text: &str) -> String {
    text.chars().map(to_ascii).collect::<String>().to_ascii_lowercase().replace(['µ', 'μ'], "u")
}

/// Normalises case and white space, and strips what precedes the number, such as `≈` or `about`.
fn without_lead_in(text: &str) -> Result<String, String> {
    if text.chars().count() > CHARS_MAX {
        return Err(format!("“{}” is too long for a number", truncate(text)));
    }
    let plain = fold_case(text);
    // `W = 2` names what was asked for.
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphabetic() || c == ' ');
    let plain = plain.split_once('=').filter(|(name, _)| is_name(name)).map_or(plain.as_str(), |(_, value)| value);
    let mut plain = plain.trim().trim_start_matches(['=', '~', '≈', '+']).trim_start();
    if let Some((about, rest)) = plain.split_once(' ')
        && ABOUT.contains(&about.trim_end_matches('.'))
    {
        plain = rest.trim_start();
    }
    Ok(plain.replace("per cent", "percent"))
}

/// Like [`without_lead_in`], but also strips a period such as `per year`, and rejects a sign.
fn normalise(text: &str) -> Result<String, String> {
    let plain = without_lead_in(text)?;
    let mut plain = plain.as_str();
    // `8.76 hours per year` is a valid answer to "how long in a year?".
    for per in [" per ", " a ", " each ", " every ", "/y", "/m", "/w", "/d", "/h"] {
        plain = plain.split_once(per).map_or(plain, |(before, _)| before.trim_end());
    }
    let plain = plain.to_owned();
    match plain.as_str() {
        "" => Err("Nothing is written yet".to_owned()),
        negative if negative.starts_with('-') => Err("A number below zero cannot be the answer".to_owned()),
        _ => Ok(plain),
    }
}

/// Reads the numeral that `text` starts with, and returns it with the remaining text. `1,500` is asked about.
fn numeral(text: &str) -> Result<(Numeral<'_>, &str), AnswerError> {
    let (numeral, rest) = Numeral::take(text).ok_or(AnswerError::Invalid)?;
    match numeral.doubt() {
        Some(doubt) if numeral.text.contains(',') => Err(AnswerError::Message(doubt)),
        // A trailing comma or point is punctuation.
        _ => Ok((numeral, rest.trim_end_matches(['.', ',']))),
    }
}

fn number(text: &str) -> Result<(Number, &str), AnswerError> {
    numeral(text).map(|(numeral, rest)| (numeral.value, rest))
}

/// Splits a leading word such as `million` from a unit, and returns its power of ten.
fn split_magnitude(unit: &str) -> (i32, &str) {
    let (word, rest) = unit.split_once(' ').unwrap_or((unit, ""));
    match word {
        "k" | "thousand" | "thousands" => (3, rest),
        "m" | "million" | "millions" | "mio" => (6, rest),
        "bn" | "billion" | "billions" => (9, rest),
        _ => (0, unit),
    }
}

/// Parses clock notation such as `43:50` or `1:02:03`. All parts but the first must be below 60.
fn clock(text: &str) -> Option<Tick> {
    let parts: Vec<&str> = text.split(':').collect();
    if !(2..=3).contains(&parts.len()) || !parts.iter().enumerate().all(|(at, part)| is_clock_part(at, part)) {
        return None;
    }

    let (last, leading) = parts.split_last()?;
    if !leading.iter().all(|part| part.bytes().all(|b| b.is_ascii_digit())) {
        return None;
    }
    let Ok((seconds, "")) = number(last) else { return None };

    let minutes = leading.iter().try_fold(0u64, |sum, part| Some(sum * 60 + part.parse::<u64>().ok()?))?;
    Some(Tick(minutes * 60 * Tick::SECOND.0 + seconds.times(Tick::SECOND.0)?))
}

fn is_clock_part(index: usize, part: &str) -> bool {
    let digits = part.split_once('.').map_or(part, |(whole, _)| whole);
    if index == 0 { (1..=6).contains(&digits.len()) } else { digits.len() == 2 && digits < "60" }
}

fn time(text: &str, unit: Unit) -> Result<Tick, AnswerError> {
    if let Some(time) = clock(text) {
        return Ok(time);
    }
    if text.contains('%') || text.contains("nine") {
        return Err(mismatch(text, "a share", unit));
    }

    let mut rest = text;
    let mut total = Tick::ZERO;
    let mut previous_length = Tick::ZERO;
    while !rest.is_empty() {
        let (number, after_number) = number(rest)?;
        let (name, after_name) = split_before(after_number, |c| !c.is_ascii_alphabetic());
        let length = if !after_number.is_empty() {
            unit_length(name).ok_or(AnswerError::Invalid)?
        } else if unit == Unit::Ms && rest == text {
            Tick::MILLISECOND
        } else {
            implied_length(number, previous_length)?
        };

        total = total + Tick(number.times(length.0).ok_or(AnswerError::Invalid)?);
        previous_length = length;
        rest = after_name.trim_start().trim_start_matches([',', '.']).trim_start();
        rest = rest.strip_prefix("and ").unwrap_or(rest);
    }
    Ok(total)
}

/// Returns the length of the unit that a time's last number leaves out, as in `0`, `8h45` and `43m50`.
fn implied_length(number: Number, previous_length: Tick) -> Result<Tick, AnswerError> {
    if number.digits == 0 {
        return Ok(Tick::SECOND);
    }
    match previous_length {
        Tick::HOUR => Ok(Tick::MINUTE),
        Tick::MINUTE => Ok(Tick::SECOND),
        _ => Err(AnswerError::Message("A time needs its unit: d, h, min or s".to_owned())),
    }
}

fn unit_length(name: &str) -> Option<Tick> {
    Some(match time_unit(name).unwrap_or(name) {
        "us" | "microsecond" | "microseconds" => Tick::from_micros(1),
        "ms" => Tick::MILLISECOND,
        "s" => Tick::SECOND,
        "m" => Tick::MINUTE,
        "h" => Tick::HOUR,
        "d" => Tick::DAY,
        "w" => Tick::WEEK,
        "month" | "months" => Tick::MONTH,
        "y" | "a" => Tick::YEAR,
        _ => return None,
    })
}

fn share(text: &str) -> Result<Probability, AnswerError> {
    if let Some(nines) = text.strip_suffix("nines").or(text.strip_suffix("nine")) {
        return nines_of(nines.trim_end()).ok_or(AnswerError::Invalid);
    }

    let (first, rest) = number(text)?;
    let (part, whole) = if let Some(denominator) = rest.strip_prefix('/') {
        fraction(first, denominator)?
    } else if PERCENT.contains(&rest) || rest.is_empty() && first.is_above_one() {
        decimal_fraction(Number { exponent: first.exponent - 2, ..first })?
    } else if rest.is_empty() {
        decimal_fraction(first)?
    } else if unit_length(rest).is_some() {
        return Err(mismatch(text, "a time", Unit::Percent));
    } else {
        return Err(AnswerError::Invalid);
    };

    let Some(complement) = whole.checked_sub(part) else {
        return Err(AnswerError::Message(format!("“{text}” is more than the whole: a share is at most 100 %, or 1")));
    };
    Ok(Probability::from_parts(part, complement))
}

/// Returns a fraction as two integers. `denominator` is all the text after its slash.
fn fraction(numerator: Number, denominator: &str) -> Result<(u128, u128), AnswerError> {
    let (denominator, rest) = number(denominator.trim_start())?;
    if !rest.is_empty() {
        return Err(AnswerError::Invalid);
    }
    ratio(numerator, denominator).ok_or(AnswerError::Invalid)
}

/// Returns a number as an integer over a power of ten.
fn decimal_fraction(number: Number) -> Result<(u128, u128), AnswerError> {
    let denominator = 10u128.checked_pow(number.exponent.min(0).unsigned_abs()).ok_or(AnswerError::Invalid)?;
    let numerator = Number { exponent: number.exponent.max(0), ..number }.to_integer().ok_or(AnswerError::Invalid)?;
    Ok((numerator, denominator))
}

/// Parses a number of nines, in digits or as a word, as 1 − 10⁻ⁿ.
fn nines_of(n: &str) -> Option<Probability> {
    let n = count_of_nines(n)?;
    Some(Probability::from_parts(10u128.pow(n) - 1, 1))
}

fn count(text: &str) -> Result<u64, AnswerError> {
    if matches!(text, "none" | "zero") {
        return Ok(0);
    }
    let (first, rest) = number(text)?;
    if let Some(denominator) = rest.strip_prefix('/') {
        let (part, whole) = fraction(first, denominator)?;
        let millionths = part.checked_mul(MILLION.into()).and_then(|scaled| scaled.checked_div(whole));
        return millionths.and_then(|millionths| u64::try_from(millionths).ok()).ok_or(AnswerError::Invalid);
    }

    let (power, counted) = split_magnitude(rest);
    let first = first.shifted(power);
    match counted {
        name if PERCENT.contains(&name) || matches!(name, "nines" | "nine") => {
            Err(mismatch(text, "a share", Unit::Count))
        }
        // Accept a trailing `×`, `times` or the name of what is counted.
        "×" => first.times(MILLION).ok_or(AnswerError::Invalid),
        name if ["ms", "s", "min", "h"].contains(&name) => Err(mismatch(text, "a time", Unit::Count)),
        name if name.chars().all(|c| c.is_ascii_alphabetic() || c == ' ') => {
            first.times(MILLION).ok_or(AnswerError::Invalid)
        }
        _ => Err(AnswerError::Invalid),
    }
}

fn mismatch(text: &str, kind: &str, unit: Unit) -> AnswerError {
    AnswerError::Message(format!(
        "“{text}” is {kind}, which does not fit this question: write {}",
        accepted_forms(unit)
    ))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Asserts the formatted result of parsing `text`, or its error message.
    fn check(text: &str, unit: Unit, expect: &str) {
        let formatted = match parse(text, unit) {
            Ok(value) => value.format(unit),
            Err(error) => error,
        };
        assert_eq!(formatted, expect, "{text}");
    }

    #[test]
    fn common_duration_formats_are_parsed() {
        for text in ["43m 50s", "43:50", "43 min 50 s", "43min50s", "43 minutes and 50 seconds", "2630 s", "= 0:43:50"]
        {
            check(text, Unit::Duration, "43 min 50 s");
        }
        check("0.73 h", Unit::Duration, "43 min 48 s");
        check("0,73 h", Unit::Duration, "43 min 48 s");
        check("1:02:03", Unit::Duration, "1 h 2 min 3 s");
        check("12 ms", Unit::Duration, "12 ms");
        check("1.5e3 ms", Unit::Duration, "1.5 s");
        check("0", Unit::Duration, "0 s");
        check("12", Unit::Ms, "12 ms");
        check("0.012 s", Unit::Ms, "12 ms");
        check("250 µs", Unit::Ms, "0.25 ms");
    }

    #[test]
    fn percentages_fractions_ratios_and_nines_are_parsed() {
        for text in [
            "99.9%",
            "99.9 %",
            "99,9 %",
            "0.999",
            "0,999",
            "９９．９",
            "99.9",
            "three nines",
            "3 nines",
            "999/1000",
            "99.9 percent",
        ] {
            check(text, Unit::Percent, "99.9 %");
        }
        check("1/3", Unit::Percent, "33.33 %");
        check("1/3", Unit::Share, "0.3333");
        check("1e-3", Unit::Percent, "0.1 %");
        check("5 nines", Unit::Percent, "99.999 %");
        check("99.99999999", Unit::Percent, "99.99999999 %");
        check("0", Unit::Percent, "0 %");
        check("100 %", Unit::Share, "1");
    }

    #[test]
    fn counts_are_parsed_with_thousands_separators() {
        check("7", Unit::Count, "7");
        check("None", Unit::Count, "0");
        check("7 replicas", Unit::Count, "7");
        check("2.5", Unit::Count, "2.5");
        check("2,5", Unit::Count, "2.5");
        check("8/3", Unit::Count, "2.667");
        check("1,000,000", Unit::Count, "1000000");
        check("1,234.5", Unit::Count, "1235");
        check("1.234,5", Unit::Count, "1235");
        check("1,234,567.8", Unit::Count, "1234568");
        check("1e6", Unit::Count, "1000000");
    }

    /// Asserts all readings of `text`, formatted.
    fn check_readings(text: &str, unit: Unit, expect: &str) {
        let actual = readings(text, unit).map(|readings| {
            let formatted: Vec<String> = readings.values.iter().map(|value| value.format(unit)).collect();
            formatted.join(", ") + if readings.ambiguity.is_some() { ", if right" } else { "" }
        });
        assert_eq!(actual.unwrap_or_else(|error| error), expect, "{text}");
    }

    #[test]
    fn an_answer_is_read_in_every_plausible_way() {
        for (text, unit, expect) in [
            ("0.5", Unit::Percent, "50 %, 0.5 %"),
            ("99.9", Unit::Percent, "99.9 %"),
            ("0.25", Unit::Share, "0.25"),
            ("8:45", Unit::Duration, "8 min 45 s, 8 h 45 min"),
            ("8:45 h", Unit::Duration, "8 h 45 min"),
            ("1:30 hours", Unit::Duration, "1 h 30 min"),
            ("43:50 min", Unit::Duration, "43 min 50 s"),
            ("8h45", Unit::Duration, "8 h 45 min"),
            ("about 8.8 h", Unit::Duration, "8 h 48 min"),
            ("ca. 9 h", Unit::Duration, "9 h"),
            ("8.75 hours per year", Unit::Duration, "8 h 45 min"),
            ("8.75 h/year", Unit::Duration, "8 h 45 min"),
            ("45", Unit::Duration, "45 min, 45 s, 1 d 21 h, 45 d, if right"),
            ("4,000", Unit::Count, "4000"),
            ("2,667", Unit::Count, "2667, 2.667"),
            ("0,500", Unit::Count, "0.5"),
            ("4.000", Unit::Count, "4, 4000"),
            ("4 000", Unit::Count, "4000"),
            ("4'000", Unit::Count, "4000"),
            ("4k", Unit::Count, "4000"),
            ("W=2", Unit::Count, "2"),
            ("4 thousand", Unit::Count, "4000"),
            ("4 thousand requests", Unit::Count, "4000"),
            ("1.5 million", Unit::Count, "1500000"),
            ("1,500 ms", Unit::Ms, "1500 ms"),
            ("4x4", Unit::Count, "“4x4” cannot be read here: write a number in digits, such as 40 or 2.5"),
        ] {
            check_readings(text, unit, expect);
        }
    }

    #[test]
    fn errors_describe_the_accepted_formats() {
        check("", Unit::Count, "Nothing is written yet");
        check("-3", Unit::Count, "A number below zero cannot be the answer");
        check("soon", Unit::Duration, "“soon” cannot be read here: write a time with its units: d, h, min or s");
        check("43", Unit::Duration, "A time needs its unit: d, h, min or s");
        check("1,000", Unit::Count, "“1,000” could mean 1000 or 1. Write one of those");
        check("120 %", Unit::Percent, "“120 %” is more than the whole: a share is at most 100 %, or 1");
        check(
            "99.9 %",
            Unit::Duration,
            "“99.9 %” is a share, which does not fit this question: write a time with its units: d, h, min or s",
        );
        check(
            "12 ms",
            Unit::Percent,
            "“12 ms” is a time, which does not fit this question: write a percentage or a decimal",
        );
        check(
            "5 %",
            Unit::Count,
            "“5 %” is a share, which does not fit this question: write a number in digits, such as 40 or 2.5",
        );
        for text in ["4 nines", "4 percent"] {
            assert!(matches!(parse(text, Unit::Count), Err(error) if error.contains("is a share")), "{text}");
        }
        check("1/0", Unit::Share, "“1/0” cannot be read here: write a decimal, a fraction or a percentage");
        check("1.2.3", Unit::Count, "“1.2.3” cannot be read here: write a number in digits, such as 40 or 2.5");
        check("43:70", Unit::Duration, "“43:70” cannot be read here: write a time with its units: d, h, min or s");
    }

    proptest! {
        #[test]
        fn arbitrary_input_does_not_panic(text in "\\PC{0,70}") {
            for (_, unit) in Unit::ALL {
                let _ = parse(&text, unit);
            }
        }

        #[test]
        fn number_like_input_does_not_panic(text in "[0-9e.,:/% +msuhdinw-]{0,40}") {
            for (_, unit) in Unit::ALL {
                let _ = parse(&text, unit);
            }
        }

        #[test]
        fn a_formatted_duration_round_trips(us in 0..100_000_000_000_000u64) {
            let time = Tick(us);
            let formatted = Value::Time(time).format(Unit::Duration);
            let Ok(Value::Time(parsed)) = parse(&formatted, Unit::Duration) else { panic!("{formatted}") };
            // The formatted text is precise to 50 ms below a day, to 30 s below two years, and to a day above that.
            let max_error = if us < Tick::DAY.0 { 50_001 } else if us < 2 * Tick::YEAR.0 { 30_000_001 } else { Tick::DAY.0 };
            prop_assert!(parsed.0.abs_diff(us) <= max_error, "{} is read as {}", formatted, parsed);
        }

        #[test]
        fn a_formatted_share_round_trips(up in 1..1_000_000u64) {
            let share = Probability::from_parts(up.into(), (1_000_000 - up).into());
            for unit in [Unit::Percent, Unit::Share] {
                let formatted = Value::Share(share).format(unit);
                let Ok(Value::Share(parsed)) = parse(&formatted, unit) else { panic!("{formatted}") };
                prop_assert!((parsed.up - share.up).abs() <= 6e-4 * share.up.min(share.down), "{}", formatted);
            }
        }
    }
}
