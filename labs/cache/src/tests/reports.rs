//! What the lab reports for particular queries.

use faultline_lab_tests::reports::check_says;

use crate::CacheConfig;

#[test]
fn a_formula_that_does_not_apply_is_left_out() {
    check_says::<CacheConfig>("show=rules&room=1", &["LFU: 1.7 % hits ± 0.0;"], &[]);
}
