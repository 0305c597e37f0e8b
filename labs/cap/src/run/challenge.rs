//! Challenge conditions of the CAP lab. They are checked on both CP and AP, whichever the page shows.

use faultline_lab_kit::cluster::tabs::counterexample::goal;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::goals::values::millis;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::analysis::checks::Property;
use faultline_model::units::tick::Tick;
use faultline_platform::format::duration_against;

use super::{AllRuns, SideRun};
use crate::settings::CapConfig;
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<CapConfig, AllRuns> {
    let mut table = Table::<CapConfig, AllRuns>::default();

    table.count("nodes_*", "3", strings::NODES, |config, _| config.nodes.into());
    table.count("operations_*", "6", "Requests", |_, runs| runs.ap.stats.operations().len());
    table.count("cut_ms_*", "50", "Milliseconds of partition", |_, runs| partition_ms(&runs.ap));
    table.count("requests_in_cut_*", "4", "Requests during the partition", |_, runs| n_requests_in_partition(&runs.ap));

    table.count("cp_refused_*", "0", "Requests that fail in CP", |_, runs| runs.cp.stats.n_refused());
    table.count("cp_answered_*", "70", "Percentage of received requests that CP answers", |_, runs| {
        let counts = runs.cp.stats.counts;
        100 * counts.n_received_answered / counts.n_received.max(1)
    });
    table.count("cp_paid_out_*", "100", "Money that CP pays out", |_, runs| runs.cp.paid_out() as usize);
    table.bound("cp_slowest_max", "22", millis, |_, runs, max| {
        let slowest = runs.cp.stats.latency.map(|latency| latency.slowest);
        let actual = match slowest {
            Some(slowest) => duration_against(slowest, max.value, labels::duration),
            None => labels::slowest(&runs.cp.stats),
        };
        Condition::new(
            max.describe("CP’s slowest request, in ms", actual),
            slowest.is_some_and(|slowest| max.admits(slowest)),
        )
    });

    table.count("ap_refused_*", "0", "Requests that fail in AP", |_, runs| runs.ap.stats.n_refused());
    table.count("ap_conflicts_*", "1", "Write conflicts in AP", |_, runs| runs.ap.stats.conflicts.len());
    table.count("ap_lost_*", "0", "Acknowledged writes that AP loses", |_, runs| {
        runs.ap.stats.n_violations(Property::NoAckedWriteLost)
    });
    table.count("ap_stale_*", "2", "Stale reads in AP", |_, runs| runs.ap.stats.n_violations(Property::NoStaleRead));
    table.count("paid_out_*", "240", "Money that AP pays out", |_, runs| runs.ap.paid_out() as usize);
    table.choice("ap_converged", "yes", labels::CONVERGENCE, |_, runs, wanted| {
        labels::goal_converged("AP’s replicas converge", wanted, &runs.ap.stats)
    });

    table.parsed(goal::BREAKS, "CP available", parse_violation, |_, runs, Violation { property, is_cp }| {
        let side = if is_cp { &runs.cp } else { &runs.ap };
        goal::breaks(property, side.stats.experiment.violates(property))
    });
    goal::add_fixed_settings(&mut table, "nodes=3");
    table
}

/// A property that one of the two systems is to violate.
struct Violation {
    property: Property,
    is_cp: bool,
}

/// Parses a property, which is AP's unless it is prefixed: `CP available`.
fn parse_violation(text: &str) -> Result<Violation, String> {
    let name = text.strip_prefix("CP ").or(text.strip_prefix("AP ")).unwrap_or(text);
    Ok(Violation { property: goal::parse_property(name, &[])?, is_cp: text.starts_with("CP") })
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
    use faultline_lab_kit::cluster::unaided_counts;
    use faultline_lab_kit::goals::GoalError;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn check(query: &str, conditions: &[(&str, &str, bool)]) {
        let config = CapConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let runs = AllRuns::new(&config);
        for (name, value, is_met) in conditions {
            let condition =
                measures().evaluate(name, value, &config, &runs).unwrap_or_else(|| panic!("{name} is not known"));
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
                ("cp_slowest_max", "22", true),
                ("cp_slowest_max", "21.9", false),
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
    fn unknown_conditions_and_invalid_numbers_are_errors() {
        let vocabulary = measures().vocabulary;
        assert_eq!(vocabulary.check("luck_min", "1"), Err(GoalError::UnknownName));
        assert_eq!(vocabulary.check("nodes", "2"), Err(GoalError::UnknownName));
        assert!(matches!(vocabulary.check("nodes_max", "many"), Err(GoalError::BadValue { .. })));
        assert!(matches!(vocabulary.check("cp_slowest_max", "soon"), Err(GoalError::BadValue { .. })));
    }
}
