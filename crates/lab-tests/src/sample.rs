//! How many seeded cases the slow tests run.
//!
//! They run a sample unless `FAULTLINE_LAW_FACTOR` is set. CI sets it to 1, and a larger number multiplies the cases.

use std::env;

/// How many times fewer cases a sample has.
const SAMPLE_DIVISOR: u32 = 8;

fn requested_factor() -> Option<u32> {
    env::var("FAULTLINE_LAW_FACTOR").ok().map(|factor| factor.parse().expect("a whole number"))
}

/// Returns how many times the usual number of cases are run, for a test that needs at least that number.
pub fn factor() -> usize {
    requested_factor().unwrap_or(1) as usize
}

/// Returns the number of cases to run, for a slow test that has `n_cases` in CI.
pub fn n_to_run(n_cases: u32) -> u32 {
    requested_factor().map_or(n_cases.div_ceil(SAMPLE_DIVISOR), |factor| n_cases * factor)
}

/// Like [`n_to_run`], for a test that claims nothing about further cases.
pub fn n_at_most(n_cases: u32) -> u32 {
    n_to_run(n_cases).min(n_cases)
}
