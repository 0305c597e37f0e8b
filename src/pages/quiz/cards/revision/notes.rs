//! Chooses what fits a topic's revision page, from its cards and the glossary, which must have loaded.

use faultline_platform::content::{self, Card, CardKind, Distractor, Inline, Term, Topic, plain};
use faultline_platform::course_path;
use faultline_study::points::points;
use faultline_study::practice::NumericQuestion;
use faultline_study::problem::results::{Drill, missed};
use faultline_study::progress::activity::Activity;
use faultline_study::progress::{Mastery, Progress};

const N_TERMS_MAX: usize = 7;
const N_TRAPS_MAX: usize = 4;
const N_MISTAKES_MAX: usize = 3;
/// The characters that a column has room for. A formula takes the room of [`FORMULA_CHARS`] beside the traps.
const COLUMN_CHARS: usize = 1_250;
const FORMULA_CHARS: usize = 85;
/// The characters that either column of the mistakes has room for.
const MISTAKES_CHARS: usize = 520;
/// The seed of the numbers with which a missed calculation is shown.
const EXAMPLE_SEED: u64 = 1;

/// A false belief with its correction.
#[derive(PartialEq)]
pub struct Trap {
    /// The card of a wrong answer that has no general belief behind it.
    pub card: Option<&'static Card>,
    pub belief: String,
    pub because: &'static [Inline],
}

/// A card that the student last got wrong.
pub struct Mistake {
    pub prompt: Vec<Inline>,
    /// Their choice, if the log tells which it was.
    pub said: Option<&'static [Inline]>,
    pub answer: Vec<Inline>,
}

/// Iterates over the ids of a topic's essential cards and its extra practice.
pub fn studied_cards(topic: &Topic) -> impl Iterator<Item = &'static str> + use<> {
    content::essential_cards(topic).iter().chain(content::extra_cards(topic)).copied()
}

pub fn essential_cards(topic: &Topic) -> impl Iterator<Item = &'static Card> + use<> {
    content::essential_cards(topic).iter().filter_map(|id| content::card(id))
}

