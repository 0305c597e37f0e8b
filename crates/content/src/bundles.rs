//! Splits the course text into bundles. Each holds exactly what one kind of page shows, so that a page fetches no other
//! page's text and adding a topic makes no other topic's bundle larger.
//!
//! ```text
//! bundle            contents                                             used by
//! concept-<topic>   its lesson, its myths, the terms they use            the topic page
//! cards-<topic>     its cards, their misconceptions and terms            flashcards
//! doubts            all myths, the terms they use                        the myths page
//! glossary          all terms                                            glossary, search
//! lists             card prompts, misconception names                    all cards, search, progress
//! search            keywords, the terms of sections and challenges       search
//! tonight           the top interview cards, with model answers          interview preparation
//! ```
//!
//! A term that several topics use is duplicated in each, because a definition is two lines and another request is a
//! round trip. Data that only tests need (a card's syllabus entries and its evidence's assertions) is stripped.

use std::collections::BTreeSet;

use crate::types::{
    Block, Card, CardKind, Catalog, Evidence, Inline, InterviewQuestion, LessonSection, ListEntry, Myth, Target, Term,
    Texts, TopicText,
};

/// Builds all bundles, each with its name.
pub fn bundles(catalog: &Catalog) -> Vec<(String, Texts)> {
    let glossary = Texts { terms: catalog.terms.clone(), ..Texts::default() };
    let myths = myths_bundle(catalog, |_| true);
    let global = [
        ("doubts", myths),
        ("glossary", glossary),
        ("lists", lists_bundle(catalog)),
        ("search", search_bundle(catalog)),
        ("tonight", interview_bundle(catalog)),
    ];
    let global = global.map(|(name, texts)| (name.to_owned(), texts));
    let per_topic = catalog.topics.iter().flat_map(|topic| {
        let concept = concept_bundle(topic, catalog);
        let cards = topic_cards_bundle(topic, catalog);
        [(format!("concept-{}", topic.id), concept), (format!("cards-{}", topic.id), cards)]
    });
    global.into_iter().chain(per_topic).collect()
}

/// Bundles the myths that pass a filter, in file order with the errata last.
fn myths_bundle(catalog: &Catalog, is_wanted: impl Fn(&Myth) -> bool) -> Texts {
    let wanted = catalog.myths.iter().filter(|myth| is_wanted(myth));
    let myths = wanted.map(|myth| Myth { evidence: myth.evidence.as_ref().map(without_assertions), ..myth.clone() });
    let mut myths: Vec<Myth> = myths.collect();
    myths.sort_by_key(|myth| myth.is_erratum);
    with_terms(Texts { myths, ..Texts::default() }, catalog)
}

fn concept_bundle(topic: &TopicText, catalog: &Catalog) -> Texts {
    let Texts { myths, .. } = myths_bundle(catalog, |myth| myth.topic == topic.id);
    with_terms(Texts { concept: topic.concept.clone(), myths, ..Texts::default() }, catalog)
}

fn topic_cards_bundle(topic: &TopicText, catalog: &Catalog) -> Texts {
    cards_bundle(topic.cards.iter().collect(), Vec::new(), catalog)
}

fn interview_bundle(catalog: &Catalog) -> Texts {
    let find = |(id, question): &(String, InterviewQuestion)| {
        catalog.cards().find(|(_, card)| card.id == *id).map(|(_, card)| (card, question.clone()))
    };
    let (cards, questions) = catalog.interview.iter().filter_map(find).unzip();
    cards_bundle(cards, questions, catalog)
}

/// Bundles cards with the misconceptions and terms that they refer to.
fn cards_bundle(cards: Vec<&Card>, interview_questions: Vec<InterviewQuestion>, catalog: &Catalog) -> Texts {
    let distractors = cards.iter().flat_map(|card| &card.distractors);
    let misconception_ids: BTreeSet<&str> = distractors.map(|distractor| distractor.misconception.as_str()).collect();
    let misconceptions =
        catalog.misconceptions.iter().filter(|it| misconception_ids.contains(it.id.as_str())).cloned().collect();
    let cards = cards.into_iter().map(|card| {
        let mut card = Card { syllabus: Vec::new(), section: section_of(card, catalog), ..card.clone() };
        let refuted = card.distractors.iter_mut().filter_map(|distractor| distractor.refuted.as_mut());
        refuted.chain(card.evidence.as_mut()).for_each(|evidence| *evidence = without_assertions(evidence));
        card
    });
    with_terms(Texts { cards: cards.collect(), misconceptions, interview_questions, ..Texts::default() }, catalog)
}

/// Finds the section that covers a card's earliest syllabus entry, in its own topic's lesson if that covers any.
fn section_of(card: &Card, catalog: &Catalog) -> Option<LessonSection> {
    let covering = |topic: &TopicText, entry: &String| {
        topic.concept.iter().find_map(|block| match block {
            Block::Heading { id, covers, .. } if covers.contains(entry) => {
                Some(LessonSection { topic: topic.id.clone(), anchor: id.clone() })
            }
            _ => None,
        })
    };
    let own = catalog.topics.iter().filter(|topic| topic.cards.iter().any(|other| other.id == card.id));
    own.chain(&catalog.topics).find_map(|topic| card.syllabus.iter().find_map(|entry| covering(topic, entry)))
}

