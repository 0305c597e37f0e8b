//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{Case, numbers};
use faultline_lab_tests::laws::{self, Law, given};

use crate::StormConfig;

const N_CASES: usize = 300;

const LAWS: &[Law] = &[
    Law {
        statement: "Answers and failures do not exceed the callers",
        check: |case| {
            let n_ended = case.figure("Requests answered in time:")? + case.figure("People who got no answer:")?;
            Some(n_ended <= case.figure("People who asked:")?)
        },
    },
    Law {
        statement: "A service that is said to recover answers its callers afterwards, and is no longer stopped",
        check: |case| {
            let left_s = case.seconds("run") - incident_end_s(case)? - recovery_s(case)?;
            Some(left_s > 0.0 && case.figure("Requests answered in time:")? >= left_s * case.number("load") / 4.0)
        },
    },
    Law {
        statement: "A service that stops for ten seconds has been down",
        check: |case| {
            let stopped_s = incident_end_s(case)?.min(case.seconds("run")) - case.seconds("from");
            given(["stop", "down"].contains(&case.value("trouble")) && stopped_s >= 10.0)?;
            Some(!case.says("never down"))
        },
    },
    Law {
        statement: "A recovery time by formula that is not called rough is within a factor of two and 10 s of the run's",
        check: storm_formula_agrees,
    },
    Law {
        statement: "A server that is stalled and never resumed does not recover",
        check: |case| {
            let stalled_at_s = *numbers(case.value("do").strip_suffix("stall")?).last()?;
            given(stalled_at_s < case.seconds("run"))?;
            Some(recovery_s(case).is_none())
        },
    },
];

fn is_within_factor(one: f64, other: f64, factor: f64) -> bool {
    one <= other * factor && other <= one * factor
}

/// Returns the end of the incident that the settings describe, unless a press on the server may have changed it.
fn incident_end_s(case: &Case) -> Option<f64> {
    given(!case.value("do").contains("stall"))?;
    Some(case.seconds("from") + case.seconds("for"))
}

/// Returns the time from the end of the incident to the recovery, if there was one.
fn recovery_s(case: &Case) -> Option<f64> {
    if case.says("Recovered: as soon as") { Some(0.0) } else { case.figure("Recovered:") }
}

fn storm_formula_agrees(case: &Case) -> Option<bool> {
    const MARGIN_S: f64 = 10.0;
    let predicted_s = match case.line("Closed form, recovered:")? {
        "never" => f64::INFINITY,
        "the outage is too short to start a storm" => 0.0,
        time => time.strip_suffix(" s")?.parse().ok()?,
    };
    let observed_s = case.seconds("run") - incident_end_s(case)? - case.seconds("timeout");
    given(observed_s > MARGIN_S && !case.says("no clear time"))?;
    let actual_s = if case.says("never down") { 0.0 } else { recovery_s(case).unwrap_or(f64::INFINITY) };
    let [one, other] = [predicted_s, actual_s].map(|time| time.min(observed_s) + MARGIN_S);
    Some(is_within_factor(one, other, 2.0))
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[StormConfig::LAB], LAWS);
}
