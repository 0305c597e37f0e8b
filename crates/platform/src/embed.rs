//! Embedding in an iframe: the host's options, and messages to the host.
//!
//! ```text
//! labs/quorum/?n=3&w=2&embed=1&theme=dark&lock=n,w
//!              page query  embed options: kept in the URL, hidden from the page
//! ```
//!
//! Standalone pages need almost none of this, so most of it is in `static/frame.js`, which loads only if the query has
//! `embed=1`. That script hides elements, reports the height and talks to the host. This module does the
//! rest. It separates the embed options from the page's query while keeping them in the URL, restores locked settings
//! ([`apply_locks`]), adds the host's goal, and sends events to the script ([`post_to_host`]).

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use crate::browser;
use crate::content::{Answer, Exercise, Requirement};
use crate::query::{Query, QueryParams, key_of};

/// The query keys of the embed options, in documentation order.
pub const KEYS: [&str; 11] =
    ["embed", "theme", "lang", "lock", "hide", "motion", "goal", "preset", "store", "course", "fit"];

/// The query key that selects the initial preset.
const PRESET: &str = "preset";
/// The name of the DOM event that carries messages to `frame.js`.
const EVENT_NAME: &str = "faultline";

thread_local! {
    /// The embed options in the initial URL. Empty for a standalone page.
    static EMBED_QUERY: RefCell<String> = const { RefCell::new(String::new()) };
    /// The initial URL, if another site shows the page in a frame. Later ones may lack the decks that came in it.
    static FRAME_URL: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Splits a query into the page's query and the embed options. Without `embed=1`, the only embed option is `preset`.
pub fn split(query: &str) -> (String, String) {
    let query = Query::new(query);
    let is_embedded = query.pairs().any(|pair| pair == "embed=1");
    // At `embed/`, which names a lab, the preset is one of the choices in the Share dialogue.
    let has_preset = !query.has("lab");
    let is_embed_option =
        |pair: &str| if is_embedded { KEYS.contains(&key_of(pair)) } else { has_preset && key_of(pair) == PRESET };
    let [options, page] = query.partition(&is_embed_option);
    (page, options)
}

/// Stores the embed options of the initial URL.
pub fn init(query: &str) {
    EMBED_QUERY.set(split(query).1);
    FRAME_URL.set(browser::cross_origin_frame_url());
}

/// Returns whether the page has any embed options.
pub fn is_embedded() -> bool {
    EMBED_QUERY.with_borrow(|options| !options.is_empty())
}

/// Returns whether the page is in a host's iframe. A standalone page can have a preset too.
pub fn is_in_frame() -> bool {
    option("embed").is_some()
}

/// Returns the link that another site has opened in a frame, although it is no embed. An LMS does so with ordinary links.
///
/// Browsers keep such a frame's storage apart from that of a tab, and Safari deletes it when it quits.
pub fn framed_link() -> Option<String> {
    if is_in_frame() { None } else { FRAME_URL.with_borrow(Clone::clone) }
}

/// Returns whether a lab may open with its story: on a standalone page, or in an embed with no lock, goal or preset.
pub fn allows_story() -> bool {
    !is_embedded() || !["lock", "goal", PRESET].into_iter().any(|key| option(key).is_some())
}

/// Returns whether the host has hidden this section with `hide=`.
pub fn hides(section: &str) -> bool {
    option("hide").is_some_and(|names| names.split(',').any(|name| name == section))
}

/// Returns whether the embed shows one card, without a way to the next.
pub fn is_single_card() -> bool {
    is_embedded() && (browser::root_attribute("data-single").is_some() || hides("moves"))
}

/// Returns whether the page runs inside an LMS package.
pub fn is_in_package() -> bool {
    option("course").is_some()
}

/// Returns whether persistence is off, which is the default in an embed unless `store=1`.
pub fn is_storage_disabled() -> bool {
    is_in_frame() && option("store").as_deref() != Some("1")
}

/// Adds the embed options to a URL's query.
pub fn with_options(mut url: String) -> String {
    EMBED_QUERY.with_borrow(|options| {
        if !options.is_empty() {
            // A URL of the single-file build starts with its fragment.
            let end = url.rfind('#').filter(|at| *at > 0).unwrap_or(url.len());
            url.insert_str(end, &format!("{}{options}", if url.contains('?') { '&' } else { '?' }));
        }
    });
    url
}

/// Returns the value of an embed option.
fn option(key: &str) -> Option<String> {
    EMBED_QUERY
        .with_borrow(|options| if options.is_empty() { None } else { QueryParams::parse(options).take_text(key) })
}

/// Returns the preset that the URL selects.
pub fn preset() -> Option<String> {
    option(PRESET)
}

/// Returns the keys of the settings that the host has locked, separated by commas.
pub fn locked_keys() -> Option<String> {
    option("lock")
}

/// Merges two queries, taking the settings with the comma-separated `keys` from `before` and all others from `next`.
pub fn apply_locks(keys: &str, next: &str, before: &str) -> String {
    let is_locked = |pair: &&str| keys.split(',').any(|key| key == key_of(pair));
    let locked = Query::new(before).pairs().filter(is_locked);
    let unlocked = Query::new(next).pairs().filter(|pair| !is_locked(pair));
    locked.chain(unlocked).collect::<Vec<_>>().join("&")
}

/// Returns the host's goal as it was written.
pub fn goal_text() -> Option<String> {
    option("goal")
}

/// Returns the host's goal, such as `nothing_lost:kept,leader_crashes_min:1`, as an exercise.
pub fn goal() -> Option<Exercise> {
    let requirement = |text: &str| {
        // Text without a colon stays as a nameless condition, which no lab can meet.
        let (name, value) = text.split_once(':').unwrap_or(("", text));
        Requirement { name: name.to_owned(), value: value.to_owned(), is_kept: false }
    };
    let requirements = goal_text()?.split(',').filter(|text| !text.is_empty()).map(requirement).collect();
    Some(Exercise { answer: Answer::Requirements(requirements), ..Exercise::default() })
}

/// Posts a message of type `kind` to the host. Values are strings, booleans or null. Has no effect on a standalone
/// page.
pub fn post_to_host(kind: &str, values: &[(&str, JsValue)]) {
    let kind = [("type", JsValue::from_str(kind))];
    browser::dispatch(EVENT_NAME, kind.iter().chain(values).cloned());
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn embed_options_are_split_off_only_when_embedded() {
        let check = |query: &str, page: &str, options: &str| {
            assert_eq!(split(query), (page.to_owned(), options.to_owned()), "{query}");
        };
        check("", "", "");
        check("n=3&preset=x", "n=3", "preset=x");
        check("n=3&theme=dark", "n=3&theme=dark", "");
        check("n=3&embed=0&theme=dark", "n=3&embed=0&theme=dark", "");
        check("embed=1", "", "embed=1");
        check("n=3&embed=1&theme=dark&w=2&lock=n%2Cw", "n=3&w=2", "embed=1&theme=dark&lock=n%2Cw");
        check("&&embed=1&n=3&&", "n=3", "embed=1");
        check("themes=1&embed=1", "themes=1", "embed=1");
    }

    #[test]
    fn an_embed_has_a_story_unless_it_has_a_lock_goal_or_preset() {
        for (query, expected) in [
            ("", true),
            ("embed=1&theme=dark&hide=take", true),
            ("embed=1&lock=n", false),
            ("embed=1&goal=writes_min:2", false),
            ("preset=x", false),
        ] {
            init(query);
            assert_eq!(allows_story(), expected, "{query}");
        }
        init("");
    }

    #[test]
    fn urls_keep_the_embed_options() {
        init("n=3&embed=1&lock=n");
        assert_eq!(with_options("/labs/quorum/?w=2".to_owned()), "/labs/quorum/?w=2&embed=1&lock=n");
        assert_eq!(with_options("/labs/quorum/".to_owned()), "/labs/quorum/?embed=1&lock=n");
        assert_eq!(with_options("/labs/cap/#story=1.a".to_owned()), "/labs/cap/?embed=1&lock=n#story=1.a");
        init("n=3");
        assert_eq!(with_options("/labs/quorum/?n=3".to_owned()), "/labs/quorum/?n=3");
    }

    #[test]
    fn locked_settings_keep_their_values() {
        assert_eq!(apply_locks("n", "n=5&w=2", "n=3"), "n=3&w=2");
        assert_eq!(apply_locks("n", "n=5&w=2", ""), "w=2");
        assert_eq!(apply_locks("n,w", "n=5&w=2&r=1", "w=3&n=4"), "w=3&n=4&r=1");
        assert_eq!(apply_locks("no-such", "n=5", "n=3"), "n=5");
    }

    #[test]
    fn a_goal_is_a_list_of_conditions() {
        init("embed=1&goal=nothing_lost:kept,nonsense,settings:r%3D2");
        let options: Vec<String> = goal().expect("a goal").requirements().iter().map(Requirement::to_option).collect();
        assert_eq!(options, ["nothing_lost:kept", ":nonsense", "settings:r=2"]);
        init("embed=1");
        assert_eq!(goal(), None);
    }

    proptest! {
        #[test]
        fn splitting_a_query_loses_no_pair(query in "([a-z]{1,6}=[^&]{0,5}|embed=1|lock=n|&){0,6}") {
            let (page, options) = split(&query);
            let sorted = |text: &str| {
                let mut pairs: Vec<String> = Query::new(text).pairs().map(str::to_owned).collect();
                pairs.sort();
                pairs
            };
            prop_assert_eq!(sorted(&format!("{page}&{options}")), sorted(&query));
        }

        #[test]
        fn no_query_panics(query in ".*", next in ".*", before in ".*") {
            init(&format!("embed=1&{query}"));
            apply_locks(&locked_keys().unwrap_or_default(), &next, &before);
            prop_assert!(goal().is_none_or(|goal| goal.is_goal()));
        }
    }
}
