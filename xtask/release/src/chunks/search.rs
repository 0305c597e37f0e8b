//! Searches for a grouping in which every chunk is within its allowance.
//!
//! Each round levels the grouping with [`Loads`], raises the pressure on the chunks that are still over, and lets
//! [`grouping`] adapt. Sizes are estimated, and a grouping that seems to fit is then measured.

use super::grouping::{self, ChunkSet, Module, ModuleGroup, Weights};
use super::loads::{File, Loads};
use anyhow::Result;

/// The number of times that the first grouping is improved.
const PASSES: usize = 3;
const MAX_ROUNDS: usize = 60;
/// A grouping whose estimated excess is below this is measured.
const NEAR: u64 = 2_000;
/// Every so many rounds, any grouping is.
const MEASURING_INTERVAL: usize = 10;
/// A round changes a chunk's weight by its excess as a share of this, within limits. Small steps keep the grouping from
/// swinging between the pages.
const DOUBLING_EXCESS: f64 = 8_000.0;
/// The number of rounds after which those steps are half as large, so that the search settles.
const DECAY_ROUNDS: f64 = 12.0;
/// The highest pressure, with which no cost overflows.
const PRESSURE_MAX: u64 = 100_000_000;
/// The weight of a chunk that blocks a page's first load, and that of the rest of a core lab.
const BLOCKING_WEIGHT: u64 = 10_000;
/// The weight of a chunk that loads after its page is interactive.
const NON_BLOCKING_WEIGHT: u64 = 150;
/// What each request weighs besides for the rest of a core lab, which would otherwise come in some seventy files.
const CORE_REQUEST_WEIGHT: u64 = 400_000;
/// The weight of the service worker, which eventually fetches every file.
const CACHE_WEIGHT: u64 = 2_000;

/// The limits of a search, and its two ways to tell the packed size of a file.
pub struct Search<'s> {
    /// The packed bytes that each chunk may load. Only a chunk that blocks a first load has a limit.
    pub allowances: &'s [Option<u64>],
    /// Modules that these chunks need are never merged with the others, which keeps deferred code out of the precache.
    pub precached: &'s ChunkSet,
    /// The chunks whose requests count for more.
    pub core_rests: &'s ChunkSet,
    pub estimate: &'s dyn Fn(&ModuleGroup) -> u64,
    /// Returns the exact size of each group's file, which takes seconds.
    pub measure: &'s dyn Fn(&[ModuleGroup]) -> Result<Vec<u64>>,
}

