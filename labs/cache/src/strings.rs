//! The words that several files of the caching lab share, and its text report.

use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::Step;
use faultline_model::topics::caching::cold_start::{ColdStartOutcome, FLUSH_TIME_S, RATE_MAX, SecondStats};
use faultline_model::topics::caching::formulas::{hit_ratio, measured_hit_ratio, sample_ttl_hit_ratio, ttl_hit_ratio};
use faultline_model::topics::caching::hits::HitCounts;
use faultline_model::topics::caching::workload::{AccessPattern, N_HOT_KEYS, PERIOD, SCAN};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, counted, format_thousands, percent_number, percent_rounded_down};

use super::picture::slots::wording::lookup_label;
use super::run::slots::{Score, SlotsRun};
use super::run::{CacheRun, N_REQUESTS, outage, second_at};
use super::settings::presses::format_press;
use super::settings::{CacheConfig, format_zipf};

pub const BESIDE: &str = "Story and controls";
pub const ZIPF: &str = "Popularity skew (Zipf exponent)";
pub const MORE: &str = "Workload";
pub const BY_SIZE: &str = "Hit ratio by cache size";
pub const GUARANTEES: &str = "Guarantees";
pub const ASKING: &str = "The result stays hidden until you have made your prediction.";
pub const METRICS: &str = "Measurements";
pub const EXPIRY: &str = "Expiry and TTL";

/// Returns the short name of an eviction policy.
pub fn policy_name(policy: EvictionPolicy) -> &'static str {
    match policy {
        EvictionPolicy::Fifo => "FIFO",
        EvictionPolicy::Lru => "LRU",
        EvictionPolicy::Clock => "CLOCK",
        EvictionPolicy::Sieve => "SIEVE",
        EvictionPolicy::S3Fifo => "S3-FIFO",
        EvictionPolicy::Lfu => "LFU",
        EvictionPolicy::Belady => "Optimal",
    }
}

pub const CACHE: &str = "Cache";
pub const DATABASE: &str = "Database";

/// Formats a request rate: `1,040/s`.
pub fn rate(rate: u32) -> String {
    format!("{}/s", format_thousands(rate.into()))
}

pub const RECOVERS: &str = "The site recovers by itself";

/// Says that the traffic is derived from the hit ratio, unless `traffic` has reached the model's cap.
pub fn traffic_follows(config: &CacheConfig, traffic: u32) -> String {
    if traffic >= RATE_MAX {
        return format!("Here the traffic is at the simulation’s maximum of {}.", rate(RATE_MAX));
    }
    format!("Here the traffic changes with the cache size, to keep the database {}\u{a0}% busy.", config.busy)
}

pub fn since_flush(second: u32) -> u32 {
    second.saturating_sub(FLUSH_TIME_S)
}

pub fn misses_per_thousand(counts: &HitCounts) -> String {
    ((1_000_500 - counts.ppm()) / 1_000).to_string()
}

/// Returns the closed-form hit ratio of a policy, if there is one. It requires key popularity to be stationary.
pub fn closed_form(config: &CacheConfig, policy: EvictionPolicy) -> Option<f64> {
    if config.access_pattern != AccessPattern::Stay {
        return None;
    }
    let ratio_with = |size| hit_ratio(policy, size, config.n_keys, config.zipf);
    let ratio = ratio_with(config.cache_size)?;
    // LFU's formula fills every place with a favourite, but the last one goes to the latest miss.
    let overstates = policy == EvictionPolicy::Lfu && ratio - ratio_with(config.cache_size.saturating_sub(1))? > 0.02;
    (!overstates).then_some(ratio)
}

/// Describes the chart of queueing delay.
pub fn queue_description(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let longest = run.seconds.iter().map(|second| second.waiting).max().unwrap_or_default();
    format!(
        "The longest wait at the database is {}\u{a0}s. Requests time out after one second.",
        format::fixed(
            f64::from(longest) / f64::from(config.capacity),
            if longest < 10 * config.capacity { 1 } else { 0 }
        )
    )
}

