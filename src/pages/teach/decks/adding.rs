//! Stores the cards of the preview as a deck, and asks first if that may be another version of a stored one.

use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_study::decks::matching::{self, DeckMatching, Tally};
use faultline_study::decks::{DeckCollection, DecksHandle, ParsedDeck, UserDeck};
use faultline_study::own::sent_deck::is_sent;
use faultline_ui::widgets::{hint, placeholder};
use yew::prelude::*;

use super::replacement::{Replacement, tally_sentence};

/// Verb phrase for the message shown when a deck is replaced.
const REPLACED: &str = "replaced, with what you know of its cards";
const SKIPPED_CARDS: &str = "A card with a problem is skipped, so replacing the deck keeps the old cards that the file \
                             lacks. To remove them, fix the problems first.";

/// A deck that is ready to be stored.
pub struct Addition {
    pub deck: UserDeck,
    /// Says what has happened, once it is stored.
    pub message: String,
}

/// An imported deck that may be another version of a stored one. The user chooses between replacing and keeping both.
#[derive(Debug, Clone, PartialEq)]
pub struct Conflict {
    pub message: String,
    /// The stored deck at the time of the import.
    earlier: Rc<UserDeck>,
    imported: Rc<UserDeck>,
    /// The title after replacing. A table has no place for one, so it leaves the earlier title.
    title: String,
    /// Whether some questions were skipped.
    is_incomplete: bool,
}

/// Makes a deck of parsed cards. `file_name` is empty for pasted text.
///
/// # Errors
/// Returns the conflict that the user has to decide.
pub fn prepare(parsed: ParsedDeck, file_name: &str, collection: &DeckCollection) -> Result<Addition, Conflict> {
    let has_title = parsed.title.is_some();
    let is_incomplete = parsed.n_skipped() > 0;
    let deck = parsed.into_deck(file_name, browser::local_time().at);
    let Some(earlier) = earlier_version(&deck, collection) else { return Ok(Addition::new(deck, "added")) };

    // Texts without a name all get the same one, which says nothing about their cards.
    let is_unnamed = file_name.is_empty() && !has_title;
    if is_unnamed && matching::overlap(earlier, &deck).is_none() {
        return Ok(Addition::new(collection.with_unique_id(&deck), "added"));
    }

    let title = if has_title { deck.title.clone() } else { earlier.title.clone() };
    let has_same_name = earlier.id == deck.id;
    if has_same_name && has_same_cards(earlier, &deck) {
        return Ok(Addition::new(UserDeck { title, at: deck.at, ..earlier.clone() }, REPLACED));
    }

    let unchanged = deck_sentence(earlier, "is unchanged");
    let message = if has_same_name {
        format!("You already have a deck of this name. {unchanged}")
    } else {
        format!("You already have a deck with many of these cards. {unchanged}")
    };
    Err(Conflict { message, earlier: Rc::new(earlier.clone()), imported: Rc::new(deck), title, is_incomplete })
}

impl Addition {
    fn new(deck: UserDeck, verb: &str) -> Addition {
        Addition { message: deck_sentence(&deck, verb), deck }
    }
}

/// Returns the stored deck of which `deck` may be another version. A download or a paste easily gets another name, so a
/// deck with many of its cards counts too.
fn earlier_version<'a>(deck: &UserDeck, collection: &'a DeckCollection) -> Option<&'a UserDeck> {
    let namesake = collection.deck(&deck.id);
    if namesake.is_some_and(|namesake| matching::overlap(namesake, deck).is_some()) {
        return namesake;
    }

    // A deck that came in a link is its sender's to replace.
    let own = collection.decks().iter().filter(|stored| !is_sent(stored));
    let similar = own.filter_map(|stored| Some((matching::overlap(stored, deck)?, stored)));
    let most_similar = similar.max_by_key(|(n_shared, stored)| (*n_shared, stored.at));
    most_similar.map(|(_, stored)| stored).or(namesake)
}

/// Returns whether replacing `earlier` would change none of its cards.
fn has_same_cards(earlier: &UserDeck, deck: &UserDeck) -> bool {
    // Matching is slow for a large deck whose questions have changed.
    if !earlier.cards.iter().map(|card| &card.prompt).eq(deck.cards.iter().map(|card| &card.prompt)) {
        return false;
    }

    let replaced = DeckMatching::new(earlier, deck).apply(earlier, deck);
    replaced.is_some_and(|replaced| replaced.cards == earlier.cards)
}

/// Formats a deck's title, what happened to it and its card count.
fn deck_sentence(deck: &UserDeck, verb: &str) -> String {
    format!("“{}” {verb}: {}.", deck.title, pluralise(deck.cards.len(), "card"))
}

/// Asks whether to replace the earlier deck or keep both.
pub fn conflict_prompt(conflict: &Conflict, decks: &DecksHandle, on_store: &Callback<Addition>) -> Html {
    let title = conflict.title.clone();
    let on_replace = on_store.reform(move |(deck, tally): (UserDeck, Tally)| {
        let Addition { deck, message } = Addition::new(UserDeck { title: title.clone(), ..deck }, REPLACED);
        Addition { deck, message: format!("{message} {}", tally_sentence(tally)) }
    });

    let imported = conflict.imported.clone();
    let collection = decks.collection.clone();
    let on_keep_both = on_store.reform(move |_| {
        let is_id_taken = collection.deck(&imported.id).is_some();
        Addition::new(if is_id_taken { collection.with_unique_id(&imported) } else { (*imported).clone() }, "added")
    });

    // The editor or another tab may have changed the deck since the import.
    let old = decks.collection.deck(&conflict.earlier.id).unwrap_or(&conflict.earlier);
    // A new key makes `Replacement` match the cards afresh. The pointer (`:p`) tells one import from another.
    let key = format!("{} {} {:p}", old.id, old.at, conflict.imported);

    html! {
        <div>
            { if conflict.is_incomplete { hint(SKIPPED_CARDS) } else { placeholder() } }
            <div>
                <Replacement {key} old={Rc::new(old.clone())} new={conflict.imported.clone()}
                    is_incomplete={conflict.is_incomplete} {on_replace} {on_keep_both} />
            </div>
        </div>
    }
}
