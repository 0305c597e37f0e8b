//! Text bundles: files of course text that the browser fetches on demand, and lookups in the loaded ones.
//!
//! The build script validates the authors' files in `content/` and packs them, one bundle for each topic's lesson and
//! one for its cards. `app::route_deps` lists the bundles that each route needs.

use std::sync::Mutex;

#[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
use super::PACKED;
use super::{Card, Distractor, Inline, Line, Misconception, Term, Texts, Topic, held, open_topics, quoted};

/// Identifies a text bundle: one file with all the text for one kind of page.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Pack {
    /// A topic's lesson and myths.
    Concept(&'static Topic),
    /// A topic's cards.
    Cards(&'static Topic),
    /// All myths.
    Doubts,
    /// All glossary terms.
    Glossary,
    /// All card prompts, misconception names and search keywords.
    Lists,
    /// The cards that come up most often in interviews.
    Tonight,
}

/// The loaded bundles.
pub static TEXTS: Mutex<Vec<(Pack, &'static Texts)>> = Mutex::new(Vec::new());

impl Pack {
    /// Returns every bundle, in teaching order.
    pub fn all() -> Vec<Pack> {
        let of_topics = open_topics().flat_map(|topic| [Pack::Concept(topic), Pack::Cards(topic)]);
        of_topics.chain([Pack::Doubts, Pack::Glossary, Pack::Lists, Pack::Tonight]).collect()
    }

    /// Returns the bundle's file name without its extension.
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

    /// Returns the bundle's contents if it is loaded. In native builds it always is.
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

    /// Decodes the bundle's file and registers it as loaded.
    ///
    /// # Errors
    /// Fails if the file is truncated or belongs to another version of the app.
    pub fn take(self, bytes: &[u8]) -> Result<(), String> {
        let texts = Texts::unpack(bytes).ok_or("the file of texts does not fit this version of the page; reload it")?;
        // Leaked: the text is needed for the lifetime of the page.
        held(&TEXTS).push((self, Box::leak(Box::new(texts))));
        Ok(())
    }
}

/// Returns all card prompts in teaching order, or nothing if they are not loaded.
pub fn prompts() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.prompts)
}

/// Returns the names of all misconceptions, or nothing if they are not loaded.
pub fn beliefs() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.beliefs)
}

/// Returns the search keywords of labs and cards by id, or nothing if they are not loaded.
pub fn finds() -> &'static [Line] {
    Pack::Lists.texts().map_or(&[], |texts| &texts.finds)
}

/// Returns all glossary terms, or nothing if they are not loaded.
pub fn terms() -> &'static [Term] {
    Pack::Glossary.texts().map_or(&[], |texts| &texts.terms)
}

/// Looks up a card in the loaded bundles.
pub fn card(id: &str) -> Option<&'static Card> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.cards.iter().find(|card| card.id == id))
}

/// Looks up a glossary term in the loaded bundles.
pub fn term(id: &str) -> Option<&'static Term> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.terms.iter().find(|term| term.id == id))
}

/// Feedback for a wrong choice.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Note<'a> {
    /// The name of the misconception behind the choice, or empty.
    pub belief: &'a str,
    /// The explanation of why the choice is wrong.
    pub because: &'a [Inline],
}

impl Note<'_> {
    /// Returns the misconception in quotation marks with a trailing space, or an empty string.
    pub fn quoted(&self) -> String {
        quoted(self.belief)
    }
}

/// Returns the feedback for a distractor, if there is any.
pub fn note_on(wrong: &Distractor) -> Option<Note<'_>> {
    let belief = misconception(&wrong.misconception);
    let name = belief.map_or("", |belief| &belief.name);
    let general = belief.map_or(&[][..], |belief| &belief.explanation);
    let because = if wrong.because.is_empty() { general } else { &wrong.because };
    let note = Note { belief: name, because };
    (!name.is_empty() || !because.is_empty()).then_some(note)
}

/// Looks up a misconception in the loaded bundles.
fn misconception(id: &str) -> Option<&'static Misconception> {
    held(&TEXTS).iter().find_map(|(_, texts)| texts.misconceptions.iter().find(|belief| belief.id == id))
}
