//! Keeps the URL and the [`PageState`] in step.
//!
//! Opening another mode or challenge adds an entry to the browser's history. Any other change replaces the current
//! entry, an edit only after a debounce, so that typing and dragging do not flood the history.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::attachment::carried_over;
use faultline_platform::navigation::{Location, Site, use_site};
use faultline_ui::memo::Identity;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::{Cause, PageState};
use crate::settings::setting::Config;

/// Debounce interval for writing the URL, in milliseconds.
const URL_DEBOUNCE_MS: u32 = 300;

thread_local! {
    /// Computes the query of the latest state. Set before rendering and before the URL is updated.
    static LATEST_QUERY: RefCell<Option<Box<dyn Fn() -> String>>> = const { RefCell::new(None) };
}

pub(crate) fn remember_latest<C: Config>(state: &Rc<PageState<C>>) {
    let state = state.clone();
    LATEST_QUERY.set(Some(Box::new(move || state.to_query())));
}

/// Returns the query of the latest state, even if rendering it panicked.
pub fn latest_query() -> Option<String> {
    LATEST_QUERY.with_borrow(|latest| latest.as_ref().map(|query| query()))
}

/// Writes `state` to the URL, and passes the query of every navigation by the user to `on_open`.
#[hook]
pub(crate) fn use_address_bar<C: Config>(state: &Rc<PageState<C>>, on_open: Callback<String>) {
    let site = use_site();

    // The query that the state has come from, or has just been pushed as.
    let known_query = use_mut_ref(|| Some(site.location.query.clone()));
    {
        // Re-read the URL only on navigation. Our own debounced writes may be older than the latest edit.
        let known_query = known_query.clone();
        let query = site.location.query.clone();
        use_effect_with(site.navigation_id, move |_| {
            if known_query.take().as_ref() != Some(&query) {
                on_open.emit(query);
            }
        });
    }

    let previous = use_mut_ref(|| state.clone());
    let state = state.clone();
    use_effect_with((Identity::of(&state), site.navigation_id), move |_| {
        let before = previous.replace(state.clone());
        remember_latest(&state);

        let has_mode_changed = before.mode() != state.mode() || before.is_presented != state.is_presented;
        let mut debounce_timer = None;
        if state.cause == Cause::Move && has_mode_changed {
            write_move(&site, &before, &state, &known_query);
        } else {
            debounce_timer = Some(replace_later(site, state));
        }
        // The next change cancels a write that is still waiting.
        move || drop(debounce_timer)
    });
}

/// Writes the state after a move at once. If that adds an entry to the history, `known_query` gets its query.
fn write_move<C: Config>(
    site: &Site,
    before: &PageState<C>,
    state: &PageState<C>,
    known_query: &RefCell<Option<String>>,
) {
    let query = carried_over(&site.location.query, state.to_query());
    if before.is_presented || before.mode().is_same_place(state.mode()) {
        site.replace_query.emit(query);
        return;
    }

    replace_entry(site, before);
    known_query.replace(Some(query.clone()));
    site.push_in_page.emit(Location { route: site.location.route.clone(), query });
}

/// Replaces the current entry after the debounce, unless the returned timer is dropped first.
fn replace_later<C: Config>(site: Site, state: Rc<PageState<C>>) -> Timeout {
    Timeout::new(URL_DEBOUNCE_MS, move || {
        // On a busy machine the timer can fire after the state has moved on, before the effect cancels it.
        if latest_query() == Some(state.to_query()) {
            replace_entry(&site, &state);
        }
    })
}

fn replace_entry<C: Config>(site: &Site, state: &PageState<C>) {
    // An equivalent URL stays as it is, such as an empty query for the first step.
    if !state.is_named_by(&site.location.query) {
        site.replace_query.emit(carried_over(&site.location.query, state.to_query()));
    }
}
