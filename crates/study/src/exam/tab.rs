//! One tab's copy of the stored attempts.
//!
//! They are stored as one line-based text under the rules in `study::progress::storage`: unreadable lines are
//! quarantined, and a text from a newer version is left untouched. Every change reads storage first, so a tab that has
//! missed another's answers does not overwrite them.

use super::attempt::{Attempt, AttemptId};
use super::attempts::{Attempts, Imported};
use super::identity::exam_id;
use crate::progress::storage::{EXAM, LoadReport, Storage};

/// Written and removed at once, to learn whether storage has room.
const PROBE_KEY: &str = "faultline.probe";
/// The size of a typical attempt.
const PROBE_BYTES: usize = 4_000;

/// The attempts, as one tab knows them.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct AttemptTab {
    pub attempts: Attempts,
    /// Whether saving failed, in which case the latest changes are lost when the page closes.
    pub is_unsaved: bool,
    /// The attempt that this tab has worked on. It stays on screen if another tab starts afresh.
    open: Option<AttemptId>,
}

impl AttemptTab {
    /// Returns a tab that has read storage.
    pub fn load(storage: &dyn Storage) -> AttemptTab {
        let mut tab = AttemptTab::default();
        tab.refresh(storage);
        tab
    }

    /// Returns whether storage would accept a new attempt.
    pub fn can_save(storage: &dyn Storage) -> bool {
        storage.write(PROBE_KEY, &" ".repeat(PROBE_BYTES)).and_then(|()| storage.remove(PROBE_KEY)).is_ok()
    }

    /// Returns the attempt that the link with this query opens.
    pub fn for_link(&self, query: &str) -> Option<&Attempt> {
        let open = self.open.as_ref().and_then(|id| self.attempts.get(id));
        open.filter(|attempt| attempt.exam_id == exam_id(query)).or_else(|| self.attempts.for_link(query))
    }

    /// Adopts what other tabs have stored.
    pub fn refresh(&mut self, storage: &dyn Storage) {
        self.read(storage);
    }

    /// Starts an attempt. If another tab has just started one at the same exam, opens that instead.
    pub fn begin(&mut self, storage: &dyn Storage, mut attempt: Attempt) {
        let shown = self.attempts.clone();
        let report = self.read(storage);

        let is_new = |other: &&Attempt| other.submitted_at.is_none() && shown.get(&other.id()).is_none();
        if let Some(other) = self.attempts.at_exam(&attempt.exam_id).find(is_new) {
            self.open = Some(other.id());
            return;
        }

        // The start is part of the id, and a clock may stand still or be set back.
        while self.attempts.get(&attempt.id()).is_some() {
            attempt.clock.started_at += 1;
        }
        attempt.changed_at = self.next_change(attempt.changed_at);
        self.open = Some(attempt.id());
        self.attempts.insert(attempt);
        self.write(storage, report);
    }

    /// Makes an attempt the one that its link opens.
    pub fn reopen(&mut self, storage: &dyn Storage, id: &AttemptId, now: u64) {
        let changed_at = self.next_change(now);
        self.update(storage, id, |attempt| attempt.touch(changed_at));
    }

    /// Changes the latest state of an attempt, unless another tab has deleted it.
    pub fn update(&mut self, storage: &dyn Storage, id: &AttemptId, change: impl FnOnce(&mut Attempt)) {
        let report = self.read(storage);
        let Some(attempt) = self.attempts.get_mut(id) else { return };

        change(attempt);
        self.open = Some(id.clone());
        self.write(storage, report);
    }

    /// Changes an attempt in this tab alone. The next [`Self::update`] saves it.
    pub fn update_unsaved(&mut self, id: &AttemptId, change: impl FnOnce(&mut Attempt)) {
        if let Some(attempt) = self.attempts.get_mut(id) {
            change(attempt);
        }
    }

    /// Deletes one attempt.
    pub fn discard(&mut self, storage: &dyn Storage, id: &AttemptId) {
        let report = self.read(storage);
        self.attempts.remove(id);
        self.write(storage, report);
    }

    /// Adds the attempts of a backup, and says what has become of each.
    pub fn import(&mut self, storage: &dyn Storage, backup: &Attempts) -> Vec<Imported> {
        let report = self.read(storage);
        let imported = self.attempts.import(backup);
        self.write(storage, report);
        imported
    }

