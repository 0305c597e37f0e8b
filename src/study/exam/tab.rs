//! One tab's copy of the stored exam attempt.
//!
//! The attempt is stored as one line-based text under the rules in `study::progress::storage`: unreadable lines are
//! quarantined, and a text from a newer version is left untouched. Every change reads storage first, so a tab that has
//! missed another's answers, or another exam, does not overwrite them.

use super::Attempt;
use crate::study::progress::storage::{EXAM, LoadReport, Storage};

/// The exam attempt, as one tab knows it.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct AttemptTab {
    pub attempt: Option<Attempt>,
    /// Whether saving failed, in which case the attempt is lost when the page closes.
    pub is_unsaved: bool,
    /// The stored attempt when this tab last adopted or wrote it.
    seen: Option<Attempt>,
}

impl AttemptTab {
    /// Adopts what another tab has stored, and adds any answers that this tab could not save.
    pub fn refresh(&mut self, storage: &dyn Storage) {
        let Some((Some(stored), _)) = load(storage).filter(|(stored, _)| *stored != self.seen) else { return };
        let mut adopted = stored.clone();
        if let Some(own) = self.attempt.as_ref().filter(|_| self.is_unsaved) {
            if !own.is_same_attempt(&stored) {
                return;
            }
            let was_saved = |answer| self.seen.as_ref().is_some_and(|seen| seen.answers.contains(answer));
            for answer in own.answers.iter().filter(|answer| !was_saved(*answer)) {
                adopted.answers.iter_mut().filter(|it| it.card == answer.card).for_each(|it| it.clone_from(answer));
            }
            adopted.submitted_at = adopted.submitted_at.or(own.submitted_at);
        }
        (self.attempt, self.seen) = (Some(adopted), Some(stored));
    }

    /// Starts an attempt, unless another tab has started one that this tab has not shown yet.
    pub fn begin(&mut self, storage: &dyn Storage, attempt: Attempt) {
        if !self.finds_another_attempt(storage) {
            self.save(storage, attempt);
        }
    }

    /// Changes the latest version of this tab's attempt. Does nothing if another tab has replaced that attempt.
    pub fn update(&mut self, storage: &dyn Storage, change: impl FnOnce(Attempt) -> Attempt) {
        if !self.finds_another_attempt(storage)
            && let Some(latest) = self.attempt.clone()
        {
            self.save(storage, change(latest));
        }
    }

    /// Deletes this tab's attempt, and no other.
    pub fn discard(&mut self, storage: &dyn Storage) {
        let Some(own) = std::mem::take(self).attempt else { return };
        for (key, text) in EXAM.read_all(storage).unwrap_or_default() {
            if Attempt::parse(&text).is_some_and(|stored| stored.is_same_attempt(&own)) {
                let _ = storage.remove(&key);
            }
        }
        self.refresh(storage);
    }

    /// Refreshes, and returns whether that has replaced this tab's attempt with a different one.
    fn finds_another_attempt(&mut self, storage: &dyn Storage) -> bool {
        let before = self.attempt.clone();
        self.refresh(storage);
        self.attempt.as_ref().is_some_and(|now| before.is_none_or(|before| !before.is_same_attempt(now)))
    }

    fn save(&mut self, storage: &dyn Storage, attempt: Attempt) {
        // After a refresh, storage differs only if another tab has begun an exam while this one could not save.
        let free = load(storage).filter(|(stored, _)| stored.is_none() || *stored == self.seen);
        self.is_unsaved = free.is_none_or(|(_, report)| EXAM.save(storage, &report, &attempt.to_text()).is_err());
        if !self.is_unsaved {
            self.seen = Attempt::parse(&attempt.to_text());
        }
        self.attempt = Some(attempt);
    }
}

