//! Fault-injection tests for progress storage.
//!
//! A property test simulates a month of study with two tabs, clock changes, and storage that fills up, is cleared or is
//! corrupted. No answer may be lost, and a tab must report when it holds the only copy.

use std::cell::RefCell;
use std::collections::BTreeMap;

use expect_test::expect;
use proptest::prelude::*;

use super::storage::{DECKS, PROGRESS, Status, Storage};
use super::tab_sync::Kept;
use super::{Progress, Review};
use crate::platform::browser::storage::StorageError;

/// In-memory localStorage shared by all tabs, with an optional quota.
#[derive(Default)]
pub struct Disk {
    pub texts: RefCell<BTreeMap<String, String>>,
    pub bytes_max: RefCell<Option<usize>>,
    pub is_blocked: bool,
}

/// One tab's view of the storage. It sees other tabs' writes only after a refresh.
pub struct View<'a> {
    disk: &'a Disk,
    seen: RefCell<BTreeMap<String, String>>,
}

impl Disk {
    pub fn view(&self) -> View<'_> {
        View { disk: self, seen: RefCell::new(self.texts.borrow().clone()) }
    }

    pub fn with(texts: &[(&str, &str)]) -> Disk {
        let texts = texts.iter().map(|(key, text)| ((*key).to_owned(), (*text).to_owned())).collect();
        Disk { texts: RefCell::new(texts), ..Disk::default() }
    }

    /// Lists all keys and their values.
    pub fn shown(&self) -> String {
        self.texts.borrow().iter().map(|(key, text)| format!("[{key}]\n{text}")).collect()
    }
}

impl View<'_> {
    fn change(&self, key: &str, text: Option<&str>) {
        for texts in [&self.disk.texts, &self.seen] {
            match text {
                Some(text) => drop(texts.borrow_mut().insert(key.to_owned(), text.to_owned())),
                None => drop(texts.borrow_mut().remove(key)),
            }
        }
    }
}

impl Storage for View<'_> {
    fn read(&self, key: &str) -> Result<Option<String>, StorageError> {
        if self.disk.is_blocked { Err(StorageError::Blocked) } else { Ok(self.seen.borrow().get(key).cloned()) }
    }

    fn write(&self, key: &str, text: &str) -> Result<(), StorageError> {
        let others: usize =
            self.disk.texts.borrow().iter().filter(|(other, _)| *other != key).map(|(_, text)| text.len()).sum();
        if self.disk.bytes_max.borrow().is_some_and(|max| others + text.len() > max) {
            return Err(StorageError::Full);
        }
        self.change(key, Some(text));
        Ok(())
    }

    fn remove(&self, key: &str) -> Result<(), StorageError> {
        self.change(key, None);
        Ok(())
    }
}

struct Tab<'a> {
    view: View<'a>,
    kept: Kept,
}

