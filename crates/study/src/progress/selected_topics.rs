//! Persists which topics the student is studying, usually those of their exam. It is empty until they choose.
//!
//! The selection has its own storage key. An earlier release may share the storage, from a tab that was never closed or
//! from the offline cache, and it would quarantine an unknown line in the progress text. In a backup file the selection
//! is a line that such releases skip.

use faultline_platform::browser::storage::StorageError;

use super::storage::Storage;

const KEY: &str = "faultline.progress.topics";
/// Prefix of the line in a backup file.
const LINE_PREFIX: &str = "faultline-progress-topics,";

/// Topic ids, in teaching order.
pub type SelectedTopics = Vec<String>;

/// Loads the selection. Fails if storage is blocked.
pub fn load(storage: &dyn Storage) -> Result<SelectedTopics, StorageError> {
    Ok(storage.read(KEY)?.map_or_else(SelectedTopics::new, |text| parse(&text)))
}

/// Saves the selection.
///
/// # Errors
/// Fails if storage is blocked or full.
pub fn save(storage: &dyn Storage, selected_ids: &SelectedTopics) -> Result<(), StorageError> {
    if selected_ids.is_empty() { storage.remove(KEY) } else { storage.write(KEY, &selected_ids.join(",")) }
}

/// Formats the line for a backup file. It is empty if no topics have been chosen.
pub fn to_line(selected_ids: &SelectedTopics) -> String {
    if selected_ids.is_empty() { String::new() } else { format!("{LINE_PREFIX}{}\n", selected_ids.join(",")) }
}

/// Reads the selection from a backup file.
pub fn from_backup(text: &str) -> Option<SelectedTopics> {
    text.lines()
        .find_map(|line| line.strip_prefix(LINE_PREFIX))
        .map(parse)
        .filter(|selected_ids| !selected_ids.is_empty())
}

/// Parses comma-separated ids. Invalid ones are skipped, since they cannot name a topic.
fn parse(text: &str) -> SelectedTopics {
    let is_id = |id: &&str| !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    text.trim_end().split(',').filter(is_id).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::progress::Progress;
    use crate::testing::FakeStorage;

    #[test]
    fn the_selection_is_stored_separately_and_included_in_backups() {
        let disk = FakeStorage::default();
        let selected_ids = vec!["cap".to_owned(), "quorums".to_owned()];
        assert_eq!(load(&disk.view()), Ok(SelectedTopics::new()));
        save(&disk.view(), &selected_ids).expect("storage has no quota");
        assert_eq!(load(&disk.view()), Ok(selected_ids.clone()));
        let file = Progress::default().to_text() + &to_line(&selected_ids);
        assert_eq!(from_backup(&file), Some(selected_ids));
        // A release that does not know the line skips it as a header.
        let (progress, corrupt) = Progress::parse(&file).expect("the text is a progress file");
        assert_eq!((progress, corrupt.as_str()), (Progress::default(), ""));
        save(&disk.view(), &SelectedTopics::new()).expect("removing the key succeeds");
        assert_eq!(load(&disk.view()), Ok(SelectedTopics::new()));
    }

    #[test]
    fn invalid_ids_are_skipped() {
        assert_eq!(parse("cap,,<b>,two words,own-week-3\r\n"), ["cap", "own-week-3"]);
        assert_eq!(from_backup("faultline-progress,2\n"), None);
    }
}
