//! Tests of the eviction policies against naive reference implementations and published figures.

use proptest::prelude::*;

use super::cold_start::{Cures, MorningOutcome, Site, run};
use super::hits::count;
use super::step_through::walk;
use super::workload::{Habit, Workload};
use super::{Rule, cache};
use crate::job::{self, Job};
use crate::maths::caching::{counted_share, hit_share};
use crate::maths::confidence::Mean;

/// Naive reference cache that follows each policy's definition with linear scans.
#[derive(Default)]
struct Plain {
    /// Keys with their counters, oldest first.
    line: Vec<(u32, u8)>,
    /// S3-FIFO's main and ghost queues.
    main: Vec<(u32, u8)>,
    ghosts: Vec<u32>,
    /// Index of SIEVE's hand, counted from the oldest key.
    hand: usize,
}

/// Returns whether each request hits the reference cache.
fn plainly(rule: Rule, room: usize, requests: &[u32]) -> Vec<bool> {
    let mut plain = Plain::default();
    let ask = |(at, key): (usize, &u32)| match rule {
        Rule::S3Fifo => plain.ask_s3(*key, room),
        _ => plain.ask(rule, *key, room, &requests[..at], &requests[at + 1..]),
    };
    requests.iter().enumerate().map(ask).collect()
}

impl Plain {
    fn ask(&mut self, rule: Rule, key: u32, room: usize, past: &[u32], future: &[u32]) -> bool {
        if let Some(at) = self.line.iter().position(|(other, _)| *other == key) {
            self.line[at].1 = 1;
            if rule == Rule::Lru {
                let entry = self.line.remove(at);
                self.line.push(entry);
            }
            return true;
        }
        if self.line.len() == room {
            let last = |key: &u32| past.iter().rposition(|other| other == key);
            let uses = |key: &u32| past.iter().filter(|other| *other == key).count();
            let next = |key: &u32| future.iter().position(|other| other == key).unwrap_or(usize::MAX);
            let keys = || 0..self.line.len();
            let at = match rule {
                Rule::Clock => {
                    while self.line[0].1 == 1 {
                        let (spared, _) = self.line.remove(0);
                        self.line.push((spared, 0));
                    }
                    0
                }
                Rule::Sieve => {
                    while self.line[self.hand % room].1 == 1 {
                        self.line[self.hand % room].1 = 0;
                        self.hand = (self.hand + 1) % room;
                    }
                    self.hand %= room;
                    self.hand
                }
                Rule::Lfu => keys().min_by_key(|at| (uses(&self.line[*at].0), last(&self.line[*at].0))).unwrap_or(0),
                Rule::Belady => keys().max_by_key(|at| (next(&self.line[*at].0), self.line[*at].0)).unwrap_or(0),
                _ => 0,
            };
            self.line.remove(at);
            // A hand that has passed the newest key wraps to the oldest.
            if self.hand == room - 1 {
                self.hand = 0;
            }
        }
        self.line.push((key, 0));
        false
    }

    fn ask_s3(&mut self, key: u32, room: usize) -> bool {
        if let Some((_, uses)) = self.line.iter_mut().chain(&mut self.main).find(|(other, _)| *other == key) {
            *uses = (*uses + 1).min(3);
            return true;
        }
        let small = (room / 10).max(1);
        let is_known = self.ghosts.contains(&key);
        self.ghosts.retain(|other| *other != key);
        while self.line.len() + self.main.len() >= room {
            if self.line.len() >= small || self.main.is_empty() {
                match self.line.remove(0) {
                    (moved, 2..) => self.main.push((moved, 0)),
                    (gone, _) => self.ghosts.push(gone),
                }
                let n_over = self.ghosts.len().saturating_sub((room - small).max(1));
                self.ghosts.drain(..n_over);
            } else {
                match self.main.remove(0) {
                    (_, 0) => {}
                    (spared, uses) => self.main.push((spared, uses - 1)),
                }
            }
        }
        if is_known { &mut self.main } else { &mut self.line }.push((key, 0));
        false
    }
}

