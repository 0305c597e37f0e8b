//! The pages and their paths.
//!
//! Every page has a real path with its own HTML file, so that a deep link works on any static host and from any folder:
//! paths are relative to the site's root and end in a slash.

use crate::content::{self, Lab, Topic};
use crate::platform::query;

/// What `faultline play` gives to [`Route::Play`]: a key in its link, and the name of the file beside the page.
pub const GIVEN_RUN: [&str; 2] = ["given", "given.run"];

/// A page.
#[derive(Debug, Clone, PartialEq)]
pub enum Route {
    Home,
    Topic(&'static Topic),
    Lab(&'static Lab),
    /// The cards that are due today.
    Study,
    /// The cards of all topics.
    Cards,
    TopicCards(&'static Topic),
    /// The questions asked most in interviews, with what to say aloud.
    Tonight,
    Glossary,
    /// What the notes say and what holds, of all topics.
    Doubts,
    Search,
    Progress,
    /// Cards against the clock, the same for everybody with the link.
    Exam,
    /// Numeric questions without end.
    Practice,
    /// What a service stands, from numbers of the reader's own.
    Service,
    /// Decks of the reader's own.
    Deck,
    /// Servers that do what the reader writes.
    Write,
    /// A run that a program of the reader's own has recorded.
    Play,
    /// The cards for other programs and for paper.
    Teachers,
    /// What came of an exam in a class.
    Class,
    /// Makes what embeds a lab or a card.
    Builder,
    /// How embeds get into pages, by worked examples.
    Embedding,
    /// A path that leads nowhere, as the visitor gave it.
    NotFound(String),
}

impl Route {
    /// The path relative to the site's root: empty for the home page, otherwise ending in a slash.
    pub fn path(&self) -> String {
        match self {
            Route::Home => String::new(),
            Route::Topic(topic) => format!("topics/{}/", topic.id),
            Route::Lab(lab) => format!("labs/{}/", lab.id),
            Route::Study => "study/".to_owned(),
            Route::Cards => "cards/".to_owned(),
            Route::TopicCards(topic) => format!("cards/{}/", topic.id),
            Route::Tonight => "tonight/".to_owned(),
            Route::Glossary => "glossary/".to_owned(),
            Route::Doubts => "doubts/".to_owned(),
            Route::Search => "search/".to_owned(),
            Route::Progress => "progress/".to_owned(),
            Route::Exam => "exam/".to_owned(),
            Route::Practice => "practice/".to_owned(),
            Route::Service => "service/".to_owned(),
            Route::Deck => "deck/".to_owned(),
            Route::Write => "write/".to_owned(),
            Route::Play => "play/".to_owned(),
            Route::Teachers => "teachers/".to_owned(),
            Route::Class => "class/".to_owned(),
            Route::Builder => "embed/".to_owned(),
            Route::Embedding => "embedding/".to_owned(),
            Route::NotFound(path) => path.clone(),
        }
    }

    /// The page at a path relative to the site's root; a final slash or `index.html` does not matter.
    pub fn parse(path: &str) -> Route {
        let clean = path.strip_suffix("index.html").unwrap_or(path).trim_matches('/');
        let parts: Vec<&str> = clean.split('/').collect();
        let open_topic = |id| content::topic(id).filter(|topic| topic.is_open);
        let route = match parts.as_slice() {
            [""] => Some(Route::Home),
            ["topics", id] => open_topic(id).map(Route::Topic),
            ["labs", id] => content::lab(id).map(Route::Lab),
            ["study"] => Some(Route::Study),
            ["cards"] => Some(Route::Cards),
            ["cards", id] => open_topic(id).map(Route::TopicCards),
            ["tonight"] => Some(Route::Tonight),
            ["glossary"] => Some(Route::Glossary),
            ["doubts"] => Some(Route::Doubts),
            ["search"] => Some(Route::Search),
            ["progress"] => Some(Route::Progress),
            ["exam"] => Some(Route::Exam),
            ["practice"] => Some(Route::Practice),
            ["service"] => Some(Route::Service),
            ["deck"] => Some(Route::Deck),
            ["write"] => Some(Route::Write),
            ["play"] => Some(Route::Play),
            ["teachers"] => Some(Route::Teachers),
            ["class"] => Some(Route::Class),
            ["embed"] => Some(Route::Builder),
            ["embedding"] => Some(Route::Embedding),
            _ => None,
        };
        route.unwrap_or_else(|| Route::NotFound(path.to_owned()))
    }

    /// Every page that has a file, in the order of the map.
    pub fn all() -> Vec<Route> {
        let mut routes = vec![
            Route::Home,
            Route::Study,
            Route::Cards,
            Route::Tonight,
            Route::Glossary,
            Route::Doubts,
            Route::Search,
            Route::Progress,
            Route::Exam,
            Route::Practice,
            Route::Service,
            Route::Deck,
            Route::Write,
            Route::Play,
            Route::Teachers,
            Route::Class,
            Route::Builder,
            Route::Embedding,
        ];
        for topic in content::open_topics() {
            routes.push(Route::Topic(topic));
            routes.push(Route::TopicCards(topic));
        }
        routes.extend(content::LABS.iter().map(Route::Lab));
        routes
    }

    /// The page of the lab of that id; the map if there is none.
    pub fn lab(id: &str) -> Route {
        content::lab(id).map_or(Route::Home, Route::Lab)
    }
}

/// The query that leads to a doubt.
pub fn doubt_query(id: &str) -> String {
    query::write(&[("doubt", id.to_owned())])
}

/// The query that leads to a term.
pub fn term_query(id: &str) -> String {
    query::write(&[("term", id.to_owned())])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_page_is_found_again_by_its_path() {
        for route in Route::all() {
            assert_eq!(Route::parse(&route.path()), route);
            assert_eq!(Route::parse(&format!("/{}index.html", route.path())), route);
        }
    }

    #[test]
    fn planned_topics_and_strange_paths_are_not_found() {
        for path in ["topics/nothing/", "labs/", "x", "cards/availability/y", "//"] {
            let route = Route::parse(path);
            let is_found = !matches!(route, Route::NotFound(_));
            assert_eq!(is_found, path == "//", "{path}");
        }
    }
}
