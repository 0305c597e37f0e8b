//! The listing of the topics and challenges that an LMS package can contain, as JSON.
//!
//! xtask turns each course's `needs` into a list of files, and `static/package.js` reads the rest. A challenge is a
//! course with one step and one card, which counts as known once the page reports the challenge solved.
//!
//! Other topics that a topic's text mentions are not included, since they have their own packages.

use std::collections::BTreeSet;

use faultline_lab_kit::real_system::catalogue::EXHIBITS;
use faultline_lab_kit::sections::history_link::HISTORY_LAB;
use faultline_platform::content::{self, CardKind, TextBundle, Topic};
use faultline_platform::course_path;
use faultline_platform::route::Route;
use faultline_script::challenges::{CHALLENGES, Challenge};
use serde::Serialize;

use crate::app::chunks::Chunk;

/// The labs that offer "Open this run as a history".
const LABS_WITH_HISTORIES: [&str; 6] = ["cap", "families", "multi_leader", "quorum", "raft", "single_leader"];

/// A topic or a challenge.
#[derive(Serialize)]
struct Course {
    /// `topic` or `challenge`.
    subject: &'static str,
    id: &'static str,
    title: &'static str,
    /// The question that the course answers.
    question: &'static str,
    /// The pages that the student works through, in order.
    steps: Vec<Step>,
    /// The paths of the other pages that the text or a lab's buttons link to.
    also: Vec<String>,
    /// Each card's id, and whether the app marks the answer. Otherwise students mark themselves.
    cards: Vec<(String, bool)>,
    needs: Needs,
}

#[derive(Serialize)]
struct Step {
    /// `lab`, `read`, `cards` or `task`.
    kind: &'static str,
    path: String,
    title: String,
}

/// What a course's package must contain.
#[derive(Serialize)]
struct Needs {
    pages: Vec<String>,
    /// The chunks of those pages, and the shared chunks that they may load.
    chunks: BTreeSet<&'static str>,
    /// The file names of the content bundles that they fetch.
    bundles: Vec<String>,
}

impl Needs {
    fn new(routes: &[Route], bundles: Vec<String>) -> Needs {
        let chunks = routes.iter().map(Chunk::for_route);
        Needs {
            pages: routes.iter().map(Route::path).collect(),
            chunks: chunks.flat_map(|chunk| chunk.shared_chunks().chain([chunk.name()])).collect(),
            bundles,
        }
    }
}

/// Returns the listing for all published topics in the course's order, followed by all challenges.
pub fn listing() -> String {
    let topics = course_path::topics().map(topic_course);
    let courses: Vec<Course> = topics.chain(CHALLENGES.iter().map(challenge_course)).collect();
    serde_json::to_string(&courses).expect("a course has no map with keys other than strings")
}

fn challenge_course(challenge: &Challenge) -> Course {
    let editor = Route::ProtocolEditor;
    Course {
        subject: "challenge",
        id: challenge.name,
        title: challenge.title,
        question: challenge.question,
        steps: vec![Step { kind: "task", path: editor.path(), title: challenge.title.to_owned() }],
        also: Vec::new(),
        cards: vec![(challenge.name.to_owned(), true)],
        needs: Needs::new(&[editor], Vec::new()),
    }
}

fn topic_course(topic: &'static Topic) -> Course {
    let own_labs: Vec<Route> = topic.labs.iter().filter_map(|id| content::lab(id)).map(Route::Lab).collect();
    let mut steps: Vec<_> = own_labs.iter().map(|lab| ("lab", lab.clone())).collect();
    steps.push(("read", Route::Topic(topic)));
    steps.push(("cards", Route::TopicCards(topic)));

    let all_labs = with_button_targets([own_labs.clone(), linked_labs(topic)].concat());
    let other_labs = all_labs.iter().filter(|lab| !own_labs.contains(lab)).cloned();
    let linked: Vec<Route> = other_labs.chain([Route::Glossary]).collect();
    let pages: Vec<Route> = steps.iter().map(|(_, route)| route).chain(&linked).cloned().collect();
    let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);

    Course {
        subject: "topic",
        id: topic.id,
        title: topic.title,
        question: content::outline(topic).question,
        steps: steps.into_iter().map(|(kind, route)| Step { kind, path: route.path(), title: route.title() }).collect(),
        also: linked.iter().map(Route::path).collect(),
        cards: cards.iter().map(|card| (card.id.to_string(), card.kind != CardKind::Recall)).collect(),
        needs: Needs::new(&pages, bundle_files(topic, &all_labs)),
    }
}

/// Lists a topic's text bundles, and the exercises and embed options of each of `labs`.
fn bundle_files(topic: &'static Topic, labs: &[Route]) -> Vec<String> {
    let bundles = topic_bundles(topic).map(|bundle| format!("{}.bin", bundle.name()));
    let labs = content::LABS.iter().filter(|lab| labs.contains(&Route::Lab(lab)));
    let lab_files = labs.flat_map(|lab| [content::exercises_file(lab.id), format!("lab-{}.txt", lab.id)]);
    bundles.into_iter().chain(lab_files).collect()
}

