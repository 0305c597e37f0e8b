//! Traces a short request sequence typed by a student, recording the cache's contents after each request.

use super::{EvictionPolicy, cache};

/// Result of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheStep {
    pub key: u32,
    pub is_hit: bool,
    /// The evicted key, if any.
    pub evicted: Option<u32>,
    /// Contents of each cache slot after the request.
    pub slots: Vec<Option<u32>>,
}

/// Sends the requests to an empty cache. Keys should be small, since memory grows with the largest.
pub fn walk(policy: EvictionPolicy, capacity: u32, requests: &[u32]) -> Vec<CacheStep> {
    let n_keys = requests.iter().max().map_or(1, |key| key + 1);
    let mut cache = cache(policy, capacity, n_keys, requests);
    let mut slots: Vec<Option<u32>> = vec![None; capacity.max(1) as usize];
    let step = |key: &u32| {
        let is_hit = cache.get(*key);
        let mut evicted = None;
        if !is_hit {
            cache.put(*key);
            let is_free = |slot: &Option<u32>| slot.is_none_or(|key| !cache.contains(key));
            if let Some(slot) = slots.iter_mut().find(|slot| is_free(slot)) {
                evicted = slot.replace(*key);
            }
        }
        CacheStep { key: *key, is_hit, evicted, slots: slots.clone() }
    };
    requests.iter().map(step).collect()
}
