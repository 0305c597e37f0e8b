//! The captions of the caching lab's charts: what the current settings lead to, and why.

use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cold_start::{ColdStartOutcome, FLUSH_TIME_S, Mitigations};
use faultline_model::topics::caching::hits::HitCounts;
use faultline_platform::format::{self, counted, format_thousands, pluralise_large};

use crate::run::{is_healthy, outage, warm_misses};
use crate::settings::CacheConfig;
use crate::strings::{misses_per_thousand, policy_name, since_flush};

/// Seconds after the restart from which an outage is described as lasting.
const LASTING_S: u32 = 60;

/// Explains a cold start at one of its seconds.
pub fn cold_start(config: &CacheConfig, run: &ColdStartOutcome, second: u32) -> String {
    if warm_misses(run) > config.capacity {
        return format!("Even before the restart, the cache is too small for this traffic. {}", warm_load(config, run));
    }
    if second < FLUSH_TIME_S {
        let ratio = format::percent_from_ppm(run.warm_ppm, 1);
        return format!("The [hit ratio](term:hit-ratio) is {ratio}. {}", warm_load(config, run));
    }

    let Some((_, end)) = outage(run) else {
        return "The cache restarted empty, but the database absorbed the extra misses. There was no outage."
            .to_owned();
    };
    if let Some(end) = end.filter(|end| *end <= second) {
        let reason = recovery_reason(config.mitigations);
        return format!("The site recovered {}\u{a0}s after the restart, because {reason}.", since_flush(end));
    }

    // An outage may start late, or come and go with the scans.
    if run.seconds.get(second as usize).is_some_and(is_healthy) {
        return "At the moment, requests are answered in time.".to_owned();
    }
    outage_reason(config.mitigations, second).to_owned()
}

/// Describes the database load with a warm cache.
fn warm_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    format!(
        "Of {} a second, {} to the database, which can handle {}.",
        pluralise_large(run.rate.into(), "request"),
        counted(warm_misses(run).into(), "misses and goes", "miss and go"),
        format_thousands(config.capacity.into())
    )
}

fn recovery_reason(remedies: Mitigations) -> &'static str {
    if remedies.has_load_shedding {
        return "[load shedding](term:load-shedding) let replies arrive in time to refill the cache";
    }

    match (remedies.keeps_late, remedies.has_request_coalescing) {
        (true, true) => "late replies refilled the cache, and coalescing removed duplicate queries",
        (true, false) => "even the late replies refilled the cache",
        (false, true) => "request coalescing removed the duplicate queries",
        (false, false) => "the cache refilled fast enough for the queue to drain",
    }
}

fn outage_reason(remedies: Mitigations, second: u32) -> &'static str {
    if remedies.has_load_shedding {
        "There are more misses than the database can handle, so it rejects the excess at once."
    } else if remedies.keeps_late {
        "The database is overloaded and replies too late, but its replies still refill the cache."
    } else if since_flush(second) < LASTING_S {
        "The cold cache sends more misses than the database can handle, so the queue grows and requests time out."
    } else if remedies.has_request_coalescing {
        "Request coalescing merges only queries for the same photo. Too many others remain, so replies come too late to be cached."
    } else {
        "The replies come too late to be cached. So the cache stays cold, and the database stays overloaded."
    }
}

/// Compares the selected policy with LRU, or with the optimum if LRU is selected.
pub fn policies(counts: &[HitCounts], selected: EvictionPolicy) -> String {
    let misses =
        |policy| counts.iter().find(|counts| counts.policy == policy).map(misses_per_thousand).unwrap_or_default();
    let (other, name) = match selected {
        EvictionPolicy::Lru => (EvictionPolicy::Belady, "the optimal policy"),
        _ => (EvictionPolicy::Lru, "LRU"),
    };
    format!(
        "{} Of 1,000 requests, {} miss, compared with {} for {name}.",
        evicts(selected),
        misses(selected),
        misses(other)
    )
}

/// Says what a policy evicts.
fn evicts(policy: EvictionPolicy) -> String {
    let victim = match policy {
        EvictionPolicy::Fifo => "the oldest entry, however popular it is",
        EvictionPolicy::Lru => "the least recently used entry",
        EvictionPolicy::Clock => "the oldest entry, but moves it to the back if it has had a hit since its last turn",
        EvictionPolicy::Sieve => "in sweeps from old to new, and spares each entry that was used since the last sweep",
        EvictionPolicy::S3Fifo => "new entries quickly unless they are used again",
        EvictionPolicy::Lfu => "the least frequently used entry",
        EvictionPolicy::Belady => "the entry that will be needed latest",
    };
    format!("{} [evicts](term:eviction) {victim}.", policy_name(policy))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::units::tick::Tick;

    use super::*;
    use crate::run::CacheRun;

    #[test]
    fn caption_gives_the_cause_at_the_playhead() {
        for (query, expected) in [
            ("room=2000&at=29s", "239 miss and go to the database"),
            ("room=2000&at=50s", "the queue grows"),
            ("room=2000", "too late to be cached"),
            ("room=2000&late=on", "16\u{a0}s after the restart, because even the late replies"),
            ("room=1000", "There was no outage"),
            (
                "room=100&traffic=1040",
                "Even before the restart, the cache is too small for this traffic. Of 1,040 requests",
            ),
        ] {
            let config = CacheConfig::from_query(query).0;
            let CacheRun::ColdStart(run) = CacheRun::compute(&config) else { panic!("not a cold start") };
            let text = cold_start(&config, &run, (config.at.0 / Tick::SECOND.0) as u32);
            assert!(text.contains(expected), "{query}: {text}");
        }
    }

    #[test]
    fn no_overload_is_claimed_between_two_scans() {
        let config = CacheConfig::from_query("asks=scan&queue=on").0;
        let CacheRun::ColdStart(run) = CacheRun::compute(&config) else { panic!("not a cold start") };
        for (second, _) in (0..).zip(&run.seconds).filter(|(_, stats)| is_healthy(stats)) {
            assert!(!cold_start(&config, &run, second).contains("rejects the excess"), "{second}");
        }
    }
}
