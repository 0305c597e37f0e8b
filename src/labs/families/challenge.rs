//! Challenge conditions of the replication strategies lab. A condition is named `<family>_<measure>_max`,
//! `<family>_<measure>_min` or after a setting.

use faultline_model::tick::Tick;

use super::cases::{Case, RUNS};
use super::run::{FAMILIES, FamiliesRun, MEASURES, count};
use super::settings::FamiliesConfig;
use super::{strings, words};
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::{parse_choice, parse_duration_in};

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &FamiliesConfig, run: &FamiliesRun) -> Option<Condition> {
    if name == "between_min" {
        let min = parse_duration_in(value, Tick::ZERO, Tick::MINUTE).ok()?;
        return Some(Condition::new(strings::goal_wan_latency(&min.to_string()), config.wan_latency >= min));
    }
    if name == "run" {
        let case = parse_choice(value, RUNS).ok()??;
        return Some(Condition::new(strings::goal_case(words::case(case)), Case::of(config) == Some(case)));
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let limit: usize = value.parse().ok()?;
    if let "writes" | "reads" = subject {
        let is_write = subject == "writes";
        let n = run.sides[0].operations().iter().filter(|operation| operation.action.is_write() == is_write).count();
        let text = strings::goal_requests(if is_write { "write" } else { "read" }, limit, n);
        return Some(Condition::new(text, n >= limit));
    }
    let (family, stats) = FAMILIES.into_iter().zip(&run.sides).find(|(family, _)| subject.starts_with(family.key()))?;
    let measure = subject.strip_prefix(family.key())?.strip_prefix('_')?;
    let measure = MEASURES.into_iter().find(|known| known.key() == measure)?;
    let actual = count(stats, measure)?;
    let is_met = if is_max { actual <= limit } else { actual >= limit };
    Some(Condition::new(strings::goal(family, measure, is_max, limit, actual), is_met))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::exercises;
    use crate::lab_kit::settings::setting::Config;

    /// Returns the conditions of a challenge that a query does not meet.
    fn unmet_conditions(id: &str, query: &str) -> Vec<String> {
        let config = FamiliesConfig::from_query(&crate::platform::query::encode_query(query)).0;
        let run = FamiliesRun::compute(&config);
        let challenge = exercises(super::super::LAB.id).challenge(id).expect(id);
        let conditions = challenge.requirements().iter().map(|it| condition(&it.name, &it.value, &config, &run));
        conditions.flatten().filter(|it| !it.is_met).map(|it| it.text.to_string()).collect()
    }

    #[test]
    fn textbook_scenarios_solve_the_challenges() {
        let isolated_leader =
            "acks=0&do=0 write c0 x=1;250 partition r0 c0 | r1 r2 c1 c2;300 write c0 x=2;310 crash r0;400 heal";
        assert_eq!(unmet_conditions("families-keep-all", isolated_leader), [""; 0]);
        let both_write =
            "do=0 write c0 x=1;300 partition r2 c2 | r0 r1 c0 c1;310 write c0 x=2;320 write c2 x=3;900 heal";
        assert_eq!(unmet_conditions("families-everybody-answers", both_write), [""; 0]);
    }

    #[test]
    fn conditions_read_as_sentences() {
        let config = FamiliesConfig::from_query(&crate::platform::query::encode_query("do=0 write c0 x=1")).0;
        let run = FamiliesRun::compute(&config);
        for (name, value, expected) in [
            ("single_lost_min", "1", "Single-leader loses at least 1 acknowledged write (this run: 0)"),
            ("multi_stale_max", "0", "Multi-leader serves no stale read (this run: 0)"),
            ("leaderless_refused_max", "2", "Leaderless fails at most 2 requests (this run: 0)"),
            ("writes_min", "2", "The clients send at least 2 writes (this run: 1)"),
        ] {
            assert_eq!(condition(name, value, &config, &run).unwrap().text.to_string(), expected);
        }
    }
}
