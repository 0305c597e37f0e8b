//! The activity log, its text format, and how two copies are merged.
//!
//! Like the review log, it is a state-based CRDT: a map in which the latest entry for each key wins.

use faultline_platform::content::Topic;

const FORMAT: &str = "faultline-activity,";
const VERSION: u32 = 1;
/// Prefix of each line in a backup. Earlier releases skip lines that start with `faultline-progress`.
const BACKUP_PREFIX: &str = "faultline-progress-activity,";
/// Maximum length of an id, in bytes.
const ID_MAX: usize = 120;

/// What the student did.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Opened a step of a lab's story. The item is the step's number, from 1.
    Step,
    /// Finished a lab's story.
    Story,
    /// Reached a goal or solved a challenge. The item is its id.
    Goal,
    /// Predicted a preset's outcome correctly. The item is its id.
    Prediction,
    /// Began to read a topic's lesson.
    Reading,
    /// Read a topic's lesson to its end.
    Lesson,
    /// Answered a calculation or a part of a problem correctly. The subject is its topic, and the item its id.
    Right,
    /// Answered one wrongly.
    Wrong,
}

impl Kind {
    const ALL: [Kind; 8] =
        [Kind::Step, Kind::Story, Kind::Goal, Kind::Prediction, Kind::Reading, Kind::Lesson, Kind::Right, Kind::Wrong];

    /// Returns the kind under which a solved challenge is saved.
    pub fn of_challenge(challenge: &faultline_platform::content::Exercise) -> Kind {
        if challenge.is_goal() { Kind::Goal } else { Kind::Prediction }
    }

    /// Returns the name in saved data.
    pub(super) fn name(self) -> &'static str {
        ["step", "story", "goal", "prediction", "reading", "lesson", "right", "wrong"][self as usize]
    }
}

/// The latest answer to a calculation or to a part of a problem.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LatestResult {
    pub is_right: bool,
    /// Unix time in milliseconds.
    pub at: u64,
}

/// One line of the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Entry {
    pub kind: Kind,
    /// The id of a lab or a topic.
    pub subject: String,
    pub item: String,
    /// Unix time in milliseconds.
    pub at: u64,
}

impl Entry {
    fn parse(line: &str) -> Option<Entry> {
        let mut cells = line.split(',');
        let name = cells.next()?;
        let subject = cells.next()?;
        let item = cells.next()?;
        let at = cells.next()?.parse().ok()?;
        let kind = Kind::ALL.into_iter().find(|kind| kind.name() == name)?;
        let is_item_valid = match kind {
            Kind::Step => item.parse::<usize>().is_ok_and(|number| number > 0),
            Kind::Goal | Kind::Prediction | Kind::Right | Kind::Wrong => is_id(item),
            Kind::Story | Kind::Reading | Kind::Lesson => item.is_empty(),
        };
        let is_valid = is_id(subject) && is_item_valid && cells.next().is_none();
        is_valid.then(|| Entry { kind, subject: subject.to_owned(), item: item.to_owned(), at })
    }

    /// Returns the entry's identity. A lab has only one current step, whatever its number.
    fn key(&self) -> (Kind, &str, &str) {
        (self.kind, &self.subject, if self.kind == Kind::Step { "" } else { &self.item })
    }
}

fn is_id(text: &str) -> bool {
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_');
    (1..=ID_MAX).contains(&text.len()) && text.bytes().all(is_allowed)
}

/// Formats an entry, with its line break.
pub(super) fn format_line(kind: Kind, subject: &str, item: &str, at: u64) -> String {
    format!("{},{subject},{item},{at}\n", kind.name())
}

/// Everything that the student has done in labs and lessons, including any that no longer exist.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Activity {
    /// Sorted by key.
    pub(super) entries: Vec<Entry>,
}

