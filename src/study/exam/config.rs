//! An exam's configuration and its query string: seed, number of questions, time limit and topics.
//!
//! ```text
//! exam/?seed=7&n=20&minutes=15&topics=cap,quorums
//! ```

use super::question::Ask;
use crate::content::{self, Card, Kind, Topic};
use crate::platform::query::{self, Fields, Note, shortened};
use crate::platform::query_values::{Choices, choice_word, parse_count, parse_seed, take_choice};

/// Filter on the kind of card that an exam asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kinds {
    All,
    /// Only cards that ask for the outcome of a run.
    Predictions,
}

const KINDS: Choices<Kinds> = &[("all", Kinds::All), ("predict", Kinds::Predictions)];

/// Everything that determines an exam, apart from the cards themselves.
#[derive(Debug, Clone, PartialEq)]
pub struct Blueprint {
    pub seed: u64,
    /// Number of questions, from 1 to [`ExamConfig::N_MAX`]. The exam is shorter if the topics have too few.
    pub n: u8,
    /// Time limit, from 1 to [`ExamConfig::MINUTES_MAX`].
    pub minutes: u8,
    /// The topics to sample from. The default is all built-in topics and no user decks, so that everyone with the URL
    /// gets the same exam.
    pub topics: Vec<&'static Topic>,
    pub kinds: Kinds,
}

impl Blueprint {
    pub const N_MAX: u8 = 100;
    pub const MINUTES_MAX: u8 = 240;
    const KEYS: [&str; 5] = ["seed", "n", "minutes", "topics", "kinds"];

    /// Parses a query, which may refer to any of `all_topics`.
    pub fn from_query(query: &str, known: &[&'static Topic]) -> (Blueprint, Vec<Note>) {
        let mut fields = Fields::parse(query);
        let default = Blueprint::default();
        let blueprint = Blueprint {
            seed: fields.take("seed", default.seed, parse_seed),
            n: fields.take("n", default.n, |text| parse_count(text, 1, Blueprint::N_MAX)),
            minutes: fields.take("minutes", default.minutes, |text| parse_count(text, 1, Blueprint::MINUTES_MAX)),
            topics: take_topics(&mut fields, known, &default.topics),
            kinds: take_choice(&mut fields, "kinds", default.kinds, KINDS),
        };
        (blueprint, fields.finish(&Blueprint::KEYS))
    }

    /// Serialises the config. Seed, size and time are written even if they equal the defaults, because defaults may
    /// change and a shared exam must not.
    pub fn to_query(&self) -> String {
        let numbers = [self.seed, self.n.into(), self.minutes.into()].map(|number| number.to_string());
        let mut pairs: Vec<(&str, String)> = Blueprint::KEYS.into_iter().zip(numbers).collect();
        pairs.extend(topics_pair(&self.topics));
        if self.kinds != Kinds::All {
            pairs.push(("kinds", choice_word(self.kinds, KINDS).to_owned()));
        }
        query::write(&pairs)
    }

    /// Returns whether a query identifies one exam. Without a seed, each visit gets a different one.
    pub fn is_named_by(query: &str) -> bool {
        Fields::parse(query).take_text("seed").is_some()
    }

    /// Returns the query without the seed, for a similar exam with different questions.
    pub fn to_open_query(&self) -> String {
        let query = self.to_query();
        query.split_once('&').map_or_else(String::new, |(_, rest)| rest.to_owned())
    }

    /// Returns whether a card passes the filter and can be graded automatically.
    pub fn asks(&self, card: &'static Card) -> bool {
        let is_wanted = self.kinds == Kinds::All || matches!(card.kind, Kind::Predict(_));
        is_wanted && Ask::of(card, self.seed).is_some()
    }

    /// Returns the time limit in milliseconds.
    pub fn limit_ms(&self) -> u64 {
        u64::from(self.minutes) * 60_000
    }
}

impl Default for Blueprint {
    fn default() -> Blueprint {
        Blueprint { seed: 1, n: 20, minutes: 20, topics: content::open_topics().collect(), kinds: Kinds::All }
    }
}

/// Consumes the `topics` parameter and returns the topics in the order of `all_topics`, or `default` if it is absent.
pub fn take_topics(fields: &mut Fields, known: &[&'static Topic], default: &[&'static Topic]) -> Vec<&'static Topic> {
    let Some(text) = fields.take_text("topics") else { return default.to_vec() };
    let ids: Vec<&str> = text.split(',').filter(|id| !id.is_empty()).collect();
    for id in ids.iter().filter(|id| !known.iter().any(|topic| topic.id == **id)) {
        fields.note("topics", format!("there is no topic `{}`; it was left out", shortened(id)));
    }
    known.iter().copied().filter(|topic| ids.contains(&topic.id)).collect()
}

/// Returns the `topics` parameter, or `None` if `topics` is exactly the built-in set.
pub fn topics_pair(topics: &[&'static Topic]) -> Option<(&'static str, String)> {
    let ids: Vec<&str> = topics.iter().map(|topic| topic.id).collect();
    (!content::open_topics().map(|topic| topic.id).eq(ids.iter().copied())).then(|| ("topics", ids.join(",")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn known() -> Vec<&'static Topic> {
        content::open_topics().collect()
    }

    #[test]
    fn an_exam_survives_its_link() {
        for query in
            ["", "seed=7&n=20&minutes=15&topics=cap,quorums", "n=1&minutes=240", "topics=", "kinds=predict&n=12"]
        {
            let (blueprint, notes) = Blueprint::from_query(query, &known());
            assert!(notes.is_empty(), "{query}: {notes:?}");
            assert_eq!(Blueprint::from_query(&blueprint.to_query(), &known()).0, blueprint, "{query}");
        }
        let (blueprint, _) = Blueprint::from_query("topics=quorums,cap", &known());
        assert_eq!(blueprint.to_query(), "seed=1&n=20&minutes=20&topics=quorums,cap");
        assert_eq!(blueprint.to_open_query(), "n=20&minutes=20&topics=quorums,cap");
        assert_eq!(
            [blueprint.to_query(), blueprint.to_open_query()].map(|it| Blueprint::is_named_by(&it)),
            [true, false]
        );
    }

    #[test]
    fn what_a_link_cannot_ask_is_named() {
        let (blueprint, notes) = Blueprint::from_query("seed=x&n=0&minutes=999&topics=cap,own-x&answers=yes", &known());
        assert_eq!((blueprint.seed, blueprint.n, blueprint.minutes, blueprint.topics.len()), (1, 20, 20, 1));
        let notes: Vec<String> = notes.iter().map(Note::to_string).collect();
        assert_eq!(notes.len(), 5, "{notes:?}");
        assert!(notes[1].contains("expected a number from 1 to 100, not `0`; used 20 instead"), "{notes:?}");
        assert!(notes[3].contains("there is no topic `own-x`"), "{notes:?}");
    }

    proptest! {
        #[test]
        fn any_link_is_read_without_a_panic(query in "(seed|n|minutes|topics|=|&|,|[0-9]|cap|\\PC){0,12}") {
            let (blueprint, _) = Blueprint::from_query(&query, &known());
            prop_assert_eq!(Blueprint::from_query(&blueprint.to_query(), &known()).0, blueprint);
        }
    }
}
