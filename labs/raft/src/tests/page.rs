//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::one_picture::check_one_picture;
use faultline_lab_tests::page::{RenderedPage, open};

use crate::RaftConfig;

#[test]
fn leaders_logs_and_beliefs_are_described() {
    let text = page::<RaftConfig>("do=0 write c0 r0 x=1;30 crash r2&at=40ms").description();
    assert_has(
        &text,
        &["Every safety rule is on. A is the leader in term 1.", "C is down.", "from term 1, with commit index"],
    );
}

#[test]
fn trials_wait_for_their_tab() {
    let raft = RenderedPage::new(&open::<RaftConfig>("seed=1")).text_of(&["trials-said"]);
    assert!(!raft.is_empty() && !raft.contains("lost"), "{raft}");
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    check_one_picture::<RaftConfig>("log-table");
}
