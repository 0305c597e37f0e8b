//! Challenge conditions of the CAP lab. They are checked on both CP and AP, whichever the page shows.

use faultline_model::checks::Property;
use faultline_model::decimal::Decimal;
use faultline_model::tick::Tick;

use super::run::{AllRuns, SideRun};
use super::settings::CapConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::sim::counterexample::goal;
use crate::lab_kit::sim::strings as labels;
use crate::ui::format::duration_against;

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
        "cut_ms" => (strings::GOAL_PARTITION, partition_ms(&runs.ap)),
        "requests_in_cut" => (strings::GOAL_IN_PARTITION, n_requests_in_partition(&runs.ap)),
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

/// Returns how many requests reached a replica during a partition.
fn n_requests_in_partition(run: &SideRun) -> usize {
    let partitions = run.partitions();
    let is_in = |at: Tick| partitions.iter().any(|partition| partition.contains(&at));
    run.stats.operations().iter().filter(|operation| operation.received.is_some_and(is_in)).count()
}

/// Returns the total duration of the partitions, in whole milliseconds.
fn partition_ms(run: &SideRun) -> usize {
    let total: u64 = run.partitions().iter().map(|partition| (partition.end - partition.start).0).sum();
    (total / 1_000) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::unaided_counts;
    use crate::lab_kit::page_state::scene;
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
            "do=0 partition r0 > r1 r2;5 write c0 x=1",
            &[("cut_ms_min", "100", true), ("requests_in_cut_min", "1", true)],
        );
        check("do=0 partition r0 > c1;5 write c0 x=1", &[("cut_ms_min", "1", false)]);
    }

    #[test]
    fn a_cut_link_with_a_way_round_is_not_a_partition() {
        let partitioned = |is_met| [("cut_ms_min", "1", is_met), ("requests_in_cut_min", "1", is_met)];
        check("do=0 partition r0 | r2;5 write c0 x=1", &partitioned(false));
        check("do=0 partition r0 > r1;5 write c0 x=1", &partitioned(false));
        check("do=0 partition r0 | r2;0 crash r1;5 write c0 x=1", &partitioned(true));
    }

    #[test]
    fn a_live_goal_counts_no_request_as_partitioned_by_one_cut_link() {
        let n_successes = |steps: &str| {
            let query = format!("live=50ms&side=cp&workload=value&lat=3ms&timeout=14ms&do={steps}");
            let counts = unaided_counts(&scene::parse::<CapConfig>(&query));
            counts.into_iter().find(|(name, _)| *name == "cp_successes_in_partition").expect("the lab counts them").1
        };
        assert_eq!(n_successes("49 partition r0 | r2"), 0);
        assert!(n_successes("49 partition r0 r2 | r1") >= 3);
    }

    #[test]
    fn unknown_conditions_and_invalid_numbers_are_not_met() {
        let config = CapConfig::default();
        let runs = AllRuns::new(&config);
        assert_eq!(condition("luck_min", "1", &config, &runs), None);
        check("", &[("nodes_max", "many", false), ("cp_slowest_max_ms", "soon", false)]);
    }
}
