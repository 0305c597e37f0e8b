//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::instants::bubbles_of_step;
use faultline_lab_tests::one_picture::{check_drawn, check_one_picture};
use faultline_lab_tests::page::RenderedPage;
use faultline_platform::content;
use faultline_platform::query::encode_query;
use faultline_viz::cluster::instant::UNKNOWN;

use crate::CapConfig;

#[test]
fn cap_says_who_is_cut_off_and_which_guarantee_is_lost() {
    let steps = "0 write c0 r0 x=1;50 partition r0 r1 | r2;60 write c0 r0 x=2;100 read c1 r2 x";
    let open = |side| page::<CapConfig>(&format!("side={side}&do={steps}&at=400ms"));
    assert_eq!(
        open("ap").description(),
        "AP system: always answers. S1 and S2 hold 2. S3 holds the old 1. \
         The network is partitioned: S1 and S2 cannot reach S3. The side of S1 and S2 is marked “Still answers”. \
         The side of S3 is marked “Still answers”. Ana uses S1. Ana saved 2 after 2 ms. Ben uses S3. \
         Ben got 1 instead of 2: stale read."
    );
    assert_has(&open("cp").description(), &["Ben was refused", "S3 is marked “No majority”"]);

    let violated = |side| open(side).spoken_text("violated");
    assert_eq!([violated("cp"), violated("ap"), violated("both")], ["A", "C", ""]);
}

#[test]
fn a_read_says_that_its_value_is_that_of_a_failed_write() {
    let steps = "0 write c0 r0 x=1;50 partition r0 | r1 r2;60 write c0 r0 x=2;150 read c0 r0 x;160 read c1 r1 x";
    let description = page::<CapConfig>(&format!("side=ca&do={steps}&at=155ms")).description();
    assert_has(&description, &["Ana got 2 (a failed write)"]);
}

#[test]
fn an_open_question_hides_the_sides_and_the_triangles_verdict() {
    for query in ["step=2", "step=4", "challenge=even-split", "challenge=minority-refuses"] {
        let page = page::<CapConfig>(query);
        let gives_away = ["side-heading", "stopped-side", "side-band", "violated", "chosen", "scoreboard"];
        assert!(gives_away.iter().all(|class| !page.has_class(class)), "{query}");
    }
}

#[test]
fn a_server_in_the_fog_knows_only_its_own_value() {
    let story = &content::exercises("cap").story;
    let step = story.iter().position(|step| step.has_view(content::ViewOption::Fog)).expect("a step in the fog");
    let text = page::<CapConfig>(&format!("step={}", step + 1)).description();
    assert_has(&text, &["You are S3, and cannot see S1 and S2. S3 holds 1."]);
    assert!(["the old", "S2 hold", "Ana saved"].iter().all(|it| !text.contains(it)), "{text}");
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    check_one_picture::<CapConfig>("two-sides");
}

#[test]
fn an_outdated_balance_or_cart_is_marked_like_any_old_value() {
    let n_old = |steps: &str| {
        let query = encode_query(&format!("side=ap&merge=merge&at=60ms&do={steps}"));
        RenderedPage::at::<CapConfig>(&query).texts_of_each("old").len()
    };
    assert_eq!(n_old("0 write c0 r0 b=100;30 partition r0 | r1 r2;40 withdraw c0 r0 b=80;90 heal"), 2);
    assert_eq!(n_old("0 add c0 r0 cart=milk;30 partition r0 r1 | r2;40 add c0 r0 cart=eggs;90 heal"), 1);
    assert_eq!(n_old("0 add c0 r0 cart=milk;0 add c1 r2 cart=eggs;90 read c0 r0 cart"), 0);
}

#[test]
fn the_picture_shows_what_decided_the_outcome() {
    check_drawn::<CapConfig>("live=48ms&side=ap&workload=value&lat=3ms&timeout=14ms&do=0 partition r0 r1 | r2", "S3 0");
    check_drawn::<CapConfig>("lat=50ms&timeout=500ms&do=0 write c0 r0 x=1;300 read c1 r1 x&at=502ms", "after 202");
    check_drawn::<CapConfig>("story=cart&at=492ms", "no bread");
    check_drawn::<CapConfig>("story=cart&at=492ms", "lost write");
    check_drawn::<CapConfig>("story=bank&at=140ms", "stale balance");
    check_drawn::<CapConfig>(
        "live=45ms&side=ap&story=bank&lat=3ms&timeout=14ms&do=0 partition r0 | r1 r2",
        "Ben Withdrew 80",
    );
    check_drawn::<CapConfig>("side=cp&do=0 write c0 r0 x=1;30 partition r0 > r1 r2&at=31ms", "one-way partition");
}

#[test]
fn the_overdraft_is_the_withdrawal_from_a_stale_balance() {
    let query = "story=bank&side=ap&lat=2ms&timeout=20ms&at=58ms&do=0 write c0 r0 balance=100;\
                 20 partition r0 c0 | r1 r2 c1;25 withdraw c0 r0 balance=80;25 withdraw c1 r1 balance=80;60 heal";
    assert_has(&page::<CapConfig>(query).description(), &["Ana withdrew 80: stale balance"]);
    check_drawn::<CapConfig>(query, "Ben Withdrew 80");
}

#[test]
fn neither_of_two_concurrent_carts_is_the_old_one() {
    let query = "story=cart&side=ap&merge=merge&at=100ms&do=0 add c0 r0 cart=milk;30 partition r0 c0 | r1 r2 c1;\
                 40 add c0 r0 cart=bread;41 add c1 r1 cart=eggs;110 heal;220 read c0 r0 cart";
    let description = page::<CapConfig>(query).description();
    assert!(description.contains("bread") && !description.contains("the old"), "{description}");
}

#[test]
fn ben_has_no_answer_while_the_class_votes_on_it() {
    assert_eq!(bubbles_of_step::<CapConfig>(5), ["Saved 2", UNKNOWN]);
}
