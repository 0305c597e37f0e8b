//! The questions that an exam link draws.

use faultline_model::units::prng::{self, Fnv1a};
use faultline_platform::content::{self, CardKind, Topic};
use faultline_study::exam::{Askable, Attempt, Attempts, Item, QuestionSet, Report};
use faultline_study::problem::KINDS;
use faultline_study::question::Response;
use faultline_study::testing::right_response;

use super::{config, paper, pose, question_set, sitting};

#[test]
fn the_same_query_gives_the_same_questions_and_choices() {
    let (one, other) = (question_set("seed=7&n=12"), question_set("seed=7&n=12"));
    assert_eq!(one, other);
    assert_eq!(one.items.len(), 12);
    assert_ne!(one.fingerprint, question_set("seed=8&n=12").fingerprint);
    assert_ne!(one.fingerprint, question_set("seed=7&n=13").fingerprint);
    assert_ne!(one.fingerprint, question_set("seed=7&n=12&minutes=5").fingerprint);
    let orders = |questions: &QuestionSet| questions.items.iter().map(|item| item.task.clone()).collect::<Vec<_>>();
    assert_ne!(orders(&one), orders(&question_set("seed=8&n=12")));
}

#[test]
fn only_some_exams_have_calculations() {
    let has_calculations = |query| question_set(query).varies;
    assert_eq!(["kinds=calculate&n=3", "topics=consensus&n=20"].map(has_calculations), [true, false]);
}

#[test]
fn with_own_numbers_each_attempt_has_the_same_cards_and_keeps_its_numbers() {
    let begun_at = |query: &str, now: u64| sitting(&Attempt::begin(paper(query), now)).version.questions;
    let [ana, ana_again, ben] = [1, 1, 2].map(|now| begun_at("kinds=calculate&n=10&numbers=own", now));
    let cards = |set: &QuestionSet| set.items.iter().map(|item| item.id()).collect::<Vec<_>>();
    assert_eq!((cards(&ana), &ana.fingerprint), (cards(&ben), &ben.fingerprint));
    assert_ne!(ana.items, ben.items);
    assert_eq!(ana, ana_again);
    assert_eq!(begun_at("kinds=calculate&n=10", 1), begun_at("kinds=calculate&n=10", 2));
}

#[test]
fn a_released_attempt_opens_with_its_cards_answers_and_marks() {
    for (text, score) in
        [(include_str!("../../saved/exam-1.txt"), (5, 20)), (include_str!("../../saved/exam-1-handed-in.txt"), (3, 10))]
    {
        let (attempts, _) = Attempts::parse(text).expect("a released format parses");
        let saved = attempts.iter().next().unwrap();
        let sitting = sitting(saved);
        assert_eq!(sitting.items().iter().map(Item::id).collect::<Vec<_>>(), saved.paper.asked);
        assert_eq!(sitting.answers.iter().filter(|it| it.response.is_some()).count(), saved.n_answered());
        assert_eq!(Report::new(&sitting).score(), score);
    }
}

#[test]
fn a_released_link_keeps_its_cards() {
    const N_RELEASED_TOPICS: usize = 17;
    let all: Vec<&str> = content::published_topics().take(N_RELEASED_TOPICS).map(|topic| topic.id).collect();
    let questions = question_set(&format!("seed=7&n=100&topics={}", all.join(",")));
    let mut hash = Fnv1a::default();
    questions.items.iter().for_each(|item| hash.bytes(item.id().as_bytes()));
    expect_test::expect!["rk06xnz"].assert_eq(&prng::base32_id(hash.finalize()));
}

