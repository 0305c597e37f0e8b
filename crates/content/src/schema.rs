//! The schema of the TOML content files.
//!
//! Each entry's `id` is `Spanned`, so that later checks can report a line number. Unknown keys are errors, so that a
//! misspelt `distractor` does not vanish silently.

use serde::Deserialize;
use toml::Spanned;

pub use crate::story::{AnswerKind, Count, Guess, StepOutcome, Story, StoryStep};
use crate::types::{Evidence, Picture};

macro_rules! entries {
    ($($(#[$doc:meta])* $file:ident . $key:ident : $entry:ident),* $(,)?) => {$(
        $(#[$doc])*
        #[derive(Debug, Default, Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $file {
            /// The entries, in file order.
            #[serde(default)]
            pub $key: Vec<$entry>,
        }
    )*};
}

entries! {
    /// `labs.toml`
    Labs.lab: Lab,
    /// `pillars.toml`
    Pillars.pillar: Pillar,
    /// `glossary.toml`
    Glossary.term: Term,
    /// `misconceptions.toml`
    Misconceptions.misconception: Misconception,
    /// `doubts.toml`
    Myths.doubt: Myth,
    /// `syllabus.toml`
    Syllabus.entry: SyllabusEntry,
    /// `finds.toml`
    Keywords.entry: SearchKeywords,
    /// `tonight.toml`
    InterviewQuestions.question: InterviewQuestion,
    /// `worksheets.toml`
    PaperTasks.task: PaperTask,
    /// `<topic>/cards.toml`
    Cards.cards: Card,
}

/// `topics.toml`
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topics {
    /// The parts of the course, in order.
    #[serde(default)]
    pub part: Vec<Part>,
    /// The topics, in file order.
    #[serde(default)]
    pub topic: Vec<Topic>,
}

/// A group of topics in the course.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// The heading.
    pub title: Spanned<String>,
    /// A short line below the heading.
    pub tagline: String,
    /// The ids of its topics, in course order.
    pub topics: Vec<String>,
}

/// What differs when a story's question or goal is on a worksheet. The file's header explains the keys.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PaperTask {
    /// The lab's id.
    pub lab: Spanned<String>,
    /// The step's number, from 1.
    pub step: usize,
    /// The wording, or empty for that of the screen.
    #[serde(default)]
    pub text: String,
    /// The steps whose answers it tells.
    #[serde(default)]
    pub gives_away: Vec<usize>,
    /// Whether it starts unticked.
    #[serde(default)]
    pub is_left_out: bool,
}

/// A lab.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lab {
    /// The lab's id in URLs, which is also its source folder's name.
    pub id: Spanned<String>,
    /// The id of its topic.
    pub topic: String,
    /// The display name.
    pub title: String,
    /// The question that the lab answers.
    pub question: String,
    /// Its description in the manual's list of labs, as Markdown.
    #[serde(default)]
    pub teaches: String,
    /// Search keywords, besides the words of its title and question.
    #[serde(default)]
    pub finds: Vec<String>,
    /// The key terms that its story must name, as they appear in the text.
    #[serde(default)]
    pub terms: Vec<String>,
    /// The ids of the five cards that its story offers at the end. They are in the lab's topic, and need only the story.
    #[serde(default)]
    pub cards: Vec<String>,
    /// The query of the run that the gallery draws. Empty for the default run.
    #[serde(default)]
    pub thumbnail: String,
    /// Whether the service worker precaches the lab on a first visit.
    #[serde(default)]
    pub is_kept_at_once: bool,
    /// Teaching notes.
    pub guide: Guide,
}

/// Teaching notes for a lab. Its `Debug` output is the generated Rust source, so the names must match the app's type.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guide {
    /// The time to allow for the story with a vote and a discussion.
    pub minutes: u8,
    /// The learning objective.
    pub aim: String,
    /// A common misconception that the lab corrects.
    pub belief: String,
    /// A question to ask the class.
    pub ask: String,
}

/// `<topic>/presets.toml`
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Presets {
    /// The presets, in display order.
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
    /// The stories, one per lab.
    #[serde(default)]
    pub stories: Vec<Story>,
}

/// A course topic.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    /// The name of its folder and of its page.
    pub id: Spanned<String>,
    /// The display name.
    pub title: String,
    /// A name that fits a button or a tile. Defaults to the title.
    pub short: Option<String>,
    /// The question that the topic answers.
    pub question: String,
    /// One or two sentences for the course map.
    pub summary: String,
    /// Whether the topic is published.
    pub state: TopicState,
    /// The ids of the topic's labs, filled in from `labs.toml`.
    #[serde(skip)]
    pub labs: Vec<String>,
    /// Ids of the pillars that it teaches.
    #[serde(default)]
    pub pillars: Vec<String>,
}

/// A topic's publication state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TopicState {
    /// Published, with a folder that has a lesson and cards.
    Open,
    /// Listed in the course map only.
    Planned,
}

/// One of the ten pillars of a reliable distributed system.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pillar {
    /// Stable id.
    pub id: Spanned<String>,
    /// The display name.
    pub title: String,
    /// One sentence.
    pub line: String,
}

