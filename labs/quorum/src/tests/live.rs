//! The lab's live run.

use faultline_lab_kit::cluster::live::unaided::unaided_counts;
use faultline_lab_kit::page_state::{Action, scene};
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_tests::page::open;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Place;

use crate::QuorumConfig;

#[test]
fn a_pause_is_recorded_wherever_it_is_in_the_run() {
    // The playhead, how far the run has advanced, and the end that the link must have.
    for (at, reached, until) in [(300, 300, 300), (200, 200, 200), (250, 300, 300), (100, 100, 200)] {
        let [at, reached, until] = [at, reached, until].map(Tick::from_millis);
        let paused = open::<QuorumConfig>("live=200ms").reduce(Action::Pause(Place { at, reached }));
        let config = paused.scene();
        assert_eq!((config.scenario().at, config.scenario().live.until), (Some(at), Some(until)));
    }
}

#[test]
fn only_quorums_that_can_miss_each_other_give_stale_reads_unaided() {
    let n_stale = |r: u8| {
        let query = format!("live=80ms&r={r}&lat=6ms..7ms&timeout=24ms&do=1 partition c0 | r2");
        let counts = unaided_counts(&scene::parse::<QuorumConfig>(&query));
        counts.into_iter().find(|(name, _)| *name == "stale_reads").expect("the lab counts them").1
    };
    assert!(n_stale(1) > 0);
    assert_eq!(n_stale(2), 0);
}
