//! An exam's report.

use faultline_study::class_results::{Inbox, Marker, Source};
use faultline_study::exam::report::*;
use faultline_study::exam::{Attempt, Sitting, Version};
use faultline_study::progress::{Progress, Rating};
use faultline_study::question::{QuestionKind, Response};
use faultline_study::testing::right_response;

use super::{config, paper, pose, question_set, report_text, sitting};

/// Runs `check` on a six-question exam with two correct answers, one wrong and three unanswered.
fn with_report(check: impl Fn(&Report)) {
    let query = "seed=7&n=6&minutes=10&topics=cap,quorums";
    let items = question_set(query).items;
    let wrong = match &items[2].card().unwrap().kind {
        QuestionKind::Choice(_) => Response::Choice(1),
        QuestionKind::Order(order) => Response::Order(order.clone()),
        QuestionKind::Number(_) => Response::Text("?".into()),
    };

    let mut attempt = Attempt::begin(paper(query), 1_000_000);
    attempt.clock = attempt.clock.tick(1_125_500);
    for (item, response) in items.iter().zip([right_response(&items[0]), right_response(&items[1]), wrong]) {
        attempt.answer(item, Some(response));
    }
    attempt.submitted_at = Some(1_125_500);
    check(&Report::new(&sitting(&attempt)));
}

#[test]
fn the_score_is_the_sum_of_its_topics() {
    with_report(|report| {
        assert_eq!(report.score(), (2, 6));
        let topics = report.by_topic();
        assert_eq!(topics.iter().map(|(_, _, n)| n).sum::<usize>(), 6);
        assert_eq!(topics.iter().map(|(_, n_right, _)| n_right).sum::<usize>(), 2);
        assert_eq!(report.time(), "2 min 5 s");
    });
}

#[test]
fn the_text_names_the_exam_and_each_answer() {
    with_report(|report| {
        let text = report.text("https://example.org/exam/?seed=7");
        let head =
            format!("Faultline: 2 of 6 right in 2 min 5 s\nExam {}, seed 7, 6 ques", report.questions.fingerprint);
        assert!(text.starts_with(&head), "{text}");
        assert!(text.contains("https://example.org/exam/?seed=7\n"), "{text}");
        let count = |needle: &str| text.matches(needle).count();
        assert_eq!((count("(right)"), count("(not right)"), count("   right: ")), (2, 4, 4));
        assert_eq!((count("   answered: nothing"), usize::from(count("   belief: ") > 1)), (3, 0));
    });
}

#[test]
fn a_mistake_links_to_the_run_of_its_own_question() {
    let query = "seed=205209&n=5&topics=reliability,quorums&edition=2";
    assert_eq!(question_set(query).items[0].id(), "common-cause-pair");
    let text = report_text(query, 0, |at, _| (at == 0).then_some(Response::Choice(1)));
    assert!(text.contains("   run: availability d=a 99.9% | b 99.9%&beta=5\n"), "{text}");
}

const EXAM: &str = "seed=7&n=1&minutes=5&topics=reliability&questions=number-parallel&homework=a";
const LIMIT_MS: u64 = 300_000;

fn homework() -> String {
    format!("{EXAM}&title=A")
}

/// Returns an attempt with a wrong answer, which has ended after `spent_ms`.
fn ended(query: &str, spent_ms: u64) -> Attempt {
    let mut attempt = Attempt::begin(paper(query), 0);
    attempt.answer(&question_set(query).items[0], Some(Response::Text("1 %".into())));
    attempt.clock = attempt.clock.tick(spent_ms);
    attempt.submitted_at = Some(spent_ms);
    attempt
}

/// Asserts whether the key is on the page, in the text, and on its way to the Quiz.
fn check_key(report: &Report, is_shown: bool) {
    let text = report.text("");
    let ways =
        [report.shows_key(), text.contains("   right: "), text.contains("right)"), !report.reviews(0).is_empty()];
    assert_eq!(ways, [is_shown; 4], "{text}");
}

