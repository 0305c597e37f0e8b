//! A student's attempts in several tabs and on several devices.

use faultline_study::exam::{Attempt, AttemptTab, ImportOutcome};
use faultline_study::question::Response;
use faultline_study::testing::{FakeStorage, right_response};

use super::{paper, sitting};

const WEEK_1: &str = "seed=7&n=3&minutes=none&topics=cap&title=Week+1&homework=a";
const WEEK_2: &str = "seed=8&n=3&minutes=none&topics=cap&title=Week+2&homework=b";

fn begin(tab: &mut AttemptTab, disk: &FakeStorage, query: &str, now: u64) {
    tab.begin(&disk.view(), Attempt::begin(paper(query), now));
}

fn change(tab: &mut AttemptTab, disk: &FakeStorage, query: &str, change: impl FnOnce(&mut Attempt)) {
    let id = tab.for_link(query).unwrap().id();
    tab.update(&disk.view(), &id, |attempt| {
        attempt.touch(0);
        change(attempt);
    });
}

fn answer(tab: &mut AttemptTab, disk: &FakeStorage, query: &str, question: usize) {
    let sitting = sitting(tab.for_link(query).unwrap());
    let item = &sitting.items()[question];
    change(tab, disk, query, |attempt| attempt.answer(item, Some(right_response(item))));
}

/// Returns the start time and the number of answers of each stored attempt.
fn stored(disk: &FakeStorage) -> Vec<(u64, usize)> {
    let tab = AttemptTab::load(&disk.view());
    tab.attempts().iter().map(|attempt| (attempt.clock.started_at, attempt.n_answered())).collect()
}

fn two_tabs(disk: &FakeStorage) -> [AttemptTab; 2] {
    let mut tab = AttemptTab::default();
    begin(&mut tab, disk, WEEK_1, 1);
    [tab.clone(), tab]
}

#[test]
fn an_older_tab_keeps_the_answers_and_the_exams_of_a_newer_one() {
    let disk = FakeStorage::default();
    let [mut older, mut newer] = two_tabs(&disk);
    answer(&mut newer, &disk, WEEK_1, 0);
    begin(&mut newer, &disk, WEEK_2, 2);
    answer(&mut newer, &disk, WEEK_2, 0);

    answer(&mut older, &disk, WEEK_1, 1);
    assert_eq!(stored(&disk), [(1, 2), (2, 1)]);
}

#[test]
fn a_deleted_result_stays_deleted_and_takes_no_other_with_it() {
    let disk = FakeStorage::default();
    let [mut one, mut other] = two_tabs(&disk);
    change(&mut one, &disk, WEEK_1, |attempt| attempt.submitted_at = Some(5));
    begin(&mut other, &disk, WEEK_2, 2);

    let id = one.for_link(WEEK_1).unwrap().id();
    one.discard(&disk.view(), &id);
    answer(&mut other, &disk, WEEK_2, 0);
    assert_eq!(stored(&disk), [(2, 1)]);
}

#[test]
fn full_storage_is_known_before_an_attempt_begins() {
    let disk = FakeStorage::default();
    assert!(AttemptTab::can_save(&disk.view()));
    assert_eq!(disk.dump(), "");

    disk.bytes_max.replace(Some(100));
    assert!(!AttemptTab::can_save(&disk.view()));
}

#[test]
fn two_tabs_that_both_begin_share_one_attempt() {
    let disk = FakeStorage::default();
    begin(&mut AttemptTab::default(), &disk, WEEK_1, 1);
    begin(&mut AttemptTab::default(), &disk, WEEK_1, 2);
    assert_eq!(stored(&disk), [(1, 0)]);
}

#[test]
fn starting_afresh_keeps_the_other_attempt_even_if_the_clock_stands_still() {
    let disk = FakeStorage::default();
    let [mut ana, mut ben] = two_tabs(&disk);
    answer(&mut ana, &disk, WEEK_1, 0);
    begin(&mut ben, &disk, WEEK_1, 1);
    assert_eq!(AttemptTab::load(&disk.view()).for_link(WEEK_1).unwrap().n_answered(), 0);

    ana.refresh(&disk.view());
    answer(&mut ana, &disk, WEEK_1, 1);
    assert_eq!(stored(&disk), [(1, 2), (2, 0)]);
}

