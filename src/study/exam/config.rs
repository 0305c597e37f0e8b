//! The blueprint of an exam, which is what its link says: how many questions, of which topics, in what time.
//!
//! ```text
//! exam/?seed=7&n=20&minutes=15&topics=cap,quorums
//! ```

use super::question::Ask;
use crate::content::{self, Card, Kind, Topic};
use crate::platform::query::{self, Fields, Note, shortened};
use crate::platform::query_values::{Choices, choice_word, parse_count, parse_seed, take_choice};

/// Which of the cards can be asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kinds {
    All,
    /// Those that ask what a run will come to.
    Predictions,
}

const KINDS: Choices<Kinds> = &[("all", Kinds::All), ("predict", Kinds::Predictions)];

/// What decides an exam, beside the cards.
#[derive(Debug, Clone, PartialEq)]
pub struct Blueprint {
    pub seed: u64,
    /// How many questions it has, from 1 to [`Blueprint::N_MAX`]; fewer if the topics have fewer.
    pub n: u8,
    /// How long it may take, from 1 to [`Blueprint::MINUTES_MAX`].
    pub minutes: u8,
    /// Whose cards are asked. Where the link names none, all of the site, and no deck of the reader's own: everybody
    /// with the link has the same exam.
    pub topics: Vec<&'static Topic>,
    pub kinds: Kinds,
}

impl Blueprint {
    pub const N_MAX: u8 = 100;
    pub const MINUTES_MAX: u8 = 240;
    const KEYS: [&str; 5] = ["seed", "n", "minutes", "topics", "kinds"];

    /// Reads a link; `known` are the topics that it can name.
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

    /// The link's query. All is in it but the topics where they are all: what is usual may change, and an exam may not.
    pub fn to_query(&self) -> String {
        let numbers = [self.seed, self.n.into(), self.minutes.into()].map(|number| number.to_string());
        let mut pairs: Vec<(&str, String)> = Blueprint::KEYS.into_iter().zip(numbers).collect();
        pairs.extend(topics_pair(&self.topics));
        if self.kinds != Kinds::All {
            pairs.push(("kinds", choice_word(self.kinds, KINDS).to_owned()));
        }
        query::write(&pairs)
    }

    /// Whether a link says which exam it is. One that does not leads to another exam each time.
    pub fn is_named_by(query: &str) -> bool {
        Fields::parse(query).take_text("seed").is_some()
    }

    /// The query of an exam of the same kind with other questions: all but the seed.
    pub fn to_open_query(&self) -> String {
        let query = self.to_query();
        query.split_once('&').map_or_else(String::new, |(_, rest)| rest.to_owned())
    }

    /// Whether a card can be asked.
    pub fn asks(&self, card: &'static Card) -> bool {
        let is_wanted = self.kinds == Kinds::All || matches!(card.kind, Kind::Predict(_));
        is_wanted && Ask::of(card, self.seed).is_some()
    }

    /// The limit of time.
    pub fn limit_ms(&self) -> u64 {
        u64::from(self.minutes) * 60_000
    }
}

impl Default for Blueprint {
    fn default() -> Blueprint {
        Blueprint { seed: 1, n: 20, minutes: 20, topics: content::open_topics().collect(), kinds: Kinds::All }
    }
}

/// The topics that a link names, in the order of those that are known; `default` where it names none.
pub fn take_topics(fields: &mut Fields, known: &[&'static Topic], default: &[&'static Topic]) -> Vec<&'static Topic> {
    let Some(text) = fields.take_text("topics") else { return default.to_vec() };
    let ids: Vec<&str> = text.split(',').filter(|id| !id.is_empty()).collect();
    for id in ids.iter().filter(|id| !known.iter().any(|topic| topic.id == **id)) {
        fields.note("topics", format!("there is no topic `{}`; it was left out", shortened(id)));
    }
    known.iter().copied().filter(|topic| ids.contains(&topic.id)).collect()
}

/// How a link names topics; not at all where they are all of the site.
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