    /// Returns a time of change that is later than any attempt's.
    fn next_change(&self, now: u64) -> u64 {
        self.attempts.iter().map(|attempt| attempt.changed_at.saturating_add(1)).fold(now, u64::max)
    }

    /// Merges the stored attempts with this tab's. Returns the state of the storage keys, unless storage is blocked.
    fn read(&mut self, storage: &dyn Storage) -> Option<LoadReport> {
        let (mut attempts, report) = load(storage)?;

        // Only a result can be deleted. Work in progress that is missing was cleared with the site's data.
        for own in self.attempts.iter().filter(|own| self.is_unsaved || own.submitted_at.is_none()) {
            attempts.insert(own.clone());
        }
        self.attempts = attempts;
        Some(report)
    }

    fn write(&mut self, storage: &dyn Storage, report: Option<LoadReport>) {
        self.is_unsaved = report.is_none_or(|report| EXAM.save(storage, &report, &self.attempts.to_text()).is_err());
    }
}

/// Reads the stored attempts, and the state of their storage keys. Returns `None` if storage is blocked.
fn load(storage: &dyn Storage) -> Option<(Attempts, LoadReport)> {
    let mut attempts = Attempts::default();
    let report = EXAM.load(&EXAM.read_all(storage).ok()?, &mut |text| {
        let (parsed, corrupt) = Attempts::parse(text)?;
        for attempt in parsed.iter() {
            attempts.insert(attempt.clone());
        }
        Ok(corrupt)
    });

    if report.needs_cleanup() {
        // Quarantine now, so that the user is told at once. If storage is full, it stays as it is.
        let _ = EXAM.save(storage, &report, &attempts.to_text());
    }
    Some((attempts, report))
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;

    use super::*;
    use crate::exam::attempts::ImportOutcome;
    use crate::exam::{ExamConfig, Paper, PoseProblem, QuestionSet, Sitting, Version};
    use crate::question::Response;
    use crate::testing::{FakeStorage, right_response};

    const WEEK_1: &str = "seed=7&n=3&minutes=none&topics=cap&title=Week+1&homework=a";
    const WEEK_2: &str = "seed=8&n=3&minutes=none&topics=cap&title=Week+2&homework=b";

    const NO_PROBLEM: PoseProblem = |lab, _| panic!("these exams ask only cards, and no problem of {lab}");

    fn exam(query: &str) -> (ExamConfig, QuestionSet) {
        let config = ExamConfig::from_query(query, &content::published_topics().collect::<Vec<_>>()).0;
        let questions = QuestionSet::new(&config, NO_PROBLEM);
        (config, questions)
    }

    fn paper(query: &str) -> Paper {
        let (config, questions) = exam(query);
        Paper::new(&config, &questions)
    }

    fn sitting(attempt: &Attempt) -> Sitting {
        let (config, questions) = exam(&attempt.paper.query);
        Sitting::new(attempt.clone(), Version::new(&config, &questions, attempt, NO_PROBLEM).unwrap())
    }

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
        tab.attempts.iter().map(|attempt| (attempt.clock.started_at, attempt.n_answered())).collect()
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
        assert!(full.is_unsaved);

        disk.bytes_max.take();
        answer(&mut other, &disk, WEEK_1, 1);
        begin(&mut other, &disk, WEEK_2, 2);
        answer(&mut full, &disk, WEEK_1, 2);
        assert_eq!((stored(&disk), full.is_unsaved), (vec![(1, 3), (2, 0)], false));
    }

    #[test]
    fn what_a_tab_of_the_earlier_release_saves_meanwhile_is_added() {
        let released = include_str!("../../../../tests/saved/exam-1.txt");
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
        assert_eq!(shared.import(&shared_disk.view(), &own.attempts)[0].outcome, ImportOutcome::AddedBeside);
        assert_eq!(shared.attempts.get(&before.id()), Some(&before));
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

            assert_eq!(laptop.import(&laptop_disk.view(), &phone.attempts)[0].outcome, outcome);
            assert_eq!(laptop.import(&laptop_disk.view(), &phone.attempts)[0].n_answers, 0);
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

            own.import(&own_disk.view(), &other.attempts);
            assert_eq!(stored(&own_disk), [(1, 1), (2, 1)]);
        }
    }
}
