//! View model of a row: every possible disk state, as it is after recovery.

use faultline_model::storage::power_cut::{Disk, Page, Plan, RecoveryResult, Step};

/// A disk after crash recovery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecoveredDisk {
    pub pages: Vec<Page>,
    pub result: RecoveryResult,
}

/// Recovers each disk and sorts the results from best to worst.
pub fn recover(plan: &Plan, disks: &[Disk]) -> Vec<RecoveredDisk> {
    let recovered = disks
        .iter()
        .map(|disk| RecoveredDisk { pages: disk.recovered(plan).collect(), result: disk.recovery_result(plan) });
    let mut recovered: Vec<RecoveredDisk> = recovered.collect();
    recovered.sort_by_key(|recovered| recovered.result);
    recovered
}

/// Returns the disk state without a power cut, which contains everything that was written.
pub fn without_power_cut(plan: &Plan) -> RecoveredDisk {
    let is_written = plan.steps.iter().any(|step| matches!(step, Step::Log | Step::Pages));
    let (page, result) = if is_written { (Page::New, RecoveryResult::New) } else { (Page::Old, RecoveryResult::Old) };
    RecoveredDisk { pages: vec![page; plan.n_pages.into()], result }
}

/// Returns the first disk with the worst result, if that result violates a guarantee.
pub fn worst(recovered: &[RecoveredDisk]) -> Option<&RecoveredDisk> {
    let result = recovered.last()?.result;
    recovered
        .iter()
        .find(|recovered| recovered.result == result)
        .filter(|recovered| recovered.result >= RecoveryResult::Half)
}

/// Counts recovery results as `[all, new, torn, lost]`.
pub fn tally(results: &mut dyn Iterator<Item = RecoveryResult>) -> [usize; 4] {
    let (mut n, mut n_new, mut n_half, mut n_lost) = (0, 0, 0, 0);
    for result in results {
        n += 1;
        match result {
            RecoveryResult::Old => {}
            RecoveryResult::New => n_new += 1,
            RecoveryResult::Half => n_half += 1,
            RecoveryResult::Lost => n_lost += 1,
        }
    }
    [n, n_new, n_half, n_lost]
}
