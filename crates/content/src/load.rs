//! Loads the content folder, collecting the errors of all files.

use std::fs;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;

use crate::card_kinds;
use crate::check;
use crate::diagnostic::{Diagnostic, Diagnostics, line_at};
use crate::editions::Editions;
use crate::markdown::{parse_blocks, parse_inline};
use crate::passages::passages;
use crate::schema::*;
use crate::types::{self, Block, CardKind, Catalog, Evidence, Inline, TopicText};

/// All content, parsed and validated.
#[derive(Debug, Default)]
pub struct Content {
    /// The topics, in teaching order. Planned topics have no cards.
    pub topics: Vec<TopicContent>,
    /// The parts of the course, in order.
    pub parts: Vec<Part>,
    /// The labs, in teaching order.
    pub labs: Vec<Lab>,
    /// The ten pillars, in the order of the notes.
    pub pillars: Vec<Pillar>,
    /// The glossary, sorted by title.
    pub terms: Vec<Term>,
    /// The named misconceptions.
    pub misconceptions: Vec<Misconception>,
    /// Statements in the source notes that are not true as written.
    pub myths: Vec<Myth>,
    /// Every question and concept in the source notes.
    pub syllabus: Vec<SyllabusEntry>,
    /// Search keywords from `finds.toml`. Labs have theirs in their rows.
    pub keywords: Vec<SearchKeywords>,
    /// The interview questions, in the order asked.
    pub interview: Vec<InterviewQuestion>,
    /// What released exam links draw from.
    pub editions: Editions,
    /// What differs between a story and its worksheet.
    pub paper_tasks: Vec<PaperTask>,
}

/// A topic and the contents of its folder.
#[derive(Debug)]
pub struct TopicContent {
    /// Its row in `topics.toml`.
    pub topic: Topic,
    /// `concept.md`.
    pub concept: Vec<Block>,
    /// `cards.toml`.
    pub cards: Vec<Card>,
    /// `presets.toml`.
    pub presets: Vec<Preset>,
    /// The challenges of `presets.toml`.
    pub challenges: Vec<Challenge>,
    /// `stories.toml`.
    pub stories: Vec<Story>,
}

impl Content {
    /// Returns the ids of the syllabus entries that no essential card covers, in syllabus order.
    pub fn uncovered(&self) -> Vec<&str> {
        let cards = self.topics.iter().flat_map(|topic| &topic.cards).filter(|card| card.tier == Tier::Essential);
        let covered: Vec<&str> = cards.flat_map(|card| &card.syllabus).map(String::as_str).collect();
        let ids = self.syllabus.iter().map(|entry| entry.id.get_ref().as_str());
        ids.filter(|id| !covered.contains(id)).collect()
    }

    /// Returns the cards of a tier that are studied with a topic, starting with those in its own file.
    pub fn studied_cards<'a>(&'a self, entry: &'a TopicContent, tier: Tier) -> impl Iterator<Item = &'a Card> {
        let own = entry.cards.iter().filter(|card| card.studied_in.is_none());
        let all = self.topics.iter().flat_map(|topic| &topic.cards);
        let postponed = all.filter(|card| card.studied_in.as_ref() == Some(entry.topic.id.get_ref()));
        own.chain(postponed).filter(move |card| card.tier == tier)
    }
}

impl Content {
    /// Converts the content to the types that the app reads.
    pub fn catalog(&self) -> Catalog {
        let published = self.topics.iter().filter(|topic| topic.topic.state == TopicState::Open);
        let topics: Vec<_> = published.map(|topic| topic.catalog(&self.editions)).collect();
        Catalog {
            passages: passages(self, &topics),
            topics,
            terms: self.terms.iter().map(convert_term).collect(),
            misconceptions: self.misconceptions.iter().map(convert_misconception).collect(),
            myths: self.myths.iter().map(convert_myth).collect(),
            keywords: self.keyword_entries(),
            questions: self.syllabus.iter().filter_map(convert_syllabus_entry).collect(),
            interview: self
                .interview
                .iter()
                .map(|question| (question.card.get_ref().clone(), convert_interview_question(question)))
                .collect(),
        }
    }

