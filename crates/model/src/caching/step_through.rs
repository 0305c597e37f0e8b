//! Traces a short request sequence typed by a student, recording the cache's contents after each request.

use super::{Rule, cache};

/// Result of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    pub key: u32,
    pub is_hit: bool,
    /// The evicted key, if any.
    pub thrown_out: Option<u32>,
    /// Contents of each cache slot after the request.
    pub places: Vec<Option<u32>>,
}

/// Sends the requests to an empty cache. Keys should be small, since memory grows with the largest.
pub fn walk(rule: Rule, room: u32, requests: &[u32]) -> Vec<Asked> {
    let n_keys = requests.iter().max().map_or(1, |key| key + 1);
    let mut cache = cache(rule, room, n_keys, requests);
    let mut places: Vec<Option<u32>> = vec![None; room.max(1) as usize];
    let ask = |key: &u32| {
        let is_hit = cache.ask(*key);
        let mut thrown_out = None;
        if !is_hit {
            cache.put(*key);
            let is_free = |place: &Option<u32>| place.is_none_or(|key| !cache.has(key));
            if let Some(place) = places.iter_mut().find(|place| is_free(place)) {
                thrown_out = place.replace(*key);
            }
        }
        Asked { key: *key, is_hit, thrown_out, places: places.clone() }
    };
    requests.iter().map(ask).collect()
}
