//! The alert rules' sliding windows at an instant: how much of the error budget each holds, and what the rule does.

use faultline_lab_kit::sections::prometheus_rules::{budget_spent_percent, long_window, threshold_ppm};
use faultline_model::topics::alerting::{AlertOutcome, AlertRule, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{format_thousands, percent_from_permille};

use super::run::budget_used_permille;
use super::strings;

/// What keeps a rule from firing although its long window is over the threshold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeldBack {
    ByShortWindow,
    ByFewFailures,
}

/// State of one alert rule.
#[derive(Debug, PartialEq, Eq)]
pub struct RuleStatus {
    pub rule: &'static AlertRule,
    pub is_firing: bool,
    /// The failures in the long window, in thousandths of those that reach the threshold.
    pub fill_permille: u64,
    /// The rule's condition, and its state.
    pub label: [String; 2],
}

/// Returns the rule whose windows the chart shows: the first to fire, or else the fastest enabled one.
pub fn charted_rule(settings: &Settings, outcome: &AlertOutcome) -> Option<&'static AlertRule> {
    let enabled = (0..RULES.len()).filter(|nth| settings.has_rule[*nth]);
    let first_firing = |nth: &usize| outcome.firing[*nth].first().map_or(u64::MAX, |[from, _]| from.0);
    enabled.min_by_key(first_firing).map(|nth| &RULES[nth])
}

/// Returns the mean error rate of the window that ends at `at`, in parts per million.
pub fn mean_ppm(outcome: &AlertOutcome, at: Tick, window: Tick) -> u32 {
    let [n_failed, n_requests] = outcome.counts.within(at, window);
    (n_failed * 1_000_000 / n_requests.max(1)) as u32
}

/// Returns the state of each enabled rule at `at`.
pub fn rule_statuses(settings: &Settings, outcome: &AlertOutcome, at: Tick) -> Vec<RuleStatus> {
    let enabled = (0..RULES.len()).filter(|nth| settings.has_rule[*nth]);
    enabled.map(|nth| rule_status(settings, outcome, nth, at)).collect()
}

fn rule_status(settings: &Settings, outcome: &AlertOutcome, nth: usize, at: Tick) -> RuleStatus {
    let rule = &RULES[nth];
    let [n_failed, _] = outcome.counts.within(at, rule.long);
    let [floor, rounded] = budget_used_permille(settings, n_failed);
    let limit = budget_spent_percent(rule) * 10;
    // Rounding must not reach the rule's limit before the errors do.
    let used_permille = if rounded == limit { floor } else { rounded };

    let is_firing = outcome.firing[nth].iter().any(|[from, until]| (*from..*until).contains(&at));
    let is_over = |window| mean_ppm(outcome, at, window) > threshold_ppm(settings, rule);
    let held_back = if is_firing || !is_over(rule.long) {
        None
    } else if settings.has_short && !is_over(rule.short) {
        Some(HeldBack::ByShortWindow)
    } else {
        Some(HeldBack::ByFewFailures)
    };

    let label = [rule_condition(rule), rule_state(rule, used_permille, is_firing, held_back)];
    RuleStatus { rule, is_firing, fill_permille: used_permille * 100 / budget_spent_percent(rule), label }
}

/// States a rule in terms of the error budget.
fn rule_condition(rule: &AlertRule) -> String {
    let action = if rule.is_page { "Page" } else { "Ticket" };
    format!("{action} if {}\u{a0}% is used in {}", budget_spent_percent(rule), long_window(rule.long))
}

/// Says how much of the error budget a rule's long window holds, and what the rule does about it.
fn rule_state(rule: &AlertRule, used_permille: u64, is_firing: bool, held_back: Option<HeldBack>) -> String {
    let used = match used_permille {
        0..10_000 => percent_from_permille(used_permille, 1),
        _ => format!("{}\u{a0}%", format_thousands(used_permille / 10)),
    };
    match held_back {
        Some(HeldBack::ByShortWindow) => format!("{used} used; last {} are fine", strings::window_name(rule.short)),
        Some(HeldBack::ByFewFailures) => format!("{used} used; too few failures"),
        None if !is_firing => format!("{used} used"),
        None if rule.is_page => format!("{used} used: paging Ana"),
        None => format!("{used} used: ticket opened"),
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::outcome;
    use crate::settings::AlarmConfig;

    #[test]
    fn a_rule_says_what_its_window_holds_and_why_it_is_silent() {
        const OUTAGE: &str = "errors=10m 100%25; 20m 0%25";
        for (query, minute, expected) in [
            (OUTAGE, 5, "0.0 % used"),
            (OUTAGE, 21, "23.1 % used: paging Ana"),
            (OUTAGE, 30, "23.1 % used; last 5 minutes are fine"),
            (OUTAGE, 81, "0.0 % used"),
            ("errors=10m 100%25&load=10&least=5&short=off", 29, "41.7 % used; too few failures"),
        ] {
            let settings = AlarmConfig::from_query(query).0.run;
            let statuses = rule_statuses(&settings, &outcome(&settings), Tick(minute * Tick::MINUTE.0));
            assert_eq!(statuses[0].label[1].replace('\u{a0}', " "), expected, "{query} at {minute} min");
        }
    }

    #[test]
    fn the_chart_shows_the_window_of_the_rule_that_fires_first() {
        let hours = |query| {
            let settings = AlarmConfig::from_query(query).0.run;
            charted_rule(&settings, &outcome(&settings)).map(|rule| rule.long.0 / Tick::HOUR.0)
        };
        assert_eq!(["", "errors=10m 1%25", "hour=off&six=off&ticket=off"].map(hours), [Some(1), Some(6), None]);
    }
}