impl Activity {
    /// Merges in a stored text or journal, and returns the lines that could not be parsed.
    ///
    /// # Errors
    /// Returns the version of a newer format, in which case none of the text is used.
    pub(crate) fn merge_text(&mut self, text: &str) -> Result<String, u32> {
        let version = |line: &str| line.strip_prefix(FORMAT)?.parse::<u32>().ok();
        // A spreadsheet pads short lines with commas.
        let lines = || text.lines().map(|line| line.trim_end_matches(',')).filter(|line| !line.is_empty());
        if let Some(newer) = lines().filter_map(version).find(|version| *version > VERSION) {
            return Err(newer);
        }
        let mut corrupt = String::new();
        for line in lines().filter(|line| version(line).is_none()) {
            match Entry::parse(line) {
                Some(entry) => self.insert(entry),
                None => corrupt += &[line, "\n"].concat(),
            }
        }
        Ok(corrupt)
    }

    /// Merges in another copy.
    pub(super) fn join(&mut self, other: &Activity) {
        other.entries.iter().for_each(|entry| self.insert(entry.clone()));
    }

    pub(super) fn insert(&mut self, entry: Entry) {
        match self.entries.binary_search_by(|known| known.key().cmp(&entry.key())) {
            Err(index) => self.entries.insert(index, entry),
            Ok(index) => {
                let known = &mut self.entries[index];
                if (entry.at, &entry.item) > (known.at, &known.item) {
                    *known = entry;
                }
            }
        }
    }

    /// Serialises the log for storage.
    pub(super) fn to_text(&self) -> String {
        let lines = self.entries.iter().map(|entry| format_line(entry.kind, &entry.subject, &entry.item, entry.at));
        lines.fold(format!("{FORMAT}{VERSION}\n"), |text, line| text + &line)
    }

    /// Serialises the log and its `quarantined` lines for a backup. The result is empty if both are.
    pub(super) fn to_backup(&self, quarantined: &str) -> String {
        if self.is_empty() && quarantined.is_empty() {
            return String::new();
        }
        (self.to_text() + quarantined).lines().flat_map(|line| [BACKUP_PREFIX, line, "\n"]).collect()
    }

    pub(super) fn entry(&self, kind: Kind, subject: &str, item: &str) -> Option<&Entry> {
        let index = self.entries.binary_search_by(|known| known.key().cmp(&(kind, subject, item))).ok()?;
        Some(&self.entries[index])
    }

    /// Returns whether the log has this entry. `item` is empty for kinds that have none.
    pub fn contains(&self, kind: Kind, subject: &str, item: &str) -> bool {
        self.entry(kind, subject, item).is_some()
    }

    /// Returns the latest answer to a topic's calculation or part of a problem.
    pub fn result(&self, topic: &str, id: &str) -> Option<LatestResult> {
        let [right_at, wrong_at] = [Kind::Right, Kind::Wrong].map(|kind| Some(self.entry(kind, topic, id)?.at));
        Some(LatestResult { is_right: right_at > wrong_at, at: right_at.max(wrong_at)? })
    }

