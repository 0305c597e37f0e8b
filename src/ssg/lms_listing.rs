//! The course listing from which xtask builds one LMS package per topic.
//!
//! ```text
//! topic   cap    CAP and consistency    What must be given up …
//! step    lab    labs/cap/              CAP
//! step    read   topics/cap/            CAP and consistency
//! step    cards  cards/cap/             Cards: CAP and consistency
//! also    labs/quorum/
//! chunk   studying
//! words   concept-cap.bin
//! card    eventual-which-value          marked
//! ```
//!
//! Each protocol editor challenge is also a course, with one step and one card. The card counts as known once the page
//! reports the challenge solved.
//!
//! ```text
//! challenge   wait-for-two   Synchronous replication   Ana writes to server A …
//! step        task           write/         Synchronous replication
//! card        wait-for-two   marked
//! ```
//!
//! Each line is a tab-separated record. This is all that xtask knows about the course content. `step` lines are the
//! pages that the student goes through, and `also` lines are pages that the text or a lab's buttons link to.
//! `chunk` lines name the code that those pages may load. A card is either marked automatically (`marked`) or
//! self-assessed (`told`).
//!
//! Other topics that the text mentions are not included, since they have their own packages.

use std::collections::BTreeSet;

use faultline_script::challenges::{CHALLENGES, Challenge};

use crate::app::chunks::Chunk;
use crate::content::{self, CardKind, TextBundle, Topic};
use crate::lab_kit::real_system::catalogue::EXHIBITS;
use crate::lab_kit::sections::history_link::HISTORY_LAB;
use crate::platform::course_path;
use crate::platform::route::Route;

/// The labs that offer "Open this run as a history".
const LABS_WITH_HISTORIES: [&str; 6] = ["cap", "families", "multi_leader", "quorum", "raft", "single_leader"];

/// Returns the listing for all published topics in the course's order, followed by all challenges.
pub fn listing() -> String {
    course_path::topics().map(topic_course).chain(CHALLENGES.iter().map(challenge_course)).collect()
}

fn challenge_course(challenge: &Challenge) -> String {
    let Challenge { name, title, question, .. } = challenge;
    [
        line(&["challenge", name, title, question]),
        chunk_lines([&Route::ProtocolEditor]),
        line(&["step", "task", &Route::ProtocolEditor.path(), title]),
        line(&["card", name, "marked"]),
    ]
    .concat()
}

fn topic_course(topic: &'static Topic) -> String {
    let own_labs: Vec<Route> = topic.labs.iter().filter_map(|id| content::lab(id)).map(Route::Lab).collect();
    let mut steps: Vec<_> = own_labs.iter().map(|lab| ("lab", lab.clone())).collect();
    steps.push(("read", Route::Topic(topic)));
    steps.push(("cards", Route::TopicCards(topic)));

    let all_labs = with_button_targets([own_labs.clone(), linked_labs(topic)].concat());
    let other_labs = all_labs.iter().filter(|lab| !own_labs.contains(lab)).cloned();
    let linked: Vec<Route> = other_labs.chain([Route::Glossary]).collect();

    let mut lines = line(&["topic", topic.id, topic.title, content::outline(topic).question]);
    for (kind, route) in &steps {
        lines += &line(&["step", kind, &route.path(), &route.title()]);
    }
    for route in &linked {
        lines += &line(&["also", &route.path()]);
    }
    lines += &chunk_lines(steps.iter().map(|(_, route)| route).chain(&linked));
    lines += &words_lines(topic, &all_labs);
    lines + &card_lines(topic)
}

/// Lists a topic's text bundles, and the exercises and embed options of each of `labs`.
fn words_lines(topic: &'static Topic, labs: &[Route]) -> String {
    let bundles = topic_bundles(topic).map(|bundle| format!("{}.bin", bundle.name()));
    let labs = content::LABS.iter().filter(|lab| labs.contains(&Route::Lab(lab)));
    let lab_files = labs.flat_map(|lab| [content::exercises_file(lab.id), format!("lab-{}.txt", lab.id)]);
    bundles.into_iter().chain(lab_files).map(|file| line(&["words", &file])).collect()
}

