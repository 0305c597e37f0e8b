//! UI strings and text report of the crash recovery lab.

use faultline_model::maths::durability::{checkpoint_cost, lost_max, lost_mean, saved_per_second};
use faultline_model::maths::estimates::checkpoint_interval;
use faultline_model::storage::power_cut::{CrashPoint, Disk, FsyncMode, Page, Plan, RecoveryResult, Step, all_disks};

use super::settings::SavedConfig;
use super::step_order::format_steps;
use super::view_model::without_power_cut;
use crate::ui::format::{fixed, format_thousands};

pub const VISUALISATION: &str = "What a power cut leaves";
pub const CONTROLS: &str = "Story and promises";
pub const STEPS: &str = "The steps";
pub const END: &str = "The program ends here. It leaves out the steps below.";
pub const DISKS: &str = "The disks";
pub const DISKS_HINT: &str = "Choose a row of the picture, or one of these. The worst disks come first.";
pub const DISKS_HEAD: [&str; 4] =
    ["Pages on the disk", "Log on the disk", "Pages after the restart", "So the change is"];
pub const METRICS: &str = "Speed and loss";
pub const METRICS_HINT: &str = "The rows above need no luck. These figures do: each closed form, and beside it up to \
    10,000 simulated power cuts or failures, with their 95 % interval.";
pub const METRICS_HEAD: [&str; 3] = ["What", "Closed form", "Simulated"];
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";
/// Shown in place of the rows while power cuts are disabled.
pub const NO_POWER_CUT: &str = "The power stays on";

pub const ORDER_LABEL: &str = "Order of the steps";
pub const ACK_EARLY: &str = "Say “saved” before the force";
pub const CUT_LABEL: &str = "The power can fail";
pub const PAGES_LABEL: &str = "Pages that change together";
pub const PAGES_HINT: &str = "A disk writes one page completely or not at all.";
pub const CHECKSUM_LABEL: &str = "The log entry has a checksum";
pub const FORCE_LABEL: &str = "When the program forces something to disk";
pub const GROUP_SIZE_LABEL: &str = "Changes that share a force";
pub const FORCE_TIME_LABEL: &str = "A force takes";
pub const RATE_LABEL: &str = "Changes a second, if they don’t wait for a force";
pub const FLUSH_INTERVAL_LABEL: &str = "They are forced every";
pub const FLUSH_INTERVAL_HINT: &str =
    "Redis does it every second, if its log is on and its settings are the default ones.";
pub const CHECKPOINT_LABEL: &str = "A checkpoint takes";
pub const MTBF_LABEL: &str = "Time between failures";

pub const ATOMICITY: &str = "A change is there completely, or not at all";
pub const DURABILITY: &str = "What was called saved is there";

pub const PER_SECOND: &str = "Changes a second";
pub const LOST_MEAN: &str = "Changes that a power cut loses, on average";
pub const LOST_MAX: &str = "Changes that a power cut loses, at worst";
pub const INTERVAL: &str = "Best time between checkpoints, by Young’s formula";
pub const COST: &str = "Time that checkpoints and repeated work cost";

/// Names a step.
pub fn step(step: Step) -> &'static str {
    match step {
        Step::Log => "write the log",
        Step::ForceLog => "force the log",
        Step::Tell => "say “saved”",
        Step::Pages => "write the pages",
        Step::ForcePages => "force the pages",
        Step::Clear => "clear the log",
    }
}

/// Returns a step's legend entry.
pub fn legend(step: Step) -> &'static str {
    match step {
        Step::Log => "Write a log first",
        Step::ForceLog | Step::ForcePages => "Force: wait for the disk",
        Step::Tell => "Say “saved”",
        Step::Pages => "Write the pages",
        Step::Clear => "Clear the log",
    }
}

/// Describes how a forced write behaves.
pub fn force(force: FsyncMode) -> &'static str {
    match force {
        FsyncMode::Works => "all of it reaches the disk",
        FsyncMode::FailsOnce => "the first try fails, the second one succeeds",
        FsyncMode::Lies => "the disk says “done”, and has it only in a cache",
    }
}

/// Summarises the recovery results of a power cut: `6 of 8 half changed`.
pub fn outcome(results: &mut dyn Iterator<Item = RecoveryResult>) -> String {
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
    match (n_half, n_lost) {
        (0, 0) if n_new == n => "all new".to_owned(),
        (0, 0) if n_new == 0 => "all old".to_owned(),
        (0, 0) => "all old or all new".to_owned(),
        (0, 1) if n == 1 => "saved, but gone".to_owned(),
        (0, _) => format!("{n_lost} of {n} gone"),
        (_, 0) => format!("{n_half} of {n} half changed"),
        _ => format!("{n_half} half, {n_lost} gone"),
    }
}

/// Formats one row: `Power cut after write the pages: 6 of 8 half changed`.
pub fn line(plan: &Plan, cut: &CrashPoint) -> String {
    format!(
        "Power cut after {}: {}",
        step(cut.after),
        outcome(&mut cut.disks.iter().map(|disk| disk.recovery_result(plan)))
    )
}

/// Describes the visualisation for screen readers.
pub fn describe(plan: &Plan, cuts: &[CrashPoint]) -> String {
    if cuts.is_empty() {
        return format!("{NO_POWER_CUT}. The steps: {}.", format_steps(&plan.steps));
    }
    let lines: Vec<String> = cuts.iter().map(|cut| line(plan, cut)).collect();
    format!("What the disk can hold. {}.", lines.join(". "))
}

