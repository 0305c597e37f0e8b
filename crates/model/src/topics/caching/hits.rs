//! Measures the hit ratio of eviction policies at given capacities.
//!
//! Every cache gets the same requests. The first half is a warm-up and is not counted, because some policies adapt
//! slowly. The rest is split into ten batches, which give the confidence interval. The measurement is a resumable job,
//! since a page needs millions of requests at once.

use super::workload::{Requests, Workload};
use super::{Cache, EvictionPolicy, cache};
use crate::job::Job;

/// Number of batches of counted requests. Their variance gives the confidence interval (batch means).
pub const N_BATCHES: usize = 10;
/// The first `1 / WARM_UP` of the requests is not counted, while the cache fills and SIEVE and LFU adapt.
const WARM_UP: usize = 2;

/// Hit counts of one cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HitCounts {
    /// Eviction policy.
    pub policy: EvictionPolicy,
    /// Cache capacity, in keys.
    pub capacity: u32,
    /// Hits in each batch.
    pub hits: [u32; N_BATCHES],
    /// Requests per batch.
    pub batch: u32,
}

impl HitCounts {
    /// Returns the hit ratio in parts per million.
    pub fn ppm(&self) -> u32 {
        let hits: u64 = self.hits.iter().copied().map(u64::from).sum();
        (hits * 1_000_000 / (u64::from(self.batch) * N_BATCHES as u64)) as u32
    }
}

/// Starts a job that sends the same requests, at least 100, to a cache of each given policy and capacity.
pub fn count(workload: Workload, n_requests: u32, caches: Vec<(EvictionPolicy, u32)>) -> HitCountJob {
    let n_requests = n_requests.max(100) as usize;
    HitCountJob {
        n_keys: workload.n_keys.max(1),
        n_requests,
        source: Requests::new(workload),
        requests: Vec::with_capacity(n_requests),
        caches,
        current: None,
        at: 0,
        results: Vec::new(),
    }
}

/// Resumable job that counts hits. One unit of work is one request to one cache.
pub struct HitCountJob {
    n_keys: u32,
    n_requests: usize,
    source: Requests,
    /// Generated up front, because Bélády's policy needs all of them.
    requests: Vec<u32>,
    caches: Vec<(EvictionPolicy, u32)>,
    /// The cache being measured, and the index of its next request.
    current: Option<Box<dyn Cache>>,
    at: usize,
    results: Vec<HitCounts>,
}

impl HitCountJob {
    /// Sends up to `units` more requests to the current cache. Returns whether it has had them all.
    fn measure(&mut self, policy: EvictionPolicy, capacity: u32, units: usize) -> bool {
        let warm = self.n_requests / WARM_UP;
        let batch = (self.n_requests - warm) / N_BATCHES;
        let current = self.current.get_or_insert_with(|| {
            self.results.push(HitCounts { policy, capacity, hits: [0; N_BATCHES], batch: batch as u32 });
            cache(policy, capacity, self.n_keys, &self.requests)
        });
        let Some(counts) = self.results.last_mut() else { return true };
        let end = (warm + N_BATCHES * batch).min(self.at.saturating_add(units));
        for at in self.at..end {
            let key = self.requests[at];
            if !current.get(key) {
                current.put(key);
            } else if let Some(at) = at.checked_sub(warm) {
                counts.hits[at / batch] += 1;
            }
        }
        self.at = end;
        end == warm + N_BATCHES * batch
    }
}

impl Job for HitCountJob {
    type Output = Vec<HitCounts>;

    fn advance(&mut self, units: u32) -> Option<Vec<HitCounts>> {
        let units = units.max(1) as usize;
        let n_left = self.n_requests - self.requests.len();
        if n_left > 0 {
            let source = &mut self.source;
            self.requests.extend((0..n_left.min(units)).map(|_| source.draw()));
            return None;
        }
        let at = self.results.len() - usize::from(self.current.is_some());
        if let Some((policy, capacity)) = self.caches.get(at).copied()
            && self.measure(policy, capacity, units)
        {
            self.current = None;
            self.at = 0;
        }
        (self.current.is_none() && self.results.len() == self.caches.len()).then(|| std::mem::take(&mut self.results))
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.results.len() - usize::from(self.current.is_some());
        let done = (self.requests.len() + n_done * self.n_requests + self.at) as u64;
        (done * 1_000 / ((self.caches.len() as u64 + 1) * self.n_requests as u64)) as u16
    }
}