/// Reads the stored attempt, if any, and the state of its storage keys. Returns `None` if storage is blocked.
fn load(storage: &dyn Storage) -> Option<(Option<Attempt>, LoadReport)> {
    let mut attempt = None;
    let report = EXAM.load(&EXAM.read_all(storage).ok()?, &mut |text| {
        let parsed = Attempt::parse(text);
        let known = parsed.as_ref().map(Attempt::to_text).unwrap_or_default();
        attempt = parsed.or(attempt.take());
        // A line that does not round-trip is corrupt.
        let corrupt = text.lines().filter(|line| !line.is_empty() && known.lines().all(|known| known != *line));
        match Attempt::newer_version(text) {
            Some(version) => Err(version),
            None => Ok(corrupt.flat_map(|line| [line, "\n"]).collect()),
        }
    });
    if report.needs_cleanup() {
        // Quarantine now, so that the user is told before the next exam overwrites the text. If storage is full, it
        // stays as it is.
        let _ = EXAM.save(storage, &report, &attempt.as_ref().map(Attempt::to_text).unwrap_or_default());
    }
    Some((attempt, report))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::fault_tests::FakeStorage;
    use crate::study::question::Response;

    fn attempt(started_at: u64) -> Attempt {
        let text = format!("faultline-exam,1\nexam,f,seed=7\nclock,{started_at},0,0\nat,0\ncard,a,,\ncard,b,,\n");
        Attempt::parse(&text).expect("the text is valid")
    }

    fn answer(tab: &mut AttemptTab, disk: &FakeStorage, question: usize) {
        tab.update(&disk.view(), |mut attempt| {
            attempt.answers[question].response = Some(Response::Choice(1));
            attempt
        });
    }

    /// Returns the start time and the number of answers of the stored attempt.
    fn stored(disk: &FakeStorage) -> Option<(u64, usize)> {
        let attempt = load(&disk.view())?.0?;
        Some((attempt.clock.started_at, attempt.answers.iter().filter(|answer| answer.response.is_some()).count()))
    }

    fn two_tabs(disk: &FakeStorage) -> [AttemptTab; 2] {
        let mut tab = AttemptTab::default();
        tab.begin(&disk.view(), attempt(1));
        [tab.clone(), tab]
    }

    #[test]
    fn an_older_tab_keeps_the_answers_of_a_newer_one() {
        let disk = FakeStorage::default();
        let [mut older, mut newer] = two_tabs(&disk);
        answer(&mut newer, &disk, 0);
        answer(&mut older, &disk, 1);
        assert_eq!(stored(&disk), Some((1, 2)));
        older.discard(&disk.view());
        assert_eq!((stored(&disk), older.attempt), (None, None));
    }

    #[test]
    fn an_older_tab_does_not_touch_a_newer_exam() {
        let disk = FakeStorage::default();
        let [older, mut newer] = two_tabs(&disk);
        newer.begin(&disk.view(), attempt(2));
        let mut tabs = [older.clone(), older.clone(), older];
        answer(&mut tabs[0], &disk, 0);
        tabs[1].discard(&disk.view());
        tabs[2].begin(&disk.view(), attempt(3));
        assert_eq!(stored(&disk), Some((2, 0)));
        assert_eq!(tabs.map(|tab| tab.attempt), [(); 3].map(|()| Some(attempt(2))));
    }

    #[test]
    fn unsaved_answers_join_those_of_another_tab_but_not_its_next_exam() {
        let disk = FakeStorage::default();
        let [mut full, mut other] = two_tabs(&disk);
        disk.bytes_max.replace(Some(0));
        answer(&mut full, &disk, 0);
        disk.bytes_max.take();
        answer(&mut other, &disk, 1);
        full.clone().update(&disk.view(), |attempt| attempt);
        assert_eq!(stored(&disk), Some((1, 2)));
        other.begin(&disk.view(), attempt(2));
        answer(&mut full, &disk, 1);
        assert_eq!((stored(&disk), full.is_unsaved), (Some((2, 0)), true));
    }
}
