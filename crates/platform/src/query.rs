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
const TRACKING_PREFIXES: [&str; 12] =
    ["utm_", "mtm_", "pk_", "mc_", "_hs", "fbclid", "gclid", "gbraid", "wbraid", "msclkid", "twclid", "igsh"];

/// The parameter that stands for a lab's default run. That run's own query is empty, which opens the story instead.
pub const DEFAULT_SCENE: &str = "scene=default";

/// Returns whether a key, or a `key=value` pair, is a tracking parameter.
pub fn is_tracking(key: &str) -> bool {
    TRACKING_PREFIXES.iter().any(|start| key.starts_with(start))
}

/// A query string as it is spelt, for taking it apart without decoding it. [`QueryParams`] reads its values.
#[derive(Debug, Clone, Copy)]
pub struct Query<'a>(&'a str);

impl<'a> Query<'a> {
    /// Wraps a query, with or without its question mark.
    pub fn new(text: &'a str) -> Query<'a> {
        Query(text.strip_prefix('?').unwrap_or(text))
    }

    /// Returns each `key=value` pair.
    pub fn pairs(self) -> impl Iterator<Item = &'a str> {
        self.0.split('&').filter(|pair| !pair.is_empty())
    }

    /// Returns each key with its value, which may be empty.
    pub fn entries(self) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.pairs().map(|pair| pair.split_once('=').unwrap_or((pair, "")))
    }

    pub fn has(self, key: &str) -> bool {
        self.entries().any(|(other, _)| other == key)
    }

    /// Returns the query of the pairs that match, and that of the others.
    pub fn partition(self, matches: &dyn Fn(&str) -> bool) -> [String; 2] {
        let (matching, others): (Vec<&str>, Vec<&str>) = self.pairs().partition(|pair| matches(pair));
        [matching.join("&"), others.join("&")]
    }

    /// Returns the query without the pairs that match.
    pub fn without(self, matches: &dyn Fn(&str) -> bool) -> String {
        let [_, others] = self.partition(matches);
        others
    }
}

/// Returns the key of a `key=value` pair.
pub fn key_of(pair: &str) -> &str {
    pair.split_once('=').map_or(pair, |(key, _)| key)
}

/// Returns the value of a key, as the query spells it.
pub fn value_of<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    Query::new(query).pairs().find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

/// Returns whether a lab's query describes a live run.
pub fn is_live(query: &str) -> bool {
    value_of(query, "live").is_some_and(|until| !matches!(until, "off" | "no"))
}

/// Returns a lab's query without a pause at the end of its live run. A pause at an earlier time stays.
pub fn without_final_pause(query: &str) -> String {
    let is_paused_at_end = is_live(query) && value_of(query, "at") == value_of(query, "live");
    if is_paused_at_end { with_value(query, "at", None) } else { query.to_owned() }
}

/// Returns a query in which `key` has `value`, or is left out if that is `None`.
pub fn with_value(query: &str, key: &str, value: Option<&str>) -> String {
    let others = Query::new(query).pairs().filter(|pair| key_of(pair) != key);
    others.map(str::to_owned).chain(value.map(|value| format!("{key}={value}"))).collect::<Vec<_>>().join("&")
}

/// A warning about an invalid query parameter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueryWarning {
    /// The parameter's name.
    pub key: String,
    /// The problem and the fallback that was used.
    pub message: String,
}

impl fmt::Display for QueryWarning {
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

/// Reverses [`encode_query`].
pub fn decode_query(query: &str) -> String {
    Query::new(query).pairs().map(decode).collect::<Vec<_>>().join("&")
}

/// Encodes a hand-written query from a content file, such as `d=a 99% | b 99%&seed=7`.
///
/// In the input, `%` and `+` are literal and only `&` separates parameters.
pub fn encode_query(query: &str) -> String {
    let pairs: Vec<_> = Query::new(query).entries().map(|(key, value)| (key, value.to_owned())).collect();
    write(&pairs)
}

/// Like [`encode_query`], for a link that must open a lab's run even if all its settings are the defaults.
pub fn encode_scene(query: &str) -> String {
    Some(encode_query(query)).filter(|encoded| !encoded.is_empty()).unwrap_or_else(|| DEFAULT_SCENE.to_owned())
}

/// Parsed query parameters. Callers take them out one by one, and any left at the end are reported as unknown.
#[derive(Debug, Default)]
pub struct QueryParams {
    pairs: Vec<(String, String)>,
    warnings: Vec<QueryWarning>,
}

impl QueryParams {
    /// Parses a query, with or without its question mark.
    pub fn parse(query: &str) -> QueryParams {
        let mut params = QueryParams::default();
        let query = query.strip_prefix('?').unwrap_or(query);
        if query.len() > QUERY_MAX {
            params.warn("link", format!("it is longer than {QUERY_MAX} characters and was not read"));
            return params;
        }
        for (key, value) in Query(query).entries() {
            let key = decode(key);
            let value = decode(value);
            if is_tracking(&key) {
                continue;
            }
            if params.pairs.iter().any(|(known, _)| *known == key) {
                params.warn(&key, "it appears twice in the link; the first value is used");
            } else {
                params.pairs.push((key, value));
            }
        }
        params
    }

