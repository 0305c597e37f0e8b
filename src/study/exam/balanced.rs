//! Draws a balanced exam: enough worked questions, and then each topic's essentials before its extra practice.
//!
//! A link's `edition` promises that this draw stays the same, so a change needs a new edition.

use faultline_model::prng;
use rand::seq::SliceRandom;

use super::askable::Askable;
use crate::content::{self, Card, Topic};

/// The share of the marks, in per cent, that is for worked questions if the topics have enough.
const WORKED_PERCENT: usize = 40;

/// How soon a question is asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// An essential card that follows one of the topic's stories.
    Central,
    Essential,
    Extra,
    /// A card that is filed under this topic, but taught in another.
    Elsewhere,
}

/// The questions of one topic.
struct Pool {
    /// The questions that have not been drawn, in a seeded order.
    left: Vec<Askable>,
    n_drawn: usize,
}

/// Draws up to `n` questions from one list for each topic. They are returned as they are asked, with the problems last.
pub fn draw(seed: u64, n: usize, by_topic: Vec<Vec<Askable>>) -> Vec<Askable> {
    let mut rng = prng::stream(seed, "exam-balanced", "");
    let mut pools: Vec<Pool> = by_topic.into_iter().map(|left| Pool { left, n_drawn: 0 }).collect();
    pools.iter_mut().for_each(|pool| pool.left.shuffle(&mut rng));
    pools.shuffle(&mut rng);
    let mut drawn = Vec::new();
    while drawn.len() < n && lacks_worked_marks(&drawn, n) {
        // The last places are kept for the topics that have no question yet.
        let n_uncovered = pools.iter().filter(|pool| pool.n_drawn == 0 && !pool.left.is_empty()).count();
        let may_repeat = n - drawn.len() > n_uncovered;
        let Some(next) = take_worked(&mut pools, may_repeat) else { break };
        drawn.push(next);
    }
    while drawn.len() < n {
        let Some(next) = take_essential(&mut pools) else { break };
        drawn.push(next);
    }
    drawn.shuffle(&mut rng);
    let (problems, cards): (Vec<_>, Vec<_>) = drawn.into_iter().partition(|it| matches!(it, Askable::Problem(_)));
    [cards, problems].concat()
}

/// Returns whether the `worked` questions would have too few of the marks in an exam of `n` questions.
fn lacks_worked_marks(worked: &[Askable], n: usize) -> bool {
    let n_worked_marks: usize = worked.iter().map(|it| it.n_marks()).sum();
    let n_marks = n_worked_marks + n - worked.len();
    100 * n_worked_marks < WORKED_PERCENT * n_marks
}

/// Takes a problem in several parts, or else a calculation, from the topic with the fewest questions so far.
fn take_worked(pools: &mut [Pool], may_repeat: bool) -> Option<Askable> {
    take_first(pools, |pool, question| {
        let priority = priority(question);
        let is_topic_available = may_repeat || pool.n_drawn == 0;
        let is_wanted = question.is_worked() && priority != Priority::Elsewhere && is_topic_available;
        // The lowest rank is taken, so a calculation, which has one mark, comes after every problem.
        let is_calculation = question.n_marks() == 1;
        is_wanted.then_some((usize::from(is_calculation), pool.n_drawn, priority))
    })
}

/// Takes the most central question of the topic with the fewest so far. No topic moves on to extra practice while
/// another has essentials left.
fn take_essential(pools: &mut [Pool]) -> Option<Askable> {
    take_first(pools, |pool, question| {
        let priority = priority(question);
        let round = if pool.n_drawn == 0 { Priority::Essential } else { priority.max(Priority::Essential) };
        Some((round as usize, pool.n_drawn, priority))
    })
}

/// Takes the question with the lowest rank. Those without a rank stay.
fn take_first(
    pools: &mut [Pool],
    rank: impl Fn(&Pool, Askable) -> Option<(usize, usize, Priority)>,
) -> Option<Askable> {
    let mut ranked = Vec::new();
    for (topic, pool) in pools.iter().enumerate() {
        ranked.extend(pool.left.iter().enumerate().filter_map(|(at, it)| Some((rank(pool, *it)?, topic, at))));
    }
    let (_, topic, at) = ranked.into_iter().min()?;
    pools[topic].n_drawn += 1;
    Some(pools[topic].left.remove(at))
}