#[test]
fn unsaved_answers_join_those_of_another_tab() {
    let disk = FakeStorage::default();
    let [mut full, mut other] = two_tabs(&disk);
    disk.bytes_max.replace(Some(0));
    answer(&mut full, &disk, WEEK_1, 0);
    assert!(full.is_unsaved());

    disk.bytes_max.take();
    answer(&mut other, &disk, WEEK_1, 1);
    begin(&mut other, &disk, WEEK_2, 2);
    answer(&mut full, &disk, WEEK_1, 2);
    assert_eq!((stored(&disk), full.is_unsaved()), (vec![(1, 3), (2, 0)], false));
}

#[test]
fn what_a_tab_of_the_earlier_release_saves_meanwhile_is_added() {
    let released = include_str!("../../saved/exam-1.txt");
    let disk = FakeStorage::with(&[("faultline.exam.v1", released)]);
    two_tabs(&disk);
    assert_eq!(stored(&disk).len(), 2);
    assert_eq!(disk.texts.borrow().keys().collect::<Vec<_>>(), ["faultline.exam"]);
}

#[test]
fn a_backup_never_replaces_the_answers_of_an_attempt_that_was_begun_separately() {
    let [(mut shared, shared_disk), (mut own, own_disk)] = Default::default();
    begin(&mut shared, &shared_disk, WEEK_1, 1);
    answer(&mut shared, &shared_disk, WEEK_1, 0);
    let before = shared.for_link(WEEK_1).unwrap().clone();

    begin(&mut own, &own_disk, WEEK_1, 2);
    let item = sitting(&before).items()[0].clone();
    change(&mut own, &own_disk, WEEK_1, |attempt| attempt.answer(&item, Some(Response::Choice(1))));
    assert_eq!(shared.import(&shared_disk.view(), own.attempts())[0].outcome, ImportOutcome::AddedBeside);
    assert_eq!(shared.attempts().get(&before.id()), Some(&before));
}

#[test]
fn one_students_attempts_on_two_devices_join_unless_they_conflict_or_one_is_timed_or_handed_in() {
    let timed = WEEK_1.replace("none", "20");
    let calculations = "seed=7&minutes=none&topics=reliability&numbers=own&questions=problem-mission";
    for (query, submitted_at, outcome, expected) in [
        (WEEK_1, None, ImportOutcome::Merged, vec![(1, 2)]),
        (WEEK_1, Some(5), ImportOutcome::AddedBeside, vec![(1, 1), (2, 1)]),
        (&timed, None, ImportOutcome::AddedBeside, vec![(1, 1), (2, 1)]),
        (calculations, None, ImportOutcome::AddedBeside, vec![(1, 1), (2, 1)]),
    ] {
        let [(mut laptop, laptop_disk), (mut phone, phone_disk)] = Default::default();
        begin(&mut laptop, &laptop_disk, query, 1);
        answer(&mut laptop, &laptop_disk, query, 0);
        begin(&mut phone, &phone_disk, query, 2);
        answer(&mut phone, &phone_disk, query, 1);
        change(&mut phone, &phone_disk, query, |attempt| attempt.submitted_at = submitted_at);
        change(&mut laptop, &laptop_disk, query, |attempt| attempt.set_name("Ana"));
        change(&mut phone, &phone_disk, query, |attempt| attempt.set_name("Ana"));

        assert_eq!(laptop.import(&laptop_disk.view(), phone.attempts())[0].outcome, outcome);
        assert_eq!(laptop.import(&laptop_disk.view(), phone.attempts())[0].n_answers, 0);
        assert_eq!(stored(&laptop_disk), expected);
    }
}

#[test]
fn attempts_that_may_be_those_of_two_students_stay_apart() {
    for (own_name, other_name) in [("", ""), ("Ana", ""), ("", "Ben"), ("Ana", "Ben")] {
        let [(mut own, own_disk), (mut other, other_disk)] = Default::default();
        begin(&mut own, &own_disk, WEEK_1, 1);
        answer(&mut own, &own_disk, WEEK_1, 0);
        change(&mut own, &own_disk, WEEK_1, |attempt| attempt.set_name(own_name));
        begin(&mut other, &other_disk, WEEK_1, 2);
        answer(&mut other, &other_disk, WEEK_1, 1);
        change(&mut other, &other_disk, WEEK_1, |attempt| attempt.set_name(other_name));

        own.import(&own_disk.view(), other.attempts());
        assert_eq!(stored(&own_disk), [(1, 1), (2, 1)]);
    }
}