/// Returns the two guarantees, atomicity and durability, each with the first row that violates it, if any.
pub fn guarantees(plan: &Plan, cuts: &[CrashPoint]) -> [(&'static str, Option<String>); 2] {
    let has = |cut: &CrashPoint, result| cut.disks.iter().any(|disk| disk.recovery_result(plan) == result);
    let violation = |result| cuts.iter().find(|cut| has(cut, result)).map(|cut| line(plan, cut));
    [(ATOMICITY, violation(RecoveryResult::Half)), (DURABILITY, violation(RecoveryResult::Lost))]
}

/// Counts the distinct disk states and those that violate a guarantee.
pub fn total(plan: &Plan, cuts: &[CrashPoint]) -> String {
    let disks = all_disks(cuts);
    let n_with = |result| disks.iter().filter(|disk| disk.recovery_result(plan) == result).count();
    let (n_half, n_lost) = (n_with(RecoveryResult::Half), n_with(RecoveryResult::Lost));
    format!("Different disks: {}. Half changed: {n_half}. Saved, but gone: {n_lost}", disks.len())
}

/// Returns a disk state's table row: its pages, its log, the pages after recovery and the result.
pub fn disk(plan: &Plan, disk: Disk) -> [String; 4] {
    let format_blocks = |has: fn(Disk, u8) -> bool, missing: &str| {
        let blocks = (0..plan.n_pages).map(|page| if has(disk, page) { "2" } else { missing });
        blocks.collect::<Vec<_>>().join(" ")
    };
    let log = format_blocks(Disk::has_logged, "–");
    let after = disk.recovered(plan).map(page).collect::<Vec<_>>().join(" ");
    let result = match disk.recovery_result(plan) {
        RecoveryResult::Old => "all old",
        RecoveryResult::New => "all new",
        RecoveryResult::Half => "half changed",
        RecoveryResult::Lost => "saved, but gone",
    };
    let log = if disk.has_end() { format!("{log} end") } else { log };
    [format_blocks(Disk::has_page, "1"), log, after, result.to_owned()]
}

/// Returns the symbol of a page after recovery.
pub fn page(page: Page) -> &'static str {
    match page {
        Page::Old => "1",
        Page::New => "2",
        Page::Garbage => "?",
    }
}

/// Says that `n` further disk states are not listed.
pub fn and_more(n: usize) -> String {
    format!("And {n} more.")
}

/// Formats the maximum number of durable changes per second.
pub fn per_second(config: &SavedConfig) -> String {
    let n_forces = config.order.n_forces_before_ack().unwrap_or_default();
    let saved = saved_per_second(config.group_size, config.force_time, n_forces);
    saved.map_or_else(|| "the disk sets no limit".to_owned(), format_thousands)
}

/// Returns the closed forms for throughput, data loss and checkpointing, each with its label.
pub fn closed_forms(config: &SavedConfig) -> [(&'static str, String); 5] {
    let &SavedConfig { rate, flush_interval, checkpoint, mtbf, .. } = config;
    let interval = checkpoint_interval(checkpoint, mtbf);
    [
        (PER_SECOND, per_second(config)),
        (LOST_MEAN, fixed(lost_mean(rate, flush_interval), 1)),
        (LOST_MAX, fixed(lost_max(rate, flush_interval), 1)),
        (INTERVAL, interval.to_string()),
        (COST, percent(checkpoint_cost(checkpoint, interval, mtbf))),
    ]
}

/// Formats a fraction as a percentage with one decimal.
pub fn percent(share: f64) -> String {
    format!("{} %", fixed(share * 100.0, 1))
}

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &SavedConfig, cuts: &[CrashPoint]) -> String {
    let plan = config.plan();
    let mut lines = vec![format!("Steps: {}", format_steps(&plan.steps))];
    if cuts.is_empty() {
        lines.push(format!("{NO_POWER_CUT}: {}", outcome(&mut std::iter::once(without_power_cut(&plan).result))));
    } else {
        lines.extend(cuts.iter().map(|cut| line(&plan, cut)));
        lines.push(total(&plan, cuts));
        lines.extend(guarantees(&plan, cuts).map(|(name, violation)| {
            let verdict = if violation.is_none() { "kept" } else { "broken" };
            format!("{name}: {verdict}")
        }));
    }
    lines.extend(closed_forms(config).map(|(name, value)| format!("{name}: {value}")));
    lines.join("\n").replace('\u{a0}', " ")
}

/// Describes the challenge condition that limits the number of forced writes.
pub fn goal_forces(n: u32) -> String {
    format!("Forces to disk: at most {n}")
}

pub fn goal_has_step(name: &str) -> String {
    format!("The program does “{name}”")
}

pub fn goal_omits_step(name: &str) -> String {
    format!("The program doesn’t “{name}”")
}

pub fn goal_per_second(n: u64) -> String {
    format!("{PER_SECOND}: at least {}", format_thousands(n))
}

pub const GOAL_LOST: &str = "In at least one row, the change is saved, but gone";
pub const GOAL_FORCED: &str = "The log is forced before “saved”, and every force works";

pub fn goal_force_time(value: &str) -> String {
    format!("{FORCE_TIME_LABEL} {value}")
}
