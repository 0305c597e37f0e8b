//! The content types that the app reads, with Markdown parsed and references checked.
//!
//! They are serialised with postcard into text bundles, which pages fetch on demand.

use serde::{Deserialize, Serialize};

/// An inline Markdown node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// `*emphasis*`
    Emphasis(Vec<Inline>),
    /// `**strong**`
    Strong(Vec<Inline>),
    /// `` `code` ``
    Code(String),
    /// `[text](target)`
    Link(Target, Vec<Inline>),
}

/// A link's target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Target {
    /// A glossary term, by id.
    Term(String),
    /// A topic's page, by id.
    Topic(String),
    /// A lab, by id, with a query string.
    Lab(String, String),
    /// A topic's cards, by the topic's id.
    Cards(String),
    /// A myth, by id.
    Myth(String),
    /// An external URL.
    Web(String),
}

/// A block-level Markdown node in a lesson.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    /// `## Text {#id covers=a,b}`
    Heading {
        /// 2 or 3.
        level: u8,
        /// The heading's anchor.
        id: String,
        /// The syllabus entries that the section covers. Only available at build time.
        #[serde(skip)]
        covers: Vec<String>,
        /// The heading's text.
        text: Vec<Inline>,
        /// The one-based source line. Only available at build time.
        #[serde(skip)]
        line: usize,
    },
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list.
    List {
        /// Whether it is numbered.
        is_ordered: bool,
        /// The inline text of each item.
        items: Vec<Vec<Inline>>,
    },
    /// A table.
    Table {
        /// The header cells.
        head: Vec<Vec<Inline>>,
        /// The rows' cells.
        rows: Vec<Vec<Vec<Inline>>>,
    },
    /// A block quote.
    Quote(Vec<Inline>),
    /// A code block.
    Code(String),
    /// An embedded lab run: `![caption](lab:quorum?…)`.
    Figure(Figure),
    /// A margin note: `> [!NOTE]`.
    Note(Vec<Inline>),
    /// A spoken model answer for an interview: `> [!TIP]`.
    ModelAnswer(Vec<Inline>),
}

/// A lab run embedded in a lesson, with optional playback and one control.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The lab's id.
    pub lab: String,
    /// The lab's query string, not percent-encoded. Its `at` is the initial frame and the end of playback.
    pub query: String,
    /// The time at which playback starts, in milliseconds. `None` for a static figure.
    pub from_ms: Option<u32>,
    /// The setting that the student can change.
    pub control: Option<FigureControl>,
    /// The caption.
    pub caption: Vec<Inline>,
    /// Report lines that prove the caption. Only available at build time.
    #[serde(skip)]
    pub shows: Vec<String>,
    /// Report lines for other values of the control, as value and line. Only available at build time.
    #[serde(skip)]
    pub shows_with: Vec<(String, String)>,
}

/// A figure's control: a lab setting with a few values to choose from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FigureControl {
    /// The setting's query key.
    pub key: String,
    /// The control's label, or empty to use the lab's own.
    pub label: String,
    /// The options, as URL value and label.
    pub values: Vec<(String, String)>,
}

impl Block {
    /// Returns the block's inline texts in reading order.
    pub fn texts(&self) -> Vec<&[Inline]> {
        match self {
            Block::Heading { text, .. }
            | Block::Paragraph(text)
            | Block::Quote(text)
            | Block::Note(text)
            | Block::ModelAnswer(text) => vec![text],
            Block::List { items, .. } => items.iter().map(Vec::as_slice).collect(),
            Block::Table { head, rows } => head.iter().chain(rows.iter().flatten()).map(Vec::as_slice).collect(),
            Block::Code(_) => Vec::new(),
            Block::Figure(figure) => vec![&figure.caption],
        }
    }
}

/// All course text, before it is split into bundles.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Catalog {
    /// The published topics, in teaching order.
    pub topics: Vec<TopicText>,
    /// The glossary, sorted by title.
    pub terms: Vec<Term>,
    /// The named misconceptions.
    pub misconceptions: Vec<Misconception>,
    /// Statements in the source notes that are not true as written.
    pub myths: Vec<Myth>,
    /// Search keywords, by lab or card id.
    pub keywords: Vec<ListEntry>,
    /// The questions of the course notes, by the id of the card that asks each.
    pub questions: Vec<ListEntry>,
    /// The lesson sections and listed challenges, for search.
    pub passages: Vec<Passage>,
    /// The most common interview questions, each with its card's id.
    pub interview: Vec<(String, InterviewQuestion)>,
}

