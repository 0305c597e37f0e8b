//! People's own keys: where they are kept, and the panel that takes them.
//!
//! A short list travels in the link. A longer one stays in the tab, by its fingerprint, until the tab is closed. A link
//! to it says the fingerprint, and somebody else has to open the same file. Nothing is sent anywhere.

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

/// Lists that are kept: enough to undo back and forth between two.
const KEPT_MAX: usize = 3;

/// Own keys, ready to be placed.
pub struct OwnKeys {
    pub keys: Rc<Keys>,
    /// What the rows said besides, and which of them could not be used; its keys are above.
    pub read: Rc<key_import::ImportedKeys>,
    /// The fingerprint of keys and numbers.
    pub name: String,
    /// The text that they were read from, if it is short enough for a link.
    text: String,
}

thread_local! {
    /// The lists that were taken last.
    static KEPT: RefCell<Vec<Rc<OwnKeys>>> = const { RefCell::new(Vec::new()) };
}

/// Where the tab keeps the name of the last long list, and the list.
const IN_TAB: [&str; 2] = ["faultline.keys.name", "faultline.keys"];

/// The most keys that the tab keeps: some megabytes.
const IN_TAB_MAX: usize = 100_000;

/// The own keys of a configuration; none where it has none, or where they are not here.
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

/// A long list that was taken before the page was loaded again.
fn in_tab(name: &str) -> Option<Rc<OwnKeys>> {
    // Pages and tests are also drawn where there is no browser.
    let is_there = IS_LIVE && storage::read_in_tab(IN_TAB[0]).as_deref() == Some(name);
    let text = is_there.then(|| storage::read_in_tab(IN_TAB[1]))??;
    Some(keep(read(&text), "")).filter(|own| own.name == name)
}

/// Reads a text at once.
fn read(text: &str) -> key_import::ImportedKeys {
    let mut reader = Reader::new(text.len());
    reader.take(text.as_bytes());
    reader.finish()
}

/// Keeps what was read; `text` is what it was read from, empty if that is too long for a link.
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

/// A key as it is shown.
pub fn shown(key: &[u8]) -> String {
    shortened(&String::from_utf8_lossy(key))
}

/// Changes a configuration to keys that were read.
fn take(config: &mut PlacementConfig, Taken { own, text }: Taken) {
    let text = text.unwrap_or_default();
    // A list for which the tab has no room is opened again after the page was loaded again.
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

/// Whether a link speaks of keys that are not here: its run is then none of those that it showed.
pub fn is_missing(config: &PlacementConfig) -> bool {
    config.source == Source::Own && of(config).is_none()
}

/// Says so where a link speaks of keys that are not here.
pub fn missing(shown: &PlacementState) -> Html {
    let config = shown.config();
    if !is_missing(config) {
        return nothing();
    }
    let text =
        if config.own_name.is_empty() { strings::NO_OWN.to_owned() } else { strings::own_elsewhere(&config.own_name) };
    notice(strings::OWN_MISSING, html! { <p>{ text }</p> })
}

/// The panel that takes own keys, and says what was read.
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
