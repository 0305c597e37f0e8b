//! The user's decks for pages that only ask their cards. Most students have none, so the code that reads them is
//! loaded only if something is stored.

use faultline_platform::browser;
use faultline_platform::content::Topic;
use faultline_study::decks::{last_topics, may_have_decks, read_topics};
use faultline_study::progress::storage_events::use_storage_refresh;
use faultline_ui::lazy_view;
use yew::prelude::*;

const NOT_LOADED: &str =
    "Your own decks could not be loaded, but they are still saved. Check your connection and reload.";

lazy_view! { static READ: () => Vec<&'static Topic> = studying_decks::load_deck_reader(read_topics); }

/// Returns the decks as topics, or `None` until they have been read. Follows other tabs.
#[hook]
pub fn use_deck_topics() -> Option<Vec<&'static Topic>> {
    let topics = use_state_eq(last_topics);
    let setter = topics.setter();
    use_storage_refresh(move || {
        let setter = setter.clone();
        if may_have_decks() {
            READ.when_loaded(move |read| {
                // If the code does not arrive, the built-in topics can still be studied.
                if read.is_none() {
                    browser::call_script("faultline-trouble", &[("text", NOT_LOADED)]);
                }
                setter.set(Some(read.map(|read| read(&())).unwrap_or_default()));
            })
        } else {
            setter.set(Some(Vec::new()))
        }
    });
    (*topics).clone()
}
