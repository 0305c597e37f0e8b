//! The user's own keys: their storage, and the import panel.
//!
//! A short list is stored in the URL. A longer one stays in memory and sessionStorage until the tab is closed, and the
//! URL contains only its fingerprint, so a recipient must open the same file. Nothing is uploaded.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_lab_kit::controls::key_import_field::{KeyImport, KeyImportField, import_report, to_csv};
use faultline_model::partitioning::placement::key_import::{self, Reader};
use faultline_model::partitioning::placement::keys::Keys;
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::browser::{IS_BROWSER, storage};
use faultline_platform::query::truncate;
use faultline_ui::notice::notice;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, panel, placeholder};
use yew::prelude::*;

use crate::settings::{IMPORT_BYTES_MAX, PlacementConfig, Source};
use crate::strings;
use crate::view::PlacementState;

/// Number of cached lists: enough to undo and redo between two.
const CACHE_MAX: usize = 3;

/// An imported list of keys, ready to be placed.
pub struct UserKeys {
    pub keys: Rc<Keys>,
    /// The import's other columns and errors. Its keys have been moved to `keys`.
    pub imported: Rc<key_import::ImportedKeys>,
    /// Fingerprint of the keys and their numbers.
    pub fingerprint: String,
    /// The source text, if it is short enough for a URL.
    text: String,
}

thread_local! {
    /// The most recently imported lists.
    static CACHE: RefCell<Vec<Rc<UserKeys>>> = const { RefCell::new(Vec::new()) };
}

/// sessionStorage keys for the last long list's fingerprint and contents.
const SESSION_KEYS: [&str; 2] = ["faultline.keys.name", "faultline.keys"];

/// Maximum number of keys in sessionStorage, which amounts to a few megabytes.
const SESSION_KEYS_MAX: usize = 100_000;

/// Returns the configuration's imported keys, or `None` if it has none or they are unavailable.
pub fn lookup(config: &PlacementConfig) -> Option<Rc<UserKeys>> {
    if config.source != Source::Imported {
        return None;
    }
    let is_match = |user_keys: &&Rc<UserKeys>| {
        if config.import_text.is_empty() {
            user_keys.fingerprint == config.import_fingerprint
        } else {
            user_keys.text == config.import_text
        }
    };
    let cached = CACHE.with_borrow(|cached| cached.iter().find(is_match).cloned());
    cached.or_else(|| {
        if config.import_text.is_empty() {
            restore(&config.import_fingerprint)
        } else {
            Some(cache(parse(&config.import_text), &config.import_text))
        }
    })
}

/// Restores a long list from sessionStorage after a reload.
fn restore(expected_fingerprint: &str) -> Option<Rc<UserKeys>> {
    // Prerendering and tests run without a browser.
    let is_stored = IS_BROWSER && storage::read_session(SESSION_KEYS[0]).as_deref() == Some(expected_fingerprint);
    let text = is_stored.then(|| storage::read_session(SESSION_KEYS[1]))??;
    Some(cache(parse(&text), "")).filter(|user_keys| user_keys.fingerprint == expected_fingerprint)
}

/// Parses a whole text at once.
fn parse(text: &str) -> key_import::ImportedKeys {
    let mut reader = Reader::new(text.len());
    reader.feed(text.as_bytes());
    reader.finish()
}

/// Caches an import. `text` is its source, or empty if that is too long for a URL.
fn cache(mut imported: key_import::ImportedKeys, text: &str) -> Rc<UserKeys> {
    let id = base32_id(fingerprint(&imported));
    let keys = Rc::new(std::mem::take(&mut imported.keys));
    let user_keys = Rc::new(UserKeys { keys, imported: Rc::new(imported), fingerprint: id, text: text.to_owned() });
    CACHE.with_borrow_mut(|cached| {
        cached.truncate(CACHE_MAX - 1);
        cached.insert(0, user_keys.clone());
    });
    user_keys
}

fn fingerprint(imported: &key_import::ImportedKeys) -> u64 {
    let mut hash = Fnv1a::default();
    for key in imported.keys.iter() {
        hash.bytes(key);
        hash.word(key.len() as u64);
    }
    for numbers in [&imported.reads, &imported.writes, &imported.bytes].into_iter().flatten() {
        numbers.iter().for_each(|number| hash.word(u64::from(*number)));
    }
    hash.finalize()
}

/// Formats a key for display, truncating it if necessary.
pub fn display_key(key: &[u8]) -> String {
    truncate(&String::from_utf8_lossy(key))
}

/// Switches a configuration to newly imported keys.
fn apply_import(config: &mut PlacementConfig, KeyImport { imported: user_keys, text }: KeyImport) {
    let text = text.unwrap_or_default();
    // A list that does not fit in sessionStorage must be imported again after a reload.
    let list = (text.is_empty() && user_keys.keys.len() <= SESSION_KEYS_MAX).then(|| to_csv(&user_keys));
    let user_keys = cache(user_keys, &text);
    if let Some(list) = list {
        let stored = storage::write_session(SESSION_KEYS[1], &list);
        let _ = storage::write_session(SESSION_KEYS[0], stored.map_or("", |()| &user_keys.fingerprint));
    }
    config.example.show_keys(None);
    config.source = Source::Imported;
    config.import_fingerprint = if text.is_empty() { user_keys.fingerprint.clone() } else { String::new() };
    config.import_text = text;
}

/// Returns whether the URL refers to keys that are unavailable, in which case the run differs from the shared one.
pub fn is_missing(config: &PlacementConfig) -> bool {
    config.source == Source::Imported && lookup(config).is_none()
}

const NO_IMPORT: &str = "You have not added any keys yet, so the picture shows generated posts. \
    Paste or open a list under Settings, Advanced.";

/// Renders a notice if the URL refers to keys that are unavailable.
pub fn missing_notice(state: &PlacementState) -> Html {
    let config = state.config();
    if !is_missing(config) {
        return placeholder();
    }
    let (title, text) = if config.import_fingerprint.is_empty() {
        (strings::IMPORT, NO_IMPORT.to_owned())
    } else {
        ("This link’s keys are missing", import_unavailable(&config.import_fingerprint))
    };
    notice(title, html! { <p>{ text }</p> })
}

/// Returns the notice for a URL whose imported keys stayed in another browser.
fn import_unavailable(fingerprint: &str) -> String {
    format!(
        "This link refers to a list of keys with the fingerprint {fingerprint}. The list stayed in the browser where \
         it was opened. Open the same list under Settings, Advanced, to see the same result. \
         Until then, the page shows generated posts."
    )
}

const IMPORT_LINK_HINT: &str = "This list is too long for a link. The link carries only its fingerprint, so whoever \
    opens it needs the same list.";

/// Renders the import panel with a summary of the imported keys.
pub fn import_panel(state: &PlacementState) -> Html {
    let session = state.session.clone();
    let on_import = Callback::from(move |import: KeyImport| {
        session.change(UndoStep::New, move |config| apply_import(config, import))
    });
    let text = state.config().import_text.clone();
    let summary = match lookup(state.config()) {
        Some(user_keys) => import_report(&user_keys.imported, user_keys.keys.len()),
        None => placeholder(),
    };
    let url_hint = if state.config().import_fingerprint.is_empty() { "" } else { IMPORT_LINK_HINT };
    let children =
        vec![html! { <KeyImportField text_max={IMPORT_BYTES_MAX} {text} {on_import} /> }, summary, hint(url_hint)];
    panel("own-keys", strings::IMPORT, children)
}
