//! Challenge conditions of the crash recovery lab: atomicity, durability, the steps used and throughput.

use faultline_lab_kit::goals::values::{setting_value, whole};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::topics::storage::formulas::durable_writes_per_second;
use faultline_model::topics::storage::power_cut::{CrashPoint, FsyncMode, Step};
use faultline_platform::format::format_thousands;

use super::settings::SavedConfig;
use super::step_order::STEPS;
use super::strings::{FORCE_TIME_LABEL, PER_SECOND};
use super::{report, strings};

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<SavedConfig, [CrashPoint]> {
    let mut table = Table::<SavedConfig, [CrashPoint]>::default();
    add_guarantee_measures(&mut table);
    add_step_measures(&mut table);
    add_throughput_measures(&mut table);
    table
}

fn add_guarantee_measures(table: &mut Table<SavedConfig, [CrashPoint]>) {
    table.flag("whole", "yes", |config, crash_points| {
        let [is_atomic, _] = kept_guarantees(config, crash_points);
        Condition::new(strings::ATOMICITY, is_atomic)
    });
    table.flag("kept", "yes", |config, crash_points| {
        let [_, is_durable] = kept_guarantees(config, crash_points);
        Condition::new(strings::DURABILITY, is_durable && config.order.steps.contains(&Step::Ack))
    });
    table.flag("gone", "yes", |config, crash_points| {
        let [_, is_durable] = kept_guarantees(config, crash_points);
        Condition::new("Some power cut loses an acknowledged change", !is_durable && !crash_points.is_empty())
    });
}

fn add_step_measures(table: &mut Table<SavedConfig, [CrashPoint]>) {
    let steps: Vec<_> = STEPS.iter().map(|(_, step)| (report::step(*step), *step)).collect();
    table.choice("does", "clear the log", &steps, |config, _, step| {
        Condition::new(goal_has_step(strings::step(step)), config.order.steps.contains(&step))
    });
    table.choice("leaves_out", "write the log", &steps, |config, _, step| {
        Condition::new(goal_omits_step(strings::step(step)), !config.order.steps.contains(&step))
    });
    table.flag("forced", "yes", |config, _| {
        let force_at = config.order.steps.iter().position(|step| *step == Step::FsyncLog);
        let ack_at = config.order.steps.iter().position(|step| *step == Step::Ack);
        let is_forced = force_at.zip(ack_at).is_some_and(|(force_at, ack_at)| force_at < ack_at);
        Condition::new(
            "The log is fsynced before the acknowledgement, and fsync works",
            is_forced && config.fsync == FsyncMode::Works,
        )
    });
    table.bound("forces_max", "1", whole::<u32>, |config, _, max| {
        let n = config.order.steps.iter().filter(|step| matches!(step, Step::FsyncLog | Step::FsyncPages)).count();
        Condition::new(goal_forces(max.value, n), max.admits(n as u32))
    });
}

fn goal_has_step(name: &str) -> String {
    format!("The steps include “{name}”")
}

fn goal_omits_step(name: &str) -> String {
    format!("The steps do not include “{name}”")
}

/// Describes the challenge condition that limits the number of forced writes.
fn goal_forces(max: u32, now: usize) -> ConditionText {
    ConditionText::now(format!("At most {max} fsync{}", if max == 1 { "" } else { "s" }), now)
}

fn add_throughput_measures(table: &mut Table<SavedConfig, [CrashPoint]>) {
    table.parsed("takes", "5ms", parse_force_time, |config, _, time| {
        Condition::new(goal_force_time(&time), config.force_time.compact() == time)
    });
    table.bound("per_second", "10000", whole, |config, _, min| {
        let n_forces = config.order.n_forces_before_ack().unwrap_or_default();
        let is_met = n_forces > 0
            && durable_writes_per_second(config.group_size, config.force_time, n_forces)
                .is_none_or(|saved| min.admits(saved));
        Condition::new(goal_per_second(min.value), is_met)
    });
}

fn goal_force_time(value: &str) -> String {
    format!("{FORCE_TIME_LABEL}: {value}")
}

fn goal_per_second(n: u64) -> String {
    format!("{PER_SECOND}: at least {}", format_thousands(n))
}

/// Returns whether atomicity and durability hold at every power cut. Neither does if there is no cut.
fn kept_guarantees(config: &SavedConfig, crash_points: &[CrashPoint]) -> [bool; 2] {
    strings::guarantees(&config.plan(), crash_points)
        .map(|(_, violation)| violation.is_none() && !crash_points.is_empty())
}

fn parse_force_time(text: &str) -> Result<String, String> {
    setting_value::<SavedConfig>("takes", text)
}
