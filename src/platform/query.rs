//! Query string parsing and serialisation. The URL holds a lab's whole configuration as readable parameters.
//!
//! ```text
//! ?d=lb+99.99%25+%3E+2+of+3+app+99.9%25&seed=7
//! ```
//!
//! Parsing never fails. An unknown, duplicate or out-of-range parameter produces a [`QueryWarning`] that names it and
//! the fallback. Percent-encoding is minimal, to keep URLs readable.

use std::fmt;

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};

/// The maximum query length in bytes, far above any real query.
pub const QUERY_MAX: usize = 16_384;

/// The characters to percent-encode: those that browsers encode in a query, and the delimiters. A space is written as
/// `+` instead.
const ENCODED: &AsciiSet =
    &CONTROLS.add(b'"').add(b'#').add(b'<').add(b'>').add(b'%').add(b'&').add(b'+').add(b'\'').add(b'`');

/// Prefixes of tracking parameters, which are silently ignored.
const TRACKING: [&str; 12] =
    ["utm_", "mtm_", "pk_", "mc_", "_hs", "fbclid", "gclid", "gbraid", "wbraid", "msclkid", "twclid", "igsh"];

/// A warning about an invalid query parameter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// The parameter's name.
    pub key: String,
    /// The problem and the fallback that was used.
    pub message: String,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.key, self.message)
    }
}

/// Serialises pairs as a query string, in order and without the question mark.
pub fn write(pairs: &[(&str, String)]) -> String {
    let encode = |text: &str| utf8_percent_encode(text, ENCODED).to_string().replace(' ', "+");
    let pairs = pairs.iter().map(|(key, value)| format!("{}={}", encode(key), encode(value)));
    pairs.collect::<Vec<_>>().join("&")
}

/// Encodes a hand-written query from a content file, such as `d=a 99% | b 99%&seed=7`.
///
/// In the input, `%` and `+` are literal and only `&` separates parameters.
pub fn from_readable(query: &str) -> String {
    let pairs: Vec<_> = query
        .split('&')
        .filter(|pair| !pair.is_empty())
        .map(|pair| pair.split_once('=').unwrap_or((pair, "")))
        .map(|(key, value)| (key, value.to_owned()))
        .collect();
    write(&pairs)
}

/// Parsed query parameters. Callers take them out one by one, and any left at the end are reported as unknown.
#[derive(Debug, Default)]
pub struct Fields {
    pairs: Vec<(String, String)>,
    notes: Vec<Note>,
}

