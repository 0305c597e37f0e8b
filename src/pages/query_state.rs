//! Hook for page state that lives in the query string.
//!
//! The user may make two changes before the page re-renders. Each change must apply to the latest state rather than the
//! last rendered one, or it would undo the previous change.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

/// Shared handle to the latest state.
pub type Linked<T> = Rc<RefCell<T>>;

/// Tracks the state parsed from the query, plus local changes made since. A re-render that happens before the URL has
/// caught up does not discard those changes.
#[hook]
pub fn use_linked<T: Clone + PartialEq + 'static>(from_link: &T) -> Linked<T> {
    let newest = use_mut_ref(|| from_link.clone());
    let drawn = use_mut_ref(|| from_link.clone());
    if *drawn.borrow() != *from_link {
        drawn.replace(from_link.clone());
        newest.replace(from_link.clone());
    }
    newest
}