/// Returns the terms that a topic's first story names, and then those that its essential cards teach most often.
pub fn terms(topic: &'static Topic) -> Vec<&'static Term> {
    let term_of = |card: &Card| content::terms().iter().find(|term| term.id == card.term);
    let taught: Vec<&Term> = essential_cards(topic).filter_map(term_of).collect();
    let story_terms = course_path::labs_of(topic).next().map_or("", |lab| lab.summary().key_terms);

    let is_in_story = |term: &Term| story_terms.split(", ").any(|name| name.eq_ignore_ascii_case(&term.title));
    let n_cards = |term: &Term| taught.iter().filter(|other| other.id == term.id).count();
    let mut terms = distinct(taught.iter().copied());
    terms.sort_by_key(|term| std::cmp::Reverse((is_in_story(term), n_cards(term))));

    terms.truncate(N_TERMS_MAX);
    fitting(terms, COLUMN_CHARS, |term| term.title.len() + plain(&term.definition).len())
}

/// Returns the traps in a topic's essential cards, starting with those that the student has fallen into.
pub fn traps(topic: &Topic, progress: &Progress, n_formulas: usize) -> Vec<Trap> {
    let mut wrong_choices: Vec<(&Card, &Distractor)> =
        essential_cards(topic).flat_map(|card| card.distractors.iter().map(move |choice| (card, choice))).collect();
    wrong_choices
        .sort_by_cached_key(|(card, choice)| (choice.misconception.is_empty(), chosen(card, progress) != Some(choice)));

    let trap =
        |(card, choice): (&'static Card, &'static Distractor)| match content::misconception(&choice.misconception) {
            Some(known) => Trap { card: None, belief: known.name.clone(), because: &known.explanation },
            None => Trap { card: Some(card), belief: plain(&choice.text), because: &choice.because },
        };
    let mut traps = distinct(wrong_choices.into_iter().map(trap));

    // One wrong answer to a question is enough.
    traps.dedup_by(|later, earlier| later.card.is_some() && later.card == earlier.card);
    traps.truncate(N_TRAPS_MAX);

    let length = |trap: &Trap| {
        trap.card.map_or(0, |it| plain(&it.prompt).len() + plain(&it.answer).len())
            + trap.belief.len()
            + plain(trap.because).len()
    };
    fitting(traps, COLUMN_CHARS - n_formulas * FORMULA_CHARS, length)
}

/// Returns the wrong choice that the student last made, if its misconception identifies it.
fn chosen(card: &'static Card, progress: &Progress) -> Option<&'static Distractor> {
    let belief = progress.latest(&card.id)?.misconception.as_ref()?;
    let mut matching = card.distractors.iter().filter(|choice| choice.misconception == *belief);
    matching.next().filter(|_| matching.next().is_none())
}

/// Returns the cards and calculations of a topic that the student missed last, the latest first.
pub fn mistakes(topic: &'static Topic, progress: &Progress, activity: &Activity) -> Vec<Mistake> {
    let drills = missed(activity, &[topic]);
    let ids: Vec<&str> = studied_cards(topic).collect();
    let is_missed = |(id, mastery): &(&'static str, Mastery)| {
        *mastery == Mastery::Missed || drills.contains(&Drill::Calculation(id))
    };
    let mut missed: Vec<&str> =
        ids.iter().copied().zip(progress.masteries(&ids)).filter(is_missed).map(|(id, _)| id).collect();

    let answered_at =
        |id: &str| progress.latest(id).map(|review| review.at).max(activity.result(topic.id, id).map(|it| it.at));
    missed.sort_by_cached_key(|id| std::cmp::Reverse(answered_at(id)));

    let mistake = |card: &'static Card| {
        let numeric = NumericQuestion::from_card(card, EXAMPLE_SEED);
        let filled = |text: &[Inline]| numeric.as_ref().map_or_else(|| text.to_vec(), |numeric| numeric.text(text));
        let said = chosen(card, progress).map(|choice| choice.text.as_slice());
        let answer = if card.kind == CardKind::Recall { opening(&card.answer) } else { filled(&card.answer) };
        Mistake { prompt: filled(&card.prompt), said, answer }
    };
    let mistakes = missed.into_iter().filter_map(content::card).take(N_MISTAKES_MAX).map(mistake).collect();

    let length = |it: &Mistake| {
        plain(&it.prompt).len().max(plain(&it.answer).len() + it.said.map_or(0, |said| plain(said).len()))
    };
    fitting(mistakes, MISTAKES_CHARS, length)
}

/// Returns the first point of a model answer, and an ellipsis if it has more.
fn opening(answer: &[Inline]) -> Vec<Inline> {
    let mut points = points(answer).into_iter();
    let mut first = points.next().unwrap_or_default();
    first.extend(points.next().map(|_| Inline::Text(" …".to_owned())));
    first
}

/// Keeps the first entries that have no more than `n_chars` together.
fn fitting<T>(entries: Vec<T>, n_chars: usize, length: impl Fn(&T) -> usize) -> Vec<T> {
    let mut n_used = 0;
    let fits = |entry: &T| {
        n_used += length(entry);
        n_used <= n_chars
    };
    entries.into_iter().take_while(fits).collect()
}

/// Keeps the first of each, in order.
fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.contains(&item) {
            kept.push(item);
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use faultline_study::progress::Review;
    use faultline_study::testing::activity;

    use super::super::formulas;
    use super::*;

    fn loaded(topic: &'static Topic) -> &'static Topic {
        content::TextBundle::Cards(topic).texts().unwrap();
        topic
    }

    #[test]
    fn every_topic_has_definitions_and_traps() {
        for topic in content::published_topics().map(loaded) {
            let n_formulas = formulas::of_topic(topic.id).len();
            assert!(terms(topic).len() >= 4 && n_formulas <= 5, "{}", topic.id);
            assert!(traps(topic, &Progress::default(), n_formulas).len() >= 3, "{}", topic.id);
        }
    }

    #[test]
    fn own_mistakes_are_those_of_the_topic_and_their_traps_come_first() {
        let quorums = loaded(content::topic("quorums").unwrap());
        let mut progress = Progress::default();
        let reviews =
            ["leaderless-which-answer,1,again,choice,quorum-votes-on-values,0", "cap-proof,2,again,recall,,0"];
        progress.merge(&reviews.map(|line| Review::parse(line).unwrap()));

        let mistakes = mistakes(quorums, &progress, &activity("wrong,quorums,number-overlap,4"));
        assert_eq!(mistakes.len(), 2);
        assert!(!plain(&mistakes[0].prompt).contains('{'));
        assert_eq!(
            traps(quorums, &progress, 0)[0].belief,
            content::misconception("quorum-votes-on-values").unwrap().name
        );
    }
}