    /// Returns the search keywords of the cards and labs that have any.
    fn keyword_entries(&self) -> Vec<types::ListEntry> {
        let of_cards = self.keywords.iter().map(|entry| (&entry.id, &entry.finds));
        let of_labs = self.labs.iter().map(|lab| (&lab.id, &lab.finds));
        let all = of_cards.chain(of_labs).filter(|(_, finds)| !finds.is_empty());
        all.map(|(id, finds)| types::ListEntry { id: id.get_ref().clone(), text: finds.join(" ") }).collect()
    }
}

fn convert_syllabus_entry(entry: &SyllabusEntry) -> Option<types::ListEntry> {
    Some(types::ListEntry { id: entry.card.clone()?, text: entry.prompt.clone() })
}

fn convert_term(term: &Term) -> types::Term {
    types::Term {
        id: term.id.get_ref().clone(),
        title: term.title.clone(),
        definition: text(&term.definition),
        synonyms: term.also.clone(),
        keywords: term.finds.clone(),
        topics: term.topics.clone(),
        source: term.source.clone(),
    }
}

fn convert_interview_question(question: &InterviewQuestion) -> types::InterviewQuestion {
    types::InterviewQuestion { question: question.asks.clone(), model_answer: text(&question.say) }
}

fn convert_misconception(misconception: &Misconception) -> types::Misconception {
    types::Misconception {
        id: misconception.id.get_ref().clone(),
        name: misconception.name.clone(),
        explanation: text(&misconception.explanation),
    }
}

fn convert_myth(myth: &Myth) -> types::Myth {
    types::Myth {
        id: myth.id.get_ref().clone(),
        topic: myth.topic.clone(),
        source: myth.source.clone(),
        claim: myth.says.clone(),
        correction: text(&myth.holds),
        is_erratum: myth.erratum,
        evidence: myth.evidence.clone(),
    }
}

pub(crate) fn convert_card(card: &Card) -> types::Card {
    let mut converted = types::Card {
        id: card.id.get_ref().clone(),
        syllabus: card.syllabus.clone(),
        kind: if card.distractors.is_empty() { CardKind::Recall } else { CardKind::Choice },
        prompt: text(&card.prompt),
        answer: card.answer.as_deref().map(text).unwrap_or_default(),
        why: card.why.as_deref().map(text).unwrap_or_default(),
        distractors: card.distractors.iter().map(|distractor| convert_distractor(distractor, card)).collect(),
        answer_index: None,
        evidence: card.evidence.clone(),
        term: card.term.clone().unwrap_or_default(),
        picture: card.picture.clone(),
        edition: 1,
        released_rank: types::ExamRank::default(),
        section: None,
    };

    if let Some(numeric) = &card.numeric {
        converted.kind = CardKind::Numeric(card_kinds::numeric(numeric).0);
    }
    if let Some(steps) = &card.order {
        converted.answer = text(&steps.join("; "));
        converted.kind = CardKind::Order(steps.iter().map(|step| text(step)).collect());
    }
    if let Some(predict) = &card.predict {
        convert_prediction(predict, &mut converted);
    }
    converted
}

fn convert_distractor(distractor: &Distractor, card: &Card) -> types::Distractor {
    types::Distractor {
        text: text(&distractor.text),
        misconception: distractor.misconception.clone().unwrap_or_default(),
        because: distractor.wrong_because.as_deref().map(text).unwrap_or_default(),
        refuted: distractor.refuted.as_ref().map(|run| run.evidence(card.evidence.as_ref())),
    }
}

/// Fills in a prediction card. The first choice is the answer, and its report line is the evidence.
fn convert_prediction(predict: &Predict, card: &mut types::Card) {
    let lab = predict.lab.clone();
    let scenario = predict.scenario.clone();
    let lines: Vec<String> = predict.choices.iter().map(|choice| choice.shows.clone()).collect();
    let mut choices = predict.choices.iter();
    card.answer = choices.next().map(|choice| text(&choice.text)).unwrap_or_default();
    let distractors = choices.map(|choice| types::Distractor {
        text: text(&choice.text),
        misconception: choice.misconception.clone().unwrap_or_default(),
        because: choice.wrong_because.as_deref().map(text).unwrap_or_default(),
        refuted: None,
    });
    card.distractors = distractors.collect();
    let (shows, never_shows) = lines.split_at(lines.len().min(1));
    card.evidence = Some(Evidence {
        lab: lab.clone(),
        scenario: scenario.clone(),
        shows: shows.to_vec(),
        never_shows: never_shows.to_vec(),
    });
    card.kind = CardKind::Predict(types::Predict { lab, scenario, shows: lines });
}

