//! Challenge conditions of the multi-leader lab.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::counterexample::goal;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Bound, Condition, ConditionText, Table};
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::sim::history::Value;
use faultline_platform::format::pluralise;

use super::MultiLeaderRun;
use crate::settings::MultiConfig;
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<MultiConfig, MultiLeaderRun> {
    let mut table = Table::<MultiConfig, MultiLeaderRun>::default();

    table.bound("conflicts_*", "1", whole, |_, run, bound| {
        at_least_one(&bound, "Conflicts", "Two writes conflict", run.stats.conflicts.len())
    });
    table.bound("lost_*", "1", whole, |_, run, bound| lost_writes(&bound, run.losses.len()));
    table.bound("newer_lost_*", "1", whole, |_, run, bound| {
        let n = run.lost_writes().iter().filter(|it| it.loser.at > it.winner.at).count();
        at_least_one(&bound, "Writes lost to an older write", "An older write wins against a newer one", n)
    });
    table.bound("values_*", "1", whole, |config, run, bound| remaining_values(&bound, n_values(config, &run.stats)));
    table.choice("converged", "yes", labels::CONVERGENCE, |_, run, wanted| {
        labels::goal_converged("The replicas have converged at the end", wanted, &run.stats)
    });

    table.count("between_ms_*", "100", strings::WAN_LATENCY, |config, _| (config.wan_latency.0 / 1_000) as usize);
    table.count("overtook_*", "1", strings::OUT_OF_ORDER, |_, run| run.propagation.n_out_of_order);
    table.count("refused_*", "0", "Failed requests", |_, run| run.stats.n_refused());
    table.count("steps_*", "5", "Steps", |config, _| config.scenario.steps.len());
    table.count("write_ms_*", "5", "Slowest write, in milliseconds", |_, run| slowest_write_ms(&run.stats));
    table.count("writes_*", "4", "Writes", |_, run| {
        run.stats.operations().iter().filter(|it| it.command.is_write()).count()
    });
    table.count("writers_*", "2", "Data centres whose clients write the same key", |config, run| {
        n_writers(config, &run.stats)
    });

    goal::add_breaks(&mut table, "no acknowledged write is lost", &[], |run| Some(&run.stats.experiment));
    goal::add_fixed_settings(&mut table, "conflicts=lww");
    table
}

fn lost_writes(bound: &Bound<u64>, n: usize) -> Condition {
    if bound.is_max && bound.text == "0" {
        return Condition::new(ConditionText::this_run("No write is discarded".into(), format!("{n} lost")), n == 0);
    }
    at_least_one(bound, strings::LOST, "Last write wins discards a write", n)
}

fn remaining_values(bound: &Bound<u64>, n: usize) -> Condition {
    if bound.is_max && bound.text == "1" {
        return Condition::new(
            ConditionText::this_run("One value remains, with no siblings".into(), pluralise(n, "value")),
            n <= 1,
        );
    }
    bound.on_count("Values that a key ends up with", n)
}

/// Evaluates a bound on a count. `any` is the sentence for a minimum of one.
fn at_least_one(bound: &Bound<u64>, label: &str, any: &str, count: usize) -> Condition {
    if !bound.is_max && bound.text == "1" {
        return Condition::new(any, count >= 1);
    }
    bound.on_count(label, count)
}

/// Returns the most values that any replica serves for one key at the end. Each sibling counts, but merged writes count
/// as one.
fn n_values(config: &MultiConfig, stats: &ClientStats) -> usize {
    let mut max = 0;
    for (stored, _) in stats.experiment.replicas.iter() {
        for entry in stored {
            let mut values: Vec<&Value> = Vec::new();
            for other in stored.iter().filter(|other| other.key == entry.key) {
                if config.conflicts != Conflicts::Merge || !values.contains(&&other.value) {
                    values.push(&other.value);
                }
            }
            max = max.max(values.len());
        }
    }
    max
}

/// Returns the longest write latency in milliseconds, rounded up.
fn slowest_write_ms(stats: &ClientStats) -> usize {
    let writes = stats.operations().iter().filter(|operation| operation.command.is_write());
    let latencies = writes.filter_map(|write| Some((write.returned? - write.invoked).0.div_ceil(1_000)));
    latencies.max().unwrap_or_default() as usize
}

