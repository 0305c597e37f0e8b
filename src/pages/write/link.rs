//! Puts the program and the scenario in the address bar, and in a link to copy.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::params::EditorParams;
use super::{DEBOUNCE_MS, strings};
use crate::platform::navigation::Site;
use crate::platform::query::QUERY_MAX;
use crate::platform::route::Route;
use crate::platform::{browser, embed};
use crate::ui::widgets::button;

/// The longest query for the address bar. Many hosts reject a longer URL when the page is reloaded.
const ADDRESS_MAX: usize = 7_500;

/// Writes the parameters to the URL, debounced. A long program is left out if it is saved, or if no link can hold it.
#[hook]
pub fn use_url_sync(params: &UseStateHandle<EditorParams>, site: &Site, is_from_link: bool) {
    let write = site.replace_query.clone();
    // The query currently in the URL.
    let written = use_memo(site.navigation_id, |_| RefCell::new(site.location.query.clone()));
    use_effect_with((**params).clone(), move |params| {
        let mut params = params.clone();
        let is_saved = !is_from_link && !embed::is_embedded();
        if params.to_query().len() > if is_saved { ADDRESS_MAX } else { QUERY_MAX } {
            params.program = params.task.starter();
        }
        let query = params.to_query();
        let is_same = EditorParams::from_query(&written.borrow()).0 == params;
        let update_url = move || {
            written.replace(query.clone());
            write.emit(query);
        };
        let timer = (!is_same).then(|| Timeout::new(DEBOUNCE_MS, update_url));
        move || drop(timer)
    });
}

pub fn copy_link_button(params: &EditorParams, site: &Site, copy_status: &UseStateHandle<&'static str>) -> Html {
    let params = params.clone();
    let site = site.clone();
    let copy_status = copy_status.setter();
    let onclick = Callback::from(move |_: MouseEvent| {
        let query = params.to_query();
        if query.len() > QUERY_MAX {
            return copy_status.set(strings::TOO_LONG);
        }
        let url = site.href(&Route::ProtocolEditor, &query);
        let url = browser::absolute_url(&url);
        let copy_status = copy_status.clone();
        spawn_local(async move {
            copy_status.set(if browser::copy(&url).await.is_ok() { strings::COPIED } else { strings::NOT_COPIED });
        });
    });
    button(strings::COPY, onclick)
}
