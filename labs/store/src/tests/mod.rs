//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod briefs;
mod cases;
mod laws;
mod page;
mod reports;
mod runs;
mod why;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::why::raw::RawRun;
use faultline_lab_tests::{lab_tests, outcomes, why_tests};
use faultline_model::partitioning::store::StoreRun;

use crate::StoreConfig;

const KEY_NOTES: KeyNotes = KeyNotes {
    unlabelled: &[("test", "Answer to a brief")],
    described_by_hand: &["ring", "tokens", "keys", "join", "down", "cut", "lag", "test"],
};

lab_tests!(StoreConfig, KEY_NOTES);
why_tests!(StoreConfig, raw_runs);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<StoreConfig>();
}

fn raw_runs(config: &StoreConfig) -> Vec<RawRun> {
    vec![RawRun::from_store(&StoreRun::new(&config.scenario, config.now()))]
}
