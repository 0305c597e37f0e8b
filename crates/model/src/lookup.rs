//! Hash maps and sets that cannot be iterated.
//!
//! The hasher has no random seed, but a table's order still differs between native and wasm32 builds. These wrappers
//! expose nothing that depends on that order, not even through `Debug`. To iterate, use a `BTreeMap` or `BTreeSet`.

use std::fmt;
use std::hash::Hash;

use rustc_hash::FxBuildHasher;

/// A hash map without iteration.
#[derive(Clone)]
pub(crate) struct LookupMap<K, V>(hashbrown::HashMap<K, V, FxBuildHasher>);

impl<K: Eq + Hash, V> LookupMap<K, V> {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        self.0.get(key)
    }

    /// Sets the key's value, and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.0.insert(key, value)
    }

    /// Returns the key's value, computing and inserting it if it is absent.
    pub fn get_or_insert_with(&mut self, key: K, compute: impl FnOnce() -> V) -> &mut V {
        self.0.entry(key).or_insert_with(compute)
    }
}

impl<K, V> Default for LookupMap<K, V> {
    fn default() -> LookupMap<K, V> {
        LookupMap(Default::default())
    }
}

impl<K, V> fmt::Debug for LookupMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("LookupMap").field("len", &self.0.len()).finish_non_exhaustive()
    }
}

/// A hash set without iteration.
#[derive(Default)]
pub(crate) struct LookupSet<K>(LookupMap<K, ()>);

impl<K: Eq + Hash> LookupSet<K> {
    pub fn with_capacity(capacity: usize) -> LookupSet<K> {
        LookupSet(LookupMap(hashbrown::HashMap::with_capacity_and_hasher(capacity, FxBuildHasher)))
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Inserts a key and returns whether it was new.
    pub fn insert(&mut self, key: K) -> bool {
        self.0.insert(key, ()).is_none()
    }
}
