//! User-created flashcard decks, imported from a file and stored in localStorage.
//!
//! ```text
//! file ──import──▶ fields ──▶ CardDraft ──▶ UserDeck ──▶ DeckCollection (all decks, as text in localStorage)
//!                                              └──▶ a topic with ordinary cards, for study, exams and export
//! ```
//!
//! Imports are size-limited. An invalid card is skipped and the others are imported; each error gives its position, the
//! problem and the fix. Decks are never uploaded. Card ids have the form `own-<deck>--<card>`, so re-importing a file
//! replaces the deck but keeps its cards' review history.
//!
//! Decks are always stored as CSV, whatever format they came in. Every page that studies them then needs only one
//! small parser, and those of TOML and HTML stay in the chunks of the teachers' pages.
//!
//! Not supported: images, templates with random numbers, and predictions, which only tests can check against the model.

mod answer_position;
mod card_draft;
mod card_texts;
mod collection;
pub mod csv;
mod decimal_separator;
mod edit;
#[cfg(test)]
mod file_tests;
pub mod import;
pub mod inline_markdown;
pub mod matching;
mod numeric_card;
mod reimport;
mod storage;
mod topic;

pub use card_draft::{CardDraft, DraftKind, N_DISTRACTORS_MAX};
pub use card_texts::CardTexts;
pub use collection::DeckCollection;
pub use edit::Edit;
use faultline_model::units::prng::short_hash;
use faultline_platform::file_import::{ImportBlocked, ImportOptions, code_block};
pub use faultline_platform::file_import::{ImportError, Position, TEXT_MAX};
pub use reimport::{has_most_cards_of, reuse_ids};
pub use storage::{DecksHandle, last_topics, may_have_decks, read_topics, unsaved_text, use_decks};
pub use topic::{card_to_draft, deck_to_topic, standalone_cards, topic_to_deck};

pub use crate::progress::StorageStatus;

/// Maximum size in bytes of a file from another program.
pub const BYTES_MAX: usize = 1_000_000;
/// Maximum size in bytes of a file in a format that Faultline writes. It is several times what localStorage holds.
pub const SAVED_BYTES_MAX: usize = 20_000_000;
/// Maximum number of cards in a deck.
pub const N_CARDS_MAX: usize = 2_000;
/// Maximum length of a deck's title, in characters.
pub const TITLE_MAX: usize = 80;
/// Maximum length of a card id, in characters.
pub const ID_MAX: usize = 60;
/// Maximum length of a deck id, in characters.
pub const DECK_ID_MAX: usize = 30;
/// Maximum number of errors reported per import.
pub const N_ERRORS_MAX: usize = 50;

/// Prefix of user deck and card ids. No built-in id starts with it.
pub const PREFIX: &str = "own-";

/// A user-created deck.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct UserDeck {
    /// Lower-case letters, digits and single hyphens.
    pub id: String,
    /// Time of the import or last edit, as Unix milliseconds. Of two decks with the same id, the later one wins.
    pub at: u64,
    pub title: String,
    pub cards: Vec<CardDraft>,
}

/// Parses a deck file or notes. It is TOML if its name or content says so.
///
/// # Errors
/// Fails if the file is a backup, or if it is ambiguous and the user has to choose an interpretation.
pub fn parse(name: &str, text: &str, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    let whole = parse_as_it_is(name, text, options);

    // A chatbot wraps a deck in a code block. In notes, a code block is part of an answer.
    let Some(block) = code_block(text) else { return whole };
    let n_lines_above = block.lines().take_while(|line| line.is_empty()).count();
    let block_lines = n_lines_above..=block.lines().count() + 1;
    let has_card_outside = |deck: &ParsedDeck| deck.card_lines.iter().any(|line| !block_lines.contains(line));
    let is_deck = |deck: &ParsedDeck| deck.is_from_notes || deck.n_errors == 0;
    if whole.as_ref().is_ok_and(|deck| is_deck(deck) && has_card_outside(deck)) {
        return whole;
    }
    parse_as_it_is(name, &block, options)
}

