//! Generates a Prometheus rules file with one paging alert and tickets for the burn-rate [`AlertRule`]s, and describes
//! what the file does. `cargo xtask test prometheus` runs the golden files through `promtool`.
//!
//! It follows the Prometheus conventions: recorded series are named `level:metric:operations`, and each duration has a
//! single unit.

use std::fmt::Write;

use faultline_model::topics::alerting::{AlertRule, PERIOD, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::from_millionths;

/// File name for the download.
pub const FILE: &str = "error-budget.rules.yml";
/// MIME type of the file.
pub const MIME_TYPE: &str = "application/yaml";
const NO_RULES: &str = "# Choose a rule in the settings first.\n";
/// The name of the only paging alert. Separate alerts would each page for the same outage.
const PAGE_ALERT: &str = "ErrorBudgetBurn";
/// What the metrics cannot show.
pub const BLIND_SPOT: &str = "A server cannot count requests that never reach it or never finish, nor the time spent in a queue \
    before it, so use your load balancer’s metrics if you can.";

/// Returns the settings with all rules and their short windows enabled.
pub fn all_rules(settings: &Settings) -> Settings {
    Settings { has_rule: [true; RULES.len()], has_short: true, ..settings.clone() }
}

/// Returns settings with all rules, for an error budget of `allowed_ppm` failures per million requests.
pub fn workbook_settings(allowed_ppm: u32) -> Settings {
    Settings {
        per_hour: 1,
        allowed_ppm,
        curve: Vec::new(),
        has_rule: [true; RULES.len()],
        has_short: true,
        n_failed_min: 1,
        end: PERIOD,
        seed: 1,
    }
}

/// Formats parts per million as a percentage without the sign: `0.05`.
pub fn percent(ppm: u32) -> String {
    from_millionths(i64::from(ppm) * 100)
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
    let limit = percent(threshold_ppm(settings, rule));
    let allowed = percent(settings.allowed_ppm);
    let explanation = match rule.rate_tenths {
        10 => format!("{limit} % is all that is allowed"),
        rate => format!("{limit} % is {} times the allowed {allowed} %", from_millionths(i64::from(rate) * 100_000)),
    };
    let spent = budget_spent_percent(rule);
    let window = long_window(rule.long);
    format!("The threshold of {explanation}. At this pace, {spent} % of a month’s allowed errors are gone in {window}.")
}

fn enabled_rules(settings: &Settings) -> impl Iterator<Item = &'static AlertRule> {
    RULES.iter().zip(settings.has_rule).filter(|(_, is_enabled)| *is_enabled).map(|(rule, _)| rule)
}

/// Returns the window that decides when a rule resets.
fn reset_window(settings: &Settings, rule: &AlertRule) -> Tick {
    if settings.has_short { rule.short } else { rule.long }
}

fn seconds(time: Tick) -> String {
    from_millionths(time.0 as i64)
}

/// Formats a window for a sentence: `5 min`, `6 h`, `3 days`.
fn window_text(window: Tick) -> String {
    window.compact().replace('m', " min").replace('h', " h").replace('d', " days")
}

fn describe_condition(settings: &Settings, rule: &AlertRule) -> String {
    let mut text = format!("{} % over {}", percent(threshold_ppm(settings, rule)), window_text(rule.long));
    if settings.has_short {
        text += &format!(" and over the last {}", window_text(rule.short));
    }
    if settings.n_failed_min > 1 {
        text += &format!(" (with at least {} failures)", settings.n_failed_min);
    }
    text
}

/// Describes everything that the rules file does, a sentence at a time. The file starts with the same sentences.
pub fn describe(settings: &Settings, timeout: Tick) -> Vec<String> {
    if enabled_rules(settings).next().is_none() {
        return Vec::new();
    }
    let timeout = seconds(timeout);
    let mut sentences = vec![format!("A request fails if it returns a 5xx status or takes longer than {timeout} s.")];
    let pages = enabled_rules(settings).filter(|rule| rule.is_page);
    let conditions: Vec<String> = pages.map(|rule| describe_condition(settings, rule)).collect();
    if !conditions.is_empty() {
        sentences.push(format!("Page when failures exceed {}.", conditions.join(", or ")));
    }
    sentences.push(
        "Page when a job that served requests in the last day has had no server up for 2 min. All paging conditions \
         share one alert, so an outage pages once."
            .to_owned(),
    );
    sentences.extend(enabled_rules(settings).filter(|rule| !rule.is_page).map(|rule| {
        let condition = describe_condition(settings, rule);
        let quiet = window_text(reset_window(settings, rule));
        format!("Open a ticket when failures exceed {condition}, unless there was a page in the last {quiet}.")
    }));
    sentences.push(format!(
        "Open a ticket if the latency histogram has had no bucket at {timeout} s for 15 min, because slow requests then \
         go uncounted."
    ));
    sentences
}

