//! Builds an exam's questions deterministically from its config and the cards.

use faultline_model::prng::{self, Fnv1a};

use super::attempt::Attempt;
use super::config::ExamConfig;
use super::received_link::cards_in_link;
use super::sampling::{Pool, sample};
use crate::content::{Card, CardKind, TextBundle, Topic, plain};
use crate::study::question::{Question, QuestionKind};

/// The questions of one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionSet {
    /// The questions in the order they are asked.
    pub items: Vec<Question>,
    /// Short hash of the questions, their choices, their order and the time limit.
    pub fingerprint: String,
}

impl QuestionSet {
    /// Samples the questions for `config` from the cards that have loaded.
    pub fn new(config: &ExamConfig) -> QuestionSet {
        let eligible = |topic: &'static Topic| cards_of(config, topic).iter().filter(|card| config.is_eligible(card));
        let pool = |topic: &&'static Topic| Pool {
            topic: topic.id,
            cards: eligible(topic).map(|card| card.id.as_str()).collect(),
        };
        let pools: Vec<Pool> = config.topics.iter().map(pool).collect();
        let items: Vec<Question> =
            sample(config.seed, config.n.into(), &pools).into_iter().filter_map(|id| find(config, id, None)).collect();
        let hash = fingerprint(&items, config.minutes);
        QuestionSet { items, fingerprint: hash }
    }

    /// Returns whether any question has numbers that can differ between students.
    pub fn has_calculations(&self) -> bool {
        self.items.iter().any(|question| matches!(question.card.kind, CardKind::Numeric(_)))
    }

    /// Returns the questions that an attempt at this exam was begun with, even if cards have been added or reworded
    /// since. A damaged attempt, or one whose cards are gone, gets the exam's current questions.
    pub fn of_attempt(&self, config: &ExamConfig, attempt: &Attempt) -> QuestionSet {
        let numbers = config.has_own_numbers.then_some(attempt.clock.started_at);
        let saved: Option<Vec<Question>> = attempt.answers.iter().map(|it| find(config, &it.card, numbers)).collect();
        match saved.filter(|items| items.len() == self.items.len() || attempt.fingerprint != self.fingerprint) {
            Some(items) if !items.is_empty() => QuestionSet { items, fingerprint: attempt.fingerprint.clone() },
            _ => self.clone(),
        }
    }

    /// Counts the loaded cards that the exam could ask.
    pub fn n_eligible(config: &ExamConfig) -> usize {
        config.topics.iter().flat_map(|topic| cards_of(config, topic)).filter(|card| config.is_eligible(card)).count()
    }
}

fn cards_of(config: &ExamConfig, topic: &'static Topic) -> &'static [Card] {
    let loaded = TextBundle::Cards(topic).texts().map(|texts| texts.cards.as_slice());
    cards_in_link(config.seed, topic.id).or(loaded).unwrap_or_default()
}

/// Instantiates the card with this id, if it is in one of the exam's topics. A calculation draws from the seed
/// `numbers`, if there is one.
fn find(config: &ExamConfig, id: &str, numbers: Option<u64>) -> Option<Question> {
    config.topics.iter().find_map(|topic| {
        let card = cards_of(config, topic).iter().find(|card| card.id == id)?;
        let is_calculation = matches!(card.kind, CardKind::Numeric(_));
        let own = numbers.filter(|_| is_calculation).and_then(|seed| QuestionKind::from_card(card, seed));
        Some(Question { topic, card, kind: own.or_else(|| QuestionKind::from_card(card, config.seed))? })
    })
}

/// Computes [`QuestionSet::fingerprint`].
fn fingerprint(items: &[Question], minutes: u8) -> String {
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
    fn only_some_exams_have_calculations() {
        let has_calculations = |query| question_set(query).has_calculations();
        assert_eq!(["kinds=calculate&n=3", "topics=consensus&n=20"].map(has_calculations), [true, false]);
    }

    #[test]
    fn with_own_numbers_each_attempt_has_the_same_cards_and_keeps_its_numbers() {
        let all_topics: Vec<&'static Topic> = content::published_topics().collect();
        let begun_at = |query: &str, now: u64| {
            let (config, _) = ExamConfig::from_query(query, &all_topics);
            let questions = QuestionSet::new(&config);
            questions.of_attempt(&config, &Attempt::begin(&questions, query.to_owned(), now))
        };
        let [ana, ana_again, ben] = [1, 1, 2].map(|now| begun_at("kinds=calculate&n=10&numbers=own", now));
        let cards = |set: &QuestionSet| set.items.iter().map(|item| item.card.id.clone()).collect::<Vec<_>>();
        assert_eq!((cards(&ana), &ana.fingerprint), (cards(&ben), &ben.fingerprint));
        assert_ne!(ana.items, ben.items);
        assert_eq!(ana, ana_again);
        assert_eq!(begun_at("kinds=calculate&n=10", 1), begun_at("kinds=calculate&n=10", 2));
    }

    #[test]
    fn a_released_attempt_opens_with_its_cards_answers_and_marks() {
        let all_topics: Vec<&'static Topic> = content::published_topics().collect();
        for (text, score) in [
            (include_str!("../../../tests/saved/exam-1.txt"), (5, 20)),
            (include_str!("../../../tests/saved/exam-1-handed-in.txt"), (3, 10)),
        ] {
            let saved = Attempt::parse(text).expect("a released format parses");
            let (config, _) = ExamConfig::from_query(&saved.query, &all_topics);
            let questions = QuestionSet::new(&config).of_attempt(&config, &saved);
            assert_eq!(saved.clone().aligned_to(&questions), saved);
            assert_eq!(super::super::Report::new(&config, &questions, &saved).score(), score);
        }
    }

    /// If this fails after adding a card, give that card the latest `edition`.
    #[test]
    fn a_released_link_keeps_its_cards() {
        const N_RELEASED_TOPICS: usize = 17;
        let all: Vec<&str> = content::published_topics().take(N_RELEASED_TOPICS).map(|topic| topic.id).collect();
        let questions = question_set(&format!("seed=7&n=100&topics={}", all.join(",")));
        let mut hash = Fnv1a::default();
        questions.items.iter().for_each(|item| hash.bytes(item.card.id.as_bytes()));
        expect_test::expect!["rk06xnz"].assert_eq(&prng::base32_id(hash.finalize()));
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