/// A glossary entry.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// Stable id. Text links to it as `term:id`.
    pub id: Spanned<String>,
    /// The display name.
    pub title: String,
    /// Inline Markdown.
    pub definition: String,
    /// Synonyms and other spellings, for search.
    #[serde(default)]
    pub also: Vec<String>,
    /// Search keywords that are not synonyms, such as the term's opposite.
    #[serde(default)]
    pub finds: Vec<String>,
    /// Ids of the topics it belongs to.
    #[serde(default)]
    pub topics: Vec<String>,
    /// The source of the definition.
    pub source: Option<String>,
}

/// Search keywords for a card.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchKeywords {
    /// The card's id.
    pub id: Spanned<String>,
    /// Words and phrases that are not already in its question.
    pub finds: Vec<String>,
}

/// A common interview question.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InterviewQuestion {
    /// The id of the card that asks it.
    pub card: Spanned<String>,
    /// The interviewer's question.
    pub asks: String,
    /// Inline Markdown: a spoken model answer of about two sentences, with the key terms emphasised.
    pub say: String,
}

/// A misconception, named so that several cards can share it.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Misconception {
    /// Stable id.
    pub id: Spanned<String>,
    /// The misconception, as a sentence.
    pub name: String,
    /// Inline Markdown: why it is wrong.
    pub explanation: String,
}

/// A myth: a statement in the source notes that is not true as written.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Myth {
    /// Stable id. Text links to it as `doubt:id`.
    pub id: Spanned<String>,
    /// The topic on whose page it is shown.
    pub topic: String,
    /// The label of the source note.
    pub source: String,
    /// The note's statement, paraphrased.
    pub says: String,
    /// Inline Markdown: the correction.
    pub holds: String,
    /// Whether it is a slip in the notes rather than a common belief. It is then shown as a footnote.
    #[serde(default)]
    pub erratum: bool,
    /// The run that proves the correction.
    pub evidence: Option<Evidence>,
}

/// One question or concept of the source notes.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SyllabusEntry {
    /// Stable id.
    pub id: Spanned<String>,
    /// The label of the source note.
    pub source: String,
    /// The question or concept.
    pub prompt: String,
    /// Whether the note itself answers it.
    #[serde(default = "default_true")]
    pub answered: bool,
    /// For a question of the notes: the id of the recall card that asks it directly, with an answer of at least three
    /// sentences.
    pub card: Option<String>,
}

fn default_true() -> bool {
    true
}

/// A flashcard.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Stable id, unique across topics. Saved answers refer to it.
    pub id: Spanned<String>,
    /// The syllabus entries that it covers.
    pub syllabus: Vec<String>,
    /// Inline Markdown.
    pub prompt: String,
    /// Inline Markdown. Absent for ordering and prediction cards.
    pub answer: Option<String>,
    /// Inline Markdown, shown with the answer.
    pub why: Option<String>,
    /// Wrong choices. With at least one, the card is multiple choice.
    #[serde(default)]
    pub distractors: Vec<Distractor>,
    /// Makes this a numeric card.
    pub numeric: Option<Numeric>,
    /// Makes this an ordering card, with the steps in the correct order.
    pub order: Option<Vec<String>>,
    /// Makes this a prediction card.
    pub predict: Option<Predict>,
    /// The run that proves the answer.
    pub evidence: Option<Evidence>,
    /// The id of the glossary term that the card teaches.
    pub term: Option<String>,
    /// What is drawn beside the question.
    #[serde(default)]
    pub picture: Picture,
    /// How much the card matters for an exam.
    #[serde(default)]
    pub tier: Tier,
    /// The id of a later topic whose rounds ask the card. Exams keep it in the topic of its file, and ask it last.
    pub studied_in: Option<String>,
}

/// How much a card matters for an exam.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tier {
    /// Rounds start with it, and progress counts it.
    Essential,
    /// Further practice.
    #[default]
    Extra,
    /// No new round or exam asks it. It stays for the links and the saved answers that name it.
    Trivia,
}

/// A numeric question with randomly drawn inputs.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Numeric {
    /// The name of the formula that computes the answer. Values that it rejects, such as a quorum of 5 out of 3, are
    /// drawn again.
    pub model: String,
    /// The values for each `{placeholder}`: a list such as `["99", "99.9"]`, or an inclusive range such as `"3..9"`.
    /// Percentages have no sign, and durations have a unit: `"30 min"`. The text may use values that the formula does
    /// not.
    pub draw: std::collections::BTreeMap<String, toml::Value>,
    /// `duration`, `percent`, `count`, `share` (a fraction of one) or `ms`.
    pub unit: String,
    /// Relative (`1%`), absolute (`30 s`, `2`) or `exact`. A relative one must be at least 0.1 %, because answers are
    /// shown to four digits. For a proportion, it applies to the smaller of the proportion and its complement, so
    /// 99.9 % is not accepted for 99.99 %.
    pub tolerance: String,
}

/// A run to predict.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Predict {
    /// The lab's id.
    pub lab: String,
    /// The lab's query string.
    pub scenario: String,
    /// The possible outcomes. The first is the correct one.
    pub choices: Vec<Prediction>,
}

