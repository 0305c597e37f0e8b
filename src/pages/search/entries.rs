//! Lists what can be found: topics, labs, pages, terms, lesson sections and cards.

use crate::content::{self, ListEntry, TextBundle, Texts, plain};
use crate::pages::course::topic::section_query;
use crate::pages::quiz::cards;
use crate::platform::route::{Route, term_query};

pub const LAB: &str = "Lab";
pub const PAGE: &str = "Page";

/// Something that can be found.
pub struct Entry {
    pub kind: &'static str,
    pub title: String,
    pub text: String,
    /// Extra search keywords that are not displayed.
    pub keywords: String,
    /// The questions of the course notes that a card asks.
    pub questions: Vec<&'static str>,
    pub route: Route,
    /// Query string that opens the entry on its page.
    pub query: String,
}

impl Entry {
    fn new(kind: &'static str, title: &str, text: &str, route: Route) -> Entry {
        let (title, text) = (title.to_owned(), text.to_owned());
        Entry { kind, title, text, keywords: String::new(), questions: Vec::new(), route, query: String::new() }
    }
}

/// Lists all entries whose texts have loaded, in teaching order. Prerendering leaves those texts out.
pub fn entries() -> Vec<Entry> {
    let loaded = |bundle: TextBundle| bundle.texts().filter(|_| !content::is_prerendering());
    let list = |select: fn(&Texts) -> &[ListEntry]| loaded(TextBundle::Lists).map_or(&[][..], select);
    let texts_of = |lines: &'static [ListEntry], id: &str| -> Vec<&'static str> {
        lines.iter().filter(|line| line.id == id).map(|line| line.text.as_str()).collect()
    };
    let keywords_of = |id: &str| texts_of(list(|texts| &texts.keywords), id).join(" ");
    let topics = content::published_topics()
        .map(|topic| Entry::new("Topic", topic.title, content::outline(topic).summary, Route::Topic(topic)));
    let labs = content::LABS.iter().map(|lab| Entry {
        keywords: keywords_of(lab.id),
        ..Entry::new(LAB, lab.title, lab.question, Route::Lab(lab))
    });
    let is_page = |route: &Route| {
        !matches!(route, Route::Home | Route::Search | Route::Topic(_) | Route::TopicCards(_) | Route::Lab(_))
    };
    let pages = Route::all()
        .into_iter()
        .filter(is_page)
        .map(|route| Entry::new(PAGE, &route.title(), &route.description(), route));
    let terms = loaded(TextBundle::Glossary).into_iter().flat_map(|texts| &texts.terms).map(|term| {
        let text = [&[plain(&term.definition)], term.synonyms.as_slice()].concat().join(" · ");
        let keywords = format!("{} {}", term.synonyms.join(" "), term.keywords.join(" "));
        Entry { keywords, query: term_query(&term.id), ..Entry::new("Term", &term.title, &text, Route::Glossary) }
    });
    let sections = list(|texts| &texts.headings).iter().filter_map(|heading| {
        let (topic, anchor) = heading.id.split_once('#')?;
        let topic = content::topic(topic)?;
        Some(Entry {
            query: section_query(anchor),
            ..Entry::new("Lesson", &heading.text, topic.title, Route::Topic(topic))
        })
    });
    let cards = list(|texts| &texts.prompts).iter().filter_map(|prompt| {
        let topic = content::topic_of_card(&prompt.id)?;
        let questions = texts_of(list(|texts| &texts.questions), &prompt.id);
        // A card's id names its subject even if the question must not give it away.
        let keywords = format!("{} {} {}", prompt.id.replace('-', " "), keywords_of(&prompt.id), questions.join(" "));
        let query = cards::card_query(&prompt.id);
        Some(Entry {
            keywords,
            questions,
            query,
            ..Entry::new("Card", &prompt.text, topic.title, Route::TopicCards(topic))
        })
    });
    topics.chain(labs).chain(terms).chain(pages).chain(sections).chain(cards).collect()
}
