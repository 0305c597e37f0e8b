//! View model of the picture: one power cut, and one of the disk states that it can leave.

use faultline_model::topics::storage::power_cut::{self, Block, CrashPoint, Disk, Page, Plan, RecoveryResult, Step};

use super::settings::{CrashPhase, SavedConfig};

/// How far a block's latest write has got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Flush {
    /// An fsync has put it on the disk.
    Synced,
    /// No fsync has flushed it, but it is on the disk in this outcome.
    Arrived,
    /// It is only in memory.
    Pending,
}

/// A moment of one outcome of one power cut.
#[derive(Debug, Clone, PartialEq)]
pub struct Snapshot {
    pub plan: Plan,
    /// A crash point for each step, even if the power cannot fail.
    pub crash_points: Vec<CrashPoint>,
    /// Index of the last step that has run.
    pub at: usize,
    pub disk: Disk,
    pub moment: CrashPhase,
    /// Whether the power can fail.
    pub has_cut: bool,
}

impl Snapshot {
    pub fn new(config: &SavedConfig) -> Snapshot {
        let plan = config.plan();
        let crash_points = power_cut::crash_points(&plan);
        let last = crash_points.len() - 1;
        let automatic = || if config.has_cut { most_instructive_cut(&plan, &crash_points) } else { None };
        let at = config.cut_after.map(usize::from).or_else(automatic).map_or(last, |at| at.min(last));
        let disk = opening_disk(&plan, &crash_points[at]);
        let mut snapshot =
            Snapshot { plan, crash_points, at, disk, moment: config.shown_moment(), has_cut: config.has_cut };
        if let Some(arrived) = &config.arrived {
            let wanted: Vec<Block> = snapshot.uncertain_blocks().filter(|block| arrived.contains(block)).collect();
            snapshot.disk = snapshot.disks().iter().copied().find(|it| snapshot.arrived(*it) == wanted).unwrap_or(disk);
        }
        snapshot
    }

    /// Returns every disk state that this power cut can leave.
    pub fn disks(&self) -> &[Disk] {
        &self.crash_points[self.at].disks
    }

    /// Returns the index of the disk state in the picture.
    pub fn outcome(&self) -> usize {
        self.disks().iter().position(|disk| *disk == self.disk).unwrap_or_default()
    }

    /// Returns the steps that have run.
    pub fn done(&self) -> &[Step] {
        &self.plan.steps[..=self.at]
    }

    pub fn has_log(&self) -> bool {
        self.plan.steps.contains(&Step::Log)
    }

    pub fn result(&self) -> RecoveryResult {
        self.disk.recovery_result(&self.plan)
    }

    /// Returns the data pages on the disk at this moment.
    pub fn pages(&self) -> Vec<Page> {
        let stored = |page| if self.disk.has_page(page) { Page::New } else { Page::Old };
        match self.moment {
            CrashPhase::Recovered => self.disk.recovered(&self.plan).collect(),
            CrashPhase::Before | CrashPhase::PowerCut => (0..self.plan.n_pages).map(stored).collect(),
        }
    }

    /// Returns how far a block's write has got, or `None` if the program has not written it.
    pub fn flush(&self, block: Block) -> Option<Flush> {
        let cached = block.cached_after(self.done())?;
        if !self.crash_points[self.at].is_uncertain(block) {
            return Some(Flush::Synced);
        }
        Some(if self.disk.has(block) == cached { Flush::Arrived } else { Flush::Pending })
    }

    /// Returns the blocks that may or may not be on the disk.
    pub fn uncertain_blocks(&self) -> impl Iterator<Item = Block> {
        Block::all(self.plan.n_pages).filter(|block| self.crash_points[self.at].is_uncertain(*block))
    }

    /// Returns the blocks whose latest write is on `disk` although no fsync has flushed it.
    pub fn arrived(&self, disk: Disk) -> Vec<Block> {
        self.uncertain_blocks().filter(|block| block.cached_after(self.done()) == Some(disk.has(*block))).collect()
    }

    /// Returns the blocks that have arrived in the outcome that differs from this one only in `block`.
    pub fn arrived_after_toggling(&self, block: Block) -> Vec<Block> {
        let arrived = self.arrived(self.disk);
        self.uncertain_blocks().filter(|other| arrived.contains(other) != (*other == block)).collect()
    }

