//! Puts the program and the scenario in the address bar, and in a link to copy.

use std::cell::RefCell;

use faultline_platform::browser::storage::{read_session, write_session};
use faultline_platform::navigation::Site;
use faultline_platform::query::QUERY_MAX;
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use faultline_ui::widgets::button;
use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::DEBOUNCE_MS;
use super::params::{EditorParams, Task};

pub const TOO_LONG: &str = "This program is too long for a link. Shorten it, or copy its text instead.";

/// The longest query for the address bar. Many hosts reject a longer URL when the page is reloaded.
const ADDRESS_MAX: usize = 7_500;
/// The start of the sessionStorage key that holds the address's query while it lags behind a task's saved program.
const OUTDATED_KEY_PREFIX: &str = "faultline.outdated-query.";

/// Writes the parameters to the URL, debounced. A long program is left out if it is saved, or if no link can hold it.
#[hook]
pub fn use_url_sync(params: &UseStateHandle<EditorParams>, site: &Site, is_from_link: bool) {
    let write = site.replace_query.clone();
    // The query currently in the URL.
    let written = use_memo(site.navigation_id, |_| RefCell::new(site.location.query.clone()));
    use_effect_with((**params).clone(), move |params| {
        let mut params = params.clone();
        if !fits_address(&params, is_from_link) {
            params.program = params.task.starter();
        }
        let query = params.to_query();
        let is_same = EditorParams::from_query(&written.borrow()).0 == params;
        if !is_same && !is_from_link {
            note_outdated_query(&params.task, &written.borrow());
        }

        let update_url = move || {
            note_outdated_query(&params.task, "");
            written.replace(query.clone());
            write.emit(query);
        };
        let timer = (!is_same).then(|| Timeout::new(DEBOUNCE_MS, update_url));
        move || drop(timer)
    });
}

/// Returns whether the address bar has room for the program.
pub fn fits_address(params: &EditorParams, is_from_link: bool) -> bool {
    let is_saved = !is_from_link && !embed::is_embedded();
    params.to_query().len() <= if is_saved { ADDRESS_MAX } else { QUERY_MAX }
}

/// Returns whether this tab was about to replace `params` in its address, when it was reloaded or left.
pub fn is_address_outdated(params: &EditorParams) -> bool {
    let outdated = outdated_key(&params.task).and_then(|key| read_session(&key));
    outdated.is_some_and(|query| EditorParams::from_query(&query).0 == *params)
}

fn note_outdated_query(task: &Task, query: &str) {
    if let Some(key) = outdated_key(task) {
        write_session(&key, query);
    }
}

/// Returns `None` on a page that must not use storage.
fn outdated_key(task: &Task) -> Option<String> {
    let may_store = browser::IS_BROWSER && !embed::is_storage_disabled();
    may_store.then(|| format!("{OUTDATED_KEY_PREFIX}{}", task.id()))
}

pub fn copy_link_button(params: &EditorParams, site: &Site, copy_status: &UseStateHandle<&'static str>) -> Html {
    let params = params.clone();
    let site = site.clone();
    let copy_status = copy_status.setter();
    let onclick = Callback::from(move |_: MouseEvent| {
        let query = params.to_query();
        if query.len() > QUERY_MAX {
            return copy_status.set(TOO_LONG);
        }
        let url = site.href(&Route::ProtocolEditor, &query);
        let url = browser::absolute_url(&url);
        let copy_status = copy_status.clone();
        spawn_local(async move {
            copy_status.set(if browser::copy(&url).await.is_ok() {
                "Link copied. It contains your program and this run."
            } else {
                "The browser did not allow copying. Copy the address of this page instead."
            });
        });
    });
    button("Copy link", onclick)
}
