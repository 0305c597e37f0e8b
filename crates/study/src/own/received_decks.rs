//! Stores the decks of a link in a student's browser. A corrected deck takes the place of the earlier version, and so
//! keeps its answers. The student's own decks and edits are never overwritten, and nor is a later version.
//!
//! ```text
//! faultline-received,1
//! sent-4q0c7xe,sent-4q0c7xe,9k2m0aq,1798902259643
//! ```
//!
//! A line has the sender's id, the id in this browser, a hash of the cards as sent, and the time of that version.
//!
//! An exam's link has only an excerpt of a deck: the cards that it asks. Those join the cards that the student has.

use super::hashed_id;
use super::sent_deck::{cards_hash, has_sent_id, is_sent, received_title, senders_title, sent_id};
use crate::decks::{DECK_ID_MAX, DeckCollection, N_CARDS_MAX, UserDeck, has_most_cards_of, reuse_ids, slug};
use crate::progress::storage::Storage;

const KEY: &str = "faultline.received";
const HEADER: &str = "faultline-received,1\n";
/// The time of a deck as it is received. Any edit raises it.
const UNEDITED: u64 = 0;
/// Ends the sender's id of an excerpt, so that its receipt does not replace that of the whole deck.
const EXCERPT_SUFFIX: &str = "+excerpt";

/// A deck in a link.
#[derive(Debug, Clone, PartialEq)]
pub struct Delivery {
    pub deck: UserDeck,
    /// The [time](super::edit_time) of this version, or `None` for a hosted file, which is always the latest.
    pub edited_at: Option<u64>,
    /// The id that stays the same in all of the sender's versions.
    senders_id: String,
    /// Whether the link's page asks for the deck by its id, as an exam does. It then cannot take another.
    is_named: bool,
}

impl Delivery {
    /// Describes a deck that came with the page's `query`. `source` names its file or course, because many senders
    /// choose an id such as `week-1`.
    pub fn new(deck: &UserDeck, source: &str, query: &str, edited_at: Option<u64>) -> Delivery {
        let mut id = deck.id.clone();
        let mut senders_id = deck.id.clone();
        if !has_sent_id(deck) {
            id = sent_id(&cards_hash(deck));
            senders_id = hashed_id(&format!("{source} {}", deck.id));
        }

        let is_named = query.contains(&id);
        if is_named && has_sent_id(deck) && edited_at.is_some() {
            senders_id += EXCERPT_SUFFIX;
        }

        let deck = UserDeck { id, at: UNEDITED, title: received_title(deck), cards: deck.cards.clone() };
        Delivery { deck, edited_at, senders_id, is_named }
    }
}

/// The record of a delivery.
struct Receipt {
    senders_id: String,
    stored_id: String,
    cards_hash: String,
    edited_at: u64,
}

/// Adds or updates the decks of one link. Returns the id that each has in `decks`.
pub fn receive(storage: &dyn Storage, decks: &mut DeckCollection, deliveries: &[Delivery]) -> Vec<String> {
    let mut receipts = load(storage);
    // Ids are matched first, so that a similar deck cannot take the place of another in the same link.
    let mut places: Vec<Option<String>> = deliveries.iter().map(|it| known_id(it, decks, &receipts)).collect();

    for (index, delivery) in deliveries.iter().enumerate() {
        if let Some(earlier) = deliveries[..index].iter().position(|it| it.senders_id == delivery.senders_id) {
            places[index] = places[earlier].clone();
            continue;
        }

        let is_taken = places[..index].contains(&places[index]);
        let stored_id = match &places[index] {
            Some(known) if !is_taken => known.clone(),
            _ => similar_or_free_id(delivery, decks, &places),
        };
        places[index] = Some(stored_id.clone());
        accept(delivery, stored_id, decks, &mut receipts);
    }

    save(storage, &receipts);
    places.into_iter().flatten().collect()
}

/// Stores a deck under `stored_id` and records its receipt, unless a later version is there.
fn accept(delivery: &Delivery, stored_id: String, decks: &mut DeckCollection, receipts: &mut Vec<Receipt>) {
    let last = receipts.iter().rfind(|it| it.stored_id == stored_id);
    let last_whole = receipts.iter().rfind(|it| it.stored_id == stored_id && !it.senders_id.ends_with(EXCERPT_SUFFIX));
    let last_edited_at = last.map_or(0, |it| it.edited_at);
    let edited_at = delivery.edited_at.unwrap_or(last_edited_at);
    let is_excerpt = delivery.senders_id.ends_with(EXCERPT_SUFFIX);

    let mut updated = delivery.clone();
    if let Some(stored) = decks.deck(&stored_id).cloned() {
        // The version that a student has edited has nothing new for them.
        let has_news_since = |time: u64| edited_at > time || edited_at == time && stored.at == UNEDITED;
        let is_outdated = if is_excerpt { !has_news_since(last_edited_at) } else { edited_at < last_edited_at };
        if is_outdated {
            // Only a whole deck shows that the sender has removed a card.
            if has_news_since(last_whole.map_or(0, |it| it.edited_at)) {
                decks.remove(&stored_id);
                decks.put(with_missing_cards(stored, &delivery.deck));
            }
            return;
        }
        if is_excerpt {
            updated.deck.cards = with_excerpt(stored, &delivery.deck).cards;
        }
    }

    let cards_hash = cards_hash(&delivery.deck);
    let comparable = if is_excerpt { last } else { last_whole.or(last) };
    let is_unchanged = match comparable {
        Some(receipt) => receipt.cards_hash == cards_hash,
        // Without a receipt, the id is the hash of the cards as they were sent.
        None => stored_id == sent_id(&cards_hash),
    };
    store(decks, &updated, &stored_id, is_unchanged);

    receipts.retain(|it| it.senders_id != delivery.senders_id || it.stored_id != stored_id);
    receipts.push(Receipt { senders_id: delivery.senders_id.clone(), stored_id, cards_hash, edited_at });
}

