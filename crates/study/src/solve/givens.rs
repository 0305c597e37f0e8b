//! The texts of a sheet's fields, and how a solver reads them.

use std::cell::RefCell;

use faultline_platform::format::capitalised;

use super::{Field, Given};

/// The texts that have been entered, by key. A given without one has its example.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Inputs(Vec<(&'static str, String)>);

impl Inputs {
    pub fn set(&mut self, key: &'static str, text: String) {
        match self.0.iter_mut().find(|(other, _)| *other == key) {
            Some((_, old)) => *old = text,
            None => self.0.push((key, text)),
        }
    }

    /// Returns the inputs with one more text.
    pub fn with(mut self, given: &Given, text: impl ToString) -> Inputs {
        self.set(given.key, text.to_string());
        self
    }

    /// Returns what has been entered for a key, if anything.
    pub fn entered(&self, key: &str) -> Option<&str> {
        self.0.iter().find(|(other, _)| *other == key).map(|(_, text)| text.as_str())
    }

    pub fn pairs(&self) -> &[(&'static str, String)] {
        &self.0
    }

    /// Returns the text of a given's field.
    pub fn text(&self, given: &Given) -> String {
        match (self.entered(given.key), &given.field) {
            (Some(text), _) => text.to_owned(),
            (None, Field::Choice(options)) => options(self).into_iter().next().unwrap_or_default().0,
            (None, _) => given.example.to_owned(),
        }
    }

    /// Returns whether a sheet shows a given.
    pub fn shows(&self, given: &Given) -> bool {
        self.entered(given.key).is_some() || (given.is_needed)(self)
    }
}

/// Why a text cannot be used.
#[derive(Debug, Clone, PartialEq)]
pub struct Refusal {
    /// The problem and the fix. Backticks enclose notation.
    pub message: String,
    /// Whether the text is past a limit, which typing on cannot mend.
    pub is_limit: bool,
}

impl Refusal {
    pub fn limit(message: impl Into<String>) -> Refusal {
        Refusal { message: message.into(), is_limit: true }
    }

    /// Returns the message as a sentence, also if a parser has worded it as a clause.
    pub fn sentence(&self) -> String {
        let clause = self.message.trim_end_matches('.');
        match clause.strip_prefix("expected ") {
            Some(wanted) => format!("Enter {}.", wanted.trim_end_matches(", not ``")),
            None => capitalised(format!("{clause}.")),
        }
    }
}

impl From<String> for Refusal {
    fn from(message: String) -> Refusal {
        Refusal { message, is_limit: false }
    }
}

impl From<&str> for Refusal {
    fn from(message: &str) -> Refusal {
        message.to_owned().into()
    }
}

/// A refusal, with the key of the given to change.
#[derive(Debug, Clone, PartialEq)]
pub struct FieldError {
    pub key: &'static str,
    pub refusal: Refusal,
}

impl Given {
    /// Returns the error that asks for a change to this given.
    pub fn error(&self, refusal: impl Into<Refusal>) -> FieldError {
        FieldError { key: self.key, refusal: refusal.into() }
    }
}

/// Removes the `N =` of `N = 3`, if that is the symbol in the given's label.
fn without_symbol(given: &Given, text: String) -> String {
    let is_own = |symbol: &str| given.label.to_lowercase().ends_with(&format!("({})", symbol.trim().to_lowercase()));
    match text.split_once('=') {
        Some((symbol, value)) if is_own(symbol) => value.to_owned(),
        _ => text,
    }
}

/// The givens that a sheet shows, for a solver to read.
pub struct Givens {
    texts: Vec<(&'static str, String)>,
    readings: RefCell<Vec<(&'static str, String)>>,
}

impl Givens {
    pub(super) fn new(shown: &[&'static Given], inputs: &Inputs) -> Givens {
        let texts = shown.iter().map(|given| (given.key, without_symbol(given, inputs.text(given)))).collect();
        Givens { texts, readings: RefCell::default() }
    }

    /// Returns whether the sheet shows a given.
    pub fn has(&self, given: &Given) -> bool {
        self.texts.iter().any(|(key, _)| *key == given.key)
    }

    /// Returns a given's text without the white space around it. It is empty unless the sheet shows the given.
    pub fn text(&self, given: &Given) -> &str {
        self.texts.iter().find(|(key, _)| *key == given.key).map_or("", |(_, text)| text.trim())
    }

    /// Parses a given.
    pub fn read<T>(&self, given: &Given, parse: impl FnOnce(&str) -> Result<T, Refusal>) -> Result<T, FieldError> {
        parse(self.text(given)).map_err(|refusal| given.error(refusal))
    }

    /// Parses a given, unless it is empty.
    pub fn read_optional<T>(
        &self,
        given: &Given,
        parse: impl FnOnce(&str) -> Result<T, Refusal>,
    ) -> Result<Option<T>, FieldError> {
        if self.text(given).is_empty() { Ok(None) } else { self.read(given, parse).map(Some) }
    }

    /// Says how a given was understood, unless that would only repeat its text.
    pub fn read_as(&self, given: &Given, reading: impl Into<String>) {
        let reading = reading.into();
        let is_repeat = reading.split_whitespace().collect::<String>() == self.text(given).replace(' ', "");
        if !is_repeat {
            self.readings.borrow_mut().push((given.key, reading));
        }
    }

    pub(super) fn into_readings(self) -> Vec<(&'static str, String)> {
        self.readings.into_inner()
    }
}
