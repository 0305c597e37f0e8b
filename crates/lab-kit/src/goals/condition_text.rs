//! The wording of a goal's condition.

use std::fmt;

/// What a condition asks for, and what was measured. It displays as one sentence.
#[derive(Debug, Clone, PartialEq)]
pub struct ConditionText {
    pub wanted: String,
    pub measured: Option<Measured>,
}

/// A measured value. It displays in brackets.
#[derive(Debug, Clone, PartialEq)]
pub enum Measured {
    /// `(now 5)`
    Now(String),
    /// `(now: no outage)`
    NowState(String),
    /// `(this run: 5)`, for a page whose playhead may be at an earlier moment.
    ThisRun(String),
}

impl ConditionText {
    /// Returns `wanted (now value)`.
    pub fn now(wanted: String, value: impl ToString) -> ConditionText {
        ConditionText { wanted, measured: Some(Measured::Now(value.to_string())) }
    }

    /// Returns `wanted (now: state)`.
    pub fn now_state(wanted: String, state: impl ToString) -> ConditionText {
        ConditionText { wanted, measured: Some(Measured::NowState(state.to_string())) }
    }

    /// Returns `wanted (this run: value)`.
    pub fn this_run(wanted: String, value: impl ToString) -> ConditionText {
        ConditionText { wanted, measured: Some(Measured::ThisRun(value.to_string())) }
    }

    /// Returns `label: wanted`, followed by the run's value if that differs.
    pub fn equal(label: &str, wanted: &str, actual: &str) -> ConditionText {
        let text = format!("{label}: {wanted}");
        if actual == wanted { text.into() } else { ConditionText::this_run(text, actual) }
    }

    /// Returns the text that follows what is wanted, with its leading space. It is empty if nothing was measured.
    pub fn suffix(&self) -> String {
        self.measured.as_ref().map(|measured| format!(" {measured}")).unwrap_or_default()
    }
}

impl From<String> for ConditionText {
    fn from(wanted: String) -> ConditionText {
        ConditionText { wanted, measured: None }
    }
}

impl From<&str> for ConditionText {
    fn from(wanted: &str) -> ConditionText {
        wanted.to_owned().into()
    }
}

impl fmt::Display for ConditionText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.wanted, self.suffix())
    }
}

impl fmt::Display for Measured {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Measured::Now(value) => write!(f, "(now {value})"),
            Measured::NowState(state) => write!(f, "(now: {state})"),
            Measured::ThisRun(value) => write!(f, "(this run: {value})"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_measured_value_follows_in_brackets() {
        let wanted = || "At most 3".to_owned();
        assert_eq!(ConditionText::from(wanted()).to_string(), "At most 3");
        assert_eq!(ConditionText::now(wanted(), 5).to_string(), "At most 3 (now 5)");
        assert_eq!(ConditionText::now_state(wanted(), "none").to_string(), "At most 3 (now: none)");
        assert_eq!(ConditionText::this_run(wanted(), 5).to_string(), "At most 3 (this run: 5)");
    }
}
