//! Generates a Prometheus rules file for burn-rate alerts: a recording rule for each window and an alerting rule for
//! each [`AlertRule`]. Pure.
//!
//! It follows the Prometheus conventions: recorded series are named `level:metric:operations`, and each duration has a
//! single unit.

use std::fmt::Write;

use faultline_model::alerting::{AlertRule, PERIOD, RULES, Settings};
use faultline_model::tick::Tick;

use crate::viz::chart::axis::label;

/// File name for the download.
pub const FILE: &str = "error-budget.rules.yml";
/// MIME type of the file.
pub const MIME_TYPE: &str = "application/yaml";
const NO_RULES: &str = "# Choose a rule in the settings first.\n";

/// Returns the settings with all rules and their short windows enabled.
pub fn all_rules(settings: &Settings) -> Settings {
    Settings { has_rule: [true; RULES.len()], has_short: true, ..settings.clone() }
}

/// Returns the file with all rules, for an error budget of `allowed_ppm` failures per million requests.
pub fn workbook_rules(allowed_ppm: u32) -> String {
    rules_yaml(&Settings {
        per_hour: 1,
        allowed_ppm,
        curve: Vec::new(),
        has_rule: [true; RULES.len()],
        has_short: true,
        n_failed_min: 1,
        end: PERIOD,
        seed: 1,
    })
}

/// Formats parts per million as a percentage without the sign: `0.05`.
pub fn percent(ppm: u32) -> String {
    label(i64::from(ppm) * 100)
}

/// Returns the percentage of the monthly error budget that is spent when the rule fires.
pub fn budget_spent_percent(rule: &AlertRule) -> u64 {
    // At a burn rate of 1, the budget lasts exactly one month.
    u64::from(rule.rate_tenths) * 10 * rule.long.0 / PERIOD.0
}

/// Returns the error rate at which the rule fires, in parts per million.
pub fn threshold_ppm(settings: &Settings, rule: &AlertRule) -> u32 {
    rule.rate_tenths * settings.allowed_ppm / 10
}

/// Describes a rule's long window, for use within a sentence.
pub fn long_window(window: Tick) -> &'static str {
    match window.0 / Tick::HOUR.0 {
        1 => "an hour",
        6 => "6 hours",
        _ => "3 days",
    }
}

/// Explains how the rule's threshold follows from its burn rate.
pub fn explain_burn_rate(settings: &Settings, rule: &AlertRule) -> String {
    let (limit, allowed) = (percent(threshold_ppm(settings, rule)), percent(settings.allowed_ppm));
    let explanation = match rule.rate_tenths {
        10 => format!("{limit} % is all that is allowed"),
        rate => format!("{limit} % is {} times the allowed {allowed} %", label(i64::from(rate) * 100_000)),
    };
    let (spent, window) = (budget_spent_percent(rule), long_window(rule.long));
    format!("{explanation}. At this pace, {spent} % of a month’s allowed errors are gone in {window}.")
}

/// Returns the rules file as YAML.
pub fn rules_yaml(settings: &Settings) -> String {
    let chosen: Vec<&AlertRule> =
        RULES.iter().enumerate().filter(|(nth, _)| settings.has_rule[*nth]).map(|(_, rule)| rule).collect();
    if chosen.is_empty() {
        return NO_RULES.to_owned();
    }
    let mut windows: Vec<Tick> =
        chosen.iter().flat_map(|rule| [Some(rule.long), settings.has_short.then_some(rule.short)]).flatten().collect();
    windows.sort_unstable();
    windows.dedup();
    let objective = percent(1_000_000 - settings.allowed_ppm);
    let mut text = format!(
        "# Alerts on an error budget: {objective} % of the requests in 30 days must succeed.\n\
         # Replace http_requests_total by your counter of requests, and code=~\"5..\" by what marks a failed one.\n\
         # To check the file: promtool check rules {FILE}\n\
         groups:\n  - name: error-budget\n    rules:\n"
    );
    for window in windows {
        let window = window.compact();
        // Writing to a `String` cannot fail.
        let _ = write!(
            text,
            "      - record: job:http_request_errors:ratio_rate{window}\n        expr: |\n          \
             sum by (job) (rate(http_requests_total{{code=~\"5..\"}}[{window}]))\n            /\n          \
             sum by (job) (rate(http_requests_total[{window}]))\n"
        );
    }
    for rule in chosen {
        text += &alert(settings, rule);
    }
    text
}