fn parse_as_it_is(name: &str, text: &str, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    // A spreadsheet may have quoted the first cell.
    if text.trim_start_matches('"').starts_with(crate::progress::BACKUP_FORMAT) {
        return Err(ImportBlocked::Invalid(
            "It is a backup, not a deck. Import it on the Quiz page, under “Change”, “Settings and backup”.",
        ));
    }

    let has_toml_extension = name.rsplit_once('.').is_some_and(|(_, extension)| extension.eq_ignore_ascii_case("toml"));
    if has_toml_extension || text.lines().any(|line| line.trim_start().starts_with(import::toml::CARDS_HEADER)) {
        return Ok(import::toml::parse(text));
    }
    import::format::parse(text, options)
}

/// A question without an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unanswered {
    pub question: String,
    /// One-based.
    pub line: usize,
}

/// The result of parsing a deck file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ParsedDeck {
    /// The deck id, if the file specifies one.
    pub id: Option<String>,
    /// The deck title, if the file specifies one.
    pub title: Option<String>,
    /// The valid cards, in file order.
    pub cards: Vec<CardDraft>,
    /// The line on which each of them starts, from 1.
    pub card_lines: Vec<usize>,
    pub unanswered: Vec<Unanswered>,
    /// The lines of notes that belong to no question.
    pub outside_lines: Vec<usize>,
    /// Errors for the invalid cards, up to [`N_ERRORS_MAX`].
    pub errors: Vec<ImportError>,
    /// Total number of errors, including those not listed.
    pub n_errors: usize,
    /// Messages about content that was deliberately skipped.
    pub notes: Vec<String>,
    /// Whether the file has more than [`N_CARDS_MAX`] cards, so that the rest of it is left out.
    is_cut_off: bool,
    is_from_notes: bool,
    /// Whether notes have Markdown headings or rules.
    has_sections: bool,
}

impl ParsedDeck {
    /// Counts the cards and the questions that were skipped.
    pub fn n_questions(&self) -> usize {
        self.cards.len() + self.n_skipped()
    }

    pub fn n_skipped(&self) -> usize {
        self.unanswered.len() + self.n_errors
    }

    /// Adds a card or records its error. `position` is where the card starts.
    fn push_card(&mut self, card: Result<CardDraft, ImportError>, position: Position) {
        if self.cards.len() == N_CARDS_MAX {
            return self.cut_off(position);
        }
        match card.and_then(|card| self.admit(card, position)) {
            Ok(card) => {
                self.cards.push(card);
                self.card_lines.push(position.line);
            }
            Err(error) => self.push_error(error),
        }
    }

    /// Reports the first card for which there is no room, however many errors are listed already.
    fn cut_off(&mut self, position: Position) {
        if !std::mem::replace(&mut self.is_cut_off, true) {
            let message = format!("a deck has at most {N_CARDS_MAX} cards; put this one and all below it into another");
            self.errors.push(ImportError { position, message });
            self.n_errors += 1;
        }
    }

    /// Returns the card under an id that no other has.
    fn admit(&self, mut card: CardDraft, position: Position) -> Result<CardDraft, ImportError> {
        let is_taken = |id: &str| self.cards.iter().any(|known| known.id == id);

        if is_taken(&card.id) && card.id == card_draft::generated_id(&card.prompt) {
            // The id was generated from the question. Two cards with the same question may differ elsewhere, so hash
            // all their text.
            card.id = card_draft::generated_id(&card.all_text());
        }

        if is_taken(&card.id) {
            let message = format!("a card above has the same id, `{}`; give this one another, or remove it", card.id);
            return Err(ImportError { position, message });
        }
        Ok(card)
    }

    fn push_error(&mut self, error: ImportError) {
        self.n_errors += 1;
        if self.errors.len() < N_ERRORS_MAX {
            self.errors.push(error);
        }
    }

