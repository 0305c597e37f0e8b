//! The source form of a user's card, built and validated from the named fields that the importers produce.

use faultline_model::units::prng::short_hash;
use faultline_platform::content;
use faultline_platform::query::{QUERY_MAX, truncate};

use super::answer_position::{self, ANSWER_POSITION};
use super::numeric_card::{normalise_unit, numeric};
use super::{ID_MAX, ImportError, Position, TEXT_MAX, slug};

/// A card as its author wrote it. Its texts are unparsed inline Markdown.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct CardDraft {
    /// Lower-case letters, digits and single hyphens. Unique within the deck.
    pub id: String,
    pub prompt: String,
    /// Empty for an ordering card, whose steps are the answer.
    pub answer: String,
    /// Explanation shown with the answer. May be empty.
    pub why: String,
    pub kind: DraftKind,
    /// The index of the answer among the choices, if the author has fixed their order.
    pub answer_index: Option<usize>,
    /// Id and unencoded query of a lab that demonstrates the answer.
    pub lab: Option<(String, String)>,
}

/// The type of a card, with the data specific to it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum DraftKind {
    /// Free recall, graded by the student.
    Recall,
    /// Multiple choice, with these distractors.
    Choice(Vec<DraftDistractor>),
    /// Numeric. `answer` holds the value with its unit.
    Number { unit: String, tolerance: String },
    /// Ordering, with the steps in their correct order.
    Order(Vec<String>),
}

/// A wrong option of a multiple-choice card.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DraftDistractor {
    pub text: String,
    /// The misconception behind it, as a sentence. May be empty.
    pub misconception: String,
    /// Explanation of why it is wrong. May be empty.
    pub because: String,
}

/// One named value of a card, with its position in the source file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Field {
    /// One of [`FIELD_NAMES`], such as `wrong #`.
    pub name: &'static str,
    /// 1-based index of a repeated field, or [`UNNUMBERED`].
    pub n: usize,
    pub text: String,
    pub position: Position,
}

/// The [`Field::n`] of a field that does not repeat.
pub const UNNUMBERED: usize = 0;

/// The card fields, as CSV column names. Those ending in `#` are numbered and can repeat.
pub const FIELD_NAMES: [&str; 15] = [
    "id",
    "question",
    "answer",
    "why",
    "wrong #",
    "why wrong #",
    "belief #",
    "step #",
    "unit",
    "tolerance",
    "lab",
    "scenario",
    ANSWER_POSITION,
    // Written by our own export and ignored on import.
    "topic",
    "kind",
];

/// Maximum number of wrong choices on a card.
pub const N_DISTRACTORS_MAX: usize = 8;
/// The number of steps that an ordering card can have.
pub const N_STEPS: std::ops::RangeInclusive<usize> = 3..=7;

/// Parses a column name into a field name and index: `wrong 2` becomes (`wrong #`, 2).
pub fn parse_field_name(name: &str) -> Option<(&'static str, usize)> {
    let name = name.trim();
    let same = |known: &&&str, name: &str| known.eq_ignore_ascii_case(name);
    if let Some(known) = FIELD_NAMES.iter().find(|known| same(known, name)) {
        return (!known.ends_with('#')).then_some((*known, 0));
    }
    let (start, number) = name.rsplit_once(' ')?;
    let n = number.parse().ok().filter(|n| (1..=N_DISTRACTORS_MAX).contains(n))?;
    let known = FIELD_NAMES
        .iter()
        .find(|known| known.strip_suffix(" #").is_some_and(|known| known.eq_ignore_ascii_case(start)));
    Some((known?, n))
}

impl CardDraft {
    /// Builds a card from its fields. `position` is where the card starts in the file.
    ///
    /// # Errors
    /// Returns the first validation error.
    pub fn from_fields(fields: &[Field], position: Position) -> Result<CardDraft, ImportError> {
        let mut fields = normalise_fields(fields)?;
        normalise_unit(&mut fields);
        let card = CardFields { fields: &fields, position };
        let prompt = card.text("question").ok_or_else(|| card.error("this card has no question; add one"))?;
        let id = match card.field("id") {
            None => generated_id(prompt),
            Some(field) => slug(&field.text, ID_MAX),
        };
        let kind = card.kind()?;
        let answer = card.text("answer").unwrap_or_default().to_owned();
        if answer.is_empty() && !matches!(kind, DraftKind::Order(_)) {
            return Err(card.error("this question has no answer; add one"));
        }
        let why = card.text("why").unwrap_or_default().to_owned();
        let answer_index = answer_position::parse(card.field(ANSWER_POSITION), &kind)?;
        Ok(CardDraft { id, prompt: prompt.to_owned(), answer, why, kind, answer_index, lab: card.lab()? })
    }