/// Returns the rules file as YAML. Requests slower than `timeout` count as failures.
pub fn rules_yaml(settings: &Settings, timeout: Tick) -> String {
    let sentences = describe(settings, timeout);
    if sentences.is_empty() {
        return NO_RULES.to_owned();
    }

    let bucket = bucket_matcher(timeout);
    let mut text = header(settings, &sentences);
    for window in windows(settings) {
        text += &error_ratio_records(&window.compact(), &bucket);
    }
    text += SERVERS_DOWN_RECORDS;

    text += &page_alert(settings);
    text.extend(enabled_rules(settings).filter(|rule| !rule.is_page).map(|rule| ticket_alert(settings, rule)));
    text + &missing_bucket_alert(&bucket, timeout)
}

/// Returns the comment that describes the file, and the keys that open its list of rules.
fn header(settings: &Settings, sentences: &[String]) -> String {
    let objective = percent(1_000_000 - settings.allowed_ppm);
    let mut text = format!("# Alerts for an SLO of {objective} % successful requests in 30 days.\n#\n");

    // Writing to a `String` cannot fail.
    for sentence in sentences {
        let _ = writeln!(text, "# - {sentence}");
    }
    let _ = write!(
        text,
        "#\n# Replace http_requests_total, http_request_duration_seconds and the label code with your own names.\n\
         # {BLIND_SPOT}\n\
         # To check the file: promtool check rules {FILE}\n\
         groups:\n  - name: error-budget\n    rules:\n"
    );
    text
}

/// Returns each window that an enabled rule uses, once.
fn windows(settings: &Settings) -> Vec<Tick> {
    let mut windows = Vec::new();
    for window in enabled_rules(settings).flat_map(|rule| [reset_window(settings, rule), rule.long]) {
        if !windows.contains(&window) {
            windows.push(window);
        }
    }
    windows
}

/// Returns the label matcher for the histogram bucket that ends at `timeout`.
fn bucket_matcher(timeout: Tick) -> String {
    match seconds(timeout) {
        fraction if fraction.contains('.') => format!("le=\"{fraction}\""),
        // Prometheus 3 and some client libraries write 1 as 1.0.
        whole => format!("le=~\"{whole}([.]0)?\""),
    }
}

/// Records the share of failed requests. The `or` keeps it defined if there is no 5xx series or no histogram.
fn error_ratio_records(window: &str, bucket: &str) -> String {
    format!(
        r#"      - record: job:http_requests_slow:rate{window}
        expr: |
          sum by (job) (rate(http_request_duration_seconds_count{{code!~"5.."}}[{window}]))
            -
          sum by (job) (rate(http_request_duration_seconds_bucket{{code!~"5..",{bucket}}}[{window}]))
      - record: job:http_request_errors:ratio_rate{window}
        expr: |
          sum by (job) (rate(http_requests_total{{code=~"5.."}}[{window}]) or job:http_requests_slow:rate{window})
            /
          sum by (job) (rate(http_requests_total[{window}]))
"#
    )
}

const SERVERS_DOWN_RECORDS: &str = "      - record: job:http_requests:present
        expr: group by (job) (http_requests_total)
      # Without servers nothing is counted, so no error ratio rises. A retired job needs a silence for a day.
      - record: job:servers:all_down
        expr: |
          group by (job) (max_over_time(job:http_requests:present[1d]))
          unless on (job) job:http_requests:present
          unless on (job) (max_over_time(up[2m]) == 1)
";

/// Returns a rule's condition as PromQL, with a comment that explains its threshold.
fn condition(settings: &Settings, rule: &AlertRule) -> String {
    let rate = from_millionths(i64::from(rule.rate_tenths) * 100_000);
    let allowed = from_millionths(settings.allowed_ppm.into());
    let ratio = |window: Tick| format!("job:http_request_errors:ratio_rate{}", window.compact());
    let burns = |window: Tick| format!("{} > {rate} * {allowed}", ratio(window));
    let mut parts = vec![burns(rule.long)];
    parts.extend(settings.has_short.then(|| burns(rule.short)));
    // The counter is scraped at intervals, so an increase of two may be measured as slightly less.
    parts.extend((settings.n_failed_min > 1).then(|| {
        let long = rule.long.compact();
        let least = settings.n_failed_min - 1;
        format!("{} * sum by (job) (increase(http_requests_total[{long}])) > {least}.5", ratio(rule.long))
    }));
    format!(
        "          # {}\n          (\n            {}\n          )\n",
        explain_burn_rate(settings, rule),
        parts.join("\n            and\n            ")
    )
}

