//! Tests of the eviction policies against naive reference implementations and published figures.

use proptest::prelude::*;

use super::cold_start::{ColdStartConfig, ColdStartOutcome, Mitigations, run};
use super::hits::count;
use super::step_through::walk;
use super::workload::{AccessPattern, Workload};
use super::{EvictionPolicy, cache};
use crate::job::{self, Job};
use crate::statistics::confidence::Mean;
use crate::topics::caching::formulas::{hit_ratio, measured_hit_ratio};

/// Naive reference cache that follows each policy's definition with linear scans.
#[derive(Default)]
struct ReferenceCache {
    /// Keys with their counters, oldest first.
    list: Vec<(u32, u8)>,
    /// S3-FIFO's main and ghost queues.
    main: Vec<(u32, u8)>,
    ghosts: Vec<u32>,
    /// Index of SIEVE's hand, counted from the oldest key.
    hand: usize,
}

/// Returns whether each request hits the reference cache.
fn reference_hits(policy: EvictionPolicy, capacity: usize, requests: &[u32]) -> Vec<bool> {
    let mut reference = ReferenceCache::default();
    let access = |(at, key): (usize, &u32)| match policy {
        EvictionPolicy::S3Fifo => reference.access_s3(*key, capacity),
        _ => reference.access(policy, *key, capacity, &requests[..at], &requests[at + 1..]),
    };
    requests.iter().enumerate().map(access).collect()
}

impl ReferenceCache {
    fn access(&mut self, policy: EvictionPolicy, key: u32, capacity: usize, past: &[u32], future: &[u32]) -> bool {
        if let Some(at) = self.list.iter().position(|(other, _)| *other == key) {
            self.list[at].1 = 1;
            if policy == EvictionPolicy::Lru {
                let entry = self.list.remove(at);
                self.list.push(entry);
            }
            return true;
        }
        if self.list.len() == capacity {
            let last = |key: &u32| past.iter().rposition(|other| other == key);
            let uses = |key: &u32| past.iter().filter(|other| *other == key).count();
            let next = |key: &u32| future.iter().position(|other| other == key).unwrap_or(usize::MAX);
            let keys = || 0..self.list.len();
            let at = match policy {
                EvictionPolicy::Clock => {
                    while self.list[0].1 == 1 {
                        let (spared, _) = self.list.remove(0);
                        self.list.push((spared, 0));
                    }
                    0
                }
                EvictionPolicy::Sieve => {
                    while self.list[self.hand % capacity].1 == 1 {
                        self.list[self.hand % capacity].1 = 0;
                        self.hand = (self.hand + 1) % capacity;
                    }
                    self.hand %= capacity;
                    self.hand
                }
                EvictionPolicy::Lfu => {
                    keys().min_by_key(|at| (uses(&self.list[*at].0), last(&self.list[*at].0))).unwrap_or(0)
                }
                EvictionPolicy::Belady => {
                    keys().max_by_key(|at| (next(&self.list[*at].0), self.list[*at].0)).unwrap_or(0)
                }
                _ => 0,
            };
            self.list.remove(at);
            // A hand that has passed the newest key wraps to the oldest.
            if self.hand == capacity - 1 {
                self.hand = 0;
            }
        }
        self.list.push((key, 0));
        false
    }

    fn access_s3(&mut self, key: u32, capacity: usize) -> bool {
        if let Some((_, uses)) = self.list.iter_mut().chain(&mut self.main).find(|(other, _)| *other == key) {
            *uses = (*uses + 1).min(3);
            return true;
        }
        let small = (capacity / 10).max(1);
        let is_ghost = self.ghosts.contains(&key);
        self.ghosts.retain(|other| *other != key);
        while self.list.len() + self.main.len() >= capacity {
            if self.list.len() >= small || self.main.is_empty() {
                match self.list.remove(0) {
                    (moved, 2..) => self.main.push((moved, 0)),
                    (gone, _) => self.ghosts.push(gone),
                }
                let n_over = self.ghosts.len().saturating_sub((capacity - small).max(1));
                self.ghosts.drain(..n_over);
            } else {
                match self.main.remove(0) {
                    (_, 0) => {}
                    (spared, uses) => self.main.push((spared, uses - 1)),
                }
            }
        }
        if is_ghost { &mut self.main } else { &mut self.list }.push((key, 0));
        false
    }
}

