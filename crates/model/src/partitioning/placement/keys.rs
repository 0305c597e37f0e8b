//! Compact storage for many keys: one byte buffer and the end offset of each key.
//!
//! A million separate strings would need a million allocations, and more memory for their headers than for their
//! contents.

/// Maximum length of a key, in bytes.
pub const KEY_BYTES_MAX: usize = 256;
/// Maximum total length of all keys, in bytes.
pub const BYTES_MAX: usize = 50_000_000;

/// A list of keys in insertion order, each up to [`KEY_BYTES_MAX`] bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Keys {
    bytes: Vec<u8>,
    ends: Vec<u32>,
}

impl Keys {
    /// Creates an empty list with capacity for `n` keys of `bytes_each` bytes.
    pub fn with_capacity(n: usize, bytes_each: usize) -> Keys {
        Keys { bytes: Vec::with_capacity(n * bytes_each), ends: Vec::with_capacity(n) }
    }

    /// Appends a key. Returns false and adds nothing if the key or the total would be too long.
    pub fn push(&mut self, key: &[u8]) -> bool {
        let fits = key.len() <= KEY_BYTES_MAX && self.bytes.len() + key.len() <= BYTES_MAX;
        if fits {
            self.bytes.extend_from_slice(key);
            self.ends.push(self.bytes.len() as u32);
        }
        fits
    }

    /// Returns the number of keys.
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Returns whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// Returns the key at an index.
    ///
    /// # Panics
    /// Panics if the index is out of bounds.
    pub fn get(&self, at: usize) -> &[u8] {
        let start = if at == 0 { 0 } else { self.ends[at - 1] };
        &self.bytes[start as usize..self.ends[at] as usize]
    }

    /// Iterates over the keys in order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &[u8]> {
        (0..self.len()).map(|at| self.get(at))
    }
}

impl<'a> FromIterator<&'a str> for Keys {
    fn from_iter<I: IntoIterator<Item = &'a str>>(keys: I) -> Keys {
        let mut all = Keys::default();
        keys.into_iter().for_each(|key| {
            all.push(key.as_bytes());
        });
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_round_trip() {
        let keys: Keys = ["ann", "", "größe"].into_iter().collect();
        assert_eq!(keys.iter().collect::<Vec<_>>(), [b"ann".as_slice(), b"", "größe".as_bytes()]);
        assert_eq!((keys.len(), keys.get(2)), (3, "größe".as_bytes()));
    }

    #[test]
    fn overlong_key_is_rejected() {
        let mut keys: Keys = ["a"].into_iter().collect();
        assert!(!keys.push(&[b'x'; KEY_BYTES_MAX + 1]));
        assert!(keys.push(&[b'x'; KEY_BYTES_MAX]));
        assert_eq!(keys.len(), 2);
    }
}