    /// Returns the result for a file above the size limit.
    fn too_long(bytes: usize, bytes_max: usize) -> ParsedDeck {
        let mut parsed = ParsedDeck::default();
        let message =
            format!("the file has {bytes} bytes, and at most {bytes_max} are read; put its cards into several");
        parsed.push_error(ImportError { position: Position { line: 1, column: 1 }, message });
        parsed
    }

    /// Builds the deck. A missing id or title is derived from the file name.
    pub fn into_deck(self, file_name: &str, at: u64) -> UserDeck {
        let stem = file_name.rsplit_once('.').map_or(file_name, |(stem, _)| stem).trim();
        let title = clean_title(self.title.as_deref().unwrap_or(stem));
        let title = if title.is_empty() { "My notes".to_owned() } else { title };
        let id = self.id.unwrap_or_else(|| slug(if stem.is_empty() { &title } else { stem }, DECK_ID_MAX));
        UserDeck { id, at, title, cards: self.cards }
    }
}

fn clean_title(typed: &str) -> String {
    card_draft::one_line(&printable(typed)).chars().take(TITLE_MAX).collect()
}

impl UserDeck {
    /// Returns the id of the deck's topic: `own-<deck>`.
    pub fn topic_id(&self) -> String {
        format!("{PREFIX}{}", self.id)
    }
}

/// Converts text to an id of lower-case ASCII letters, digits and single hyphens. Text without any of these is hashed
/// instead.
pub fn slug(text: &str, chars_max: usize) -> String {
    let mut slug = String::new();
    for c in text.chars() {
        match c.to_ascii_lowercase() {
            c @ ('a'..='z' | '0'..='9') => slug.push(c),
            _ if !slug.is_empty() && !slug.ends_with('-') => slug.push('-'),
            _ => {}
        }
    }
    slug.truncate(chars_max);
    let slug = slug.trim_end_matches('-');
    if slug.is_empty() { format!("x-{}", short_hash(text)) } else { slug.to_owned() }
}

/// Replaces the characters that XML forbids and fonts lack with spaces. One is Office's soft line break, U+000B.
pub fn printable(text: &str) -> String {
    let is_unprintable = |c: char| c.is_control() && !matches!(c, '\n' | '\t') || matches!(c, '\u{fffe}' | '\u{ffff}');
    text.replace(is_unprintable, " ")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn any_name_has_a_slug() {
        for (text, id) in [
            ("Distributed Systems 101", "distributed-systems-101"),
            ("--A  b__c--", "a-b-c"),
            ("a-very-long-name-of-a-deck-that-goes-on", "a-very-long-name-of-a-deck-tha"),
        ] {
            assert_eq!(slug(text, DECK_ID_MAX), id);
        }
        assert!(slug("Надёжность", DECK_ID_MAX).starts_with("x-"));
        assert_ne!(slug("Надёжность", DECK_ID_MAX), slug("Репликация", DECK_ID_MAX));
    }

    #[test]
    fn a_deck_without_a_name_is_named_by_its_file() {
        let deck = |parsed: ParsedDeck, name: &str| parsed.into_deck(name, 0);
        let named = ParsedDeck { id: Some("x".into()), title: Some("The X".into()), ..ParsedDeck::default() };
        assert_eq!((deck(named.clone(), "y.toml").id, deck(named, "y.toml").title), ("x".into(), "The X".into()));
        let unnamed = deck(ParsedDeck::default(), "Week 3.final.csv");
        assert_eq!((unnamed.id.as_str(), unnamed.title.as_str()), ("week-3-final", "Week 3.final"));
        assert_eq!(deck(ParsedDeck::default(), "").title, "My notes");
    }

    proptest! {
        #[test]
        fn slug_is_idempotent(text in "\\PC{0,80}") {
            let id = slug(&text, ID_MAX);
            prop_assert_eq!(&slug(&id, ID_MAX), &id);
            prop_assert!(!id.contains("--") && id.len() <= ID_MAX);
        }
    }
}
