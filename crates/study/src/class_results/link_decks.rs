//! The versions of a lecturer's decks: those in the links of reports, and those in this browser.

use std::collections::BTreeMap;

use faultline_platform::attachment;
use faultline_platform::content::Card;
use faultline_platform::query::Query;

use crate::decks::{UserDeck, standalone_cards};
use crate::own::pack::{Source, unpack};
use crate::own::{edit_time, sent_deck};

/// One version of a deck.
#[derive(Clone, Copy)]
pub struct DeckVersion {
    /// In Unix milliseconds, or 0 if that is unknown.
    pub edited_at: u64,
    pub cards: &'static [Card],
}

impl DeckVersion {
    fn new(deck: &UserDeck, edited_at: u64) -> DeckVersion {
        // Leaked, like all cards, because questions refer to them.
        DeckVersion { edited_at, cards: standalone_cards(deck).leak() }
    }

    fn unpack(packed: &str) -> Option<DeckVersion> {
        let Ok(Source::Text(file)) = unpack(packed, attachment::DECK) else { return None };
        Some(DeckVersion::new(&sent_deck::parse(&file).ok()?, edit_time::read(&file)))
    }

    pub fn card(self, id: &str) -> Option<&'static Card> {
        self.cards.iter().find(|card| card.id == id)
    }
}

#[derive(Default)]
pub struct LinkDecks {
    /// By their packed text. `None` stands for a damaged one.
    unpacked: BTreeMap<String, Option<DeckVersion>>,
    /// Those in the links of the reports that are being marked.
    in_reports: Vec<DeckVersion>,
    own: Vec<DeckVersion>,
}

impl LinkDecks {
    /// Sets the lecturer's own decks, which have the ids that they have in links.
    pub fn set_own(&mut self, decks: &[UserDeck]) {
        self.own = decks.iter().map(|deck| DeckVersion::new(deck, deck.at)).collect();
    }

    /// Sets the links of the reports that are being marked.
    pub fn set_links(&mut self, mut links: Vec<&str>) {
        links.sort_unstable();
        links.dedup();
        self.in_reports = links.into_iter().flat_map(|link| self.in_link(link)).collect();
    }

    pub fn in_link(&mut self, link: &str) -> Vec<DeckVersion> {
        let mut decks = Vec::new();
        for packed in Query::new(link).pairs().filter_map(|pair| attachment::value(pair, attachment::DECK)) {
            decks.extend(*self.unpacked.entry(packed.to_owned()).or_insert_with(|| DeckVersion::unpack(packed)));
        }
        decks
    }

    /// Returns the cards of all versions, the latest version first.
    pub fn all_cards(&self) -> Vec<&'static Card> {
        let mut decks: Vec<&DeckVersion> = self.in_reports.iter().chain(&self.own).collect();
        decks.sort_by_key(|deck| std::cmp::Reverse(deck.edited_at));
        decks.into_iter().flat_map(|deck| deck.cards).collect()
    }

    /// Returns the latest version of a card, if that is later than `since`.
    pub fn later_card(&self, id: &str, since: u64) -> Option<&'static Card> {
        let later = self.in_reports.iter().chain(&self.own).filter(|deck| deck.edited_at > since);
        let with_card = later.filter_map(|deck| Some((deck.edited_at, deck.card(id)?)));
        with_card.max_by_key(|(edited_at, _)| *edited_at).map(|(_, card)| card)
    }
}
