//! The words that stand between a component's name and its number, as in `disk unavailability 2%`.
//!
//! A name may have several words, so the parser would take any of these for a part of it. [`take`] reads the words whose
//! meaning is known. No list of them is complete, so [`doubt`] questions the others wherever a name is not the likelier
//! reading.

use faultline_model::reliability::block_diagram::{Name, Rating, Spec};
use faultline_model::units::decimal::Decimal;
use faultline_platform::number::Numeral;

use crate::strings::component_label;

/// What words say about the number after them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Meaning {
    Success,
    Failure,
    AnnualFailureRate,
}

/// Words that say nothing by themselves, as in "fails with a probability of".
const FILLERS: [&str; 12] = ["is", "has", "with", "a", "an", "of", "p", "prob", "probability", "chance", "=", ":"];
const SUCCESS_WORDS: [&str; 7] = ["up", "uptime", "availability", "available", "works", "reliability", "reliable"];
const FAILURE_WORDS: [&str; 12] = [
    "fails",
    "fail",
    "failure",
    "failing",
    "down",
    "downtime",
    "unavailability",
    "unavailable",
    "unreliability",
    "crashes",
    "breaks",
    "offline",
];

/// Parts of names that suggest a number about failure.
const FAILURE_STEMS: [&str; 10] =
    ["fail", "unavail", "unreli", "down", "outage", "error", "loss", "crash", "fault", "afr"];
/// Last words after which a number is unlikely to be an availability, however high it is.
const OTHER_QUANTITIES: [&str; 14] = [
    "loss", "lost", "outage", "outages", "error", "errors", "failures", "failed", "risk", "life", "lifetime",
    "latency", "repair", "hours",
];
/// Words that describe several components, or how they are connected.
const STRUCTURE_WORDS: [&str; 15] = [
    "and", "or", "then", "not", "parallel", "series", "both", "each", "twice", "times", "x", "two", "three", "four",
    "five",
];

/// Words with their number.
pub struct Phrase {
    /// Its length in the typed text, in bytes.
    pub length: usize,
    pub meaning: Meaning,
    /// What the strict notation has in its place.
    pub plain: String,
}

/// Reads the phrase that the lower-case `text` starts with. That of a success ends before its number.
///
/// # Errors
/// Returns the question to ask if the number of a failure could mean two things.
pub fn take(text: &str) -> Result<Option<Phrase>, String> {
    let (words, rest) = leading_words(text);
    let Some((numeral, after)) = Numeral::take(rest) else { return Ok(None) };
    let after_sign = ["%", "percent", "per cent"].into_iter().find_map(|sign| after.strip_prefix(sign));
    let ends_value = after.is_empty() || after.starts_with(['>', '|', ')']) || after.starts_with("mttr");

    // In `web a 99%`, the `a` is a part of the name.
    if words.first().is_none_or(|first| ["a", "an", "p"].contains(first)) {
        return Ok(None);
    }
    let significant: Vec<&str> = words.into_iter().filter(|word| !FILLERS.contains(word)).collect();
    let meaning = match significant[..] {
        [word] if SUCCESS_WORDS.contains(&word) => {
            return Ok(Some(Phrase {
                length: text.len() - rest.len(),
                meaning: Meaning::Success,
                plain: String::new(),
            }));
        }
        _ if after_sign.is_none() && !ends_value => return Ok(None),
        [word] if FAILURE_WORDS.contains(&word) => Meaning::Failure,
        ["afr"] | ["annual" | "annualised" | "annualized", "failure", "rate"] => Meaning::AnnualFailureRate,
        ["failure", "rate"] if after_sign.is_some() => return Err(rate_question(numeral.text)),
        _ => return Ok(None),
    };

    let share = if after_sign.is_some() { numeral.value.shifted(-2) } else { numeral.value };
    let (Some(fraction), Some(percent)) = (share.to_decimal(), share.shifted(2).to_decimal()) else { return Ok(None) };
    if after_sign.is_none() && fraction >= Decimal::from(1) {
        let typed = numeral.text;
        return Err(format!("`{} {typed}` needs a unit, such as `{typed}%`", significant.join(" ")));
    }

    let length = after_sign.map_or(text.len() - rest.len() + numeral.text.len(), |after| text.len() - after.len());
    let plain = match meaning {
        Meaning::AnnualFailureRate => format!("rate {fraction}/year"),
        _ => format!("fails {percent}%"),
    };
    Ok(Some(Phrase { length, meaning, plain }))
}

