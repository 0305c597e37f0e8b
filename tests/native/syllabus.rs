//! Every syllabus entry is covered by a card, and released cards keep their ids.

use faultline::content;

use crate::project;

#[test]
fn every_entry_of_the_syllabus_has_a_card() {
    let content = faultline_content::load(&project::root().join("content")).expect("the content has no fault");
    assert!(!content.syllabus.is_empty());
    assert_eq!(content.uncovered(), Vec::<&str>::new(), "name these in `syllabus` of a card");
}

#[test]
fn a_card_that_was_released_keeps_its_id() {
    let ids: Vec<&str> = content::open_topics().flat_map(|topic| content::card_ids(topic.id)).copied().collect();
    let lost: Vec<&str> = include_str!("../saved/cards.txt").lines().filter(|id| !ids.contains(id)).collect();
    assert_eq!(lost, Vec::<&str>::new(), "students' answers name these cards: give them their ids back");
}
