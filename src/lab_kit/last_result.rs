//! What was worked out last: parts that are drawn again with every step of the playhead find it here.

use std::cell::RefCell;
use std::rc::Rc;

/// An outcome with what it was made from.
pub struct Newest<K, V>(RefCell<Option<(K, Rc<V>)>>);

impl<K: Clone + PartialEq, V> Newest<K, V> {
    /// Nothing yet.
    pub const fn none() -> Newest<K, V> {
        Newest(RefCell::new(None))
    }

    /// The outcome for this key, made anew only if the last one was for another.
    pub fn of(&self, key: &K, make: impl FnOnce(&K) -> V) -> Rc<V> {
        let mut newest = self.0.borrow_mut();
        match &*newest {
            Some((of, made)) if of == key => made.clone(),
            _ => newest.insert((key.clone(), Rc::new(make(key)))).1.clone(),
        }
    }
}
