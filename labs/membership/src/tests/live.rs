//! The lab's live run.

use faultline_lab_tests::goals::attempt;

use crate::MembershipConfig;

#[test]
fn an_attempt_with_every_step_done_misses_the_goal_itself() {
    let cut = attempt::<MembershipConfig>("late-not-lost", "do=310 partition r1 | r3", 2000);
    assert_eq!(cut.checklist.iter().map(|step| step.is_met).collect::<Vec<_>>(), [true, false]);
    assert_eq!(cut.missed, Some("its heartbeats were lost, and not just late"));
}
