//! The collection of all user decks, and its storage format.
//!
//! ```text
//! faultline-decks,1
//! #deck week-3 1764000000000 Distributed systems, week 3
//! id,question,answer,…
//! two-generals,…
//! ```
//!
//! No card line starts with `#`, because neither ids nor column names contain it. A corrupt line loses only its card. A
//! corrupt deck header loses that deck, up to the next header.
//!
//! Merging takes the union of two collections, with last-write-wins for decks that share an id. Decks are totally
//! ordered, so merging is commutative, associative and idempotent, and tabs can merge in any order and any number of
//! times.

use super::{DECK_ID_MAX, TITLE_MAX, UserDeck, csv, slug};

const FORMAT: &str = "faultline-decks";
const VERSION: u32 = 1;
const DECK_HEADER: &str = "#deck ";

/// All user decks, sorted by id.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeckCollection {
    decks: Vec<UserDeck>,
}

impl DeckCollection {
    /// Parses the stored text. Also returns the raw text of each deck that has errors; its valid cards are still
    /// loaded. A text without the format header is returned whole.
    ///
    /// # Errors
    /// Returns the text's format version if it is newer than this build's.
    pub fn parse(text: &str) -> Result<(DeckCollection, String), u32> {
        let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
        let version = first.strip_prefix(FORMAT).and_then(|rest| rest.strip_prefix(',')?.trim().parse::<u32>().ok());
        match version {
            None => return Ok((DeckCollection::default(), text.to_owned())),
            Some(version) if version > VERSION => return Err(version),
            Some(_) => {}
        }
        let mut collection = DeckCollection::default();
        let mut corrupt = String::new();
        for section in deck_sections(rest).filter(|section| !section.trim().is_empty()) {
            let parsed = parse_deck(section);
            if parsed.as_ref().is_none_or(|(_, n_errors)| *n_errors > 0) {
                corrupt += section;
            }
            parsed.into_iter().for_each(|(deck, _)| collection.put(deck));
        }
        Ok((collection, corrupt))
    }

    /// Serialises the collection for storage.
    pub fn to_text(&self) -> String {
        let mut text = format!("{FORMAT},{VERSION}\n");
        for deck in &self.decks {
            text += &deck_header(deck);
            text += &csv::write(&deck.cards);
        }
        text
    }

    /// Returns the decks, sorted by id.
    pub fn decks(&self) -> &[UserDeck] {
        &self.decks
    }

    /// Looks up a deck by id.
    pub fn deck(&self, id: &str) -> Option<&UserDeck> {
        self.decks.iter().find(|deck| deck.id == id)
    }

    /// Returns a deck's title, followed by its id if another deck has that title too.
    pub fn distinct_title(&self, deck: &UserDeck) -> String {
        let has_namesake = self.decks.iter().any(|other| other.title == deck.title && other.id != deck.id);
        if has_namesake { format!("{} ({})", deck.title, deck.id) } else { deck.title.clone() }
    }

    /// Inserts a deck. If the id is taken, the later deck wins.
    pub fn put(&mut self, deck: UserDeck) {
        match self.decks.binary_search_by(|known| known.id.cmp(&deck.id)) {
            Err(index) => self.decks.insert(index, deck),
            Ok(index) if deck > self.decks[index] => self.decks[index] = deck,
            Ok(_) => {}
        }
    }

    /// Returns a copy of `deck` with a number appended to its id and title, so that the id is unused.
    pub fn with_unique_id(&self, deck: &UserDeck) -> UserDeck {
        let numbered = |n: usize| UserDeck {
            // Truncate to leave room for the number.
            id: slug(&format!("{:.26}-{n}", deck.id), DECK_ID_MAX),
            title: format!("{} ({n})", deck.title),
            ..deck.clone()
        };
        let free = (2..).map(numbered).find(|deck| self.deck(&deck.id).is_none());
        free.unwrap_or_else(|| deck.clone())
    }

    /// Inserts a copy of `deck` under an unused id, with `note` after its title.
    pub fn put_copy(&mut self, deck: &UserDeck, note: &str) {
        let room = TITLE_MAX - note.len() - " ()".len();
        self.put(UserDeck { title: format!("{:.room$} ({note})", deck.title), ..self.with_unique_id(deck) });
    }

