//! The time at which a course last changed. Its links carry that time, so that an older link cannot undo a correction.
//!
//! The time is a comment before the packed file, so decks and courses keep their formats. The lecturer's browser
//! records it for each course, because an unchanged course must give the same links on a later day.
//!
//! ```text
//! faultline-edited,1
//! r2q5cz9,9k2m0aq,1798902259643     the course's id, a hash of its file, and Unix time in milliseconds
//! ```

use super::hashed_id;
use crate::progress::storage::Storage;

const KEY: &str = "faultline.edited";
const HEADER: &str = "faultline-edited,1\n";
const COMMENT: &str = "# edited ";

/// Returns the time since which a course has had this `file`. That is `now` if it has changed.
pub fn record(storage: &dyn Storage, course_id: &str, file: &str, now: u64) -> u64 {
    let text = storage.read(KEY).ok().flatten().unwrap_or_default();
    let lines = text.strip_prefix(HEADER).unwrap_or_default().lines();
    let course = format!("{course_id},");
    let version = format!("{course}{},", hashed_id(file));
    if let Some(time) = lines.clone().find_map(|line| line.strip_prefix(&version)?.parse().ok()) {
        return time;
    }
    let others: String = lines.filter(|line| !line.starts_with(&course)).map(|line| format!("{line}\n")).collect();
    // Without storage, each link has the time at which it was made, which orders them just as well.
    let _ = storage.write(KEY, &format!("{HEADER}{others}{version}{now}\n"));
    now
}

/// Returns the time in the latest links that this browser has made for a course, or 0 if it has made none.
pub fn latest(storage: &dyn Storage, course_id: &str) -> u64 {
    let text = storage.read(KEY).ok().flatten().unwrap_or_default();
    let line = text.lines().find(|line| line.split(',').next() == Some(course_id));
    line.and_then(|line| line.rsplit(',').next()?.parse().ok()).unwrap_or_default()
}

/// Returns a file with its time, ready to be packed.
pub fn stamp(file: &str, time: u64) -> String {
    format!("{COMMENT}{time}\n{file}")
}

/// Returns the time of an unpacked file. One without a time is older than all that have one.
pub fn read(file: &str) -> u64 {
    file.lines().next().and_then(|line| line.strip_prefix(COMMENT)?.parse().ok()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::FakeStorage;

    #[test]
    fn the_time_moves_with_each_change_even_if_it_is_an_undo() {
        let disk = FakeStorage::default();
        let visits = [("a", "first", 1), ("b", "other", 2), ("a", "first", 3), ("a", "second", 4), ("a", "first", 5)];
        assert_eq!(visits.map(|(id, file, now)| record(&disk.view(), id, file, now)), [1, 2, 1, 4, 5]);
        assert_eq!(["a", "b", "c"].map(|id| latest(&disk.view(), id)), [5, 2, 0]);
    }
}