    /// Removes and parses a parameter. Returns `default` if it is absent, or if `parse` fails, in which case the error
    /// becomes a warning.
    pub fn take<T>(&mut self, key: &str, default: T, parse: impl FnOnce(&str) -> Result<T, String>) -> T
    where
        T: fmt::Display,
    {
        let Some(value) = self.take_text(key) else { return default };
        parse(&value).unwrap_or_else(|message| {
            self.warn_fallback(key, &message, &default);
            default
        })
    }

    /// Renames a parameter, if its value passes `matches_value` and the new name is not already present.
    pub fn rename(&mut self, from: &str, to: &str, matches_value: fn(&str) -> bool) {
        if self.pairs.iter().any(|(key, _)| key == to) {
            return;
        }
        if let Some((key, _)) = self.pairs.iter_mut().find(|(key, value)| key == from && matches_value(value)) {
            to.clone_into(key);
        }
    }

    /// Returns a parameter's decoded value, and leaves it to be taken.
    pub fn peek(&self, key: &str) -> Option<&str> {
        self.pairs.iter().find(|(known, _)| known == key).map(|(_, value)| value.as_str())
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
            self.warn(key, unknown(&truncate(&name)));
        }
        found
    }

    /// Returns whether the query has this key.
    pub fn has(&self, key: &str) -> bool {
        self.pairs.iter().any(|(known, _)| known == key)
    }

    /// Adds a parameter that the others imply.
    pub fn imply(&mut self, key: &str, value: &str) {
        self.pairs.push((key.to_owned(), value.to_owned()));
    }

    /// Records a warning about a parameter.
    pub fn warn(&mut self, key: &str, message: impl Into<String>) {
        self.warnings.push(QueryWarning { key: key.to_owned(), message: message.into() });
    }

    fn warn_fallback(&mut self, key: &str, message: &str, used: &dyn fmt::Display) {
        self.warn(key, format!("{message}; used {used} instead"));
    }

    /// Returns all warnings, adding one for each leftover parameter that lists the `known` keys.
    pub fn finish(mut self, known: &[&str]) -> Vec<QueryWarning> {
        for (key, _) in std::mem::take(&mut self.pairs) {
            let message = format!("this page has no such setting and ignored it; it knows {}", known.join(", "));
            self.warnings.push(QueryWarning { key: truncate(&key), message });
        }
        self.warnings
    }
}

fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

/// Truncates untrusted text for display.
pub fn truncate(text: &str) -> String {
    const CHARS_MAX: usize = 60;
    truncate_to(text, CHARS_MAX)
}

/// Cuts text off with an ellipsis after `n_chars_max` characters.
pub fn truncate_to(text: &str, n_chars_max: usize) -> String {
    if text.chars().count() <= n_chars_max {
        return text.to_owned();
    }
    text.chars().take(n_chars_max).chain(['…']).collect()
}

/// Returns the keys that have different values in two queries, or that only one of them has.
pub fn differing_keys(one: &str, other: &str) -> Vec<String> {
    let keys = Query::new(one).pairs().chain(Query::new(other).pairs()).map(key_of);
    keys.filter(|key| value_of(one, key) != value_of(other, key)).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_run_that_is_switched_off_is_not_live() {
        assert_eq!(["live=on", "live=0", "live=off", "live=no", "n=3"].map(is_live), [true, true, false, false, false]);
    }

    fn check(query: &str, expect: Expect) {
        let mut params = QueryParams::parse(query);
        let n = params.take("n", 3, |text| text.parse().map_err(|_| format!("`{text}` is not a whole number")));
        let d = params.take_text("d");
        let warnings: Vec<String> = params.finish(&["n", "d"]).iter().map(QueryWarning::to_string).collect();
        expect.assert_eq(&format!("n={n} d={d:?}\n{}", warnings.join("\n")));
    }

    #[test]
    fn values_are_percent_decoded() {
        check(
            "?n=5&d=a+99.9%25+%3E+(b+|+c)",
            expect![[r#"
            n=5 d=Some("a 99.9% > (b | c)")
        "#]],
        );
    }

    #[test]
    fn tracking_parameters_are_silently_ignored() {
        check(
            "fbclid=IwAR0&n=5&utm_source=moodle&utm_source=mail&gclid=1",
            expect![[r#"
                n=5 d=None
            "#]],
        );
    }

    #[test]
    fn invalid_parameters_produce_warnings() {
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
    fn hand_written_queries_are_encoded() {
        assert_eq!(encode_query("d=a 99% | b 99%&seed=7"), "d=a+99%25+|+b+99%25&seed=7");
    }

    proptest! {
        #[test]
        fn any_value_round_trips(value in "\\PC*") {
            let mut params = QueryParams::parse(&write(&[("d", value.clone())]));
            prop_assert_eq!(params.take_text("d"), Some(value));
        }

        #[test]
        fn no_query_panics(query in ".*") {
            QueryParams::parse(&query).finish(&[]);
        }
    }
}
