//! Challenge conditions of the self-healing lab.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::topics::kubernetes::{INCIDENT_S, Incident};

use super::Run;
use crate::settings::INCIDENTS;
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<(), Run> {
    let mut table = Table::<(), Run>::default();

    table.bound("felt_max", "0", whole::<u32>, |_, run, max| {
        let downtime_ms = run.outcome().equivalent_downtime_ms();
        Condition::new(goal_downtime(max.value, downtime_ms), max.admits(downtime_ms.div_ceil(1_000)))
    });
    table.bound("answered_max", "55", whole, |_, run, max| {
        let after_s = run.result.errors_end_after_s();
        Condition::new(goal_answered(&max.text, after_s), after_s.is_some_and(|it| max.admits(it)))
    });
    table.bound("healed_max", "120", whole, |_, run, max| {
        let after_s = run.result.converged_after_s();
        Condition::new(goal_healed(&max.text, after_s), after_s.is_some_and(|it| max.admits(it)))
    });
    table.bound("survivor_load_max", "100", whole, |_, run, max| {
        let load = load_without_fullest_node(run);
        Condition::new(goal_survivor_load(&max.text, load), load.is_some_and(|it| max.admits(it)))
    });

    let incidents: Vec<_> = INCIDENTS.iter().filter_map(|(name, incident)| Some((*name, (*incident)?))).collect();
    table.choice("happens", "node", &incidents, |_, run, incident| {
        let is_met = run.sole_incident() == Some(incident) && !run.fails_empty_node();
        Condition::new(goal_incident(incident), is_met)
    });
    table.bound("busy_min", "85", whole, |_, run, min| {
        Condition::new(goal_busy(&min.text), min.admits(u32::from(run.settings.busy_permille) / 10))
    });
    table.bound("times_min", "10", whole, |_, run, min| {
        Condition::new(goal_load_factor(&min.text), min.admits(u32::from(run.settings.load_times)))
    });
    table
}

fn goal_downtime(max: u32, now_ms: u32) -> ConditionText {
    let now = strings::downtime_against(now_ms, max);
    match max {
        0 if now_ms == 0 => "No request fails".into(),
        0 => ConditionText::now("No request fails".to_owned(), format!("the failures equal {now} of downtime")),
        _ => ConditionText::now(format!("No more requests fail than in {max} s of downtime"), now),
    }
}

fn goal_answered(max: &str, now: Option<u32>) -> ConditionText {
    ConditionText::now_state(format!("Requests stop failing within {max} s"), strings::after(now))
}

fn goal_healed(max: &str, now: Option<u32>) -> ConditionText {
    let wanted = format!("All pods are back within {max} s");
    ConditionText::now_state(wanted, strings::after(now))
}

fn goal_survivor_load(max: &str, now: Option<u32>) -> ConditionText {
    let wanted = format!("Losing the fullest node loads the other pods to at most {max} %");
    ConditionText::now_state(wanted, now.map_or("no pod is left".to_owned(), |load| format!("{load} %")))
}

fn goal_incident(required: Incident) -> String {
    match required {
        Incident::NodeFailure => "The node that fails holds at least one pod".to_owned(),
        _ => format!("Incident: {}", strings::incident(Some(required))),
    }
}

fn goal_busy(min: &str) -> String {
    format!("Utilisation before the incident: at least {min} %")
}

fn goal_load_factor(min: &str) -> String {
    format!("The load rises at least {min}-fold")
}

/// Returns the load on the other pods if the fullest node fails, in per cent of their capacity and rounded up, or `None`
/// if that node holds every pod. The run itself fails the last node, which is the emptiest.
fn load_without_fullest_node(run: &Run) -> Option<u32> {
    let before = run.moment(INCIDENT_S as usize - 1).snapshot;
    let n_on = |node| before.pods.iter().filter(|pod| pod.node == node).count();
    let n_left = before.pods.len() - (0..run.settings.n_nodes).map(n_on).max()?;
    let capacity = n_left as u32 * u32::from(run.settings.limit.max(1));
    (capacity > 0).then(|| before.offered_load.div_ceil(10 * capacity))
}