#[test]
fn a_balanced_link_keeps_its_questions() {
    let questions = question_set("seed=7&n=8&topics=reliability,quorums,cap&edition=4");
    let ids: Vec<String> = questions.items.iter().map(|item| format!("{} {}\n", item.label, item.id())).collect();
    expect_test::expect![[r#"
        1 leaderless-one-replica-down
        2 ap-accepts-what
        3 parallel-two-at-three-nines
        4 nines-three-a-year
        5 leaderless-which-answer
        6 cap-in-a-sound-network
        7a problem-series-parallel-a
        7b problem-series-parallel-b
        7c problem-series-parallel-c
        7d problem-series-parallel-d
        8a problem-votes-a
        8b problem-votes-b
        8c problem-votes-c
        8d problem-votes-d
    "#]]
    .assert_eq(&ids.concat());
}

/// This fails if a released card has been removed or moved, or if `content/editions.toml` has been edited.
#[test]
fn the_links_of_every_closed_edition_keep_their_questions() {
    let hashes = [1, 2, 3, 4, 5].map(|edition| {
        let mut hash = Fnv1a::default();
        for topic in content::published_topics().take(18) {
            let drawn = config(&format!("seed=7&n=100&topics={}&edition={edition}", topic.id)).questions();
            drawn.iter().for_each(|question| hash.bytes(question.id().as_bytes()));
        }
        prng::base32_id(hash.finalize())
    });
    expect_test::expect!["0zkv1p7 5rdjbwd gtahxty myefvep c3zyzn0"].assert_eq(&hashes.join(" "));
}

#[test]
fn a_new_link_lists_its_questions() {
    let drawn = config("n=8&topics=quorums,cap").with_listed_questions(None);
    let query = drawn.to_query();
    assert_eq!((config(&query).chosen.len(), config(&query).written.len()), (5, 3));
    assert_eq!(question_set(&query), QuestionSet::new(&drawn, pose));
    assert!(config("seed=7&edition=4").with_listed_questions(None).chosen.is_empty());
}

#[test]
fn only_a_new_mock_exam_gives_more_marks_for_more_work() {
    let marks = |rest: &str| question_set(&format!("seed=7&topics=quorums&questions=problem-votes&{rest}")).n_marks();
    assert_eq!(["edition=5", "edition=4", "edition=5&title=Week+3"].map(marks), [7, 4, 4]);
}

#[test]
fn chosen_questions_are_asked_in_their_order_and_an_unknown_one_is_left_out() {
    let questions =
        question_set("seed=7&topics=quorums,clocks&questions=problem-votes,gone,number-overlap,problem-cut");
    let labels: Vec<&str> = questions.items.iter().map(|item| item.label.as_str()).collect();
    assert_eq!((labels, questions.n_questions()), (vec!["1a", "1b", "1c", "1d", "2", "3"], 3));
}

#[test]
fn every_kind_of_problem_has_its_marks_and_accepts_its_answers() {
    for (kind, seed) in KINDS.iter().flat_map(|kind| (0..4).map(move |seed| (kind, seed))) {
        let questions = question_set(&format!("seed={seed}&topics={}&questions={}", kind.topic().id, kind.id));
        assert_eq!(questions.items.len(), kind.n_parts, "{}", kind.id);
        for item in &questions.items {
            let response = right_response(item);
            assert_eq!(Response::parse(&response.to_string()).as_ref(), Some(&response));
            assert!(item.grade(Some(&response)).is_right && item.reading(Some(&response)).is_ok(), "{item:?}");
            assert_eq!(item.response_for(&item.said(&response).unwrap()).as_ref(), Some(&response));
            assert!(!item.grade(None).is_right && !item.accepts(&Response::Set(u32::MAX)), "{item:?}");
        }
    }
}

#[test]
fn an_exam_can_ask_for_predictions_alone() {
    let questions = question_set("kinds=predict&n=12");
    assert_eq!(questions.items.len(), 12);
    assert!(questions.items.iter().all(|item| matches!(item.card().unwrap().card.kind, CardKind::Predict(_))));
}

#[test]
fn only_auto_gradable_cards_are_asked() {
    let topics: Vec<&'static Topic> = content::published_topics().collect();
    let n_all: usize = topics.iter().map(|topic| topic.n_cards).sum();
    let n = Askable::in_topics(&topics).len();
    assert!(100 < n && n < n_all, "{n} of {n_all}");
}
