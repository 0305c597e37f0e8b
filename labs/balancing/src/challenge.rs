//! Challenge conditions of the load-balancing lab, such as keeping latency low despite a faulty server.

use faultline_lab_kit::goals::values::{whole, whole_millis};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, duration_against, exact_duration, percent_number_against};

use super::run::{BalancingRun, PolicyResult};
use super::settings::{BalancingConfig, ServerFault};
use super::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<BalancingConfig, BalancingRun> {
    let mut table = Table::<BalancingConfig, BalancingRun>::default();

    table.choice(
        "trouble",
        "fails",
        &[("slow", ServerFault::Slow), ("fails", ServerFault::Fails)],
        |config, _, fault| Condition::new(goal_fault(fault), config.fault == fault),
    );
    table.bound("busy_min", "90", whole::<u16>, |config, _, min| {
        let busy_permille = config.workload(config.policy).busy_permille();
        Condition::new(goal_busy(min.value), busy_permille >= u64::from(min.value) * 10)
    });
    table.bound("news_min", "500", whole_millis, |config, _, min| {
        Condition::new(goal_staleness(min.value), min.admits(config.staleness))
    });
    table.bound("mean_max", "450", whole_millis, |config, run, max| {
        let result = run.result(config.policy);
        let is_met = result.is_stable() && result.has_successes() && result.mean.value <= max.value.0 as f64;
        Condition::new(goal_mean(max.value, result), is_met)
    });
    table.bound("failed_max", "0", whole::<u16>, |config, run, max| {
        let result = run.result(config.policy);
        Condition::new(goal_failed(max.value, result), result.failed_share() * 100.0 <= f64::from(max.value))
    });
    table
}

fn goal_fault(fault: ServerFault) -> String {
    match fault {
        ServerFault::Slow => "Server 1 is slow".to_owned(),
        _ => "Server 1 fails every request".to_owned(),
    }
}

fn goal_busy(percent: u16) -> String {
    format!("Utilisation is at least {percent} %")
}

fn goal_staleness(staleness: Tick) -> String {
    format!("The maximum age of the load data is {staleness} or more")
}

fn goal_mean(limit: Tick, result: &PolicyResult) -> ConditionText {
    let now = if result.is_stable() && result.has_successes() {
        duration_against(Tick(result.mean.value.ceil() as u64), limit, |mean| format::response_time(mean.0 as f64))
    } else {
        strings::ana(result).0.to_ascii_lowercase()
    };
    ConditionText::now(format!("The mean response time is at most {}", exact_duration(limit)), now)
}

fn goal_failed(limit: u16, result: &PolicyResult) -> ConditionText {
    let goal =
        if limit == 0 { "No request fails".to_owned() } else { format!("At most {limit} % of the requests fail") };
    ConditionText::now(goal, format!("{} %", percent_number_against(result.failed_share(), limit.into(), 1)))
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
