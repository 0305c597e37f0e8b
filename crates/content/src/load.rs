//! Loads the content folder, collecting the errors of all files.

use std::fs;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;

use crate::card_kinds;
use crate::check;
use crate::diagnostic::{Problem, Problems, line_at};
use crate::markdown::{parse_blocks, parse_inline};
use crate::schema::*;
use crate::types::{self, Block, Evidence, Inline, Kind, TopicWords, Words};

/// All content, parsed and validated.
#[derive(Debug, Default)]
pub struct Content {
    /// The topics, in teaching order. Planned topics have no cards.
    pub topics: Vec<TopicContent>,
    /// The labs, in teaching order.
    pub labs: Vec<Lab>,
    /// The ten pillars, in the order of the notes.
    pub pillars: Vec<Pillar>,
    /// The glossary, sorted by title.
    pub terms: Vec<Term>,
    /// The named misconceptions.
    pub misconceptions: Vec<Misconception>,
    /// Statements in the source notes that are not true as written.
    pub doubts: Vec<Doubt>,
    /// Every question and concept in the source notes.
    pub syllabus: Vec<SyllabusEntry>,
    /// Search keywords for labs and cards.
    pub finds: Vec<FoundBy>,
    /// The interview questions, in the order asked.
    pub tonight: Vec<AskedTonight>,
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
    /// Returns the ids of the syllabus entries that no card covers, in syllabus order.
    pub fn uncovered(&self) -> Vec<&str> {
        let cards = self.topics.iter().flat_map(|topic| &topic.cards);
        let covered: Vec<&str> = cards.flat_map(|card| &card.syllabus).map(String::as_str).collect();
        let ids = self.syllabus.iter().map(|entry| entry.id.get_ref().as_str());
        ids.filter(|id| !covered.contains(id)).collect()
    }
}

impl Content {
    /// Converts the content to the types that the app reads.
    pub fn words(&self) -> Words {
        Words {
            topics: self
                .topics
                .iter()
                .filter(|topic| topic.topic.state == State::Open)
                .map(TopicContent::words)
                .collect(),
            terms: self.terms.iter().map(term_words).collect(),
            misconceptions: self.misconceptions.iter().map(misconception_words).collect(),
            doubts: self.doubts.iter().map(doubt_words).collect(),
            finds: self.finds.iter().map(found_words).collect(),
            tonight: self.tonight.iter().map(|asked| (asked.card.get_ref().clone(), asked_words(asked))).collect(),
        }
    }
}

fn term_words(term: &Term) -> types::Term {
    types::Term {
        id: term.id.get_ref().clone(),
        title: term.title.clone(),
        definition: text(&term.definition),
        also: term.also.clone(),
        finds: term.finds.clone(),
        topics: term.topics.clone(),
        source: term.source.clone(),
    }
}

fn found_words(entry: &FoundBy) -> types::Line {
    types::Line { id: entry.id.get_ref().clone(), text: entry.finds.join(" ") }
}

fn asked_words(asked: &AskedTonight) -> types::Asked {
    types::Asked {
        name: asked.name.clone(),
        asks: asked.asks.clone(),
        say: text(&asked.say),
        moments_ms: asked.moments_ms,
        before: asked.before.clone(),
    }
}

fn misconception_words(misconception: &Misconception) -> types::Misconception {
    types::Misconception {
        id: misconception.id.get_ref().clone(),
        name: misconception.name.clone(),
        explanation: text(&misconception.explanation),
    }
}

fn doubt_words(doubt: &Doubt) -> types::Doubt {
    types::Doubt {
        id: doubt.id.get_ref().clone(),
        topic: doubt.topic.clone(),
        source: doubt.source.clone(),
        says: doubt.says.clone(),
        holds: text(&doubt.holds),
        evidence: doubt.evidence.clone(),
    }
}

fn card_words(card: &Card) -> types::Card {
    let distractor = |distractor: &Distractor| types::Distractor {
        text: text(&distractor.text),
        misconception: distractor.misconception.clone().unwrap_or_default(),
        because: distractor.wrong_because.as_deref().map(text).unwrap_or_default(),
        refuted: distractor.refuted.as_ref().map(|run| run.evidence(card.evidence.as_ref())),
    };
    let mut found = types::Card {
        id: card.id.get_ref().clone(),
        syllabus: card.syllabus.clone(),
        kind: if card.distractors.is_empty() { Kind::Recall } else { Kind::Choice },
        prompt: text(&card.prompt),
        answer: card.answer.as_deref().map(text).unwrap_or_default(),
        why: card.why.as_deref().map(text).unwrap_or_default(),
        distractors: card.distractors.iter().map(distractor).collect(),
        evidence: card.evidence.clone(),
    };
    if let Some(numeric) = &card.numeric {
        found.kind = Kind::Numeric(card_kinds::numeric(numeric).0);
    }
    if let Some(steps) = &card.order {
        found.answer = text(&steps.join("; "));
        found.kind = Kind::Order(steps.iter().map(|step| text(step)).collect());
    }
    if let Some(predict) = &card.predict {
        predict_words(predict, &mut found);
    }
    found
}