/// A possible outcome of a run.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    /// Inline Markdown.
    pub text: String,
    /// A substring that is in the report if and only if this outcome occurs.
    pub shows: String,
    /// The id of the misconception behind this choice.
    pub misconception: Option<String>,
    /// Inline Markdown: why the choice is wrong. Overrides the misconception's explanation.
    pub wrong_because: Option<String>,
}

/// A wrong choice.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Distractor {
    /// Inline Markdown.
    pub text: String,
    /// The id of the misconception behind this choice.
    pub misconception: Option<String>,
    /// Inline Markdown: why the choice is wrong. Overrides the misconception's explanation.
    pub wrong_because: Option<String>,
    /// A run that refutes the choice, offered to students who pick it. It may have other numbers than the question.
    pub refuted: Option<Refuted>,
}

/// A run that refutes a wrong choice.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Refuted {
    /// The lab's id. Defaults to the lab of the card's evidence.
    pub lab: Option<String>,
    /// The lab's query string.
    pub scenario: String,
    /// Substrings that must be in the report.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Substrings that must not be in the report.
    #[serde(default)]
    pub never_shows: Vec<String>,
}

impl Refuted {
    /// Converts to [`Evidence`], taking the lab from the card's evidence if none is given.
    pub fn evidence(&self, card_evidence: Option<&Evidence>) -> Evidence {
        Evidence {
            lab: self.lab.clone().or(card_evidence.map(|evidence| evidence.lab.clone())).unwrap_or_default(),
            scenario: self.scenario.clone(),
            shows: self.shows.clone(),
            never_shows: self.never_shows.clone(),
        }
    }
}

/// A lab configuration that demonstrates a point, with a prediction question to answer first.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Preset {
    /// Stable id.
    pub id: Spanned<String>,
    /// The lab's id. Defaults to the topic's first lab.
    pub lab: Option<String>,
    /// The display name.
    pub title: String,
    /// The point that it demonstrates, in one sentence.
    pub claim: String,
    /// The lab's query string.
    pub scenario: String,
    /// The time at which the run waits for the answer, in milliseconds.
    #[serde(default)]
    pub ask_ms: u64,
    /// The time of the decisive event, at which the run then stops. Defaults to the end of the run, which in a live run
    /// is its `live`.
    pub stop_ms: Option<u64>,
    /// What the student needs to know. It precedes the question, which is then set in bold.
    #[serde(default)]
    pub premise: String,
    /// The prediction question.
    pub question: String,
    /// The answers to choose from.
    pub choices: Vec<String>,
    /// The index of the correct choice.
    pub correct: usize,
    /// Substrings that must be in the report.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Substrings that must not be in the report.
    #[serde(default)]
    pub never_shows: Vec<String>,
    /// The id of the myth or misconception that it refutes.
    pub belief: Option<String>,
    /// For each choice, the mistake behind it, in place of `belief`: "thinking that …. In fact, …". Empty if correct.
    #[serde(default)]
    pub mistakes: Vec<String>,
    /// Options for the lab's picture, separated by spaces.
    #[serde(default)]
    pub view: String,
    /// Whether it opens without the picture, because that does not show its answer. It then cannot be listed.
    #[serde(default)]
    pub text_only: bool,
    /// Text that gives the answer in the picture's last frame. A listed preset needs some.
    #[serde(default)]
    pub picture_shows: Vec<String>,
    /// What proves the answer in the report of any seed, if `shows` is too exact for that. `{1.5..2}` matches a number
    /// in that range, which must rule out the other choices.
    #[serde(default)]
    pub every_seed_shows: Vec<String>,
    /// Whether the question describes what chance has brought about in this run, so that it fits no other seed.
    #[serde(default)]
    pub this_seed_only: bool,
}

/// A goal that the lab page checks automatically.
#[derive(Debug, Clone, Deserialize)]
pub struct Challenge {
    /// Stable id.
    pub id: Spanned<String>,
    /// The lab's id. Defaults to the topic's first lab.
    pub lab: Option<String>,
    /// The display name.
    pub title: String,
    /// The goal, in a sentence.
    pub goal: String,
    /// The starting configuration, as a query string.
    pub start: String,
    /// A nudge towards the solution.
    #[serde(default)]
    pub hint: String,
    /// A configuration that meets every condition, as a query string. "Show me" loads it.
    pub solution: String,
    /// What reaching the goal has shown.
    pub takeaway: String,
    /// The keys of the settings that it needs beside the picture, in addition to the lab's usual controls.
    #[serde(default)]
    pub controls: Vec<String>,
    /// The keys of the settings that cannot be changed, because they would meet the conditions and miss the point.
    #[serde(default)]
    pub lock: Vec<String>,
    /// The names of the conditions that hold at the start. The checklist shows them only while they are broken.
    #[serde(default)]
    pub keep: Vec<String>,
    /// For a goal in a live run, what must happen. It takes the place of the conditions.
    pub count: Option<Count>,
    /// Lab-specific success conditions, such as `availability_min = "99.99"`.
    #[serde(flatten)]
    pub conditions: std::collections::BTreeMap<String, toml::Value>,
}