/// The contents of one text bundle: the text for one kind of page. See the `bundles` module.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Texts {
    /// A topic's lesson.
    pub concept: Vec<Block>,
    /// A topic's myths, or all of them.
    pub myths: Vec<Myth>,
    /// The cards, in order.
    pub cards: Vec<Card>,
    /// The misconceptions that the cards refer to.
    pub misconceptions: Vec<Misconception>,
    /// The terms that the text links to. The glossary bundle has all terms.
    pub terms: Vec<Term>,
    /// Card prompts, for lists.
    pub prompts: Vec<ListEntry>,
    /// Misconception names, for lists.
    pub misconception_names: Vec<ListEntry>,
    /// Search keywords, by lab or card id.
    pub keywords: Vec<ListEntry>,
    /// The questions of the course notes, by the id of the card that asks each.
    pub questions: Vec<ListEntry>,
    /// The lesson sections and listed challenges, for search.
    pub passages: Vec<Passage>,
    /// The interview question for each of `cards`.
    pub interview_questions: Vec<InterviewQuestion>,
}

/// An interview question, shown with a prediction card.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InterviewQuestion {
    /// The interviewer's question.
    pub question: String,
    /// A spoken model answer, with the key terms emphasised.
    pub model_answer: Vec<Inline>,
}

/// A list entry: an id with plain text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListEntry {
    /// The id of the card, lab or misconception.
    pub id: String,
    /// The plain text.
    pub text: String,
}

/// A lesson section or a challenge, reduced to the terms by which it is found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passage {
    /// Where it is.
    pub place: Place,
    /// Its heading or title.
    pub title: String,
    /// The terms in its id, which names its subject even if the title does not.
    pub subjects: Vec<String>,
    /// The terms in its text, once for each use.
    pub mentions: Vec<String>,
}

/// The location of a [`Passage`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Place {
    /// A section of a lesson.
    Section {
        /// The topic's id.
        topic: String,
        /// The heading's anchor.
        anchor: String,
    },
    /// A challenge in a lab.
    Challenge {
        /// The lab's id.
        lab: String,
        /// The challenge's id.
        id: String,
    },
}

/// A topic's lesson and cards.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicText {
    /// The topic's id.
    pub id: String,
    /// The lesson.
    pub concept: Vec<Block>,
    /// The cards, in file order.
    pub cards: Vec<Card>,
}

/// A glossary entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Term {
    /// Stable id.
    pub id: String,
    /// The display name.
    pub title: String,
    /// The definition.
    pub definition: Vec<Inline>,
    /// Synonyms and other spellings, for search.
    pub synonyms: Vec<String>,
    /// Other search keywords.
    pub keywords: Vec<String>,
    /// The topics it belongs to.
    pub topics: Vec<String>,
    /// The source of the definition.
    pub source: Option<String>,
}

/// A named misconception.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Misconception {
    /// Stable id.
    pub id: String,
    /// The misconception, as a sentence.
    pub name: String,
    /// The explanation of why it is wrong.
    pub explanation: Vec<Inline>,
}

/// Returns a misconception in quotation marks with a trailing space, or an empty string for empty input.
pub fn quoted(misconception: &str) -> String {
    if misconception.is_empty() { String::new() } else { format!("“{misconception}” ") }
}

/// A myth from the source notes, with its correction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Myth {
    /// Stable id.
    pub id: String,
    /// The topic on whose page it is shown.
    pub topic: String,
    /// The label of the source note.
    pub source: String,
    /// The note's statement, paraphrased.
    pub claim: String,
    /// The correction.
    pub correction: Vec<Inline>,
    /// Whether it is a slip in the notes rather than a common belief.
    pub is_erratum: bool,
    /// The run that proves the correction.
    pub evidence: Option<Evidence>,
}

