//! Challenge conditions of the load-balancing lab, such as keeping latency low despite a faulty server.

use faultline_model::tick::Tick;

use super::run::BalancingRun;
use super::settings::{BalancingConfig, ServerFault};
use super::strings;
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &BalancingConfig, run: &BalancingRun) -> Option<Condition> {
    let result = run.result(config.rule);
    if name == "trouble" {
        let wanted = if value == "slow" { ServerFault::Slow } else { ServerFault::Fails };
        return Some(Condition::new(strings::goal_fault(value), config.fault == wanted));
    }
    let number: u16 = value.parse().ok()?;
    let time = Tick(u64::from(number) * Tick::MILLISECOND.0);
    let (label, is_met) = match name {
        "busy_min" => {
            (strings::goal_busy(number).into(), config.workload(config.rule).busy_permille() >= u64::from(number) * 10)
        }
        "news_min" => (strings::goal_staleness(time).into(), config.staleness >= time),
        "mean_max" => (
            strings::goal_mean(time, result),
            result.is_stable() && result.has_successes() && result.mean.value <= time.0 as f64,
        ),
        "failed_max" => (strings::goal_failed(number, result), result.failed_share() * 100.0 <= f64::from(number)),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::page_state::scene;

    #[test]
    fn only_errors_count_as_failures_and_they_are_not_fast() {
        let are_met = |query: &str| {
            let config: BalancingConfig = scene::parse(&format!("{query}&news=500ms&requests=10000"));
            let run = BalancingRun::compute(&config);
            [("mean_max", "450"), ("failed_max", "0")]
                .map(|(name, value)| condition(name, value, &config, &run).map(|it| it.is_met))
        };
        assert_eq!(are_met("rule=quickest&trouble=fails"), [Some(false); 2]);
        assert_eq!(are_met("rule=two")[1], Some(true));
    }
}
