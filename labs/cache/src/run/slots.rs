//! A few requests and edits under every eviction policy, and one instant of them.

use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::{self, CacheAsideConfig, Entry, Operation, Read, Step};
use faultline_model::units::tick::Tick;

use super::timeline::INTERVAL;
use crate::settings::presses::PHOTOS;
use crate::settings::{CacheConfig, CacheView};

/// Cache capacity for the photos: one fewer than there are.
const N_PHOTO_SLOTS: u8 = 3;
/// The part of its interval for which an operation moves, in microseconds. Its result stays for the rest.
const MOTION_US: u64 = 1_500_000;

/// The run of the pressed photos or the typed keys.
#[derive(Debug, Clone, PartialEq)]
pub struct SlotsRun {
    /// The name of each key.
    pub names: Vec<String>,
    /// Whether the keys are the photos, which have drawings and can be edited.
    pub has_photos: bool,
    pub n_slots: usize,
    pub policies: Vec<(EvictionPolicy, Vec<Step>)>,
}

impl SlotsRun {
    pub fn new(config: &CacheConfig) -> SlotsRun {
        let has_photos = config.view == CacheView::Photos;
        let (names, operations, n_slots) = if has_photos {
            (PHOTOS.to_vec(), config.presses.clone(), N_PHOTO_SLOTS)
        } else {
            let (names, keys) = config.requests();
            (names, keys.into_iter().map(|key| Operation::read(key, 1)).collect(), config.n_slots)
        };
        let run = |policy| {
            let mut model = CacheAsideConfig::new(policy, n_slots.into());
            model.invalidates = config.invalidates;
            model.coalesces = config.mitigations.has_request_coalescing;
            (policy, cache_aside::run(model, names.len() as u32, &operations))
        };
        // Bélády's policy is not optimal once there are edits, or users who ask together.
        let applies = |policy: &EvictionPolicy| !has_photos || *policy != EvictionPolicy::Belady;
        let policies = EvictionPolicy::ALL.into_iter().filter(applies).map(run).collect();
        SlotsRun {
            names: names.into_iter().map(str::to_owned).collect(),
            has_photos,
            n_slots: n_slots.into(),
            policies,
        }
    }

    pub fn steps(&self, policy: EvictionPolicy) -> &[Step] {
        self.policies.iter().find(|(other, _)| *other == policy).map_or(&[], |(_, steps)| steps)
    }

    pub fn name(&self, key: u32) -> &str {
        &self.names[key as usize]
    }
}

/// The hits among some requests. Users who ask together each count.
#[derive(Debug, Clone, Copy)]
pub struct Score {
    pub n_hits: u32,
    pub n_requests: u32,
}

impl Score {
    pub fn new(steps: &[Step]) -> Score {
        let reads = || steps.iter().filter_map(|step| step.read);
        Score {
            n_hits: reads().filter(|read| read.is_hit).map(|read| read.n_users).sum(),
            n_requests: reads().map(|read| read.n_users).sum(),
        }
    }
}

/// What became of a read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Hit,
    StaleHit,
    Miss,
    /// Several misses that each query the database.
    Stampede,
}

impl Outcome {
    pub fn of(read: Read) -> Outcome {
        match read {
            Read { is_stale: true, .. } => Outcome::StaleHit,
            Read { is_hit: true, .. } => Outcome::Hit,
            Read { n_queries: 1, .. } => Outcome::Miss,
            _ => Outcome::Stampede,
        }
    }
}

/// A run under one policy, at the playhead.
#[derive(Clone, Copy)]
pub struct SlotsMoment<'a> {
    pub run: &'a SlotsRun,
    pub policy: EvictionPolicy,
    n_started: usize,
    /// How far the latest operation has come, in per cent.
    pub progress: i32,
}

impl<'a> SlotsMoment<'a> {
    /// Unless the picture `is_playing`, the operation at `at` is complete, so that a still picture shows a result.
    pub fn new(run: &'a SlotsRun, policy: EvictionPolicy, at: Tick, is_playing: bool) -> SlotsMoment<'a> {
        let n_started = (at.0.div_ceil(INTERVAL.0) as usize).min(run.steps(policy).len());
        let elapsed_us = at.0 + INTERVAL.0 - n_started as u64 * INTERVAL.0;
        let progress = if is_playing { (elapsed_us * 100 / MOTION_US).min(100) as i32 } else { 100 };
        SlotsMoment { run, policy, n_started, progress }
    }

    /// Returns the same moment under the policy that this one is compared with: LRU, or FIFO if this is LRU.
    pub fn rival(self) -> SlotsMoment<'a> {
        let policy = if self.policy == EvictionPolicy::Lru { EvictionPolicy::Fifo } else { EvictionPolicy::Lru };
        SlotsMoment { policy, ..self }
    }

    pub fn is_done(self) -> bool {
        self.progress == 100
    }

    /// Returns how far the part of the operation between two values of `progress` has come, in per cent.
    pub fn phase(self, [from, to]: [i32; 2]) -> i32 {
        ((self.progress - from) * 100 / (to - from)).clamp(0, 100)
    }

    fn started(self) -> &'a [Step] {
        &self.run.steps(self.policy)[..self.n_started]
    }

    pub fn finished(self) -> &'a [Step] {
        &self.started()[..self.n_started - usize::from(!self.is_done())]
    }

    /// Returns the latest operation.
    pub fn step(self) -> Option<&'a Step> {
        self.started().last()
    }

    /// Returns the latest operation's result, if it is a read.
    pub fn read(self) -> Option<Read> {
        self.step()?.read
    }

    pub fn is_miss(self) -> bool {
        self.read().is_some_and(|read| !read.is_hit)
    }

    /// Returns the cache after the latest operation.
    pub fn entries(self) -> &'a [Entry] {
        self.step().map_or(&[], |step| &step.entries)
    }

    /// Returns a key's slot before the latest operation.
    pub fn slot_before(self, key: u32) -> Option<usize> {
        let before = self.started().iter().nth_back(1)?;
        before.entries.iter().position(|entry| entry.key == key)
    }

    /// Returns the database's version of a key.
    pub fn version(self, key: u32) -> u32 {
        self.step().map_or(1, |step| step.versions[key as usize])
    }

    pub fn is_stale(self, entry: Entry) -> bool {
        entry.version < self.version(entry.key)
    }
}