    /// Adds the decks of a backup without changing any that are here. One whose id is taken becomes a copy, unless its
    /// cards are here already. Returns how many were added.
    pub fn add_missing(&mut self, backup: &DeckCollection) -> usize {
        let n_before = self.decks.len();
        // Decks with a free id go first, so that no copy takes one of their ids.
        let (taken, free): (Vec<_>, Vec<_>) = backup.decks.iter().partition(|deck| self.deck(&deck.id).is_some());
        free.into_iter().for_each(|deck| self.put(deck.clone()));
        for deck in taken {
            if self.decks.iter().all(|known| known.cards != deck.cards) {
                self.put_copy(deck, "from a backup");
            }
        }
        self.decks.len() - n_before
    }

    pub fn remove(&mut self, id: &str) {
        self.decks.retain(|deck| deck.id != id);
    }

    /// Merges in the decks of `other`.
    pub fn merge(&mut self, other: &DeckCollection) {
        other.decks.iter().for_each(|deck| self.put(deck.clone()));
    }
}

/// Formats a deck's first line, which differs after every change.
pub fn deck_header(deck: &UserDeck) -> String {
    format!("{DECK_HEADER}{} {} {}\n", deck.id, deck.at, deck.title)
}

/// Splits the text at each deck header. Any text before the first header is a section too.
fn deck_sections(text: &str) -> impl Iterator<Item = &str> {
    let mut starts = if text.is_empty() || text.starts_with(DECK_HEADER) { Vec::new() } else { vec![0] };
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if line.starts_with(DECK_HEADER) {
            starts.push(at);
        }
        at += line.len();
    }
    let ends: Vec<usize> = starts.iter().skip(1).copied().chain([text.len()]).collect();
    starts.into_iter().zip(ends).map(move |(start, end)| &text[start..end])
}

