//! The user's own keys: their storage, and the import panel.
//!
//! A short list is stored in the URL. A longer one stays in memory and sessionStorage until the tab is closed, and the
//! URL contains only its fingerprint, so a recipient must open the same file. Nothing is uploaded.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::placement::key_import::{self, Reader};
use faultline_model::placement::keys::Keys;
use faultline_model::prng::{Fnv1a, base32_id};
use yew::prelude::*;

use super::settings::{OWN_BYTES_MAX, PlacementConfig, Source};
use super::strings;
use super::view::PlacementState;
use crate::lab_kit::key_import_field::{KeyImport, KeyImportField, import_report, to_csv};
use crate::platform::browser::{IS_BROWSER, storage};
use crate::platform::query::truncate;
use crate::ui::notice::notice;
use crate::ui::widgets::{hint, panel, placeholder};

/// Number of cached lists: enough to undo and redo between two.
const CACHE_MAX: usize = 3;

/// An imported list of keys, ready to be placed.
pub struct OwnKeys {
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
    static CACHE: RefCell<Vec<Rc<OwnKeys>>> = const { RefCell::new(Vec::new()) };
}

/// sessionStorage keys for the last long list's fingerprint and contents.
const SESSION_KEYS: [&str; 2] = ["faultline.keys.name", "faultline.keys"];

/// Maximum number of keys in sessionStorage, which amounts to a few megabytes.
const SESSION_KEYS_MAX: usize = 100_000;

/// Returns the configuration's imported keys, or `None` if it has none or they are unavailable.
pub fn lookup(config: &PlacementConfig) -> Option<Rc<OwnKeys>> {
    if config.source != Source::Own {
        return None;
    }
    let is_match = |own: &&Rc<OwnKeys>| match config.own_text.is_empty() {
        true => own.fingerprint == config.own_fingerprint,
        false => own.text == config.own_text,
    };
    let cached = CACHE.with_borrow(|cached| cached.iter().find(is_match).cloned());
    cached.or_else(|| match config.own_text.is_empty() {
        true => restore(&config.own_fingerprint),
        false => Some(cache(parse(&config.own_text), &config.own_text)),
    })
}

/// Restores a long list from sessionStorage after a reload.
fn restore(name: &str) -> Option<Rc<OwnKeys>> {
    // Prerendering and tests run without a browser.
    let is_stored = IS_BROWSER && storage::read_session(SESSION_KEYS[0]).as_deref() == Some(name);
    let text = is_stored.then(|| storage::read_session(SESSION_KEYS[1]))??;
    Some(cache(parse(&text), "")).filter(|own| own.fingerprint == name)
}

/// Parses a whole text at once.
fn parse(text: &str) -> key_import::ImportedKeys {
    let mut reader = Reader::new(text.len());
    reader.feed(text.as_bytes());
    reader.finish()
}

/// Caches an import. `text` is its source, or empty if that is too long for a URL.
fn cache(mut imported: key_import::ImportedKeys, text: &str) -> Rc<OwnKeys> {
    let name = base32_id(fingerprint(&imported));
    let keys = Rc::new(std::mem::take(&mut imported.keys));
    let own = Rc::new(OwnKeys { keys, imported: Rc::new(imported), fingerprint: name, text: text.to_owned() });
    CACHE.with_borrow_mut(|cached| {
        cached.truncate(CACHE_MAX - 1);
        cached.insert(0, own.clone());
    });
    own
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
fn apply_import(config: &mut PlacementConfig, KeyImport { imported: own, text }: KeyImport) {
    let text = text.unwrap_or_default();
    // A list that does not fit in sessionStorage must be imported again after a reload.
    let list = (text.is_empty() && own.keys.len() <= SESSION_KEYS_MAX).then(|| to_csv(&own));
    let own = cache(own, &text);
    if let Some(list) = list {
        let stored = storage::write_session(SESSION_KEYS[1], &list);
        let _ = storage::write_session(SESSION_KEYS[0], stored.map_or("", |()| &own.fingerprint));
    }
    config.source = Source::Own;
    config.own_fingerprint = if text.is_empty() { own.fingerprint.clone() } else { String::new() };
    config.own_text = text;
}

/// Returns whether the URL refers to keys that are unavailable, in which case the run differs from the shared one.
pub fn is_missing(config: &PlacementConfig) -> bool {
    config.source == Source::Own && lookup(config).is_none()
}

/// Renders a notice if the URL refers to keys that are unavailable.
pub fn missing_notice(state: &PlacementState) -> Html {
    let config = state.config();
    if !is_missing(config) {
        return placeholder();
    }
    let text = if config.own_fingerprint.is_empty() {
        strings::NO_OWN.to_owned()
    } else {
        strings::own_elsewhere(&config.own_fingerprint)
    };
    notice(strings::OWN_MISSING, html! { <p>{ text }</p> })
}

/// Renders the import panel with a summary of the imported keys.
pub fn import_panel(state: &PlacementState) -> Html {
    let session = state.session.clone();
    let on_import =
        Callback::from(move |taken: KeyImport| session.change(false, move |config| apply_import(config, taken)));
    let text = state.config().own_text.clone();
    let summary = match lookup(state.config()) {
        Some(own) => import_report(&own.imported, own.keys.len()),
        None => placeholder(),
    };
    let url_hint = if state.config().own_fingerprint.is_empty() { "" } else { strings::OWN_LINK };
    let children =
        vec![html! { <KeyImportField text_max={OWN_BYTES_MAX} {text} {on_import} /> }, summary, hint(url_hint)];
    panel("own-keys", strings::OWN, children)
}
