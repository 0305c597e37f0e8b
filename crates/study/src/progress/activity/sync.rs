//! One tab's copy of the activity log.

use std::rc::Rc;

use super::log::{Activity, Entry, Kind};
use super::recorder::Recorded;
use crate::progress::storage::{ACTIVITY, Storage, StorageStatus, StoredDocument};
use crate::progress::synced::{Synced, SyncedDocument, Trigger};
use crate::progress::tab_sync::DELETED_AT_KEY;

impl SyncedDocument for Activity {
    const KEYS: &'static StoredDocument = &ACTIVITY;
    const IS_CRDT: bool = true;

    fn read(&mut self, text: &str) -> Result<String, u32> {
        self.merge_text(text)
    }

    fn write(&self) -> String {
        self.to_text()
    }

    fn reconcile(own: &Synced<Self>, stored: Option<Self>) -> Self {
        let mut merged = stored.unwrap_or_default();
        merged.join(&own.value);
        merged
    }
}

#[derive(Debug, Default)]
pub struct ActivityState {
    pub activity: Synced<Activity>,
    /// The time of the last "Delete all progress" that this tab has seen.
    deleted_at: Option<u64>,
}

impl ActivityState {
    /// Adds the `recorded` lines, and synchronises with storage. `now` is Unix time in milliseconds.
    pub fn sync(&mut self, storage: &dyn Storage, recorded: &Recorded, trigger: Trigger, now: u64) {
        let new_results = self.new_results(recorded);
        let own = Rc::make_mut(&mut self.activity.value);
        let _ = own.merge_text(&recorded.lines);
        if let Some(error) = recorded.error {
            self.activity.status = StorageStatus::MemoryOnly(error);
        }

        let deleted_at = storage.read(DELETED_AT_KEY).ok().flatten().and_then(|at| at.parse::<u64>().ok());
        // Progress has been deleted since the last sync, so only what has been done since then stays.
        if deleted_at != self.deleted_at {
            own.entries.retain(|entry| Some(entry.at) > deleted_at && entry.at <= now);
            self.deleted_at = deleted_at;
        }

        self.activity.sync(storage, trigger, |activity| {
            // A step from a clock that was ahead would otherwise hide later steps. Other entries keep their times, since
            // it may be today's clock that is wrong.
            for step in activity.entries.iter_mut().filter(|entry| entry.kind == Kind::Step) {
                step.at = step.at.min(now);
            }
            for result in new_results {
                supersede_future_result(activity, result, now);
            }
        });
    }

    /// Lists the results among the `recorded` lines, oldest first. An exam records its results again whenever it is
    /// opened, and those are left out.
    fn new_results(&self, recorded: &Recorded) -> Vec<Entry> {
        let mut log = Activity::default();
        let _ = log.merge_text(&recorded.lines);

        let mut results = log.entries;
        results.retain(|entry| matches!(entry.kind, Kind::Right | Kind::Wrong));
        results.retain(|entry| !self.activity.value.entries.contains(entry));
        results.sort_by_key(|entry| entry.at);
        results
    }
}

