//! Challenge conditions of the CAP lab. They are checked on both CP and AP, whichever the page shows.

use faultline_model::checks::Property;
use faultline_model::decimal::Decimal;
use faultline_model::ids::Endpoint;
use faultline_model::tick::Tick;
use faultline_model::trace::{EventKind, Recording};

use super::run::{AllRuns, SideRun};
use super::settings::CapConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::sim::counterexample::goal;
use crate::lab_kit::sim::strings as labels;
use crate::ui::format::duration_against;
use crate::viz::fault_state::ClusterState;

/// Evaluates one condition, or returns `None` if it is unknown.
pub fn condition(name: &str, value: &str, config: &CapConfig, runs: &AllRuns) -> Option<Condition> {
    let (subject, relation) = split(name);
    let is_met = |now: u64| {
        let value: Option<u64> = value.parse().ok();
        value.is_some_and(|value| if relation == Relation::Max { now <= value } else { now >= value })
    };
    if subject == "ap_converged" {
        let now = labels::converged(&runs.ap.stats);
        let text = labels::claim(strings::GOAL_CONVERGED, value, now);
        return Some(Condition::new(text, now == value));
    }
    if subject == "cp_slowest" {
        let slowest = runs.cp.stats.latency.map(|latency| latency.slowest);
        let is_met = slowest.zip(ms(value)).is_some_and(|(slowest, max)| slowest <= max);
        let now = match slowest.zip(ms(value)) {
            Some((slowest, max)) => duration_against(slowest, max, labels::duration),
            None => labels::slowest(&runs.cp.stats),
        };
        let text = labels::goal(strings::GOAL_SLOWEST, labels::AT_MOST, value, &now);
        return Some(Condition::new(text, is_met));
    }
    // A property to violate is AP's, unless it is prefixed: `CP available`.
    let side = if value.starts_with("CP") { &runs.cp } else { &runs.ap };
    if let Some(shared) = goal::condition(name, value, config, &side.stats.experiment) {
        return Some(shared);
    }
    let (label, now) = count(subject, config, runs)?;
    let relation = if relation == Relation::Max { labels::AT_MOST } else { labels::AT_LEAST };
    Some(Condition::new(labels::goal(label, relation, value, &now.to_string()), is_met(now)))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Relation {
    Max,
    Min,
}

/// Splits a condition's name into its subject and its bound, ignoring a unit suffix.
fn split(name: &str) -> (&str, Relation) {
    let name = name.strip_suffix("_ms").unwrap_or(name);
    match name.strip_suffix("_max") {
        Some(subject) => (subject, Relation::Max),
        None => (name.strip_suffix("_min").unwrap_or(name), Relation::Min),
    }
}

/// Returns the label and current value of a counted subject.
fn count(subject: &str, config: &CapConfig, runs: &AllRuns) -> Option<(&'static str, u64)> {
    let stale = |run: &SideRun| run.stats.n_violations(Property::NoStaleRead);
    let (text, n) = match subject {
        "nodes" => (strings::NODES, usize::from(config.nodes)),
        "operations" => (strings::GOAL_OPERATIONS, runs.ap.stats.operations().len()),
        "cut_ms" => (strings::GOAL_PARTITION, (Partitions::from_run(&runs.ap).length().0 / 1_000) as usize),
        "requests_in_cut" => (strings::GOAL_IN_PARTITION, Partitions::from_run(&runs.ap).n_requests(&runs.ap)),
        "cp_refused" => (strings::GOAL_CP_REFUSED, runs.cp.stats.n_refused()),
        "ap_refused" => (strings::GOAL_AP_REFUSED, runs.ap.stats.n_refused()),
        "cp_answered" => {
            let counts = runs.cp.stats.counts;
            (strings::GOAL_CP_ANSWERED, 100 * counts.n_received_answered / counts.n_received.max(1))
        }
        "ap_conflicts" => (strings::GOAL_CONFLICTS, runs.ap.stats.conflicts.len()),
        "ap_lost" => (strings::GOAL_LOST, runs.ap.stats.n_violations(Property::NoAckedWriteLost)),
        "ap_stale" => (strings::GOAL_STALE, stale(&runs.ap)),
        "paid_out" => (strings::GOAL_PAID_OUT, runs.ap.paid_out() as usize),
        "cp_paid_out" => (strings::GOAL_CP_PAID_OUT, runs.cp.paid_out() as usize),
        _ => return None,
    };
    Some((text, n as u64))
}

/// Parses decimal milliseconds.
fn ms(text: &str) -> Option<Tick> {
    let number: Decimal = text.parse().ok()?;
    u64::try_from(u128::from(number.digits()) * 1_000 / number.unit()).ok().map(Tick)
}

/// The intervals during which some link between replicas was partitioned.
#[derive(Debug)]
struct Partitions(Vec<(Tick, Tick)>);

impl Partitions {
    fn from_run(run: &SideRun) -> Partitions {
        let recording = &*run.stats.experiment.recording;
        let mut intervals = Vec::new();
        let mut since = None;
        for event in recording.events().iter().filter(|event| matches!(event.what, EventKind::Step(_))) {
            match (since, is_partitioned(recording, event.at)) {
                (None, true) => since = Some(event.at),
                (Some(start), false) => {
                    intervals.push((start, event.at));
                    since = None;
                }
                _ => {}
            }
        }
        intervals.extend(since.map(|start| (start, recording.end())));
        Partitions(intervals)
    }

    /// Returns their total duration.
    fn length(&self) -> Tick {
        self.0.iter().fold(Tick::ZERO, |sum, (start, end)| sum + (*end - *start))
    }

    /// Returns how many requests reached a replica during a partition.
    fn n_requests(&self, run: &SideRun) -> usize {
        let is_in = |at: &Tick| self.0.iter().any(|(start, end)| (start..end).contains(&at));
        run.stats.operations().iter().filter(|operation| operation.received.as_ref().is_some_and(is_in)).count()
    }
}

fn is_partitioned(recording: &dyn Recording, at: Tick) -> bool {
    let state = ClusterState::at(recording, at);
    let replicas = || (0..recording.n_replicas()).map(Endpoint::Replica);
    replicas().any(|from| replicas().any(|to| state.is_cut(from, to)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::settings::setting::Config;

    fn check(query: &str, conditions: &[(&str, &str, bool)]) {
        let config = CapConfig::from_query(&crate::platform::query::encode_query(query)).0;
        let runs = AllRuns::new(&config);
        for (name, value, is_met) in conditions {
            let condition = condition(name, value, &config, &runs).unwrap_or_else(|| panic!("{name} is not known"));
            assert_eq!(condition.is_met, *is_met, "{name} {value}: {}", condition.text);
        }
    }

    #[test]
    fn conditions_are_checked_on_both_systems() {
        check(
            "",
            &[
                ("nodes_max", "3", true),
                ("nodes_min", "4", false),
                ("operations_min", "7", true),
                ("cut_ms_min", "200", true),
                ("cut_ms_min", "201", false),
                ("requests_in_cut_min", "4", true),
                ("requests_in_cut_min", "5", false),
                ("cp_refused_max", "1", false),
                ("cp_refused_min", "2", true),
                ("ap_refused_max", "0", true),
                ("cp_answered_min", "71", true),
                ("cp_answered_min", "72", false),
                ("cp_slowest_max_ms", "22", true),
                ("cp_slowest_max_ms", "21.9", false),
                ("ap_conflicts_min", "1", true),
                ("ap_lost_max", "0", false),
                ("ap_stale_max", "1", true),
                ("ap_stale_min", "2", false),
                ("ap_converged", "yes", true),
            ],
        );
        check(
            "story=bank",
            &[("paid_out_min", "160", true), ("cp_paid_out_max", "80", true), ("paid_out_min", "161", false)],
        );
    }

    #[test]
    fn an_unhealed_partition_lasts_to_the_end() {
        check(
            "do=0 partition r0 > r1;5 write c0 x=1",
            &[("cut_ms_min", "100", true), ("requests_in_cut_min", "1", true)],
        );
        check("do=0 partition r0 > c1;5 write c0 x=1", &[("cut_ms_min", "1", false)]);
    }

    #[test]
    fn unknown_conditions_and_invalid_numbers_are_not_met() {
        let config = CapConfig::default();
        let runs = AllRuns::new(&config);
        assert_eq!(condition("luck_min", "1", &config, &runs), None);
        check("", &[("nodes_max", "many", false), ("cp_slowest_max_ms", "soon", false)]);
    }
}