impl Fields {
    /// Parses a query, with or without its question mark.
    pub fn parse(query: &str) -> Fields {
        let mut fields = Fields::default();
        let query = query.strip_prefix('?').unwrap_or(query);
        if query.len() > QUERY_MAX {
            fields.note("link", format!("it is longer than {QUERY_MAX} characters and was not read"));
            return fields;
        }
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            let (key, value) = (decode(key), decode(value));
            if TRACKING.iter().any(|start| key.starts_with(start)) {
                continue;
            }
            if fields.pairs.iter().any(|(known, _)| *known == key) {
                fields.note(&key, "it appears twice in the link; the first value is used");
            } else {
                fields.pairs.push((key, value));
            }
        }
        fields
    }

    /// Removes and parses a parameter. Returns `default` if it is absent, or if `parse` fails, in which case the error
    /// becomes a warning.
    pub fn take<T>(&mut self, key: &str, default: T, parse: impl FnOnce(&str) -> Result<T, String>) -> T
    where
        T: fmt::Display,
    {
        let Some(value) = self.take_text(key) else { return default };
        parse(&value).unwrap_or_else(|message| {
            self.note_unused(key, &message, &default);
            default
        })
    }

    /// Renames a parameter, if its value passes `matches_value` and the new name is not already present.
    pub fn rename(&mut self, from: &str, to: &str, is_meant: fn(&str) -> bool) {
        if self.pairs.iter().any(|(key, _)| key == to) {
            return;
        }
        if let Some((key, _)) = self.pairs.iter_mut().find(|(key, value)| key == from && is_meant(value)) {
            to.clone_into(key);
        }
    }

    /// Removes a parameter and returns its decoded value.
    pub fn take_text(&mut self, key: &str) -> Option<String> {
        let at = self.pairs.iter().position(|(known, _)| known == key)?;
        Some(self.pairs.remove(at).1)
    }

    /// Removes the parameters with these keys and returns them in query order.
    pub fn take_all(&mut self, keys: &[&str]) -> Vec<(String, String)> {
        self.pairs.extract_if(.., |(key, _)| keys.contains(&key.as_str())).collect()
    }

    /// Removes a parameter and looks its value up with `find`. If that fails, `unknown` builds the warning, which
    /// should name the fallback.
    pub fn take_known<T>(
        &mut self,
        key: &str,
        find: impl FnOnce(&str) -> Option<T>,
        unknown: impl FnOnce(&str) -> String,
    ) -> Option<T> {
        let name = self.take_text(key)?;
        let found = find(&name);
        if found.is_none() {
            self.note(key, unknown(&shortened(&name)));
        }
        found
    }

    /// Records a warning about a parameter.
    pub fn note(&mut self, key: &str, message: impl Into<String>) {
        self.notes.push(Note { key: key.to_owned(), message: message.into() });
    }

    fn note_unused(&mut self, key: &str, message: &str, used: &dyn fmt::Display) {
        self.note(key, format!("{message}; used {used} instead"));
    }

    /// Returns all warnings, adding one for each leftover parameter that lists the `known` keys.
    pub fn finish(mut self, known: &[&str]) -> Vec<Note> {
        for (key, _) in std::mem::take(&mut self.pairs) {
            let message = format!("this page has no such setting and ignored it; it knows {}", known.join(", "));
            self.notes.push(Note { key: shortened(&key), message });
        }
        self.notes
    }
}

fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

/// Truncates untrusted text for display.
pub fn shortened(text: &str) -> String {
    const SHOWN_MAX: usize = 60;
    if text.chars().count() <= SHOWN_MAX {
        return text.to_owned();
    }
    text.chars().take(SHOWN_MAX).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    fn check(query: &str, expect: Expect) {
        let mut fields = Fields::parse(query);
        let n = fields.take("n", 3, |text| text.parse().map_err(|_| format!("`{text}` is not a whole number")));
        let d = fields.take_text("d");
        let notes: Vec<String> = fields.finish(&["n", "d"]).iter().map(Note::to_string).collect();
        expect.assert_eq(&format!("n={n} d={d:?}\n{}", notes.join("\n")));
    }

    #[test]
    fn a_link_reads_as_it_was_written() {
        check(
            "?n=5&d=a+99.9%25+%3E+(b+|+c)",
            expect![[r#"
            n=5 d=Some("a 99.9% > (b | c)")
        "#]],
        );
    }

    #[test]
    fn what_counts_visitors_is_not_spoken_of() {
        check(
            "fbclid=IwAR0&n=5&utm_source=moodle&utm_source=mail&gclid=1",
            expect![[r#"
                n=5 d=None
            "#]],
        );
    }

    #[test]
    fn what_cannot_be_used_is_named() {
        check(
            "n=five&n=6&colour=red&d=%ff%",
            expect![[r#"
                n=3 d=Some("�%")
                n: it appears twice in the link; the first value is used
                n: `five` is not a whole number; used 3 instead
                colour: this page has no such setting and ignored it; it knows n, d"#]],
        );
    }

    #[test]
    fn an_authors_query_needs_no_encoding() {
        assert_eq!(from_readable("d=a 99% | b 99%&seed=7"), "d=a+99%25+|+b+99%25&seed=7");
    }

    proptest! {
        #[test]
        fn every_value_survives_a_link(value in "\\PC*") {
            let mut fields = Fields::parse(&write(&[("d", value.clone())]));
            prop_assert_eq!(fields.take_text("d"), Some(value));
        }

        #[test]
        fn any_text_is_read_without_a_panic(query in ".*") {
            Fields::parse(&query).finish(&[]);
        }
    }
}
