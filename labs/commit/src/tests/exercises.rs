//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::page::RenderedPage;

use crate::CommitConfig;

#[test]
fn a_bank_that_is_set_to_guess_misses_the_non_blocking_goal() {
    let is_reached = |policy| {
        let query = format!("challenge=nobody-waits&keeper=majority&silence={policy}");
        RenderedPage::at::<CommitConfig>(&query).has_class("takeaway")
    };
    assert_eq!(["wait", "ask", "abort", "commit"].map(is_reached), [true, true, false, false]);
}
