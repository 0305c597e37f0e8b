//! Challenge conditions of the retry storm lab.

use faultline_lab_kit::goals::values::{seconds, whole};
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::job;
use faultline_model::topics::retry_storm::{Incident, Recovery, ServiceJob, Settings};
use faultline_model::units::tick::Tick;

use super::{Run, stays_stalled};
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<Settings, Run> {
    let mut table = Table::<Settings, Run>::default();

    table.bound("back_max", "5", seconds, |_, run, max| {
        let recovery = run.goodput_recovery();
        let is_met = match recovery {
            Recovery::After(after) => max.admits(after),
            Recovery::NeverDown => true,
            Recovery::StillDown => false,
        };
        Condition::new(strings::goal_recovery(&max.text, max.value, recovery), is_met)
    });
    table.bound("refused_max", "0", whole, |_, run, max| {
        let n = run.outcome.sum(|slot| slot.n_refused) + run.outcome.sum(|slot| slot.n_short_circuited);
        Condition::new(strings::goal_refused(&max.text, n), max.admits(n))
    });
    table.bound("lasts_max", "5", seconds, |_, run, max| {
        let total = total_outage(run);
        Condition::new(strings::goal_duration(&max.text, max.value, total), max.admits(total))
    });
    table.flag("down", "yes", |_, run| Condition::new(strings::GOAL_DOWN, run.outcome.recovery == Recovery::StillDown));
    table.flag("healthy", "yes", |_, run| Condition::new(strings::GOAL_HEALTHY, is_healthy_without_incident(run)));

    table.bound("load_min", "280", whole, |settings, _, min| {
        Condition::new(strings::goal_load(&min.text), min.admits(settings.arrival_rate))
    });
    table.bound("tries_min", "4", whole, |settings, _, min| {
        Condition::new(strings::goal_tries(&min.text), min.admits(settings.n_tries))
    });
    table.bound("capacity_max", "300", whole, |settings, _, max| {
        Condition::new(strings::goal_capacity(&max.text), max.admits(settings.capacity_per_s))
    });
    table.bound("stopped_min", "10", seconds, |settings, _, min| {
        let stops_and_resumes = settings.incident == Incident::Stopped && settings.incident_end() < settings.end;
        Condition::new(strings::goal_stopped(&min.text), stops_and_resumes && min.admits(settings.incident_duration))
    });
    table
}

/// Adds up all outages. A stall that no press ends counts until the end of the run.
fn total_outage(run: &Run) -> Tick {
    let limit = if stays_stalled(run.settings()) { run.settings().end } else { Tick(u64::MAX) };
    Tick(run.outages.iter().map(|outage| (outage.span.end.min(limit) - outage.span.start).0).sum())
}

fn is_healthy_without_incident(run: &Run) -> bool {
    let settings = Settings { incident_duration: Tick::ZERO, earlier_outages: Vec::new(), ..run.settings().clone() };
    // The first test spares the longest runs.
    run.has_capacity() && job::run(ServiceJob::new(&settings)).recovery == Recovery::NeverDown
}