    /// Returns the wrong choices. Only a multiple-choice card has any.
    pub fn distractors(&self) -> &[DraftDistractor] {
        match &self.kind {
            DraftKind::Choice(distractors) => distractors,
            _ => &[],
        }
    }

    /// Returns the answer, or the steps of an ordering card.
    pub fn full_answer(&self) -> String {
        match &self.kind {
            DraftKind::Order(steps) => steps.join("; "),
            _ => self.answer.clone(),
        }
    }

    /// Returns whether the id is one that an import derives from the card's text, rather than the author's own.
    pub(super) fn has_generated_id(&self) -> bool {
        let from_question = generated_id(&self.prompt);
        if self.id == from_question {
            return true;
        }

        // A second card with that question gets the hash of all its text, including the id that was taken.
        let as_imported = CardDraft { id: from_question, ..self.clone() };
        self.id == generated_id(&as_imported.all_text())
    }

    /// Concatenates the text of all fields but the answer's position.
    pub fn all_text(&self) -> String {
        self.fields().into_iter().filter(|field| field.name != ANSWER_POSITION).map(|field| field.text).collect()
    }

    /// Converts the card back to fields, without their lines in a file. The inverse of [`CardDraft::from_fields`].
    pub fn fields(&self) -> Vec<Field> {
        let mut fields = Vec::new();
        let mut add = |name: &'static str, n: usize, text: &str| push_unless_empty(&mut fields, name, n, text);

        add("id", UNNUMBERED, &self.id);
        add("question", UNNUMBERED, &self.prompt);
        add("answer", UNNUMBERED, &self.answer);
        add("why", UNNUMBERED, &self.why);

        match &self.kind {
            DraftKind::Recall => {}
            DraftKind::Choice(distractors) => {
                for (n, wrong) in (1..).zip(distractors) {
                    add("wrong #", n, &wrong.text);
                    add("why wrong #", n, &wrong.because);
                    add("belief #", n, &wrong.misconception);
                }
            }
            DraftKind::Number { unit, tolerance } => {
                add("unit", UNNUMBERED, unit);
                add("tolerance", UNNUMBERED, tolerance);
            }
            DraftKind::Order(steps) => {
                for (n, step) in (1..).zip(steps) {
                    add("step #", n, step);
                }
            }
        }

        if let Some(index) = self.answer_index {
            add(ANSWER_POSITION, UNNUMBERED, &(index + 1).to_string());
        }
        if let Some((lab, scenario)) = &self.lab {
            add("lab", UNNUMBERED, lab);
            add("scenario", UNNUMBERED, scenario);
        }
        fields
    }
}

/// Generates an id from the question's hash, ignoring differences in white space.
pub fn generated_id(prompt: &str) -> String {
    format!("q-{}", short_hash(&one_line(prompt)))
}

/// Collapses ASCII white space, including line breaks, to single spaces. Non-breaking spaces are kept.
pub fn one_line(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}

/// Collapses white space within each line, and trims the text.
fn normalise_lines(text: &str) -> String {
    text.trim().lines().map(one_line).collect::<Vec<_>>().join("\n")
}

/// Normalises white space, enforces the length limit and drops empty fields.
fn normalise_fields(fields: &[Field]) -> Result<Vec<Field>, ImportError> {
    let mut normalised = Vec::new();
    for field in fields {
        let text = normalise_lines(&field.text);
        let n = text.chars().count();
        if n > TEXT_MAX {
            let message = format!("this text has {n} characters; shorten it to {TEXT_MAX}");
            return Err(ImportError { position: field.position, message });
        }
        if !text.is_empty() {
            normalised.push(Field { text, ..*field });
        }
    }
    Ok(normalised)
}

fn push_unless_empty(fields: &mut Vec<Field>, name: &'static str, n: usize, text: &str) {
    if !text.is_empty() {
        fields.push(Field { name, n, text: text.to_owned(), position: Position::default() });
    }
}

/// Lookup and validation over one card's fields.
struct CardFields<'a> {
    fields: &'a [Field],
    position: Position,
}

