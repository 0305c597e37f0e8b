//! Challenge conditions of the queueing lab: meet a latency target with few servers at high utilisation.

use faultline_model::maths::queueing::median_of_slowest_ppm;
use faultline_model::tick::Tick;

use super::example::ExampleRun;
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one challenge condition. `long_run` is `None` beside an example. Returns `None` if the condition's name is
/// unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &QueuesConfig, long_run: Option<&QueuesRun>) -> Option<Condition> {
    let number: u16 = value.parse().ok()?;
    let limit = Tick(u64::from(number) * Tick::MILLISECOND.0);
    if name == "ana_wait_max" {
        let Some(example) = ExampleRun::new(config) else { return Some(Condition::new(strings::GOAL_EXAMPLE, false)) };
        let wait = example.anas_wait();
        return Some(Condition::new(strings::goal_anas_wait(limit, wait), wait <= limit));
    }
    let Some(run) = long_run else { return Some(Condition::new(strings::GOAL_LONG_RUN, false)) };
    let is_within = |time: Tick| run.is_stable() && time <= limit;
    let (label, is_met) = match name {
        "busy_min" => (strings::goal_busy(number).into(), run.workload().busy_permille() >= u64::from(number) * 10),
        "servers_max" => (strings::goal_servers(number).into(), config.n <= number),
        "service_min" => (strings::goal_service(limit).into(), config.service >= limit),
        "slowness_min" => (strings::goal_slowness(number).into(), config.slowness >= number),
        "slowest_max" => (strings::goal_slowest(limit, run.is_stable().then(|| run.p99())), is_within(run.p99())),
        "page_max" => {
            let page = run.outcome.times.quantile(median_of_slowest_ppm(config.fan_out.into()));
            (strings::goal_page(limit, run.is_stable().then_some(page)), is_within(page))
        }
        "calls_min" => (strings::goal_calls(number).into(), config.fan_out >= number),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}