fn alert(settings: &Settings, rule: &AlertRule) -> String {
    let (rate, allowed) = (label(i64::from(rule.rate_tenths) * 100_000), label(settings.allowed_ppm.into()));
    let limit = percent(threshold_ppm(settings, rule));
    let burns = |window: Tick| format!("job:http_request_errors:ratio_rate{} > {rate} * {allowed}", window.compact());
    let long = rule.long.compact();
    let mut conditions = vec![burns(rule.long)];
    conditions.extend(settings.has_short.then(|| burns(rule.short)));
    // The counter is scraped at intervals, so an increase of two may be measured as slightly less.
    conditions.extend((settings.n_failed_min > 1).then(|| {
        let least = settings.n_failed_min - 1;
        format!("sum by (job) (increase(http_requests_total{{code=~\"5..\"}}[{long}])) > {least}.5")
    }));
    let severity = if rule.is_page { "page" } else { "ticket" };
    format!(
        "      # {}\n      - alert: ErrorBudgetBurn{long}\n        expr: |\n          {}\n        labels:\n          \
         severity: {severity}\n        annotations:\n          \
         summary: \"{{{{ $labels.job }}}} fails more than {limit} % of its requests\"\n",
        explain_burn_rate(settings, rule),
        conditions.join("\n          and\n          ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect_file;

    fn settings(allowed_ppm: u32, has_rule: [bool; 3], has_short: bool, n_failed_min: u32) -> Settings {
        let (curve, end) = (Vec::new(), PERIOD);
        Settings { per_hour: 1, allowed_ppm, curve, has_rule, has_short, n_failed_min, end, seed: 1 }
    }

    /// Parses our subset of YAML into (indent, key, value) lines. A list item's dash counts as indentation, and a `|`
    /// block is one value.
    fn parse_yaml(text: &str) -> Vec<(usize, &str, String)> {
        let mut entries: Vec<(usize, &str, String)> = Vec::new();
        let mut block = None;
        for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
            let indent = line.len() - line.trim_start_matches([' ', '-']).len();
            if block.is_some_and(|block| indent > block) {
                entries.last_mut().expect("a key").2 += &format!(" {}", line.trim());
                continue;
            }
            let (key, value) = line[indent..].split_once(':').expect("a key with its value");
            block = (value.trim() == "|").then_some(indent);
            entries.push((indent, key, if block.is_some() { String::new() } else { value.trim().to_owned() }));
        }
        entries
    }

    fn is_name(text: &str, others: &str) -> bool {
        let is_letter = |c: char| c.is_ascii_alphabetic() || others.contains(c);
        text.starts_with(is_letter) && text.chars().all(|c| is_letter(c) || c.is_ascii_digit())
    }

    /// Checks what `promtool check rules` requires: one named group of recording and alerting rules, each with an
    /// expression and a valid name.
    fn check_grammar(text: &str) {
        let entries = parse_yaml(text);
        assert_eq!(entries[..3].iter().map(|(_, key, _)| *key).collect::<Vec<_>>(), ["groups", "name", "rules"]);
        let rules = entries[3..].chunk_by(|_, (_, key, _)| !matches!(*key, "record" | "alert"));
        let mut recorded: Vec<String> = Vec::new();
        for rule in rules {
            let keys: Vec<&str> = rule.iter().map(|(_, key, _)| *key).collect();
            let (_, kind, name) = &rule[0];
            let expected: &[&str] = match *kind {
                "record" => &["record", "expr"],
                _ => &["alert", "expr", "labels", "severity", "annotations", "summary"],
            };
            assert_eq!(keys, expected, "{text}");
            assert!(is_name(name, if *kind == "record" { "_:" } else { "_" }), "{name}");
            let expression = &rule[1].2;
            let n = |c: char| expression.matches(c).count();
            assert!(!expression.is_empty() && n('(') == n(')') && n('[') == n(']') && n('{') == n('}'), "{expression}");
            // An alert may use only series recorded earlier, or the counter itself.
            for used in expression.split(' ').filter(|word| word.starts_with("job:")) {
                assert!(recorded.iter().any(|name| name == used), "{used} is not recorded: {text}");
            }
            if *kind == "record" {
                assert!(!recorded.contains(name), "{name} is recorded twice");
                recorded.push(name.clone());
            }
        }
    }

    #[test]
    fn every_rule_combination_is_well_formed() {
        for allowed_ppm in [10_000, 5_000, 1_000, 500, 100] {
            for nth in 1..1 << RULES.len() {
                let has_rule = std::array::from_fn(|rule| nth & 1 << rule != 0);
                for (has_short, n_failed_min) in [(true, 1), (false, 1), (true, 3)] {
                    let settings = settings(allowed_ppm, has_rule, has_short, n_failed_min);
                    check_grammar(&rules_yaml(&settings));
                    let all = rules_yaml(&all_rules(&settings));
                    assert_eq!(all.matches("- alert:").count(), RULES.len(), "{all}");
                }
            }
        }
    }

    /// `promtool check rules` accepts these files.
    #[test]
    fn rules_match_the_golden_files() {
        expect_file!["../../tests/native/prometheus/workbook.rules.yml"].assert_eq(&workbook_rules(1_000));
        let custom = settings(500, [true, false, false], false, 2);
        expect_file!["../../tests/native/prometheus/own.rules.yml"].assert_eq(&rules_yaml(&custom));
        assert_eq!(rules_yaml(&settings(1_000, [false; 3], true, 1)), "# Choose a rule in the settings first.\n");
    }
}
