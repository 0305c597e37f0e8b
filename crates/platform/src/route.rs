//! The routes and their URL paths.
//!
//! Every route has its own HTML file, so that deep links work on any static host and under any base path. Paths are
//! relative to the site root and end in a slash.

use crate::content::{self, Lab, Sheet, Topic};
use crate::query;

/// The query key and the file name through which `faultline play` passes a run to [`Route::Play`].
pub const CLI_RUN: [&str; 2] = ["given", "given.run"];

/// The query that scrolls [`Route::Course`] to its table of pillars.
pub const PILLARS_QUERY: &str = "show=pillars";
/// The query that opens the dialog for the topics and the date of the exam on [`Route::Quiz`].
pub const PLAN_QUERY: &str = "plan=1";
/// The query that opens the settings and backups on [`Route::Quiz`].
pub const SETTINGS_QUERY: &str = "show=settings";

/// The query key that limits [`Route::TopicCards`] to a round of five cards. Its value is the id of one of the topic's
/// labs.
pub const ROUND_KEY: &str = "round";
/// The query key that limits a page of cards to those with the given ids.
pub const CHOSEN_KEY: &str = "cards";
/// The query of the Quiz page after a teacher's link has chosen its topics.
pub const FROM_TEACHER: &str = "from=teacher";
/// The key in a quiz link for the date of the exam.
pub const EXAM_DATE: &str = "date";

