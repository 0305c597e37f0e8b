//! Challenge conditions of the load-balancing lab, such as keeping latency low despite a faulty server.

use faultline_model::tick::Tick;

use super::run::BalancingRun;
use super::settings::{BalancingConfig, Trouble};
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &BalancingConfig, run: &BalancingRun) -> Option<Condition> {
    let side = run.side(config.rule);
    if name == "trouble" {
        let wanted = if value == "slow" { Trouble::Slow } else { Trouble::Fails };
        return Some(Condition { words: strings::goal_trouble(value), is_met: config.trouble == wanted });
    }
    let number: u16 = value.parse().ok()?;
    let time = Tick(u64::from(number) * Tick::MILLISECOND.0);
    let (words, is_met) = match name {
        "busy_min" => (strings::goal_busy(number), config.paced(config.rule).busy_permille() >= u64::from(number) * 10),
        "news_min" => (strings::goal_news(time), config.news >= time),
        "mean_max" => (strings::goal_mean(time, side), side.settles() && side.mean.value <= time.0 as f64),
        "failed_max" => (strings::goal_failed(number, side), side.first() * 100.0 <= f64::from(number)),
        _ => return None,
    };
    Some(Condition { words, is_met })
}
