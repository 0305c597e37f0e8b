//! Cross-file validation: ids are unique, references resolve, and Markdown parses.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use toml::Spanned;

use crate::card_kinds;
use crate::compile_exercises::lab_or_first;
use crate::diagnostic::{Diagnostics, line_at};
use crate::exercise::N_LISTED_MAX;
use crate::load::{Content, TopicContent};
use crate::markdown::parse_inline;
use crate::outcomes::{complete_outcomes, missing_from_outcomes};
use crate::schema::*;
use crate::story::N_STEPS_MAX;
use crate::term_links::split_terms;
use crate::types::{Block, Evidence, Inline, Target};
use crate::view_option::ViewOption;

/// Runs all checks that deserialisation cannot make, and records their errors.
pub(crate) fn check(root: &Path, content: &Content, diagnostics: &mut Diagnostics) {
    let mut checker = Checker { root, known: KnownIds::new(content), sources: BTreeMap::new(), diagnostics };
    checker.lists(content);
    checker.parts(content);
    checker.labs(&content.labs);
    for topic in &content.topics {
        checker.topic(topic);
    }
    checker.card_ids(content);
}

/// The ids that references may use.
struct KnownIds<'a> {
    topics: BTreeSet<&'a str>,
    published_topics: BTreeSet<&'a str>,
    pillars: BTreeSet<&'a str>,
    terms: BTreeSet<&'a str>,
    misconceptions: BTreeSet<&'a str>,
    myths: BTreeSet<&'a str>,
    syllabus: BTreeSet<&'a str>,
    notes: BTreeSet<&'a str>,
    labs: BTreeSet<&'a str>,
}

impl<'a> KnownIds<'a> {
    fn new(content: &'a Content) -> Self {
        let topics = || content.topics.iter().map(|topic| &topic.topic);
        KnownIds {
            topics: ids(topics().map(|topic| &topic.id)),
            published_topics: ids(topics().filter(|topic| topic.state == TopicState::Open).map(|topic| &topic.id)),
            pillars: ids(content.pillars.iter().map(|pillar| &pillar.id)),
            terms: ids(content.terms.iter().map(|term| &term.id)),
            misconceptions: ids(content.misconceptions.iter().map(|misconception| &misconception.id)),
            myths: ids(content.myths.iter().map(|myth| &myth.id)),
            syllabus: ids(content.syllabus.iter().map(|entry| &entry.id)),
            labs: ids(content.labs.iter().map(|lab| &lab.id)),
            notes: content.syllabus.iter().map(|entry| entry.source.as_str()).collect(),
        }
    }
}

/// Selects one of the sets in [`KnownIds`].
type IdSelector<'a> = for<'k> fn(&'k KnownIds<'a>) -> &'k BTreeSet<&'a str>;

fn ids<'a>(ids: impl Iterator<Item = &'a Spanned<String>>) -> BTreeSet<&'a str> {
    ids.map(|id| id.get_ref().as_str()).collect()
}

struct Checker<'a, 'p> {
    root: &'a Path,
    known: KnownIds<'a>,
    /// Source files, re-read on demand to convert offsets to line numbers.
    sources: BTreeMap<PathBuf, String>,
    diagnostics: &'p mut Diagnostics,
}

