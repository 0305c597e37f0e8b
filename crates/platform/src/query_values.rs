//! Parsers for the values in query strings and form fields, with user-facing error messages.

use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::{BadStep, Step, parse_steps, write_steps};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::{Tick, parse_duration};

use crate::query::{QueryParams, truncate};

/// The largest seed allowed in a URL: 2^53 − 1, which every language's numbers can represent exactly.
pub const SEED_MAX: u64 = u64::MAX >> 11;

/// Parses a percentage from 0 to 100, with or without `%`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_percent(text: &str) -> Result<Decimal, String> {
    let number_text = text.trim().trim_end_matches('%').trim_end().replace(',', ".");
    let number: Decimal = number_text.parse().map_err(|error| format!("{error}"))?;
    match number.complement(100) {
        Some(_) => Ok(number),
        None => Err(format!("expected a percentage from 0 to 100, such as 99.9, not `{}`", truncate(text))),
    }
}

/// Fails on an availability such as `0.9999`, which may be a fraction or a percentage.
///
/// # Errors
/// Gives the spelling of both readings.
fn reject_bare_fraction(text: &str) -> Result<(), String> {
    let is_fraction = |number: &Decimal| *number > Decimal::ZERO && *number <= Decimal::from(1);
    let Some(number) = parse_percent(text).ok().filter(|number| is_fraction(number) && !text.contains('%')) else {
        return Ok(());
    };

    let scale = number.scale().max(2);
    let percent = number.digits_at_scale(scale.into()).and_then(|digits| Decimal::new(digits, scale - 2));
    Err(format!(
        "`{number}` could be a fraction or a percentage; write `{}%` or `{number}%`",
        percent.unwrap_or(number)
    ))
}

/// Parses an availability in percent. Up to 1, it needs its `%`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_availability(text: &str) -> Result<Decimal, String> {
    reject_bare_fraction(text)?;
    parse_percent(text)
}

/// Formats an availability in percent, so that [`parse_availability`] reads it.
pub fn format_availability(percent: &Decimal) -> String {
    with_needed_percent_sign(&percent.to_string())
}

/// Adds `%` to a number that is known to be a percentage, if it could otherwise be a fraction.
pub fn with_needed_percent_sign(percent: &str) -> String {
    if reject_bare_fraction(percent).is_ok() { percent.to_owned() } else { format!("{percent}%") }
}

/// Parses a seed.
///
/// # Errors
/// Describes the expected input.
pub fn parse_seed(text: &str) -> Result<u64, String> {
    let seed = text.trim().parse().ok().filter(|seed| *seed <= SEED_MAX);
    seed.ok_or_else(|| format!("expected a whole number such as 7, not `{}`", truncate(text)))
}

/// Parses a small integer in `min..=max`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_count(text: &str, min: u8, max: u8) -> Result<u8, String> {
    let count = text.trim().parse().ok().filter(|count| (min..=max).contains(count));
    count.ok_or_else(|| format!("expected a number from {min} to {max}, not `{}`", truncate(text)))
}

/// Parses an integer in `min..=max`, allowing separators and suffixes: `20000`, `20,000`, `20.000`, `20k`, `1.5M`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_integer(text: &str, min: u32, max: u32) -> Result<u32, String> {
    parse_with_suffix(text)
        .filter(|number| (min..=max).contains(number))
        .ok_or_else(|| format!("expected a whole number from {min} to {max}, not `{}`", truncate(text)))
}

fn parse_with_suffix(text: &str) -> Option<u32> {
    let compact: String = text.chars().filter(|c| !matches!(c, ' ' | '\u{a0}' | '\'' | '’')).collect();
    let (number, mut n_zeros) = split_magnitude(&compact);

    let mut parts = number.split([',', '.']).peekable();
    let mut digits = parts.next().filter(|first| !first.is_empty())?.to_owned();
    while let Some(part) = parts.next() {
        // Three digits are a thousands group. Any other count is a fraction, which needs a suffix to make it an
        // integer.
        if part.len() != 3 {
            let is_last = parts.peek().is_none();
            if part.is_empty() || !is_last {
                return None;
            }
            n_zeros = n_zeros.checked_sub(part.len())?;
        }
        digits += part;
    }
    (digits + &"0".repeat(n_zeros)).parse().ok()
}

/// Splits off a final `k` or `M`, and returns the number of zeros that it stands for.
fn split_magnitude(text: &str) -> (&str, usize) {
    if let Some(number) = text.strip_suffix(['k', 'K']) {
        return (number, 3);
    }
    text.strip_suffix('M').map_or((text, 0), |number| (number, 6))
}

/// Parses a latency distribution.
///
/// # Errors
/// Describes the expected input.
pub fn parse_latency(text: &str) -> Result<Latency, String> {
    text.parse().map_err(|error| format!("{error}"))
}

/// Parses a duration in `min..=max`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_duration_in(text: &str, min: Tick, max: Tick) -> Result<Tick, String> {
    // A comma before three digits may be a thousands separator. That is ambiguous, so it is rejected.
    let is_decimal = text
        .split_once(',')
        .is_some_and(|(_, after)| after.find(|c: char| !c.is_ascii_digit()).is_some_and(|n_digits| n_digits != 3));
    let mut normalised = if is_decimal { text.replace(',', ".") } else { text.to_owned() };
    // A bare number means milliseconds, as it does in scenario steps.
    if normalised.trim().ends_with(|c: char| c.is_ascii_digit()) {
        normalised = format!("{} ms", normalised.trim());
    }
    match parse_duration(&normalised) {
        Ok(duration) if (min..=max).contains(&duration) => Ok(duration),
        Ok(_) => {
            let range = format!("{} to {}", min.compact(), max.compact());
            let in_seconds = format!("{}s", text.trim());
            let lacks_unit = text.trim().ends_with(|c: char| c.is_ascii_digit())
                && parse_duration(&in_seconds).is_ok_and(|duration| (min..=max).contains(&duration));
            Err(if lacks_unit {
                format!("add a unit, as in `{}`: a bare number means milliseconds", truncate(&in_seconds))
            } else {
                format!("expected a duration from {range}, not `{}`", truncate(text))
            })
        }
        Err(_) => Err(format!("expected a time such as 10ms or 2s, not `{}`", truncate(text))),
    }
}