/// Parses inline Markdown that has already been validated.
fn text(source: &str) -> Vec<Inline> {
    parse_inline(source).unwrap_or_default()
}

impl TopicContent {
    fn catalog(&self, editions: &Editions) -> TopicText {
        let convert = |card: &Card| types::Card {
            edition: editions.first_with(card.id.get_ref()),
            released_rank: editions.rank(card.id.get_ref()),
            ..convert_card(card)
        };
        TopicText {
            id: self.topic.id.get_ref().clone(),
            concept: self.concept.clone(),
            cards: self.cards.iter().map(convert).collect(),
        }
    }
}

/// Loads and validates the content folder.
///
/// # Errors
/// Returns all errors of all files, sorted by file and line.
pub fn load(root: &Path) -> Result<Content, Vec<Diagnostic>> {
    let mut loader = Loader { root, diagnostics: Diagnostics::default() };
    let Topics { part: parts, topic: topics } = loader.toml("topics.toml");
    let mut content = Content {
        parts,
        labs: loader.toml::<Labs>("labs.toml").lab,
        pillars: loader.toml::<Pillars>("pillars.toml").pillar,
        terms: loader.toml::<Glossary>("glossary.toml").term,
        misconceptions: loader.toml::<Misconceptions>("misconceptions.toml").misconception,
        myths: loader.toml::<Myths>("doubts.toml").doubt,
        syllabus: loader.toml::<Syllabus>("syllabus.toml").entry,
        keywords: loader.toml::<Keywords>("finds.toml").entry,
        interview: loader.toml::<InterviewQuestions>("tonight.toml").question,
        editions: loader.toml("editions.toml"),
        paper_tasks: loader.toml::<PaperTasks>("worksheets.toml").task,
        topics: Vec::new(),
    };
    for topic in topics {
        let labs = content.labs.iter().filter(|lab| lab.topic == *topic.id.get_ref());
        let labs = labs.map(|lab| lab.id.get_ref().clone()).collect();
        let topic = loader.topic(Topic { labs, ..topic });
        content.topics.push(topic);
    }
    content.terms.sort_by_key(|term| term.title.to_lowercase());
    let mut diagnostics = loader.diagnostics;
    check::check(root, &content, &mut diagnostics);
    if diagnostics.is_empty() { Ok(content) } else { Err(diagnostics.sorted()) }
}

struct Loader<'a> {
    root: &'a Path,
    diagnostics: Diagnostics,
}

impl Loader<'_> {
    fn read(&mut self, file: &Path) -> String {
        fs::read_to_string(self.root.join(file)).unwrap_or_else(|error| {
            self.diagnostics.add(file, 0, format!("cannot be read: {error}"));
            String::new()
        })
    }

    fn toml<T: DeserializeOwned + Default>(&mut self, file: impl AsRef<Path>) -> T {
        let file = file.as_ref();
        let text = self.read(file);
        toml::from_str(&text).unwrap_or_else(|error| {
            let line = error.span().map_or(0, |span| line_at(&text, span.start));
            self.diagnostics.add(file, line, error.message().to_owned());
            T::default()
        })
    }

    fn topic(&mut self, topic: Topic) -> TopicContent {
        if topic.state == TopicState::Planned {
            return TopicContent {
                topic,
                concept: vec![],
                cards: vec![],
                presets: vec![],
                challenges: vec![],
                stories: vec![],
            };
        }

        let folder = PathBuf::from(topic.id.get_ref());
        let concept = self.concept(&folder.join("concept.md"));
        let cards = self.toml::<Cards>(folder.join("cards.toml")).cards;
        let (Presets { presets, challenges }, Stories { stories }) = if topic.labs.is_empty() {
            (Presets::default(), Stories::default())
        } else {
            (self.toml(folder.join("presets.toml")), self.toml(folder.join("stories.toml")))
        };
        TopicContent { topic, concept, cards, presets, challenges, stories }
    }

    fn concept(&mut self, file: &Path) -> Vec<Block> {
        let text = self.read(file);
        parse_blocks(&text).unwrap_or_else(|errors| {
            for (at, message) in errors {
                self.diagnostics.add(file, line_at(&text, at), message);
            }
            Vec::new()
        })
    }
}
