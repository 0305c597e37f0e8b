//! Challenge conditions of the load-balancing lab, such as keeping latency low despite a faulty server.

use faultline_model::tick::Tick;

use super::run::BalancingRun;
use super::settings::{BalancingConfig, ServerFault};
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &BalancingConfig, run: &BalancingRun) -> Option<Condition> {
    let result = run.result(config.rule);
    if name == "trouble" {
        let wanted = if value == "slow" { ServerFault::Slow } else { ServerFault::Fails };
        return Some(Condition { text: strings::goal_fault(value), is_met: config.fault == wanted });
    }
    let number: u16 = value.parse().ok()?;
    let time = Tick(u64::from(number) * Tick::MILLISECOND.0);
    let (label, is_met) = match name {
        "busy_min" => (strings::goal_busy(number), config.paced(config.rule).busy_permille() >= u64::from(number) * 10),
        "news_min" => (strings::goal_staleness(time), config.staleness >= time),
        "mean_max" => (strings::goal_mean(time, result), result.is_stable() && result.mean.value <= time.0 as f64),
        "failed_max" => {
            (strings::goal_failed(number, result), result.first_server_share() * 100.0 <= f64::from(number))
        }
        _ => return None,
    };
    Some(Condition { text: label, is_met })
}