/// The allowed range of the anti-entropy interval.
pub const SYNC_INTERVAL_RANGE: (Tick, Tick) = (Tick::from_millis(5), Tick::from_secs(10));

/// Parses the anti-entropy interval, or `off`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_sync(text: &str) -> Result<Option<Tick>, String> {
    match text.trim() {
        "off" => Ok(None),
        text => parse_duration_in(text, SYNC_INTERVAL_RANGE.0, SYNC_INTERVAL_RANGE.1).map(Some),
    }
}

/// Formats the anti-entropy interval.
pub fn format_sync(sync: &Option<Tick>) -> String {
    sync.map_or_else(|| "off".to_owned(), Tick::compact)
}

/// Parses a literal in the source code.
///
/// # Panics
/// If it is invalid.
pub fn parse_builtin<T: std::str::FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("invalid literal `{text}`"))
}

/// The options of an enumerated setting, as URL name and value.
pub type Choices<T> = &'static [(&'static str, T)];

/// Parses one of `choices` by name.
///
/// # Errors
/// Lists the valid names.
pub fn parse_choice<T: Copy>(text: &str, choices: Choices<T>) -> Result<T, String> {
    let found = choices.iter().find(|(name, _)| *name == text);
    found.map(|(_, choice)| *choice).ok_or_else(|| {
        let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
        format!("expected {}, not `{}`", names.join(", "), truncate(text))
    })
}

/// Removes an enumerated parameter and parses it, falling back to `default` with a warning.
pub fn take_choice<T: Copy + PartialEq>(params: &mut QueryParams, key: &str, default: T, choices: Choices<T>) -> T {
    let Some(text) = params.take_text(key) else { return default };
    parse_choice(&text, choices).unwrap_or_else(|error| {
        params.warn(key, format!("{error}; used {} instead", choice_name(default, choices)));
        default
    })
}

/// Returns a choice's URL name.
pub fn choice_name<T: PartialEq>(value: T, choices: Choices<T>) -> &'static str {
    choices.iter().find(|(_, choice)| *choice == value).map_or("", |(name, _)| name)
}

/// Formats an invalid step's error message.
pub fn step_error_message(bad: &BadStep) -> String {
    format!("step {}, `{}`: {}", bad.line, truncate(&bad.text), bad.error)
}

/// Serialises steps for a URL, or returns `None` if they equal the default.
pub fn steps_param(steps: &[Step], default: &str) -> Option<String> {
    let text = write_steps(steps);
    (text != write_steps(&parse_steps(default).0)).then_some(text)
}

/// Converts a percentage to a probability in parts per million.
pub fn millionths(percent: Decimal) -> u32 {
    let ppm = u128::from(percent.digits()) * 10_000 / percent.unit();
    u32::try_from(ppm).unwrap_or(1_000_000).min(1_000_000)
}

/// Returns the number of clients that the steps refer to, but at least `at_least`.
pub fn n_clients(steps: &[Step], at_least: u8) -> u8 {
    use faultline_model::sim::scenario::{Action, HoldTarget, Links};
    use faultline_model::units::ids::{CLIENTS_MAX, Endpoint};
    let clients_in = |links: &Links| {
        let mut count = 0;
        faultline_model::sim::network::for_each_link(links, &mut |from, to| {
            for end in [from, to] {
                if let Endpoint::Client(client) = end {
                    count = count.max(client + 1);
                }
            }
        });
        count
    };
    let needed = |step: &Step| match &step.action {
        Action::Request(request) => request.client + 1,
        Action::Partition(links) | Action::Hold(HoldTarget::Links(links)) => clients_in(links),
        _ => 0,
    };
    steps.iter().map(needed).fold(at_least, u8::max).min(CLIENTS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_accept_separators_and_suffixes() {
        let table = [("7", 7), ("20,000", 20_000), ("20k", 20_000), ("1 M", 1_000_000), (" 12 ", 12)];
        let table = table.into_iter().chain([("1.5k", 1_500), ("1,5k", 1_500), ("20.000", 20_000), ("20'000", 20_000)]);
        for (text, number) in table {
            assert_eq!(parse_integer(text, 1, 1_000_000), Ok(number), "{text}");
        }
        for text in ["", "k", "-1", "2M", "1.5", "1.2345k", "1.5.5k", "0", "99999M", "é"] {
            assert!(parse_integer(text, 1, 1_000_000).is_err(), "{text}");
        }
    }

    #[test]
    fn a_decimal_comma_is_accepted() {
        assert_eq!(parse_percent("99,95 %").map(|percent| percent.to_string()), Ok("99.95".to_owned()));
        let duration = |text| parse_duration_in(text, Tick::ZERO, Tick::MINUTE);
        assert_eq!((duration("1,5 s"), duration("10 ms")), (Ok(Tick(1_500_000)), Ok(Tick(10_000))));
        assert!(duration("1,500 ms").is_err());
    }
}
