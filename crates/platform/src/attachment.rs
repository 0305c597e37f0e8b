//! A lecturer's own story, deck or course in a link.
//!
//! ```text
//! labs/quorum/?step=2#story=1.bZDBasMw…     the packed text
//! labs/quorum/#story=own/week6.toml         a file, relative to the site
//! ```
//!
//! It travels in the fragment, which is never sent to the host. The router treats it as part of the page's query, as
//! the single-file build must. Its value always has a dot, which tells it from a setting with the same key.

use super::query::{Query, value_of};

pub const STORY: &str = "story";
pub const DECK: &str = "deck";
pub const COURSE: &str = "course";
pub const KEYS: [&str; 3] = [STORY, DECK, COURSE];
/// The key in a quiz link for the number of the course's items that it covers.
pub const UP_TO: &str = "upto";
/// The query key that opens a lab's story editor. Its value is the id of a draft, or [`NEW_DRAFT`].
pub const EDIT: &str = "edit";
pub const NEW_DRAFT: &str = "new";

fn key_and_value(pair: &str) -> Option<(&str, &str)> {
    pair.split_once('=').filter(|(key, _)| KEYS.contains(key))
}

/// Returns whether a `key=value` pair is an attachment.
pub fn is_attached(pair: &str) -> bool {
    key_and_value(pair).is_some_and(|(_, value)| value.contains('.'))
}

/// Returns whether a pair is about a lecturer's own material: an attachment, or the draft that is being edited.
pub fn is_own(pair: &str) -> bool {
    is_attached(pair) || pair.split('=').next() == Some(EDIT)
}

/// Returns the value of the attachment or the draft with this key.
pub fn value<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    Query::new(query).pairs().filter(|pair| is_own(pair)).find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

/// Splits a query into the page's own pairs and the attachments.
pub fn split(query: &str) -> [String; 2] {
    let [attached, page] = Query::new(query).partition(&is_attached);
    [page, attached]
}

/// Returns `query` with the attachments and the draft of `from`.
pub fn carried_over(from: &str, query: String) -> String {
    Query::new(from).pairs().filter(|pair| is_own(pair)).fold(query, appended)
}

/// Returns `query` with the attachments in a URL's fragment. One that was cut off before its dot gets a dot, so that
/// it is reported and not ignored. So does the course of a quiz link that has lost its whole fragment.
pub fn with_fragment(query: String, fragment: &str) -> String {
    let pairs = Query::new(fragment).pairs().filter(|pair| key_and_value(pair).is_some());
    let query = pairs.fold(query, |query, pair| appended(query, pair) + if pair.contains('.') { "" } else { "." });
    let lacks_course = value_of(&query, UP_TO).is_some() && value(&query, COURSE).is_none();
    if lacks_course { format!("{query}&{COURSE}=.") } else { query }
}

fn appended(query: String, pair: &str) -> String {
    if query.is_empty() { pair.to_owned() } else { query + "&" + pair }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_with_the_same_key_is_no_attachment() {
        let query = "story=bank&n=3&story=1.abc&deck=week-3";
        assert_eq!(split(query), ["story=bank&n=3&deck=week-3", "story=1.abc"]);
        assert_eq!((value(query, STORY), value(query, DECK)), (Some("1.abc"), None));
    }

    #[test]
    fn only_attachments_are_taken_from_a_fragment() {
        assert_eq!(with_fragment("n=3".to_owned(), "nines"), "n=3");
        assert_eq!(with_fragment(String::new(), "x=1.2&course=own/a.toml"), "course=own/a.toml");
        assert_eq!(with_fragment("n=3".to_owned(), "story=1"), "n=3&story=1.");
        assert_eq!(with_fragment("upto=3".to_owned(), ""), "upto=3&course=.");
    }

    #[test]
    fn a_new_query_keeps_the_story_and_the_draft() {
        assert_eq!(carried_over("n=3&edit=ab&story=1.c", "step=2".to_owned()), "step=2&edit=ab&story=1.c");
    }
}