fn lists_bundle(catalog: &Catalog) -> Texts {
    let prompts = catalog.cards().map(|(_, card)| ListEntry { id: card.id.clone(), text: card.title() }).collect();
    let distractors = catalog.cards().flat_map(|(_, card)| &card.distractors);
    let used: BTreeSet<&str> = distractors.map(|distractor| distractor.misconception.as_str()).collect();
    let misconception_names = catalog.misconceptions.iter().filter(|it| used.contains(it.id.as_str()));
    let misconception_names =
        misconception_names.map(|it| ListEntry { id: it.id.clone(), text: it.name.clone() }).collect();
    Texts { prompts, misconception_names, ..Texts::default() }
}

fn search_bundle(catalog: &Catalog) -> Texts {
    Texts {
        keywords: catalog.keywords.clone(),
        questions: catalog.questions.clone(),
        passages: catalog.passages.clone(),
        ..Texts::default()
    }
}

fn without_assertions(evidence: &Evidence) -> Evidence {
    Evidence { shows: Vec::new(), never_shows: Vec::new(), ..evidence.clone() }
}

/// Adds the terms that the text links to, with only the fields that an inline definition shows.
fn with_terms(mut texts: Texts, catalog: &Catalog) -> Texts {
    let mut used = BTreeSet::new();
    for_each_text(&mut texts, &mut |text| collect_terms(text, &mut used));
    let terms = catalog.terms.iter().filter(|term| used.contains(&term.id)).map(|term| Term {
        synonyms: Vec::new(),
        keywords: Vec::new(),
        topics: Vec::new(),
        source: None,
        ..term.clone()
    });
    texts.terms = terms.collect();
    texts
}

fn collect_terms(text: &[Inline], used: &mut BTreeSet<String>) {
    for part in text {
        match part {
            Inline::Text(_) | Inline::Code(_) => {}
            Inline::Emphasis(parts) | Inline::Strong(parts) => collect_terms(parts, used),
            Inline::Link(target, parts) => {
                if let Target::Term(id) = target {
                    used.insert(id.clone());
                }
                collect_terms(parts, used);
            }
        }
    }
}

/// Visits all inline text in a bundle.
fn for_each_text(texts: &mut Texts, visit: &mut impl FnMut(&mut Vec<Inline>)) {
    texts.concept.iter_mut().for_each(|block| for_each_block_text(block, visit));
    texts.interview_questions.iter_mut().for_each(|question| visit(&mut question.model_answer));
    texts.cards.iter_mut().for_each(|card| for_each_card_text(card, visit));
    texts.myths.iter_mut().for_each(|myth| visit(&mut myth.correction));
    texts.misconceptions.iter_mut().for_each(|it| visit(&mut it.explanation));
    texts.terms.iter_mut().for_each(|term| visit(&mut term.definition));
}

fn for_each_block_text(block: &mut Block, visit: &mut impl FnMut(&mut Vec<Inline>)) {
    match block {
        Block::Heading { text, .. }
        | Block::Paragraph(text)
        | Block::Quote(text)
        | Block::Note(text)
        | Block::ModelAnswer(text) => visit(text),
        Block::Figure(figure) => visit(&mut figure.caption),
        Block::List { items, .. } => items.iter_mut().for_each(visit),
        Block::Table { head, rows } => head.iter_mut().chain(rows.iter_mut().flatten()).for_each(visit),
        Block::Code(_) => {}
    }
}

