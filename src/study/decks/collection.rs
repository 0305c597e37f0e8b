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

use super::{DECK_ID_MAX, OwnDeck, TITLE_MAX, csv, slug};

const FORMAT: &str = "faultline-decks";
const VERSION: u32 = 1;
const HEAD: &str = "#deck ";

/// All user decks, sorted by id.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Shelf {
    decks: Vec<OwnDeck>,
}

/// The reason that a stored text could not be parsed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ShelfError {
    /// The format header is missing.
    OtherFormat,
    /// Written in this newer format version.
    TooNew(u32),
}

impl Shelf {
    /// Parses the stored text. Also returns the raw text of each deck that has errors; its valid cards are still
    /// loaded.
    ///
    /// # Errors
    /// Returns a [`CollectionError`] if the header is missing or from a newer version.
    pub fn parse(text: &str) -> Result<(Shelf, String), ShelfError> {
        let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
        let version = first.strip_prefix(FORMAT).and_then(|rest| rest.strip_prefix(',')?.trim().parse::<u32>().ok());
        match version {
            None => return Err(ShelfError::OtherFormat),
            Some(version) if version > VERSION => return Err(ShelfError::TooNew(version)),
            Some(_) => {}
        }
        let (mut shelf, mut damaged) = (Shelf::default(), String::new());
        for part in parts(rest).filter(|part| !part.trim().is_empty()) {
            let read = deck(part);
            if read.as_ref().is_none_or(|(_, n_faults)| *n_faults > 0) {
                damaged += part;
            }
            read.into_iter().for_each(|(deck, _)| shelf.put(deck));
        }
        Ok((shelf, damaged))
    }

    /// Serialises the collection for storage.
    pub fn to_text(&self) -> String {
        let mut text = format!("{FORMAT},{VERSION}\n");
        for deck in &self.decks {
            text += &format!("{HEAD}{} {} {}\n{}", deck.id, deck.at, deck.title, csv::write(&deck.cards));
        }
        text
    }

    /// Returns the decks, sorted by id.
    pub fn decks(&self) -> &[OwnDeck] {
        &self.decks
    }

    /// Looks up a deck by id.
    pub fn deck(&self, id: &str) -> Option<&OwnDeck> {
        self.decks.iter().find(|deck| deck.id == id)
    }

    /// Inserts a deck. If the id is taken, the later deck wins.
    pub fn put(&mut self, deck: OwnDeck) {
        match self.decks.binary_search_by(|known| known.id.cmp(&deck.id)) {
            Err(place) => self.decks.insert(place, deck),
            Ok(place) if deck > self.decks[place] => self.decks[place] = deck,
            Ok(_) => {}
        }
    }

    /// Returns a copy of `deck` with a number appended to its id and title, so that the id is unused.
    pub fn beside(&self, deck: &OwnDeck) -> OwnDeck {
        let numbered = |n: usize| OwnDeck {
            // Truncate to leave room for the number.
            id: slug(&format!("{:.26}-{n}", deck.id), DECK_ID_MAX),
            title: format!("{} ({n})", deck.title),
            ..deck.clone()
        };
        let free = (2..).map(numbered).find(|deck| self.deck(&deck.id).is_none());
        free.unwrap_or_else(|| deck.clone())
    }

    pub fn remove(&mut self, id: &str) {
        self.decks.retain(|deck| deck.id != id);
    }

    /// Merges in the decks of `other`.
    pub fn join(&mut self, other: &Shelf) {
        other.decks.iter().for_each(|deck| self.put(deck.clone()));
    }
}

/// Splits the text at each deck header. Any text before the first header is a section too.
fn parts(text: &str) -> impl Iterator<Item = &str> {
    let mut starts = if text.is_empty() || text.starts_with(HEAD) { Vec::new() } else { vec![0] };
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if line.starts_with(HEAD) {
            starts.push(at);
        }
        at += line.len();
    }
    let ends: Vec<usize> = starts.iter().skip(1).copied().chain([text.len()]).collect();
    starts.into_iter().zip(ends).map(move |(start, end)| &text[start..end])
}