#[test]
fn only_homework_that_ran_out_of_time_withholds_the_key() {
    check_key(&Report::new(&sitting(&ended(&homework(), LIMIT_MS))), false);
    check_key(&Report::new(&sitting(&ended(&homework(), 9))), true);
    check_key(&Report::new(&sitting(&ended(EXAM, LIMIT_MS))), true);
}

#[test]
fn a_report_without_verdicts_is_marked_from_its_answers() {
    let query = "seed=7&n=6&minutes=5&topics=cap,quorums&title=A&homework=a";
    let mut attempt = ended(query, LIMIT_MS);
    attempt.set_name("Ana");
    let items = question_set(query).items;
    for item in [&items[1], items.last().unwrap()] {
        attempt.answer(item, Some(right_response(item)));
    }
    let text = Report::new(&sitting(&attempt)).text(&format!("https://example.org/exam/?{query}"));
    let read = |text: String| Inbox::read(&[Source::from_text("", text)]).results(&mut Marker::new(pose));

    for text in [text.clone(), format!("{text}Best wishes, Ana")] {
        let (classes, notes) = read(text);
        assert_eq!((classes[0].submissions[0].n_right, notes), (2, Vec::new()));
    }

    let (classes, notes) = read(text.replace("2 of 6 right", "6 of 6 right"));
    assert_eq!((classes[0].submissions[0].n_right, notes.len()), (2, 1), "{text}");
}

#[test]
fn the_key_is_shown_a_week_after_the_homework_was_begun() {
    let timed_out = ended(&homework(), LIMIT_MS);
    let [own, afresh] = [&timed_out, &ended(&homework(), 9)].map(sitting);
    for (now, is_shown) in [(WITHHELD_MS - 1, false), (WITHHELD_MS, true)] {
        check_key(&Report::new(&own).beside(&[], now), is_shown);
        check_key(&Report::new(&afresh).beside(&[&timed_out], now), is_shown);
    }
}

#[test]
fn a_link_without_the_title_does_not_show_the_key() {
    let attempt = ended(&homework(), LIMIT_MS);
    let version = Version::new(&config(EXAM), &question_set(EXAM), &attempt, pose).unwrap();
    check_key(&Report::new(&Sitting::new(attempt, version)), false);
}

#[test]
fn starting_afresh_does_not_show_the_key_but_using_the_extra_time_does() {
    let timed_out = ended(&homework(), LIMIT_MS);
    let left_running = Attempt::begin(paper(&homework()), 0);
    let in_time = ended(&homework(), 9);

    let afresh = sitting(&in_time);
    for (other, is_shown) in [(&timed_out, false), (&left_running, false), (&in_time, true)] {
        check_key(&Report::new(&afresh).beside(&[other], LIMIT_MS), is_shown);
    }

    let extended = sitting(&ended(&homework().replace("minutes=5", "minutes=10"), LIMIT_MS + 9));
    check_key(&Report::new(&extended).beside(&[&timed_out], LIMIT_MS), true);
}

#[test]
fn answers_become_reviews_once() {
    with_report(|report| {
        let reviews = report.reviews(60);
        let ratings: Vec<_> = reviews.iter().map(|review| review.rating).collect();
        assert_eq!(ratings, [Rating::Good, Rating::Good, Rating::Again].map(Some));
        let mut progress = Progress::default();
        progress.merge(&reviews);
        assert_eq!(progress.merge(&report.reviews(60)).n_added, 0);
    });
}

#[test]
fn an_unsubmitted_attempt_gives_no_reviews() {
    with_report(|report| {
        let mut attempt = report.attempt.clone();
        attempt.submitted_at = None;
        assert!(Report::new(&sitting(&attempt)).reviews(0).is_empty());
    });
}

#[test]
fn durations_are_formatted() {
    for (ms, expected) in
        [(0, "0 s"), (59_999, "59 s"), (60_000, "1 min"), (125_500, "2 min 5 s"), (90_120_000, "25 h 2 min")]
    {
        assert_eq!(format_duration(ms), expected);
    }
}
