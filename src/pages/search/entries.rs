//! Lists what can be found: topics, labs, pages, terms, lesson sections, challenges, exercises and cards.

use crate::content::{self, ListEntry, Passage, Place, TextBundle, Texts, plain};
use crate::pages::course::topic::section_query;
use crate::pages::quiz::cards;
use crate::pages::write::exercises::EXERCISES;
use crate::platform::query;
use crate::platform::route::{Route, term_query};

/// What an entry is. Equally good results are listed in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Topic,
    Lab,
    Term,
    Page,
    Lesson,
    Challenge,
    Exercise,
    Card,
}

impl Kind {
    pub fn label(self) -> &'static str {
        match self {
            Kind::Topic => "Topic",
            Kind::Lab => "Lab",
            Kind::Term => "Term",
            Kind::Page => "Page",
            Kind::Lesson => "Lesson",
            Kind::Challenge => "Challenge",
            Kind::Exercise => "Exercise",
            Kind::Card => "Card",
        }
    }
}

/// Something that can be found.
pub struct Entry {
    pub kind: Kind,
    pub title: String,
    pub text: String,
    /// Extra search keywords that are not displayed.
    pub keywords: String,
    /// The terms in a lab, a section or a challenge, once for each use. They are not displayed.
    pub mentions: Vec<&'static str>,
    /// The questions of the course notes that a card asks.
    pub questions: Vec<&'static str>,
    pub route: Route,
    /// Query string that opens the entry on its page.
    pub query: String,
}

impl Entry {
    fn new(kind: Kind, title: &str, text: &str, route: Route) -> Entry {
        let title = title.to_owned();
        let text = text.to_owned();
        Entry {
            kind,
            title,
            text,
            keywords: String::new(),
            mentions: Vec::new(),
            questions: Vec::new(),
            route,
            query: String::new(),
        }
    }
}

/// Lists all entries whose texts have loaded, in teaching order.
pub fn entries() -> Vec<Entry> {
    let search = TextBundle::Search.texts();
    let list = |select: fn(&Texts) -> &[ListEntry]| search.map_or(&[][..], select);
    let texts_of = |lines: &'static [ListEntry], id: &str| -> Vec<&'static str> {
        lines.iter().filter(|line| line.id == id).map(|line| line.text.as_str()).collect()
    };
    let keywords_of = |id: &str| texts_of(list(|texts| &texts.keywords), id).join(" ");
    let topics = content::published_topics()
        .map(|topic| Entry::new(Kind::Topic, topic.title, content::outline(topic).summary, Route::Topic(topic)));
    let labs = content::LABS.iter().map(|lab| Entry {
        keywords: keywords_of(lab.id),
        mentions: lab.summary().key_terms.split(", ").collect(),
        ..Entry::new(Kind::Lab, lab.title, lab.question, Route::Lab(lab))
    });
    let is_page = |route: &Route| {
        let is_unlisted = matches!(route, Route::Home | Route::Search | Route::Myths | Route::Cards);
        !is_unlisted && !matches!(route, Route::Topic(_) | Route::TopicCards(_) | Route::Lab(_))
    };
    let pages = Route::all()
        .into_iter()
        .filter(is_page)
        .map(|route| Entry::new(Kind::Page, &route.title(), &route.description(), route));
    let terms = content::terms().iter().map(|term| {
        let text = [&[plain(&term.definition)], term.synonyms.as_slice()].concat().join(" · ");
        let keywords = format!("{} {}", term.synonyms.join(" "), term.keywords.join(" "));
        Entry { keywords, query: term_query(&term.id), ..Entry::new(Kind::Term, &term.title, &text, Route::Glossary) }
    });
    let passages = search.into_iter().flat_map(|texts| &texts.passages).filter_map(passage_entry);
    let exercises = EXERCISES.iter().map(|exercise| Entry {
        query: exercise.query(),
        ..Entry::new(Kind::Exercise, exercise.title, "Program it yourself", Route::ProtocolEditor)
    });
    let cards = content::prompts().iter().filter_map(|prompt| {
        let topic = content::topic_of_card(&prompt.id)?;
        let questions = texts_of(list(|texts| &texts.questions), &prompt.id);
        // A card's id names its subject even if the question must not give it away.
        let keywords = format!("{} {} {}", prompt.id.replace('-', " "), keywords_of(&prompt.id), questions.join(" "));
        let query = cards::card_query(&prompt.id);
        Some(Entry {
            keywords,
            questions,
            query,
            ..Entry::new(Kind::Card, &prompt.text, topic.title, Route::TopicCards(topic))
        })
    });
    topics.chain(labs).chain(terms).chain(pages).chain(passages).chain(exercises).chain(cards).collect()
}

fn passage_entry(passage: &'static Passage) -> Option<Entry> {
    let entry = match &passage.place {
        Place::Section { topic, anchor } => {
            let topic = content::topic(topic)?;
            let query = section_query(anchor);
            Entry { query, ..Entry::new(Kind::Lesson, &passage.title, topic.title, Route::Topic(topic)) }
        }
        Place::Challenge { lab, id } => {
            let lab = content::lab(lab)?;
            let query = query::write(&[("challenge", id.clone())]);
            Entry { query, ..Entry::new(Kind::Challenge, &passage.title, lab.title, Route::Lab(lab)) }
        }
    };
    let mentions = passage.mentions.iter().map(String::as_str).collect();
    let mut names = passage.subjects.clone();
    for subject in &passage.subjects {
        let terms = content::terms().iter().filter(|term| term.title.eq_ignore_ascii_case(subject));
        names.extend(terms.flat_map(|term| term.synonyms.clone()));
    }
    Some(Entry { keywords: names.join(" "), mentions, ..entry })
}
