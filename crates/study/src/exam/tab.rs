//! One tab's copy of the stored attempts.

use std::rc::Rc;

use super::attempt::{Attempt, AttemptId};
use super::attempts::{Attempts, Imported};
use super::identity::exam_id;
use crate::progress::storage::{EXAM, Storage, StoredDocument};
use crate::progress::synced::{Synced, SyncedDocument};

/// Written and removed at once, to learn whether storage has room.
const PROBE_KEY: &str = "faultline.probe";
/// The size of a typical attempt.
const PROBE_BYTES: usize = 4_000;

/// The attempts, as one tab knows them.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct AttemptTab {
    synced: Synced<Attempts>,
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

    pub fn attempts(&self) -> &Attempts {
        &self.synced.value
    }

    /// Returns whether saving failed, in which case the latest changes are lost when the page closes.
    pub fn is_unsaved(&self) -> bool {
        self.synced.status.is_memory_only()
    }

    /// Returns whether storage would accept a new attempt.
    pub fn can_save(storage: &dyn Storage) -> bool {
        storage.write(PROBE_KEY, &" ".repeat(PROBE_BYTES)).and_then(|()| storage.remove(PROBE_KEY)).is_ok()
    }

    /// Returns the attempt that the link with this query opens.
    pub fn for_link(&self, query: &str) -> Option<&Attempt> {
        let open = self.open.as_ref().and_then(|id| self.attempts().get(id));
        open.filter(|attempt| attempt.exam_id == exam_id(query)).or_else(|| self.attempts().for_link(query))
    }

    /// Adopts what other tabs have stored.
    pub fn refresh(&mut self, storage: &dyn Storage) {
        self.synced.refresh(storage);
    }

    /// Starts an attempt. If another tab has just started one at the same exam, opens that instead.
    pub fn begin(&mut self, storage: &dyn Storage, mut attempt: Attempt) {
        let shown = self.synced.value.clone();
        let is_new = |other: &&Attempt| other.submitted_at.is_none() && shown.get(&other.id()).is_none();

        let id = self.synced.edit(storage, |attempts| {
            if let Some(other) = attempts.at_exam(&attempt.exam_id).find(is_new) {
                return other.id();
            }

            // The start is part of the id, and a clock may stand still or be set back.
            while attempts.get(&attempt.id()).is_some() {
                attempt.clock.started_at += 1;
            }
            attempt.changed_at = next_change(attempts, attempt.changed_at);
            let id = attempt.id();
            attempts.insert(attempt);
            id
        });
        self.open = Some(id);
    }

    /// Makes an attempt the one that its link opens.
    pub fn reopen(&mut self, storage: &dyn Storage, id: &AttemptId, now: u64) {
        let changed_at = next_change(self.attempts(), now);
        self.update(storage, id, |attempt| attempt.touch(changed_at));
    }

    /// Changes the latest state of an attempt, unless another tab has deleted it.
    pub fn update(&mut self, storage: &dyn Storage, id: &AttemptId, change: impl FnOnce(&mut Attempt)) {
        if self.synced.edit(storage, |attempts| attempts.get_mut(id).map(change)).is_some() {
            self.open = Some(id.clone());
        }
    }

    /// Changes an attempt in this tab alone. The next [`Self::update`] saves it.
    pub fn update_unsaved(&mut self, id: &AttemptId, change: impl FnOnce(&mut Attempt)) {
        if let Some(attempt) = Rc::make_mut(&mut self.synced.value).get_mut(id) {
            change(attempt);
        }
    }

    /// Deletes one attempt.
    pub fn discard(&mut self, storage: &dyn Storage, id: &AttemptId) {
        self.synced.edit(storage, |attempts| attempts.remove(id));
    }

    /// Adds the attempts of a backup, and says what has become of each.
    pub fn import(&mut self, storage: &dyn Storage, backup: &Attempts) -> Vec<Imported> {
        self.synced.edit(storage, |attempts| attempts.import(backup))
    }
}

/// Returns a time of change that is later than any attempt's.
fn next_change(attempts: &Attempts, now: u64) -> u64 {
    attempts.iter().map(|attempt| attempt.changed_at.saturating_add(1)).fold(now, u64::max)
}

impl SyncedDocument for Attempts {
    const KEYS: &'static StoredDocument = &EXAM;
    const IS_CRDT: bool = false;

    fn read(&mut self, text: &str) -> Result<String, u32> {
        let (parsed, corrupt) = Attempts::parse(text)?;
        for attempt in parsed.iter() {
            self.insert(attempt.clone());
        }
        Ok(corrupt)
    }

    fn write(&self) -> String {
        self.to_text()
    }

    fn reconcile(own: &Synced<Self>, stored: Option<Self>) -> Self {
        let mut merged = stored.unwrap_or_default();
        // Only a result can be deleted. Work in progress that is missing was cleared with the site's data.
        for attempt in own.value.iter().filter(|it| own.status.is_memory_only() || it.submitted_at.is_none()) {
            merged.insert(attempt.clone());
        }
        merged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::FakeStorage;

    #[test]
    fn a_refresh_saves_what_storage_has_refused_but_not_the_running_clock() {
        let text = "faultline-exam,2\n\nexam,f,seed=1\nclock,1,0,1\n";
        let disk = FakeStorage::with(&[(EXAM.key, text)]);
        let mut tab = AttemptTab::load(&disk.view());
        let id = tab.attempts().latest_first()[0].id();

        tab.update_unsaved(&id, |attempt| attempt.clock.spent_ms = 1_000);
        AttemptTab::default().update(&disk.view(), &id, |attempt| attempt.set_name("Ana"));
        let before = disk.dump();
        tab.refresh(&disk.view());
        assert_eq!(disk.dump(), before);

        disk.bytes_max.replace(Some(0));
        tab.update(&disk.view(), &id, |attempt| attempt.submitted_at = Some(5));
        assert!(tab.is_unsaved());
        disk.bytes_max.take();
        tab.refresh(&disk.view());
        assert!(!tab.is_unsaved() && disk.dump().contains("handed,5"), "{}", disk.dump());
    }
}
