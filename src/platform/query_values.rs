//! Parsers for the values in query strings and form fields, with user-facing error messages.

use faultline_model::decimal::Decimal;
use faultline_model::maths::latency::Latency;
use faultline_model::scenario::{BadStep, Step, parse_steps, write_steps};
use faultline_model::tick::{Tick, parse_duration};

use crate::platform::query::{Fields, shortened};

/// The largest seed allowed in a URL: 2^53 − 1, which every language's numbers can represent exactly.
pub const SEED_MAX: u64 = u64::MAX >> 11;

/// Parses a percentage from 0 to 100, with or without `%`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_percent(text: &str) -> Result<Decimal, String> {
    let figures = text.trim().trim_end_matches('%').trim_end().replace(',', ".");
    let number: Decimal = figures.parse().map_err(|error| format!("{error}"))?;
    match number.complement(100) {
        Some(_) => Ok(number),
        None => Err(format!("expected a percentage from 0 to 100, such as 99.9, not `{}`", shortened(text))),
    }
}

/// Parses a seed.
///
/// # Errors
/// Describes the expected input.
pub fn parse_seed(text: &str) -> Result<u64, String> {
    let seed = text.trim().parse().ok().filter(|seed| *seed <= SEED_MAX);
    seed.ok_or_else(|| format!("expected a whole number such as 7, not `{}`", shortened(text)))
}

/// Parses a small integer in `min..=max`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_count(text: &str, min: u8, max: u8) -> Result<u8, String> {
    let count = text.trim().parse().ok().filter(|count| (min..=max).contains(count));
    count.ok_or_else(|| format!("expected a number from {min} to {max}, not `{}`", shortened(text)))
}

/// Parses an integer in `min..=max`, allowing separators and suffixes: `20000`, `20,000`, `20.000`, `20k`, `1.5M`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_whole(text: &str, min: u32, max: u32) -> Result<u32, String> {
    whole(text)
        .filter(|number| (min..=max).contains(number))
        .ok_or_else(|| format!("expected a whole number from {min} to {max}, not `{}`", shortened(text)))
}

fn whole(text: &str) -> Option<u32> {
    let figures: String = text.chars().filter(|c| !matches!(c, ' ' | '\u{a0}' | '\'' | '’')).collect();
    let (figures, mut n_zeros) = match figures.strip_suffix(['k', 'K']) {
        Some(figures) => (figures, 3_usize),
        None => figures.strip_suffix('M').map_or((figures.as_str(), 0), |figures| (figures, 6)),
    };
    let mut parts = figures.split([',', '.']);
    let mut digits = parts.next().filter(|first| !first.is_empty())?.to_owned();
    while let Some(part) = parts.next() {
        // Three digits are a thousands group. Any other count is a fraction, which needs a suffix to make it an
        // integer.
        if part.len() != 3 {
            n_zeros = n_zeros.checked_sub(part.len()).filter(|_| !part.is_empty() && parts.next().is_none())?;
        }
        digits += part;
    }
    (digits + &"0".repeat(n_zeros)).parse().ok()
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
pub fn parse_span(text: &str, min: Tick, max: Tick) -> Result<Tick, String> {
    // A comma before three digits may be a thousands separator. That is ambiguous, so it is rejected.
    let is_decimal = text
        .split_once(',')
        .is_some_and(|(_, after)| after.find(|c: char| !c.is_ascii_digit()).is_some_and(|n_digits| n_digits != 3));
    let mut typed = if is_decimal { text.replace(',', ".") } else { text.to_owned() };
    // A bare number means milliseconds, as it does in scenario steps.
    if typed.trim().ends_with(|c: char| c.is_ascii_digit()) {
        typed = format!("{} ms", typed.trim());
    }
    match parse_duration(&typed) {
        Ok(span) if (min..=max).contains(&span) => Ok(span),
        Ok(_) => {
            Err(format!("expected a duration from {} to {}, not `{}`", min.compact(), max.compact(), shortened(text)))
        }
        Err(_) => Err(format!("expected a time such as 10ms or 2s, not `{}`", shortened(text))),
    }
}

/// The allowed range of the anti-entropy interval.
pub const SYNC: (Tick, Tick) = (Tick(5_000), Tick(10_000_000));

/// Parses the anti-entropy interval, or `off`.
///
/// # Errors
/// Describes the expected input.
pub fn parse_sync(text: &str) -> Result<Option<Tick>, String> {
    match text.trim() {
        "off" => Ok(None),
        text => parse_span(text, SYNC.0, SYNC.1).map(Some),
    }
}

/// Formats the anti-entropy interval.
pub fn show_sync(sync: &Option<Tick>) -> String {
    sync.map_or_else(|| "off".to_owned(), Tick::compact)
}

/// Parses a built-in literal that is known to be valid. Avoids `expect`, which would link the formatting code for all
/// of the model's errors into the wasm bundle.
pub fn ours<T: std::str::FromStr>(text: &str) -> T {
    let Ok(value) = text.parse() else { unreachable!("a text of ours is in the notation") };
    value
}

/// The options of an enumerated setting, as URL name and value.
pub type Choices<T> = &'static [(&'static str, T)];

