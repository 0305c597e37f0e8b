//! Challenge conditions of the retry storm lab.

use faultline_model::job;
use faultline_model::retry_storm::{Incident, Recovery, ServiceJob, Settings};
use faultline_model::tick::{Tick, parse_duration};

use super::run::Run;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, run: &Run) -> Option<Condition> {
    let (settings, outcome) = (run.settings(), &run.outcome);
    let seconds = || parse_duration(&format!("{value}s")).ok();
    let (label, is_met) = match name {
        "back_max" => {
            let recovery = run.goodput_recovery();
            let is_met = match recovery {
                Recovery::After(after) => after <= seconds()?,
                Recovery::NeverDown => true,
                Recovery::StillDown => false,
            };
            (strings::goal_recovery(value, seconds()?, recovery), is_met)
        }
        "refused_max" => {
            let n = outcome.sum(|slot| slot.n_refused) + outcome.sum(|slot| slot.n_cut_off);
            (strings::goal_refused(value, n), n <= value.parse().ok()?)
        }
        "load_min" => (strings::goal_load(value).into(), settings.asked_per_s >= value.parse().ok()?),
        "tries_min" => (strings::goal_tries(value).into(), settings.n_tries >= value.parse().ok()?),
        "lasts_max" => {
            let total = total_outage(run);
            (strings::goal_duration(value, seconds()?, total), total <= seconds()?)
        }
        "stopped_min" => {
            let is_stopped = settings.trouble == Incident::Stopped && settings.incident_end() < settings.end;
            (strings::goal_stopped(value).into(), is_stopped && settings.trouble_for >= seconds()?)
        }
        "capacity_max" => (strings::goal_capacity(value).into(), settings.capacity_per_s <= value.parse().ok()?),
        "down" => (strings::GOAL_DOWN.into(), outcome.recovery == Recovery::StillDown),
        "healthy" => (strings::GOAL_HEALTHY.into(), is_healthy_without_incident(run)),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

/// Adds up all outages. A stall that no press ends counts until the end of the run.
fn total_outage(run: &Run) -> Tick {
    let limit = if run.inputs.stays_stalled() { run.settings().end } else { Tick(u64::MAX) };
    Tick(run.outages.iter().map(|outage| (outage.span.end.min(limit) - outage.span.start).0).sum())
}

fn is_healthy_without_incident(run: &Run) -> bool {
    let settings = Settings { trouble_for: Tick::ZERO, ..*run.settings() };
    let mut options = run.inputs.options.clone();
    options.earlier_outages.clear();
    // The first test spares the longest runs.
    run.has_capacity() && job::run(ServiceJob::with_options(&settings, &options)).recovery == Recovery::NeverDown
}
