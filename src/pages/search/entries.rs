//! Lists what can be found: topics, labs, pages, terms, Solve's unknowns, lesson sections, challenges, exercises and cards.

use faultline_platform::content::{self, Lab, ListEntry, Passage, Place, Term, TextBundle, Texts, Topic, plain};
use faultline_platform::query;
use faultline_platform::route::{REVISION_SHEET_QUERY, Route, section_query, term_query};
use faultline_study::solve::catalogue::{self, FindEntry, KINDS};

use crate::pages::metadata;
use crate::pages::quiz::cards;
use crate::pages::write::exercises::{EXERCISES, WriteExercise};

/// What an entry is. Equally good results are listed in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Topic,
    Lab,
    Term,
    Page,
    Lesson,
    Solve,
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
            Kind::Solve => "Solve",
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
        Entry {
            kind,
            title: title.to_owned(),
            text: text.to_owned(),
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
    let topics = content::published_topics().map(topic_entry);
    let labs = content::LABS.iter().map(lab_entry);
    let terms = content::terms().iter().map(term_entry);
    let pages = Route::all().into_iter().filter_map(page_entry).chain([revision_sheet_entry()]);
    let unknowns = KINDS.iter().flat_map(|kind| kind.finds.iter().map(move |find| solve_entry(kind, find)));
    let passages = TextBundle::Search.texts().into_iter().flat_map(|texts| &texts.passages).filter_map(passage_entry);
    let exercises = EXERCISES.iter().map(exercise_entry);
    let cards = content::prompts().iter().filter_map(card_entry);
    topics.chain(labs).chain(terms).chain(pages).chain(unknowns).chain(passages).chain(exercises).chain(cards).collect()
}

/// Returns the texts that one of the search bundle's lists has for `id`.
fn listed_for(id: &str, list: fn(&Texts) -> &[ListEntry]) -> Vec<&'static str> {
    let lines = TextBundle::Search.texts().map_or(&[][..], list);
    lines.iter().filter(|line| line.id == id).map(|line| line.text.as_str()).collect()
}

fn keywords_of(id: &str) -> String {
    listed_for(id, |texts| &texts.keywords).join(" ")
}

fn topic_entry(topic: &'static Topic) -> Entry {
    let entry = Entry::new(Kind::Topic, topic.title, content::outline(topic).summary, Route::Topic(topic));
    Entry { keywords: topic.id.replace('-', " "), ..entry }
}

fn lab_entry(lab: &'static Lab) -> Entry {
    Entry {
        keywords: keywords_of(lab.id),
        mentions: lab.summary().key_terms.split(", ").collect(),
        ..Entry::new(Kind::Lab, lab.title, lab.question, Route::Lab(lab))
    }
}

fn term_entry(term: &Term) -> Entry {
    let text = [&[plain(&term.definition)], term.synonyms.as_slice()].concat().join(" · ");
    let keywords = format!("{} {}", term.synonyms.join(" "), term.keywords.join(" "));
    Entry { keywords, query: term_query(&term.id), ..Entry::new(Kind::Term, &term.title, &text, Route::Glossary) }
}

fn page_entry(route: Route) -> Option<Entry> {
    let is_unlisted = matches!(route, Route::Home | Route::Search | Route::Myths | Route::Cards);
    let is_of_other_kind = matches!(route, Route::Topic(_) | Route::TopicCards(_) | Route::Lab(_) | Route::Sheet(_));
    if is_unlisted || is_of_other_kind {
        return None;
    }
    let keywords = match route {
        Route::Solve => "homework exercise solver calculator worked solution example",
        Route::Quiz => "study plan revision plan exam date timetable backup export import settings flashcards",
        Route::Deck => "own decks import paste markdown obsidian anki quizlet flashcards",
        Route::CapacityCalculator => "capacity calculator",
        Route::About => "about license copyright citation hosting cookies tracking gdpr privacy policy",
        _ => "",
    };
    Some(Entry {
        keywords: keywords.to_owned(),
        ..Entry::new(Kind::Page, &route.title(), &metadata::description(&route), route)
    })
}

fn revision_sheet_entry() -> Entry {
    let text = "Definitions, formulas, traps and your own mistakes, to print as a cheat sheet";
    Entry {
        keywords: "cheat sheet cheatsheet crib formula sheet study guide summary printable".to_owned(),
        query: REVISION_SHEET_QUERY.to_owned(),
        ..Entry::new(Kind::Page, "Revision sheet", text, Route::Cards)
    }
}

fn solve_entry(kind: &catalogue::Kind, find: &FindEntry) -> Entry {
    let sheet = kind.sheet();
    // The words of the whole kind lead to its first unknown, so that one search does not list them all.
    let is_first = find.id == kind.finds[0].id;
    let keywords =
        if is_first { format!("{} {} {}", find.words, kind.terms, kind.words) } else { find.words.to_owned() };

    let title = format!("{}: {}", sheet.title, find.label);
    let entry = Entry::new(Kind::Solve, &title, "Enter your own exercise, and read the working", Route::Sheet(sheet));
    Entry { keywords, query: query::write(&[("find", find.id.to_owned())]), ..entry }
}

fn exercise_entry(exercise: &WriteExercise) -> Entry {
    let entry = Entry::new(Kind::Exercise, exercise.title, "Program it yourself", Route::ProtocolEditor);
    Entry { query: exercise.query(), ..entry }
}

fn card_entry(prompt: &ListEntry) -> Option<Entry> {
    let topic = content::topic_of_card(&prompt.id)?;
    let questions = listed_for(&prompt.id, |texts| &texts.questions);
    // A card's id names its subject even if the question must not give it away.
    let keywords = format!("{} {} {}", prompt.id.replace('-', " "), keywords_of(&prompt.id), questions.join(" "));

    let entry = Entry::new(Kind::Card, &prompt.text, topic.title, Route::TopicCards(topic));
    Some(Entry { keywords, questions, query: cards::card_query(&prompt.id), ..entry })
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
