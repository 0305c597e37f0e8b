//! Checks of how a lab's settings are read from a query, and written to one.

use expect_test::Expect;
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::query::{self, QueryWarning};
use proptest::prelude::*;

/// Parses an unencoded query and compares its canonical form and warnings with the snapshot.
pub fn check<C: Config>(query: &str, expect: Expect) {
    let (config, warnings) = C::from_query(&query::encode_query(query));
    let warnings: Vec<String> = warnings.iter().map(QueryWarning::to_string).collect();
    expect.assert_eq(&format!("{}\n{}", config.to_query(), warnings.join("\n")));
}

/// Asserts that the configuration parsed from `query` round-trips through its own query without warnings.
pub fn assert_query_round_trip<C: Config + std::fmt::Debug>(query: &str) -> Result<(), TestCaseError> {
    let (config, _) = C::from_query(query);
    let (reparsed, warnings) = C::from_query(&config.to_query());
    prop_assert_eq!(reparsed, config);
    prop_assert_eq!(warnings, vec![]);
    Ok(())
}