proptest! {
    #[test]
    fn each_policy_matches_its_reference_implementation(
        capacity in 1_u32..14,
        requests in prop::collection::vec(prop_oneof![0_u32..8, 0_u32..30], 1..300),
    ) {
        for policy in EvictionPolicy::ALL {
            let steps = walk(policy, capacity, &requests);
            let hits: Vec<bool> = steps.iter().map(|step| step.is_hit).collect();
            prop_assert_eq!(hits, reference_hits(policy, capacity as usize, &requests), "{:?}", policy);
            for step in &steps {
                prop_assert!(step.slots.contains(&Some(step.key)), "{:?} admits every key", policy);
            }
        }
    }

    #[test]
    fn no_policy_has_more_hits_than_belady(
        capacity in 1_u32..14,
        requests in prop::collection::vec(0_u32..30, 1..300),
    ) {
        let n_hits = |policy| walk(policy, capacity, &requests).iter().filter(|step| step.is_hit).count();
        let most = n_hits(EvictionPolicy::Belady);
        prop_assert!(EvictionPolicy::ALL.iter().all(|policy| n_hits(*policy) <= most));
    }
}

#[test]
fn lru_never_hits_on_a_loop_one_longer_than_its_capacity() {
    let requests = [1, 2, 3, 4, 5].repeat(3);
    let n_hits = |policy, capacity| walk(policy, capacity, &requests).iter().filter(|step| step.is_hit).count();
    assert_eq!(
        [n_hits(EvictionPolicy::Lru, 4), n_hits(EvictionPolicy::Lru, 5), n_hits(EvictionPolicy::Fifo, 4)],
        [0, 10, 0]
    );
    assert!(n_hits(EvictionPolicy::Belady, 4) >= 7);
}

fn workload(pattern: AccessPattern, seed: u64) -> Workload {
    Workload { n_keys: 10_000, zipf: 100, access_pattern: pattern, seed }
}

/// Returns each policy's hit ratio in percent, averaged over a few seeds.
fn hit_ratios(pattern: AccessPattern) -> Vec<(EvictionPolicy, Mean)> {
    let caches = || EvictionPolicy::ALL.map(|policy| (policy, 1_000)).to_vec();
    let runs: Vec<_> = (0..4).map(|seed| job::run(count(workload(pattern, seed), 1_000_000, caches()))).collect();
    let mean_ratio = |(at, policy): (usize, EvictionPolicy)| {
        let ratios = runs.iter().map(|counted| measured_hit_ratio(&counted[at]).value * 100.0);
        (policy, Mean::from_samples(ratios).expect("four samples"))
    };
    EvictionPolicy::ALL.into_iter().enumerate().map(mean_ratio).collect()
}

#[test]
fn hit_ratios_match_an_independent_simulation() {
    // Each with its 95 % interval.
    let stable = [(63.1, 0.05), (67.5, 0.05), (68.6, 0.05), (75.1, 0.05), (73.9, 0.05), (76.4, 0.05), (81.7, 0.05)];
    let shifting = [(67.1, 0.05), (71.8, 0.1), (72.5, 0.05), (45.8, 0.2)];
    let has_shifting_figure = |(policy, _): &(EvictionPolicy, Mean)| {
        matches!(policy, EvictionPolicy::Lru | EvictionPolicy::Sieve | EvictionPolicy::S3Fifo | EvictionPolicy::Lfu)
    };
    let cases = hit_ratios(AccessPattern::Stay).into_iter().zip(stable);
    let cases = cases.chain(hit_ratios(AccessPattern::Change).into_iter().filter(has_shifting_figure).zip(shifting));
    for ((policy, ratio), (expect, half)) in cases {
        // Both are rounded to a tenth.
        let tolerance = half + ratio.half_width + 0.05;
        assert!((ratio.value - expect).abs() <= tolerance, "{policy:?}: {ratio:?} against {expect} ± {half}");
    }
}

#[test]
fn hit_ratios_match_the_closed_forms() {
    for (zipf, capacity) in [(0, 500), (80, 200), (100, 1_000), (120, 3_000)] {
        let workload = Workload { zipf, ..workload(AccessPattern::Stay, 3) };
        let counted =
            job::run(count(workload, 400_000, vec![(EvictionPolicy::Fifo, capacity), (EvictionPolicy::Lru, capacity)]));
        for counted in counted {
            let predicted = hit_ratio(counted.policy, capacity, 10_000, zipf).expect("the policy has a closed form");
            let ratio = measured_hit_ratio(&counted);
            assert!(
                (ratio.value - predicted).abs() < 2.0 * ratio.half_width + 0.001,
                "{zipf} {counted:?}: {predicted}"
            );
        }
    }
}

