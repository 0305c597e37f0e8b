//! One tab's copy of the stored attempts.
//!
//! They are stored as one line-based text under the rules in `progress::storage`: unreadable lines are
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
