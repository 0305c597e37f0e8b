//! Which topics a student learns: those of the exam. None means all.
//!
//! They stand under a key of their own. A line of the progress would be set aside by an earlier release, which reads
//! the same storage from a tab that was never closed, or as the copy for times without a network. In an exported file
//! they are a line that such a release passes over.

use super::storage::Storage;
use crate::platform::browser::storage::StorageError;

const KEY: &str = "faultline.progress.topics";
/// How the line of a file begins.
const START: &str = "faultline-progress-topics,";

/// The ids of the topics, in teaching order.
pub type Aim = Vec<String>;

/// What is kept; none where the browser keeps nothing.
pub fn read(storage: &dyn Storage) -> Result<Aim, StorageError> {
    Ok(storage.read(KEY)?.map_or_else(Aim::new, |text| parse(&text)))
}

/// Keeps the topics.
///
/// # Errors
/// [`StorageError`]
pub fn keep(storage: &dyn Storage, aim: &Aim) -> Result<(), StorageError> {
    if aim.is_empty() { storage.remove(KEY) } else { storage.write(KEY, &aim.join(",")) }
}

/// The line of a file; nothing for all topics.
pub fn to_line(aim: &Aim) -> String {
    if aim.is_empty() { String::new() } else { format!("{START}{}\n", aim.join(",")) }
}

/// The topics that a file names.
pub fn in_file(text: &str) -> Option<Aim> {
    text.lines().find_map(|line| line.strip_prefix(START)).map(parse).filter(|aim| !aim.is_empty())
}

/// Whatever is no id is passed over: it would name no topic.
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
        // A release that does not know the line takes it for a part of the head.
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
