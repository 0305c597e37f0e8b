//! View model of a row: every possible disk state, as it is after recovery.

use faultline_model::storage::power_cut::{Disk, Fate, Page, Plan, Step};

/// A disk after crash recovery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Found {
    pub pages: Vec<Page>,
    pub fate: Fate,
}

/// Recovers each disk and sorts the results from best to worst.
pub fn found(plan: &Plan, disks: &[Disk]) -> Vec<Found> {
    let found = disks.iter().map(|disk| Found { pages: disk.recovered(plan).collect(), fate: disk.fate(plan) });
    let mut found: Vec<Found> = found.collect();
    found.sort_by_key(|found| found.fate);
    found
}

/// Returns the disk state without a power cut, which contains everything that was written.
pub fn found_without_cut(plan: &Plan) -> Found {
    let is_written = plan.steps.iter().any(|step| matches!(step, Step::Log | Step::Pages));
    let (page, fate) = if is_written { (Page::New, Fate::New) } else { (Page::Old, Fate::Old) };
    Found { pages: vec![page; plan.n_pages.into()], fate }
}

/// Returns the first disk with the worst result, if that result violates a guarantee.
pub fn worst(found: &[Found]) -> Option<&Found> {
    let fate = found.last()?.fate;
    found.iter().find(|found| found.fate == fate).filter(|found| found.fate >= Fate::Half)
}
