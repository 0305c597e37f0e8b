//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::check_fixed;

use crate::BalancingConfig;

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<BalancingConfig>("balancing-around-the-failure", "n", "100");
}
