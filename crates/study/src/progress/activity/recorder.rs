//! Records activity by appending lines to a journal. Every lab loads this code, so it parses no saved data.
//!
//! The journal is the document's fallback key. That key names the format version, so appending to it cannot damage the
//! data of a newer release.

use std::cell::RefCell;

use faultline_platform::browser;
use faultline_platform::browser::storage::StorageError;

use super::log::{Kind, format_line};
use crate::progress::storage::{ACTIVITY, LocalStorage, Storage};

/// The lines that this tab has recorded since it last synchronised with storage.
#[derive(Debug, Default)]
pub(super) struct Recorded {
    pub lines: String,
    /// Why any of them could not be appended to the journal.
    pub error: Option<StorageError>,
}

impl Recorded {
    /// Appends a line to the journal, and keeps a copy in case that fails or another tab overwrites it.
    pub fn append(&mut self, storage: &impl Storage, line: &str) {
        self.lines += line;
        self.error = append_to_journal(storage, line).err().or(self.error);
    }
}

fn append_to_journal(storage: &impl Storage, line: &str) -> Result<(), StorageError> {
    let journal = storage.read(ACTIVITY.fallback_key)?.unwrap_or_default();
    // A truncated last line must not damage the new one.
    let gap = if journal.is_empty() || journal.ends_with('\n') { "" } else { "\n" };
    storage.write(ACTIVITY.fallback_key, &[journal.as_str(), gap, line].concat())
}

thread_local! {
    pub(super) static RECORDED: RefCell<Recorded> =
        const { RefCell::new(Recorded { lines: String::new(), error: None }) };
}

/// Records what the student has just done in the lab or topic `subject`. Does nothing in an embed or in presenter mode,
/// where the host or the lecturer chooses what is shown.
pub fn record(kind: Kind, subject: &str, item: &str) {
    record_at(kind, subject, item, browser::now_ms() as u64);
}

/// Like [`record`], for the answer to a built-in calculation or to a part of a problem. `at` is in Unix milliseconds.
pub fn record_result(topic: &str, id: &str, is_right: bool, at: u64) {
    record_at(if is_right { Kind::Right } else { Kind::Wrong }, topic, id, at);
}

/// Returns whether a lab's story has been finished. It searches the saved lines, so that a lab needs no parser for it.
pub fn has_finished_story(lab: &str) -> bool {
    if !browser::IS_BROWSER {
        return false;
    }

    let start = format!("{},{lab},", Kind::Story.name());
    let has_line = |text: &str| text.lines().any(|line| line.starts_with(&start));
    let is_stored = |key: &str| LocalStorage.read(key).ok().flatten().is_some_and(|text| has_line(&text));
    is_stored(ACTIVITY.key) || is_stored(ACTIVITY.fallback_key)
}

fn record_at(kind: Kind, subject: &str, item: &str, at: u64) {
    if !browser::has_root_attribute("data-embed") && !browser::has_root_attribute("data-presented") {
        let line = format_line(kind, subject, item, at);
        RECORDED.with_borrow_mut(|recorded| recorded.append(&LocalStorage, &line));
    }
}
