//! The lab's live run.

use faultline_lab_tests::goals::attempt;

use crate::LeaderConfig;

#[test]
fn an_attempt_misses_its_first_open_step_once_it_has_had_time() {
    let missed = |moves, now_ms| attempt::<LeaderConfig>("safe-failover", moves, now_ms).missed;
    assert_eq!(missed("do=", 900), None);
    assert_eq!(missed("do=160 crash r0", 200), None);
    assert_eq!(missed("do=160 crash r0", 400), Some("replication is still asynchronous"));
    assert_eq!(missed("set=160ms acks=1&do=", 400), Some("no leader has crashed since that write"));
    assert_eq!(missed("set=160ms acks=1&do=240 crash r0", 500), None);
}
