//! Caption of the crash recovery lab: what a power cut can do to the change, and why.

use faultline_model::storage::power_cut::{self, CrashPoint, FsyncMode, Plan, RecoveryResult, Step};

use super::strings;
use super::view_model::tally;

fn is_unsafe(plan: &Plan, cut: &CrashPoint) -> bool {
    cut.disks.iter().any(|disk| disk.recovery_result(plan) >= RecoveryResult::Half)
}

/// Returns the index of the first power cut that violates a guarantee, or else of the one during the page writes.
pub fn focus(plan: &Plan, cuts: &[CrashPoint]) -> Option<usize> {
    let during_pages = || cuts.iter().position(|cut| cut.after == Step::Pages);
    cuts.iter().position(|cut| is_unsafe(plan, cut)).or_else(during_pages)
}

/// Explains the power cuts in one sentence, which may link to the glossary.
pub fn caption(plan: &Plan, cuts: &[CrashPoint]) -> String {
    let Some(at) = cuts.iter().position(|cut| is_unsafe(plan, cut)) else { return all_safe(plan, cuts).to_owned() };
    let [n, _, n_torn, n_lost] = tally(&mut cuts[at].disks.iter().map(|disk| disk.recovery_result(plan)));
    let damage =
        if n_torn > 0 { format!("tears the change in {n_torn}") } else { format!("loses the change in {n_lost}") };
    let step = strings::step(cuts[at].after);
    format!("A power cut after “{step}” {damage} of {n} disk states: {}.", cause(plan, at, n_torn > 0))
}

fn all_safe(plan: &Plan, cuts: &[CrashPoint]) -> &'static str {
    let has = |step| plan.steps.contains(&step);
    if cuts.is_empty() {
        "The power stays on, so everything that the program writes reaches the disk."
    } else if has(Step::Log) {
        "Every power cut is safe: recovery replays a complete [log](term:write-ahead-log) entry and discards an incomplete one."
    } else if has(Step::Pages) {
        "Every power cut is safe: the change fits in one page, which the disk writes atomically."
    } else {
        "The program writes nothing, so a power cut has nothing to damage."
    }
}

/// Explains why the power cut with index `at` is unsafe.
fn cause(plan: &Plan, at: usize, is_torn: bool) -> &'static str {
    let is_cured_by = |other: Plan| !is_unsafe(&other, &power_cut::cuts(&other)[at]);
    let position = |step| plan.steps[..=at].iter().position(|done| *done == step);
    let is_logged = position(Step::Log).is_some();
    if plan.force != FsyncMode::Works && is_cured_by(Plan { force: FsyncMode::Works, ..plan.clone() }) {
        "[fsync](term:fsync) reported success, but the data was not on disk"
    } else if !plan.has_checksum && is_cured_by(Plan { has_checksum: true, ..plan.clone() }) {
        "without a [checksum](term:checksum), recovery replays an incomplete log entry"
    } else if is_logged && position(Step::Clear) > position(Step::Log) {
        "the log was cleared before the pages were on disk"
    } else if !is_torn {
        "it was acknowledged before it was on disk"
    } else if !is_logged {
        "there is no log to recover from"
    } else {
        "the pages were written before the log was on disk"
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::labs::saved::settings::SavedConfig;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("", "recovery replays a complete"),
            ("order=pages-forcepages-saved", "tears the change in 6 of 8 disk states: there is no log"),
            ("order=pages-forcepages-saved&pages=1", "fits in one page"),
            ("order=log-saved-forcelog", "loses the change in 15 of 16 disk states: it was acknowledged before"),
            ("order=log-pages-forcelog-saved", "written before the log was on disk"),
            ("order=log-forcelog-saved-pages-clear", "the log was cleared"),
            ("checksum=off", "incomplete log entry"),
            ("force=lies", "reported success"),
        ] {
            let plan = SavedConfig::from_query(query).0.plan();
            let caption = caption(&plan, &power_cut::cuts(&plan));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
