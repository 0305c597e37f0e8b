//! A lab's interface to the rest of the app. A lab implements [`LabSpec`], and [`LabDescriptor`] erases its type.

use faultline_platform::content::{self, Lab};
use faultline_platform::query::QueryWarning;
use faultline_study::solve::Exercise;
use faultline_ui::lazy::LazyView;
use faultline_ui::viewport::Viewport;
use yew::Html;

use crate::clip::RunClip;
use crate::goals::Vocabulary;
use crate::layout::run_handle::Replay;
use crate::page_state::scene_in_link;
use crate::problem::{Problem, ProblemSource};
use crate::settings::setting::{Config, EmbedOption};
use crate::why::Explain;

/// A lab's lazily loaded runs for cards to play.
pub type LazyClip = LazyView<StaticViewProps, RunClip>;

/// A lab's lazily loaded problems, by number.
pub type LazyProblems = LazyView<u32, Option<Problem>>;

/// A run's main results, as keys and values.
pub type Numbers = Vec<(String, f64)>;

/// What a lab does with its configuration.
pub trait LabSpec: Config {
    /// The elements that an embed can hide, as CSS class and label.
    const HIDEABLE: &'static [EmbedOption];
    /// The lab's clips, in the chunk `<lab>_static`. Without them, cards show [`Self::picture`].
    const CLIP: Option<&'static LazyClip> = None;

    /// How the lab sets exam problems, if it is one of [`faultline_platform::content::PROBLEM_LABS`].
    const PROBLEMS: Option<ProblemSource<Self>> = None;
    /// The lab's problems for exams to ask, if it has a [`ProblemKind`](faultline_study::problem::ProblemKind).
    const EXAM_PROBLEMS: Option<&'static LazyProblems> = None;
    /// The exercises of the sheets that the lab solves.
    const SHEETS: &'static [&'static Exercise] = &[];
    /// Explains the anomalies of a query's run, if the lab answers "Why?".
    const WHY: Option<Explain> = None;
    /// Replays a live run without its page, which lets the story editor's tests use the lab.
    const REPLAY: Option<Replay> = None;

    /// Returns the conditions that goals can use. This links in their evaluators, so a page leaves it to its tabs.
    fn goal_vocabulary() -> Vocabulary;

    /// Renders the interactive page.
    fn page() -> Html;

    /// Renders the run without interaction, for lessons, cards and thumbnails.
    fn picture(&self, props: &StaticViewProps) -> Html;

    /// Runs the scenario and describes the outcome.
    fn summary(&self) -> RunSummary;

    /// Returns the main results as numbers. Their keys are documented in `docs/reports.md`, and never change.
    fn numbers(&self) -> Numbers {
        Numbers::new()
    }
}

/// The part of a [`Report`] that depends only on the configuration.
pub struct RunSummary {
    pub text: String,
    pub fingerprint: String,
}

/// Renders the picture of the lab `L` for a query.
pub fn static_view<L: LabSpec>(props: &StaticViewProps) -> Html {
    L::from_query(&props.query).0.picture(props)
}

/// Runs the lab `L` for a query, and describes the outcome.
pub fn report<L: LabSpec>(query: &str) -> Report {
    let Linked { config, warnings, problem_report, .. } = Linked::<L>::parse(query);
    let RunSummary { mut text, fingerprint } = config.summary();
    if let Some(problem) = problem_report {
        text = format!("{problem}\n{text}");
    }
    Report { text, fingerprint, warnings }
}

/// The run that a link shows, or sets a problem about.
struct Linked<L> {
    config: L,
    warnings: Vec<QueryWarning>,
    problem_query: Option<String>,
    problem_report: Option<String>,
}

impl<L: LabSpec> Linked<L> {
    fn parse(query: &str) -> Linked<L> {
        match L::PROBLEMS.and_then(|source| source.parse(query)) {
            Some(link) => Linked {
                problem_query: Some(link.to_query()),
                problem_report: Some(link.report()),
                config: link.scene,
                warnings: link.warnings,
            },
            None => {
                let (config, warnings) = scene_in_link(query);
                Linked { config, warnings, problem_query: None, problem_report: None }
            }
        }
    }
}

/// A lab's metadata and entry points. Only unsplit builds may refer to it, because a reference links in
/// most of the lab's code.
pub struct LabDescriptor {
    pub lab: Lab,
    /// The query keys that an embed can lock, each with its control's label. Excludes the fingerprint and the playhead.
    pub lockable: &'static [EmbedOption],
    /// The elements that an embed can hide, as CSS class and label.
    pub hideable: &'static [EmbedOption],
    /// See [`LabSpec::goal_vocabulary`].
    pub goal_vocabulary: fn() -> Vocabulary,
    /// Runs the scenario in a query string and describes the outcome as text.
    pub report: fn(query: &str) -> Report,
    /// See [`LabSpec::numbers`].
    pub numbers: fn(query: &str) -> Numbers,
    /// See [`LabSpec::WHY`].
    pub why: Option<Explain>,
    /// See [`LabSpec::REPLAY`].
    pub replay: Option<Replay>,
    /// Normalises a query string to its canonical form.
    pub canonical: fn(query: &str) -> String,
    /// Renders a scenario's visualisation statically, as it appears on the page.
    pub static_view: fn(&StaticViewProps) -> Html,
    /// The text of the lab's `links.txt`: a `?` and a query string on each line.
    links: &'static str,
}

impl LabDescriptor {
    /// Creates the descriptor of the lab `L`.
    pub const fn new<L: LabSpec>(lab: Lab, lockable: &'static [EmbedOption], links: &'static str) -> LabDescriptor {
        LabDescriptor {
            lab,
            lockable,
            hideable: L::HIDEABLE,
            goal_vocabulary: L::goal_vocabulary,
            report: report::<L>,
            numbers: |query| Linked::<L>::parse(query).config.numbers(),
            why: L::WHY,
            replay: L::REPLAY,
            canonical: |query| {
                let Linked { config, problem_query, .. } = Linked::<L>::parse(query);
                problem_query.unwrap_or_else(|| config.to_query())
            },
            static_view: static_view::<L>,
            links,
        }
    }

    /// Serialises the embed options for `frame.js`, as tab-separated lines of kind, name and label. They include the
    /// lab's presets, and its goals' conditions with an example value as the label.
    pub fn embed_options_text(&self) -> String {
        let line = |kind: &str, (name, label): &(&str, &str)| format!("{kind}\t{name}\t{label}\n");
        let keys = self.lockable.iter().map(|key| line("key", key));
        let parts = self.hideable.iter().map(|part| line("part", part));
        let exercises = content::exercises(self.lab.id);
        let presets = exercises.predictions().map(|preset| line("preset", &(&preset.id, &preset.title)));
        let examples = (self.goal_vocabulary)().examples().into_iter();
        let conditions = examples.map(|example| line("condition", &(&example.name, &example.value)));
        keys.chain(parts).chain(presets).chain(conditions).collect()
    }

    /// Returns the query strings that must replay in every release, besides those in the content.
    pub fn pinned_links(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.links.lines().map(|line| line.trim_start_matches('?'))
    }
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

/// The context of a static view in a lesson, where whatever looks like one of the lab's controls should work.
#[derive(Clone, PartialEq)]
pub struct InLesson;
