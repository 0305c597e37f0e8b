//! Builds an exam's questions deterministically from its config and the cards.

use faultline_model::prng::{self, Fnv1a};

use super::config::Blueprint;
use super::question::{Ask, Item};
use super::sampling::{Pool, pick};
use crate::content::{Pack, Topic, plain};

/// The questions of one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct Paper {
    /// The questions in the order they are asked.
    pub items: Vec<Item>,
    /// Short hash of the questions, their choices, their order and the time limit.
    pub name: String,
}

impl Paper {
    /// Samples the questions for `config` from the cards that have loaded.
    pub fn new(blueprint: &Blueprint) -> Paper {
        let cards = |topic: &'static Topic| Pack::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
        let askable = |topic: &'static Topic| cards(topic).iter().filter(|card| blueprint.asks(card));
        let pool = |topic: &&'static Topic| Pool {
            topic: topic.id,
            cards: askable(topic).map(|card| card.id.as_str()).collect(),
        };
        let pools: Vec<Pool> = blueprint.topics.iter().map(pool).collect();
        let find = |id: &str| {
            blueprint.topics.iter().find_map(|topic| {
                let card = cards(topic).iter().find(|card| card.id == id)?;
                Some(Item { topic, card, ask: Ask::of(card, blueprint.seed)? })
            })
        };
        let items: Vec<Item> = pick(blueprint.seed, blueprint.n.into(), &pools).into_iter().filter_map(find).collect();
        let name = name(&items, blueprint.minutes);
        Paper { items, name }
    }

    /// Counts the loaded cards that the exam could ask.
    pub fn n_askable(blueprint: &Blueprint) -> usize {
        let texts = blueprint.topics.iter().filter_map(|topic| Pack::Cards(topic).texts());
        texts.flat_map(|texts| &texts.cards).filter(|card| blueprint.asks(card)).count()
    }
}

/// Computes [`QuestionSet::fingerprint`].
fn name(items: &[Item], minutes: u8) -> String {
    let mut hash = Fnv1a::default();
    let mut take = |text: &str| {
        hash.bytes(text.as_bytes());
        hash.bytes(&[0]);
    };
    take(&minutes.to_string());
    for item in items {
        take(&item.card.id);
        take(&plain(&item.text(&item.card.prompt)));
        item.offered().iter().for_each(|option| take(&option.plain()));
    }
    prng::short_name(hash.mixed())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::{self, Kind};

    fn paper(query: &str) -> Paper {
        let known: Vec<&'static Topic> = content::open_topics().collect();
        Paper::new(&Blueprint::from_query(query, &known).0)
    }

    #[test]
    fn a_link_asks_the_same_questions_with_the_same_choices() {
        let (one, other) = (paper("seed=7&n=12"), paper("seed=7&n=12"));
        assert_eq!(one, other);
        assert_eq!(one.items.len(), 12);
        assert_ne!(one.name, paper("seed=8&n=12").name);
        assert_ne!(one.name, paper("seed=7&n=13").name);
        assert_ne!(one.name, paper("seed=7&n=12&minutes=5").name);
        let orders = |paper: &Paper| paper.items.iter().map(|item| item.ask.clone()).collect::<Vec<_>>();
        assert_ne!(orders(&one), orders(&paper("seed=8&n=12")));
    }

    #[test]
    fn an_exam_can_ask_for_predictions_alone() {
        let paper = paper("kinds=predict&n=12");
        assert_eq!(paper.items.len(), 12);
        assert!(paper.items.iter().all(|item| matches!(item.card.kind, Kind::Predict(_))));
    }

    #[test]
    fn only_cards_with_a_definite_mark_are_asked() {
        let topics: Vec<&'static Topic> = content::open_topics().collect();
        let n_all: usize = topics.iter().map(|topic| topic.n_cards).sum();
        let n = Paper::n_askable(&Blueprint::default());
        assert!(100 < n && n < n_all, "{n} of {n_all}");
    }
}