fn rate_question(number: &str) -> String {
    format!(
        "a failure rate needs a unit of time; write `AFR {number}%` for a year, `rate 0.001/h` for an hour, or \
         `fails {number}%` for a probability"
    )
}

/// Splits off the words and the signs of assignment that the text starts with.
fn leading_words(text: &str) -> (Vec<&str>, &str) {
    let mut words = Vec::new();
    let mut rest = text;
    loop {
        let n_letters = rest.bytes().take_while(u8::is_ascii_alphabetic).count();
        let length = if rest.starts_with(['=', ':']) { 1 } else { n_letters };
        // The digit of `up1` is a part of a name.
        if length == 0 || n_letters > 0 && rest[length..].starts_with(|c: char| c.is_ascii_digit()) {
            return (words, rest);
        }
        words.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
}

/// A component as the parser has read it.
pub struct ReadComponent<'a> {
    pub name: &'a Name,
    pub rating: &'a Rating,
    /// The text from which it was read.
    pub typed: &'a str,
    /// Whether a word has said what its number means.
    pub is_explicit: bool,
}

/// Returns the question to ask if a word of a component's name may have been meant as something else.
pub fn doubt(component: &ReadComponent) -> Option<String> {
    let ReadComponent { name, rating, typed, is_explicit } = *component;
    let label = component_label(name);
    let lower = label.to_lowercase();
    let words: Vec<&str> = lower.split(' ').collect();

    // Words that the user has joined are one name, whatever they are.
    let has_spaces = words.len() > 1 && !typed.contains(name.as_str());
    if has_spaces && describes_structure(&words) {
        return Some(format!(
            "`{label}` would be read as the name of one component; write `>` for series, `|` for parallel or `1 of 3` for \
             replicas, or else `{name}` to keep the name"
        ));
    }
    let first_line = typed.trim().lines().next().unwrap_or_default();
    if has_spaces && !first_line.contains(label.split(' ').next_back().unwrap_or_default()) {
        return Some(format!(
            "`{label}` is on two lines, but would be read as one name; put `>` or `|` between components"
        ));
    }

    let Rating::Spec(Spec::Percent { up, .. }) = rating else { return None };
    let last = words[words.len() - 1];
    let is_low = *up < Decimal::from(50);
    let may_be_availability =
        last.parse().is_ok_and(|number: Decimal| (Decimal::from(50)..=Decimal::from(100)).contains(&number));
    // The number of `zone 1` and the letter of `disk B` can only be parts of a name.
    let ends_in_word = last.len() > 1 && last.starts_with(char::is_alphabetic);

    let is_doubtful = is_low && (suggests_failure(&label) || has_spaces && ends_in_word)
        || has_spaces && (OTHER_QUANTITIES.contains(&last) || may_be_availability);
    (is_doubtful && !is_explicit).then(|| {
        let subject = if words.len() > 1 { label.rsplit_once(' ').map_or("", |(first, _)| first) } else { "disk" };
        format!(
            "`{label}` would be read as a name, and {up}% as its availability; write `{subject} fails {up}%` for a probability \
             of failure, or `{label} up {up}%` to keep this reading"
        )
    })
}

pub fn suggests_failure(text: &str) -> bool {
    let lower = text.to_lowercase();
    FAILURE_STEMS.iter().any(|stem| lower.contains(stem))
}

fn describes_structure(words: &[&str]) -> bool {
    let is_multiplier = |word: &&str| word.strip_prefix('x').is_some_and(|count| count.parse::<u32>().is_ok());
    let counts_copies = matches!(words, [.., "replicas" | "copies" | "servers", count] if count.parse::<u32>().is_ok());
    // `server X` and `zone two` are names.
    let (last, others) = words.split_last().unwrap_or((&"", &[]));
    let ends_in_structure = ["parallel", "series", "twice", "each"].contains(last);
    counts_copies
        || ends_in_structure
        || is_multiplier(last)
        || others.iter().any(|word| STRUCTURE_WORDS.contains(word))
}
