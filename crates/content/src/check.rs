//! Cross-file validation: ids are unique, references resolve, and Markdown parses.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use toml::Spanned;

use crate::card_kinds;
use crate::diagnostic::{Problems, line_at};
use crate::load::{Content, TopicContent};
use crate::markdown::parse_inline;
use crate::schema::*;
use crate::types::{Block, Evidence, Inline, Target};

/// Runs all checks that deserialisation cannot make, and records their errors.
pub(crate) fn check(root: &Path, content: &Content, problems: &mut Problems) {
    let mut checker = Checker { root, known: Known::of(content), sources: BTreeMap::new(), problems };
    checker.lists(content);
    checker.labs(&content.labs);
    for topic in &content.topics {
        checker.topic(topic);
    }
    checker.card_ids(content);
}

/// The ids that references may use.
struct Known<'a> {
    topics: BTreeSet<&'a str>,
    open_topics: BTreeSet<&'a str>,
    pillars: BTreeSet<&'a str>,
    terms: BTreeSet<&'a str>,
    misconceptions: BTreeSet<&'a str>,
    doubts: BTreeSet<&'a str>,
    syllabus: BTreeSet<&'a str>,
    notes: BTreeSet<&'a str>,
    labs: BTreeSet<&'a str>,
}

impl<'a> Known<'a> {
    fn of(content: &'a Content) -> Self {
        let topics = || content.topics.iter().map(|topic| &topic.topic);
        Known {
            topics: ids(topics().map(|topic| &topic.id)),
            open_topics: ids(topics().filter(|topic| topic.state == State::Open).map(|topic| &topic.id)),
            pillars: ids(content.pillars.iter().map(|pillar| &pillar.id)),
            terms: ids(content.terms.iter().map(|term| &term.id)),
            misconceptions: ids(content.misconceptions.iter().map(|misconception| &misconception.id)),
            doubts: ids(content.doubts.iter().map(|doubt| &doubt.id)),
            syllabus: ids(content.syllabus.iter().map(|entry| &entry.id)),
            labs: ids(content.labs.iter().map(|lab| &lab.id)),
            notes: content.syllabus.iter().map(|entry| entry.source.as_str()).collect(),
        }
    }
}

/// Selects one of the sets in [`KnownIds`].
type Ids<'a> = for<'k> fn(&'k Known<'a>) -> &'k BTreeSet<&'a str>;

fn ids<'a>(ids: impl Iterator<Item = &'a Spanned<String>>) -> BTreeSet<&'a str> {
    ids.map(|id| id.get_ref().as_str()).collect()
}

struct Checker<'a, 'p> {
    root: &'a Path,
    known: Known<'a>,
    /// Source files, re-read on demand to convert offsets to line numbers.
    sources: BTreeMap<PathBuf, String>,
    problems: &'p mut Problems,
}

