//! Keeps the committed content index up to date. `cargo xtask serve` and `cargo xtask build` also rewrite it.

use expect_test::expect_file;

use crate::{evidence, project};

#[test]
fn the_committed_index_matches_the_content() {
    expect_file![project::root().join("src/content/index.rs")]
        .assert_eq(&faultline_content::generate_index(evidence::authored()));
}
