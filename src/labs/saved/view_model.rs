//! What is seen of each row: every disk that can be left, as its pages are after the restart.

use faultline_model::storage::power_cut::{Disk, Fate, Page, Plan, Step};

/// A disk, once the machine has started again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Found {
    pub pages: Vec<Page>,
    pub fate: Fate,
}

/// What is found on these disks, the worst of it last.
pub fn found(plan: &Plan, disks: &[Disk]) -> Vec<Found> {
    let found = disks.iter().map(|disk| Found { pages: disk.recovered(plan).collect(), fate: disk.fate(plan) });
    let mut found: Vec<Found> = found.collect();
    found.sort_by_key(|found| found.fate);
    found
}

/// What is found if the power stays on: all that was written.
pub fn found_without_cut(plan: &Plan) -> Found {
    let is_written = plan.steps.iter().any(|step| matches!(step, Step::Log | Step::Pages));
    let (page, fate) = if is_written { (Page::New, Fate::New) } else { (Page::Old, Fate::Old) };
    Found { pages: vec![page; plan.n_pages.into()], fate }
}

/// The first of the worst, if a promise is broken.
pub fn worst(found: &[Found]) -> Option<&Found> {
    let fate = found.last()?.fate;
    found.iter().find(|found| found.fate == fate).filter(|found| found.fate >= Fate::Half)
}
