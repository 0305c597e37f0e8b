//! Challenge conditions of the queueing lab: meet a latency target with few servers at high utilisation.

use std::rc::Rc;

use faultline_lab_kit::goals::values::{whole, whole_millis};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::topics::queueing::formulas::median_of_slowest_ppm;
use faultline_model::units::tick::Tick;
use faultline_platform::format::exact_duration;

use super::example::ExampleRun;
use super::example_text::whole_ms;
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::strings;

/// Returns the lab's table of goal measures. There is no long run beside an example.
pub fn measures() -> Table<QueuesConfig, Option<Rc<QueuesRun>>> {
    let mut table = Table::<QueuesConfig, Option<Rc<QueuesRun>>>::default();

    table.bound("ana_wait_max", "0", whole_millis, |config, _, max| {
        let Some(example) = ExampleRun::new(config) else {
            return Condition::new("Under Arrivals, choose “In a burst”", false);
        };
        let wait = example.anas_wait();
        Condition::new(goal_anas_wait(max.value, wait), max.admits(wait))
    });

    table.bound("busy_min", "70", whole::<u16>, |_, run, min| {
        let Some(run) = run else { return needs_long_run() };
        Condition::new(goal_busy(min.value), run.workload().busy_permille() >= u64::from(min.value) * 10)
    });
    table.bound("servers_max", "10", whole, |config, run, max| {
        in_long_run(run, goal_servers(max.value), max.admits(config.n))
    });
    table.bound("service_min", "100", whole_millis, |config, run, min| {
        in_long_run(run, goal_service(min.value), min.admits(config.service))
    });
    table.bound("slowness_min", "3", whole, |config, run, min| {
        in_long_run(run, goal_slowness(min.value), min.admits(config.slowness))
    });
    table.bound("calls_min", "100", whole, |config, run, min| {
        in_long_run(run, goal_calls(min.value), min.admits(config.fan_out))
    });

    table.bound("slowest_max", "1000", whole_millis, |_, run, max| {
        let Some(run) = run else { return needs_long_run() };
        let p99 = run.is_stable().then(|| run.p99());
        Condition::new(goal_slowest(max.value, p99), p99.is_some_and(|p99| max.admits(p99)))
    });
    table.bound("page_max", "1000", whole_millis, |config, run, max| {
        let Some(run) = run else { return needs_long_run() };
        let page = run.is_stable().then(|| run.outcome.times.quantile(median_of_slowest_ppm(config.fan_out.into())));
        Condition::new(goal_page(max.value, page), page.is_some_and(|page| max.admits(page)))
    });
    table
}

fn goal_anas_wait(limit: Tick, now: Tick) -> ConditionText {
    ConditionText::now(format!("Ana waits at most {}", whole_ms(limit)), whole_ms(now))
}

fn goal_busy(percent: u16) -> String {
    format!("Utilisation is at least {percent} %")
}

fn goal_servers(n: u16) -> String {
    format!("At most {}", strings::servers(n))
}

fn goal_service(time: Tick) -> String {
    format!("The service time is at least {time}")
}

fn goal_slowness(n: u16) -> String {
    format!("One server is at least {n} times slower")
}

fn goal_calls(n: u16) -> String {
    format!("A page needs at least {n} requests")
}

fn goal_slowest(limit: Tick, now: Option<Tick>) -> ConditionText {
    ConditionText::now(format!("The p99 is at most {}", exact_duration(limit)), time_now(now, limit))
}

/// Formats a time beside its limit. An unstable queue has none.
fn time_now(now: Option<Tick>, limit: Tick) -> String {
    now.map_or_else(|| "unbounded".to_owned(), |now| strings::time_against(now, limit))
}

fn goal_page(limit: Tick, now: Option<Tick>) -> ConditionText {
    let wanted = format!("Half of the pages load within {}", exact_duration(limit));
    ConditionText::now(wanted, time_now(now, limit))
}

/// Returns a condition on the settings that only a long run can meet.
fn in_long_run(run: &Option<Rc<QueuesRun>>, text: String, is_met: bool) -> Condition {
    if run.is_some() { Condition::new(text, is_met) } else { needs_long_run() }
}

fn needs_long_run() -> Condition {
    Condition::new("Under Arrivals, choose “Long run”", false)
}
