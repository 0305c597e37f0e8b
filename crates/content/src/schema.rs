//! The shapes of the TOML files, as their authors write them.
//!
//! Each entry's `id` keeps its place in the file (`Spanned`), so that a fault found later can name a line. Unknown keys
//! are faults: a misspelt `distractor` must not vanish silently.

use serde::Deserialize;
use toml::Spanned;

use crate::types::Evidence;

macro_rules! entries {
    ($($(#[$doc:meta])* $file:ident . $key:ident : $entry:ident),* $(,)?) => {$(
        $(#[$doc])*
        #[derive(Debug, Default, Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $file {
            /// The entries, in the order of the file.
            #[serde(default)]
            pub $key: Vec<$entry>,
        }
    )*};
}

entries! {
    /// `topics.toml`
    Topics.topic: Topic,
    /// `labs.toml`
    Labs.lab: Lab,
    /// `pillars.toml`
    Pillars.pillar: Pillar,
    /// `glossary.toml`
    Glossary.term: Term,
    /// `misconceptions.toml`
    Misconceptions.misconception: Misconception,
    /// `doubts.toml`
    Doubts.doubt: Doubt,
    /// `syllabus.toml`
    Syllabus.entry: SyllabusEntry,
    /// `finds.toml`
    Finds.entry: FoundBy,
    /// `tonight.toml`
    Tonight.question: AskedTonight,
    /// `<topic>/cards.toml`
    Cards.cards: Card,
}

/// A lab.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lab {
    /// Its name in links, and that of its folder in the source.
    pub id: Spanned<String>,
    /// The id of its topic.
    pub topic: String,
    /// What it is called.
    pub title: String,
    /// What it answers.
    pub question: String,
    /// Whether a first visit keeps it for times without a network.
    #[serde(default)]
    pub is_kept_at_once: bool,
    /// How to teach with it.
    pub guide: Guide,
}

/// What a lecturer wants to know of a lab.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guide {
    /// How long to plan for its story with a vote and a discussion.
    pub minutes: u8,
    /// What students can do afterwards.
    pub aim: String,
    /// What they often believe before, wrongly.
    pub belief: String,
    /// What to ask them.
    pub ask: String,
}

/// `<topic>/presets.toml`
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Presets {
    /// The presets, in the order shown.
    #[serde(default)]
    pub presets: Vec<Preset>,
    /// The challenges, easiest first.
    #[serde(default)]
    pub challenges: Vec<Challenge>,
}

/// `<topic>/stories.toml`
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stories {
    /// The stories, one a lab.
    #[serde(default)]
    pub stories: Vec<Story>,
}

/// What a lab's page opens with: a few steps, each a sentence and a run.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Story {
    /// The lab's id.
    pub lab: Spanned<String>,
    /// The steps, in the order shown.
    pub steps: Vec<StoryStep>,
}

/// A step of a story: a sentence with its run, or a question about the run of the next step.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoryStep {
    /// What happens, or what is asked.
    pub say: String,
    /// What came of it, once the run has been played.
    #[serde(default)]
    pub then: String,
    /// The button that leads on. A question has none: its choices lead on.
    #[serde(default)]
    pub next: String,
    /// The lab's link query, readable; its `at` is where the playing ends. A question is asked over the run of the step
    /// before.
    pub scenario: Option<String>,
    /// Where the playing begins, in milliseconds.
    #[serde(default)]
    pub from_ms: u32,
    /// The setting that the button of the step before moves, by its key. It is marked on the page. Without `then` and
    /// `enough`, the sentence holds whatever the reader makes of it.
    #[serde(default)]
    pub control: String,
    /// Further values of `control` with which the sentences hold.
    #[serde(default)]
    pub enough: Vec<String>,
    /// Lines of the report that prove the sentences, with each value of `enough`.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Lines that it must not have.
    #[serde(default)]
    pub never_shows: Vec<String>,
    /// What the run of the next step may come to; the first is what it does.
    #[serde(default)]
    pub choices: Vec<Guess>,
}

