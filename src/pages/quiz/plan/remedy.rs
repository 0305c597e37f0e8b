//! Notices a topic that is going badly, and chooses the story or the lesson's section that teaches it.

use std::collections::BTreeSet;

use faultline_platform::content::{self, TextBundle, Topic};
use faultline_platform::local_date::DAY_MS;
use faultline_study::problem::ProblemKind;
use faultline_study::progress::Progress;
use faultline_study::progress::activity::Activity;

use super::Teaching;

/// A topic is judged by so many of its latest answers.
const N_JUDGED: usize = 8;
/// An answer is too old to count once so many others have been given, in any topic.
const N_REVIEWS_RECENT: usize = 1_000;
/// It is going badly if at least half of those, and at least this many, are wrong.
const N_MISSES_MIN: usize = 3;

/// The teaching that the plan prescribes for a topic.
#[derive(Debug, PartialEq)]
pub struct Remedy {
    /// The topic's first story, or its lesson once that is finished.
    pub teaching: Teaching,
    /// The lesson's section with the most misses, if that is known.
    pub section: Option<&'static str>,
    pub n_missed: usize,
    pub n_answered: usize,
}

struct Answer {
    /// Unix milliseconds.
    at: u64,
    is_right: bool,
    subject: Subject,
}

#[derive(Clone, Copy, PartialEq)]
enum Subject {
    Card(&'static str),
    /// A kind of problem, and the index of its part.
    Part(&'static ProblemKind, usize),
}

/// Returns a remedy if the student has missed several of a topic's questions since they were last taught it.
pub fn remedy(topic: &'static Topic, progress: &Progress, activity: &Activity) -> Option<Remedy> {
    if content::is_user_topic(topic) {
        return None;
    }

    let taught_at = activity.taught_at(topic);
    let mut answers = card_answers(topic, progress);
    answers.extend(problem_answers(topic, activity));
    answers.retain(|answer| Some(answer.at) > taught_at);
    answers.sort_by_key(|answer| answer.at);

    let judged = &answers[answers.len().saturating_sub(N_JUDGED)..];
    let missed: Vec<Subject> = judged.iter().filter(|answer| !answer.is_right).map(|answer| answer.subject).collect();
    if missed.len() < N_MISSES_MIN || 2 * missed.len() < judged.len() {
        return None;
    }

    let (teaching, section) = match Teaching::of_topic(topic) {
        story @ Teaching::Story(_) if story.finished_at(activity).is_none() => (story, None),
        _ => (Teaching::Lesson(topic), most_missed_section(topic, &missed)),
    };
    Some(Remedy { teaching, section, n_missed: missed.len(), n_answered: judged.len() })
}

/// Lists the answers to a topic's cards. A card that is repeated soon after its answer was shown proves nothing.
fn card_answers(topic: &'static Topic, progress: &Progress) -> Vec<Answer> {
    const REPEAT_MS: u64 = DAY_MS as u64 / 4;
    let cards: BTreeSet<&'static str> =
        content::essential_cards(topic).iter().chain(content::extra_cards(topic)).copied().collect();

    let mut answers: Vec<Answer> = Vec::new();
    let latest = &progress.reviews()[progress.reviews().len().saturating_sub(N_REVIEWS_RECENT)..];
    for review in latest.iter().filter(|review| review.rating.is_some()) {
        let Some(card) = cards.get(review.card.as_str()) else { continue };
        let subject = Subject::Card(card);
        let mut just_before = answers.iter().rev().take_while(|earlier| earlier.at + REPEAT_MS > review.at);
        if !just_before.any(|earlier| earlier.subject == subject) {
            answers.push(Answer { at: review.at, is_right: review.is_right(), subject });
        }
    }
    answers
}

/// Lists the latest answer to each of a topic's calculations and parts of problems.
fn problem_answers(topic: &'static Topic, activity: &Activity) -> Vec<Answer> {
    let answer = |id: &str, subject| {
        activity.result(topic.id, id).map(|result| Answer { at: result.at, is_right: result.is_right, subject })
    };

    let calculations = content::card_ids(topic.id).iter().filter_map(|card| answer(card, Subject::Card(card)));
    let mut answers: Vec<Answer> = calculations.collect();
    for kind in ProblemKind::of_topic(topic) {
        answers.extend((0..kind.n_parts).filter_map(|part| answer(&kind.part_id(part), Subject::Part(kind, part))));
    }
    answers
}

/// Returns the anchor of the section that teaches most of what was `missed`. It needs the topic's cards to have loaded.
fn most_missed_section(topic: &'static Topic, missed: &[Subject]) -> Option<&'static str> {
    let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
    let section = |subject: &Subject| match *subject {
        Subject::Card(id) => {
            let section = cards.iter().find(|card| card.id == id)?.section.as_ref()?;
            (section.topic == topic.id).then_some(section.anchor.as_str())
        }
        Subject::Part(kind, part) => kind.teaching(part)?.own_section(),
    };

    let sections: Vec<&str> = missed.iter().filter_map(section).collect();
    sections.iter().copied().max_by_key(|anchor| sections.iter().filter(|other| *other == anchor).count())
}

#[cfg(test)]
mod tests {
    use faultline_study::progress::Review;
    use faultline_study::testing::activity;

    use super::*;

    /// Answers the essential cards on quorums, one a second from 1000 ms, with a card's position and its rating.
    fn source(answers: &[(usize, &str)], entries: &str) -> Option<(Teaching, Option<&'static str>)> {
        let topic = content::topic("quorums").unwrap();
        let cards = content::essential_cards(topic);
        let mut progress = Progress::default();
        for (nth, (card, rating)) in (1..).zip(answers) {
            progress.merge(&[Review::parse(&format!("{},{nth}000,{rating},choice,,0", cards[*card])).unwrap()]);
        }
        remedy(topic, &progress, &activity(entries)).map(|remedy| (remedy.teaching, remedy.section))
    }

    const THREE_MISSES: [(usize, &str); 3] = [(0, "again"), (1, "again"), (2, "again")];

    #[test]
    fn several_misses_lead_to_the_story_and_then_to_the_lesson_until_it_is_read() {
        assert_eq!(source(&THREE_MISSES[..2], ""), None);
        assert_eq!(source(&THREE_MISSES, ""), Some((Teaching::Story(&content::rows::QUORUM), None)));
        assert_eq!(
            source(&THREE_MISSES, "story,quorum,,1"),
            Some((Teaching::Lesson(content::topic("quorums").unwrap()), Some("leaderless")))
        );
        assert_eq!(source(&THREE_MISSES, "story,quorum,,9000"), None);
        assert_eq!(source(&THREE_MISSES, "story,quorum,,1 reading,quorums,,9000"), None);
    }

    #[test]
    fn new_right_answers_lift_it_but_repeating_the_missed_cards_does_not() {
        let then_right = |cards: [usize; 4]| [&THREE_MISSES[..], &cards.map(|card| (card, "good"))].concat();
        assert!(source(&then_right([0, 1, 2, 0]), "").is_some());
        assert_eq!(source(&then_right([3, 4, 5, 6]), ""), None);
    }
}
