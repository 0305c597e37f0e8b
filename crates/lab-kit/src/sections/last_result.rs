//! A single-entry memoisation cache, for views that re-render on every playhead step.

use std::cell::RefCell;
use std::rc::Rc;

/// The last computed value and its key.
pub struct LastResult<K, V>(RefCell<Option<(K, Rc<V>)>>);

impl<K: Clone + PartialEq, V> Default for LastResult<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Clone + PartialEq, V> LastResult<K, V> {
    /// Creates an empty cache.
    pub const fn new() -> LastResult<K, V> {
        LastResult(RefCell::new(None))
    }

    /// Returns the value for `key`, recomputing it only if the key has changed.
    pub fn get_or_compute(&self, key: &K, compute: impl FnOnce(&K) -> V) -> Rc<V> {
        let mut last = self.0.borrow_mut();
        match &*last {
            Some((last_key, value)) if last_key == key => value.clone(),
            _ => last.insert((key.clone(), Rc::new(compute(key)))).1.clone(),
        }
    }
}
