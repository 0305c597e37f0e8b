//! Keeps the committed content index up to date. `cargo xtask serve` and `cargo xtask build` also rewrite it.

use expect_test::expect_file;
use faultline_platform::content;

use crate::project;

#[test]
fn the_committed_index_matches_the_content() {
    expect_file![project::root().join("crates/platform/src/content/index.rs")]
        .assert_eq(&faultline_content::generate_index(faultline_lab_tests::content::authored()));
}

#[test]
fn every_card_of_a_closed_edition_exists_and_new_cards_join_the_next() {
    let editions = &faultline_lab_tests::content::authored().editions;
    assert_eq!(editions.open(), content::CARD_EDITION);
    for card in editions.cards() {
        assert!(content::topic_of_card(card).is_some(), "released exam links need the card {card}");
    }
}