    /// Returns whether a topic's lesson has been read to its end.
    pub fn has_read(&self, topic: &Topic) -> bool {
        self.contains(Kind::Lesson, topic.id, "")
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

/// Extracts the activity log's text from a backup. It is empty for a backup of an earlier release.
pub(super) fn from_backup(backup: &str) -> String {
    backup.lines().filter_map(|line| line.strip_prefix(BACKUP_PREFIX)).flat_map(|line| [line, "\n"]).collect()
}

/// Returns whether a backup includes progress in labs and lessons.
pub fn is_in_backup(backup: &str) -> bool {
    !from_backup(backup).is_empty()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::progress::{Progress, selected_topics};
    use crate::testing::activity;

    const RELEASED: &str = include_str!("../../../../../tests/saved/activity-1.txt");

    #[test]
    fn the_released_format_loads_and_is_written_unchanged() {
        assert_eq!(activity(RELEASED).to_text(), RELEASED);
    }

    #[test]
    fn results_load_and_come_back_from_a_backup() {
        let saved = include_str!("../../../../../tests/saved/activity-1-results.txt");
        let restored = activity(&from_backup(&activity(saved).to_backup("")));
        assert_eq!(restored.to_text(), saved);
        let is_right = |id| restored.result("quorums", id).map(|result| result.is_right);
        assert_eq!(
            ["problem-votes-a", "problem-votes-b", "problem-votes-c"].map(is_right),
            [Some(true), Some(false), None]
        );
    }

    #[test]
    fn the_latest_step_of_each_lab_wins() {
        assert_eq!(activity("step,cap,4,1 step,cap,2,3 step,raft,5,2"), activity("step,raft,5,2 step,cap,2,3"));
    }

    #[test]
    fn a_corrupt_line_affects_no_other() {
        for line in
            ["faultl", "step,cap,0,5", "step,cap,x,5", "story,cap,3,5", "goal,cap,,5", "story,<b>,,5", "story,cap"]
        {
            let mut parsed = Activity::default();
            assert_eq!(parsed.merge_text(&format!("{line}\r\nlesson,cap,,1\r\n\r\n")), Ok(format!("{line}\n")));
            assert_eq!(parsed, activity("lesson,cap,,1"));
        }
    }

    #[test]
    fn a_newer_format_is_not_used() {
        let mut parsed = Activity::default();
        assert_eq!(parsed.merge_text("faultline-activity,2\nlesson,cap,,1\n"), Err(2));
        assert!(parsed.is_empty());
    }

    #[test]
    fn a_backup_restores_the_log_and_is_still_a_valid_review_log() {
        let backup = Progress::default().to_text() + &activity(RELEASED).to_backup("damaged\n");
        assert_eq!(Progress::parse(&backup), Ok((Progress::default(), String::new())));
        for text in [backup.clone(), backup.replace('\n', ",,\r\n")] {
            let mut restored = Activity::default();
            assert_eq!(restored.merge_text(&from_backup(&text)), Ok("damaged\n".to_owned()));
            assert_eq!(restored, activity(RELEASED));
        }
    }

    #[test]
    fn a_released_backup_loads_whole() {
        let backup = include_str!("../../../../../tests/saved/backup-2.csv");
        let (progress, corrupt) = Progress::parse(backup).expect("a released format parses");
        assert_eq!(corrupt, "");
        assert_eq!(progress.to_text(), include_str!("../../../../../tests/saved/progress-2.csv"));
        assert_eq!(selected_topics::from_backup(backup), Some(vec!["quorums".to_owned(), "cap".to_owned()]));
        assert_eq!(activity(&from_backup(backup)), activity(RELEASED));
    }

    #[test]
    fn older_backups_have_no_activity() {
        assert!(!is_in_backup(include_str!("../../../../../tests/saved/progress-1.csv")));
        assert!(!is_in_backup(include_str!("../../../../../tests/saved/progress-2.csv")));
        assert_eq!(Activity::default().to_backup(""), "");
    }

    const ENTRIES: &str = "((step,[ab],[1-3]|story,[ab],|goal,[ab],[xy]),[0-3] ){0,8}";

    fn joined(one: &Activity, other: &Activity) -> Activity {
        let mut joined = one.clone();
        joined.join(other);
        joined
    }

    proptest! {
        #[test]
        fn parsing_never_panics(text in "(faultline-activity|step|goal|cap|[0-9,\n]|.){0,40}") {
            let _ = Activity::default().merge_text(&text);
        }

        #[test]
        fn join_is_commutative_associative_and_idempotent(a in ENTRIES, b in ENTRIES, c in ENTRIES) {
            let (a, b, c) = (activity(&a), activity(&b), activity(&c));
            prop_assert_eq!(joined(&a, &b), joined(&b, &a));
            prop_assert_eq!(joined(&joined(&a, &b), &c), joined(&a, &joined(&b, &c)));
            prop_assert_eq!(activity(&a.to_text()), joined(&a, &a));
        }
    }
}