    /// Returns the blocks that have arrived in the next outcome. The first outcome follows the last.
    pub fn arrived_in_next_outcome(&self) -> Vec<Block> {
        self.arrived(self.disks()[(self.outcome() + 1) % self.disks().len()])
    }
}

pub fn is_violation(result: RecoveryResult) -> bool {
    result >= RecoveryResult::Torn
}

/// Returns the worst result of a power cut, if it violates a guarantee.
fn violation(plan: &Plan, cut: &CrashPoint) -> Option<RecoveryResult> {
    cut.disks.iter().map(|disk| disk.recovery_result(plan)).max().filter(|result| is_violation(*result))
}

/// Returns the index of the first power cut that violates a guarantee, or else of the one after the page writes.
fn most_instructive_cut(plan: &Plan, crash_points: &[CrashPoint]) -> Option<usize> {
    let after_pages = || crash_points.iter().position(|cut| cut.after == Step::Pages);
    crash_points.iter().position(|cut| violation(plan, cut).is_some()).or_else(after_pages)
}

/// Returns the first disk state with the worst violation, or else a half-written one.
fn opening_disk(plan: &Plan, cut: &CrashPoint) -> Disk {
    let worst = violation(plan, cut);
    let failing = cut.disks.iter().find(|disk| Some(disk.recovery_result(plan)) == worst);
    *failing.or(cut.disks.get(1)).unwrap_or(&cut.disks[0])
}

/// Counts recovery results as `[all, new, torn, lost]`.
pub fn tally(results: &mut dyn Iterator<Item = RecoveryResult>) -> [usize; 4] {
    let mut n = 0;
    let mut n_new = 0;
    let mut n_half = 0;
    let mut n_lost = 0;
    for result in results {
        n += 1;
        match result {
            RecoveryResult::Old => {}
            RecoveryResult::New => n_new += 1,
            RecoveryResult::Torn => n_half += 1,
            RecoveryResult::Lost => n_lost += 1,
        }
    }
    [n, n_new, n_half, n_lost]
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn config(query: &str) -> SavedConfig {
        SavedConfig::from_query(query).0
    }

    #[test]
    fn the_picture_opens_on_the_first_damage_and_its_worst_outcome() {
        for (query, at, result) in [
            ("", 3, RecoveryResult::New),
            ("checksum=off", 0, RecoveryResult::Torn),
            ("order=log-saved-forcelog", 1, RecoveryResult::Lost),
            ("order=log-forcelog-saved-pages-clear-forcepages", 4, RecoveryResult::Lost),
            ("order=pages-forcepages-saved&row=5", 2, RecoveryResult::New),
            ("order=pages-forcepages-saved&cut=off", 2, RecoveryResult::New),
        ] {
            let snapshot = Snapshot::new(&config(query));
            assert_eq!((snapshot.at, snapshot.result()), (at, result), "{query}");
        }
    }

    #[test]
    fn every_outcome_is_reached_in_turn_and_survives_its_link() {
        for query in ["row=0", "force=lies&row=5&pages=2", "order=log-forcelog-saved-pages-clear&row=4", "row=2"] {
            let (mut config, mut seen) = (config(query), Vec::new());
            let all = Snapshot::new(&config).disks().to_vec();
            for _ in &all {
                config.arrived = Some(Snapshot::new(&config).arrived_in_next_outcome());
                seen.push(Snapshot::new(&self::config(&config.to_query())).disk);
            }
            seen.sort();
            assert_eq!(seen, all, "{query}");
        }
    }

    #[test]
    fn toggling_a_block_changes_only_that_block() {
        let config = config("force=lies&row=5");
        let before = Snapshot::new(&config);
        for block in Block::all(3) {
            let arrived = Some(before.arrived_after_toggling(block));
            let after = Snapshot::new(&SavedConfig { arrived, ..config.clone() });
            let changed: Vec<Block> = Block::all(3).filter(|it| after.flush(*it) != before.flush(*it)).collect();
            assert_eq!(changed, [block]);
        }
    }
}