impl<'a> Tab<'a> {
    fn open(disk: &'a Disk) -> Tab<'a> {
        let mut tab = Tab { view: disk.view(), kept: Kept::unread() };
        tab.look();
        tab
    }

    /// Delivers other tabs' writes, as a `storage` event would.
    fn look(&mut self) {
        self.view.seen.replace(self.view.disk.texts.borrow().clone());
        self.kept = self.kept.with(&self.view, &Progress::default(), "");
    }

    fn answer(&mut self, line: &str) {
        let mut added = Progress::default();
        added.merge(&[Review::parse(line).unwrap_or_else(|| panic!("{line}"))]);
        self.kept = self.kept.with(&self.view, &added, "");
    }

    fn knows(&self, line: &str) -> bool {
        self.kept.progress.reviews().iter().any(|review| review.to_string() == line)
    }
}

/// One step of the simulated month.
#[derive(Debug, Clone)]
enum Event {
    /// An answer is given in one tab. The tabs sync immediately if `notify` is set, and later otherwise.
    Answer { tab: usize, are_told: bool },
    /// The wall clock jumps forwards or backwards by this many hours.
    Clock(i64),
    /// The quota is exhausted, or freed again.
    Full(bool),
    /// Every tab that reports its data as persisted is closed and reopened.
    Reopen,
    /// Site data is cleared while the tabs are open.
    Clear,
    /// One character of the stored text is corrupted.
    Damage(usize),
}

fn an_event() -> impl Strategy<Value = Event> {
    prop_oneof![
        12 => (0..2_usize, any::<bool>()).prop_map(|(tab, are_told)| Event::Answer { tab, are_told }),
        3 => (-30_i64..60).prop_map(Event::Clock),
        2 => any::<bool>().prop_map(Event::Full),
        2 => Just(Event::Reopen),
        1 => Just(Event::Clear),
        1 => any::<usize>().prop_map(Event::Damage),
    ]
}

/// Refreshes both tabs until they converge.
fn tell(tabs: &mut [Tab]) {
    for _ in 0..3 {
        tabs.iter_mut().for_each(Tab::look);
    }
}

proptest! {
    #[test]
    fn a_month_loses_no_answer(events in prop::collection::vec(an_event(), 0..150)) {
        const HOUR_MS: i64 = 3_600_000;
        let disk = Disk::default();
        let mut tabs = [Tab::open(&disk), Tab::open(&disk)];
        let (mut clock, mut given): (i64, Vec<String>) = (1_764_000_000_000, Vec::new());
        for event in events {
            match event {
                Event::Answer { tab, are_told } => {
                    clock += 9_000;
                    // Use each card once, so that setting the clock back cannot repeat a (card, time) key.
                    let line = format!("card-{},{clock},good,recall,,60", given.len());
                    tabs[tab].answer(&line);
                    given.push(line);
                    if are_told {
                        tell(&mut tabs);
                    }
                }
                Event::Clock(hours) => clock += hours * HOUR_MS,
                Event::Full(is_full) => {
                    let size = disk.texts.borrow().values().map(String::len).sum();
                    disk.bytes_max.replace(is_full.then_some(size));
                }
                Event::Reopen => {
                    tell(&mut tabs);
                    tabs.iter_mut().filter(|tab| tab.kept.status.is_kept()).for_each(|tab| *tab = Tab::open(&disk));
                }
                Event::Clear => {
                    tell(&mut tabs);
                    // Data is restored only by the next answer, because the user may have cleared it on purpose.
                    disk.texts.take();
                    tell(&mut tabs);
                    disk.bytes_max.take();
                    let line = format!("card-{},{clock},easy,recall,,60", given.len());
                    tabs[0].answer(&line);
                    given.push(line);
                }
                Event::Damage(at) => {
                    tell(&mut tabs);
                    if let Some(text) = disk.texts.borrow_mut().get_mut(PROGRESS.key) {
                        let at = at % text.len();
                        text.replace_range(at..=at, "?");
                    }
                }
            }
            let mut known = (*tabs[0].kept.progress).clone();
            known.join(&tabs[1].kept.progress);
            prop_assert_eq!(known.reviews().len(), given.len());
        }
        disk.bytes_max.take();
        tell(&mut tabs);
        let after = Tab::open(&disk);
        for line in &given {
            prop_assert!(after.knows(line), "{line} is lost with the tabs");
        }
        prop_assert_eq!(&*after.kept.status, &Status::Kept);
    }
}

const HEAD: &str = "faultline-progress,2\ncard,at,rating,how,misconception,zone\n";

#[test]
fn what_cannot_be_read_is_set_aside_until_somebody_has_dealt_with_it() {
    let disk = Disk::with(&[(PROGRESS.key, &format!("{HEAD}a,1,good,,,\nb,2,godo,,,\n\n"))]);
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
    .assert_eq(&disk.shown());
    let set_aside = [(&PROGRESS, "b,2,godo,,,\n".to_owned())];
    assert_eq!((&tab.kept.aside[..], *tab.kept.status), (&set_aside[..], Status::Kept));
    // A backup carries the quarantined lines to another browser.
    let file = tab.kept.to_file();
    assert!(file.ends_with("c,3,good,,,\nb,2,godo,,,\n"));
    let (read, damaged) = Progress::parse(&file).expect("a backup");
    let other = Disk::default();
    let mut there = Tab::open(&other);
    there.kept = there.kept.with(&there.view, &read, &damaged);
    assert_eq!(other.shown(), disk.shown());
    assert_eq!(&there.kept.aside[..], &set_aside[..]);
}

#[test]
fn answers_that_an_earlier_release_set_aside_whole_count_again() {
    let damaged = format!("{HEAD}a,1,good,,,\nb,2,godo,,,\n");
    let disk = Disk::with(&[
        (PROGRESS.key, &format!("{HEAD}c,3,good,,,\n")),
        ("faultline.progress.damaged", &damaged),
        ("faultline.progress.damaged.2", &damaged.replace("a,1", "d,4")),
    ]);
    let tab = Tab::open(&disk);
    assert_eq!(tab.kept.progress.reviews().len(), 3);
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
    .assert_eq(&disk.shown());
}

#[test]
fn a_later_versions_answers_are_left_and_new_ones_kept_beside_them() {
    let later = "faultline-progress,3\nwho knows\n";
    let disk = Disk::with(&[(PROGRESS.key, later)]);
    let mut tab = Tab::open(&disk);
    assert_eq!(*tab.kept.status, Status::Beside(3));
    tab.answer("a,1,good,,,");
    assert_eq!(disk.texts.borrow()[PROGRESS.key], later);
    let tab = Tab::open(&disk);
    assert!(tab.knows("a,1,good,,,") && *tab.kept.status == Status::Beside(3));
    // Once the main key is readable again, the two are merged.
    disk.texts.borrow_mut().insert(PROGRESS.key.to_owned(), format!("{HEAD}b,2,good,,,\n"));
    let tab = Tab::open(&disk);
    assert_eq!((tab.kept.progress.reviews().len(), *tab.kept.status), (2, Status::Kept));
    assert_eq!(disk.texts.borrow().keys().collect::<Vec<_>>(), [PROGRESS.key]);
}

#[test]
fn a_blocked_or_full_storage_is_said_and_costs_nothing_while_the_page_is_open() {
    let blocked = Disk { is_blocked: true, ..Disk::default() };
    let full = Disk { bytes_max: RefCell::new(Some(10)), ..Disk::default() };
    for (disk, error) in [(&blocked, StorageError::Blocked), (&full, StorageError::Full)] {
        let mut tab = Tab::open(disk);
        for line in ["a,1,good,,,", "b,2,good,,,", "c,3,good,,,"] {
            tab.answer(line);
            tab.look();
        }
        assert_eq!((tab.kept.progress.reviews().len(), *tab.kept.status), (3, Status::OnlyThisPage(error)));
    }
    full.bytes_max.take();
    let mut tab = Tab::open(&full);
    tab.answer("d,4,good,,,");
    assert_eq!(*tab.kept.status, Status::Kept);
}

#[test]
fn forgetting_holds_in_every_tab_and_in_no_other_text() {
    let disk = Disk::with(&[(PROGRESS.key, &format!("{HEAD}a,1,good,,,\nb\n")), (DECKS.key, "faultline-decks,1\n")]);
    let mut tabs = [Tab::open(&disk), Tab::open(&disk)];
    tabs[0].kept = tabs[0].kept.forget(&tabs[0].view, 5);
    tell(&mut tabs);
    assert!(tabs.iter().all(|tab| tab.kept.progress.reviews().is_empty() && tab.kept.aside.is_empty()));
    assert_eq!(disk.texts.borrow().keys().collect::<Vec<_>>(), [DECKS.key, "faultline.progress.forgotten"]);
    // Importing a backup restores the deleted reviews.
    tabs[1].answer("a,1,good,,,");
    tell(&mut tabs);
    assert!(tabs.iter().all(|tab| tab.knows("a,1,good,,,")));
}