/// Dates a new result after the latest one of its question, if that is in the future.
fn supersede_future_result(activity: &mut Activity, result: Entry, now: u64) {
    if let Some(latest) = activity.result(&result.subject, &result.item)
        && latest.at > now
    {
        activity.insert(Entry { at: latest.at.saturating_add(1), ..result });
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_platform::browser::storage::StorageError;

    use super::*;
    use crate::testing::{FakeStorage, activity};

    const NOW: u64 = 100;

    #[derive(Default)]
    struct Tab {
        state: ActivityState,
        recorded: Recorded,
    }

    impl Tab {
        fn record(&mut self, storage: &impl Storage, entry: &str) {
            self.recorded.append(storage, &format!("{entry}\n"));
        }

        fn sync(&mut self, disk: &FakeStorage) -> Activity {
            self.state.sync(&disk.view(), &std::mem::take(&mut self.recorded), Trigger::Refresh, NOW);
            (*self.state.activity.value).clone()
        }
    }

    #[test]
    fn the_journal_is_merged_into_the_document_and_damaged_lines_are_set_aside() {
        let disk = FakeStorage::with(&[("faultline.activity.v1", "step,cap,2,1\nstep,ca")]);
        Tab::default().record(&disk.view(), "step,cap,3,2");
        Tab::default().sync(&disk);
        expect![[r#"
            [faultline.activity]
            faultline-activity,1
            step,cap,3,2
            [faultline.activity.aside]
            step,ca
        "#]]
        .assert_eq(&disk.dump());
    }

    #[test]
    fn a_tab_whose_line_was_overwritten_writes_it_again() {
        let (disk, mut one, mut other) = (FakeStorage::default(), Tab::default(), Tab::default());
        let views = [disk.view(), disk.view()];
        one.record(&views[0], "story,cap,,1");
        other.record(&views[1], "lesson,cap,,2");
        one.sync(&disk);
        assert_eq!(Tab::default().sync(&disk), activity("story,cap,,1 lesson,cap,,2"));
    }

    #[test]
    fn a_lagging_tab_does_not_remove_lines_that_it_has_not_seen() {
        let (disk, mut lab) = (FakeStorage::default(), Tab::default());
        lab.record(&disk.view(), "story,cap,,1");
        let lagging = disk.view();
        lab.record(&disk.view(), "goal,cap,a,2");
        ActivityState::default().sync(&lagging, &Recorded::default(), Trigger::OtherTab, NOW);
        assert_eq!(Tab::default().sync(&disk), activity("story,cap,,1 goal,cap,a,2"));
    }

    #[test]
    fn blocked_storage_keeps_the_activity_in_memory() {
        let (disk, mut tab) = (FakeStorage { is_blocked: true, ..FakeStorage::default() }, Tab::default());
        tab.record(&disk.view(), "story,cap,,1");
        tab.sync(&disk);
        assert_eq!(tab.sync(&disk), activity("story,cap,,1"));
        assert_eq!(tab.state.activity.status, StorageStatus::MemoryOnly(StorageError::Blocked));
    }

    #[test]
    fn full_storage_is_reported_and_written_once_there_is_room() {
        let (disk, mut tab) = (FakeStorage::default(), Tab::default());
        disk.bytes_max.replace(Some(0));
        tab.record(&disk.view(), "story,cap,,1");
        tab.sync(&disk);
        assert_eq!(tab.state.activity.status, StorageStatus::MemoryOnly(StorageError::Full));
        disk.bytes_max.replace(None);
        tab.sync(&disk);
        assert_eq!(Tab::default().sync(&disk), activity("story,cap,,1"));
    }

    #[test]
    fn a_newer_format_is_left_unchanged() {
        let newer = "faultline-activity,2\nunknown\n";
        let (disk, mut tab) = (FakeStorage::with(&[("faultline.activity", newer)]), Tab::default());
        tab.record(&disk.view(), "story,cap,,1");
        tab.sync(&disk);
        assert_eq!(tab.state.activity.status, StorageStatus::NewerVersion(2));
        assert_eq!(Tab::default().sync(&disk), activity("story,cap,,1"));
        assert_eq!(disk.texts.borrow()["faultline.activity"], newer);
    }

    #[test]
    fn a_deletion_reaches_other_tabs_and_an_older_backup_can_still_be_restored() {
        let (disk, mut tab) = (FakeStorage::default(), Tab::default());
        tab.record(&disk.view(), "story,cap,,1");
        tab.sync(&disk);
        let disk = FakeStorage::with(&[(DELETED_AT_KEY, "5")]);
        tab.record(&disk.view(), "story,raft,,6");
        assert_eq!(tab.sync(&disk), activity("story,raft,,6"));
        tab.state.sync(&disk.view(), &Recorded::default(), Trigger::Import("story,cap,,1\n"), NOW);
        assert_eq!(Tab::default().sync(&disk), activity("story,cap,,1 story,raft,,6"));
    }

    #[test]
    fn cleared_site_data_stays_cleared_until_there_is_new_activity() {
        let (disk, mut tab) = (FakeStorage::default(), Tab::default());
        tab.record(&disk.view(), "story,cap,,1");
        disk.texts.take();
        tab.sync(&disk);
        assert_eq!(disk.dump(), "");
    }

    #[test]
    fn an_entry_from_the_future_does_not_hide_later_steps() {
        let (disk, mut tab) = (FakeStorage::with(&[("faultline.activity", "step,cap,5,999\n")]), Tab::default());
        tab.sync(&disk);
        tab.record(&disk.view(), "step,cap,2,101");
        tab.state.sync(&disk.view(), &tab.recorded, Trigger::Refresh, 102);
        assert_eq!(*tab.state.activity.value, activity("step,cap,2,101"));
    }

    #[test]
    fn a_clock_that_is_behind_changes_no_result() {
        let saved = "story,cap,,400 wrong,cap,a,500 right,cap,a,600";
        let text = activity(saved).to_text();
        let disk = FakeStorage::with(&[("faultline.activity", text.as_str())]);
        assert_eq!(Tab::default().sync(&disk), activity(saved));
        assert_eq!(disk.texts.borrow()["faultline.activity"], text);
    }

    #[test]
    fn a_result_from_the_future_does_not_hide_a_new_one() {
        let (disk, mut tab) = (FakeStorage::with(&[("faultline.activity", "wrong,cap,a,999\n")]), Tab::default());
        tab.sync(&disk);
        tab.record(&disk.view(), "right,cap,a,90");
        assert_eq!(tab.sync(&disk), activity("wrong,cap,a,999 right,cap,a,1000"));
    }
}
