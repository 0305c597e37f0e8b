//! The written answers of a mock exam, which the student marks.

use faultline_study::exam::{Attempt, AttemptTab, Report};
use faultline_study::testing::FakeStorage;

use super::{config, paper, question_set, sitting};

/// Returns the link of a new mock exam.
fn link() -> String {
    config("n=8&topics=quorums,cap").with_listed_questions(None).to_query()
}

fn write(attempt: &mut Attempt, nth: usize, text: &str, now: u64) {
    attempt.touch(now);
    attempt.edit_written(sitting(attempt).written()[nth], |answer| text.clone_into(&mut answer.text));
}

fn texts(attempt: &Attempt) -> Vec<String> {
    sitting(attempt).written().iter().map(|question| attempt.written_answer(*question).text).collect()
}

#[test]
fn ticks_change_nothing_in_the_report() {
    let mut attempt = Attempt::begin(paper(&link()), 1);
    attempt.submitted_at = Some(2);
    let report = |attempt: &Attempt| Report::new(&sitting(attempt)).text("https://example.org/exam/");
    let blank = report(&attempt);

    write(&mut attempt, 0, "Everything.", 3);
    let question = sitting(&attempt).written()[0];
    attempt.edit_written(question, |answer| answer.ticks = (0..question.n_marks()).collect());
    assert!(!question.marks(&attempt.written_answer(question)).contains(&false));
    assert_eq!(report(&attempt), blank);
}

#[test]
fn homework_and_older_editions_ask_nothing_in_writing() {
    assert_eq!(question_set(&link()).written.len(), 3);
    for query in [link() + "&title=Week+1&homework=a", "seed=7&n=8&topics=quorums,cap&edition=5".to_owned()] {
        assert_eq!(question_set(&query).written, [], "{query}");
    }
}

#[test]
fn answers_from_two_devices_are_merged_and_stored() {
    let mut laptop = Attempt::begin(paper(&link()), 1);
    let mut phone = laptop.clone();
    write(&mut laptop, 0, "Earlier", 2);
    write(&mut laptop, 1, "One, two\n100 %", 3);
    write(&mut phone, 0, "Later", 4);

    let [mut on_laptop, mut on_phone] = [AttemptTab::default(), AttemptTab::default()];
    let disk = FakeStorage::default();
    on_laptop.begin(&disk.view(), laptop);
    on_phone.begin(&FakeStorage::default().view(), phone);
    on_laptop.import(&disk.view(), on_phone.attempts());

    let stored = AttemptTab::load(&disk.view());
    assert_eq!(stored.attempts().iter().map(texts).collect::<Vec<_>>(), [["Later", "One, two\n100 %", ""]]);
}