/// Formats an alerting rule. `body` is the indented expression, and any further keys.
fn alert(name: &str, body: &str, severity: &str, summary: &str) -> String {
    format!(
        r#"      - alert: {name}
        expr: |
{body}        labels:
          severity: {severity}
        annotations:
          summary: "{{{{ $labels.job }}}} {summary}"
"#
    )
}

fn page_alert(settings: &Settings) -> String {
    let mut conditions: Vec<String> =
        enabled_rules(settings).filter(|rule| rule.is_page).map(|rule| condition(settings, rule)).collect();
    conditions.push(
        "          # This holds for 5 more minutes, so that servers that come back failing do not page again.\n          \
         max_over_time(job:servers:all_down[5m])\n"
            .to_owned(),
    );
    alert(
        PAGE_ALERT,
        &conditions.join("          or\n"),
        "page",
        "is burning its error budget fast, or has no server up",
    )
}

fn ticket_alert(settings: &Settings, rule: &AlertRule) -> String {
    let body = format!(
        "{}          unless on (job) max_over_time(ALERTS{{alertname=\"{PAGE_ALERT}\"}}[{}])\n",
        condition(settings, rule),
        reset_window(settings, rule).compact()
    );
    let summary = format!("fails more than {} % of its requests", percent(threshold_ppm(settings, rule)));
    alert(&format!("{PAGE_ALERT}{}", rule.long.compact()), &body, "ticket", &summary)
}

fn missing_bucket_alert(bucket: &str, timeout: Tick) -> String {
    let body = format!(
        "          job:http_requests:present unless on (job) http_request_duration_seconds_bucket{{{bucket}}}\n        \
         for: 15m\n"
    );
    let summary = format!("has no latency bucket at {} s, so slow requests are not counted", seconds(timeout));
    alert("LatencyBucketMissing", &body, "ticket", &summary)
}

#[cfg(test)]
mod tests {
    use expect_test::expect_file;

    use super::*;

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
                _ if keys.contains(&"for") => &["alert", "expr", "for", "labels", "severity", "annotations", "summary"],
                _ => &["alert", "expr", "labels", "severity", "annotations", "summary"],
            };
            assert_eq!(keys, expected, "{text}");
            assert!(is_name(name, if *kind == "record" { "_:" } else { "_" }), "{name}");
            let expression = &rule[1].2;
            let n = |c: char| expression.matches(c).count();
            assert!(!expression.is_empty() && n('(') == n(')') && n('[') == n(']') && n('{') == n('}'), "{expression}");
            // An alert may use only series recorded earlier, or the counter itself.
            for used in expression.split([' ', '(', ')', '[']).filter(|word| word.starts_with("job:")) {
                assert!(recorded.iter().any(|name| name == used), "{used} is not recorded: {text}");
            }
            if *kind == "record" {
                assert!(!recorded.contains(name), "{name} is recorded twice");
                recorded.push(name.clone());
            }
        }
    }

    #[test]
    fn every_rule_combination_is_well_formed_and_has_one_paging_alert() {
        for allowed_ppm in [10_000, 5_000, 1_000, 500, 100] {
            for nth in 1..1 << RULES.len() {
                let has_rule = std::array::from_fn(|rule| nth & 1 << rule != 0);
                for (has_short, n_failed_min) in [(true, 1), (false, 1), (true, 3)] {
                    let text = rules_yaml(&settings(allowed_ppm, has_rule, has_short, n_failed_min), Tick::SECOND);
                    check_grammar(&text);
                    assert_eq!(text.matches("severity: page").count(), 1, "{text}");
                    for (rule, is_enabled) in RULES.iter().zip(has_rule) {
                        let burn_rate = format!("> {} * ", from_millionths(i64::from(rule.rate_tenths) * 100_000));
                        assert_eq!(text.contains(&burn_rate), is_enabled, "{text}");
                    }
                }
            }
        }
    }

    /// The `*.test.yml` files beside the golden files test what they do.
    #[test]
    fn rules_match_the_golden_files() {
        let workbook = rules_yaml(&workbook_settings(1_000), Tick(300_000));
        expect_file!["../../../../tests/native/prometheus/workbook.rules.yml"].assert_eq(&workbook);
        let custom = rules_yaml(&settings(500, [true, false, false], false, 2), Tick::SECOND);
        expect_file!["../../../../tests/native/prometheus/own.rules.yml"].assert_eq(&custom);
        assert_eq!(rules_yaml(&settings(1_000, [false; 3], true, 1), Tick::SECOND), NO_RULES);
    }
}
