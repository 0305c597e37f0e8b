//! Fault-injection tests for progress storage.
//!
//! A property test simulates a month of study with two tabs, clock changes, and storage that fills up, is cleared or is
//! corrupted. No answer may be lost, and a tab must report when it holds the only copy.

use std::cell::RefCell;

use expect_test::expect;
use faultline_platform::browser::storage::StorageError;
use proptest::prelude::*;

use super::storage::{DECKS, PROGRESS, StorageStatus};
use super::synced::Trigger;
use super::tab_sync::TabState;
use super::{Progress, Review};
use crate::testing::{FakeStorage, TabView};

struct Tab<'a> {
    view: TabView<'a>,
    state: TabState,
}

impl<'a> Tab<'a> {
    fn open(disk: &'a FakeStorage) -> Tab<'a> {
        let mut tab = Tab { view: disk.view(), state: TabState::default() };
        tab.refresh();
        tab
    }

    /// Delivers other tabs' writes, as a `storage` event would.
    fn refresh(&mut self) {
        self.view.refresh();
        self.state.refresh(&self.view);
    }

    fn answer(&mut self, line: &str) {
        let mut added = Progress::default();
        added.merge(&[Review::parse(line).unwrap_or_else(|| panic!("{line}"))]);
        self.state.add(&self.view, Trigger::Edit, &added);
    }

    fn knows(&self, line: &str) -> bool {
        self.state.progress.value.reviews().iter().any(|review| review.to_string() == line)
    }
}

/// One step of the simulated month.
#[derive(Debug, Clone)]
enum Event {
    /// An answer is given in one tab. The tabs sync immediately if `notify` is set, and later otherwise.
    Answer { tab: usize, notify: bool },
    /// The wall clock jumps forwards or backwards by this many hours.
    Clock(i64),
    /// The quota is exhausted, or freed again.
    Full(bool),
    /// Every tab that reports its data as persisted is closed and reopened.
    Reopen,
    /// Site data is cleared while the tabs are open.
    Clear,
    /// One character of the stored text is corrupted.
    Corrupt(usize),
}

fn any_event() -> impl Strategy<Value = Event> {
    prop_oneof![
        12 => (0..2_usize, any::<bool>()).prop_map(|(tab, notify)| Event::Answer { tab, notify }),
        3 => (-30_i64..60).prop_map(Event::Clock),
        2 => any::<bool>().prop_map(Event::Full),
        2 => Just(Event::Reopen),
        1 => Just(Event::Clear),
        1 => any::<usize>().prop_map(Event::Corrupt),
    ]
}

/// Refreshes both tabs until they converge.
fn sync_tabs(tabs: &mut [Tab]) {
    for _ in 0..3 {
        tabs.iter_mut().for_each(Tab::refresh);
    }
}

proptest! {
    #[test]
    fn a_month_loses_no_answer(events in prop::collection::vec(any_event(), 0..150)) {
        const HOUR_MS: i64 = 3_600_000;
        let disk = FakeStorage::default();
        let mut tabs = [Tab::open(&disk), Tab::open(&disk)];
        let (mut clock, mut answered): (i64, Vec<String>) = (1_764_000_000_000, Vec::new());
        for event in events {
            match event {
                Event::Answer { tab, notify } => {
                    clock += 9_000;
                    // Use each card once, so that setting the clock back cannot repeat a (card, time) key.
                    let line = format!("card-{},{clock},good,recall,,60", answered.len());
                    tabs[tab].answer(&line);
                    answered.push(line);
                    if notify {
                        sync_tabs(&mut tabs);
                    }
                }
                Event::Clock(hours) => clock += hours * HOUR_MS,
                Event::Full(is_full) => {
                    let size = disk.texts.borrow().values().map(String::len).sum();
                    disk.bytes_max.replace(is_full.then_some(size));
                }
                Event::Reopen => {
                    sync_tabs(&mut tabs);
                    tabs.iter_mut().filter(|tab| tab.state.progress.status.is_persisted()).for_each(|tab| *tab = Tab::open(&disk));
                }
                Event::Clear => {
                    sync_tabs(&mut tabs);
                    // Data is restored only by the next answer, because the user may have cleared it on purpose.
                    disk.texts.take();
                    sync_tabs(&mut tabs);
                    disk.bytes_max.take();
                    let line = format!("card-{},{clock},easy,recall,,60", answered.len());
                    tabs[0].answer(&line);
                    answered.push(line);
                }
                Event::Corrupt(at) => {
                    sync_tabs(&mut tabs);
                    if let Some(text) = disk.texts.borrow_mut().get_mut(PROGRESS.key) {
                        let at = at % text.len();
                        text.replace_range(at..=at, "?");
                    }
                }
            }
            let mut known = (*tabs[0].state.progress.value).clone();
            known.join(&tabs[1].state.progress.value);
            prop_assert_eq!(known.reviews().len(), answered.len());
        }
        disk.bytes_max.take();
        sync_tabs(&mut tabs);
        let after = Tab::open(&disk);
        for line in &answered {
            prop_assert!(after.knows(line), "{line} was lost when the tabs closed");
        }
        prop_assert_eq!(after.state.progress.status, StorageStatus::Persisted);
    }
}

const HEADER: &str = "faultline-progress,2\ncard,at,rating,how,misconception,zone\n";

#[test]
fn corrupt_lines_are_quarantined_and_included_in_backups() {
    let disk = FakeStorage::with(&[(PROGRESS.key, &format!("{HEADER}a,1,good,,,\nb,2,godo,,,\n\n"))]);
    let mut tab = Tab::open(&disk);
    tab.answer("c,3,good,,,");
    expect![[r#"
        [faultline.progress]
        faultline-progress,2
        card,at,rating,how,misconception,zone
        a,1,good,,,
        c,3,good,,,
        [faultline.progress.aside]
        b,2,godo,,,
    "#]]
    .assert_eq(&disk.dump());
    let quarantined = [(&PROGRESS, "b,2,godo,,,\n".to_owned())];
    assert_eq!((&tab.state.quarantined[..], tab.state.progress.status), (&quarantined[..], StorageStatus::Persisted));
    // A backup carries the quarantined lines to another browser.
    let file = tab.state.to_backup();
    assert!(file.ends_with("c,3,good,,,\nb,2,godo,,,\n"));
    let (parsed, _) = Progress::parse(&file).expect("the backup parses");
    let other = FakeStorage::default();
    let mut other_tab = Tab::open(&other);
    other_tab.state.add(&other_tab.view, Trigger::Import(&file), &parsed);
    assert_eq!(other.dump(), disk.dump());
    assert_eq!(&other_tab.state.quarantined[..], &quarantined[..]);
}

#[test]
fn texts_quarantined_whole_by_an_earlier_release_are_recovered() {
    let corrupt = format!("{HEADER}a,1,good,,,\nb,2,godo,,,\n");
    let disk = FakeStorage::with(&[
        (PROGRESS.key, &format!("{HEADER}c,3,good,,,\n")),
        ("faultline.progress.damaged", &corrupt),
        ("faultline.progress.damaged.2", &corrupt.replace("a,1", "d,4")),
    ]);
    let tab = Tab::open(&disk);
    assert_eq!(tab.state.progress.value.reviews().len(), 3);
    expect![[r#"
        [faultline.progress]
        faultline-progress,2
        card,at,rating,how,misconception,zone
        a,1,good,,,
        c,3,good,,,
        d,4,good,,,
        [faultline.progress.aside]
        b,2,godo,,,
    "#]]
    .assert_eq(&disk.dump());
}

#[test]
fn a_newer_format_is_untouched_and_a_fallback_key_is_used() {
    let newer = "faultline-progress,3\nwho knows\n";
    let disk = FakeStorage::with(&[(PROGRESS.key, newer)]);
    let mut tab = Tab::open(&disk);
    assert_eq!(tab.state.progress.status, StorageStatus::NewerVersion(3));
    tab.answer("a,1,good,,,");
    assert_eq!(disk.texts.borrow()[PROGRESS.key], newer);
    let tab = Tab::open(&disk);
    assert!(tab.knows("a,1,good,,,") && tab.state.progress.status == StorageStatus::NewerVersion(3));
    // Once the main key is readable again, the two are merged.
    disk.texts.borrow_mut().insert(PROGRESS.key.to_owned(), format!("{HEADER}b,2,good,,,\n"));
    let tab = Tab::open(&disk);
    assert_eq!((tab.state.progress.value.reviews().len(), tab.state.progress.status), (2, StorageStatus::Persisted));
    assert_eq!(disk.texts.borrow().keys().collect::<Vec<_>>(), [PROGRESS.key]);
}

#[test]
fn blocked_or_full_storage_is_reported_and_answers_stay_in_memory() {
    let blocked = FakeStorage { is_blocked: true, ..FakeStorage::default() };
    let full = FakeStorage { bytes_max: RefCell::new(Some(10)), ..FakeStorage::default() };
    for (disk, error) in [(&blocked, StorageError::Blocked), (&full, StorageError::Full)] {
        let mut tab = Tab::open(disk);
        for line in ["a,1,good,,,", "b,2,good,,,", "c,3,good,,,"] {
            tab.answer(line);
            tab.refresh();
        }
        assert_eq!(
            (tab.state.progress.value.reviews().len(), tab.state.progress.status),
            (3, StorageStatus::MemoryOnly(error))
        );
    }
    full.bytes_max.take();
    let mut tab = Tab::open(&full);
    tab.answer("d,4,good,,,");
    assert_eq!(tab.state.progress.status, StorageStatus::Persisted);
}

#[test]
fn deleting_progress_applies_to_all_tabs_and_spares_decks() {
    let disk =
        FakeStorage::with(&[(PROGRESS.key, &format!("{HEADER}a,1,good,,,\nb\n")), (DECKS.key, "faultline-decks,1\n")]);
    let mut tabs = [Tab::open(&disk), Tab::open(&disk)];
    tabs[0].state.delete_all(&tabs[0].view, 5);
    sync_tabs(&mut tabs);
    assert!(tabs.iter().all(|tab| tab.state.progress.value.reviews().is_empty() && tab.state.quarantined.is_empty()));
    assert_eq!(disk.texts.borrow().keys().collect::<Vec<_>>(), [DECKS.key, "faultline.progress.forgotten"]);
    // Importing a backup restores the deleted reviews.
    tabs[1].answer("a,1,good,,,");
    sync_tabs(&mut tabs);
    assert!(tabs.iter().all(|tab| tab.knows("a,1,good,,,")));
}
