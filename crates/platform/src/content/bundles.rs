//! Text bundles: files of course text that the browser fetches on demand, and lookups in the loaded ones.
//!
//! `faultline-content` validates the authors' files in `content/` and packs them, one bundle for each topic's lesson and
//! one for its cards. `app::route_deps` lists the bundles that each route needs.

use std::sync::{Mutex, MutexGuard};

use super::files::local_file;
use super::{Card, Distractor, Inline, ListEntry, Misconception, Term, Texts, Topic, lock, published_topics, quoted};

/// Identifies a text bundle: one file with all the text for one kind of page.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum TextBundle {
    /// A topic's lesson and myths.
    Concept(&'static Topic),
    /// A topic's cards.
    Cards(&'static Topic),
    /// All myths.
    Myths,
    /// All glossary terms.
    Glossary,
    /// All card prompts and misconception names.
    Lists,
    /// Search keywords, and the terms in lesson sections and challenges.
    Search,
    /// The cards that come up most often in interviews.
    InterviewPrep,
}

static LOADED: Mutex<Vec<(TextBundle, &'static Texts)>> = Mutex::new(Vec::new());

/// Returns the loaded bundles.
pub fn loaded_bundles() -> MutexGuard<'static, Vec<(TextBundle, &'static Texts)>> {
    lock(&LOADED)
}

impl TextBundle {
    /// Returns every bundle, in teaching order.
    pub fn all() -> Vec<TextBundle> {
        let of_topics = published_topics().flat_map(|topic| [TextBundle::Concept(topic), TextBundle::Cards(topic)]);
        of_topics
            .chain([
                TextBundle::Myths,
                TextBundle::Glossary,
                TextBundle::Lists,
                TextBundle::Search,
                TextBundle::InterviewPrep,
            ])
            .collect()
    }

    /// Returns the bundle's file name without its extension.
    pub fn name(self) -> String {
        match self {
            TextBundle::Concept(topic) => format!("concept-{}", topic.id),
            TextBundle::Cards(topic) => format!("cards-{}", topic.id),
            TextBundle::Myths => "doubts".to_owned(),
            TextBundle::Glossary => "glossary".to_owned(),
            TextBundle::Lists => "lists".to_owned(),
            TextBundle::Search => "search".to_owned(),
            TextBundle::InterviewPrep => "tonight".to_owned(),
        }
    }

    /// Returns the bundle's contents if it is loaded. In native builds it always is.
    pub fn texts(self) -> Option<&'static Texts> {
        let find = || loaded_bundles().iter().find(|(bundle, _)| *bundle == self).map(|(_, texts)| *texts);
        if find().is_none() {
            self.register(Texts::decode(local_file(&format!("{}.bin", self.name()))?)?);
        }
        find()
    }

    /// Returns whether [`Self::texts`] would find the bundle.
    pub fn is_loaded(self) -> bool {
        // In a browser, this also decodes an embedded bundle, so that `card` and `term` find its contents.
        !cfg!(target_arch = "wasm32") || self.texts().is_some()
    }

    /// Registers the bundle as loaded.
    pub fn register(self, texts: Texts) {
        // Leaked: the text is needed for the lifetime of the page.
        loaded_bundles().push((self, Box::leak(Box::new(texts))));
    }
}

/// Returns all card prompts in teaching order, or nothing if they are not loaded.
pub fn prompts() -> &'static [ListEntry] {
    TextBundle::Lists.texts().map_or(&[], |texts| &texts.prompts)
}

/// Returns the names of all misconceptions, or nothing if they are not loaded.
pub fn misconception_names() -> &'static [ListEntry] {
    TextBundle::Lists.texts().map_or(&[], |texts| &texts.misconception_names)
}

/// Returns all glossary terms, or nothing if they are not loaded.
pub fn terms() -> &'static [Term] {
    TextBundle::Glossary.texts().map_or(&[], |texts| &texts.terms)
}

/// Looks up a card in the loaded bundles.
pub fn card(id: &str) -> Option<&'static Card> {
    loaded_bundles().iter().find_map(|(_, texts)| texts.cards.iter().find(|card| card.id == id))
}

/// Looks up a glossary term in the loaded bundles.
pub fn term(id: &str) -> Option<&'static Term> {
    loaded_bundles().iter().find_map(|(_, texts)| texts.terms.iter().find(|term| term.id == id))
}

/// Feedback for a wrong choice.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Feedback<'a> {
    /// The name of the misconception behind the choice, or empty.
    pub misconception: &'a str,
    /// The explanation of why the choice is wrong.
    pub because: &'a [Inline],
}

impl Feedback<'_> {
    /// Returns the misconception in quotation marks with a trailing space, or an empty string.
    pub fn quoted(&self) -> String {
        quoted(self.misconception)
    }

    /// Returns the text that goes before the explanation where no styling marks the misconception as false.
    pub fn lead_in(&self) -> String {
        if self.misconception.is_empty() {
            String::new()
        } else {
            format!("Common mistake: {}In fact: ", self.quoted())
        }
    }
}

/// Returns the feedback for a distractor, if there is any.
pub fn feedback_for(distractor: &Distractor) -> Option<Feedback<'_>> {
    let known = misconception(&distractor.misconception);
    let name = known.map_or("", |known| &known.name);
    let general = known.map_or(&[][..], |known| &known.explanation);
    let because = if distractor.because.is_empty() { general } else { &distractor.because };
    let feedback = Feedback { misconception: name, because };
    (!name.is_empty() || !because.is_empty()).then_some(feedback)
}

/// Looks up a misconception in the loaded bundles.
pub fn misconception(id: &str) -> Option<&'static Misconception> {
    loaded_bundles().iter().find_map(|(_, texts)| texts.misconceptions.iter().find(|known| known.id == id))
}