proptest! {
    #[test]
    fn each_rule_agrees_with_a_plain_version_of_itself(
        room in 1_u32..14,
        requests in prop::collection::vec(prop_oneof![0_u32..8, 0_u32..30], 1..300),
    ) {
        for rule in Rule::ALL {
            let steps = walk(rule, room, &requests);
            let hits: Vec<bool> = steps.iter().map(|step| step.is_hit).collect();
            prop_assert_eq!(hits, plainly(rule, room as usize, &requests), "{:?}", rule);
            for step in &steps {
                prop_assert!(step.places.contains(&Some(step.key)), "{:?} takes every key in", rule);
            }
        }
    }

    #[test]
    fn nobody_has_more_hits_than_who_knows_the_future(
        room in 1_u32..14,
        requests in prop::collection::vec(0_u32..30, 1..300),
    ) {
        let n_hits = |rule| walk(rule, room, &requests).iter().filter(|step| step.is_hit).count();
        let most = n_hits(Rule::Belady);
        prop_assert!(Rule::ALL.iter().all(|rule| n_hits(*rule) <= most));
    }
}

#[test]
fn a_loop_that_is_one_too_long_never_hits_lru() {
    let requests = [1, 2, 3, 4, 5].repeat(3);
    let n_hits = |rule, room| walk(rule, room, &requests).iter().filter(|step| step.is_hit).count();
    assert_eq!([n_hits(Rule::Lru, 4), n_hits(Rule::Lru, 5), n_hits(Rule::Fifo, 4)], [0, 10, 0]);
    assert!(n_hits(Rule::Belady, 4) >= 7);
}

fn workload(habit: Habit, seed: u64) -> Workload {
    Workload { n_keys: 10_000, zipf: 100, habit, seed }
}

/// Returns each policy's hit ratio in percent, averaged over a few seeds.
fn shares(habit: Habit) -> Vec<(Rule, Mean)> {
    let caches = || Rule::ALL.map(|rule| (rule, 1_000)).to_vec();
    let runs: Vec<_> = (0..4).map(|seed| job::run(count(workload(habit, seed), 1_000_000, caches()))).collect();
    let share = |(at, rule): (usize, Rule)| {
        let shares = runs.iter().map(|counted| counted_share(&counted[at]).value * 100.0);
        (rule, Mean::of(shares).expect("there are four"))
    };
    Rule::ALL.into_iter().enumerate().map(share).collect()
}

#[test]
fn the_rules_have_the_hits_of_an_independent_simulation() {
    // Each with its 95 % interval.
    let stays = [(63.1, 0.05), (67.5, 0.05), (68.6, 0.05), (75.1, 0.05), (73.9, 0.05), (76.4, 0.05), (81.7, 0.05)];
    let changes = [(67.1, 0.05), (71.8, 0.1), (72.5, 0.05), (45.8, 0.2)];
    let of_changing = |(rule, _): &(Rule, Mean)| matches!(rule, Rule::Lru | Rule::Sieve | Rule::S3Fifo | Rule::Lfu);
    let counted = shares(Habit::Stay).into_iter().zip(stays);
    let counted = counted.chain(shares(Habit::Change).into_iter().filter(of_changing).zip(changes));
    for ((rule, share), (expect, half)) in counted {
        // Both are rounded to a tenth.
        let tolerance = half + share.half + 0.05;
        assert!((share.value - expect).abs() <= tolerance, "{rule:?}: {share:?} against {expect} ± {half}");
    }
}

#[test]
fn what_is_counted_lies_around_the_closed_forms() {
    for (zipf, room) in [(0, 500), (80, 200), (100, 1_000), (120, 3_000)] {
        let workload = Workload { zipf, ..workload(Habit::Stay, 3) };
        let counted = job::run(count(workload, 400_000, vec![(Rule::Fifo, room), (Rule::Lru, room)]));
        for counted in counted {
            let closed = hit_share(counted.rule, room, 10_000, zipf).expect("it has a formula");
            let share = counted_share(&counted);
            assert!((share.value - closed).abs() < 2.0 * share.half + 0.001, "{zipf} {counted:?}: {closed}");
        }
    }
}

