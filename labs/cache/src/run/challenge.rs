//! Challenge conditions of the caching lab: recover from a cold start despite a high hit ratio, or find a request
//! sequence on which another policy beats LRU.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cold_start::{ColdStartOutcome, FLUSH_TIME_S};
use faultline_platform::format::{fixed_against, format_thousands};

use super::slots::Score;
use super::{CacheRun, outage};
use crate::settings::{CacheConfig, RULES};
use crate::strings;

/// Returns the lab's table of goal measures. A condition on the results of a different view is not met.
pub fn measures() -> Table<CacheConfig, CacheRun> {
    let mut table = Table::<CacheConfig, CacheRun>::default();

    table.bound("hits_min", "76", whole, |_, run, min| {
        let ppm = cold_start(run).map_or(0, |run| run.warm_ppm);
        Condition::new(goal_hits(min.value, ppm), min.admits(ppm / 10_000))
    });
    table.bound("traffic_min", "1040", whole, |_, run, min| {
        let rate = cold_start(run).map_or(0, |run| run.rate);
        Condition::new(goal_traffic(min.value, rate), min.admits(rate))
    });
    table.bound("recovers_max", "30", whole, |_, run, max| {
        let latest = FLUSH_TIME_S.saturating_add(max.value);
        let is_met = cold_start(run).is_some_and(|run| has_recovered(run, latest));
        Condition::new(goal_recovers(&max.text, cold_start(run)), is_met)
    });
    table.flag("refuses", "nobody", |config, _| {
        Condition::new("Load shedding is off", !config.mitigations.has_load_shedding)
    });
    table.choice("beats_lru", "fifo", RULES, |_, run, policy| {
        let hits = n_hits(run, policy);
        let lru_hits = n_hits(run, EvictionPolicy::Lru);
        Condition::new(goal_beats(policy, hits, lru_hits), hits > lru_hits)
    });
    table
}

fn goal_hits(min: u32, now_ppm: u32) -> ConditionText {
    let now = fixed_against(f64::from(now_ppm) / 10_000.0, min.into(), 1);
    ConditionText::now(format!("The warm hit ratio is at least {min}\u{a0}%"), format!("{now}\u{a0}%"))
}

fn goal_traffic(min: u32, now: u32) -> ConditionText {
    let wanted = format!("At least {} requests arrive each second", format_thousands(min.into()));
    ConditionText::now(wanted, format_thousands(now.into()))
}

fn goal_recovers(max: &str, run: Option<&ColdStartOutcome>) -> ConditionText {
    let wanted = format!("The site recovers within {max}\u{a0}s of the restart");
    match run.map(outage) {
        None => wanted.into(),
        Some(None) => ConditionText::now_state(wanted, "no outage"),
        Some(Some((_, None))) => ConditionText::now_state(wanted, "not within the run"),
        Some(Some((_, Some(end)))) => ConditionText::now(wanted, format!("{}\u{a0}s", strings::since_flush(end))),
    }
}

fn goal_beats(policy: EvictionPolicy, hits: u32, lru: u32) -> ConditionText {
    let wanted = format!("{} has more hits than LRU", strings::policy_name(policy));
    ConditionText::now(wanted, format!("{hits} against {lru}"))
}

fn cold_start(run: &CacheRun) -> Option<&ColdStartOutcome> {
    if let CacheRun::ColdStart(run) = run { Some(run) } else { None }
}

fn has_recovered(run: &ColdStartOutcome, latest_s: u32) -> bool {
    outage(run).is_none_or(|(_, end)| end.is_some_and(|end| end <= latest_s))
}

fn n_hits(run: &CacheRun, policy: EvictionPolicy) -> u32 {
    if let CacheRun::Slots(run) = run { Score::new(run.steps(policy)).n_hits } else { 0 }
}
