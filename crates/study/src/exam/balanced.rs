//! Draws a balanced exam: enough worked questions, and then each topic's essentials before its extra practice.
//!
//! Links of edition 4 rely on this draw, with their own ranks and no reluctance. Later links list their questions.

use faultline_model::units::prng;
use faultline_platform::content::{self, Card, ExamRank, LISTING_EDITION, Topic};
use rand::seq::SliceRandom;

use super::askable::Askable;
use super::history::PracticeHistory;

/// The share of the marks, in per cent, that is for worked questions if the topics have enough.
const WORKED_PERCENT: usize = 40;

/// Why a question is asked only if the others run out, from the weakest reason to the strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reluctance {
    None,
    /// A card of the last few days, or a problem below the student's level.
    Familiar,
    JustSeen,
    /// A problem above the student's level, or a card that another topic teaches.
    Untaught,
}

/// A question, with how soon it is asked.
#[derive(Clone, Copy)]
pub struct Candidate {
    question: Askable,
    rank: ExamRank,
    reluctance: Reluctance,
}

impl Candidate {
    /// Ranks a question for an exam of this edition. Without a `history`, the exam is for a whole class.
    pub fn new(question: Askable, edition: u8, history: Option<PracticeHistory>) -> Candidate {
        let rank = rank(question, edition);
        let reluctance = match history {
            None => Reluctance::None,
            Some(_) if rank == ExamRank::Elsewhere => Reluctance::Untaught,
            Some(history) => history.reluctance(question),
        };
        Candidate { question, rank, reluctance }
    }
}

/// The questions of one topic.
struct Pool {
    /// The questions that have not been drawn, in a seeded order.
    left: Vec<Candidate>,
    n_drawn: usize,
}

/// Draws up to `n` questions from one list for each topic. They are returned as they are asked, with the problems last.
pub fn draw(seed: u64, n: usize, by_topic: Vec<Vec<Candidate>>) -> Vec<Askable> {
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
    take_first(pools, |pool, Candidate { question, rank, reluctance }| {
        let is_topic_available = may_repeat || pool.n_drawn == 0;
        let is_taught = rank != ExamRank::Elsewhere && reluctance != Reluctance::Untaught;
        let is_wanted = question.is_worked() && is_taught && is_topic_available;

        // The lowest key is taken, so a calculation, which has one part, comes after every problem. So does an easy problem.
        let is_second_choice = question.n_marks() == 1 || reluctance != Reluctance::None;
        is_wanted.then_some((is_second_choice, reluctance, pool.n_drawn, rank))
    })
}

/// Takes the most central question of the topic with the fewest so far. No topic moves on to extra practice while
/// another has essentials left, nor to a repeat while another has new questions.
fn take_essential(pools: &mut [Pool]) -> Option<Askable> {
    take_first(pools, |pool, Candidate { rank, reluctance, .. }| {
        let round = match pool.n_drawn {
            0 => (Reluctance::None, ExamRank::Essential),
            _ => (reluctance, rank.max(ExamRank::Essential)),
        };
        Some((round, pool.n_drawn, reluctance, rank))
    })
}

/// Takes the question with the lowest key. Those without a key stay.
fn take_first<K: Ord>(pools: &mut [Pool], key: impl Fn(&Pool, Candidate) -> Option<K>) -> Option<Askable> {
    let mut keyed = Vec::new();
    for (topic, pool) in pools.iter().enumerate() {
        keyed.extend(pool.left.iter().enumerate().filter_map(|(at, it)| Some((key(pool, *it)?, topic, at))));
    }
    let (_, topic, at) = keyed.into_iter().min()?;
    pools[topic].n_drawn += 1;
    Some(pools[topic].left.remove(at).question)
}

fn rank(question: Askable, edition: u8) -> ExamRank {
    match question {
        // Further long problems would not fit the time.
        Askable::Problem(kind) if kind.n_parts > 1 => ExamRank::Extra,
        Askable::Problem(_) => ExamRank::Essential,
        Askable::Card(_, card) if edition < LISTING_EDITION => card.released_rank,
        Askable::Card(topic, card) => rank_by_tier(topic, card),
    }
}

fn rank_by_tier(topic: &'static Topic, card: &Card) -> ExamRank {
    let id = card.id.as_str();
    let follows_story =
        || topic.labs.iter().filter_map(|lab| content::lab(lab)).any(|lab| lab.story_cards().contains(&id));
    if content::is_user_topic(topic) {
        ExamRank::Essential
    } else if content::essential_cards(topic).contains(&id) {
        if follows_story() { ExamRank::Central } else { ExamRank::Essential }
    } else if content::extra_cards(topic).contains(&id) {
        ExamRank::Extra
    } else {
        ExamRank::Elsewhere
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn exam(seed: u64, n: usize, topics: &[&'static Topic]) -> Vec<Askable> {
        let candidate = |question| Candidate::new(question, content::CARD_EDITION, None);
        draw(
            seed,
            n,
            topics.iter().map(|topic| Askable::in_topics(&[topic]).into_iter().map(candidate).collect()).collect(),
        )
    }

    fn priority(question: Askable) -> ExamRank {
        rank(question, content::CARD_EDITION)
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
            assert!(exam.iter().all(|it| it.is_worked() || priority(*it) <= ExamRank::Essential), "{seed}, {n}");
        }
    }

    #[test]
    fn an_exam_on_quorums_tests_whether_reads_overlap_writes() {
        let overlap =
            ["quorum-half-and-half", "number-smallest-quorum", "problem-overlap", "problem-votes", "problem-n-r-w"];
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
            let is_spare = |it: &Askable| it.is_worked() && priority(*it) != ExamRank::Elsewhere && !exam.contains(it);
            if n >= 2 * topics.len() && available.iter().any(is_spare) {
                prop_assert!(worked_percent(&exam) >= WORKED_PERCENT);
            }
        }
    }
}
