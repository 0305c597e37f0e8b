//! The laws of the labs that measure a system, and compare it with a formula.

use super::case::{Case, each, numbers};
use super::{Law, given};

pub const LAWS: &[Law] = &[
    Law {
        labs: &["storm"],
        statement: "Answers and failures do not exceed the callers",
        check: |case| {
            let n_ended = case.figure("Requests answered in time:")? + case.figure("People who got no answer:")?;
            Some(n_ended <= case.figure("People who asked:")?)
        },
    },
    Law {
        labs: &["storm"],
        statement: "A service that is said to recover answers its callers afterwards, and is no longer stopped",
        check: |case| {
            let left_s = case.seconds("run") - incident_end_s(case)? - recovery_s(case)?;
            Some(left_s > 0.0 && case.figure("Requests answered in time:")? >= left_s * case.number("load") / 4.0)
        },
    },
    Law {
        labs: &["storm"],
        statement: "A service that stops for ten seconds has been down",
        check: |case| {
            let stopped_s = incident_end_s(case)?.min(case.seconds("run")) - case.seconds("from");
            given(["stop", "down"].contains(&case.value("trouble")) && stopped_s >= 10.0)?;
            Some(!case.says("never down"))
        },
    },
    Law {
        labs: &["storm"],
        statement: "A recovery time by formula that is not called rough is within a factor of two and 10 s of the run's",
        check: storm_formula_agrees,
    },
    Law {
        labs: &["storm"],
        statement: "A server that is stalled and never resumed does not recover",
        check: |case| {
            let stalled_at_s = *numbers(case.value("do").strip_suffix("stall")?).last()?;
            given(stalled_at_s < case.seconds("run"))?;
            Some(recovery_s(case).is_none())
        },
    },
    Law {
        labs: &["healing"],
        statement: "A time lies in its formula's range, unless the run ends first",
        check: |case| {
            each(["Every request is answered:", "As many pods as wanted:"].iter().filter_map(|label| {
                let (result, formula) = case.line(label)?.split_once("(closed form:")?;
                let (min, max) = match numbers(formula)[..] {
                    [min, max] => (min, max),
                    [max] => (0.0, max),
                    _ => return Some(formula.contains("never") == result.contains("not within")),
                };
                Some(match result.contains("not within") {
                    true => max >= (case.number("run") - 1.0) * 60.0,
                    false => (min..=max).contains(numbers(result).first().unwrap_or(&0.0)),
                })
            }))
        },
    },
    Law {
        labs: &["healing"],
        statement: "A cluster whose pods return by formula is not said never to recover",
        check: |case| {
            given(case.line("As many pods as wanted:")?.contains("closed form"))?;
            Some(!case.line("Who did it:")?.ends_with("does not recover"))
        },
    },
    Law {
        labs: &["availability"],
        statement: "With 30 outages or more, the simulated unavailability is within a factor of two of the formula",
        check: |case| {
            let [_, _, n_outages, percent, ..] = numbers(case.line("Simulated:")?)[..] else { return None };
            given(n_outages >= 30.0 && !case.says("no outage seen"))?;
            Some(is_within_factor(100.0 - percent, 100.0 - case.figure("Availability:")?, 2.0))
        },
    },
    Law {
        labs: &["queues"],
        statement: "Up to 90 % utilisation, the mean time is within 25 % or three confidence intervals of the formula",
        check: |case| {
            given(numbers(case.report.lines().next()?)[1] <= 90.0)?;
            let [mean, _, low, high, ..] = numbers(case.line("Simulated:")?)[..] else { return None };
            let formula = case.figure("Formula:")?;
            Some((mean - formula).abs() <= (formula / 4.0).max(3.0 * (high - low)))
        },
    },
    Law {
        labs: &["balancing"],
        statement: "Round robin gives every server the same share",
        check: |case| {
            let share = *numbers(case.line("to each server in turn:")?).last()?;
            Some((share - 100.0 / case.number("n")).abs() < 0.2)
        },
    },
    Law {
        labs: &["cache"],
        statement: "No policy beats the best possible, and each is within three points of its formula",
        check: |case| {
            let best = case.figure("Best possible:").filter(|_| case.value("show") == "rules")?;
            each(["FIFO:", "LRU:", "CLOCK:", "SIEVE:", "S3-FIFO:", "LFU:"].iter().filter_map(|label| {
                let hits = case.figure(label)?;
                let formula = case.line(label)?.split_once("formula").map_or(hits, |(_, rest)| numbers(rest)[0]);
                Some(hits <= best && (hits - formula).abs() <= 3.0)
            }))
        },
    },
    Law {
        labs: &["cache"],
        statement: "The hit ratio with a time to live is within two points of its formula",
        check: |case| {
            let (formula, simulated) = case.line("Read every")?.split_once("by the formula")?;
            Some((numbers(formula).last()? - numbers(simulated)[0]).abs() <= 2.0)
        },
    },
    Law {
        labs: &["alarm"],
        statement: "Somebody is woken only if a rule that pages has fired",
        check: |case| {
            given(case.line("Somebody is woken:")?.starts_with("after"))?;
            let mut rules = ["Last hour", "Last 6 hours"].into_iter().filter_map(|label| case.line(label));
            Some(rules.any(|rule| !rule.contains(": not within the run (")))
        },
    },
    Law {
        labs: &["placement"],
        statement: "A query asks no more servers than exist, and no more than it asks shards",
        check: |case| {
            each(case.all_after(": asks ").map(numbers).map(|asked| asked[0] <= case.number("nodes").min(asked[1])))
        },
    },
    Law {
        labs: &["placement"],
        statement: "The hops of a request are within 0.1 of their formula",
        check: |case| each(case.all_after("Routing, ").map(numbers).map(|hops| (hops[0] - hops[2]).abs() <= 0.1)),
    },
    Law {
        labs: &["rebalancing"],
        statement: "The fullest and the emptiest server bracket the fair share",
        check: |case| {
            each(case.all_after("the fullest server has").map(numbers).map(|it| it[0] >= 1.0 && it[1] <= 1.0))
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
