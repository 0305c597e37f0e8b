//! A lab's settings survive a link, whatever the link held.

use std::fmt::Debug;

use faultline_lab_kit::settings::setting::Config;
use proptest::prelude::*;
use proptest::sample::Index;

use crate::settings;

/// Keys that are in no lab's table, or only in some: the fingerprint, and the aliases of the service inputs.
const OTHER_KEYS: [&str; 4] = ["trace", "servers", "work", "timeout"];

/// Generates a value. Some have no punctuation, which most settings reject.
fn value() -> impl Strategy<Value = String> {
    prop_oneof!["[a-zA-Z0-9%|>+. ,;:=/()$-]{0,20}", "[a-z0-9]{0,9}"]
}

fn assert_round_trip<C: Config + Debug>(pairs: &[(Index, String)]) -> Result<(), TestCaseError> {
    let keys: Vec<&str> = C::SETTINGS.iter().map(|setting| setting.key).chain(OTHER_KEYS).collect();
    let pairs: Vec<String> = pairs.iter().map(|(key, value)| format!("{}={value}", key.get(&keys))).collect();
    let query = pairs.join("&");
    settings::assert_query_round_trip::<C>(&query)
        .map_err(|error| TestCaseError::fail(format!("{}?{query}: {error}", C::LAB)))
}

/// Checks that any query gives a config whose own query gives it again.
pub fn check<C: Config + Debug>() {
    proptest!(|(pairs in prop::collection::vec((any::<Index>(), value()), 0..=8))| assert_round_trip::<C>(&pairs)?);
}
