//! A single-entry memoisation cache, for views that re-render on every playhead step.

use std::cell::RefCell;
use std::rc::Rc;

/// The last computed value and its key.
pub struct Newest<K, V>(RefCell<Option<(K, Rc<V>)>>);

impl<K: Clone + PartialEq, V> Newest<K, V> {
    /// Creates an empty cache.
    pub const fn none() -> Newest<K, V> {
        Newest(RefCell::new(None))
    }

    /// Returns the value for `key`, recomputing it only if the key has changed.
    pub fn of(&self, key: &K, make: impl FnOnce(&K) -> V) -> Rc<V> {
        let mut newest = self.0.borrow_mut();
        match &*newest {
            Some((of, made)) if of == key => made.clone(),
            _ => newest.insert((key.clone(), Rc::new(make(key)))).1.clone(),
        }
    }
}
