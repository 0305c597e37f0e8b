//! Gathers a revision sheet's entries from the cards and the glossary, which must have loaded.

use faultline_platform::content::{self, Card, CardKind, Distractor, Inline, Misconception, Term, TextBundle, Topic};
use faultline_study::practice::NumericQuestion;
use faultline_study::problem::ProblemKind;
use faultline_study::problem::results::{Drill, missed};
use faultline_study::progress::activity::Activity;
use faultline_study::progress::{Mastery, Progress};

use super::formulas::written;

/// The seed of the numbers with which a missed calculation is shown.
const EXAMPLE_SEED: u64 = 1;

/// Something that the student last got wrong.
pub enum OwnMistake {
    Card {
        prompt: Vec<Inline>,
        answer: Vec<Inline>,
        why: Vec<Inline>,
        /// The id of the misconception behind their choice.
        belief: Option<String>,
    },
    Problem(&'static ProblemKind),
}

/// What the sheet says about one topic.
pub struct TopicNotes {
    pub topic: &'static Topic,
    pub terms: Vec<&'static Term>,
    /// Each with its name.
    pub formulas: Vec<(&'static str, &'static str)>,
    pub traps: Vec<&'static Misconception>,
    /// The traps of a topic whose cards name no misconception: each card with its first wrong choice.
    pub wrong_answers: Vec<(&'static Card, &'static Distractor)>,
    /// The cards of an own deck, which has nothing else.
    pub own_cards: Vec<&'static Card>,
}

/// Iterates over the ids of a topic's essential cards and its extra practice.
pub fn studied_cards(topic: &Topic) -> impl Iterator<Item = &'static str> + use<> {
    content::essential_cards(topic).iter().chain(content::extra_cards(topic)).copied()
}

fn card(id: &str) -> Option<&'static Card> {
    TextBundle::Cards(content::topic_of_card(id)?).texts()?.cards.iter().find(|card| card.id == id)
}

/// Lists the cards, calculations and kinds of problem that were last answered wrongly.
pub fn own_mistakes(topics: &[&'static Topic], progress: &Progress, activity: &Activity) -> Vec<OwnMistake> {
    let drills = missed(activity, topics);
    let ids: Vec<&str> = topics.iter().flat_map(|topic| studied_cards(topic)).collect();

    let mut mistakes = Vec::new();
    for (id, mastery) in ids.iter().zip(progress.masteries(&ids)) {
        if mastery == Mastery::Missed || drills.contains(&Drill::Calculation(id)) {
            mistakes.extend(card(id).map(|card| missed_card(card, progress)));
        }
    }
    for drill in drills {
        if let Drill::Problem(kind) = drill {
            mistakes.push(OwnMistake::Problem(kind));
        }
    }
    mistakes
}

fn missed_card(card: &'static Card, progress: &Progress) -> OwnMistake {
    let numeric = NumericQuestion::from_card(card, EXAMPLE_SEED);
    let filled = |text: &[Inline]| numeric.as_ref().map_or_else(|| text.to_vec(), |numeric| numeric.text(text));
    OwnMistake::Card {
        prompt: filled(&card.prompt),
        answer: filled(&card.answer),
        why: filled(&card.why),
        belief: progress.latest(&card.id).and_then(|review| review.misconception.clone()),
    }
}

impl TopicNotes {
    /// Gathers each topic's notes. What several topics share is listed with the first.
    pub fn of_topics(topics: &[&'static Topic], mistakes: &[OwnMistake]) -> Vec<TopicNotes> {
        let mut all: Vec<TopicNotes> = Vec::new();
        for topic in topics {
            let mut notes = TopicNotes::new(topic, mistakes);
            for earlier in &all {
                notes.terms.retain(|term| !earlier.terms.contains(term));
                notes.formulas.retain(|formula| !earlier.formulas.contains(formula));
                notes.traps.retain(|trap| !earlier.traps.contains(trap));
            }
            all.push(notes);
        }
        all
    }

    fn new(topic: &'static Topic, mistakes: &[OwnMistake]) -> TopicNotes {
        let essential: Vec<&Card> = content::essential_cards(topic).iter().filter_map(|id| card(id)).collect();
        if content::is_user_topic(topic) {
            return TopicNotes { own_cards: essential, ..TopicNotes::empty(topic) };
        }

        let terms = essential.iter().filter_map(|card| content::terms().iter().find(|term| term.id == card.term));
        let formulas = studied_cards(topic).filter_map(card).filter_map(|card| match &card.kind {
            CardKind::Numeric(numeric) => written(&numeric.model),
            _ => None,
        });

        let wrong_choices = essential.iter().flat_map(|card| &card.distractors);
        let mut traps = distinct(wrong_choices.filter_map(|choice| content::misconception(&choice.misconception)));
        traps.sort_by_key(|trap| !mistakes.iter().any(|mistake| mistake.shows(trap)));

        let first_wrong_answers = essential.iter().filter_map(|card| Some((*card, card.distractors.first()?)));
        let wrong_answers = if traps.is_empty() { first_wrong_answers.collect() } else { Vec::new() };

        let terms = distinct(terms);
        let formulas = distinct(formulas);
        TopicNotes { terms, formulas, traps, wrong_answers, ..TopicNotes::empty(topic) }
    }

    fn empty(topic: &'static Topic) -> TopicNotes {
        TopicNotes { topic, terms: vec![], formulas: vec![], traps: vec![], wrong_answers: vec![], own_cards: vec![] }
    }
}

impl OwnMistake {
    fn shows(&self, trap: &Misconception) -> bool {
        matches!(self, OwnMistake::Card { belief: Some(id), .. } if *id == trap.id)
    }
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

    use super::*;

    #[test]
    fn every_topic_has_definitions_and_traps() {
        for topic in content::published_topics() {
            let notes = TopicNotes::new(topic, &[]);
            assert!(!notes.terms.is_empty(), "{}", topic.id);
            assert!(notes.traps.len() + notes.wrong_answers.len() >= 3, "{}", topic.id);
        }
    }

    #[test]
    fn own_mistakes_are_those_of_the_ticked_topics_and_their_traps_come_first() {
        let quorums = [content::topic("quorums").unwrap()];
        let mut progress = Progress::default();
        let reviews =
            ["leaderless-which-answer,1,again,choice,quorum-votes-on-values,0", "cap-proof,2,again,recall,,0"];
        progress.merge(&reviews.map(|line| Review::parse(line).unwrap()));
        let activity = activity("wrong,quorums,problem-overlap-a,3 wrong,quorums,number-overlap,4");

        let mistakes = own_mistakes(&quorums, &progress, &activity);
        assert!(matches!(mistakes[..], [OwnMistake::Card { .. }, OwnMistake::Card { .. }, OwnMistake::Problem(_)]));
        assert_eq!(TopicNotes::of_topics(&quorums, &mistakes)[0].traps[0].id, "quorum-votes-on-values");
    }
}
