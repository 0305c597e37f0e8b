//! Challenge conditions of the single-leader lab.

use faultline_model::checks::Property;
use faultline_model::decimal::Decimal;
use faultline_model::protocols::single_leader::Reads;
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;

use super::run::{self, FailoverCost, n_leader_crashes};
use super::settings::LeaderConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::sim::counterexample::goal;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::{Experiment, strings as labels};
use crate::ui::format::duration_against;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &LeaderConfig, experiment: &Experiment) -> Option<Condition> {
    if let Some(property) = parse_property(name) {
        let is_met = !experiment.violates(property) && value == "kept";
        return Some(Condition::new(labels::property(property), is_met));
    }
    if let Some(violation) = goal::condition(name, value, config, experiment) {
        return Some(violation);
    }
    if name == "any_crash" {
        let losing = losing_crash(config, experiment);
        let text = strings::goal_any_crash(losing, experiment.violates(Property::NoAckedWriteLost));
        return Some(Condition::new(text, losing.is_none()));
    }
    if name == "reads_not" {
        return Some(Condition::new(strings::GOAL_NOT_LEADER, config.reads != Reads::Leader));
    }
    if name == "lag" || name == "lat" || name == "service" {
        let (text, actual) = match name {
            "lag" => (strings::LAG_LABEL, config.lag.to_string()),
            "lat" => (strings::LATENCY_LABEL, config.latency.to_string()),
            _ => (strings::SERVICE_LABEL, config.service.compact()),
        };
        return Some(Condition::new(labels::goal(text, "", value, &actual), actual == value));
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let (label, actual, formatted) = measure(subject, config, experiment)?;
    let goal = if subject.ends_with("_ms") { parse_ms_as_us(value)? } else { value.parse().ok()? };
    let formatted = match subject.ends_with("_ms") && actual != u64::MAX {
        true => duration_against(Tick(actual), Tick(goal), labels::duration),
        false => formatted,
    };
    let relation = if is_max { labels::AT_MOST } else { labels::AT_LEAST };
    let is_met = if is_max { actual <= goal } else { actual >= goal };
    Some(Condition::new(labels::goal(label, relation, value, &formatted), is_met))
}

/// Finds a replica and a time, just after a response to a client, at which one more permanent crash would lose an
/// acknowledged write.
fn losing_crash(config: &LeaderConfig, experiment: &Experiment) -> Option<(u8, Tick)> {
    let answers =
        experiment.recording.operations().iter().filter(|it| it.outcome.is_done()).filter_map(|it| it.returned);
    let times: Vec<Tick> = answers.map(|at| at + Tick(1)).collect();
    let crashes = (0..config.n_replicas()).flat_map(|replica| times.iter().map(move |at| (replica, *at)));
    crashes.into_iter().find(|(replica, at)| {
        let mut config = config.clone();
        let steps = &mut config.scenario.steps;
        steps.retain(|step| step.at < *at || step.deed != Action::Restart(*replica));
        steps.push(Step::once(*at, Action::Crash(*replica)));
        run::experiment(&config).loses_write_without_restart()
    })
}

fn parse_property(name: &str) -> Option<Property> {
    Some(match name {
        "nothing_lost" => Property::NoAckedWriteLost,
        "read_your_writes" => Property::ReadYourWrites,
        "monotonic_reads" => Property::MonotonicReads,
        "converged" => Property::Converged,
        _ => return None,
    })
}

/// Returns the label of the quantity that `subject` names, its value (a count or microseconds) and that value as text.
fn measure(subject: &str, config: &LeaderConfig, experiment: &Experiment) -> Option<(&'static str, u64, String)> {
    let recording = &*experiment.recording;
    let cost = FailoverCost::measure(config, experiment, recording.end());
    let count = |label, n: usize| Some((label, n as u64, n.to_string()));
    let time = |label, span: Option<Tick>| {
        let formatted = span.map_or_else(|| strings::NONE.to_owned(), labels::duration);
        Some((label, span.map_or(u64::MAX, |span| span.0), formatted))
    };
    match subject {
        "leader_crashes" => count(strings::GOAL_CRASHES, n_leader_crashes(recording)),
        "writes" => count(strings::GOAL_WRITES, n_done(recording, true)),
        "reads" => count(strings::GOAL_READS, n_done(recording, false)),
        "failovers" => count(strings::GOAL_FAILOVERS, cost.n_failovers),
        "refused" => count(strings::GOAL_UNANSWERED, cost.n_writes_unanswered),
        "without_leader_ms" => time(strings::GOAL_WITHOUT, Some(cost.without_leader)),
        "write_ms" => time(strings::GOAL_WRITE_MS, cost.writes.map(|writes| writes.median)),
        "read_ms" => time(strings::GOAL_READ_MS, cost.reads.map(|reads| reads.slowest)),
        _ => None,
    }
}

/// Returns the number of successful writes or reads, so that rejecting requests cannot solve a challenge.
fn n_done(recording: &dyn Recording, is_write: bool) -> usize {
    let matching = recording.operations().iter().filter(|it| it.action.is_write() == is_write);
    matching.filter(|it| it.outcome.is_done()).count()
}

/// Parses decimal milliseconds into microseconds.
fn parse_ms_as_us(text: &str) -> Option<u64> {
    let number: Decimal = text.parse().ok()?;
    u64::try_from(u128::from(number.digits()) * 1_000 / number.unit()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::exercises;
    use crate::lab_kit::settings::setting::Config;

    /// Returns the conditions of a challenge that are unmet after applying `settings` to its start.
    fn unmet_conditions(id: &str, settings: &[(&str, &str)]) -> Vec<String> {
        let challenge = exercises(super::super::LAB.id).challenge(id).expect(id);
        let set =
            |query: String, (key, value): &(&str, _)| crate::platform::query::with_value(&query, key, Some(*value));
        let query = settings.iter().fold(challenge.scene.query.clone(), set);
        let config = LeaderConfig::from_query(&crate::platform::query::encode_query(&query)).0;
        let experiment = run::experiment(&config);
        let conditions = challenge.requirements().iter().map(|it| condition(&it.name, &it.value, &config, &experiment));
        conditions.flatten().filter(|it| !it.is_met).map(|it| it.text.to_string()).collect()
    }

    #[test]
    fn only_two_synchronous_followers_are_both_durable_and_fast() {
        let n_unmet = ["0", "1", "2", "3", "4"].map(|acks| unmet_conditions("nothing-lost", &[("acks", acks)]).len());
        assert_eq!(n_unmet, [2, 2, 0, 2, 2]);
    }

    #[test]
    fn the_other_challenges_have_solutions() {
        assert_eq!(unmet_conditions("the-right-time-out", &[("timeout", "30ms")]), [""; 0]);
        assert_eq!(unmet_conditions("promises-without-waiting", &[("reads", "own"), ("ask", "own")]), [""; 0]);
    }

    #[test]
    fn a_run_that_already_loses_writes_blames_no_further_crash() {
        let unmet = unmet_conditions("nothing-lost", &[]).concat();
        assert!(unmet.contains("a loss even without that"), "{unmet}");
    }
}
