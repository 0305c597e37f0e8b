//! Hook for page state that lives in the query string.
//!
//! The user may make two changes before the page re-renders. Each change must apply to the latest state rather than the
//! last rendered one, or it would undo the previous change.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

/// Shared handle to the latest state.
pub type QueryState<T> = Rc<RefCell<T>>;

/// Tracks the state parsed from the query, plus local changes made since. A re-render that happens before the URL has
/// caught up does not discard those changes.
#[hook]
pub fn use_query_state<T: Clone + PartialEq + 'static>(from_query: &T) -> QueryState<T> {
    let latest = use_mut_ref(|| from_query.clone());
    let rendered = use_mut_ref(|| from_query.clone());
    if *rendered.borrow() != *from_query {
        rendered.replace(from_query.clone());
        latest.replace(from_query.clone());
    }
    latest
}
