//! The words: files of texts, which a browser fetches when a page needs them, and what is found in them.

use std::sync::Mutex;

#[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
use super::PACKED;
use super::{Card, Distractor, Inline, Line, Misconception, Term, Texts, Topic, held, open_topics, quoted};

/// A part of the words: a file, with all that pages of one kind show.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Pack {
    /// A topic's concept and doubts.
    Concept(&'static Topic),
    /// A topic's cards.
    Cards(&'static Topic),
    /// Every doubt.
    Doubts,
    /// Every term.
    Glossary,
    /// The questions of all cards, and the names of the beliefs behind wrong choices.
    Lists,
    /// The cards that are asked most in interviews.
    Tonight,
}

/// The texts that are there.
pub static TEXTS: Mutex<Vec<(Pack, &'static Texts)>> = Mutex::new(Vec::new());

impl Pack {
    /// Every part, in teaching order.
    pub fn all() -> Vec<Pack> {
        let of_topics = open_topics().flat_map(|topic| [Pack::Concept(topic), Pack::Cards(topic)]);
        of_topics.chain([Pack::Doubts, Pack::Glossary, Pack::Lists, Pack::Tonight]).collect()
    }

    /// The name of its file, without the ending.
    pub fn name(self) -> String {
        match self {
            Pack::Concept(topic) => format!("concept-{}", topic.id),
            Pack::Cards(topic) => format!("cards-{}", topic.id),
            Pack::Doubts => "doubts".to_owned(),
            Pack::Glossary => "glossary".to_owned(),
            Pack::Lists => "lists".to_owned(),
            Pack::Tonight => "tonight".to_owned(),
        }
    }

    /// Its texts, if they are there; natively they always are.
    pub fn texts(self) -> Option<&'static Texts> {
        let find = || held(&TEXTS).iter().find(|(part, _)| *part == self).map(|(_, texts)| *texts);
        #[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
        if find().is_none() {
            let name = self.name();
            let (_, bytes) = PACKED.iter().find(|(packed, _)| *packed == name)?;
            self.take(bytes).expect("the build step packed them");
        }
        find()
    }

    /// Takes in the part's file.
    ///
    /// # Errors
    /// The file is not whole, or belongs to another version of the program.
    pub fn take(self, bytes: &[u8]) -> Result<(), String> {
        let texts = Texts::unpack(bytes).ok_or("the file of texts does not fit this version of the page; reload it")?;
        // A page shows them for as long as it is open.
        held(&TEXTS).push((self, Box::leak(Box::new(texts))));
        Ok(())
    }
}

/// The questions of all cards, in teaching order, if they are there.
pub fn prompts() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.prompts)
}

/// The names of the beliefs behind wrong choices, if they are there.
pub fn beliefs() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.beliefs)
}

/// What people type when they look for a lab or a card, by its id, if that is there.
pub fn finds() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.finds)
}

/// Every term, if they are there.
pub fn terms() -> &'static [Term] {
    Pack::Glossary.texts().map_or(&[], |texts| &texts.terms)
}

/// The card of that id, from whatever texts are there.
pub fn card(id: &str) -> Option<&'static Card> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.cards.iter().find(|card| card.id == id))
}

/// The term of that id, from whatever texts are there.
pub fn term(id: &str) -> Option<&'static Term> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.terms.iter().find(|term| term.id == id))
}

/// What somebody reads who chose wrongly.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Note<'a> {
    /// The belief behind the choice; empty if it has no name.
    pub belief: &'a str,
    /// Why the choice is wrong.
    pub because: &'a [Inline],
}

impl Note<'_> {
    /// The belief in quotation marks, with a space behind it; nothing for none.
    pub fn quoted(&self) -> String {
        quoted(self.belief)
    }
}

/// What is said of a wrong choice; none if nothing is known of it.
pub fn note_on(wrong: &Distractor) -> Option<Note<'_>> {
    let belief = misconception(&wrong.misconception);
    let name = belief.map_or("", |belief| &belief.name);
    let general = belief.map_or(&[][..], |belief| &belief.explanation);
    let because = if wrong.because.is_empty() { general } else { &wrong.because };
    let note = Note { belief: name, because };
    (!name.is_empty() || !because.is_empty()).then_some(note)
}

/// The belief of that id, from whatever texts are there.
fn misconception(id: &str) -> Option<&'static Misconception> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.misconceptions.iter().find(|belief| belief.id == id))
}
