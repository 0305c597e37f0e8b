//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::check_fixed;
use faultline_lab_tests::page::open;

use crate::AlarmConfig;

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<AlarmConfig>("alarm-under-the-radar", "six", "off");
    check_fixed::<AlarmConfig>("alarm-let-her-sleep", "errors", "10m 10%");
}

#[test]
fn seeking_is_withheld_only_before_a_question_about_the_same_run() {
    let has_question_ahead = |query| open::<AlarmConfig>(query).has_question_ahead();
    assert_eq!(["step=1", "step=5", "mode=play"].map(has_question_ahead), [false; 3]);
}
