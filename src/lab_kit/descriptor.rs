//! [`LabDescriptor`]: a lab's interface to the rest of the app (page, static view, report and embed options).

use yew::Html;

use crate::content::Lab;
use crate::platform::query::QueryWarning;
use crate::ui::viewport::Viewport;

/// A setting that an embed can lock, or an element that it can hide: its name in URLs and its label.
pub type EmbedOption = (&'static str, &'static str);

/// A lab's metadata and entry points. Only the lab's own chunk and tests may refer to it, because a reference links in
/// all of the lab's code.
pub struct LabDescriptor {
    pub lab: Lab,
    /// The query keys that an embed can lock, each with its control's label. Excludes the fingerprint and the playhead.
    pub lockable: &'static [EmbedOption],
    /// The elements that an embed can hide, as CSS class and label.
    pub hideable: &'static [EmbedOption],
    /// Renders the lab's interactive view.
    pub view: fn() -> Html,
    /// Runs the scenario in a query string and describes the outcome as text.
    pub report: fn(query: &str) -> Report,
    /// Normalises a query string to its canonical form.
    pub canonical: fn(query: &str) -> String,
    /// Renders a scenario's visualisation statically, as it appears on the page.
    pub static_view: fn(&StaticViewProps) -> Html,
    /// Returns the unencoded queries of the runs that the live goals start from, and of their solutions.
    pub goal_queries: fn() -> Vec<String>,
    /// Query strings that must replay identically in all future versions, with their trace fingerprints.
    pub pinned_links: &'static [(&'static str, &'static str)],
}

impl PartialEq for LabDescriptor {
    fn eq(&self, other: &Self) -> bool {
        self.lab == other.lab
    }
}

/// Input to a static rendering: a scenario and the viewport to fit it into.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct StaticViewProps {
    /// The lab's query string.
    pub query: String,
    pub viewport: Viewport,
}

/// A scenario's outcome as text. Users can copy it, and tests check the evidence of cards and presets against it.
#[derive(Clone)]
pub struct Report {
    pub text: String,
    /// A short hash of the whole trace.
    pub fingerprint: String,
    /// Warnings about invalid parts of the query.
    pub warnings: Vec<QueryWarning>,
}
