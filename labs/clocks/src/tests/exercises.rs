//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::page::{RenderedPage, open};

use crate::ClocksConfig;

#[test]
fn only_total_order_draws_a_sequence_number() {
    let draws = |order: &str| {
        let state = open::<ClocksConfig>(&format!("mode=play&view=broadcast&order={order}"));
        RenderedPage::new(&state).has_class("control-message")
    };
    assert_eq!(["causal", "total"].map(draws), [false, true]);
}