fn run_cold_start(capacity: u32, mitigations: Mitigations, seed: u64) -> ColdStartOutcome {
    let workload = workload(AccessPattern::Stay, seed);
    job::run(run(ColdStartConfig {
        workload,
        policy: EvictionPolicy::Lru,
        cache_capacity: capacity,
        capacity: 300,
        utilisation_percent: 80,
        mitigations,
    }))
}

#[test]
fn cold_start_recovery_matches_an_independent_simulation() {
    let late = Mitigations { keeps_late: true, ..Mitigations::default() };
    let short = Mitigations { has_load_shedding: true, ..Mitigations::default() };
    let once = Mitigations { has_request_coalescing: true, ..Mitigations::default() };
    // Warm hit ratio and final success ratio in percent, then the latter's confidence half-width in thousandths.
    let table = [
        (300, Mitigations::default(), 52, 100, 0),
        (1_000, Mitigations::default(), 68, 100, 0),
        (2_000, Mitigations::default(), 77, 57, 13),
        (4_000, Mitigations::default(), 87, 52, 13),
        (6_000, Mitigations::default(), 93, 49, 13),
        (6_000, short, 93, 100, 0),
        (4_000, late, 87, 100, 0),
        (6_000, late, 93, 93, 6),
        (4_000, once, 87, 59, 13),
    ];
    for (capacity, mitigations, warm, expect, half) in table {
        let runs: Vec<ColdStartOutcome> = (0..6).map(|seed| run_cold_start(capacity, mitigations, seed)).collect();
        let in_time = |run: &ColdStartOutcome| {
            let last = run.seconds.last().expect("the run is not empty");
            last.in_time * 1_000 / last.requests
        };
        let permille = runs.iter().map(in_time).sum::<u32>() / 6;
        let case = format!("{capacity}, {mitigations:?}: {permille} against {expect} % ± {half}");
        // Six runs have a confidence interval of about the same width, and the figures are rounded.
        assert!(permille.abs_diff(expect * 10) <= 2 * half + 5, "{case}");
        assert!(runs.iter().all(|run| run.warm_ppm.abs_diff(warm * 10_000) < 10_000), "{case}");
    }
}

#[test]
fn per_second_stats_are_consistent() {
    for mitigations in [
        Mitigations::default(),
        Mitigations { has_load_shedding: true, has_request_coalescing: true, keeps_late: true },
    ] {
        let run = run_cold_start(2_000, mitigations, 5);
        for (at, second) in run.seconds.iter().enumerate() {
            assert_eq!(second.requests, run.rate, "second {at}");
            assert!(second.hits <= second.in_time && second.in_time + second.refused <= second.requests, "{second:?}");
            assert!(second.stale <= second.waiting && second.cached <= 2_000, "{second:?}");
        }
    }
}

#[test]
fn job_results_are_independent_of_slicing() {
    fn run_sliced<J: Job>(mut job: J, mut units: u32) -> J::Output {
        let mut done = 0;
        loop {
            if let Some(found) = job.advance(units % 5_000) {
                return found;
            }
            assert!((done..=1_000).contains(&job.done_permille()));
            done = job.done_permille();
            units = units.wrapping_mul(1_103_515_245).wrapping_add(12_345);
        }
    }
    let counting =
        || count(workload(AccessPattern::Scan, 1), 20_000, EvictionPolicy::ALL.map(|policy| (policy, 100)).to_vec());
    assert_eq!(run_sliced(counting(), 7), job::run(counting()));
    let config = ColdStartConfig {
        workload: workload(AccessPattern::Stay, 1),
        policy: EvictionPolicy::Sieve,
        cache_capacity: 100,
        capacity: 10,
        utilisation_percent: 80,
        mitigations: Mitigations::default(),
    };
    assert_eq!(run_sliced(run(config), 11), job::run(run(config)));
}

#[test]
fn caches_handle_extreme_capacities_and_key_counts() {
    for policy in EvictionPolicy::ALL {
        for (capacity, n_keys) in [(0, 1), (1, 1), (1, 9), (9, 3)] {
            let requests: Vec<u32> = (0..50).map(|at| at * 7 % n_keys).collect();
            let mut cache = cache(policy, capacity, n_keys, &requests);
            assert!(cache.is_empty());
            for key in &requests {
                if !cache.get(*key) {
                    cache.put(*key);
                }
                assert!(cache.contains(*key) && cache.len() <= capacity.max(1));
            }
        }
    }
}
