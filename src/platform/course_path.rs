//! The course as one path: each topic's lesson, then its labs, then its cards.
//!
//! The parts in `content/topics.toml` give the order. That of its topic rows differs, because exam links and the order
//! of new cards depend on it.

use crate::content::{self, Lab, PARTS, Part, Topic};
use crate::platform::route::Route;

/// Returns a part's published topics in course order.
pub fn topics_in(part: &'static Part) -> impl Iterator<Item = &'static Topic> {
    part.topics.iter().filter_map(|id| content::topic(id)).filter(|topic| topic.is_published)
}

/// Returns the published topics in course order.
pub fn topics() -> impl Iterator<Item = &'static Topic> {
    PARTS.iter().flat_map(topics_in)
}

/// Returns a topic's labs in course order.
pub fn labs_of(topic: &'static Topic) -> impl Iterator<Item = &'static Lab> {
    topic.labs.iter().filter_map(|id| content::lab(id))
}

/// Returns every page of the course in order.
pub fn steps() -> impl Iterator<Item = Route> {
    let mut steps = Vec::new();
    for topic in topics() {
        steps.push(Route::Topic(topic));
        for lab in labs_of(topic) {
            steps.push(Route::Lab(lab));
        }
        steps.push(Route::TopicCards(topic));
    }
    steps.into_iter()
}

/// Returns the page that follows `route`, or `None` if it is the last one or is not part of the course.
pub fn next(route: &Route) -> Option<Route> {
    let mut steps = steps();
    steps.find(|step| step == route)?;
    steps.next()
}

/// Returns the name of a step for a link such as "Next: Raft consensus lab". Any other route is named as the course.
pub fn label(route: &Route) -> String {
    match route {
        Route::Topic(topic) => topic.title.to_owned(),
        Route::Lab(lab) => format!("{} lab", lab.title),
        Route::TopicCards(topic) => format!("{} quiz cards", topic.n_cards),
        _ => "course overview".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn following_next_visits_every_lesson_lab_and_set_of_cards_once() {
        let path = std::iter::successors(steps().next(), next).take(1_000);
        let mut visited: Vec<String> = path.map(|route| route.path()).collect();
        let is_step = |route: &Route| matches!(route, Route::Topic(_) | Route::Lab(_) | Route::TopicCards(_));
        let mut all: Vec<String> = Route::all().into_iter().filter(is_step).map(|route| route.path()).collect();
        visited.sort();
        all.sort();
        assert_eq!(visited, all);
    }

    #[test]
    fn a_topic_runs_from_its_lesson_through_its_labs_to_its_cards() {
        let mut expected = Vec::new();
        for topic in PARTS.iter().flat_map(|part| part.topics).filter_map(|id| content::topic(id)) {
            if topic.is_published {
                expected.push(format!("topics/{}/", topic.id));
                expected.extend(topic.labs.iter().map(|lab| format!("labs/{lab}/")));
                expected.push(format!("cards/{}/", topic.id));
            }
        }
        assert_eq!(steps().map(|route| route.path()).collect::<Vec<_>>(), expected);
        assert_eq!(next(&Route::Glossary), None);
    }
}