impl<'a> CardFields<'a> {
    fn field(&self, name: &str) -> Option<&'a Field> {
        self.fields.iter().find(|field| field.name == name)
    }

    fn text(&self, name: &str) -> Option<&'a str> {
        self.field(name).map(|field| field.text.as_str())
    }

    fn numbered(&self, name: &str, n: usize) -> Option<&'a Field> {
        self.fields.iter().find(|field| field.name == name && field.n == n)
    }

    fn error(&self, message: impl Into<String>) -> ImportError {
        ImportError { position: self.position, message: message.into() }
    }

    fn kind(&self) -> Result<DraftKind, ImportError> {
        let distractors = self.distractors()?;
        let steps: Vec<&Field> = (1..=N_DISTRACTORS_MAX).filter_map(|n| self.numbered("step #", n)).collect();
        let unit = self.field("unit").or(self.field("tolerance"));
        match (distractors.is_empty(), steps.first(), unit) {
            (true, None, None) => Ok(DraftKind::Recall),
            (false, None, None) => Ok(DraftKind::Choice(distractors)),
            (true, None, Some(field)) => self.number(field.position),
            (true, Some(_), None) => order(&steps),
            _ => Err(self.error(
                "it has more than one of wrong answers, steps and a unit; a card is a choice, an order or a number",
            )),
        }
    }

    /// Collects the wrong choices. Fails if one repeats another answer, or if an explanation has no choice.
    fn distractors(&self) -> Result<Vec<DraftDistractor>, ImportError> {
        let text_of = |field: Option<&Field>| field.map_or_else(String::new, |field| field.text.clone());

        let mut distractors: Vec<DraftDistractor> = Vec::new();
        for n in 1..=N_DISTRACTORS_MAX {
            let explanation = self.numbered("why wrong #", n);
            let misconception = self.numbered("belief #", n);
            let Some(wrong) = self.numbered("wrong #", n) else {
                if let Some(orphan) = explanation.or(misconception) {
                    let message =
                        "this says why an answer is wrong that is not there; write the answer, too".to_owned();
                    return Err(ImportError { position: orphan.position, message });
                }
                continue;
            };

            let is_repeated = distractors.iter().any(|known| known.text == wrong.text);
            if is_repeated || self.text("answer") == Some(&wrong.text) {
                let message = "this wrong answer is the same as another answer; change it".to_owned();
                return Err(ImportError { position: wrong.position, message });
            }

            distractors.push(DraftDistractor {
                text: wrong.text.clone(),
                misconception: text_of(misconception),
                because: text_of(explanation),
            });
        }
        Ok(distractors)
    }

    fn number(&self, position: Position) -> Result<DraftKind, ImportError> {
        let [answer, unit, tolerance] = ["answer", "unit", "tolerance"].map(|name| self.text(name).unwrap_or_default());
        numeric(answer, unit, tolerance).map_err(|message| ImportError { position, message })?;
        Ok(DraftKind::Number { unit: unit.to_owned(), tolerance: tolerance.to_owned() })
    }

    fn lab(&self) -> Result<Option<(String, String)>, ImportError> {
        let Some(field) = self.field("lab") else {
            return match self.field("scenario") {
                None => Ok(None),
                Some(field) => Err(ImportError {
                    position: field.position,
                    message: "it does not say of which lab; add it".into(),
                }),
            };
        };
        let scenario = self.text("scenario").unwrap_or_default();
        if content::lab(&field.text).is_none() || scenario.len() > QUERY_MAX {
            let name = truncate(&field.text);
            let message =
                format!("there is no lab `{name}`; its name stands in its address, as `quorum` in labs/quorum/");
            return Err(ImportError { position: field.position, message });
        }
        Ok(Some((field.text.clone(), scenario.to_owned())))
    }
}

fn order(steps: &[&Field]) -> Result<DraftKind, ImportError> {
    let position = steps.first().map_or_else(Position::default, |step| step.position);
    if !N_STEPS.contains(&steps.len()) {
        let message = format!("an order has {} to {} steps, not {}", N_STEPS.start(), N_STEPS.end(), steps.len());
        return Err(ImportError { position, message });
    }
    for (at, step) in steps.iter().enumerate() {
        if steps[..at].iter().any(|before| before.text == step.text) {
            let message = "this step is the same as one before; change it".to_owned();
            return Err(ImportError { position: step.position, message });
        }
    }
    Ok(DraftKind::Order(steps.iter().map(|step| step.text.clone()).collect()))
}
