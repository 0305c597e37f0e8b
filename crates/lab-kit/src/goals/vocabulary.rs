//! The names and values that a lab's goals can use.

use std::fmt;

use faultline_platform::query::truncate;

/// The ending of a measure's name that stands for both `_min` and `_max`.
const EITHER_BOUND: &str = "_*";
/// The most conditions that the warnings name, for each kind of error.
const N_NAMED: usize = 5;

/// The part of a table's row that needs no run.
pub struct Measure {
    /// The condition's name, which must never change. `lost_*` stands for `lost_min` and `lost_max`.
    name: String,
    example: String,
    check_value: Box<CheckFn>,
    is_listed: bool,
    is_also_live: bool,
}

type CheckFn = dyn Fn(&str) -> Result<(), String>;

impl Measure {
    /// Leaves the row out of the manual and the warnings.
    pub fn unlisted(&mut self) {
        self.is_listed = false;
    }

    /// Lets a live run be judged on the row too, because it depends on the settings alone.
    pub fn also_live(&mut self) {
        self.is_also_live = true;
    }

    fn spellings(&self) -> Vec<String> {
        match self.name.strip_suffix(EITHER_BOUND) {
            Some(stem) => vec![format!("{stem}_min"), format!("{stem}_max")],
            None => vec![self.name.clone()],
        }
    }
}

/// A valid condition. It displays as in an embed's `goal`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Example {
    pub name: String,
    pub value: String,
}

impl fmt::Display for Example {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.name, self.value)
    }
}

/// The reason why a lab cannot use a condition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GoalError {
    UnknownName,
    /// `expected` describes a valid value, without a full stop.
    BadValue {
        expected: String,
        example: Example,
    },
}

/// A lab's measures.
#[derive(Default)]
pub struct Vocabulary {
    measures: Vec<Measure>,
}

/// The row that a condition's name refers to.
pub(super) struct Found {
    pub index: usize,
    /// Whether the value is an upper bound.
    pub is_max: bool,
}

impl Vocabulary {
    /// Checks a condition without evaluating it.
    ///
    /// # Errors
    /// Says whether the name or the value is wrong.
    pub fn check(&self, name: &str, value: &str) -> Result<(), GoalError> {
        let found = self.find(name).ok_or(GoalError::UnknownName)?;
        let measure = &self.measures[found.index];

        (measure.check_value)(value).map_err(|expected| {
            let example = Example { name: name.to_owned(), value: measure.example.clone() };
            GoalError::BadValue { expected, example }
        })
    }

    /// Returns an example of every listed condition, in the table's order.
    pub fn examples(&self) -> Vec<Example> {
        let mut examples = Vec::new();
        for measure in self.measures.iter().filter(|measure| measure.is_listed) {
            for name in measure.spellings() {
                examples.push(Example { name, value: measure.example.clone() });
            }
        }
        examples
    }

    /// Returns whether a live run can be judged on this condition.
    pub fn is_also_live(&self, name: &str) -> bool {
        self.find(name).is_some_and(|found| self.measures[found.index].is_also_live)
    }

    /// Returns what is wrong with an embed's `goal`, such as `n_max:4,reads_survive:2`, and how to fix it.
    pub fn warnings(&self, goal: &str) -> Vec<String> {
        let mut warnings = Vec::new();
        let mut unknown = Vec::new();
        for condition in goal.split(',').filter(|condition| !condition.is_empty()) {
            let quoted = format!("“{}”", truncate(condition));
            let (name, value) = condition.split_once(':').unwrap_or((condition, ""));
            match self.check(name, value) {
                Ok(()) if condition.contains(':') => {}
                // An empty value can be valid, but a name without a colon is not a condition.
                Ok(()) | Err(GoalError::UnknownName) => unknown.push(quoted),
                Err(GoalError::BadValue { expected, example }) => {
                    warnings.push(format!("cannot use {quoted}: {expected}; try “{example}”"));
                }
            }
        }

        warnings.truncate(N_NAMED);
        unknown.truncate(N_NAMED);
        if !unknown.is_empty() {
            let examples: Vec<String> = self.examples().iter().map(Example::to_string).collect();
            warnings.push(format!("there is no {} here; there is {}", unknown.join(", "), examples.join(", ")));
        }
        warnings
    }

    pub(super) fn add(&mut self, name: &str, example: &str, check_value: Box<CheckFn>) -> &mut Measure {
        let index = self.measures.len();
        self.measures.push(Measure {
            name: name.to_owned(),
            example: example.to_owned(),
            check_value,
            is_listed: true,
            is_also_live: false,
        });
        &mut self.measures[index]
    }

    pub(super) fn find(&self, name: &str) -> Option<Found> {
        let index = self.measures.iter().position(|measure| measure.spellings().iter().any(|it| it == name))?;
        Some(Found { index, is_max: name.ends_with("_max") })
    }
}
