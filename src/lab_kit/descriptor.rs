//! What a lab gives to the rest of the playground: its page, its picture, its report, and what teachers can set.

use yew::Html;

use crate::content::Lab;
use crate::platform::query::Note;
use crate::ui::viewport::Room;

/// Something of a lab's page that a teacher can fix or hide: its name in links, and its label.
pub type Knob = (&'static str, &'static str);

/// A lab with all that it does. Only its own part of the program and the tests hold it: naming it brings its code
/// along.
pub struct Exhibit {
    pub lab: Lab,
    /// The keys of its links that can be locked where it is embedded, each with the label of its control. The
    /// fingerprint and the place of the playhead are none.
    pub keys: &'static [Knob],
    /// The parts of its page that can be hidden there: the class of each element, and how it is called.
    pub parts: &'static [Knob],
    /// The interactive part of its page.
    pub view: fn() -> Html,
    /// Runs the scenario of a link query and says the outcome in sentences.
    pub report: fn(query: &str) -> Report,
    /// The link query that says the same as this one, in canonical form.
    pub canonical: fn(query: &str) -> String,
    /// The picture of a scenario, as it is drawn on the page.
    pub picture: fn(&PictureQuery) -> Html,
    /// Links that this version promises to understand for ever, with the fingerprints of their traces.
    pub promised: &'static [(&'static str, &'static str)],
}

impl PartialEq for Exhibit {
    fn eq(&self, other: &Self) -> bool {
        self.lab == other.lab
    }
}

/// A scenario to look at, and how much room there is for it.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct PictureQuery {
    /// The lab's link query.
    pub query: String,
    pub room: Room,
}

/// The outcome of a scenario, in sentences: what can be copied, and what the evidence of cards and presets is held
/// against.
#[derive(Clone)]
pub struct Report {
    pub text: String,
    /// A short name of the whole trace: equal traces have equal fingerprints.
    pub fingerprint: String,
    /// What of the query could not be used.
    pub notes: Vec<Note>,
}
