//! Every syllabus entry is covered by a card, and released cards keep their ids.

use faultline::content;

use crate::project;

#[test]
fn every_syllabus_entry_has_a_card() {
    let content = faultline_content::load(&project::root().join("content")).expect("the content is valid");
    assert!(!content.syllabus.is_empty());
    assert_eq!(content.uncovered(), Vec::<&str>::new(), "add these to a card's `syllabus`");
}

#[test]
fn released_cards_keep_their_ids() {
    let ids: Vec<&str> = content::published_topics().flat_map(|topic| content::card_ids(topic.id)).copied().collect();
    let missing: Vec<&str> = include_str!("../saved/cards.txt").lines().filter(|id| !ids.contains(id)).collect();
    assert_eq!(missing, Vec::<&str>::new(), "saved answers refer to these cards: restore their ids");
}
