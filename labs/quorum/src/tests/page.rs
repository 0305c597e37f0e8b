//! What the lab's page shows and says for a query.

use faultline_lab_kit::page_state::Move;
use faultline_lab_tests::descriptions::{assert_has, figure, page};
use faultline_lab_tests::instants::{bubbles_of_step, prediction};
use faultline_lab_tests::number_fields::check_bare_fraction;
use faultline_lab_tests::one_picture::{check_drawn, check_one_picture};
use faultline_lab_tests::page::{RenderedPage, open, press};
use faultline_lab_tests::texts::check_shown;
use faultline_platform::content;
use faultline_viz::cluster::instant::UNKNOWN;

use crate::QuorumConfig;

#[test]
fn a_stale_read_is_described_alike_on_the_page_and_in_a_lesson() {
    let query = "r=1&do=0 write c0 r0 x=1;50 partition r0 | r2;60 write c0 r0 x=2;100 read c1 r2 x&at=200ms";
    let expected = "The system has 3 replicas. Writes wait for 2, and reads for 1. A and B hold 2. C holds the old 1. \
                    A’s link to C is cut. Ana uses A. Ana saved 2. Ben uses C. Ben got 1 instead of 2: stale read. \
                    A and B confirmed the latest write. C answered the latest read. The two quorums share no replica.";
    assert_eq!(page::<QuorumConfig>(query).description(), expected);
    assert_eq!(figure::<QuorumConfig>(query), expected);
}

#[test]
fn a_live_quorum_run_names_its_crashes_and_its_clients_cut_links() {
    let text = page::<QuorumConfig>("live=100ms&w=1&do=0 crash r1;0 partition c0 | r2").description();
    assert_has(
        &text,
        &["Writes wait for 1,", "B is down, and holds the old 0.", "C holds the old 0.", "Ana’s link to C is cut."],
    );
}

#[test]
fn the_quorum_rule_is_a_sentence() {
    let verdict = |query| page::<QuorumConfig>(query).spoken_text("result-text");
    assert_has(&verdict("live=100ms&r=2&w=2"), &["R plus W is 4, greater than N, 3.", "every completed write."]);
    assert_has(&verdict("live=100ms&r=1&w=2"), &["R plus W is 3, not greater than N, 3."]);
    assert!(!verdict("live=100ms&r=2&w=2").contains('>'));
}

const CAPTION: &[&str] = &["stage-caption"];

#[test]
fn a_spare_is_named_for_each_replica_that_it_stands_in_for_and_is_drawn_in_a_live_run() {
    let sloppy = "w=3&spares=1&hints=on&lat=2ms&show=quorums&do=0 crash r1;0 crash r2";
    let check = check_shown::<QuorumConfig>;
    check(&format!("{sloppy};1 write c0 r0 x=1&at=30ms"), CAPTION, &["A and D (for B and C) confirmed the 1"]);
    check(sloppy, &["drawer"], &["describe strict quorums"]);
    check(&sloppy.replace("show=quorums", "show=crashes"), &["answers"], &["0 crashes"]);
    check(&format!("live=on&{sloppy}"), &["replica-column"], &["spare", "hint for B", "hint for C"]);
}

#[test]
fn an_availability_that_may_be_a_fraction_is_refused_wherever_it_comes_from() {
    check_bare_fraction::<QuorumConfig>("node");
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    // Only hints, long values and crowds keep the column.
    check_one_picture::<QuorumConfig>("replica-row replica-column");
}

#[test]
fn a_scenario_has_the_row_wherever_it_fits() {
    let is_row = |query: &str| page::<QuorumConfig>(query).has_class("replica-row");
    for query in ["n=3", "n=9", "do=0 partition r1 | r0 r2;1 write c0 r1 x=1;9 read c3 r2 x"] {
        assert!(is_row(query), "{query}");
    }
    for query in ["hints=on&spares=1", "do=0 write c0 r0 question=whatever;1 write c1 r0 answer=so"] {
        assert!(!is_row(query), "{query}");
    }
}

#[test]
fn the_quorum_story_and_every_live_challenge_have_the_row() {
    let exercises = content::exercises("quorum");
    let steps = (0..exercises.story.len()).map(Move::OpenStep);
    let live = exercises.listed().iter().filter(|challenge| challenge.scene.query.contains("live="));
    for opening in steps.chain(live.map(Move::OpenChallenge)).chain([Move::Play]) {
        let state = press(&open::<QuorumConfig>(""), opening);
        assert!(RenderedPage::new(&state).has_class("replica-row"), "{}", state.to_query());
    }
}

#[test]
fn an_example_of_strict_quorums_is_not_claimed_for_sloppy_ones() {
    let has_claim = |more: &str| {
        let page = RenderedPage::at::<QuorumConfig>(&format!("live=on&n=4&w=4&r=1{more}"));
        page.shows(&["more-controls"], "a single crash stops every write")
    };
    assert_eq!(["", "&hints=on&sloppy=on"].map(has_claim), [true, false]);
}

#[test]
fn the_picture_shows_what_decided_the_outcome() {
    let live = "lat=6ms..7ms&timeout=24ms";
    check_drawn::<QuorumConfig>(
        &format!("live=75ms&hints=on&sloppy=on&{live}&do=33.1 crash r0;33.1 crash r1"),
        "hint for A 2",
    );
    check_drawn::<QuorumConfig>(&format!("live=26ms&ben=writes&conflicts=siblings&{live}&do="), "1 Ana 2 Ben");
    check_drawn::<QuorumConfig>(
        "lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c0 r1 x=2;40 read c1 r2 x",
        "1 t=52",
    );
    check_drawn::<QuorumConfig>(
        "repair=async&lat=2ms&do=0 crash r2;1 write c0 r0 x=2;40 restart r2;41 read c1 r1 x",
        "read repair",
    );
    check_drawn::<QuorumConfig>(
        "sync=50ms&lat=2ms&do=0 write c0 r0 x=1;20 crash r2;21 write c0 r0 x=2;40 restart r2",
        "anti-entropy",
    );
    check_drawn::<QuorumConfig>(&format!("live=36ms&{live}&do=0 partition c0 | r2;0 partition c1 | r0 r1"), "C 0");
}

#[test]
fn ben_has_no_answer_while_the_class_votes_on_it() {
    assert_eq!(bubbles_of_step::<QuorumConfig>(3), ["Saved 2", UNKNOWN]);
}

#[test]
fn a_read_that_is_only_not_linearizable_is_marked() {
    let (asked, answered) = prediction::<QuorumConfig>("new-then-old");
    assert_eq!(asked.texts_of_each("bubble"), [UNKNOWN, "Got 2", UNKNOWN]);
    assert!(answered.text_of(&["stage"]).contains("new-old inversion"));
}

#[test]
fn a_scripted_result_stays_until_that_clients_next_request() {
    let is_marked = |more: &str| {
        let steps = "0 write c0 r0 x=1;20 partition r0 r1 | r2;21 write c0 r0 x=2;40 read c1 r2 x";
        let query = faultline_platform::query::encode_query(&format!("r=1&lat=2ms&at=60ms&do={steps};{more}"));
        RenderedPage::new(&open::<QuorumConfig>(&query)).text_of(&["pictures"]).contains("stale read")
    };
    assert_eq!(
        ["60 heal", "60 crash r1", "55 write c0 r0 x=3", "59.5 read c1 r0 x"].map(is_marked),
        [true, true, true, false]
    );
}
