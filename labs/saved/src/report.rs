//! Plain-text report of the crash recovery lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::storage::power_cut::{CrashPoint, Plan, RecoveryResult, Step, all_disks};

use super::payment::format_sum;
use super::settings::{CrashPhase, SavedConfig};
use super::strings::{closed_forms, guarantees};
use super::view_model::{Snapshot, tally};

const GUARANTEES: [&str; 2] = ["A change is there completely, or not at all", "What was called saved is there"];
const METRICS: [&str; 5] = [
    "Changes a second",
    "Changes that a power cut loses, on average",
    "Changes that a power cut loses, at worst",
    "Best time between checkpoints, by Young’s formula",
    "Time that checkpoints and repeated work cost",
];

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &SavedConfig, crash_points: &[CrashPoint]) -> String {
    let plan = config.plan();
    let mut lines = vec![format!("Steps: {}", plan.steps.iter().copied().map(step).collect::<Vec<_>>().join(", "))];
    if crash_points.is_empty() {
        let is_written = plan.steps.iter().any(|step| matches!(step, Step::Log | Step::Pages));
        lines.push(format!("The power stays on: all {}", if is_written { "new" } else { "old" }));
    } else {
        lines.extend(crash_points.iter().map(|cut| line(&plan, cut)));
        lines.push(total(&plan, crash_points));
        lines.extend(GUARANTEES.into_iter().zip(guarantees(&plan, crash_points)).map(|(name, (_, violation))| {
            let verdict = if violation.is_none() { "kept" } else { "broken" };
            format!("{name}: {verdict}")
        }));
    }
    lines.extend(METRICS.into_iter().zip(closed_forms(config)).map(|(name, (_, value))| format!("{name}: {value}")));
    lines.push(balances(&Snapshot::new(config)));
    lines.join("\n").replace('\u{a0}', " ")
}

/// Describes the one outcome in the picture: `Balances on disk: 50 + 20 = 70, at a power cut after write the pages`.
fn balances(snapshot: &Snapshot) -> String {
    let moment = match snapshot.moment {
        CrashPhase::Before => "with the power on",
        CrashPhase::PowerCut => "at a power cut",
        CrashPhase::Recovered => "recovered from a power cut",
    };
    let after = step(snapshot.plan.steps[snapshot.at]);
    format!("Balances on disk: {}, {moment} after {after}", format_sum(&snapshot.pages()))
}

/// Names a step in the report and in challenge conditions.
pub fn step(step: Step) -> &'static str {
    match step {
        Step::Log => "write the log",
        Step::FsyncLog => "force the log",
        Step::Ack => "say “saved”",
        Step::Pages => "write the pages",
        Step::FsyncPages => "force the pages",
        Step::Clear => "clear the log",
    }
}

/// Formats one power cut: `Power cut after write the pages: 6 of 8 half changed`.
fn line(plan: &Plan, cut: &CrashPoint) -> String {
    format!(
        "Power cut after {}: {}",
        step(cut.after),
        outcome(&mut cut.disks.iter().map(|disk| disk.recovery_result(plan)))
    )
}

/// Summarises the recovery results of a power cut: `6 of 8 half changed`.
fn outcome(results: &mut dyn Iterator<Item = RecoveryResult>) -> String {
    let [n, n_new, n_half, n_lost] = tally(results);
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

/// Counts the distinct disk states and those that violate a guarantee.
fn total(plan: &Plan, crash_points: &[CrashPoint]) -> String {
    let disks = all_disks(crash_points);
    let n_with = |result| disks.iter().filter(|disk| disk.recovery_result(plan) == result).count();
    let n_half = n_with(RecoveryResult::Torn);
    let n_lost = n_with(RecoveryResult::Lost);
    format!("Different disks: {}. Half changed: {n_half}. Saved, but gone: {n_lost}", disks.len())
}
