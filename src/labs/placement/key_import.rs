//! The user's own keys: their storage, and the import panel.
//!
//! A short list is stored in the URL. A longer one stays in memory and sessionStorage until the tab is closed, and the
//! URL contains only its fingerprint, so a recipient must open the same file. Nothing is uploaded.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::placement::key_import::{self, Reader};
use faultline_model::placement::keys::Keys;
use faultline_model::prng::{Fnv1a, short_name};
use yew::prelude::*;

use super::settings::{OWN_BYTES_MAX, PlacementConfig, Source};
use super::strings;
use super::view::PlacementState;
use crate::lab_kit::key_import_field::{OwnKeysField, Taken, account, written};
use crate::platform::browser::{IS_LIVE, storage};
use crate::platform::query::shortened;
use crate::ui::notice::notice;
use crate::ui::widgets::{hint, nothing, panel};

/// Number of cached lists: enough to undo and redo between two.
const KEPT_MAX: usize = 3;

/// An imported list of keys, ready to be placed.
pub struct OwnKeys {
    pub keys: Rc<Keys>,
    /// The import's other columns and errors. Its keys have been moved to `keys`.
    pub read: Rc<key_import::ImportedKeys>,
    /// Fingerprint of the keys and their numbers.
    pub name: String,
    /// The source text, if it is short enough for a URL.
    text: String,
}

thread_local! {
    /// The most recently imported lists.
    static KEPT: RefCell<Vec<Rc<OwnKeys>>> = const { RefCell::new(Vec::new()) };
}

/// sessionStorage keys for the last long list's fingerprint and contents.
const IN_TAB: [&str; 2] = ["faultline.keys.name", "faultline.keys"];

/// Maximum number of keys in sessionStorage, which amounts to a few megabytes.
const IN_TAB_MAX: usize = 100_000;

/// Returns the configuration's imported keys, or `None` if it has none or they are unavailable.
pub fn of(config: &PlacementConfig) -> Option<Rc<OwnKeys>> {
    if config.source != Source::Own {
        return None;
    }
    let is_it = |own: &&Rc<OwnKeys>| match config.own.is_empty() {
        true => own.name == config.own_name,
        false => own.text == config.own,
    };
    let kept = KEPT.with_borrow(|kept| kept.iter().find(is_it).cloned());
    kept.or_else(|| match config.own.is_empty() {
        true => in_tab(&config.own_name),
        false => Some(keep(read(&config.own), &config.own)),
    })
}

/// Restores a long list from sessionStorage after a reload.
fn in_tab(name: &str) -> Option<Rc<OwnKeys>> {
    // Prerendering and tests run without a browser.
    let is_there = IS_LIVE && storage::read_in_tab(IN_TAB[0]).as_deref() == Some(name);
    let text = is_there.then(|| storage::read_in_tab(IN_TAB[1]))??;
    Some(keep(read(&text), "")).filter(|own| own.name == name)
}

/// Parses a whole text at once.
fn read(text: &str) -> key_import::ImportedKeys {
    let mut reader = Reader::new(text.len());
    reader.take(text.as_bytes());
    reader.finish()
}

/// Caches an import. `text` is its source, or empty if that is too long for a URL.
fn keep(mut read: key_import::ImportedKeys, text: &str) -> Rc<OwnKeys> {
    let name = short_name(fingerprint(&read));
    let keys = Rc::new(std::mem::take(&mut read.keys));
    let own = Rc::new(OwnKeys { keys, read: Rc::new(read), name, text: text.to_owned() });
    KEPT.with_borrow_mut(|kept| {
        kept.truncate(KEPT_MAX - 1);
        kept.insert(0, own.clone());
    });
    own
}

fn fingerprint(read: &key_import::ImportedKeys) -> u64 {
    let mut hash = Fnv1a::default();
    for key in read.keys.iter() {
        hash.bytes(key);
        hash.word(key.len() as u64);
    }
    for numbers in [&read.reads, &read.writes, &read.bytes].into_iter().flatten() {
        numbers.iter().for_each(|number| hash.word(u64::from(*number)));
    }
    hash.mixed()
}

/// Formats a key for display, truncating it if necessary.
pub fn shown(key: &[u8]) -> String {
    shortened(&String::from_utf8_lossy(key))
}

/// Switches a configuration to newly imported keys.
fn take(config: &mut PlacementConfig, Taken { own, text }: Taken) {
    let text = text.unwrap_or_default();
    // A list that does not fit in sessionStorage must be imported again after a reload.
    let list = (text.is_empty() && own.keys.len() <= IN_TAB_MAX).then(|| written(&own));
    let own = keep(own, &text);
    if let Some(list) = list {
        let is_kept = storage::write_in_tab(IN_TAB[1], &list);
        let _ = storage::write_in_tab(IN_TAB[0], is_kept.map_or("", |()| &own.name));
    }
    config.source = Source::Own;
    config.own_name = if text.is_empty() { own.name.clone() } else { String::new() };
    config.own = text;
}

/// Returns whether the URL refers to keys that are unavailable, in which case the run differs from the shared one.
pub fn is_missing(config: &PlacementConfig) -> bool {
    config.source == Source::Own && of(config).is_none()
}

/// Renders a notice if the URL refers to keys that are unavailable.
pub fn missing(shown: &PlacementState) -> Html {
    let config = shown.config();
    if !is_missing(config) {
        return nothing();
    }
    let text =
        if config.own_name.is_empty() { strings::NO_OWN.to_owned() } else { strings::own_elsewhere(&config.own_name) };
    notice(strings::OWN_MISSING, html! { <p>{ text }</p> })
}

/// Renders the import panel with a summary of the imported keys.
pub fn own_keys(shown: &PlacementState) -> Html {
    let session = shown.session.clone();
    let on_take = Callback::from(move |taken: Taken| session.change(false, move |config| take(config, taken)));
    let text = shown.config().own.clone();
    let summary = match of(shown.config()) {
        Some(own) => account(&own.read, own.keys.len()),
        None => nothing(),
    };
    let link = if shown.config().own_name.is_empty() { "" } else { strings::OWN_LINK };
    let parts = vec![html! { <OwnKeysField text_max={OWN_BYTES_MAX} {text} {on_take} /> }, summary, hint(link)];
    panel("own-keys", strings::OWN, parts)
}
