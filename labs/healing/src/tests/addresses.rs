//! What URLs and presses mean, shown on single examples.

use faultline_lab_kit::page_state::PageState;
use faultline_lab_tests::page::open;

use crate::HealingConfig;

#[test]
fn a_link_that_changes_what_its_goal_locks_opens_in_play() {
    let opened =
        |pods: u8| -> PageState<HealingConfig> { open(&format!("challenge=healing-two-minutes&pods={pods}&run=8")) };
    assert!(opened(9).mode().goal().is_some());
    assert_eq!(opened(2).to_query(), "pods=2&run=8");
}