impl<'a> Checker<'a, '_> {
    fn lists(&mut self, content: &'a Content) {
        self.unique("topics.toml", content.topics.iter().map(|topic| &topic.topic.id));
        self.unique("pillars.toml", content.pillars.iter().map(|pillar| &pillar.id));
        self.unique("glossary.toml", content.terms.iter().map(|term| &term.id));
        self.unique("misconceptions.toml", content.misconceptions.iter().map(|misconception| &misconception.id));
        self.unique("doubts.toml", content.doubts.iter().map(|doubt| &doubt.id));
        self.unique("syllabus.toml", content.syllabus.iter().map(|entry| &entry.id));
        for term in &content.terms {
            let at = Place::new("glossary.toml", &term.id);
            self.text(&at, &term.definition);
            self.all_known(&at, "topic", &term.topics, |known| &known.topics);
        }
        for misconception in &content.misconceptions {
            self.text(&Place::new("misconceptions.toml", &misconception.id), &misconception.explanation);
        }
        let ids: BTreeSet<&str> = ids(content.topics.iter().flat_map(|topic| &topic.cards).map(|card| &card.id));
        let mut found = BTreeSet::new();
        for entry in &content.finds {
            let (at, id) = (Place::new("finds.toml", &entry.id), entry.id.get_ref().as_str());
            if !ids.contains(id) {
                self.lab(&at, id);
            }
            if !found.insert(id) {
                self.fault(&at, "stands twice in this file");
            }
        }
        for asked in &content.tonight {
            let at = Place::new("tonight.toml", &asked.card);
            self.text(&at, &asked.say);
            match content.topics.iter().flat_map(|topic| &topic.cards).find(|card| card.id.get_ref() == &at.name) {
                None => self.fault(&at, "is the id of no card"),
                Some(card) if card.predict.is_none() => self.fault(&at, "is the id of a card that predicts no run"),
                Some(_) => {}
            }
            let [from, ask, until] = asked.moments_ms;
            if until > 0 && !(from <= ask && ask < until) {
                self.fault(
                    &at,
                    "has moments out of order: first where the run begins, then the question, then its answer",
                );
            }
        }
        for doubt in &content.doubts {
            let at = Place::new("doubts.toml", &doubt.id);
            self.text(&at, &doubt.holds);
            self.known(&at, "topic", &doubt.topic, |known| &known.topics);
            self.known(&at, "source note", &doubt.source, |known| &known.notes);
            self.evidence(&at, doubt.evidence.as_ref());
        }
    }

    /// Checks the labs. A lab's id is also a Rust module name.
    fn labs(&mut self, labs: &[Lab]) {
        for (nth, lab) in labs.iter().enumerate() {
            let at = Place::new("labs.toml", &lab.id);
            if at.name.is_empty() || !at.name.chars().all(|c| matches!(c, 'a'..='z' | '_')) {
                self.fault(&at, "is not the id of a lab; use small letters and underscores, such as `single_leader`");
            }
            if labs[..nth].iter().any(|other| other.id == lab.id) {
                self.fault(&at, "stands twice in this file");
            }
            self.known(&at, "topic", &lab.topic, |known| &known.open_topics);
        }
    }

    fn topic(&mut self, content: &'a TopicContent) {
        let topic = &content.topic;
        let at = Place::new("topics.toml", &topic.id);
        self.all_known(&at, "pillar", &topic.pillars, |known| &known.pillars);
        let folder = Path::new(topic.id.get_ref());
        self.concept(&folder.join("concept.md"), &content.concept);
        for card in &content.cards {
            self.card(&Place::new(folder.join("cards.toml"), &card.id), card);
        }
        let presets = folder.join("presets.toml");
        self.unique(&presets, content.presets.iter().map(|preset| &preset.id));
        self.unique(&presets, content.challenges.iter().map(|challenge| &challenge.id));
        for preset in &content.presets {
            self.preset(&Place::new(&presets, &preset.id), preset);
        }
        for challenge in &content.challenges {
            self.lab_or_first(&Place::new(&presets, &challenge.id), challenge.lab.as_deref());
        }
        self.stories(&folder.join("stories.toml"), content);
    }

    /// Checks a topic's stories. Each of its labs must have exactly one.
    fn stories(&mut self, file: &Path, content: &TopicContent) {
        let labs = if content.topic.state == State::Open { content.topic.labs.as_slice() } else { &[] };
        for lab in labs {
            if content.stories.iter().filter(|story| story.lab.get_ref() == lab).count() != 1 {
                self.problems.add(file, 0, format!("needs one story of the lab `{lab}`"));
            }
        }
        for story in &content.stories {
            let at = Place::new(file, &story.lab);
            self.lab(&at, story.lab.get_ref());
            if !(1..=6).contains(&story.steps.len()) {
                self.fault(&at, "needs one to six steps");
            }
            for (nth, step) in (1..).zip(&story.steps) {
                if !step.choices.is_empty() {
                    self.question(&at, nth, story);
                    continue;
                }
                if step.scenario.is_none() || step.next.is_empty() {
                    self.fault(&at, format!("has no run or no button in step {nth}: add `scenario` and `next`"));
                }
                if step.shows.is_empty() && step.never_shows.is_empty() {
                    self.fault(&at, format!("proves nothing in step {nth}: add `shows` or `never_shows`"));
                }
                if step.control.is_empty() && !step.enough.is_empty() {
                    self.fault(&at, format!("says what is enough in step {nth}, and not of what: add `control`"));
                }
            }
        }
    }

    /// Checks a question step. It must come between two runs and have none of its own.
    fn question(&mut self, at: &Place, nth: usize, story: &Story) {
        let step = &story.steps[nth - 1];
        if !(2..=4).contains(&step.choices.len()) {
            self.fault(at, format!("has {} choices in step {nth}; a question has two to four", step.choices.len()));
        }
        if nth == 1 || story.steps.get(nth).is_none_or(|answer| !answer.choices.is_empty()) {
            self.fault(at, format!("asks in step {nth}, where no run comes before or after it"));
        }
        let proofs = [&step.enough, &step.shows, &step.never_shows];
        let texts = [&step.then, &step.next, &step.control];
        let is_more = proofs.iter().any(|list| !list.is_empty()) || texts.iter().any(|text| !text.is_empty());
        if is_more || step.scenario.is_some() || step.from_ms > 0 {
            self.fault(at, format!("asks in step {nth}: a question has only `say` and `choices`"));
        }
    }

    fn concept(&mut self, file: &Path, blocks: &[Block]) {
        let mut anchors = BTreeSet::new();
        for block in blocks {
            let at = Place { file: file.to_owned(), offset: None, name: String::new() };
            match block {
                Block::Heading { id, covers, line, .. } => {
                    if !anchors.insert(id) {
                        self.problems.add(file, *line, format!("the anchor `{id}` stands twice on this page"));
                    }
                    for entry in covers {
                        if !self.known.syllabus.contains(entry.as_str()) {
                            self.problems.add(file, *line, unknown("syllabus entry", entry, &self.known.syllabus));
                        }
                    }
                }
                Block::Figure(figure) => self.lab(&at, &figure.lab),
                _ => {}
            }
            block.texts().into_iter().for_each(|text| self.links(&at, text));
        }
    }

    fn card(&mut self, at: &Place, card: &Card) {
        if card.syllabus.is_empty() {
            self.fault(at, "needs at least one syllabus entry");
        }
        self.all_known(at, "syllabus entry", &card.syllabus, |known| &known.syllabus);
        for text in [&card.prompt].into_iter().chain(&card.answer).chain(&card.why) {
            self.text(at, text);
        }
        self.kind(at, card);
        for distractor in &card.distractors {
            self.text(at, &distractor.text);
            self.behind(at, distractor.misconception.as_ref(), distractor.wrong_because.as_ref());
            if distractor.misconception.is_none() && distractor.wrong_because.is_none() {
                self.fault(at, "does not say why a choice is wrong: name a `misconception`, or write `wrong_because`");
            }
            if card.answer.as_ref() == Some(&distractor.text) {
                self.fault(at, "offers its answer as a wrong choice too");
            }
            self.refuted(at, card, distractor);
        }
        if card.distractors.len() > 3 {
            self.fault(at, "has more than three wrong choices");
        }
        self.evidence(at, card.evidence.as_ref());
    }

    /// Checks the fields that are specific to a card's kind.
    fn kind(&mut self, at: &Place, card: &Card) {
        let asked =
            [!card.distractors.is_empty(), card.numeric.is_some(), card.order.is_some(), card.predict.is_some()];
        if asked.iter().filter(|is_asked| **is_asked).count() > 1 {
            self.fault(at, "asks for several things: a card has distractors, `numeric`, `order` or `predict`");
        }
        let says_itself = card.order.is_some() || card.predict.is_some();
        if says_itself && card.answer.is_some() {
            self.fault(at, "needs no answer: that is the order, or the first choice of the prediction");
        } else if !says_itself && card.answer.is_none() {
            self.fault(at, "needs an answer, such as `answer = \"Three\"`");
        }
        let mut faults = Vec::new();
        if let Some(numeric) = &card.numeric {
            faults.extend(card_kinds::numeric(numeric).1);
            faults.extend(card_kinds::names_in_texts(card, numeric));
        }
        if let Some(steps) = &card.order {
            steps.iter().for_each(|step| self.text(at, step));
            faults.extend(card_kinds::order(steps));
        }
        if let Some(predict) = &card.predict {
            faults.extend(card_kinds::predict(predict));
            if card.evidence.is_some() {
                faults.push("needs no evidence: that is the run to predict".to_owned());
            }
            self.lab(at, &predict.lab);
            for choice in &predict.choices {
                self.text(at, &choice.text);
                self.behind(at, choice.misconception.as_ref(), choice.wrong_because.as_ref());
            }
        }
        faults.iter().for_each(|fault| self.fault(at, fault));
    }

    /// Checks the feedback for a wrong choice.
    fn behind(&mut self, at: &Place, misconception: Option<&String>, because: Option<&String>) {
        if let Some(belief) = misconception {
            self.known(at, "misconception", belief, |known| &known.misconceptions);
        }
        if let Some(because) = because {
            self.text(at, because);
        }
    }

    fn refuted(&mut self, at: &Place, card: &Card, distractor: &Distractor) {
        let Some(run) = &distractor.refuted else { return };
        if run.lab.is_none() && card.evidence.is_none() {
            self.fault(at, "refutes a choice in no lab: add `lab`, since there is no evidence that names one");
            return;
        }
        let run = run.evidence(card.evidence.as_ref());
        self.lab(at, &run.lab);
        if run.shows.is_empty() && run.never_shows.is_empty() {
            self.fault(at, "refutes a choice by a run that could not fail: add `shows` or `never_shows`");
        }
    }

    fn preset(&mut self, at: &Place, preset: &Preset) {
        self.lab_or_first(at, preset.lab.as_deref());
        if !(2..=4).contains(&preset.choices.len()) || preset.correct >= preset.choices.len() {
            self.fault(at, "needs two to four choices, and `correct` is the index of one of them, from 0");
        }
        if preset.shows.is_empty() && preset.never_shows.is_empty() {
            self.fault(at, "claims something but says not how it shows: add `shows` or `never_shows`");
        }
        if let Some(belief) = &preset.belief
            && !self.known.doubts.contains(belief.as_str())
        {
            self.known(at, "doubt or misconception", belief, |known| &known.misconceptions);
        }
    }

    fn evidence(&mut self, at: &Place, evidence: Option<&Evidence>) {
        let Some(evidence) = evidence else { return };
        self.lab(at, &evidence.lab);
        if evidence.shows.is_empty() && evidence.never_shows.is_empty() {
            self.fault(at, "has evidence that could not fail: add `shows` or `never_shows`");
        }
    }

    fn lab_or_first(&mut self, at: &Place, lab: Option<&str>) {
        if let Some(lab) = lab {
            self.lab(at, lab);
        }
    }

    fn lab(&mut self, at: &Place, lab: &str) {
        self.known(at, "lab", lab, |known| &known.labs);
    }

    /// Checks that card ids are unique across topics, because saved answers do not record the topic.
    fn card_ids(&mut self, content: &'a Content) {
        let mut seen: BTreeMap<&str, &str> = BTreeMap::new();
        for topic in &content.topics {
            let folder = topic.topic.id.get_ref();
            for card in &topic.cards {
                let at = Place::new(Path::new(folder).join("cards.toml"), &card.id);
                self.id_shape(&at);
                if let Some(other) = seen.insert(card.id.get_ref(), folder) {
                    self.fault(
                        &at,
                        format!("is the id of a card of `{other}` already; ids are unique over all topics"),
                    );
                }
            }
        }
    }

    fn unique<'i>(&mut self, file: impl AsRef<Path>, ids: impl Iterator<Item = &'i Spanned<String>>) {
        let mut seen = BTreeSet::new();
        for id in ids {
            let at = Place::new(file.as_ref(), id);
            let text = id.get_ref();
            if !seen.insert(text.as_str()) {
                self.fault(&at, "stands twice in this file");
            }
            self.id_shape(&at);
        }
    }

    /// Checks an id's syntax. Ids appear unencoded in URLs and saved answers.
    fn id_shape(&mut self, at: &Place) {
        let is_id = |c: char| matches!(c, 'a'..='z' | '0'..='9' | '-');
        if at.name.is_empty() || !at.name.chars().all(is_id) {
            self.fault(at, "is not an id; use small letters, digits and hyphens, such as `two-in-parallel`");
        }
    }

    fn text(&mut self, at: &Place, text: &str) {
        match parse_inline(text) {
            Ok(parts) => self.links(at, &parts),
            Err(faults) => faults.into_iter().for_each(|(_, message)| self.fault(at, message)),
        }
    }

    fn links(&mut self, at: &Place, parts: &[Inline]) {
        for part in parts {
            match part {
                Inline::Text(_) | Inline::Code(_) => {}
                Inline::Emphasis(parts) | Inline::Strong(parts) => self.links(at, parts),
                Inline::Link(target, parts) => {
                    self.links(at, parts);
                    match target {
                        Target::Term(id) => self.known(at, "term", id, |known| &known.terms),
                        Target::Topic(id) => self.known(at, "topic", id, |known| &known.topics),
                        Target::Cards(id) => self.known(at, "open topic", id, |known| &known.open_topics),
                        Target::Doubt(id) => self.known(at, "doubt", id, |known| &known.doubts),
                        Target::Lab(id, _) => self.lab(at, id),
                        Target::Web(_) => {}
                    }
                }
            }
        }
    }

    fn all_known(&mut self, at: &Place, kind: &str, ids: &[String], of: Ids<'a>) {
        for id in ids {
            self.known(at, kind, id, of);
        }
    }

    fn known(&mut self, at: &Place, kind: &str, id: &str, of: Ids<'a>) {
        let ids = of(&self.known);
        if !ids.contains(id) {
            let message = unknown(kind, id, ids);
            self.fault(at, message);
        }
    }

    fn fault(&mut self, at: &Place, message: impl AsRef<str>) {
        let line = at.offset.map_or(0, |offset| {
            let source = self.sources.entry(at.file.clone());
            let text = source.or_insert_with(|| fs::read_to_string(self.root.join(&at.file)).unwrap_or_default());
            line_at(text, offset)
        });
        let message = message.as_ref();
        let sentence = if at.name.is_empty() { message.to_owned() } else { format!("`{}` {message}", at.name) };
        self.problems.add(&at.file, line, sentence);
    }
}

/// The source location and id of an entry.
struct Place {
    file: PathBuf,
    offset: Option<usize>,
    name: String,
}

impl Place {
    fn new(file: impl Into<PathBuf>, id: &Spanned<String>) -> Self {
        Place { file: file.into(), offset: Some(id.span().start), name: id.get_ref().clone() }
    }
}

pub(crate) fn unknown(kind: &str, id: &str, ids: &BTreeSet<&str>) -> String {
    let nearest = ids.iter().min_by_key(|known| distance(known, id));
    match nearest {
        Some(nearest) => format!("names the {kind} `{id}`, which does not exist; the nearest is `{nearest}`"),
        None => format!("names the {kind} `{id}`, which does not exist"),
    }
}

/// Returns the edit distance between two ids (Levenshtein 1966).
fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, from) in a.chars().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, to) in b.iter().enumerate() {
            let substituted = diagonal + usize::from(from != *to);
            diagonal = row[j + 1];
            row[j + 1] = substituted.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[b.len()]
}
