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
fn every_question_of_the_notes_has_a_recall_card_with_points_to_tick() {
    let content = faultline_content::load(&project::root().join("content")).expect("the content is valid");
    let catalog = content.catalog();
    for entry in &content.syllabus {
        let id = entry.id.get_ref();
        if ["k8s-", "qa-", "extra-"].iter().any(|prefix| id.starts_with(prefix)) {
            let card = catalog.cards().map(|(_, card)| card).find(|card| Some(&card.id) == entry.card.as_ref());
            let card = card.unwrap_or_else(|| panic!("{id} needs a `card`"));
            assert!(card.kind == content::CardKind::Recall && card.syllabus.contains(id), "{id}");
            assert!(content::plain(&card.answer).matches(". ").count() >= 2, "{id} needs three sentences or more");
        }
    }
}

#[test]
fn released_cards_keep_their_ids() {
    let ids: Vec<&str> = content::published_topics().flat_map(|topic| content::card_ids(topic.id)).copied().collect();
    let missing: Vec<&str> = include_str!("../saved/cards.txt").lines().filter(|id| !ids.contains(id)).collect();
    assert_eq!(missing, Vec::<&str>::new(), "saved answers refer to these cards: restore their ids");
}