/// What a reader may expect of the next step.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guess {
    /// On its button.
    pub text: String,
    /// A part of the report that stands there if and only if it happens.
    pub shows: String,
}

/// One topic of the map.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    /// The name of its folder and of its page.
    pub id: Spanned<String>,
    /// Shown name.
    pub title: String,
    /// The question that the topic answers.
    pub question: String,
    /// One or two sentences for the map.
    pub summary: String,
    /// Whether it can be visited yet.
    pub state: State,
    /// Ids of the labs whose rows name it.
    #[serde(skip)]
    pub labs: Vec<String>,
    /// Ids of the pillars that it teaches.
    #[serde(default)]
    pub pillars: Vec<String>,
}

/// Whether a topic can be visited.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// It has a folder with a concept and cards.
    Open,
    /// It stands on the map only.
    Planned,
}

/// One of the ten pillars of a reliable distributed system.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pillar {
    /// Stable name.
    pub id: Spanned<String>,
    /// Shown name.
    pub title: String,
    /// One sentence.
    pub line: String,
}

/// A glossary entry.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// Stable name; texts link to it by `term:id`.
    pub id: Spanned<String>,
    /// Shown name.
    pub title: String,
    /// Inline Markdown.
    pub definition: String,
    /// Other spellings that a search finds.
    #[serde(default)]
    pub also: Vec<String>,
    /// Words under which the search finds it although they do not mean the same, such as its opposite.
    #[serde(default)]
    pub finds: Vec<String>,
    /// Ids of the topics it belongs to.
    #[serde(default)]
    pub topics: Vec<String>,
    /// Where the definition comes from.
    pub source: Option<String>,
}

/// What people type when they look for a lab or a card.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FoundBy {
    /// The id of the lab or the card.
    pub id: Spanned<String>,
    /// Words and phrases that do not stand in its title and its question.
    pub finds: Vec<String>,
}

/// A question that is asked most in interviews.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AskedTonight {
    /// The id of the card that asks it.
    pub card: Spanned<String>,
    /// What it is about, in a word or two.
    pub name: String,
    /// What the interviewer asks.
    pub asks: String,
    /// Inline Markdown: what one would say aloud, in about two sentences. What the interviewer listens for is
    /// emphasised.
    pub say: String,
    /// Where the card's run begins to play, where it stands while one guesses, and where it has answered, in
    /// milliseconds; nothing where nothing moves.
    #[serde(default)]
    pub moments_ms: [u32; 3],
    /// What stands there while one guesses, where nothing moves: a link query of the card's lab.
    #[serde(default)]
    pub before: String,
}

/// A belief that does not hold, named so that cards can share it.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Misconception {
    /// Stable name.
    pub id: Spanned<String>,
    /// The belief, as a sentence.
    pub name: String,
    /// Inline Markdown: why it is wrong.
    pub explanation: String,
}

/// A statement of the notes that does not hold as written.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Doubt {
    /// Stable name; texts link to it by `doubt:id`.
    pub id: Spanned<String>,
    /// The topic on whose page it is shown.
    pub topic: String,
    /// The label of the note.
    pub source: String,
    /// What the note says, paraphrased.
    pub says: String,
    /// Inline Markdown: what holds.
    pub holds: String,
    /// The run that shows it.
    pub evidence: Option<Evidence>,
}

/// One question or concept of the source notes.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SyllabusEntry {
    /// Stable name.
    pub id: Spanned<String>,
    /// The label of the note.
    pub source: String,
    /// The question or concept.
    pub prompt: String,
    /// Whether the note itself answers it.
    #[serde(default = "yes")]
    pub answered: bool,
}

fn yes() -> bool {
    true
}

