//! The decks and the course that a link holds.

use faultline_platform::attachment;
use faultline_study::decks::{DeckCollection, UserDeck};
use faultline_study::own::course::Course;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::edit_time;
use faultline_study::own::joined::Joined;
use faultline_study::own::pack::{Source, unpack};
use faultline_study::own::received_decks::{Delivery, receive};
use faultline_study::own::sent_deck::{self, Channel};
use faultline_study::progress::storage::Storage;

use crate::pages::teach::own_course::items::Contents;
use crate::pages::teach::own_course::links::is_excerpt;

#[derive(Clone, PartialEq)]
pub struct LinkContents {
    /// The link's own decks, followed by those of its course.
    deliveries: Vec<Delivery>,
    /// The course, with the value of its attachment.
    pub course: Option<(Contents, String)>,
}

impl LinkContents {
    /// Parses the `texts` of a link's attachments, of which a course is the last. `query` is that of its page.
    ///
    /// # Errors
    /// Says what cannot be read, and why.
    pub fn parse(attachments: &[(&str, String)], texts: &[String], query: &str) -> Result<LinkContents, String> {
        let mut deliveries = Vec::new();
        let mut course = None;
        for ((key, link), text) in attachments.iter().zip(texts) {
            let edited_at = (!is_hosted(link)).then(|| edit_time::read(text));
            if *key == attachment::DECK {
                deliveries.push(Delivery::new(&sent_deck::parse(text)?, link, query, edited_at));
                continue;
            }

            let mut contents = Contents::from_file(&Course::parse(text)?)?;
            let source = if contents.id.is_empty() { link.clone() } else { contents.id.clone() };
            let deck_ids = std::mem::take(&mut contents.deck_ids);
            for deck in contents.decks_mut() {
                if let Some(ids) = deck_ids.get(&deck.id) {
                    deck.id = ids.sent_id(Channel::Link);
                }
                deliveries.push(Delivery::new(deck, &source, query, edited_at));
            }
            course = Some((contents, link.clone()));
        }
        Ok(LinkContents { deliveries, course })
    }

    /// Returns when the sender last edited any of the decks, or 0 if that is unknown.
    pub fn edited_at(&self) -> u64 {
        self.deliveries.iter().filter_map(|delivery| delivery.edited_at).max().unwrap_or_default()
    }

    /// Returns the link's decks whose cards differ from the `stored` version's.
    pub fn decks_unlike(&self, stored: &DeckCollection) -> Vec<UserDeck> {
        let differs = |deck: &&UserDeck| stored.deck(&deck.id).is_some_and(|it| it.cards != deck.cards);
        self.deliveries.iter().map(|it| &it.deck).filter(differs).cloned().collect()
    }

    /// Stores the decks, and returns the ids that they have in this browser. The course then lists them as stored.
    pub fn store(&mut self, storage: &dyn Storage, decks: &mut DeckCollection) -> Vec<String> {
        if self.deliveries.is_empty() {
            return Vec::new();
        }
        let ids = receive(storage, decks, &self.deliveries);
        if let Some((contents, _)) = &mut self.course {
            let n_others = ids.len() - contents.decks_mut().count();
            for (deck, id) in contents.decks_mut().zip(&ids[n_others..]) {
                deck.id.clone_from(id);
                if let Some(stored) = decks.deck(id) {
                    deck.cards.clone_from(&stored.cards);
                }
            }
        }
        ids
    }
}

/// Returns whether an attachment names a file, which can change while the link stays the same.
pub fn is_hosted(link: &str) -> bool {
    matches!(unpack(link, attachment::COURSE), Ok(Source::File(_)))
}

/// Returns whether the student follows a version of the course that the one in `link` must not replace.
pub fn is_superseded(storage: &dyn Storage, link: &str) -> bool {
    let followed = Joined::load(storage).and_then(|joined| CourseVersion::from_link(&joined.link));
    followed.zip(CourseVersion::from_link(link)).is_some_and(|(followed, linked)| followed.supersedes(&linked))
}

/// A course that a link holds itself.
struct CourseVersion {
    course: Course,
    edited_at: u64,
    /// Whether it has only the items that a quiz covers.
    is_excerpt: bool,
}

impl CourseVersion {
    fn from_link(link: &str) -> Option<CourseVersion> {
        let Ok(Source::Text(text)) = unpack(link, attachment::COURSE) else { return None };
        let course = Course::parse(&text).ok()?;
        Some(CourseVersion { course, edited_at: edit_time::read(&text), is_excerpt: is_excerpt(&text) })
    }

    fn supersedes(&self, other: &CourseVersion) -> bool {
        if self.course.id != other.course.id {
            return false;
        }

        // Only a whole course shows that the lecturer has removed an item.
        let n_items = self.course.items.len();
        let n_other_items = other.course.items.len();
        if other.is_excerpt && n_other_items < n_items {
            return true;
        }
        if self.is_excerpt && n_items < n_other_items {
            return false;
        }

        self.edited_at > other.edited_at && self.course != other.course
    }
}