/// Returns `deck` with the excerpt's version of each card that the excerpt has.
fn with_excerpt(mut deck: UserDeck, excerpt: &UserDeck) -> UserDeck {
    for card in &mut deck.cards {
        if let Some(newer) = excerpt.cards.iter().find(|it| it.id == card.id) {
            card.clone_from(newer);
        }
    }
    with_missing_cards(deck, excerpt)
}

/// Returns `deck` with those cards of `other` that it lacks.
fn with_missing_cards(mut deck: UserDeck, other: &UserDeck) -> UserDeck {
    for card in &other.cards {
        if deck.cards.len() < N_CARDS_MAX && deck.cards.iter().all(|it| it.id != card.id) {
            deck.cards.push(card.clone());
        }
    }
    deck
}

/// Returns the id under which an earlier version of the deck was stored.
fn known_id(delivery: &Delivery, decks: &DeckCollection, receipts: &[Receipt]) -> Option<String> {
    let id = &delivery.deck.id;
    let is_alias = |it: &&Receipt| it.senders_id == delivery.senders_id && it.stored_id != delivery.senders_id;
    let alias = receipts.iter().rfind(is_alias).map(|it| &it.stored_id);
    // A deck that the student has removed comes back with its answers.
    let alias = alias.filter(|alias| !delivery.is_named && decks.deck(alias).is_none_or(is_sent));
    alias.or(decks.deck(id).is_some_and(is_sent).then_some(id)).cloned()
}

/// Returns the id for a deck that is not known by its id. If it was edited before it had one, the earlier version has
/// its title and most of its cards.
fn similar_or_free_id(delivery: &Delivery, decks: &DeckCollection, taken: &[Option<String>]) -> String {
    let deck = &delivery.deck;
    let is_candidate = |stored: &&UserDeck| is_sent(stored) && !taken.iter().flatten().any(|id| *id == stored.id);
    let is_similar = |stored: &&UserDeck| stored.title == deck.title && has_most_cards_of(deck, stored);
    match decks.decks().iter().filter(is_candidate).find(is_similar) {
        Some(similar) if !delivery.is_named => similar.id.clone(),
        _ if decks.deck(&deck.id).is_some() => decks.with_unique_id(deck).id,
        _ => deck.id.clone(),
    }
}

/// Stores a deck under `id`. A version that the student has edited stays in place while the sender's `is_unchanged`,
/// and otherwise becomes a deck of their own.
fn store(decks: &mut DeckCollection, delivery: &Delivery, id: &str, is_unchanged: bool) {
    let mut deck = UserDeck { id: id.to_owned(), ..delivery.deck.clone() };
    if let Some(stored) = decks.deck(id).cloned() {
        // A deck that came without a lasting id may have none for its cards either.
        if !delivery.is_named && delivery.senders_id != id {
            reuse_ids(&mut deck, &stored);
        }
        if stored.at != UNEDITED && stored.cards != deck.cards {
            if is_unchanged {
                return;
            }
            let title = senders_title(&stored).to_owned();
            decks.put_copy(&UserDeck { id: slug(&title, DECK_ID_MAX), title, ..stored }, "with your changes");
        }
        decks.remove(id);
    }
    decks.put(deck);
}

fn load(storage: &dyn Storage) -> Vec<Receipt> {
    let text = storage.read(KEY).ok().flatten().unwrap_or_default();
    text.strip_prefix(HEADER).unwrap_or_default().lines().filter_map(parse_receipt).collect()
}

fn parse_receipt(line: &str) -> Option<Receipt> {
    let mut cells = line.split(',').map(str::to_owned);
    let receipt = Receipt {
        senders_id: cells.next()?,
        stored_id: cells.next()?,
        cards_hash: cells.next()?,
        edited_at: cells.next().and_then(|time| time.parse().ok()).unwrap_or_default(),
    };
    let has_valid_id = slug(&receipt.stored_id, DECK_ID_MAX) == receipt.stored_id;
    has_valid_id.then_some(receipt)
}

fn save(storage: &dyn Storage, receipts: &[Receipt]) {
    let lines =
        receipts.iter().map(|it| format!("{},{},{},{}\n", it.senders_id, it.stored_id, it.cards_hash, it.edited_at));
    // Without receipts, decks are still matched by their ids and their cards.
    let _ = storage.write(KEY, &format!("{HEADER}{}", lines.collect::<String>()));
}
