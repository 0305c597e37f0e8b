//! Properties that hold for the settings of every lab.

use std::fmt::Debug;

use proptest::prelude::*;
use proptest::sample::Index;

use crate::lab_kit::page_state::session::testing;
use crate::lab_kit::settings::setting::Config;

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
    testing::assert_query_round_trip::<C>(&query)
        .map_err(|error| TestCaseError::fail(format!("{}?{query}: {error}", C::LAB)))
}

// A descriptor erases the configuration's type, and this test compares configurations.
macro_rules! round_trip_test {
    ($($lab:ident $row:ident $static_chunk:ident),*) => {
        proptest! {
            #[test]
            fn any_query_round_trips(pairs in prop::collection::vec((any::<Index>(), value()), 0..=8)) {
                $(assert_round_trip::<super::$lab::Spec>(&pairs)?;)*
            }
        }
    };
}

with_labs!(round_trip_test);
