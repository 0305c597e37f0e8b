//! Keeps what has been typed or sorted on the latest card, so that a look at the lesson or a reload does not lose it.

use faultline_platform::browser::{self, storage};
use faultline_platform::embed;
use yew::prelude::*;

const KEY: &str = "faultline.round.draft";

/// Returns whether this page may keep a round and its draft in sessionStorage.
pub fn is_session_kept() -> bool {
    browser::IS_BROWSER && !embed::is_embedded()
}

/// Returns the kept draft of a card, if it is asked with the same seed.
pub fn kept_draft(card: &str, seed: u64) -> Option<String> {
    let text = is_session_kept().then(|| storage::read_session(KEY))??;
    text.strip_prefix(&format!("{card} {seed}\n")).filter(|draft| !draft.is_empty()).map(str::to_owned)
}

/// Returns a card's draft, and the callback that changes it.
#[hook]
pub fn use_draft(card: &'static str, seed: u64) -> (String, Callback<String>) {
    let draft = use_state(|| kept_draft(card, seed).unwrap_or_default());
    let setter = draft.setter();
    let on_change = Callback::from(move |text: String| {
        if is_session_kept() {
            storage::write_session(KEY, &format!("{card} {seed}\n{text}"));
        }
        setter.set(text);
    });
    ((*draft).clone(), on_change)
}
