//! Jepsen's text logs, `history.txt` and `jepsen.log`. Lines that are not entries are log messages, and are skipped.
//!
//! ```text
//! INFO  jepsen.util - 3   :invoke   :cas   [1 2]
//! INFO  [jepsen worker 3] jepsen.print: 3   :fail   :cas   [1 2]   :not-leader
//! ```

use faultline_model::analysis::consistency::ParseError;

use super::edn::{read_value, simplify};
use super::events::{Event, Pairing};
use super::recording::Recording;
use super::{Datum, error};

const STAGES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// Reads a text log, or returns `None` if no line is an entry.
pub fn read(text: &str) -> Option<Result<Recording, ParseError>> {
    // A full log ends with an analysis that repeats some entries, without a logger's name.
    let find = if text.lines().any(|line| logged_entry(line).is_some()) { logged_entry } else { bare_entry };
    let mut entries = (1..).zip(text.lines()).filter_map(|(line, text)| Some((line, find(text)?))).peekable();
    entries.peek()?;
    let mut pairing = Pairing::default();
    let added = entries.filter(|(_, (process, _))| *process != "nemesis").try_for_each(|(line, (process, rest))| {
        let incomplete = || error(line, "this entry is incomplete; it needs a type, an operation and a value");
        pairing.add(line, event(process, rest).ok_or_else(incomplete)?)
    });
    Some(added.and_then(|()| pairing.finish("Jepsen log")))
}

/// Finds the entry after the name of one of Jepsen's loggers.
fn logged_entry(line: &str) -> Option<(&str, &str)> {
    line.match_indices("jepsen.").find_map(|(at, _)| {
        let (_, message) = line[at..].split_once([' ', '\t'])?;
        split_entry(message.trim_start_matches([' ', '\t', '-']))
    })
}

/// Finds the entry of a line in `history.txt`, which may have an index in front.
fn bare_entry(line: &str) -> Option<(&str, &str)> {
    split_entry(line).or_else(|| split_entry(line.trim_start().trim_start_matches(|c: char| c.is_ascii_digit())))
}

/// Splits an entry into its process and the rest.
fn split_entry(text: &str) -> Option<(&str, &str)> {
    let (process, rest) = text.trim_start().split_once([' ', '\t'])?;
    let stage = rest.split_whitespace().next()?;
    // The notation's `1 :r(x)1` looks similar.
    let is_keyword = stage.strip_prefix(':')?.bytes().all(|byte| byte.is_ascii_lowercase()) && stage.len() > 1;
    let is_name = process.chars().all(|c| c.is_alphanumeric() || ":-_".contains(c));
    let is_number = process.bytes().all(|byte| byte.is_ascii_digit());
    // A numbered process may have any keyword as its stage, and a named one only a known stage.
    let is_entry = (is_number && is_keyword) || (is_name && STAGES.contains(&stage));
    is_entry.then_some((process.trim_start_matches(':'), rest))
}

fn event(process: &str, rest: &str) -> Option<Event> {
    let (stage, rest) = read_value(rest)?;
    let (function, rest) = read_value(rest)?;
    let has_failed = matches!(stage.text(), Some("fail" | "info"));
    let (value, reason) = value_and_reason(rest, has_failed)?;

    let reason = Some(reason.trim().to_owned()).filter(|reason| !reason.is_empty());
    Some(Event { process: Datum::Atom(process.to_owned()), stage, function, value, reason, ..Event::default() })
}

/// Splits the end of an entry into its value and the reason for its failure, which may be blank.
fn value_and_reason(text: &str, has_failed: bool) -> Option<(Datum, String)> {
    // Tabs separate the fields, whose text is not always in quotes.
    let has_tabs = text.trim_start_matches(' ').starts_with('\t');
    let text = text.trim();
    let (field, reason) = match text.split_once('\t') {
        Some(fields) if has_tabs => fields,
        _ => (text, ""),
    };

    match read_value(&simplify(field)) {
        Some((value, more)) if more.trim().is_empty() => Some((value, reason.to_owned())),
        Some((value, more)) if !has_tabs && has_failed => Some((value, more.to_owned())),
        Some((value @ Datum::List(_), more)) => Some((value, format!("{more} {reason}"))),
        _ if field.is_empty() || field.starts_with(['[', '"']) => None,
        _ => Some((Datum::Atom(field.trim().to_owned()), reason.to_owned())),
    }
}
