//! Runs the caching model for the selected view, as a resumable job.

use faultline_model::caching::Rule;
use faultline_model::caching::cold_start::{self, MorningOutcome, Running, Second};
use faultline_model::caching::hits::{Counted, Counting, count};
use faultline_model::caching::step_through::{Asked, walk};
use faultline_model::job::{self, Job};
use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::tick::Tick;

use super::settings::{CacheConfig, View};

/// Enough requests to resolve the hit ratio to 0.01 % and for frequency-based policies to warm up.
pub const N_REQUESTS: u32 = 1_000_000;
/// Cache sizes in the chart of hit ratio by size, in per cent of all keys.
pub const SIZES_PERCENT: [u32; 7] = [1, 2, 5, 10, 20, 50, 100];
/// A second is healthy if at least this percentage of requests is answered in time.
const WELL_PERCENT: u32 = 99;

/// Result of a run, depending on the view.
#[derive(Debug, Clone, PartialEq)]
pub enum CacheRun {
    Morning(MorningOutcome),
    /// Hit counts of each policy, in the order of [`Rule::ALL`].
    Rules(Vec<Counted>),
    /// Each policy's handling of the typed requests, in the same order.
    Steps(Vec<Vec<Asked>>),
}

impl CacheRun {
    /// Runs the job to completion.
    pub fn of(config: &CacheConfig) -> CacheRun {
        job::run(working(config, N_REQUESTS)).run
    }

    /// Returns a short hash of all counts in the run.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        let mut take = |numbers: &[u32]| numbers.iter().for_each(|number| hash.word((*number).into()));
        match self {
            CacheRun::Morning(run) => {
                take(&[run.rate, run.warm_ppm]);
                for second in &run.seconds {
                    take(&[second.hits, second.in_time, second.refused, second.waiting, second.cached]);
                }
            }
            CacheRun::Rules(rules) => rules.iter().for_each(|counted| take(&counted.hits)),
            CacheRun::Steps(rules) => {
                for asked in rules.iter().flatten() {
                    take(&[asked.key, asked.is_hit.into(), asked.thrown_out.map_or(0, |key| key + 1)]);
                }
            }
        }
        short_name(hash.mixed())
    }
}

/// A run together with the configuration that produced it.
pub struct Done {
    pub config: CacheConfig,
    pub run: CacheRun,
}

/// Creates the job for a configuration. `n_requests` is the number of requests in the policy comparison.
pub fn working(config: &CacheConfig, n_requests: u32) -> Working {
    let job = match config.view {
        View::Morning => Step::Morning(Box::new(cold_start::run_at(config.site(), config.per_s))),
        View::Rules => {
            let caches = Rule::ALL.map(|rule| (rule, config.room)).to_vec();
            Step::Rules(Box::new(count(config.workload(), n_requests, caches)))
        }
        View::Steps => {
            let (_, requests) = config.requests();
            Step::Typed(Rule::ALL.map(|rule| walk(rule, config.places.into(), &requests)).to_vec())
        }
    };
    Working { config: config.clone(), job }
}

/// Creates the job for the chart of hit ratio by size: four policies, each at all of [`SIZES_PERCENT`].
pub fn sizing(config: &CacheConfig) -> Working {
    let rooms = SIZES_PERCENT.map(|percent| (config.n_keys * percent / 100).max(1));
    let caches = compared(config.rule).into_iter().flat_map(|rule| rooms.map(|room| (rule, room))).collect();
    let job = Step::Rules(Box::new(count(config.workload(), N_REQUESTS, caches)));
    Working { config: config.clone(), job }
}

/// Returns the policies in the chart of hit ratio by size: LRU, FIFO, the selected one (SIEVE if that is LRU or FIFO)
/// and Bélády's optimum.
pub fn compared(chosen: Rule) -> [Rule; 4] {
    let own = if matches!(chosen, Rule::Lru | Rule::Fifo) { Rule::Sieve } else { chosen };
    [Rule::Lru, Rule::Fifo, own, Rule::Belady]
}

/// Resumable job that computes a [`FinishedRun`].
pub struct Working {
    config: CacheConfig,
    job: Step,
}

enum Step {
    Morning(Box<Running>),
    Rules(Box<Counting>),
    Typed(Vec<Vec<Asked>>),
}

impl Job for Working {
    type Output = Done;

    fn advance(&mut self, units: u32) -> Option<Done> {
        let run = match &mut self.job {
            Step::Morning(running) => running.advance(units).map(CacheRun::Morning),
            Step::Rules(counting) => counting.advance(units).map(CacheRun::Rules),
            Step::Typed(steps) => Some(CacheRun::Steps(std::mem::take(steps))),
        };
        run.map(|run| Done { config: self.config.clone(), run })
    }

    fn done_permille(&self) -> u16 {
        match &self.job {
            Step::Morning(running) => running.done_permille(),
            Step::Rules(counting) => counting.done_permille(),
            Step::Typed(_) => 0,
        }
    }
}

/// Returns the statistics of the second that contains `at`, or of the last second.
pub fn second_at(run: &MorningOutcome, at: Tick) -> &Second {
    let second = (at.0 / Tick::SECOND.0) as usize;
    &run.seconds[second.min(run.seconds.len() - 1)]
}

/// Returns whether nearly all requests in a second were answered in time.
pub fn is_well(second: &Second) -> bool {
    second.in_time * 100 >= second.asked * WELL_PERCENT
}

/// Returns the first unhealthy second and the second of lasting recovery, if the site recovers. Returns `None` if there
/// is no outage.
pub fn trouble(run: &MorningOutcome) -> Option<(u32, Option<u32>)> {
    let first = run.seconds.iter().position(|second| !is_well(second))?;
    let last = run.seconds.iter().rposition(|second| !is_well(second))?;
    let end = last + 1;
    Some((first as u32, (end < run.seconds.len()).then_some(end as u32)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;

    fn run(query: &str) -> CacheRun {
        CacheRun::of(&CacheConfig::from_query(query).0)
    }

    #[test]
    fn a_good_cache_does_not_come_back_and_a_worse_one_does() {
        let trouble_of = |query| match run(query) {
            CacheRun::Morning(run) => trouble(&run),
            other => panic!("{other:?}"),
        };
        assert_eq!(trouble_of("room=1000"), None);
        assert!(matches!(trouble_of("room=2000"), Some((30..=35, None))), "{:?}", trouble_of("room=2000"));
        assert!(matches!(trouble_of("room=2000&queue=on"), Some((30..=33, Some(31..=40)))));
    }

    #[test]
    fn what_the_view_does_not_look_at_changes_no_run() {
        let same = [
            ("show=steps&places=3", "show=steps&places=3&seed=9&keys=500&room=7"),
            ("show=rules&keys=500", "show=rules&keys=500&typed=1+2&db=10&rule=lfu"),
            ("keys=500&db=50", "keys=500&db=50&typed=1+2&places=2&ttl=1s&at=1m"),
        ];
        for (one, other) in same {
            let [one, other] = [one, other].map(|query| CacheConfig::from_query(query).0);
            assert_eq!(one.scenario(), other.scenario());
            assert_eq!(CacheRun::of(&one).fingerprint(), CacheRun::of(&other).fingerprint());
            assert_eq!(CacheRun::of(&one).fingerprint(), CacheRun::of(&one.scenario()).fingerprint());
        }
    }
}
