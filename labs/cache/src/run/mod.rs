//! Runs the caching model for the selected view, as a resumable job.

pub mod challenge;
pub mod slots;
pub mod timeline;

use faultline_model::job::{self, Job};
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cold_start::{self, ColdStartJob, ColdStartOutcome, SecondStats};
use faultline_model::topics::caching::hits::{HitCountJob, HitCounts, count};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

use self::slots::SlotsRun;
use super::settings::{CacheConfig, CacheView};

/// Enough requests to resolve the hit ratio to 0.01 % and for frequency-based policies to warm up.
pub const N_REQUESTS: u32 = 1_000_000;
/// Cache sizes in the chart of hit ratio by size, in per cent of all keys.
pub const SIZES_PERCENT: [u32; 7] = [1, 2, 5, 10, 20, 50, 100];
/// A second is healthy if at least this percentage of requests is answered in time.
const HEALTHY_PERCENT: u32 = 99;

/// Result of a run, depending on the view.
#[derive(Debug, Clone, PartialEq)]
pub enum CacheRun {
    ColdStart(ColdStartOutcome),
    /// Hit counts of each policy, in the order of [`EvictionPolicy::ALL`].
    Policies(Vec<HitCounts>),
    Slots(SlotsRun),
}

impl CacheRun {
    /// Runs the job to completion.
    pub fn compute(config: &CacheConfig) -> CacheRun {
        job::run(run_job(config, N_REQUESTS)).run
    }

    /// Returns a short hash of all counts in the run.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        let mut take = |numbers: &[u32]| numbers.iter().for_each(|number| hash.word((*number).into()));
        match self {
            CacheRun::ColdStart(run) => {
                take(&[run.rate, run.warm_ppm]);
                for second in &run.seconds {
                    take(&[second.hits, second.in_time, second.refused, second.waiting, second.cached]);
                }
            }
            CacheRun::Policies(rules) => rules.iter().for_each(|counts| take(&counts.hits)),
            CacheRun::Slots(run) => {
                for step in run.policies.iter().flat_map(|(_, steps)| steps) {
                    let is_hit = step.read.is_some_and(|read| read.is_hit);
                    take(&[step.key, is_hit.into(), step.removed.map_or(0, |entry| entry.key + 1)]);
                    // Typed requests have none of these, and their fingerprints are released.
                    if run.has_photos
                        && let Some(read) = step.read
                    {
                        take(&[read.n_users, read.version, read.n_queries, read.n_timeouts]);
                    }
                }
            }
        }
        base32_id(hash.finalize())
    }
}

/// Returns the requests per second that miss the warm cache.
pub fn warm_misses(run: &ColdStartOutcome) -> u32 {
    (u64::from(run.rate) * u64::from(1_000_000 - run.warm_ppm) / 1_000_000) as u32
}

/// A run together with the configuration that produced it.
pub struct FinishedRun {
    pub config: CacheConfig,
    pub run: CacheRun,
}

/// Creates the job for a configuration. `n_requests` is the number of requests in the policy comparison.
pub fn run_job(config: &CacheConfig, n_requests: u32) -> CacheJob {
    let job = match config.view {
        CacheView::ColdStart => JobKind::ColdStart(Box::new(cold_start::run_at(config.site(), config.rate()))),
        CacheView::Policies => {
            let caches = EvictionPolicy::ALL.map(|policy| (policy, config.cache_size)).to_vec();
            JobKind::Policies(Box::new(count(config.workload(), n_requests, caches)))
        }
        CacheView::Photos | CacheView::Typed => JobKind::Slots,
    };
    CacheJob { config: config.clone(), job }
}

/// Creates the job for the chart of hit ratio by size: four policies, each at all of [`SIZES_PERCENT`].
pub fn size_sweep_job(config: &CacheConfig) -> CacheJob {
    let sizes = SIZES_PERCENT.map(|percent| (config.n_keys * percent / 100).max(1));
    let caches =
        charted_policies(config.policy).into_iter().flat_map(|policy| sizes.map(|size| (policy, size))).collect();
    let job = JobKind::Policies(Box::new(count(config.workload(), N_REQUESTS, caches)));
    CacheJob { config: config.clone(), job }
}

