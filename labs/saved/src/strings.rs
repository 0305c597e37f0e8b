//! The words that several files of the crash recovery lab share.

use faultline_model::topics::estimates::checkpoint_interval;
use faultline_model::topics::storage::formulas::{checkpoint_cost, durable_writes_per_second, lost_max, lost_mean};
use faultline_model::topics::storage::power_cut::{CrashPoint, Disk, Page, Plan, RecoveryResult, Step};
use faultline_platform::format::{self, fixed, format_thousands};

use super::settings::{CrashPhase, SavedConfig};
use super::view_model::{Snapshot, tally};

pub const CONTROLS: &str = "Story and controls";
pub const STEPS: &str = "Order of steps";
pub const DISKS: &str = "Disk states";
pub const METRICS: &str = "Throughput and loss";
pub const POWER_CUT: &str = "Power cut";
pub const ORDER_LABEL: &str = "Order of the steps";
pub const CUT_AFTER_LABEL: &str = "Position of the power cut";
pub const ARRIVED_LABEL: &str = "Blocks that reached the disk";
pub const MOMENT_LABEL: &str = "Moment";
pub const FORCE_TIME_LABEL: &str = "Time per fsync";
pub const ATOMICITY: &str = "Atomicity: a change is applied completely or not at all";
pub const DURABILITY: &str = "Durability: every acknowledged change survives";
pub const PER_SECOND: &str = "Durable changes per second";

/// Names a step.
pub fn step(step: Step) -> &'static str {
    match step {
        Step::Log => "write the log",
        Step::FsyncLog => "fsync the log",
        Step::Ack => "acknowledge",
        Step::Pages => "write the pages",
        Step::FsyncPages => "fsync the pages",
        Step::Clear => "clear the log",
    }
}

/// Names a step in two words, for its card in the picture.
pub fn step_card(step: Step) -> &'static str {
    match step {
        Step::Log => "Write log",
        Step::FsyncLog => "fsync log",
        Step::Ack => "Say “Saved”",
        Step::Pages => "Write pages",
        Step::FsyncPages => "fsync pages",
        Step::Clear => "Clear log",
    }
}

pub fn moment(moment: CrashPhase) -> &'static str {
    match moment {
        CrashPhase::Before => "Before",
        CrashPhase::PowerCut => POWER_CUT,
        CrashPhase::Recovered => "Recovered",
    }
}

/// Says what recovery finds and does.
pub fn recovery(snapshot: &Snapshot) -> &'static str {
    match snapshot.disk {
        disk if disk.is_redone(&snapshot.plan) => "commit record found: redo",
        disk if disk.has_end() => "wrong checksum: nothing to redo",
        _ if snapshot.has_log() => "no commit record: nothing to redo",
        _ => "no log: nothing to redo",
    }
}

/// Summarises the recovery results of a power cut: `6 of 8 torn`.
pub fn outcome(results: &mut dyn Iterator<Item = RecoveryResult>) -> String {
    let [n, n_new, n_half, n_lost] = tally(results);
    match (n_half, n_lost) {
        (0, 0) if n_new == n => "all new".to_owned(),
        (0, 0) if n_new == 0 => "all old".to_owned(),
        (0, 0) => "all old or all new".to_owned(),
        (0, 1) if n == 1 => "lost".to_owned(),
        (0, _) => format!("{n_lost} of {n} lost"),
        (_, 0) => format!("{n_half} of {n} torn"),
        _ => format!("{n_half} torn, {n_lost} lost"),
    }
}

/// Describes one power cut: `Power cut after “write the pages”: 6 of 8 torn`.
pub fn line(plan: &Plan, cut: &CrashPoint) -> String {
    format!(
        "Power cut after “{}”: {}",
        step(cut.after),
        outcome(&mut cut.disks.iter().map(|disk| disk.recovery_result(plan)))
    )
}

