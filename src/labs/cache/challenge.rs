//! Challenge conditions of the caching lab: recover from a cold start despite a high hit ratio, or find a request
//! sequence on which another policy beats LRU.

use faultline_model::caching::EvictionPolicy;
use faultline_model::caching::cold_start::EMPTIED_S;

use super::run::{CacheRun, outage};
use super::settings::{CacheConfig, RULES};
use super::slots::run::Score;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid. A condition on the
/// results of a different view is not met.
pub fn condition(name: &str, value: &str, config: &CacheConfig, run: &CacheRun) -> Option<Condition> {
    let number = value.parse::<u32>().ok();
    let cold_start = match run {
        CacheRun::ColdStart(run) => Some(run),
        _ => None,
    };
    let (label, is_met) = match name {
        "hits_min" => {
            let ppm = cold_start.map_or(0, |run| run.warm_ppm);
            (strings::goal_hits(number?, ppm), ppm >= number? * 10_000)
        }
        "traffic_min" => {
            let rate = cold_start.map_or(0, |run| run.rate);
            (strings::goal_traffic(number?, rate), rate >= number?)
        }
        "recovers_max" => {
            let latest = EMPTIED_S + number?;
            let has_recovered = |run| outage(run).is_none_or(|(_, end)| end.is_some_and(|end| end <= latest));
            (strings::goal_recovers(value, cold_start), cold_start.is_some_and(has_recovered))
        }
        "refuses" => (strings::GOAL_NO_REFUSAL.into(), value == "nobody" && !config.mitigations.has_short_queue),
        "beats_lru" => {
            let rule = parse_choice(value, RULES).ok()?;
            let hits = |rule: EvictionPolicy| match run {
                CacheRun::Slots(run) => Score::new(run.steps(rule)).n_hits,
                _ => 0,
            };
            (strings::goal_beats(rule, hits(rule), hits(EvictionPolicy::Lru)), hits(rule) > hits(EvictionPolicy::Lru))
        }
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}
