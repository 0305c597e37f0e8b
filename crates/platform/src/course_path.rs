//! The course as one path: each topic's labs, then its lesson, then its cards. A lesson would answer a story's questions.
//!
//! The parts in `content/topics.toml` give the order. That of its topic rows differs, because exam links and the order
//! of new cards depend on it.

use crate::content::{self, Lab, PARTS, Part, Topic, rows};
use crate::route::Route;

/// The "Start here" labs in order, each with a name that is short enough for a button on a phone.
pub const CORE_LABS: [(&Lab, &str); 3] =
    [(&rows::QUORUM, "Quorums"), (&rows::CAP, "CAP"), (&rows::AVAILABILITY, "Availability")];

/// Returns a part's published topics in course order.
pub fn topics_in(part: &'static Part) -> impl Iterator<Item = &'static Topic> {
    part.topics.iter().filter_map(|id| content::topic(id)).filter(|topic| topic.is_published)
}

/// Returns the published topics in course order.
pub fn topics() -> impl Iterator<Item = &'static Topic> {
    PARTS.iter().flat_map(topics_in)
}

/// Sorts topics as the course does, followed by the user's own decks.
pub fn in_course_order(given: &[&'static Topic]) -> Vec<&'static Topic> {
    let own = given.iter().copied().filter(|topic| content::is_user_topic(topic));
    topics().filter(|topic| given.contains(topic)).chain(own).collect()
}

/// Returns a topic's labs in course order.
pub fn labs_of(topic: &'static Topic) -> impl Iterator<Item = &'static Lab> {
    topic.labs.iter().filter_map(|id| content::lab(id))
}

/// Returns a topic's pages in order.
pub fn steps_of(topic: &'static Topic) -> impl Iterator<Item = Route> {
    labs_of(topic).map(Route::Lab).chain([Route::Topic(topic), Route::TopicCards(topic)])
}

/// Returns every page of the course in order.
pub fn steps() -> impl Iterator<Item = Route> {
    topics().flat_map(steps_of)
}

/// Returns the page that follows `route`, or `None` if it is the last one or is not part of the course.
pub fn next(route: &Route) -> Option<Route> {
    let mut steps = steps();
    steps.find(|step| step == route)?;
    steps.next()
}

/// Returns the page to open after a lab's story, and a short label for its link.
///
/// The core labs form a cycle, because a student may start with any of them. Any other lab leads to its topic's next
/// lab or its lesson.
pub fn after_story(lab: &str) -> (Route, String) {
    if let Some(at) = CORE_LABS.iter().position(|(core, _)| core.id == lab) {
        let (next, name) = CORE_LABS[(at + 1) % CORE_LABS.len()];
        return (Route::Lab(next), format!("Next: {name}"));
    }
    match next(&Route::lab(lab)) {
        Some(to @ Route::Lab(_)) => (to, "Next lab".to_owned()),
        Some(to) => (to, "Next: Lesson".to_owned()),
        None => (Route::Course, "Next: Course".to_owned()),
    }
}

/// Returns the name of a step for a link such as "Next: Raft consensus lab". Any other route is named as the course.
pub fn label(route: &Route) -> String {
    match route {
        Route::Topic(topic) => format!("{} lesson", topic.title),
        Route::Lab(lab) => format!("{} lab", lab.title),
        Route::TopicCards(topic) => format!("{} quiz cards", topic.n_essential),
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
    fn a_core_story_leads_to_the_next_core_lab() {
        assert_eq!(after_story("quorum"), (Route::lab("cap"), "Next: CAP".to_owned()));
        assert_eq!(after_story("cap").0, Route::lab("availability"));
        assert_eq!(after_story("availability").0, Route::lab("quorum"));
    }

    #[test]
    fn every_story_leads_on_with_a_short_label() {
        for lab in content::LABS {
            let (to, label) = after_story(lab.id);
            assert!(to != Route::Lab(lab) && !matches!(to, Route::TopicCards(_)), "{}", lab.id);
            assert!(label.len() <= 18, "{label}");
        }
    }

    #[test]
    fn a_topic_runs_from_its_labs_through_its_lesson_to_its_cards() {
        let mut expected = Vec::new();
        for topic in PARTS.iter().flat_map(|part| part.topics).filter_map(|id| content::topic(id)) {
            if topic.is_published {
                expected.extend(topic.labs.iter().map(|lab| format!("labs/{lab}/")));
                expected.push(format!("topics/{}/", topic.id));
                expected.push(format!("cards/{}/", topic.id));
            }
        }
        assert_eq!(steps().map(|route| route.path()).collect::<Vec<_>>(), expected);
        assert_eq!(next(&Route::Glossary), None);
    }
}
