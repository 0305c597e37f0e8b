//! Challenge conditions of the load-balancing lab, such as keeping latency low despite a faulty server.

use faultline_lab_kit::goals::values::{whole, whole_millis};
use faultline_lab_kit::goals::{Condition, Table};

use super::run::BalancingRun;
use super::settings::{BalancingConfig, ServerFault};
use super::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<BalancingConfig, BalancingRun> {
    let mut table = Table::<BalancingConfig, BalancingRun>::default();

    table.choice(
        "trouble",
        "fails",
        &[("slow", ServerFault::Slow), ("fails", ServerFault::Fails)],
        |config, _, fault| Condition::new(strings::goal_fault(fault), config.fault == fault),
    );
    table.bound("busy_min", "90", whole::<u16>, |config, _, min| {
        let busy_permille = config.workload(config.policy).busy_permille();
        Condition::new(strings::goal_busy(min.value), busy_permille >= u64::from(min.value) * 10)
    });
    table.bound("news_min", "500", whole_millis, |config, _, min| {
        Condition::new(strings::goal_staleness(min.value), min.admits(config.staleness))
    });
    table.bound("mean_max", "450", whole_millis, |config, run, max| {
        let result = run.result(config.policy);
        let is_met = result.is_stable() && result.has_successes() && result.mean.value <= max.value.0 as f64;
        Condition::new(strings::goal_mean(max.value, result), is_met)
    });
    table.bound("failed_max", "0", whole::<u16>, |config, run, max| {
        let result = run.result(config.policy);
        Condition::new(strings::goal_failed(max.value, result), result.failed_share() * 100.0 <= f64::from(max.value))
    });
    table
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn only_errors_count_as_failures_and_they_are_not_fast() {
        let are_met = |query: &str| {
            let config: BalancingConfig = scene::parse(&format!("{query}&news=500ms&requests=10000"));
            let run = BalancingRun::compute(&config);
            [("mean_max", "450"), ("failed_max", "0")]
                .map(|(name, value)| measures().evaluate(name, value, &config, &run).map(|it| it.is_met))
        };
        assert_eq!(are_met("rule=quickest&trouble=fails"), [Some(false); 2]);
        assert_eq!(are_met("rule=two")[1], Some(true));
    }
}
