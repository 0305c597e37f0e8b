//! What the lab reports for particular queries.

use faultline_lab_tests::reports::check_lines;

use crate::SavedConfig;

#[test]
fn the_optimal_checkpoint_interval_credits_youngs_formula() {
    let query = "checkpoint=1m&failure=6h";
    check_lines::<SavedConfig>(query, &["Best time between checkpoints, by Young’s formula: 26 min 50.0 s"], &[]);
}