impl<'a> Checker<'a, '_> {
    fn lists(&mut self, content: &'a Content) {
        self.unique("topics.toml", content.topics.iter().map(|topic| &topic.topic.id));
        self.unique("pillars.toml", content.pillars.iter().map(|pillar| &pillar.id));
        self.unique("glossary.toml", content.terms.iter().map(|term| &term.id));
        self.unique("misconceptions.toml", content.misconceptions.iter().map(|misconception| &misconception.id));
        self.unique("doubts.toml", content.myths.iter().map(|myth| &myth.id));
        self.unique("syllabus.toml", content.syllabus.iter().map(|entry| &entry.id));

        for term in &content.terms {
            let at = SourceSpan::new("glossary.toml", &term.id);
            self.text(&at, &term.definition);
            self.references(&at, "topic", &term.topics, |known| &known.topics);
        }
        for misconception in &content.misconceptions {
            self.text(&SourceSpan::new("misconceptions.toml", &misconception.id), &misconception.explanation);
        }

        let card_ids = ids(content.topics.iter().flat_map(|topic| &topic.cards).map(|card| &card.id));
        self.card_references(content, &card_ids);
        self.keywords(&content.keywords, &card_ids);

        for question in &content.interview {
            self.interview_question(question, content);
        }
        for myth in &content.myths {
            self.myth(myth);
        }
    }

    /// Checks that the cards that the syllabus and the labs name exist.
    fn card_references(&mut self, content: &Content, card_ids: &BTreeSet<&str>) {
        for entry in &content.syllabus {
            if let Some(card) = entry.card.as_ref().filter(|card| !card_ids.contains(card.as_str())) {
                self.error(&SourceSpan::new("syllabus.toml", &entry.id), unknown_id_message("card", card, card_ids));
            }
        }
        for lab in &content.labs {
            if let Some(card) = lab.cards.iter().find(|card| !card_ids.contains(card.as_str())) {
                self.error(&SourceSpan::new("labs.toml", &lab.id), unknown_id_message("card", card, card_ids));
            }
        }
    }

    fn keywords(&mut self, entries: &[SearchKeywords], card_ids: &BTreeSet<&str>) {
        let mut found = BTreeSet::new();
        for entry in entries {
            let at = SourceSpan::new("finds.toml", &entry.id);
            let id = entry.id.get_ref().as_str();
            if !card_ids.contains(id) {
                let message = if self.known.labs.contains(id) {
                    "is a lab; put its keywords in `finds` in its row of labs.toml".to_owned()
                } else {
                    unknown_id_message("card", id, card_ids)
                };
                self.error(&at, message);
            }
            if !found.insert(id) {
                self.error(&at, "is defined twice in this file");
            }
        }
    }

    fn interview_question(&mut self, question: &InterviewQuestion, content: &Content) {
        let at = SourceSpan::new("tonight.toml", &question.card);
        self.text(&at, &question.say);
        match content.topics.iter().flat_map(|topic| &topic.cards).find(|card| card.id.get_ref() == &at.name) {
            None => self.error(&at, "is not a card id"),
            Some(card) if card.predict.is_none() => self.error(&at, "is not a prediction card"),
            Some(_) => {}
        }
    }

    fn myth(&mut self, myth: &Myth) {
        let at = SourceSpan::new("doubts.toml", &myth.id);
        self.text(&at, &myth.holds);
        self.reference(&at, "topic", &myth.topic, |known| &known.topics);
        self.reference(&at, "source note", &myth.source, |known| &known.notes);
        self.evidence(&at, myth.evidence.as_ref());
    }

    /// Checks that the parts give each published topic one place in the course.
    fn parts(&mut self, content: &Content) {
        let mut placed = BTreeSet::new();
        for part in &content.parts {
            let at = SourceSpan::new("topics.toml", &part.title);
            self.references(&at, "topic", &part.topics, |known| &known.topics);
            for id in &part.topics {
                if !placed.insert(id) {
                    self.error(&at, format!("names the topic `{id}`, which already has a place in the course"));
                }
            }
        }
        for TopicContent { topic, .. } in &content.topics {
            if topic.state == TopicState::Open && !placed.contains(topic.id.get_ref()) {
                let at = SourceSpan::new("topics.toml", &topic.id);
                self.error(&at, "has no place in the course; add it to the `topics` of a part");
            }
        }
    }

    /// Checks the labs. A lab's id is also a Rust module name.
    fn labs(&mut self, labs: &[Lab]) {
        for (nth, lab) in labs.iter().enumerate() {
            let at = SourceSpan::new("labs.toml", &lab.id);
            if at.name.is_empty() || !at.name.chars().all(|c| matches!(c, 'a'..='z' | '_')) {
                self.error(
                    &at,
                    "is not a valid lab id; use lowercase letters and underscores, such as `single_leader`",
                );
            }
            if labs[..nth].iter().any(|other| other.id == lab.id) {
                self.error(&at, "is defined twice in this file");
            }
            self.reference(&at, "topic", &lab.topic, |known| &known.published_topics);
        }
    }

    fn topic(&mut self, content: &'a TopicContent) {
        let topic = &content.topic;
        let at = SourceSpan::new("topics.toml", &topic.id);
        self.references(&at, "pillar", &topic.pillars, |known| &known.pillars);
        let folder = Path::new(topic.id.get_ref());
        self.concept(&folder.join("concept.md"), &content.concept);
        for card in &content.cards {
            self.card(&SourceSpan::new(folder.join("cards.toml"), &card.id), card);
        }
        let presets = folder.join("presets.toml");
        // `challenge=` in a URL names either kind.
        let challenge_ids = content.challenges.iter().map(|challenge| &challenge.id);
        self.unique(&presets, content.presets.iter().map(|preset| &preset.id).chain(challenge_ids));
        for preset in &content.presets {
            self.preset(&SourceSpan::new(&presets, &preset.id), preset);
        }
        for challenge in &content.challenges {
            self.challenge(&SourceSpan::new(&presets, &challenge.id), challenge);
        }
        self.stories(&folder.join("stories.toml"), content);
    }

    /// Checks a topic's stories. Each of its labs must have exactly one.
    fn stories(&mut self, file: &Path, content: &TopicContent) {
        let labs = if content.topic.state == TopicState::Open { content.topic.labs.as_slice() } else { &[] };
        for lab in labs {
            if content.stories.iter().filter(|story| story.lab.get_ref() == lab).count() != 1 {
                self.diagnostics.add(file, 0, format!("needs exactly one story for the lab `{lab}`"));
            }
        }
        for story in &content.stories {
            self.story(&SourceSpan::new(file, &story.lab), story, content);
        }
    }

    fn story(&mut self, at: &SourceSpan, story: &Story, content: &TopicContent) {
        self.lab(at, story.lab.get_ref());
        if !(1..=N_STEPS_MAX).contains(&story.steps.len()) {
            self.error(at, "needs one to eight steps");
        }
        self.listed(at, story, content);

        let step_texts = story.steps.iter().flat_map(|step| [&step.say, &step.then]);
        for text in step_texts.chain(&story.learned).chain([&story.play]) {
            self.term_links(at, text);
        }
        for nth in 1..=story.steps.len() {
            self.story_step(at, nth, story);
        }
    }

    /// Checks the `nth` step of a story, counted from 1.
    fn story_step(&mut self, at: &SourceSpan, nth: usize, story: &Story) {
        let step = &story.steps[nth - 1];
        self.view_options(at, &step.view);
        if !step.choices.is_empty() {
            return self.question(at, nth, story);
        }

        if !step.outcomes.is_empty() {
            self.outcomes(at, nth, story);
        }
        if step.scenario.is_none() || step.next.is_empty() {
            self.error(at, format!("needs both `scenario` and `next` in step {nth}"));
        }
        if step.shows.is_empty() && step.never_shows.is_empty() {
            self.error(at, format!("has no assertions in step {nth}: add `shows` or `never_shows`"));
        }
        if !step.goal.is_empty() && (step.control.is_empty() || step.solution.is_none()) {
            self.error(at, format!("sets a goal in step {nth}: add `control` and `solution`"));
        }
        if step.control.is_empty() && !step.enough.is_empty() {
            self.error(at, format!("sets `enough` without a setting in step {nth}: add `control`"));
        }
    }

    /// Checks a lab's list of challenges.
    fn listed(&mut self, at: &SourceSpan, story: &Story, content: &TopicContent) {
        if !(1..=N_LISTED_MAX).contains(&story.listed.len()) {
            self.error(at, "needs `listed`, with the ids of one to eight challenges");
        }
        let is_own = |lab: &Option<String>| lab_or_first(lab, content) == story.lab.get_ref();
        for (nth, id) in story.listed.iter().enumerate() {
            let preset = content.presets.iter().find(|preset| preset.id.get_ref() == id && is_own(&preset.lab));
            let is_goal = content.challenges.iter().any(|goal| goal.id.get_ref() == id && is_own(&goal.lab));
            if story.listed[..nth].contains(id) {
                self.error(at, format!("lists `{id}` twice"));
            } else if preset.is_none() && !is_goal {
                self.error(at, format!("lists `{id}`, which is not one of this lab's challenges in presets.toml"));
            } else if preset.is_some_and(|preset| preset.text_only) {
                self.error(at, format!("lists `{id}`, which is `text_only`; its picture must show the answer"));
            }
        }
    }

    /// Checks that each `[words](term:id)` in a lab's text names a glossary term.
    fn term_links(&mut self, at: &SourceSpan, text: &str) {
        for id in split_terms(text).filter_map(|(_, term)| term) {
            self.reference(at, "term", id, |known| &known.terms);
        }
    }

    /// Checks the outcomes of a step that has some.
    fn outcomes(&mut self, at: &SourceSpan, nth: usize, story: &Story) {
        let step = &story.steps[nth - 1];
        let outcomes = complete_outcomes(&story.steps[nth - 1]);
        if let Some(needs) = missing_from_outcomes(step) {
            self.error(at, format!("has outcomes in step {nth} that need {needs}"));
        }
        let n_next = story.steps.get(nth).map_or(0, |next| complete_outcomes(next).len());
        for outcome in &outcomes {
            self.term_links(at, &outcome.then);
            self.view_options(at, outcome.view.as_deref().unwrap_or_default());
            if outcome.shows.is_empty() && outcome.never_shows.is_empty() {
                self.error(at, format!("has an outcome without assertions in step {nth}: add `shows`"));
            }
            if outcome.leads_to.is_some_and(|index| index >= n_next) {
                self.error(at, format!("has a `leads_to` in step {nth} that is no outcome of the next step"));
            }
        }
    }

    /// Checks a question step. It must come between two runs, and its own run must not state an outcome.
    fn question(&mut self, at: &SourceSpan, nth: usize, story: &Story) {
        let step = &story.steps[nth - 1];
        if !(2..=4).contains(&step.choices.len()) {
            self.error(at, format!("has {} choices in step {nth}; a question has two to four", step.choices.len()));
        }
        if nth == 1 || story.steps.get(nth).is_none_or(|it| !it.choices.is_empty() || !it.outcomes.is_empty()) {
            self.error(at, format!("asks a question in step {nth}, which needs a run before and after it"));
        }
        let texts = [&step.then, &step.next, &step.control];
        if !step.enough.is_empty() || texts.iter().any(|text| !text.is_empty()) {
            self.error(at, format!("asks a question in step {nth}: remove `then`, `next`, `control` and `enough`"));
        }
        let has_assertions = !step.shows.is_empty() || !step.never_shows.is_empty();
        if step.scenario.is_some() != has_assertions || step.scenario.is_none() && step.from_ms > 0 {
            self.error(at, format!("asks a question in step {nth}: give both `scenario` and `shows`, or neither"));
        }
    }

    fn concept(&mut self, file: &Path, blocks: &[Block]) {
        let mut anchors = BTreeSet::new();
        for block in blocks {
            let at = SourceSpan { file: file.to_owned(), offset: None, name: String::new() };
            match block {
                Block::Heading { id, covers, line, .. } => {
                    if !anchors.insert(id) {
                        self.diagnostics.add(file, *line, format!("the anchor `{id}` is used twice on this page"));
                    }
                    for entry in covers {
                        if !self.known.syllabus.contains(entry.as_str()) {
                            self.diagnostics.add(
                                file,
                                *line,
                                unknown_id_message("syllabus entry", entry, &self.known.syllabus),
                            );
                        }
                    }
                }
                Block::Figure(figure) => self.lab(&at, &figure.lab),
                _ => {}
            }
            block.texts().into_iter().for_each(|text| self.links(&at, text));
        }
    }

    fn card(&mut self, at: &SourceSpan, card: &Card) {
        if card.syllabus.is_empty() {
            self.error(at, "needs at least one syllabus entry");
        }
        self.references(at, "syllabus entry", &card.syllabus, |known| &known.syllabus);
        for text in [&card.prompt].into_iter().chain(&card.answer).chain(&card.why) {
            self.text(at, text);
        }

        self.kind(at, card);
        for distractor in &card.distractors {
            self.distractor(at, card, distractor);
        }
        if card.distractors.len() > 3 {
            self.error(at, "has more than three wrong choices");
        }

        self.evidence(at, card.evidence.as_ref());
        self.references(at, "term", card.term.as_slice(), |known| &known.terms);
        self.references(at, "topic", card.studied_in.as_slice(), |known| &known.topics);
        self.picture(at, card);
    }

    fn distractor(&mut self, at: &SourceSpan, card: &Card, distractor: &Distractor) {
        self.text(at, &distractor.text);
        self.feedback(at, distractor.misconception.as_ref(), distractor.wrong_because.as_ref());
        if distractor.misconception.is_none() && distractor.wrong_because.is_none() {
            self.error(at, "does not say why a choice is wrong: name a `misconception`, or write `wrong_because`");
        }
        if card.answer.as_ref() == Some(&distractor.text) {
            self.error(at, "offers its answer as a wrong choice too");
        }
        self.refuted(at, card, distractor);
    }

    fn picture(&mut self, at: &SourceSpan, card: &Card) {
        let picture = &card.picture;
        let has_run = card.evidence.is_some() || card.predict.is_some();
        let is_drawn = picture.is_shown_first() || picture.until_ms.is_some();
        if is_drawn && (picture.hidden || !has_run) {
            self.error(at, "says how to draw its run in `picture`, but has no run or hides it");
        }
        if picture.until_ms.is_some_and(|until| until <= picture.pause_ms.unwrap_or_default()) {
            self.error(at, "stops its picture before it starts; `until_ms` must be after `pause_ms`");
        }
        if picture.timeline.iter().any(|operation| operation.to_ms <= operation.from_ms) {
            self.error(at, "has an operation in its `timeline` whose `to_ms` is not after its `from_ms`");
        }
    }

    /// Checks the fields that are specific to a card's kind.
    fn kind(&mut self, at: &SourceSpan, card: &Card) {
        let has_kind =
            [!card.distractors.is_empty(), card.numeric.is_some(), card.order.is_some(), card.predict.is_some()];
        if has_kind.iter().filter(|is_set| **is_set).count() > 1 {
            self.error(
                at,
                "combines several card kinds: use only one of `distractors`, `numeric`, `order` or `predict`",
            );
        }

        let has_implicit_answer = card.order.is_some() || card.predict.is_some();
        if has_implicit_answer && card.answer.is_some() {
            self.error(at, "must not have `answer`: it comes from `order` or the prediction's first choice");
        } else if !has_implicit_answer && card.answer.is_none() {
            self.error(at, "needs an answer, such as `answer = \"Three\"`");
        }

        let mut errors = Vec::new();
        if let Some(numeric) = &card.numeric {
            let (_, conversion_errors) = card_kinds::numeric(numeric);
            errors.extend(conversion_errors);
            errors.extend(card_kinds::check_placeholders(card, numeric));
        }
        if let Some(steps) = &card.order {
            steps.iter().for_each(|step| self.text(at, step));
            errors.extend(card_kinds::check_order(steps));
        }
        if let Some(predict) = &card.predict {
            errors.extend(card_kinds::check_prediction(predict));
            if card.evidence.is_some() {
                errors.push("must not have `evidence`: the predicted run is the evidence".to_owned());
            }
            self.lab(at, &predict.lab);
            for choice in &predict.choices {
                self.text(at, &choice.text);
                self.feedback(at, choice.misconception.as_ref(), choice.wrong_because.as_ref());
            }
        }
        errors.iter().for_each(|error| self.error(at, error));
    }

    /// Checks the feedback for a wrong choice.
    fn feedback(&mut self, at: &SourceSpan, misconception: Option<&String>, because: Option<&String>) {
        if let Some(id) = misconception {
            self.reference(at, "misconception", id, |known| &known.misconceptions);
        }
        if let Some(because) = because {
            self.text(at, because);
        }
    }

    fn refuted(&mut self, at: &SourceSpan, card: &Card, distractor: &Distractor) {
        let Some(run) = &distractor.refuted else { return };
        if run.lab.is_none() && card.evidence.is_none() {
            self.error(at, "has a `refuted` run without a lab: add `lab`, or give the card `evidence`");
            return;
        }
        let run = run.evidence(card.evidence.as_ref());
        self.lab(at, &run.lab);
        if run.shows.is_empty() && run.never_shows.is_empty() {
            self.error(at, "has a `refuted` run with no assertions: add `shows` or `never_shows`");
        }
    }

    fn challenge(&mut self, at: &SourceSpan, challenge: &Challenge) {
        self.lab_or_first(at, challenge.lab.as_deref());
        for text in [&challenge.goal, &challenge.hint, &challenge.takeaway] {
            self.term_links(at, text);
        }
        if challenge.count.is_some() != challenge.conditions.is_empty() {
            self.error(at, "needs either conditions or, in a live run, a `count`");
        }
        if let Some(name) = challenge.keep.iter().find(|name| !challenge.conditions.contains_key(*name)) {
            self.error(at, format!("keeps `{name}`, which is not one of its conditions"));
        }
    }

    fn preset(&mut self, at: &SourceSpan, preset: &Preset) {
        self.lab_or_first(at, preset.lab.as_deref());
        self.view_options(at, &preset.view);
        if !(2..=4).contains(&preset.choices.len()) || preset.correct >= preset.choices.len() {
            self.error(at, "needs two to four choices, and `correct` is the index of one of them, from 0");
        }
        if !preset.mistakes.is_empty() && preset.mistakes.len() != preset.choices.len() {
            self.error(at, "needs an entry in `mistakes` for each choice, which is empty for the correct one");
        }
        if preset.shows.is_empty() && preset.never_shows.is_empty() {
            self.error(at, "has a claim with no assertions: add `shows` or `never_shows`");
        }
        if preset.stop_ms.is_some_and(|stop_ms| stop_ms <= preset.ask_ms) {
            self.error(at, "stops before it asks: `stop_ms` must be greater than `ask_ms`");
        }
        if let Some(id) = &preset.belief
            && !self.known.myths.contains(id.as_str())
        {
            self.reference(at, "doubt or misconception", id, |known| &known.misconceptions);
        }
    }

    fn view_options(&mut self, at: &SourceSpan, words: &str) {
        for word in words.split_whitespace().filter(|word| ViewOption::parse(word).is_none()) {
            self.error(at, format!("has the unknown `view` option `{word}`; docs/content.md lists the options"));
        }
    }

    fn evidence(&mut self, at: &SourceSpan, evidence: Option<&Evidence>) {
        let Some(evidence) = evidence else { return };
        self.lab(at, &evidence.lab);
        if evidence.shows.is_empty() && evidence.never_shows.is_empty() {
            self.error(at, "has evidence with no assertions: add `shows` or `never_shows`");
        }
    }

    fn lab_or_first(&mut self, at: &SourceSpan, lab: Option<&str>) {
        if let Some(lab) = lab {
            self.lab(at, lab);
        }
    }

    fn lab(&mut self, at: &SourceSpan, lab: &str) {
        self.reference(at, "lab", lab, |known| &known.labs);
    }

    /// Checks that card ids are unique across topics, because saved answers do not record the topic.
    fn card_ids(&mut self, content: &'a Content) {
        let mut seen: BTreeMap<&str, &str> = BTreeMap::new();
        for topic in &content.topics {
            let folder = topic.topic.id.get_ref();
            for card in &topic.cards {
                let at = SourceSpan::new(Path::new(folder).join("cards.toml"), &card.id);
                self.id_syntax(&at);
                if let Some(other) = seen.insert(card.id.get_ref(), folder) {
                    self.error(&at, format!("is already a card id in `{other}`; ids must be unique across topics"));
                }
            }
        }
    }

    fn unique<'i>(&mut self, file: impl AsRef<Path>, ids: impl Iterator<Item = &'i Spanned<String>>) {
        let mut seen = BTreeSet::new();
        for id in ids {
            let at = SourceSpan::new(file.as_ref(), id);
            let text = id.get_ref();
            if !seen.insert(text.as_str()) {
                self.error(&at, "is defined twice in this file");
            }
            self.id_syntax(&at);
        }
    }

    /// Checks an id's syntax. Ids appear unencoded in URLs and saved answers.
    fn id_syntax(&mut self, at: &SourceSpan) {
        let is_id = |c: char| matches!(c, 'a'..='z' | '0'..='9' | '-');
        if at.name.is_empty() || !at.name.chars().all(is_id) {
            self.error(at, "is not a valid id; use lowercase letters, digits and hyphens, such as `two-in-parallel`");
        }
    }

    fn text(&mut self, at: &SourceSpan, text: &str) {
        match parse_inline(text) {
            Ok(parts) => self.links(at, &parts),
            Err(errors) => errors.into_iter().for_each(|(_, message)| self.error(at, message)),
        }
    }

    fn links(&mut self, at: &SourceSpan, parts: &[Inline]) {
        for part in parts {
            match part {
                Inline::Text(_) | Inline::Code(_) => {}
                Inline::Emphasis(parts) | Inline::Strong(parts) => self.links(at, parts),
                Inline::Link(target, parts) => {
                    self.links(at, parts);
                    match target {
                        Target::Term(id) => self.reference(at, "term", id, |known| &known.terms),
                        Target::Topic(id) => self.reference(at, "topic", id, |known| &known.topics),
                        Target::Cards(id) => self.reference(at, "open topic", id, |known| &known.published_topics),
                        Target::Myth(id) => self.reference(at, "doubt", id, |known| &known.myths),
                        Target::Lab(id, _) => self.lab(at, id),
                        Target::Web(_) => {}
                    }
                }
            }
        }
    }

    fn references(&mut self, at: &SourceSpan, kind: &str, ids: &[String], select: IdSelector<'a>) {
        for id in ids {
            self.reference(at, kind, id, select);
        }
    }

    fn reference(&mut self, at: &SourceSpan, kind: &str, id: &str, select: IdSelector<'a>) {
        let ids = select(&self.known);
        if !ids.contains(id) {
            let message = unknown_id_message(kind, id, ids);
            self.error(at, message);
        }
    }

    fn error(&mut self, at: &SourceSpan, message: impl AsRef<str>) {
        let line = at.offset.map_or(0, |offset| {
            let source = self.sources.entry(at.file.clone());
            let text = source.or_insert_with(|| fs::read_to_string(self.root.join(&at.file)).unwrap_or_default());
            line_at(text, offset)
        });
        let message = message.as_ref();
        let sentence = if at.name.is_empty() { message.to_owned() } else { format!("`{}` {message}", at.name) };
        self.diagnostics.add(&at.file, line, sentence);
    }
}

/// The source location and id of an entry.
struct SourceSpan {
    file: PathBuf,
    offset: Option<usize>,
    name: String,
}

impl SourceSpan {
    fn new(file: impl Into<PathBuf>, id: &Spanned<String>) -> Self {
        SourceSpan { file: file.into(), offset: Some(id.span().start), name: id.get_ref().clone() }
    }
}

pub(crate) fn unknown_id_message(kind: &str, id: &str, ids: &BTreeSet<&str>) -> String {
    let nearest = ids.iter().min_by_key(|known| strsim::levenshtein(known, id));
    match nearest {
        Some(nearest) => format!("names the {kind} `{id}`, which does not exist; the nearest is `{nearest}`"),
        None => format!("names the {kind} `{id}`, which does not exist"),
    }
}
