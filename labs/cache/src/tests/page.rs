//! What the lab's page shows and says for a query.

use faultline_lab_tests::page::{RenderedPage, open};
use faultline_lab_tests::texts::check_shown;

use crate::CacheConfig;

const CAPTION: &[&str] = &["stage-caption"];

#[test]
fn a_restart_without_an_outage_does_not_test_recovery() {
    check_shown::<CacheConfig>("room=1000", CAPTION, &["There was no outage"]);
    let verdicts = RenderedPage::new(&open::<CacheConfig>("room=1000")).text_of(&["verdicts"]);
    assert!(verdicts.to_lowercase().contains("not tested"), "{verdicts}");
}
