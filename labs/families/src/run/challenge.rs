//! Challenge conditions of the replication strategies lab.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_platform::query_values::parse_duration_in;

use super::{FAMILIES, FamiliesRun, Family, Measure, count};
use crate::picture::words;
use crate::settings::FamiliesConfig;
use crate::settings::cases::{Case, RUNS};
use crate::strings;

/// What a goal can count for each family, with its part of the condition's name.
const COUNTED: [(&str, Measure); 4] = [
    ("refused", Measure::Refused),
    ("lost", Measure::Lost),
    ("stale", Measure::StaleReads),
    ("conflicts", Measure::Conflicts),
];

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<FamiliesConfig, FamiliesRun> {
    let mut table = Table::<FamiliesConfig, FamiliesRun>::default();

    table.bound(
        "between_min",
        "20ms",
        |text| parse_duration_in(text, Tick::ZERO, Tick::MINUTE),
        |config, _, min| Condition::new(goal_wan_latency(&min.value.to_string()), min.admits(config.wan_latency)),
    );
    let cases: Vec<_> = RUNS.iter().filter_map(|(name, case)| Some((*name, (*case)?))).collect();
    table.choice("run", "cut", &cases, |config, _, case| {
        Condition::new(goal_case(words::case(case)), Case::of(config) == Some(case))
    });

    table.parsed("writes_min", "2", whole, |_, run, min| enough_requests(run, RequestKind::Write, min));
    table.parsed("reads_min", "1", whole, |_, run, min| enough_requests(run, RequestKind::Read, min));

    for (side, family) in FAMILIES.into_iter().enumerate() {
        for (name, measure) in COUNTED {
            table.bound(&format!("{}_{name}_*", family.key()), "1", whole, move |_, run, bound| {
                let actual = count(&run.sides[side], measure).unwrap_or_default();
                Condition::new(goal_text(family, measure, bound.is_max, bound.value, actual), bound.admits(actual))
            });
        }
    }
    table
}

fn goal_wan_latency(min: &str) -> String {
    format!("The data centres are at least {min} apart, one way")
}

fn goal_case(name: &str) -> String {
    format!("The case is “{}”", name.replace('\n', " "))
}

/// `Single-leader loses at least 1 acknowledged write (this run: 0)`.
fn goal_text(strategy: Family, metric: Measure, is_max: bool, limit: usize, actual: usize) -> ConditionText {
    let (verb, noun) = match metric {
        Measure::Lost => ("loses", "acknowledged write"),
        Measure::StaleReads => ("serves", "stale read"),
        Measure::Conflicts => ("has", "write conflict"),
        _ => ("fails", "request"),
    };
    let wanted = format!("{} {verb} {}", strings::family(strategy), bound_text(is_max, limit, noun));
    ConditionText::this_run(wanted, actual)
}

fn bound_text(is_max: bool, limit: usize, noun: &str) -> String {
    match (is_max, limit) {
        (true, 0) => format!("no {noun}"),
        (true, _) => format!("at most {}", pluralise(limit, noun)),
        (false, _) => format!("at least {}", pluralise(limit, noun)),
    }
}

#[derive(Clone, Copy, PartialEq)]
enum RequestKind {
    Write,
    Read,
}

fn enough_requests(run: &FamiliesRun, kind: RequestKind, min: usize) -> Condition {
    let is_write = kind == RequestKind::Write;
    let n = run.sides[0].operations().iter().filter(|operation| operation.command.is_write() == is_write).count();
    let noun = if is_write { "write" } else { "read" };
    Condition::new(goal_requests(noun, min, n), n >= min)
}

fn goal_requests(noun: &str, min: usize, actual: usize) -> ConditionText {
    ConditionText::this_run(format!("The clients send {}", bound_text(false, min, noun)), actual)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content::exercises;

    use super::*;

    /// Returns the conditions of a challenge that a query does not meet.
    fn unmet_conditions(id: &str, query: &str) -> Vec<String> {
        let config = FamiliesConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let run = FamiliesRun::compute(&config);
        let challenge = exercises(crate::LAB.id).challenge(id).expect(id);
        let conditions =
            challenge.requirements().iter().map(|it| measures().evaluate(&it.name, &it.value, &config, &run));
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
        let config = FamiliesConfig::from_query(&faultline_platform::query::encode_query("do=0 write c0 x=1")).0;
        let run = FamiliesRun::compute(&config);
        for (name, value, expected) in [
            ("single_lost_min", "1", "Single-leader loses at least 1 acknowledged write (this run: 0)"),
            ("multi_stale_max", "0", "Multi-leader serves no stale read (this run: 0)"),
            ("leaderless_refused_max", "2", "Leaderless fails at most 2 requests (this run: 0)"),
            ("writes_min", "2", "The clients send at least 2 writes (this run: 1)"),
        ] {
            assert_eq!(measures().evaluate(name, value, &config, &run).unwrap().text.to_string(), expected);
        }
    }
}
