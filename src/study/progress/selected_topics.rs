//! Persists which topics the student is studying, usually those of their exam. An empty selection means all.
//!
//! The selection has its own storage key. An earlier release may share the storage, from a tab that was never closed or
//! from the offline cache, and it would quarantine an unknown line in the progress text. In a backup file the selection
//! is a line that such releases skip.

use super::storage::Storage;
use crate::platform::browser::storage::StorageError;

const KEY: &str = "faultline.progress.topics";
/// Prefix of the line in a backup file.
const START: &str = "faultline-progress-topics,";

/// Topic ids, in teaching order.
pub type Aim = Vec<String>;

/// Loads the selection. Fails if storage is blocked.
pub fn read(storage: &dyn Storage) -> Result<Aim, StorageError> {
    Ok(storage.read(KEY)?.map_or_else(Aim::new, |text| parse(&text)))
}

/// Saves the selection.
///
/// # Errors
/// Fails if storage is blocked or full.
pub fn keep(storage: &dyn Storage, aim: &Aim) -> Result<(), StorageError> {
    if aim.is_empty() { storage.remove(KEY) } else { storage.write(KEY, &aim.join(",")) }
}

/// Formats the line for a backup file. It is empty if all topics are selected.
pub fn to_line(aim: &Aim) -> String {
    if aim.is_empty() { String::new() } else { format!("{START}{}\n", aim.join(",")) }
}

/// Reads the selection from a backup file.
pub fn in_file(text: &str) -> Option<Aim> {
    text.lines().find_map(|line| line.strip_prefix(START)).map(parse).filter(|aim| !aim.is_empty())
}

/// Parses comma-separated ids. Invalid ones are skipped, since they cannot name a topic.
fn parse(text: &str) -> Aim {
    let is_id = |id: &&str| !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    text.trim_end().split(',').filter(is_id).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::Progress;
    use crate::study::progress::fault_tests::Disk;

    #[test]
    fn topics_are_kept_beside_the_answers_and_travel_with_them() {
        let disk = Disk::default();
        let aim = vec!["cap".to_owned(), "quorums".to_owned()];
        assert_eq!(read(&disk.view()), Ok(Aim::new()));
        keep(&disk.view(), &aim).expect("there is room");
        assert_eq!(read(&disk.view()), Ok(aim.clone()));
        let file = Progress::default().to_text() + &to_line(&aim);
        assert_eq!(in_file(&file), Some(aim));
        // A release that does not know the line skips it as a header.
        let (progress, damaged) = Progress::parse(&file).expect("a progress");
        assert_eq!((progress, damaged.as_str()), (Progress::default(), ""));
        keep(&disk.view(), &Aim::new()).expect("nothing is to be written");
        assert_eq!(read(&disk.view()), Ok(Aim::new()));
    }

    #[test]
    fn what_is_no_id_is_passed_over() {
        assert_eq!(parse("cap,,<b>,two words,own-week-3\r\n"), ["cap", "own-week-3"]);
        assert_eq!(in_file("faultline-progress,2\n"), None);
    }
}
