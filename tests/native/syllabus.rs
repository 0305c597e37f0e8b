//! Every syllabus entry is covered by a card, and released cards keep their ids.

use faultline_platform::content;

use crate::project;

#[test]
fn every_syllabus_entry_has_an_essential_card_and_a_lesson_section() {
    let content = faultline_content::load(&project::root().join("content")).expect("the content is valid");
    assert!(!content.syllabus.is_empty());
    assert_eq!(content.uncovered(), Vec::<&str>::new(), "add these to an essential card's `syllabus`");
    let blocks: Vec<_> = content.topics.iter().flat_map(|topic| &topic.concept).collect();
    for id in content.syllabus.iter().map(|entry| entry.id.get_ref()) {
        let teaches =
            |block: &&content::Block| matches!(block, content::Block::Heading { covers, .. } if covers.contains(id));
        assert!(blocks.iter().any(teaches), "add {id} to a heading's `covers`");
    }
}

#[test]
fn only_released_editions_ask_trivia() {
    let rebalancing = content::TextBundle::Cards(content::topic("rebalancing").unwrap()).texts().unwrap();
    let card = rebalancing.cards.iter().find(|card| card.id == "ring-hundred-tokens").unwrap();
    assert_eq!([2, content::CARD_EDITION].map(|edition| content::is_in_edition(card, edition)), [true, false]);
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
            assert!(content::ESSENTIAL_CARDS.concat().contains(&card.id.as_str()), "{id} needs an essential card");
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