fn for_each_card_text(card: &mut Card, visit: &mut impl FnMut(&mut Vec<Inline>)) {
    visit(&mut card.prompt);
    visit(&mut card.answer);
    visit(&mut card.why);
    for distractor in &mut card.distractors {
        visit(&mut distractor.text);
        visit(&mut distractor.because);
    }
    if let CardKind::Order(steps) = &mut card.kind {
        steps.iter_mut().for_each(visit);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse_inline;
    use crate::types::{Distractor, Misconception};

    fn text(source: &str) -> Vec<Inline> {
        parse_inline(source).expect("valid Markdown")
    }

    fn term(id: &str) -> Term {
        let some = vec!["a".to_owned()];
        let definition = text("It is [not](term:other) that.");
        Term {
            id: id.into(),
            title: id.into(),
            definition,
            synonyms: some.clone(),
            keywords: some.clone(),
            topics: some,
            source: None,
        }
    }

    fn evidence() -> Option<Evidence> {
        let shows = vec!["Availability: 99 %".to_owned()];
        Some(Evidence { lab: "x".into(), scenario: "d=a".into(), shows, never_shows: Vec::new() })
    }

    fn topic(id: &str, concept: &str) -> TopicText {
        let distractor = Distractor {
            text: text("[one](term:of-a-choice)"),
            misconception: "believed".into(),
            because: Vec::new(),
            refuted: evidence(),
        };
        let card = Card {
            id: format!("{id}-card"),
            syllabus: vec!["s".into()],
            kind: CardKind::Choice,
            prompt: text("*Is [it](term:of-a-card)?*"),
            answer: text("no"),
            why: text("[See](doubt:d)"),
            distractors: vec![distractor],
            answer_index: None,
            evidence: evidence(),
            term: String::new(),
            picture: Default::default(),
            edition: 1,
            released_rank: crate::types::ExamRank::default(),
            section: None,
        };
        TopicText { id: id.into(), concept: vec![Block::Paragraph(text(concept))], cards: vec![card] }
    }

    fn catalog() -> Catalog {
        let misconception =
            |id: &str| Misconception { id: id.into(), name: id.into(), explanation: text("[so](term:of-a-belief)") };
        let myth = Myth {
            id: "d".into(),
            topic: "b".into(),
            source: "notes".into(),
            claim: "so".into(),
            correction: text("[no](term:of-a-doubt)"),
            is_erratum: false,
            evidence: evidence(),
        };
        let terms = ["of-a", "of-a-belief", "of-a-card", "of-a-choice", "of-a-doubt", "other"].map(term);
        Catalog {
            topics: vec![topic("a", "**An [a](term:of-a)**"), topic("b", "A b")],
            terms: terms.to_vec(),
            misconceptions: vec![misconception("believed"), misconception("never-believed")],
            myths: vec![myth],
            keywords: vec![ListEntry { id: "a-lab".to_owned(), text: "what it shows".to_owned() }],
            questions: Vec::new(),
            passages: Vec::new(),
            interview: vec![("a-card".to_owned(), InterviewQuestion::default())],
        }
    }

    /// Summarises a bundle's contents by id.
    fn summary(name: &str) -> String {
        let all = bundles(&catalog());
        let (_, texts) = all.iter().find(|(bundle_name, _)| bundle_name == name).expect(name);
        let ids = |ids: Vec<&String>| ids.into_iter().map(|id| format!(" {id}")).collect::<String>();
        format!(
            "{} blocks; cards{}; doubts{}; beliefs{}; terms{}",
            texts.concept.len(),
            ids(texts.cards.iter().map(|it| &it.id).collect()),
            ids(texts.myths.iter().map(|it| &it.id).collect()),
            ids(texts.misconceptions.iter().map(|it| &it.id).collect()),
            ids(texts.terms.iter().map(|it| &it.id).collect()),
        )
    }

    #[test]
    fn a_bundle_holds_exactly_what_its_page_shows() {
        assert_eq!(summary("concept-a"), "1 blocks; cards; doubts; beliefs; terms of-a");
        assert_eq!(summary("concept-b"), "1 blocks; cards; doubts d; beliefs; terms of-a-doubt");
        let cards = "0 blocks; cards a-card; doubts; beliefs believed; terms of-a-belief of-a-card of-a-choice";
        assert_eq!(summary("cards-a"), cards);
        assert_eq!(summary("doubts"), "0 blocks; cards; doubts d; beliefs; terms of-a-doubt");
        let interview = "0 blocks; cards a-card; doubts; beliefs believed; terms of-a-belief of-a-card of-a-choice";
        assert_eq!(summary("tonight"), interview);
        assert_eq!(bundles(&catalog()).len(), 9, "two bundles per topic and five global ones");
        assert!(summary("glossary").ends_with("terms of-a of-a-belief of-a-card of-a-choice of-a-doubt other"));
    }

    #[test]
    fn the_lists_bundle_has_plain_prompts_and_misconception_names() {
        let all = bundles(&catalog());
        let (_, lists) = all.iter().find(|(bundle_name, _)| bundle_name == "lists").expect("the lists");
        let line = |id: &str, text: &str| ListEntry { id: id.to_owned(), text: text.to_owned() };
        assert_eq!(lists.prompts, [line("a-card", "Is it?"), line("b-card", "Is it?")]);
        assert_eq!(lists.misconception_names, [line("believed", "believed")]);
    }

    #[test]
    fn test_only_data_is_stripped() {
        for (name, texts) in bundles(&catalog()) {
            assert!(texts.cards.iter().all(|card| card.syllabus.is_empty()), "{name}");
            let evidence = texts.cards.iter().map(|card| &card.evidence);
            let evidence = evidence.chain(texts.myths.iter().map(|myth| &myth.evidence)).flatten();
            assert!(evidence.into_iter().all(|evidence| evidence.shows.is_empty()), "{name}");
            let mut wrong = texts.cards.iter().flat_map(|card| &card.distractors);
            let refuted = wrong.by_ref().flat_map(|distractor| &distractor.refuted);
            assert!(refuted.into_iter().all(|run| run.shows.is_empty()), "{name}");
            let is_glossary = name == "glossary";
            assert!(texts.terms.iter().all(|term| term.synonyms.is_empty() != is_glossary), "{name}");
        }
    }
}
