//! Keeps the committed content index up to date. `cargo xtask serve` and `cargo xtask build` also rewrite it.

use expect_test::expect_file;

use crate::project;

#[test]
fn the_committed_index_matches_the_content() {
    let content = faultline_content::load(&project::root().join("content")).map_err(faultline_content::error_lines);
    let content = content.unwrap_or_else(|errors| panic!("{errors}"));
    expect_file![project::root().join("src/content/index.rs")].assert_eq(&faultline_content::generate_index(&content));
}