/// Returns the policies in the chart of hit ratio by size: LRU, FIFO, the selected one (SIEVE if that is LRU or FIFO)
/// and Bélády's optimum.
pub fn charted_policies(selected: EvictionPolicy) -> [EvictionPolicy; 4] {
    let featured =
        if matches!(selected, EvictionPolicy::Lru | EvictionPolicy::Fifo) { EvictionPolicy::Sieve } else { selected };
    [EvictionPolicy::Lru, EvictionPolicy::Fifo, featured, EvictionPolicy::Belady]
}

/// Resumable job that computes a [`FinishedRun`].
pub struct CacheJob {
    config: CacheConfig,
    job: JobKind,
}

enum JobKind {
    ColdStart(Box<ColdStartJob>),
    Policies(Box<HitCountJob>),
    Slots,
}

impl Job for CacheJob {
    type Output = FinishedRun;

    fn advance(&mut self, units: u32) -> Option<FinishedRun> {
        let run = match &mut self.job {
            JobKind::ColdStart(running) => running.advance(units).map(CacheRun::ColdStart),
            JobKind::Policies(counting) => counting.advance(units).map(CacheRun::Policies),
            JobKind::Slots => Some(CacheRun::Slots(SlotsRun::new(&self.config))),
        };
        run.map(|run| FinishedRun { config: self.config.clone(), run })
    }

    fn done_permille(&self) -> u16 {
        match &self.job {
            JobKind::ColdStart(running) => running.done_permille(),
            JobKind::Policies(counting) => counting.done_permille(),
            JobKind::Slots => 0,
        }
    }
}

/// Returns the statistics of the second that contains `at`, or of the last second.
pub fn second_at(run: &ColdStartOutcome, at: Tick) -> &SecondStats {
    let second = (at.0 / Tick::SECOND.0) as usize;
    &run.seconds[second.min(run.seconds.len() - 1)]
}

/// Returns whether nearly all requests in a second were answered in time.
pub fn is_healthy(second: &SecondStats) -> bool {
    second.in_time * 100 >= second.requests * HEALTHY_PERCENT
}

/// Returns the first unhealthy second and the second of lasting recovery, if the site recovers. Returns `None` if there
/// is no outage.
pub fn outage(run: &ColdStartOutcome) -> Option<(u32, Option<u32>)> {
    let first = run.seconds.iter().position(|second| !is_healthy(second))?;
    let last = run.seconds.iter().rposition(|second| !is_healthy(second))?;
    let end = last + 1;
    Some((first as u32, (end < run.seconds.len()).then_some(end as u32)))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn run(query: &str) -> CacheRun {
        CacheRun::compute(&CacheConfig::from_query(query).0)
    }

    #[test]
    fn a_larger_cache_fails_to_recover_from_a_cold_start() {
        let outage_of = |query| match run(query) {
            CacheRun::ColdStart(run) => outage(&run),
            other => panic!("{other:?}"),
        };
        assert_eq!(outage_of("room=1000"), None);
        assert!(matches!(outage_of("room=2000"), Some((30..=35, None))), "{:?}", outage_of("room=2000"));
        assert!(matches!(outage_of("room=2000&queue=on"), Some((30..=33, Some(31..=40)))));
    }

    #[test]
    fn settings_of_other_views_do_not_affect_the_run() {
        let same = [
            ("show=steps&places=3", "show=steps&places=3&seed=9&keys=500&room=7"),
            ("show=photos&do=get+cat+x12", "show=photos&do=get+cat+x12&places=1&queue=on&users=12"),
            ("show=rules&keys=500", "show=rules&keys=500&typed=1+2&db=10&rule=lfu"),
            ("keys=500&db=50", "keys=500&db=50&typed=1+2&places=2&ttl=1s&at=1m"),
        ];
        for (one, other) in same {
            let [one, other] = [one, other].map(|query| CacheConfig::from_query(query).0);
            assert_eq!(one.scenario(), other.scenario());
            assert_eq!(CacheRun::compute(&one).fingerprint(), CacheRun::compute(&other).fingerprint());
            assert_eq!(CacheRun::compute(&one).fingerprint(), CacheRun::compute(&one.scenario()).fingerprint());
        }
    }
}