/// Parses one of `choices` by name.
///
/// # Errors
/// Lists the valid names.
pub fn parse_choice<T: Copy>(text: &str, choices: Choices<T>) -> Result<T, String> {
    let found = choices.iter().find(|(word, _)| *word == text);
    found.map(|(_, choice)| *choice).ok_or_else(|| {
        let words: Vec<&str> = choices.iter().map(|(word, _)| *word).collect();
        format!("expected {}, not `{}`", words.join(", "), shortened(text))
    })
}

/// Removes an enumerated parameter and parses it, falling back to `default` with a warning.
pub fn take_choice<T: Copy + PartialEq>(fields: &mut Fields, key: &str, default: T, choices: Choices<T>) -> T {
    let Some(text) = fields.take_text(key) else { return default };
    parse_choice(&text, choices).unwrap_or_else(|why| {
        fields.note(key, format!("{why}; used {} instead", choice_word(default, choices)));
        default
    })
}

/// Returns a choice's URL name.
pub fn choice_word<T: PartialEq>(value: T, choices: Choices<T>) -> &'static str {
    choices.iter().find(|(_, choice)| *choice == value).map_or("", |(word, _)| word)
}

/// Formats an invalid step's error message.
pub fn said_of(bad: &BadStep) -> String {
    format!("step {}, `{}`: {}", bad.line, shortened(&bad.text), bad.error)
}

/// Serialises steps for a URL, or returns `None` if they equal the default.
pub fn steps_pair(steps: &[Step], default: &str) -> Option<String> {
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
    use faultline_model::ids::{CLIENTS_MAX, Endpoint};
    use faultline_model::scenario::{Action, Links, Wait};
    let of_links = |links: &Links| {
        let mut most = 0;
        faultline_model::network::each(links, &mut |from, to| {
            for end in [from, to] {
                if let Endpoint::Client(client) = end {
                    most = most.max(client + 1);
                }
            }
        });
        most
    };
    let needed = |step: &Step| match &step.deed {
        Action::Ask(ask) => ask.client + 1,
        Action::Partition(links) | Action::Hold(Wait::Links(links)) => of_links(links),
        _ => 0,
    };
    steps.iter().map(needed).fold(at_least, u8::max).min(CLIENTS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_numbers_are_read_as_people_write_them() {
        let table = [("7", 7), ("20,000", 20_000), ("20k", 20_000), ("1 M", 1_000_000), (" 12 ", 12)];
        let table = table.into_iter().chain([("1.5k", 1_500), ("1,5k", 1_500), ("20.000", 20_000), ("20'000", 20_000)]);
        for (text, number) in table {
            assert_eq!(parse_whole(text, 1, 1_000_000), Ok(number), "{text}");
        }
        for text in ["", "k", "-1", "2M", "1.5", "1.2345k", "1.5.5k", "0", "99999M", "é"] {
            assert!(parse_whole(text, 1, 1_000_000).is_err(), "{text}");
        }
    }

    #[test]
    fn a_comma_may_stand_before_the_decimals() {
        assert_eq!(parse_percent("99,95 %").map(|percent| percent.to_string()), Ok("99.95".to_owned()));
        let span = |text| parse_span(text, Tick::ZERO, Tick::MINUTE);
        assert_eq!((span("1,5 s"), span("10 ms")), (Ok(Tick(1_500_000)), Ok(Tick(10_000))));
        assert!(span("1,500 ms").is_err());
    }
}