/// A flashcard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    /// Stable id. Saved answers refer to it.
    pub id: String,
    /// The syllabus entries that it covers.
    pub syllabus: Vec<String>,
    /// The kind of question.
    pub kind: CardKind,
    /// The question. In a numeric card it has `{placeholders}` for the drawn values.
    pub prompt: Vec<Inline>,
    /// The correct choice, the ordered steps or the run's outcome. In a numeric card it has `{placeholders}`.
    pub answer: Vec<Inline>,
    /// An explanation shown with the answer, possibly empty. In a numeric card it has `{placeholders}`.
    pub why: Vec<Inline>,
    /// The wrong choices of a multiple-choice or prediction card.
    pub distractors: Vec<Distractor>,
    /// The index of the correct choice, if the choices keep their order. Only a user's card can have one.
    #[serde(skip)]
    pub answer_index: Option<usize>,
    /// The run that proves the answer, or the run to predict. In a numeric card it has `{placeholders}`.
    pub evidence: Option<Evidence>,
    /// The id of the glossary term that the card teaches, or empty.
    pub term: String,
    /// What is drawn beside the question.
    pub picture: Picture,
    /// The edition of the cards that added it, from 1.
    pub edition: u8,
    /// How soon the exams of closed editions ask it, whatever its tier is today.
    pub released_rank: ExamRank,
    /// The lesson section that teaches it. Only a card in a text bundle has one.
    pub section: Option<LessonSection>,
}

/// How soon an exam asks a question.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ExamRank {
    /// An essential card that follows one of the topic's stories.
    Central,
    /// Any other essential card.
    #[default]
    Essential,
    /// Extra practice.
    Extra,
    /// A card that is filed under one topic, but taught in another.
    Elsewhere,
    /// A card that only the first two editions ask.
    Trivia,
}

/// A section of a topic's lesson.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonSection {
    /// The topic's id.
    pub topic: String,
    /// The heading's anchor.
    pub anchor: String,
}

/// What a card draws. By default, its run is drawn only after the answer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Picture {
    /// The time at which the run is drawn until the card is answered, in milliseconds. In a cluster, a scripted step
    /// must begin then. In the availability lab, 0 draws the diagram without its result.
    pub pause_ms: Option<u32>,
    /// The time at which playback stops, in milliseconds. Defaults to the end of the run. Labs with a time axis but no
    /// cluster, such as `storm`, play only if it is given.
    pub until_ms: Option<u32>,
    /// For a lab without a timeline: the query to draw until the card is answered, or empty. It must be the question's
    /// run without its results, because any other run would contradict the question.
    pub before: String,
    /// Whether the run is only linked to, because its picture shows something other than the question.
    pub hidden: bool,
    /// For a card without a run: the operations that its question describes.
    pub timeline: Vec<TimedOperation>,
}

impl Picture {
    /// Returns whether the run is drawn before the card is answered.
    pub fn is_shown_first(&self) -> bool {
        self.pause_ms.is_some() || !self.before.is_empty()
    }
}

/// An operation in a card's timeline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TimedOperation {
    /// Who does what, such as `Ben reads 2`.
    pub label: String,
    /// When it is invoked.
    pub from_ms: u32,
    /// When it returns.
    pub to_ms: u32,
    /// What is wrong with it, or empty. Shown only after the answer.
    #[serde(default)]
    pub violation: String,
}

/// The kind of question that a card asks.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CardKind {
    /// Free recall, which the student assesses.
    #[default]
    Recall,
    /// Multiple choice between the answer and the distractors.
    Choice,
    /// A calculation, with inputs drawn afresh each time.
    Numeric(Numeric),
    /// Steps to sort, stored in the correct order.
    Order(Vec<Vec<Inline>>),
    /// Multiple choice about the outcome of a run.
    Predict(Predict),
}

/// A numeric question with randomly drawn inputs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Numeric {
    /// The name of the formula that computes the answer. See the `formulas` module.
    pub model: String,
    /// The random variables.
    pub draw: Vec<Draw>,
    /// The unit of the answer.
    pub unit: Unit,
    /// The accepted error.
    pub tolerance: Tolerance,
}

/// A variable that is drawn uniformly from a list of values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draw {
    /// The placeholder's name, as in `{name}`.
    pub name: String,
    /// The values as written in the text. Never empty.
    pub values: Vec<String>,
}

/// The unit of a numeric answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unit {
    /// `43 min 12 s`
    Duration,
    /// `99.9 %`
    Percent,
    /// `7`
    Count,
    /// `1/3`, `0.25`
    Share,
    /// `12 ms`
    Ms,
}

impl Card {
    /// Returns the prompt as plain text, for lists. Placeholders become ellipses, as in “Up … % of the time”.
    pub fn title(&self) -> String {
        let text = plain(&self.prompt);
        if !matches!(self.kind, CardKind::Numeric(_)) {
            return text;
        }
        let mut parts = text.split('{');
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |title, part| title + "…" + part.split_once('}').map_or(part, |(_, rest)| rest))
    }
}