/// A question card.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Stable name, unique over all topics; saved answers refer to it.
    pub id: Spanned<String>,
    /// The syllabus entries that it covers.
    pub syllabus: Vec<String>,
    /// Inline Markdown.
    pub prompt: String,
    /// Inline Markdown; none where `order` or `predict` says it.
    pub answer: Option<String>,
    /// Inline Markdown, shown with the answer.
    pub why: Option<String>,
    /// Wrong choices; with at least one the card offers choices.
    #[serde(default)]
    pub distractors: Vec<Distractor>,
    /// A number is asked for.
    pub numeric: Option<Numeric>,
    /// Steps are to be put in this order.
    pub order: Option<Vec<String>>,
    /// A run is to be predicted.
    pub predict: Option<Predict>,
    /// The run that proves the answer.
    pub evidence: Option<Evidence>,
}

/// A question whose numbers are drawn.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Numeric {
    /// The model that answers it.
    pub model: String,
    /// What each name in braces is drawn from: `["99", "99.9"]`, or `"3..9"` with both ends.
    pub draw: std::collections::BTreeMap<String, toml::Value>,
    /// `duration`, `percent`, `count`, `share` or `ms`.
    pub unit: String,
    /// `1%`, `30 s`, `2` or `exact`.
    pub tolerance: String,
}

/// A run to predict.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Predict {
    /// The lab's id.
    pub lab: String,
    /// The lab's link query.
    pub scenario: String,
    /// What may happen; the first is what does.
    pub choices: Vec<Prediction>,
}

/// What a run may come to.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    /// Inline Markdown.
    pub text: String,
    /// A part of the report that stands there if and only if it happens.
    pub shows: String,
    /// The id of the belief behind it.
    pub misconception: Option<String>,
    /// Inline Markdown: why it is wrong here, in the place of the belief's explanation.
    pub wrong_because: Option<String>,
}

/// A wrong choice.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Distractor {
    /// Inline Markdown.
    pub text: String,
    /// The id of the belief behind it.
    pub misconception: Option<String>,
    /// Inline Markdown: why it is wrong here, in the place of the belief's explanation.
    pub wrong_because: Option<String>,
    /// The run that shows that it is wrong.
    pub refuted: Option<Refuted>,
}

/// The run that shows that a choice is wrong.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Refuted {
    /// The lab's id; that of the card's evidence where absent.
    pub lab: Option<String>,
    /// The lab's link query.
    pub scenario: String,
    /// Substrings of the report.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Substrings that must not be in the report.
    #[serde(default)]
    pub never_shows: Vec<String>,
}

impl Refuted {
    /// The run, in the lab that it names or in that of the card.
    pub fn evidence(&self, of_card: Option<&Evidence>) -> Evidence {
        Evidence {
            lab: self.lab.clone().or(of_card.map(|evidence| evidence.lab.clone())).unwrap_or_default(),
            scenario: self.scenario.clone(),
            shows: self.shows.clone(),
            never_shows: self.never_shows.clone(),
        }
    }
}

/// A state of a lab that proves a point, with a prediction to make first.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Preset {
    /// Stable name.
    pub id: Spanned<String>,
    /// The lab; the topic's first one where absent.
    pub lab: Option<String>,
    /// Shown name.
    pub title: String,
    /// What it proves, in a sentence.
    pub claim: String,
    /// The lab's link query.
    pub scenario: String,
    /// What the student predicts.
    pub question: String,
    /// The answers to choose from.
    pub choices: Vec<String>,
    /// The index of the right one.
    pub correct: usize,
    /// Substrings of the report.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Substrings that must not be in the report.
    #[serde(default)]
    pub never_shows: Vec<String>,
    /// The id of a doubt or a misconception that it breaks.
    pub belief: Option<String>,
}

/// A goal that the page can mark.
#[derive(Debug, Clone, Deserialize)]
pub struct Challenge {
    /// Stable name.
    pub id: Spanned<String>,
    /// The lab; the topic's first one where absent.
    pub lab: Option<String>,
    /// Shown name.
    pub title: String,
    /// The goal, in a sentence.
    pub goal: String,
    /// Where it starts: the lab's link query.
    pub start: String,
    /// The lab's own conditions, by name: `availability_min = "99.99"`.
    #[serde(flatten)]
    pub conditions: std::collections::BTreeMap<String, toml::Value>,
}
