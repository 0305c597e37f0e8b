//! The native half of the native/wasm parity test. The browser tests compare with the same golden file.

#[path = "../parity/mod.rs"]
mod shared;

#[test]
fn reports_match_the_golden_file() {
    expect_test::expect_file!["../parity/reports.txt"].assert_eq(&shared::reports(crate::reports::report));
}