fn card_lines(topic: &'static Topic) -> String {
    let mut lines = String::new();
    for card in TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards) {
        let marking = if card.kind == CardKind::Recall { "told" } else { "marked" };
        lines += &line(&["card", &card.id, marking]);
    }
    lines
}

/// Lists the chunks of some pages, and the shared chunks that they may load.
fn chunk_lines<'a>(routes: impl IntoIterator<Item = &'a Route>) -> String {
    let chunks = routes.into_iter().map(Chunk::for_route);
    let names: BTreeSet<&str> = chunks.flat_map(|chunk| chunk.shared_chunks().chain([chunk.name()])).collect();
    names.into_iter().map(|name| line(&["chunk", name])).collect()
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

/// Formats a tab-separated line, replacing tabs and newlines within values.
fn line(values: &[&str]) -> String {
    let values: Vec<String> = values.iter().map(|value| value.replace(['\t', '\n'], " ")).collect();
    format!("{}\n", values.join("\t"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn course(id: &str) -> String {
        topic_course(content::topic(id).expect("a topic"))
    }

    #[test]
    fn a_course_lists_labs_then_lesson_then_cards() {
        let steps: Vec<String> =
            course("quorums").lines().filter(|line| line.starts_with("step")).map(str::to_owned).collect();
        let expect = ["lab\tlabs/quorum/", "lab\tlabs/families/", "read\ttopics/quorums/", "cards\tcards/quorums/"];
        assert_eq!(steps.len(), expect.len(), "{steps:?}");
        for (step, expect) in steps.iter().zip(expect) {
            assert!(step.starts_with(&format!("step\t{expect}\t")), "{step}");
        }
    }

    #[test]
    fn linked_labs_are_included() {
        let cap = course("cap");
        assert!(cap.contains("also\tlabs/quorum/\n") && cap.contains("also\tglossary/\n"), "{cap}");
        assert!(!cap.contains("also\tlabs/cap/"), "a step is not listed twice");
        assert!(!course("scaling").contains("labs/cap/"), "its text does not link there");
    }

    #[test]
    fn the_labs_behind_a_labs_buttons_are_included() {
        for (topic, labs) in [
            ("single-leader", &["history"][..]),
            ("quorums", &["history"]),
            ("cap", &["history", "single_leader", "raft"]),
            ("consensus", &["history", "single_leader"]),
        ] {
            let listed = course(topic);
            for lab in labs {
                let lines = [format!("\t{}", Route::lab(lab).path()), format!("words\tlab-{lab}.txt\n")];
                assert!(lines.iter().all(|line| listed.contains(line)), "{topic} lacks {lab}");
            }
        }
        assert!(EXHIBITS.iter().flat_map(|it| it.labs).all(|lab| LABS_WITH_HISTORIES.contains(lab)));
    }

    #[test]
    fn a_course_lists_the_chunks_of_its_pages() {
        let cap = course("cap");
        for chunk in ["reading", "cap", "quorum", "studying", "definition", "real_system"] {
            assert!(cap.contains(&format!("chunk\t{chunk}\n")), "{chunk}");
        }
        assert!(!cap.contains("chunk\tteaching\n"), "{cap}");
    }

    #[test]
    fn each_challenge_is_a_course_with_a_unique_name() {
        for challenge in &CHALLENGES {
            assert!(content::topic(challenge.name).is_none(), "{}: a topic has the same id", challenge.name);
            let listed = challenge_course(challenge);
            assert_eq!(listed.lines().count(), 5);
            assert!(listed.contains("chunk\tdefinition\nchunk\twriting\n"), "{listed}");
        }
        assert!(listing().ends_with("step\ttask\twrite/\tRaft\ncard\traft\tmarked\n"));
    }

    #[test]
    fn every_card_is_in_the_course_of_its_topic() {
        for topic in content::published_topics() {
            let listed = topic_course(topic);
            assert_eq!(listed.lines().filter(|line| line.starts_with("card\t")).count(), topic.n_cards, "{}", topic.id);
            assert!(listed.lines().all(|line| !line.contains("\t\t") && !line.ends_with('\t')), "{listed}");
        }
    }
}