fn morning(room: u32, cures: Cures, seed: u64) -> MorningOutcome {
    let workload = workload(Habit::Stay, seed);
    job::run(run(Site { workload, rule: Rule::Lru, room, capacity: 300, busy_percent: 80, cures }))
}

#[test]
fn an_emptied_cache_comes_back_or_does_not_as_in_an_independent_simulation() {
    let late = Cures { keeps_late: true, ..Cures::default() };
    let short = Cures { has_short_queue: true, ..Cures::default() };
    let once = Cures { asks_once: true, ..Cures::default() };
    // Warm hit ratio and final success ratio in percent, then the latter's confidence half-width in thousandths.
    let table = [
        (300, Cures::default(), 52, 100, 0),
        (1_000, Cures::default(), 68, 100, 0),
        (2_000, Cures::default(), 77, 57, 13),
        (4_000, Cures::default(), 87, 52, 13),
        (6_000, Cures::default(), 93, 49, 13),
        (6_000, short, 93, 100, 0),
        (4_000, late, 87, 100, 0),
        (6_000, late, 93, 93, 6),
        (4_000, once, 87, 59, 13),
    ];
    for (room, cures, warm, expect, half) in table {
        let runs: Vec<MorningOutcome> = (0..6).map(|seed| morning(room, cures, seed)).collect();
        let in_time = |run: &MorningOutcome| {
            let last = run.seconds.last().expect("it lasts for minutes");
            last.in_time * 1_000 / last.asked
        };
        let permille = runs.iter().map(in_time).sum::<u32>() / 6;
        let case = format!("{room}, {cures:?}: {permille} against {expect} % ± {half}");
        // Six runs have a confidence interval of about the same width, and the figures are rounded.
        assert!(permille.abs_diff(expect * 10) <= 2 * half + 5, "{case}");
        assert!(runs.iter().all(|run| run.warm_ppm.abs_diff(warm * 10_000) < 10_000), "{case}");
    }
}

#[test]
fn a_second_adds_up() {
    for cures in [Cures::default(), Cures { has_short_queue: true, asks_once: true, keeps_late: true }] {
        let run = morning(2_000, cures, 5);
        for (at, second) in run.seconds.iter().enumerate() {
            assert_eq!(second.asked, run.rate, "second {at}");
            assert!(second.hits <= second.in_time && second.in_time + second.refused <= second.asked, "{second:?}");
            assert!(second.stale <= second.waiting && second.cached <= 2_000, "{second:?}");
        }
    }
}

#[test]
fn what_a_job_finds_does_not_depend_on_its_pieces() {
    fn in_pieces<J: Job>(mut job: J, mut units: u32) -> J::Output {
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
    let counting = || count(workload(Habit::Scan, 1), 20_000, Rule::ALL.map(|rule| (rule, 100)).to_vec());
    assert_eq!(in_pieces(counting(), 7), job::run(counting()));
    let site = Site {
        workload: workload(Habit::Stay, 1),
        rule: Rule::Sieve,
        room: 100,
        capacity: 10,
        busy_percent: 80,
        cures: Cures::default(),
    };
    assert_eq!(in_pieces(run(site), 11), job::run(run(site)));
}

#[test]
fn a_cache_of_any_size_takes_any_keys() {
    for rule in Rule::ALL {
        for (room, n_keys) in [(0, 1), (1, 1), (1, 9), (9, 3)] {
            let requests: Vec<u32> = (0..50).map(|at| at * 7 % n_keys).collect();
            let mut cache = cache(rule, room, n_keys, &requests);
            assert!(cache.is_empty());
            for key in &requests {
                if !cache.ask(*key) {
                    cache.put(*key);
                }
                assert!(cache.has(*key) && cache.len() <= room.max(1));
            }
        }
    }
}
