//! UI strings of the crash recovery lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_model::topics::estimates::checkpoint_interval;
use faultline_model::topics::storage::formulas::{checkpoint_cost, durable_writes_per_second, lost_max, lost_mean};
use faultline_model::topics::storage::power_cut::{
    Block, CrashPoint, Disk, FsyncMode, Page, Plan, RecoveryResult, Step, all_disks,
};
use faultline_platform::format::{self, fixed, format_thousands};

use super::payment::{self, TOTAL};
use super::settings::{CrashPhase, SavedConfig};
use super::view_model::{Flush, Snapshot, tally};

pub const VISUALISATION: &str = "Memory and disk at a power cut";
pub const CONTROLS: &str = "Story and controls";
pub const STEPS: &str = "Order of steps";
pub const END: &str = "The program ends here and skips the steps below.";
pub const DISKS: &str = "Disk states";
pub const DISKS_HINT: &str = "Choose a power cut here or in the picture. The worst states are listed first.";
pub const DISKS_HEAD: [&str; 4] = ["Pages on disk", "Log on disk", "Pages after recovery", "Result"];
pub const METRICS: &str = "Throughput and loss";
pub const METRICS_HINT: &str = "Group commit shares one fsync between changes, and periodic flushing trades durability for speed. \
    The simulated figures are 95 % confidence intervals from up to 10,000 power cuts or failures.";
pub const METRICS_HEAD: [&str; 3] = ["Measure", "Formula", "Simulated"];
pub const SETTINGS: &str = "Pages and disk";
pub const GUARANTEES: &str = "Guarantees";
/// Shown in place of the guarantees and the disk states while power cuts are disabled.
pub const NO_POWER_CUT: &str =
    "The power stays on, so nothing is tested. Choose the moment “Power cut” or “Recovered”.";

pub const POWER_CUT: &str = "Power cut";
pub const IF_CUT: &str = "Power cut:";
pub const LOG: &str = "Write-ahead log";
pub const NO_LOG: &str = "No log";
pub const PAGES: &str = "Data pages";
pub const ONE_PAGE: &str = "Data page";

pub const PROGRAM: &str = "Program";
pub const OWN_ORDER: &str = "Your own order";
pub const ORDER_LABEL: &str = "Order of the steps";
pub const CUT_AFTER_LABEL: &str = "Position of the power cut";
pub const ARRIVED_LABEL: &str = "Blocks that reached the disk";
pub const MOMENT_LABEL: &str = "Moment";
pub const CUT_LABEL: &str = "The power can fail";
pub const PAGES_LABEL: &str = "Pages per change";
pub const PAGES_HINT: &str = "The disk writes each single page atomically.";
pub const CHECKSUM_LABEL: &str = "Log entries have a checksum";
pub const FORCE_LABEL: &str = "Behaviour of fsync";
pub const GROUP_SIZE_LABEL: &str = "Group commit: changes per fsync";
pub const FORCE_TIME_LABEL: &str = "Time per fsync";
pub const RATE_LABEL: &str = "Periodic flushing: changes per second";
pub const FLUSH_INTERVAL_LABEL: &str = "Periodic flushing: interval";
pub const FLUSH_INTERVAL_HINT: &str =
    "By default, Redis fsyncs its append-only file once a second, if that file is enabled.";
pub const CHECKPOINT_LABEL: &str = "Time per checkpoint";
pub const MTBF_LABEL: &str = "Mean time between failures (MTBF)";

pub const ATOMICITY: &str = "Atomicity: a change is applied completely or not at all";
pub const DURABILITY: &str = "Durability: every acknowledged change survives";

pub const PER_SECOND: &str = "Durable changes per second";
pub const LOST_MEAN: &str = "Changes lost per power cut, on average";
pub const LOST_MAX: &str = "Changes lost per power cut, at worst";
pub const INTERVAL: &str = "Best checkpoint interval (Young’s formula)";
pub const COST: &str = "Time spent on checkpoints and redone work";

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

pub const SAFE: &str = "safe";

/// Names the harm that a power cut can do.
pub fn verdict(plan: &Plan, cut: &CrashPoint) -> &'static str {
    match [RecoveryResult::Torn, RecoveryResult::Lost].map(|result| can_end_as(plan, cut, result)) {
        [false, false] => SAFE,
        [true, false] => "can tear",
        [false, true] => "can lose",
        [true, true] => "tear/lose",
    }
}

/// Labels the button that leaves the outcome with this index.
pub fn next_outcome(index: usize, n_outcomes: usize) -> String {
    if n_outcomes > 1 {
        format!("Next outcome (showing {} of {n_outcomes})", index + 1)
    } else {
        "Only one outcome".to_owned()
    }
}

/// Names a block's latest write.
pub fn block(snapshot: &Snapshot, block: Block) -> String {
    match block.page().map(|page| payment::accounts(snapshot.plan.n_pages, page)[0].owner) {
        Some(owner) => format!("{owner}’s {}", if block.is_log() { "log record" } else { "page" }),
        None if block.cached_after(snapshot.done()) == Some(true) => "The commit record".to_owned(),
        None => "The clearing of the log".to_owned(),
    }
}