fn topic_bundles(topic: &'static Topic) -> [TextBundle; 3] {
    [TextBundle::Concept(topic), TextBundle::Cards(topic), TextBundle::Glossary]
}

/// Returns the labs that a topic's text refers to in any field.
fn linked_labs(topic: &'static Topic) -> Vec<Route> {
    // Searching the `Debug` output covers every field, including future ones. The glossary is skipped because all
    // topics share it.
    let source =
        topic_bundles(topic).into_iter().take(2).filter_map(TextBundle::texts).map(|texts| format!("{texts:?}"));
    let source: String = source.collect();
    let is_named = |id: &str| {
        ["Lab(\"", "lab: \"", "lab: Some(\""].iter().any(|pattern| source.contains(&format!("{pattern}{id}\"")))
    };
    content::LABS.iter().filter(|lab| is_named(lab.id)).map(Route::Lab).collect()
}

/// Returns `labs` and all labs that their buttons lead to, in teaching order.
fn with_button_targets(mut labs: Vec<Route>) -> Vec<Route> {
    let mut next = 0;
    while let Some(Route::Lab(lab)) = labs.get(next) {
        let id = lab.id;
        // "Simulate the same steps" opens the lab that can replay a recording.
        let simulators = EXHIBITS.iter().filter(|it| it.labs.contains(&id)).map(|it| it.scenario.lab);
        for target in simulators.chain(LABS_WITH_HISTORIES.contains(&id).then_some(HISTORY_LAB)).map(Route::lab) {
            if !labs.contains(&target) {
                labs.push(target);
            }
        }
        next += 1;
    }
    content::LABS.iter().map(Route::Lab).filter(|lab| labs.contains(lab)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn course(id: &str) -> Course {
        topic_course(content::topic(id).expect("a topic"))
    }

    #[test]
    fn a_course_lists_labs_then_lesson_then_cards() {
        let steps: Vec<String> =
            course("quorums").steps.iter().map(|step| format!("{} {}", step.kind, step.path)).collect();
        assert_eq!(steps, ["lab labs/quorum/", "lab labs/families/", "read topics/quorums/", "cards cards/quorums/"]);
    }

    #[test]
    fn linked_labs_are_included() {
        let links_to = |topic: &str, path: &str| course(topic).also.iter().any(|linked| linked == path);
        assert!(links_to("cap", "labs/quorum/") && links_to("cap", "glossary/"));
        assert!(!links_to("cap", "labs/cap/"), "a step is not listed twice");
        assert!(!links_to("scaling", "labs/cap/"), "its text does not link there");
    }

    #[test]
    fn the_labs_behind_a_labs_buttons_are_included() {
        for (topic, labs) in [
            ("single-leader", &["history"][..]),
            ("quorums", &["history"]),
            ("cap", &["history", "single_leader", "raft"]),
            ("consensus", &["history", "single_leader"]),
        ] {
            let Needs { pages, bundles, .. } = course(topic).needs;
            for lab in labs {
                assert!(pages.contains(&Route::lab(lab).path()), "{topic} lacks the page of {lab}");
                assert!(bundles.contains(&format!("lab-{lab}.txt")), "{topic} lacks the options of {lab}");
            }
        }
        assert!(EXHIBITS.iter().flat_map(|it| it.labs).all(|lab| LABS_WITH_HISTORIES.contains(lab)));
    }

    #[test]
    fn a_course_lists_the_chunks_of_its_pages() {
        let chunks = course("cap").needs.chunks;
        for chunk in ["reading", "cap", "quorum", "studying", "definition", "real_system"] {
            assert!(chunks.contains(chunk), "{chunk}");
        }
        assert!(!chunks.contains("teaching"), "{chunks:?}");
    }

    #[test]
    fn each_challenge_is_a_course_with_a_unique_name() {
        for challenge in &CHALLENGES {
            assert!(content::topic(challenge.name).is_none(), "{}: a topic has the same id", challenge.name);
        }

        let courses: Vec<Value> = serde_json::from_str(&listing()).expect("valid JSON");
        let expected = json!({
            "subject": "challenge", "id": "raft", "title": "Raft", "question": CHALLENGES[CHALLENGES.len() - 1].question,
            "steps": [{ "kind": "task", "path": "write/", "title": "Raft" }], "also": [], "cards": [["raft", true]],
            "needs": { "pages": ["write/"], "chunks": ["definition", "files", "writing"], "bundles": [] },
        });
        assert_eq!(courses.last(), Some(&expected));
    }

    #[test]
    fn every_card_is_in_the_course_of_its_topic() {
        for topic in content::published_topics() {
            let course = topic_course(topic);
            assert_eq!(course.cards.len(), topic.n_cards, "{}", topic.id);
            assert!(!course.question.is_empty(), "{}", topic.id);
        }
    }
}
