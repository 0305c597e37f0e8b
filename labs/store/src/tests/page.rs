//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::page::{RenderedPage, open, set};
use faultline_platform::content;

use crate::StoreConfig;

#[test]
fn an_open_question_keeps_the_result_out_of_the_description() {
    for question in content::exercises("store").predictions().filter(|question| !question.is_text_only) {
        let text = page::<StoreConfig>(&format!("challenge={}", question.id)).description();
        assert!(text.starts_with("The cluster has") && !text.contains("of the keys"), "{text}");
    }
}

#[test]
fn the_store_says_where_the_key_is_and_what_the_clients_can_do() {
    let text = page::<StoreConfig>("regions=1&zones=1&nodes=3&n=3&w=all&r=one&down=A").description();
    assert_has(
        &text,
        &[
            "The cluster has 3 nodes in 1 zone. Each key has 3 replicas. Ana writes at level ALL, and Ben reads at level ONE. \
             Node A is down.",
            "A (zone 1) is down, and holds 0.",
            "Ana can write 0 % of the keys. Ben can read 100 % of the keys.",
        ],
    );
}

#[test]
fn a_brief_reads_out_its_requirements_and_then_its_result() {
    let start = open::<StoreConfig>("challenge=user-accounts");
    let words = RenderedPage::new(&start).spoken_text("words");
    assert_has(&words, &["Requirements: ", "No stale reads", "Within 10 ms with any zone down"]);
    assert!(!words.contains("passed"), "{words}");
    let tested = RenderedPage::new(&set(&start, "test", "on"));
    assert_has(&tested.spoken_text("words"), &["2 of 3 passed. Failed: Within 10 ms with any zone down."]);
    assert_eq!(tested.spoken_text("size-value"), "1 region. 1 zone. 3 nodes. 1 replica.");
}