/// Returns the text of a block's tag.
pub fn flush(flush: Flush, moment: CrashPhase) -> &'static str {
    match flush {
        Flush::Synced => "fsynced",
        Flush::Arrived => "arrived",
        Flush::Pending if moment == CrashPhase::Before => "not yet",
        Flush::Pending => "too late",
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

/// Returns the two lines of Ana's speech bubble.
pub fn ana_says(snapshot: &Snapshot, is_recovered: bool) -> [&'static str; 2] {
    if !is_recovered {
        return if snapshot.disk.is_acked {
            ["It said “Saved”", ""]
        } else {
            payment_request(snapshot.plan.n_pages)
        };
    }

    match (snapshot.result(), payment::total(&snapshot.pages())) {
        (RecoveryResult::New, _) => ["My payment", "went through"],
        (RecoveryResult::Old, _) => ["No answer.", "I’ll try again"],
        (RecoveryResult::Lost, _) => ["It said “Saved”,", "but it is gone"],
        (RecoveryResult::Torn, None) => ["The data", "is corrupt"],
        (RecoveryResult::Torn, Some(..TOTAL)) => ["Money has", "vanished"],
        (RecoveryResult::Torn, Some(_)) => ["Money appeared", "from nowhere"],
    }
}

fn payment_request(n_pages: u8) -> [&'static str; 2] {
    match n_pages {
        ..=2 => ["Pay Ben 30", ""],
        3 => ["Pay Ben and Cleo", "15 each"],
        _ => ["Pay Ben, Cleo and", "Dev 10 each"],
    }
}

/// Describes how fsync behaves.
pub fn fsync(fsync: FsyncMode) -> &'static str {
    match fsync {
        FsyncMode::Works => "works: the data reaches the disk",
        FsyncMode::FailsOnce => "fails once, then reports success",
        FsyncMode::Lies => "lies: the data stays in the disk’s cache",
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

/// Describes the visualisation for screen readers.
pub fn describe(snapshot: &Snapshot) -> String {
    let steps: Vec<&str> = snapshot.plan.steps.iter().copied().map(step).collect();
    let [pages, log, ..] = disk(&snapshot.plan, snapshot.disk);
    let power = if snapshot.moment == CrashPhase::Before { "is still on" } else { "fails" };
    let recovered = (snapshot.moment == CrashPhase::Recovered).then(|| format!(" Recovery: {}.", recovery(snapshot)));
    format!(
        "The steps: {}. The power {power} after “{}”. Pages on disk: {pages}. Log on disk: {log}.{} Balances: {}.",
        steps.join(", "),
        steps[snapshot.at],
        recovered.unwrap_or_default(),
        payment::format_sum(&snapshot.pages())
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

fn can_end_as(plan: &Plan, cut: &CrashPoint, result: RecoveryResult) -> bool {
    cut.disks.iter().any(|disk| disk.recovery_result(plan) == result)
}

/// Counts the distinct disk states and those that violate a guarantee.
pub fn total(plan: &Plan, crash_points: &[CrashPoint]) -> String {
    let disks = all_disks(crash_points);
    let n_with = |result| disks.iter().filter(|disk| disk.recovery_result(plan) == result).count();
    let n_half = n_with(RecoveryResult::Torn);
    let n_lost = n_with(RecoveryResult::Lost);
    format!(
        "Disk states over all power cuts, each counted once: {}. Torn: {n_half}. Acknowledged but lost: {n_lost}.",
        disks.len()
    )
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

/// Says that `n` further disk states are not listed.
pub fn and_more(n: usize) -> String {
    format!("And {n} more.")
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
        (LOST_MEAN, fixed(lost_mean(rate, flush_interval), 1)),
        (LOST_MAX, fixed(lost_max(rate, flush_interval), 1)),
        (INTERVAL, interval.to_string()),
        (COST, format::percent(checkpoint_cost(checkpoint, interval, mtbf), 1)),
    ]
}

/// Describes the challenge condition that limits the number of forced writes.
pub fn goal_forces(max: u32, now: usize) -> ConditionText {
    ConditionText::now(format!("At most {max} fsync{}", if max == 1 { "" } else { "s" }), now)
}

pub fn goal_has_step(name: &str) -> String {
    format!("The steps include “{name}”")
}

pub fn goal_omits_step(name: &str) -> String {
    format!("The steps do not include “{name}”")
}

pub fn goal_per_second(n: u64) -> String {
    format!("{PER_SECOND}: at least {}", format_thousands(n))
}

pub const GOAL_LOST: &str = "Some power cut loses an acknowledged change";
pub const GOAL_FORCED: &str = "The log is fsynced before the acknowledgement, and fsync works";

pub fn goal_force_time(value: &str) -> String {
    format!("{FORCE_TIME_LABEL}: {value}")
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
