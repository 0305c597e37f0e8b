//! What the lab's page shows and says for a query.

use faultline_lab_tests::page::open;

use crate::CommitConfig;

#[test]
fn a_link_opens_a_step_whose_run_has_the_default_settings() {
    let state = open::<CommitConfig>("step=3&scene=default");
    assert!(state.mode().is_same_place(open::<CommitConfig>("step=3").mode()));
    assert_eq!(state.warnings, []);
}
