//! Builds an exam's questions deterministically from its config and the cards.

use faultline_model::prng::{self, Fnv1a};

use super::config::ExamConfig;
use super::question::{ExamQuestion, QuestionKind};
use super::sampling::{Pool, sample};
use crate::content::{TextBundle, Topic, plain};

/// The questions of one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionSet {
    /// The questions in the order they are asked.
    pub items: Vec<ExamQuestion>,
    /// Short hash of the questions, their choices, their order and the time limit.
    pub fingerprint: String,
}

impl QuestionSet {
    /// Samples the questions for `config` from the cards that have loaded.
    pub fn new(config: &ExamConfig) -> QuestionSet {
        let cards = |topic: &'static Topic| TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
        let eligible = |topic: &'static Topic| cards(topic).iter().filter(|card| config.is_eligible(card));
        let pool = |topic: &&'static Topic| Pool {
            topic: topic.id,
            cards: eligible(topic).map(|card| card.id.as_str()).collect(),
        };
        let pools: Vec<Pool> = config.topics.iter().map(pool).collect();
        let find = |id: &str| {
            config.topics.iter().find_map(|topic| {
                let card = cards(topic).iter().find(|card| card.id == id)?;
                Some(ExamQuestion { topic, card, kind: QuestionKind::from_card(card, config.seed)? })
            })
        };
        let items: Vec<ExamQuestion> =
            sample(config.seed, config.n.into(), &pools).into_iter().filter_map(find).collect();
        let hash = fingerprint(&items, config.minutes);
        QuestionSet { items, fingerprint: hash }
    }

    /// Counts the loaded cards that the exam could ask.
    pub fn n_eligible(config: &ExamConfig) -> usize {
        let texts = config.topics.iter().filter_map(|topic| TextBundle::Cards(topic).texts());
        texts.flat_map(|texts| &texts.cards).filter(|card| config.is_eligible(card)).count()
    }
}

/// Computes [`QuestionSet::fingerprint`].
fn fingerprint(items: &[ExamQuestion], minutes: u8) -> String {
    let mut hash = Fnv1a::default();
    let mut feed = |text: &str| {
        hash.bytes(text.as_bytes());
        hash.bytes(&[0]);
    };
    feed(&minutes.to_string());
    for item in items {
        feed(&item.card.id);
        feed(&plain(&item.text(&item.card.prompt)));
        item.options().iter().for_each(|option| feed(&option.plain()));
    }
    prng::base32_id(hash.finalize())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::{self, CardKind};

    fn question_set(query: &str) -> QuestionSet {
        let all_topics: Vec<&'static Topic> = content::published_topics().collect();
        QuestionSet::new(&ExamConfig::from_query(query, &all_topics).0)
    }

    #[test]
    fn the_same_query_gives_the_same_questions_and_choices() {
        let (one, other) = (question_set("seed=7&n=12"), question_set("seed=7&n=12"));
        assert_eq!(one, other);
        assert_eq!(one.items.len(), 12);
        assert_ne!(one.fingerprint, question_set("seed=8&n=12").fingerprint);
        assert_ne!(one.fingerprint, question_set("seed=7&n=13").fingerprint);
        assert_ne!(one.fingerprint, question_set("seed=7&n=12&minutes=5").fingerprint);
        let orders = |questions: &QuestionSet| questions.items.iter().map(|item| item.kind.clone()).collect::<Vec<_>>();
        assert_ne!(orders(&one), orders(&question_set("seed=8&n=12")));
    }

    #[test]
    fn an_exam_can_ask_for_predictions_alone() {
        let questions = question_set("kinds=predict&n=12");
        assert_eq!(questions.items.len(), 12);
        assert!(questions.items.iter().all(|item| matches!(item.card.kind, CardKind::Predict(_))));
    }

    #[test]
    fn only_auto_gradable_cards_are_asked() {
        let topics: Vec<&'static Topic> = content::published_topics().collect();
        let n_all: usize = topics.iter().map(|topic| topic.n_cards).sum();
        let n = QuestionSet::n_eligible(&ExamConfig::default());
        assert!(100 < n && n < n_all, "{n} of {n_all}");
    }
}
