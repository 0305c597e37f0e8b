//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::check_fixed;

use crate::OnceConfig;

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<OnceConfig>("once-whatever-happens", "error", "forgotten");
    check_fixed::<OnceConfig>("lost-though-done-is-last", "tries", "1");
}