/// Returns the two guarantees, atomicity and durability, each with the first power cut that violates it, if any.
pub fn guarantees(plan: &Plan, crash_points: &[CrashPoint]) -> [(&'static str, Option<String>); 2] {
    let torn = crash_points.iter().find(|cut| can_end_as(plan, cut, RecoveryResult::Torn));

    // An acknowledged change that is torn has not survived either.
    let is_damaged = |disk: &Disk| disk.is_acked && disk.recovery_result(plan) == RecoveryResult::Torn;
    let lost = crash_points.iter().find(|cut| can_end_as(plan, cut, RecoveryResult::Lost));
    let not_durable = lost.or_else(|| crash_points.iter().find(|cut| cut.disks.iter().any(is_damaged)));

    [(ATOMICITY, torn.map(|cut| line(plan, cut))), (DURABILITY, not_durable.map(|cut| line(plan, cut)))]
}

pub fn can_end_as(plan: &Plan, cut: &CrashPoint, result: RecoveryResult) -> bool {
    cut.disks.iter().any(|disk| disk.recovery_result(plan) == result)
}

/// Returns a disk state's table row: its pages, its log, the pages after recovery and the result.
pub fn disk(plan: &Plan, disk: Disk) -> [String; 4] {
    let format_blocks = |has: fn(Disk, u8) -> bool, missing: &str| {
        let blocks = (0..plan.n_pages).map(|page| if has(disk, page) { "new" } else { missing });
        blocks.collect::<Vec<_>>().join(", ")
    };
    let is_empty = !(0..plan.n_pages).any(|page| disk.has_logged(page));
    let log = if is_empty { "no records".to_owned() } else { format_blocks(Disk::has_logged, "missing") };
    let after = disk.recovered(plan).map(page).collect::<Vec<_>>().join(", ");
    let result = match disk.recovery_result(plan) {
        RecoveryResult::Old => "all old",
        RecoveryResult::New => "all new",
        RecoveryResult::Torn => "torn",
        RecoveryResult::Lost => "lost",
    };
    let log = if disk.has_end() { format!("{log}, commit record") } else { log };
    [format_blocks(Disk::has_page, "old"), log, after, result.to_owned()]
}

/// Names the contents of a page after recovery.
fn page(page: Page) -> &'static str {
    match page {
        Page::Old => "old",
        Page::New => "new",
        Page::Garbage => "garbage",
    }
}

/// Formats the maximum number of durable changes per second.
pub fn per_second(config: &SavedConfig) -> String {
    let Some(n_forces @ 1..) = config.order.n_forces_before_ack() else {
        return "none confirmed: no “Saved” follows an fsync".to_owned();
    };
    let saved = durable_writes_per_second(config.group_size, config.force_time, n_forces);
    saved.map_or_else(|| "the disk sets no limit".to_owned(), format_thousands)
}

/// Returns the closed forms for throughput, data loss and checkpointing, each with its label.
pub fn closed_forms(config: &SavedConfig) -> [(&'static str, String); 5] {
    let &SavedConfig { rate, flush_interval, checkpoint, mtbf, .. } = config;
    let interval = checkpoint_interval(checkpoint, mtbf);
    [
        (PER_SECOND, per_second(config)),
        ("Changes lost per power cut, on average", fixed(lost_mean(rate, flush_interval), 1)),
        ("Changes lost per power cut, at worst", fixed(lost_max(rate, flush_interval), 1)),
        ("Best checkpoint interval (Young’s formula)", interval.to_string()),
        ("Time spent on checkpoints and redone work", format::percent(checkpoint_cost(checkpoint, interval, mtbf), 1)),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_that_acknowledges_before_its_fsync_has_no_durable_throughput() {
        use faultline_lab_kit::settings::setting::Config;
        let rate = |query| per_second(&SavedConfig::from_query(query).0);
        assert!(rate("order=pages-saved-forcepages").starts_with("none"));
        assert_eq!(rate("order=pages-forcepages-saved"), "200");
    }
}