/// Parses one deck and counts its corrupt lines.
fn deck(part: &str) -> Option<(OwnDeck, usize)> {
    let (head, cards) = part.split_once('\n')?;
    let mut words = head.strip_prefix(HEAD)?.splitn(3, ' ');
    let id = words.next().filter(|id| slug(id, DECK_ID_MAX) == *id)?.to_owned();
    let at = words.next()?.parse().ok()?;
    let title = words.next()?.trim().chars().take(TITLE_MAX).collect();
    let read = csv::kept(cards);
    Some((OwnDeck { id, at, title, cards: read.cards }, read.n_faults))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;
    use proptest::prelude::*;

    fn a_deck(id: &str, at: u64, cards: &str) -> OwnDeck {
        OwnDeck { id: id.into(), at, title: format!("Deck {id}"), cards: csv::kept(cards).cards }
    }

    fn shelf() -> Shelf {
        let mut shelf = Shelf::default();
        shelf.put(a_deck("b", 2, "id,question,answer\nx,\"Is it, or not?\",Yes\ny,Why?,\"So \"\"it\"\" is\"\n"));
        shelf.put(a_deck("a", 1, "id,question,answer,wrong 1\nz,#?,1,2\n"));
        shelf
    }

    #[test]
    fn decks_are_kept_as_tables() {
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
        .assert_eq(&shelf().to_text());
        assert_eq!(Shelf::parse(&shelf().to_text()), Ok((shelf(), String::new())));
        assert_eq!(Shelf::parse("faultline-decks,1"), Ok((Shelf::default(), String::new())));
    }

    #[test]
    fn decks_of_every_version_open_whole() {
        let (shelf, damaged) =
            Shelf::parse(include_str!("../../../tests/saved/decks-1.txt")).expect("a release wrote it");
        let n_cards: Vec<usize> = shelf.decks().iter().map(|deck| deck.cards.len()).collect();
        assert_eq!((n_cards.as_slice(), damaged.as_str()), ([5, 3, 6].as_slice(), ""));
        let quoted = &shelf.deck("week-3-mixed").expect("it is there").cards[0];
        assert_eq!((quoted.id.as_str(), quoted.prompt.as_str()), ("quoted", "Is \"it\", or not?"));
    }

    #[test]
    fn what_is_damaged_costs_itself_and_is_given_back() {
        let text = shelf().to_text();
        let check = |from: &str, to: &str, n: usize, damaged: &str| {
            let (shelf, left) = Shelf::parse(&text.replace(from, to)).expect("a shelf");
            let n_read = shelf.decks().iter().map(|deck| deck.cards.len()).sum::<usize>();
            assert_eq!((n_read, left.lines().next().unwrap_or_default()), (n, damaged), "{from:?} as {to:?}");
        };
        check("", "", 3, "");
        check("Why?", "\"Why?", 2, "#deck b 2 Deck b");
        check("#deck b 2", "#deck b two", 1, "#deck b two Deck b");
        check("#deck a", "deck a", 2, "deck a 1 Deck a");
        assert_eq!(Shelf::parse("something else"), Err(ShelfError::OtherFormat));
        assert_eq!(Shelf::parse("faultline-decks,7\n"), Err(ShelfError::TooNew(7)));
    }

    #[test]
    fn the_later_deck_of_an_id_replaces_the_other() {
        let mut shelf = shelf();
        shelf.put(a_deck("a", 0, "question,answer\nold,1\n"));
        assert_eq!(shelf.deck("a").map(|deck| deck.at), Some(1));
        shelf.put(a_deck("a", 9, "question,answer\nnew,1\n"));
        assert_eq!(shelf.deck("a").map(|deck| deck.cards[0].prompt.as_str()), Some("new"));
        shelf.remove("a");
        assert_eq!((shelf.deck("a"), shelf.decks().len()), (None, 1));
    }

    #[test]
    fn another_deck_of_a_name_is_numbered() {
        let mut shelf = shelf();
        for n in 2..=11 {
            let deck = shelf.beside(&a_deck("a", 7, "question,answer\nnew,1\n"));
            assert_eq!((deck.id.as_str(), deck.title.as_str()), (&*format!("a-{n}"), &*format!("Deck a ({n})")));
            shelf.put(deck);
        }
        let long = shelf.beside(&a_deck("a-very-long-name-of-a-deck-tha", 7, ""));
        assert_eq!(long.id, "a-very-long-name-of-a-deck-2");
        assert_eq!(shelf.deck("a").map(|deck| deck.at), Some(1));
    }

    fn a_shelf() -> impl Strategy<Value = Shelf> {
        let deck = ("[ab]", 0_u64..3, "question,answer\n([ab\"]{1,2},[cd,]{1,2}\n){0,3}");
        prop::collection::vec(deck, 0..4).prop_map(|decks| {
            let mut shelf = Shelf::default();
            decks.iter().for_each(|(id, at, cards)| shelf.put(a_deck(id, *at, cards)));
            shelf
        })
    }

    fn joined(one: &Shelf, other: &Shelf) -> Shelf {
        let mut shelf = one.clone();
        shelf.join(other);
        shelf
    }

    proptest! {
        #[test]
        fn any_text_is_read_without_a_panic(text in "(#deck |a |[0-9]|,|\"|\n|question|answer|\\PC){0,60}") {
            let _ = Shelf::parse(&text);
            if let Ok((shelf, _)) = Shelf::parse(&format!("faultline-decks,1\n{text}")) {
                prop_assert_eq!(Shelf::parse(&shelf.to_text()), Ok((shelf, String::new())));
            }
        }

        #[test]
        fn joining_is_the_same_in_any_order_and_however_often((a, b, c) in (a_shelf(), a_shelf(), a_shelf())) {
            prop_assert_eq!(joined(&a, &b), joined(&b, &a));
            prop_assert_eq!(joined(&joined(&a, &b), &c), joined(&a, &joined(&b, &c)));
            prop_assert_eq!(joined(&joined(&a, &b), &b), joined(&a, &b));
            prop_assert_eq!(joined(&a, &a), a);
        }
    }
}