fn priority(question: Askable) -> Priority {
    match question {
        // Further long problems would not fit the time.
        Askable::Problem(kind) if kind.n_parts > 1 => Priority::Extra,
        Askable::Problem(_) => Priority::Essential,
        Askable::Card(topic, card) => card_priority(topic, card),
    }
}

fn card_priority(topic: &'static Topic, card: &Card) -> Priority {
    let id = card.id.as_str();
    let follows_story =
        || topic.labs.iter().filter_map(|lab| content::lab(lab)).any(|lab| lab.story_cards().contains(&id));
    if content::is_user_topic(topic) {
        Priority::Essential
    } else if content::essential_cards(topic).contains(&id) {
        if follows_story() { Priority::Central } else { Priority::Essential }
    } else if content::extra_cards(topic).contains(&id) {
        Priority::Extra
    } else {
        Priority::Elsewhere
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn exam(seed: u64, n: usize, topics: &[&'static Topic]) -> Vec<Askable> {
        draw(seed, n, topics.iter().map(|topic| Askable::in_topics(&[topic])).collect())
    }

    fn topics(ids: &[&str]) -> Vec<&'static Topic> {
        ids.iter().map(|id| content::topic(id).expect("a topic")).collect()
    }

    fn worked_percent(exam: &[Askable]) -> usize {
        let worked: usize = exam.iter().filter(|it| it.is_worked()).map(|it| it.n_marks()).sum();
        100 * worked / exam.iter().map(|it| it.n_marks()).sum::<usize>()
    }

    #[test]
    fn an_exam_on_the_core_topics_has_worked_questions_and_otherwise_essentials() {
        let core = topics(&["reliability", "quorums", "cap", "store"]);
        for (seed, n) in (232_198..232_228).flat_map(|seed| [6, 20, 40].map(|n| (seed, n))) {
            let exam = exam(seed, n, &core);
            assert_eq!(exam.len(), n);
            assert!(worked_percent(&exam) >= WORKED_PERCENT, "{seed}, {n}");
            assert!(exam.iter().all(|it| it.is_worked() || priority(*it) <= Priority::Essential), "{seed}, {n}");
        }
    }

    #[test]
    fn an_exam_on_quorums_tests_whether_reads_overlap_writes() {
        let overlap = ["quorum-half-and-half", "number-smallest-quorum", "problem-votes", "problem-n-r-w"];
        for seed in 0..50 {
            for exam in
                [exam(seed, 6, &topics(&["quorums"])), exam(seed, 20, &topics(&["reliability", "quorums", "cap"]))]
            {
                assert!(exam.iter().any(|it| overlap.contains(&it.id())), "{seed}");
            }
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn every_topic_is_covered_and_no_worked_question_is_left_out_needlessly(seed: u64, n in 1_usize..50, mask: u32) {
            let all = content::published_topics().enumerate();
            let topics: Vec<_> = all.filter(|(at, _)| mask >> at & 1 == 1).map(|(_, topic)| topic).collect();
            let (exam, available) = (exam(seed, n, &topics), Askable::in_topics(&topics));
            prop_assert_eq!(exam.len(), n.min(available.len()));
            prop_assert!(exam.iter().enumerate().all(|(at, it)| !exam[..at].contains(it)));
            let n_covered = topics.iter().filter(|topic| exam.iter().any(|it| it.topic() == **topic)).count();
            prop_assert_eq!(n_covered, n.min(topics.len()));
            let is_spare = |it: &Askable| it.is_worked() && priority(*it) != Priority::Elsewhere && !exam.contains(it);
            if n >= 2 * topics.len() && available.iter().any(is_spare) {
                prop_assert!(worked_percent(&exam) >= WORKED_PERCENT);
            }
        }
    }
}
