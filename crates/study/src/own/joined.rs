//! The lecturer's course that a student follows, from opening its link until they ask for all topics again.
//!
//! ```text
//! faultline-joined,1
//! quorums,cap          the topics that the student had chosen before
//! 1.bZDBasMw…          the value of `course` in the link
//! ```

use crate::progress::storage::Storage;

const KEY: &str = "faultline.joined";
/// The key of the course's topics as the student last saw them.
const TOPICS_KEY: &str = "faultline.joined.topics";
const HEADER: &str = "faultline-joined,1\n";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Joined {
    pub former_topics: Vec<String>,
    pub link: String,
}

impl Joined {
    pub fn parse(text: &str) -> Option<Joined> {
        let (topics, link) = text.strip_prefix(HEADER)?.split_once('\n')?;
        let former_topics = topics.split(',').filter(|id| !id.is_empty()).map(str::to_owned).collect();
        Some(Joined { former_topics, link: link.trim_end().to_owned() })
    }

    pub fn load(storage: &dyn Storage) -> Option<Joined> {
        Joined::parse(&storage.read(KEY).ok()??)
    }

    /// Returns whether the student follows a course. Every lab loads this code, so it parses nothing.
    pub fn exists(storage: &dyn Storage) -> bool {
        matches!(storage.read(KEY), Ok(Some(_)))
    }

    /// Notes the course's topics, and returns whether they differ from those noted before. A hosted file can change
    /// while its link stays the same.
    pub fn note_topics(storage: &dyn Storage, topics: &[String]) -> bool {
        let text = topics.join(",");
        let before = storage.read(TOPICS_KEY).ok().flatten();
        let _ = storage.write(TOPICS_KEY, &text);
        before != Some(text)
    }

    /// Follows the course in `link`. `selected` are the student's topics, which count unless another course set them.
    pub fn join(storage: &dyn Storage, link: &str, selected: &[String]) {
        let former = Joined::load(storage).map_or_else(|| selected.to_vec(), |joined| joined.former_topics);
        // Without storage, the link still works whenever it is opened.
        let _ = storage.write(KEY, &format!("{HEADER}{}\n{link}\n", former.join(",")));
    }

    /// Stops following the course. Returns the topics that the student had chosen before.
    pub fn leave(storage: &dyn Storage) -> Vec<String> {
        let joined = Joined::load(storage);
        let _ = storage.remove(KEY);
        let _ = storage.remove(TOPICS_KEY);
        joined.map(|joined| joined.former_topics).unwrap_or_default()
    }
}