// --- The report

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &CacheConfig, run: &CacheRun) -> String {
    let mut lines = match run {
        CacheRun::ColdStart(run) => cold_start_lines(config, run),
        CacheRun::Policies(rules) => policy_lines(config, rules),
        CacheRun::Slots(run) if run.has_photos => photo_lines(config, run),
        CacheRun::Slots(run) => typed_lines(config, run),
    };
    lines.push(report_expiry(config));
    // Content files use ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}

fn workload_line(config: &CacheConfig) -> String {
    let pattern = match config.access_pattern {
        AccessPattern::Stay => "the favourites stay the same".to_owned(),
        AccessPattern::Change => {
            format!("{N_HOT_KEYS} favourites change every {} requests", format_thousands(PERIOD.into()))
        }
        AccessPattern::Scan => {
            format!("{} of {} requests are a scan", format_thousands(SCAN.into()), format_thousands(PERIOD.into()))
        }
    };
    let keys = format_thousands(config.n_keys.into());
    let zipf = format_zipf(&config.zipf);
    format!("Requests: {keys} photos, Zipf exponent {zipf}, {pattern}, seed {}", config.seed)
}

fn cold_start_lines(config: &CacheConfig, run: &ColdStartOutcome) -> Vec<String> {
    let size = format_thousands(config.cache_size.into());
    let mitigations = [
        (config.mitigations.has_load_shedding, "Refuse what would wait too long"),
        (config.mitigations.has_request_coalescing, "One request for each photo"),
        (config.mitigations.keeps_late, "Store late answers, too"),
    ];
    let mut lines = vec![
        workload_line(config),
        format!(
            "Cache: {}, room for {size}, {} hits while it is warm",
            policy_name(config.policy),
            format::percent_from_ppm(run.warm_ppm, 1)
        ),
        format!("Database: {}", report_warm_load(config, run)),
    ];
    lines.extend(mitigations.iter().filter(|(is_on, _)| *is_on).map(|(_, name)| (*name).to_owned()));
    lines.extend([
        format!("All readers are answered: {}", report_answered(run)),
        format!("{RECOVERS}: {}", report_recovers(run)),
        report_cold_load(config, run),
        report_describe(run, config.at),
    ]);
    lines
}

fn policy_lines(config: &CacheConfig, rules: &[HitCounts]) -> Vec<String> {
    let size = format_thousands(config.cache_size.into());
    let head = format!("Cache: room for {size}, {} requests", format_thousands(N_REQUESTS.into()));
    let line = |counts: &HitCounts| {
        let mean = measured_hit_ratio(counts);
        let closed_form = closed_form(config, counts.policy)
            .map(|closed_form| format!(" (formula {})", format::percent(closed_form, 1)));
        format!(
            "{}: {} hits ± {}{}; of 1,000 requests, the database gets {}",
            report_policy_name(counts.policy),
            format::percent(mean.value, 1),
            percent_number(mean.half_width, 1),
            closed_form.unwrap_or_default(),
            misses_per_thousand(counts)
        )
    };
    [workload_line(config), head].into_iter().chain(rules.iter().map(line)).collect()
}

/// Returns each policy's hits.
fn score_lines(run: &SlotsRun) -> impl Iterator<Item = String> {
    run.policies.iter().map(|(policy, steps)| {
        let Score { n_hits, n_requests } = Score::new(steps);
        format!("{}: {n_hits} of {n_requests} requests are hits.", report_policy_name(*policy))
    })
}

fn typed_lines(config: &CacheConfig, run: &SlotsRun) -> Vec<String> {
    let head = format!("Requests: {}; room for {}", config.typed, run.n_slots);
    let line = |step: &Step| match (step.read.is_some_and(|read| read.is_hit), step.removed) {
        (true, _) => format!("{}: hit", run.name(step.key)),
        (false, None) => format!("{}: miss", run.name(step.key)),
        (false, Some(evicted)) => format!("{}: miss, {} is thrown out", run.name(step.key), run.name(evicted.key)),
    };
    std::iter::once(head).chain(score_lines(run)).chain(run.steps(config.policy).iter().map(line)).collect()
}

fn photo_lines(config: &CacheConfig, run: &SlotsRun) -> Vec<String> {
    let steps = run.steps(config.policy);
    let mut lines = vec![format!("Cache: {}, room for {}", policy_name(config.policy), run.n_slots)];
    lines.extend(score_lines(run));
    for (nth, (press, step)) in (1..).zip(config.presses.iter().zip(steps)) {
        lines.push(format!("{nth}. {}: {}", format_press(*press), report_step(run, step)));
    }
    let entries = steps.last().map_or(&[][..], |step| &step.entries);
    let held: Vec<String> = entries.iter().map(|entry| format!("{} v{}", run.name(entry.key), entry.version)).collect();
    lines.push(format!("Cached at the end: {}", if held.is_empty() { "nothing".to_owned() } else { held.join(", ") }));
    lines
}

/// Lists the facts of a request or an edit: `miss, v1, 1 query, 100 ms, evicts boat`.
fn report_step(run: &SlotsRun, step: &Step) -> String {
    let mut facts = match step.read {
        None => vec![format!("v{}", step.versions[step.key as usize])],
        Some(read) => vec![
            lookup_label(read),
            format!("v{}", read.version),
            counted(read.n_queries.into(), "query", "queries"),
            match read.n_timeouts {
                0 => format::milliseconds(read.response_time),
                n => counted(n.into(), "timeout", "timeouts"),
            },
        ],
    };
    let verb = if step.read.is_some() { "evicts" } else { "invalidates" };
    facts.extend(step.removed.map(|entry| format!("{verb} {}", run.name(entry.key))));
    facts.join(", ")
}

fn report_waiting(second: &SecondStats) -> String {
    match (second.waiting, second.stale) {
        (0, _) => "nothing waits".to_owned(),
        (1, _) => "1 request waits".to_owned(),
        (n, 0) => format!("{} requests wait", format_thousands(n.into())),
        (n, _) => format!("{} wait, but their readers left", format_thousands(n.into())),
    }
}

fn report_describe(run: &ColdStartOutcome, at: Tick) -> String {
    let second = second_at(run, at);
    format!(
        "After {}, {} of the readers are answered in time, {} by the cache. At the database, {}.",
        format::whole_seconds(at),
        percent_rounded_down(second.in_time, second.requests),
        percent_rounded_down(second.hits, second.requests),
        report_waiting(second),
    )
}

fn report_warm_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let n_misses = u64::from(run.rate) * u64::from(1_000_000 - run.warm_ppm) / 1_000_000;
    format!(
        "{}, and {} the database. It can answer {}.",
        counted(run.rate.into(), "reader a second asks", "readers a second ask"),
        counted(n_misses, "of them reaches", "of them reach"),
        format_thousands(config.capacity.into())
    )
}