/// Parses one deck and counts its corrupt lines.
fn parse_deck(section: &str) -> Option<(UserDeck, usize)> {
    let (header, cards) = section.split_once('\n')?;
    let mut tokens = header.strip_prefix(DECK_HEADER)?.splitn(3, ' ');
    let id = tokens.next().filter(|id| slug(id, DECK_ID_MAX) == *id)?.to_owned();
    let at = tokens.next()?.parse().ok()?;
    let title = tokens.next()?.trim().chars().take(TITLE_MAX).collect();
    let parsed = csv::parse_stored(cards);
    Some((UserDeck { id, at, title, cards: parsed.cards }, parsed.n_errors))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use proptest::prelude::*;

    use super::*;

    fn a_deck(id: &str, at: u64, cards: &str) -> UserDeck {
        UserDeck { id: id.into(), at, title: format!("Deck {id}"), cards: csv::parse_stored(cards).cards }
    }

    fn sample() -> DeckCollection {
        let mut collection = DeckCollection::default();
        collection.put(a_deck("b", 2, "id,question,answer\nx,\"Is it, or not?\",Yes\ny,Why?,\"So \"\"it\"\" is\"\n"));
        collection.put(a_deck("a", 1, "id,question,answer,wrong 1\nz,#?,1,2\n"));
        collection
    }

    #[test]
    fn decks_are_stored_as_csv() {
        expect![[r##"
            faultline-decks,1
            #deck a 1 Deck a
            id,question,answer,wrong 1
            z,"#?",1,2
            #deck b 2 Deck b
            id,question,answer
            x,"Is it, or not?",Yes
            y,Why?,"So ""it"" is"
        "##]]
        .assert_eq(&sample().to_text());
        assert_eq!(DeckCollection::parse(&sample().to_text()), Ok((sample(), String::new())));
        assert_eq!(DeckCollection::parse("faultline-decks,1"), Ok((DeckCollection::default(), String::new())));
    }

    #[test]
    fn every_released_format_version_loads() {
        let (collection, corrupt) = DeckCollection::parse(include_str!("../../../../tests/saved/decks-1.txt"))
            .expect("a released format parses");
        let n_cards: Vec<usize> = collection.decks().iter().map(|deck| deck.cards.len()).collect();
        assert_eq!((n_cards.as_slice(), corrupt.as_str()), ([5, 3, 6].as_slice(), ""));
        let quoted = &collection.deck("week-3-mixed").expect("the deck exists").cards[0];
        assert_eq!((quoted.id.as_str(), quoted.prompt.as_str()), ("quoted", "Is \"it\", or not?"));
    }

    #[test]
    fn corruption_is_contained_and_the_raw_text_returned() {
        let text = sample().to_text();
        let check = |from: &str, to: &str, n: usize, corrupt: &str| {
            let (collection, left) = DeckCollection::parse(&text.replace(from, to)).expect("the header is intact");
            let n_read = collection.decks().iter().map(|deck| deck.cards.len()).sum::<usize>();
            assert_eq!((n_read, left.lines().next().unwrap_or_default()), (n, corrupt), "{from:?} as {to:?}");
        };
        check("", "", 3, "");
        check("Why?", "\"Why?", 2, "#deck b 2 Deck b");
        check("#deck b 2", "#deck b two", 1, "#deck b two Deck b");
        check("#deck a", "deck a", 2, "deck a 1 Deck a");
        assert_eq!(DeckCollection::parse("something else"), Ok((DeckCollection::default(), "something else".into())));
        assert_eq!(DeckCollection::parse("faultline-decks,7\n"), Err(7));
    }

    #[test]
    fn the_later_deck_wins_when_ids_collide() {
        let mut collection = sample();
        collection.put(a_deck("a", 0, "question,answer\nold,1\n"));
        assert_eq!(collection.deck("a").map(|deck| deck.at), Some(1));
        collection.put(a_deck("a", 9, "question,answer\nnew,1\n"));
        assert_eq!(collection.deck("a").map(|deck| deck.cards[0].prompt.as_str()), Some("new"));
        collection.remove("a");
        assert_eq!((collection.deck("a"), collection.decks().len()), (None, 1));
    }

    #[test]
    fn a_duplicate_deck_name_gets_a_number() {
        let mut collection = sample();
        for n in 2..=11 {
            let deck = collection.with_unique_id(&a_deck("a", 7, "question,answer\nnew,1\n"));
            assert_eq!((deck.id.as_str(), deck.title.as_str()), (&*format!("a-{n}"), &*format!("Deck a ({n})")));
            collection.put(deck);
        }
        let long = collection.with_unique_id(&a_deck("a-very-long-name-of-a-deck-tha", 7, ""));
        assert_eq!(long.id, "a-very-long-name-of-a-deck-2");
        assert_eq!(collection.deck("a").map(|deck| deck.at), Some(1));
    }

    #[test]
    fn a_backup_adds_decks_once_and_replaces_none() {
        let (mut collection, mut backup) = (sample(), sample());
        backup.put(a_deck("a", 9, "question,answer\nlater,1\n"));
        backup.put(a_deck("c", 3, "question,answer\nnew,1\n"));
        assert_eq!([(); 2].map(|()| collection.add_missing(&backup)), [2, 0]);
        let titles: Vec<&str> = collection.decks().iter().map(|deck| deck.title.as_str()).collect();
        assert_eq!(titles, ["Deck a", "Deck a (from a backup)", "Deck b", "Deck c"]);
        assert_eq!(collection.deck("a"), sample().deck("a"));
    }

    fn any_collection() -> impl Strategy<Value = DeckCollection> {
        let deck = ("[ab]", 0_u64..3, "question,answer\n([ab\"]{1,2},[cd,]{1,2}\n){0,3}");
        prop::collection::vec(deck, 0..4).prop_map(|decks| {
            let mut collection = DeckCollection::default();
            decks.iter().for_each(|(id, at, cards)| collection.put(a_deck(id, *at, cards)));
            collection
        })
    }

    fn merged(one: &DeckCollection, other: &DeckCollection) -> DeckCollection {
        let mut collection = one.clone();
        collection.merge(other);
        collection
    }

    proptest! {
        #[test]
        fn arbitrary_text_never_panics_and_round_trips(text in "(#deck |a |[0-9]|,|\"|\n|question|answer|\\PC){0,60}") {
            let _ = DeckCollection::parse(&text);
            if let Ok((collection, _)) = DeckCollection::parse(&format!("faultline-decks,1\n{text}")) {
                prop_assert_eq!(DeckCollection::parse(&collection.to_text()), Ok((collection, String::new())));
            }
        }

        #[test]
        fn merge_is_commutative_associative_and_idempotent((a, b, c) in (any_collection(), any_collection(), any_collection())) {
            prop_assert_eq!(merged(&a, &b), merged(&b, &a));
            prop_assert_eq!(merged(&merged(&a, &b), &c), merged(&a, &merged(&b, &c)));
            prop_assert_eq!(merged(&merged(&a, &b), &b), merged(&a, &b));
            prop_assert_eq!(merged(&a, &a), a);
        }
    }
}