/// Fills in a prediction card. The first choice is the answer, and its report line is the evidence.
fn predict_words(predict: &Predict, card: &mut types::Card) {
    let (lab, scenario) = (predict.lab.clone(), predict.scenario.clone());
    let lines: Vec<String> = predict.choices.iter().map(|choice| choice.shows.clone()).collect();
    let mut choices = predict.choices.iter();
    card.answer = choices.next().map(|choice| text(&choice.text)).unwrap_or_default();
    let wrong = choices.map(|choice| types::Distractor {
        text: text(&choice.text),
        misconception: choice.misconception.clone().unwrap_or_default(),
        because: choice.wrong_because.as_deref().map(text).unwrap_or_default(),
        refuted: None,
    });
    card.distractors = wrong.collect();
    let (shows, never_shows) = lines.split_at(lines.len().min(1));
    card.evidence = Some(Evidence {
        lab: lab.clone(),
        scenario: scenario.clone(),
        shows: shows.to_vec(),
        never_shows: never_shows.to_vec(),
    });
    card.kind = Kind::Predict(types::Predict { lab, scenario, shows: lines });
}

/// Parses inline Markdown that has already been validated.
fn text(source: &str) -> Vec<Inline> {
    parse_inline(source).unwrap_or_default()
}

impl TopicContent {
    fn words(&self) -> TopicWords {
        TopicWords {
            id: self.topic.id.get_ref().clone(),
            concept: self.concept.clone(),
            cards: self.cards.iter().map(card_words).collect(),
        }
    }
}

/// Loads and validates the content folder.
///
/// # Errors
/// Returns all errors of all files, sorted by file and line.
pub fn load(root: &Path) -> Result<Content, Vec<Problem>> {
    let mut reader = Reader { root, problems: Problems::default() };
    let mut content = Content {
        labs: reader.toml::<Labs>("labs.toml").lab,
        pillars: reader.toml::<Pillars>("pillars.toml").pillar,
        terms: reader.toml::<Glossary>("glossary.toml").term,
        misconceptions: reader.toml::<Misconceptions>("misconceptions.toml").misconception,
        doubts: reader.toml::<Doubts>("doubts.toml").doubt,
        syllabus: reader.toml::<Syllabus>("syllabus.toml").entry,
        finds: reader.toml::<Finds>("finds.toml").entry,
        tonight: reader.toml::<Tonight>("tonight.toml").question,
        topics: Vec::new(),
    };
    for topic in reader.toml::<Topics>("topics.toml").topic {
        let labs = content.labs.iter().filter(|lab| lab.topic == *topic.id.get_ref());
        let labs = labs.map(|lab| lab.id.get_ref().clone()).collect();
        let topic = reader.topic(Topic { labs, ..topic });
        content.topics.push(topic);
    }
    content.terms.sort_by_key(|term| term.title.to_lowercase());
    let mut problems = reader.problems;
    check::check(root, &content, &mut problems);
    if problems.is_empty() { Ok(content) } else { Err(problems.sorted()) }
}

struct Reader<'a> {
    root: &'a Path,
    problems: Problems,
}

impl Reader<'_> {
    fn read(&mut self, file: &Path) -> String {
        fs::read_to_string(self.root.join(file)).unwrap_or_else(|error| {
            self.problems.add(file, 0, format!("cannot be read: {error}"));
            String::new()
        })
    }

    fn toml<T: DeserializeOwned + Default>(&mut self, file: impl AsRef<Path>) -> T {
        let file = file.as_ref();
        let text = self.read(file);
        toml::from_str(&text).unwrap_or_else(|error| {
            let line = error.span().map_or(0, |span| line_at(&text, span.start));
            self.problems.add(file, line, error.message().to_owned());
            T::default()
        })
    }

    fn topic(&mut self, topic: Topic) -> TopicContent {
        if topic.state == State::Planned {
            let (concept, cards, presets, challenges, stories) = (vec![], vec![], vec![], vec![], vec![]);
            return TopicContent { topic, concept, cards, presets, challenges, stories };
        }
        let folder = PathBuf::from(topic.id.get_ref());
        let concept = self.concept(&folder.join("concept.md"));
        let cards = self.toml::<Cards>(folder.join("cards.toml")).cards;
        let (Presets { presets, challenges }, Stories { stories }) = match topic.labs.is_empty() {
            true => (Presets::default(), Stories::default()),
            false => (self.toml(folder.join("presets.toml")), self.toml(folder.join("stories.toml"))),
        };
        TopicContent { topic, concept, cards, presets, challenges, stories }
    }

    fn concept(&mut self, file: &Path) -> Vec<Block> {
        let text = self.read(file);
        parse_blocks(&text).unwrap_or_else(|faults| {
            for (at, message) in faults {
                self.problems.add(file, line_at(&text, at), message);
            }
            Vec::new()
        })
    }
}