/// A page of the site.
#[derive(Debug, Clone, PartialEq)]
pub enum Route {
    Home,
    /// The gallery of labs.
    Labs,
    /// All topics as one numbered path.
    Course,
    /// The list of the kinds of exercise that can be solved.
    Solve,
    /// The sheet for one of them.
    Sheet(&'static Sheet),
    /// The overview of the quiz cards.
    Quiz,
    Topic(&'static Topic),
    Lab(&'static Lab),
    /// The cards that are due today.
    Study,
    /// The cards of all topics.
    Cards,
    TopicCards(&'static Topic),
    /// The most common interview questions, with model answers.
    InterviewPrep,
    /// The search page, as the target of links to a term.
    Glossary,
    /// Common myths and their corrections, for all topics.
    Myths,
    Search,
    /// The course page, with the student's cards unfolded.
    Progress,
    /// A timed exam, identical for everyone with the same URL.
    Exam,
    /// Rounds of generated calculations.
    Practice,
    /// The capacity calculator for the user's own service.
    CapacityCalculator,
    /// The user's own decks.
    Deck,
    /// The editor in which users script a protocol.
    ProtocolEditor,
    /// The player for a run recorded by the user's own Rust code.
    Play,
    /// The overview of the tools for teachers.
    Teachers,
    /// A lecturer's own course, with its links, exam, export and package.
    OwnCourse,
    /// The same page with the export of cards open, for the selection in the query.
    CardExport,
    /// A class's exam results.
    ClassResults,
    /// The Share dialogue, with the embed options in the query.
    EmbedBuilder,
    /// The embedding guide, with worked examples.
    Embedding,
    /// The version, licence, privacy and citation.
    About,
    /// The accessibility statement.
    Accessibility,
    /// An unknown path, as requested.
    NotFound(String),
}

impl Route {
    /// The pages that the site's header and a lab's menu link to.
    pub const MAIN: [Route; 6] =
        [Route::Labs, Route::Course, Route::Solve, Route::Quiz, Route::Teachers, Route::Search];

    /// Returns the path relative to the site root. It is empty for the home page, and otherwise ends in a slash.
    pub fn path(&self) -> String {
        match self {
            Route::Home => String::new(),
            Route::Labs => "labs/".to_owned(),
            Route::Course => "course/".to_owned(),
            Route::Solve => "solve/".to_owned(),
            Route::Sheet(sheet) => format!("solve/{}/", sheet.id),
            Route::Quiz => "quiz/".to_owned(),
            Route::Topic(topic) => format!("topics/{}/", topic.id),
            Route::Lab(lab) => format!("labs/{}/", lab.id),
            Route::Study => "study/".to_owned(),
            Route::Cards => "cards/".to_owned(),
            Route::TopicCards(topic) => format!("cards/{}/", topic.id),
            Route::InterviewPrep => "tonight/".to_owned(),
            Route::Glossary => "glossary/".to_owned(),
            Route::Myths => "doubts/".to_owned(),
            Route::Search => "search/".to_owned(),
            Route::Progress => "progress/".to_owned(),
            Route::Exam => "exam/".to_owned(),
            Route::Practice => "practice/".to_owned(),
            Route::CapacityCalculator => "service/".to_owned(),
            Route::Deck => "deck/".to_owned(),
            Route::ProtocolEditor => "write/".to_owned(),
            Route::Play => "play/".to_owned(),
            Route::Teachers => "teachers/".to_owned(),
            Route::OwnCourse => "teachers/course/".to_owned(),
            Route::CardExport => "teachers/cards/".to_owned(),
            Route::ClassResults => "class/".to_owned(),
            Route::EmbedBuilder => "embed/".to_owned(),
            Route::Embedding => "embedding/".to_owned(),
            Route::About => "about/".to_owned(),
            Route::Accessibility => "accessibility/".to_owned(),
            Route::NotFound(path) => path.clone(),
        }
    }

    /// Parses a path relative to the site root, ignoring a trailing slash or `index.html`.
    pub fn parse(path: &str) -> Route {
        let clean = path.strip_suffix("index.html").unwrap_or(path).trim_matches('/');
        let parts: Vec<&str> = clean.split('/').collect();
        let published_topic = |id| content::topic(id).filter(|topic| topic.is_published);
        let route = match parts.as_slice() {
            [""] => Some(Route::Home),
            ["labs"] => Some(Route::Labs),
            ["course"] => Some(Route::Course),
            ["solve"] => Some(Route::Solve),
            ["solve", id] => content::sheet(id).map(Route::Sheet),
            ["quiz"] => Some(Route::Quiz),
            ["topics", id] => published_topic(id).map(Route::Topic),
            ["labs", id] => content::lab(id).map(Route::Lab),
            ["study"] => Some(Route::Study),
            ["cards"] => Some(Route::Cards),
            ["cards", id] => published_topic(id).map(Route::TopicCards),
            ["tonight"] => Some(Route::InterviewPrep),
            ["glossary"] => Some(Route::Glossary),
            ["doubts"] => Some(Route::Myths),
            ["search"] => Some(Route::Search),
            ["progress"] => Some(Route::Progress),
            ["exam"] => Some(Route::Exam),
            ["practice"] => Some(Route::Practice),
            ["service"] => Some(Route::CapacityCalculator),
            ["deck"] => Some(Route::Deck),
            ["write"] => Some(Route::ProtocolEditor),
            ["play"] => Some(Route::Play),
            ["teachers"] => Some(Route::Teachers),
            ["teachers", "course"] => Some(Route::OwnCourse),
            ["teachers", "cards"] => Some(Route::CardExport),
            ["class"] => Some(Route::ClassResults),
            ["embed"] => Some(Route::EmbedBuilder),
            ["embedding"] => Some(Route::Embedding),
            ["about"] => Some(Route::About),
            ["accessibility"] => Some(Route::Accessibility),
            _ => None,
        };
        route.unwrap_or_else(|| Route::NotFound(path.to_owned()))
    }

    /// Returns every prerendered route, in course order.
    pub fn all() -> Vec<Route> {
        let mut routes = vec![
            Route::Home,
            Route::Labs,
            Route::Course,
            Route::Solve,
            Route::Quiz,
            Route::Study,
            Route::Cards,
            Route::InterviewPrep,
            Route::Glossary,
            Route::Myths,
            Route::Search,
            Route::Progress,
            Route::Exam,
            Route::Practice,
            Route::CapacityCalculator,
            Route::Deck,
            Route::ProtocolEditor,
            Route::Play,
            Route::Teachers,
            Route::OwnCourse,
            Route::CardExport,
            Route::ClassResults,
            Route::EmbedBuilder,
            Route::Embedding,
            Route::About,
            Route::Accessibility,
        ];
        for topic in content::published_topics() {
            routes.push(Route::Topic(topic));
            routes.push(Route::TopicCards(topic));
        }
        routes.extend(content::LABS.iter().map(Route::Lab));
        routes.extend(content::SHEETS.iter().map(Route::Sheet));
        routes
    }

    /// Returns the route of the lab with this id, or the home page if there is none.
    pub fn lab(id: &str) -> Route {
        content::lab(id).map_or(Route::Home, Route::Lab)
    }
}

/// Returns the query that selects a myth.
pub fn myth_query(id: &str) -> String {
    query::write(&[("doubt", id.to_owned())])
}

/// The query key of the heading at which a lesson opens.
pub const SECTION_KEY: &str = "section";
/// The query with which the list of cards is a revision sheet.
pub const REVISION_SHEET_QUERY: &str = "page=sheet";

/// Returns the query that opens a lesson at the heading with this anchor.
pub fn section_query(anchor: &str) -> String {
    query::write(&[(SECTION_KEY, anchor.to_owned())])
}

/// Returns the query that selects a glossary term.
pub fn term_query(id: &str) -> String {
    query::write(&[("term", id.to_owned())])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_route_round_trips_through_its_path() {
        for route in Route::all() {
            assert_eq!(Route::parse(&route.path()), route);
            assert_eq!(Route::parse(&format!("/{}index.html", route.path())), route);
        }
    }

    #[test]
    fn unknown_paths_are_not_found() {
        for path in ["topics/nothing/", "labs/nothing/", "x", "cards/availability/y", "//"] {
            let route = Route::parse(path);
            let is_found = !matches!(route, Route::NotFound(_));
            assert_eq!(is_found, path == "//", "{path}");
        }
    }
}
