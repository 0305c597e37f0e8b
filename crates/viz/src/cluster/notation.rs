//! [`Notation`]: how a run's pictures write its values.

use std::fmt::Display;

use faultline_model::sim::history::Operation;
use faultline_model::units::ids::ShortStr;

use super::view_model::{ValueCard, ValueStyle};

#[derive(Debug, Clone, Copy, Default)]
pub struct Notation {
    /// Whether a value needs its key beside it.
    pub shows_keys: bool,
    /// What stands for no value: the number from which a live run counts.
    pub initial: Option<i64>,
}

impl Notation {
    /// Returns the notation of a scenario, whose values have keys only if there are several.
    pub fn of(operations: &[Operation]) -> Notation {
        Notation { shows_keys: operations.iter().any(|operation| operation.key != operations[0].key), initial: None }
    }

    /// Returns the notation of a live run's counter.
    pub fn counting_from(initial: i64) -> Notation {
        Notation { shows_keys: false, initial: Some(initial) }
    }

    /// Formats `7` or `x=7`.
    pub fn text(self, key: ShortStr, value: impl Display) -> String {
        if self.shows_keys { format!("{key}={value}") } else { value.to_string() }
    }

    /// Like [`Self::text`], for a line such as `x=7`.
    pub fn line(self, line: &str) -> &str {
        line.split_once('=').filter(|_| !self.shows_keys).map_or(line, |(_, value)| value)
    }

    /// Returns one card for a key's values, which may be siblings or none.
    pub fn card<V: Display>(self, key: ShortStr, values: impl IntoIterator<Item = V>) -> ValueCard {
        let mut texts: Vec<String> = values.into_iter().map(|value| value.to_string()).collect();
        texts.dedup();
        if texts.is_empty() {
            texts.push(self.initial.map_or_else(|| "nothing".to_owned(), |initial| initial.to_string()));
        }
        ValueCard::new(self.text(key, texts.join(", ")), ValueStyle::Latest)
    }
}
