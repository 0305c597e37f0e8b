//! Challenge conditions of the multi-leader lab.

use faultline_model::history::Value;
use faultline_model::protocols::multi_leader::Conflicts;

use super::run::MultiLeaderRun;
use super::settings::MultiConfig;
use super::strings;
use crate::lab_kit::guide::challenges::{Condition, ConditionText};
use crate::lab_kit::sim::client_stats::ClientStats;
use crate::lab_kit::sim::counterexample::goal;
use crate::lab_kit::sim::strings as labels;
use crate::ui::format::pluralise;

/// Evaluates one challenge condition. Returns `None` if its name is unknown.
pub fn condition(name: &str, value: &str, config: &MultiConfig, run: &MultiLeaderRun) -> Option<Condition> {
    let stats = &run.stats;
    if name == "converged" {
        let actual = labels::converged(stats);
        return Some(Condition::new(labels::claim(strings::GOAL_CONVERGED, value, actual), actual == value));
    }
    if let Some(violation) = goal::condition(name, value, config, &stats.experiment) {
        return Some(violation);
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let (label, actual) = count(subject, config, run)?;
    let is_met = value.parse().is_ok_and(|value: usize| if is_max { actual <= value } else { actual >= value });
    let relation = if is_max { labels::AT_MOST } else { labels::AT_LEAST };
    let text = match (name, value) {
        ("conflicts_min", "1") => strings::GOAL_ANY_CONFLICT.into(),
        ("lost_min", "1") => strings::GOAL_ANY_LOST.into(),
        ("newer_lost_min", "1") => strings::GOAL_ANY_NEWER_LOST.into(),
        ("lost_max", "0") => ConditionText::this_run(strings::GOAL_NONE_LOST.to_owned(), format!("{actual} lost")),
        ("values_max", "1") => ConditionText::this_run(strings::GOAL_ONE_VALUE.to_owned(), pluralise(actual, "value")),
        _ => labels::goal(label, relation, value, &actual.to_string()),
    };
    Some(Condition::new(text, is_met))
}

/// Returns the label and the value of the quantity that `subject` names.
fn count(subject: &str, config: &MultiConfig, run: &MultiLeaderRun) -> Option<(&'static str, usize)> {
    let stats = &run.stats;
    Some(match subject {
        "between_ms" => (strings::WAN_LATENCY, (config.wan_latency.0 / 1_000) as usize),
        "conflicts" => (strings::GOAL_CONFLICTS, stats.conflicts.len()),
        "lost" => (strings::LOST, run.losses.len()),
        "newer_lost" => {
            (strings::GOAL_NEWER_LOST, run.lost_writes().iter().filter(|it| it.loser.at > it.winner.at).count())
        }
        "overtook" => (strings::OUT_OF_ORDER, run.propagation.n_out_of_order),
        "refused" => (strings::GOAL_REFUSED, stats.n_refused()),
        "steps" => (strings::GOAL_STEPS, config.scenario.steps.len()),
        "values" => (strings::GOAL_VALUES, n_values(config, stats)),
        "write_ms" => (strings::GOAL_WRITE_MS, slowest_write_ms(stats)),
        "writes" => (strings::GOAL_WRITES, stats.operations().iter().filter(|it| it.action.is_write()).count()),
        "writers" => (strings::GOAL_WRITERS, n_writers(config, stats)),
        _ => return None,
    })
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
    let writes = stats.operations().iter().filter(|operation| operation.action.is_write());
    let latencies = writes.filter_map(|write| Some((write.returned? - write.invoked).0.div_ceil(1_000)));
    latencies.max().unwrap_or_default() as usize
}

/// Returns the largest number of data centres whose clients successfully wrote the same key.
fn n_writers(config: &MultiConfig, stats: &ClientStats) -> usize {
    let writes = || stats.operations().iter().filter(|it| it.action.is_write() && it.outcome.is_done());
    let n_sites_writing = |key| {
        let is_writing =
            |site: &u8| writes().any(|write| write.key == key && config.site_layout().of_client(write.client) == *site);
        (0..config.sites).filter(is_writing).count()
    };
    writes().map(|write| n_sites_writing(write.key)).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::exercises;
    use crate::lab_kit::settings::setting::Config;
    use crate::labs::multi_leader::LAB;

    fn run_query(query: &str) -> (MultiConfig, MultiLeaderRun) {
        let config = MultiConfig::from_query(&crate::platform::query::encode_query(query)).0;
        let run = MultiLeaderRun::compute(&config);
        (config, run)
    }

    fn check(query: &str, conditions: &[(&str, &str, bool)]) {
        let (config, run) = run_query(query);
        for (name, value, is_met) in conditions {
            let condition = condition(name, value, &config, &run).unwrap_or_else(|| panic!("{name} is not known"));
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
                let is_met = |it: &crate::content::Requirement| {
                    condition(&it.name, &it.value, &config, &run).is_some_and(|it| it.is_met)
                };
                challenge.requirements().iter().all(is_met)
            };
            assert!(!is_solved(&challenge.scene.query), "{} is already solved at its start", challenge.id);
            assert!(is_solved(solution), "{}", challenge.id);
        }
    }

    #[test]
    fn unknown_conditions_and_invalid_values_are_not_met() {
        let (config, run) = run_query("");
        assert_eq!(condition("luck_min", "1", &config, &run), None);
        assert_eq!(condition("luck", "1", &config, &run), None);
        check("", &[("steps_max", "many", false)]);
    }

    #[test]
    fn the_conditions_of_the_cart_goals_are_sentences() {
        let text = |query, name, value| {
            let (config, run) = run_query(query);
            condition(name, value, &config, &run).expect("a known condition").text.to_string()
        };
        assert_eq!(text("", "lost_max", "0"), "No write is discarded (this run: 1 lost)");
        assert_eq!(
            text("conflicts=siblings", "values_max", "1"),
            "One value remains, with no siblings (this run: 2 values)"
        );
    }
}