impl Unit {
    /// All units, with their names in content files.
    pub const ALL: [(&'static str, Unit); 5] = [
        ("duration", Unit::Duration),
        ("percent", Unit::Percent),
        ("count", Unit::Count),
        ("share", Unit::Share),
        ("ms", Unit::Ms),
    ];
}

/// The accepted error of a numeric answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tolerance {
    /// Parts per million of the answer. For a fraction, of the smaller of the value and its complement.
    Relative(u32),
    /// Microseconds for a duration, or millionths for a count.
    Absolute(u64),
}

/// A run to predict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predict {
    /// The lab's id.
    pub lab: String,
    /// The lab's query string, not percent-encoded.
    pub scenario: String,
    /// The report substring that confirms each choice: first the answer's, then each distractor's.
    pub shows: Vec<String>,
}

/// A wrong choice and its feedback.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Distractor {
    /// The choice.
    pub text: Vec<Inline>,
    /// The id of the misconception behind the choice, or empty.
    pub misconception: String,
    /// The explanation of why the choice is wrong, or empty to use the misconception's.
    pub because: Vec<Inline>,
    /// A run that refutes the choice.
    pub refuted: Option<Evidence>,
}

impl Distractor {
    /// Returns the id of the misconception behind the choice, if any.
    pub fn misconception_id(&self) -> Option<&str> {
        Some(self.misconception.as_str()).filter(|id| !id.is_empty())
    }
}

/// A lab run with assertions about its report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    /// The lab's id.
    pub lab: String,
    /// The lab's query string, not percent-encoded: `d=a 99.9% | b 99.9%&seed=7`.
    pub scenario: String,
    /// Substrings that must be in the report.
    #[serde(default)]
    pub shows: Vec<String>,
    /// Substrings that must not be in the report.
    #[serde(default)]
    pub never_shows: Vec<String>,
}

impl Catalog {
    /// Returns every card with its topic's id.
    pub fn cards(&self) -> impl Iterator<Item = (&str, &Card)> {
        self.topics.iter().flat_map(|topic| topic.cards.iter().map(|card| (topic.id.as_str(), card)))
    }
}

impl Texts {
    /// Serialises the bundle with postcard.
    pub fn encode(&self) -> Vec<u8> {
        postcard::to_allocvec(self).expect("strings and lists always serialise")
    }

    /// Deserialises a bundle. Returns `None` if it is truncated or from another version.
    pub fn decode(bytes: &[u8]) -> Option<Texts> {
        postcard::from_bytes(bytes).ok()
    }
}

/// Strips the formatting from inline text, for search and titles.
pub fn plain(text: &[Inline]) -> String {
    text.iter()
        .map(|part| match part {
            Inline::Text(text) | Inline::Code(text) => text.clone(),
            Inline::Emphasis(parts) | Inline::Strong(parts) | Inline::Link(_, parts) => plain(parts),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_replace_placeholders_with_ellipses() {
        let title = |kind: CardKind, text: &str| {
            let prompt = vec![Inline::Text(text.to_owned())];
            let (answer, why, distractors) = (Vec::new(), Vec::new(), Vec::new());
            let (id, syllabus) = (String::new(), Vec::new());
            let (term, picture) = (String::new(), Picture::default());
            Card {
                id,
                syllabus,
                kind,
                prompt,
                answer,
                why,
                distractors,
                answer_index: None,
                evidence: None,
                term,
                picture,
                edition: 1,
                released_rank: ExamRank::default(),
                section: None,
            }
            .title()
        };
        let (unit, tolerance) = (Unit::Count, Tolerance::Absolute(0));
        let numeric = || CardKind::Numeric(Numeric { model: String::new(), draw: Vec::new(), unit, tolerance });
        assert_eq!(title(numeric(), "Up {availability} % of {n} days?"), "Up … % of … days?");
        assert_eq!(title(numeric(), "Plain"), "Plain");
        assert_eq!(title(CardKind::Recall, "What does {} mean?"), "What does {} mean?");
    }

    #[test]
    fn a_corrupt_bundle_fails_to_decode() {
        assert_eq!(Texts::decode(&Texts::default().encode()), Some(Texts::default()));
        assert_eq!(Texts::decode(&[9, 9, 9]), None);
    }
}
