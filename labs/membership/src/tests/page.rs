//! What the lab's page shows and says for a query.

use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::instants::{check_from, prediction};
use faultline_lab_tests::page::{RenderedPage, open};
use faultline_lab_tests::texts::check_shown;
use faultline_platform::query::encode_query;

use crate::MembershipConfig;

#[test]
fn leaders_logs_and_beliefs_are_described() {
    let text = page::<MembershipConfig>("do=100 crash r3&at=200ms").description();
    assert_has(&text, &["servers watch each other. D has crashed. It is thought alive by A, B, C, E"]);
}

const CAPTION: &[&str] = &["stage-caption"];

#[test]
fn beside_a_cut_link_the_expected_figures_say_that_they_cover_random_loss_only() {
    let query =
        |loss| format!("live=900ms&watch=monitor&every=100ms&silence=250ms&do=310 partition r0 | r3&loss={loss}");
    let check = check_shown::<MembershipConfig>;
    check(&query(0), CAPTION, &["lost at the cut link"]);
    check(&query(0), &["lab"], &["This leaves out cut links and delays."]);
    check(&query(10), &["lab"], &["after 2 random losses in a row", "Expected from random loss alone"]);
}

#[test]
fn trials_wait_for_their_tab() {
    let membership = RenderedPage::new(&open::<MembershipConfig>("seed=1")).text_of(&["drawers"]);
    assert!(membership.contains("Gossip in larger clusters") && !membership.contains("Among "), "{membership}");
}

#[test]
fn every_instant_of_the_default_live_run_is_described_truly() {
    check_from::<MembershipConfig>(&encode_query(MembershipConfig::LIVE_QUERY));
}

#[test]
fn routine_messages_count_as_something_happening() {
    let (_, answered) = prediction::<MembershipConfig>("all-watch-all");
    let caption = answered.text_of(&["stage-caption"]);
    assert!(caption.contains("D has sent 24 heartbeats"), "{caption}");
}
