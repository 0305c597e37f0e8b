//! How many hits each rule has, at each size: as a job, since a page asks for millions of requests at once.

use super::workload::{Requests, Workload};
use super::{Cache, Rule, cache};
use crate::job::Job;

/// The counted requests are divided into so many batches, whose spread says how sure the result is.
pub const N_BATCHES: usize = 10;
/// One request in so many comes first and is not counted: the cache fills, and SIEVE and LFU learn.
const WARM_UP: usize = 2;

/// What is counted of one cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counted {
    pub rule: Rule,
    /// For so many keys.
    pub room: u32,
    /// In each batch.
    pub hits: [u32; N_BATCHES],
    /// So many requests are a batch.
    pub batch: u32,
}

impl Counted {
    /// Hits in millionths of all counted requests.
    pub fn ppm(&self) -> u32 {
        let hits: u64 = self.hits.iter().copied().map(u64::from).sum();
        (hits * 1_000_000 / (u64::from(self.batch) * N_BATCHES as u64)) as u32
    }
}

/// Asks each of some caches for the same keys, at least a hundred.
pub fn count(workload: Workload, n_requests: u32, caches: Vec<(Rule, u32)>) -> Counting {
    let n_requests = n_requests.max(100) as usize;
    Counting {
        n_keys: workload.n_keys.max(1),
        n_requests,
        source: Requests::new(workload),
        requests: Vec::with_capacity(n_requests),
        caches,
        asked: None,
        at: 0,
        counted: Vec::new(),
    }
}

/// The counting. A unit is one request to one cache.
pub struct Counting {
    n_keys: u32,
    n_requests: usize,
    source: Requests,
    /// Drawn before the first cache is asked: one of the rules knows them all.
    requests: Vec<u32>,
    caches: Vec<(Rule, u32)>,
    /// The cache that is being asked, and for how many requests it was.
    asked: Option<Box<dyn Cache>>,
    at: usize,
    counted: Vec<Counted>,
}

impl Counting {
    /// Goes on with a cache; whether all requests were put to it.
    fn ask(&mut self, rule: Rule, room: u32, units: usize) -> bool {
        let warm = self.n_requests / WARM_UP;
        let batch = (self.n_requests - warm) / N_BATCHES;
        let asked = self.asked.get_or_insert_with(|| {
            self.counted.push(Counted { rule, room, hits: [0; N_BATCHES], batch: batch as u32 });
            cache(rule, room, self.n_keys, &self.requests)
        });
        let Some(counted) = self.counted.last_mut() else { return true };
        let end = (warm + N_BATCHES * batch).min(self.at.saturating_add(units));
        for at in self.at..end {
            let key = self.requests[at];
            if !asked.ask(key) {
                asked.put(key);
            } else if let Some(at) = at.checked_sub(warm) {
                counted.hits[at / batch] += 1;
            }
        }
        self.at = end;
        end == warm + N_BATCHES * batch
    }
}

impl Job for Counting {
    type Output = Vec<Counted>;

    fn advance(&mut self, units: u32) -> Option<Vec<Counted>> {
        let units = units.max(1) as usize;
        let n_left = self.n_requests - self.requests.len();
        if n_left > 0 {
            let source = &mut self.source;
            self.requests.extend((0..n_left.min(units)).map(|_| source.draw()));
            return None;
        }
        let at = self.counted.len() - usize::from(self.asked.is_some());
        if let Some((rule, room)) = self.caches.get(at).copied()
            && self.ask(rule, room, units)
        {
            (self.asked, self.at) = (None, 0);
        }
        (self.asked.is_none() && self.counted.len() == self.caches.len()).then(|| std::mem::take(&mut self.counted))
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.counted.len() - usize::from(self.asked.is_some());
        let done = (self.requests.len() + n_done * self.n_requests + self.at) as u64;
        (done * 1_000 / ((self.caches.len() as u64 + 1) * self.n_requests as u64)) as u16
    }
}