fn report_answered(run: &ColdStartOutcome) -> String {
    let n_failed = run.seconds.iter().map(|second| u64::from(second.requests - second.in_time)).sum::<u64>();
    match outage(run) {
        None => "The database can take it that the cache is empty.".to_owned(),
        Some(_) => format!("{} no answer in time.", counted(n_failed, "reader gets", "readers get")),
    }
}

fn report_recovers(run: &ColdStartOutcome) -> String {
    let last = run.seconds[run.seconds.len() - 1];
    match outage(run) {
        None => "It never was in trouble.".to_owned(),
        Some((_, Some(end))) => format!("All is well again {}\u{a0}s after the cache was emptied.", since_flush(end)),
        Some((_, None)) => format!(
            "Four minutes later, only {} of the readers are answered in time.",
            percent_rounded_down(last.in_time, last.requests)
        ),
    }
}

fn report_cold_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let all = format_thousands(run.rate.into());
    let capacity = format_thousands(config.capacity.into());
    if run.rate > config.capacity {
        format!(
            "An empty cache is harmless if the database can answer everybody. Here it can’t: {all} readers a second ask, and it can answer {capacity}. \
             If enough favourites come back within the first second, all may still go well."
        )
    } else if run.rate == 1 {
        "The database can answer one reader a second. So an empty cache is harmless.".to_owned()
    } else {
        format!(
            "All {all} readers a second could ask the database, which can answer {capacity}. So an empty cache is harmless."
        )
    }
}

fn report_expiry(config: &CacheConfig) -> String {
    let CacheConfig { read_interval, time_to_live, seed, .. } = *config;
    let sampled = sample_ttl_hit_ratio(read_interval, time_to_live, seed);
    format!(
        "Read every {read_interval}, kept for {time_to_live}: {} hits by the formula, {} ± {} in 100,000 reads",
        format::percent(ttl_hit_ratio(read_interval, time_to_live), 1),
        format::percent(sampled.value, 1),
        percent_number(sampled.half_width, 1)
    )
}

fn report_policy_name(policy: EvictionPolicy) -> &'static str {
    if policy == EvictionPolicy::Belady { "Best possible" } else { policy_name(policy) }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn capped_traffic_is_not_said_to_keep_the_database_busy() {
        assert!(traffic_follows(&CacheConfig::default(), RATE_MAX).contains("maximum of 30,000/s"));
    }

    #[test]
    fn a_wait_below_a_second_is_not_zero() {
        let config = CacheConfig::from_query("room=2000&queue=on").0;
        let CacheRun::ColdStart(run) = CacheRun::compute(&config) else { panic!("not a cold start") };
        assert!(queue_description(&config, &run).contains("is 0.5"));
    }
}
