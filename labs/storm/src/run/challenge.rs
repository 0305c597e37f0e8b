//! Challenge conditions of the retry storm lab.

use faultline_lab_kit::goals::values::{seconds, whole};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::job;
use faultline_model::topics::retry_storm::{Incident, Recovery, ServiceJob, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{duration_against, format_thousands, short_seconds};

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
        Condition::new(goal_recovery(&max.text, max.value, recovery), is_met)
    });
    table.bound("refused_max", "0", whole, |_, run, max| {
        let n = run.outcome.sum(|slot| slot.n_refused) + run.outcome.sum(|slot| slot.n_short_circuited);
        Condition::new(goal_refused(&max.text, n), max.admits(n))
    });
    table.bound("lasts_max", "5", seconds, |_, run, max| {
        let total = total_outage(run);
        Condition::new(goal_duration(&max.text, max.value, total), max.admits(total))
    });
    table.flag("down", "yes", |_, run| {
        Condition::new("The service is still down at the end", run.outcome.recovery == Recovery::StillDown)
    });
    table.flag("healthy", "yes", |_, run| {
        Condition::new("Without the incident, the service would stay up", is_healthy_without_incident(run))
    });

    table.bound("load_min", "280", whole, |settings, _, min| {
        Condition::new(goal_load(&min.text), min.admits(settings.arrival_rate))
    });
    table.bound("tries_min", "4", whole, |settings, _, min| {
        Condition::new(goal_tries(&min.text), min.admits(settings.n_tries))
    });
    table.bound("capacity_max", "300", whole, |settings, _, max| {
        Condition::new(goal_capacity(&max.text), max.admits(settings.capacity_per_s))
    });
    table.bound("stopped_min", "10", seconds, |settings, _, min| {
        let stops_and_resumes = settings.incident == Incident::Stopped && settings.incident_end() < settings.end;
        Condition::new(goal_stopped(&min.text), stops_and_resumes && min.admits(settings.incident_duration))
    });
    table
}

fn goal_recovery(max: &str, limit: Tick, actual: Recovery) -> ConditionText {
    let now = match actual {
        Recovery::After(after) if after > limit => {
            format!("{} after the incident ended", duration_against(after, limit, short_seconds))
        }
        Recovery::After(Tick::ZERO) => "almost at once".to_owned(),
        _ => strings::recovered(actual),
    };
    ConditionText::now_state(format!("Recovery takes at most {max} s"), now)
}

fn goal_refused(max: &str, actual: u64) -> ConditionText {
    let limit = if max == "0" { "No request is".to_owned() } else { format!("At most {max} requests are") };
    ConditionText::now(format!("{limit} rejected"), format_thousands(actual))
}

fn goal_duration(max: &str, limit: Tick, actual: Tick) -> ConditionText {
    let wanted = format!("The incident lasts at most {max} s");
    ConditionText::now(wanted, duration_against(actual, limit, short_seconds))
}

fn goal_load(min: &str) -> String {
    format!("The load is at least {min} requests a second")
}

fn goal_tries(min: &str) -> String {
    format!("The limit on attempts is at least {min}")
}

fn goal_capacity(max: &str) -> String {
    format!("The capacity is at most {max} requests a second")
}

fn goal_stopped(min: &str) -> String {
    format!("The service stops for at least {min} s")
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