/// Returns the largest number of data centres whose clients successfully wrote the same key.
fn n_writers(config: &MultiConfig, stats: &ClientStats) -> usize {
    let writes = || stats.operations().iter().filter(|it| it.command.is_write() && it.outcome.is_done());
    let n_sites_by_write = writes().map(|write| {
        let of_same_key = || writes().filter(|other| other.key == write.key);
        let sites = 0..config.sites;
        sites.filter(|site| of_same_key().any(|it| config.site_layout().of_client(it.client) == *site)).count()
    });
    n_sites_by_write.max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::goals::GoalError;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content::exercises;

    use super::*;
    use crate::LAB;

    fn run_query(query: &str) -> (MultiConfig, MultiLeaderRun) {
        let config = MultiConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let run = MultiLeaderRun::compute(&config);
        (config, run)
    }

    fn check(query: &str, conditions: &[(&str, &str, bool)]) {
        let (config, run) = run_query(query);
        for (name, value, is_met) in conditions {
            let condition =
                measures().evaluate(name, value, &config, &run).unwrap_or_else(|| panic!("{name} is not known"));
            assert_eq!(condition.is_met, *is_met, "{name} {value}: {}", condition.text);
        }
    }

    #[test]
    fn conditions_are_evaluated_on_the_run() {
        check(
            "",
            &[
                ("between_ms_min", "50", true),
                ("between_ms_min", "51", false),
                ("conflicts_max", "0", false),
                ("conflicts_min", "1", true),
                ("lost_max", "0", false),
                ("lost_min", "1", true),
                ("newer_lost_min", "1", false),
                ("overtook_min", "1", false),
                ("refused_max", "0", true),
                ("steps_max", "6", false),
                ("steps_max", "7", true),
                ("values_max", "1", true),
                ("write_ms_max", "2", true),
                ("write_ms_max", "1", false),
                ("writes_min", "3", true),
                ("writes_min", "4", false),
                ("writers_min", "2", true),
                ("converged", "yes", true),
            ],
        );
        check("conflicts=siblings", &[("values_max", "1", false), ("values_max", "2", true), ("lost_max", "0", true)]);
        check("story=likes&conflicts=merge", &[("values_max", "1", true), ("writers_min", "2", true)]);
        check("do=0 write c0 x=1;5 write c1 y=1", &[("writers_min", "2", false)]);
        check("do=0 crash r0;0 crash r1;5 write c0 x=1", &[("write_ms_max", "101", false), ("refused_max", "0", true)]);
    }

    #[test]
    fn every_challenge_starts_unsolved_and_has_a_solution() {
        for challenge in exercises(LAB.id).goals().filter(|goal| !goal.requirements().is_empty()) {
            let solution = challenge.solution.as_deref().expect("each challenge has a solution");
            let is_solved = |query: &str| {
                let (config, run) = run_query(query);
                let is_met = |it: &faultline_platform::content::Requirement| {
                    measures().evaluate(&it.name, &it.value, &config, &run).is_some_and(|it| it.is_met)
                };
                challenge.requirements().iter().all(is_met)
            };
            assert!(!is_solved(&challenge.scene.query), "{} is already solved at its start", challenge.id);
            assert!(is_solved(solution), "{}", challenge.id);
        }
    }

    #[test]
    fn unknown_conditions_and_invalid_values_are_errors() {
        let vocabulary = measures().vocabulary;
        assert_eq!(vocabulary.check("luck_min", "1"), Err(GoalError::UnknownName));
        assert_eq!(vocabulary.check("luck", "1"), Err(GoalError::UnknownName));
        assert!(matches!(vocabulary.check("steps_max", "many"), Err(GoalError::BadValue { .. })));
    }

    #[test]
    fn the_conditions_of_the_cart_goals_are_sentences() {
        let text = |query, name, value| {
            let (config, run) = run_query(query);
            measures().evaluate(name, value, &config, &run).expect("a known condition").text.to_string()
        };
        assert_eq!(text("", "lost_max", "0"), "No write is discarded (this run: 1 lost)");
        assert_eq!(
            text("conflicts=siblings", "values_max", "1"),
            "One value remains, with no siblings (this run: 2 values)"
        );
    }
}