impl Search<'_> {
    /// Returns the first grouping that fits, or else the one that exceeds the allowances least.
    pub fn run<'a>(&self, modules: &[Module<'a>]) -> Result<Vec<ModuleGroup<'a>>> {
        let mut pressures = vec![0; self.allowances.len()];
        let mut groups = modules.iter().map(|module| ModuleGroup::new(vec![module.clone()])).collect();
        for _ in 0..PASSES {
            groups = self.improve(groups, &pressures);
        }

        // The allowances, corrected by the errors that the estimates had when they were last measured.
        let mut targets = self.allowances.to_vec();
        let mut best = (u64::MAX, groups.clone());
        for round in 0..MAX_ROUNDS {
            let estimated = self.level(groups, &targets);
            let loaded = estimated.loaded();
            let is_near = largest(&estimated.excesses()) < NEAR;
            groups = estimated.files.into_iter().map(|file| file.group).collect();

            if is_near || round % MEASURING_INTERVAL == 0 {
                let measured = self.measured(&groups)?;
                let excess = largest(&measured.excesses());
                if excess == 0 {
                    return Ok(groups);
                }

                targets = self.corrected_allowances(&loaded, &measured.loaded());
                // Levelling with the corrected targets may be all that the best grouping needs.
                if excess < best.0 {
                    best = (excess, groups.clone());
                    continue;
                }
            }

            adjust_pressures(&mut pressures, &loaded, &targets, round);
            groups = self.improve(groups, &pressures);
        }
        Ok(best.1)
    }

    fn weights(&self) -> Vec<u64> {
        let is_blocking = |chunk: usize| self.allowances[chunk].is_some() || self.core_rests.contains(chunk);
        let chunks = 0..self.allowances.len();
        chunks.map(|chunk| if is_blocking(chunk) { BLOCKING_WEIGHT } else { NON_BLOCKING_WEIGHT }).collect()
    }

    fn improve<'a>(&self, groups: Vec<ModuleGroup<'a>>, pressures: &[u64]) -> Vec<ModuleGroup<'a>> {
        let weights = Weights::new(&self.weights(), CACHE_WEIGHT).with_pressures(pressures);
        let table = weights.with_dearer_requests(self.core_rests, CORE_REQUEST_WEIGHT);
        let (eager, deferred) = groups.into_iter().partition(|group| !group.chunks.is_disjoint(self.precached));
        [grouping::improve(eager, &table), grouping::improve(deferred, &table)].concat()
    }

    fn level<'a, 'b>(&'b self, groups: Vec<ModuleGroup<'a>>, targets: &'b [Option<u64>]) -> Loads<'a, 'b> {
        let files = groups.into_iter().map(|group| File { size: (self.estimate)(&group), group }).collect();
        let mut loads = Loads { files, allowances: targets, precached: self.precached };
        loads.level();

        // Levelling has only guessed the sizes of its files.
        for file in &mut loads.files {
            file.group.sort();
            file.size = (self.estimate)(&file.group);
        }
        loads
    }

    fn measured<'a>(&self, groups: &[ModuleGroup<'a>]) -> Result<Loads<'a, '_>> {
        let sizes = (self.measure)(groups)?;
        let files = groups.iter().cloned().zip(sizes).map(|(group, size)| File { group, size }).collect();
        Ok(Loads { files, allowances: self.allowances, precached: self.precached })
    }

    fn corrected_allowances(&self, estimated: &[u64], measured: &[u64]) -> Vec<Option<u64>> {
        let corrected = |(chunk, allowance): (usize, &Option<u64>)| {
            allowance.map(|allowance| (allowance + estimated[chunk]).saturating_sub(measured[chunk]))
        };
        self.allowances.iter().enumerate().map(corrected).collect()
    }
}

fn largest(excesses: &[u64]) -> u64 {
    excesses.iter().copied().max().unwrap_or_default()
}

/// Raises the pressure on each chunk that is over its target, and eases it on the others.
fn adjust_pressures(pressures: &mut [u64], loaded: &[u64], targets: &[Option<u64>], round: usize) {
    let step = DECAY_ROUNDS / (DECAY_ROUNDS + round as f64);
    for ((pressure, loaded), target) in pressures.iter_mut().zip(loaded).zip(targets) {
        let Some(target) = target else { continue };
        let excess = *loaded as f64 - *target as f64;
        let factor = 1.0 + step * (excess / DOUBLING_EXCESS).clamp(-0.2, 0.8);
        let weight = (BLOCKING_WEIGHT + *pressure) as f64 * factor;
        *pressure = (weight as u64).saturating_sub(BLOCKING_WEIGHT).min(PRESSURE_MAX);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the bytes that the first chunk loads and the number of files, if files are `error` larger than estimated.
    fn search(allowance: u64, error: u64) -> (u64, usize) {
        let set = |bits| ChunkSet::with_capacity_and_blocks(3, [bits]);
        let modules =
            [("a", 0b001, 400_000), ("b", 0b010, 50_000), ("c", 0b011, 1_000), ("d", 0b111, 2_500), ("e", 0b100, 900)]
                .map(|(name, bits, bytes)| Module { name, chunks: set(bits), bytes });
        let size = |group: &ModuleGroup| group.bytes + if group.bytes >= 400_000 { error } else { 0 };

        let search = Search {
            allowances: &[Some(allowance), Some(500_000), Some(500_000)],
            precached: &set(0b111),
            core_rests: &set(0),
            estimate: &|group| group.bytes,
            measure: &|groups| Ok(groups.iter().map(size).collect()),
        };
        let groups = search.run(&modules).unwrap();
        (groups.iter().filter(|group| group.chunks.contains(0)).map(size).sum(), groups.len())
    }

    #[test]
    fn a_chunk_at_its_allowance_loads_no_unneeded_bytes() {
        let (loaded, n_files) = search(403_500, 0);
        assert_eq!(loaded, 403_500);
        assert!(n_files < 5, "chunks with bytes to spare save requests");
    }

    #[test]
    fn the_measured_sizes_decide_and_not_the_estimates() {
        assert_eq!(search(408_500, 5_000).0, 408_500);
    }
}
