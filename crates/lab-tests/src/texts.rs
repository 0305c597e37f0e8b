//! Checks what a lab's page says for a query. A test that only reads text uses this, rather than a browser.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_platform::query::encode_query;

use crate::page::{RenderedPage, open};

/// Checks that an element with one of the `classes` shows each expected text. `query` is not encoded.
#[track_caller]
pub fn check_shown<C: LabSpec>(query: &str, classes: &[&str], expected: &[&str]) {
    let page = RenderedPage::new(&open::<C>(&encode_query(query)));
    for part in expected {
        assert!(page.shows(classes, part), "{query} does not show “{part}”: {}", page.text_of(classes));
    }
}
