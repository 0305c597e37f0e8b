//! UI strings of the caching lab: labels, descriptions of the visualisations and the text report.

use faultline_model::caching::EvictionPolicy;
use faultline_model::caching::cold_start::{ColdStartOutcome, EMPTIED_S, SecondStats};
use faultline_model::caching::hits::HitCounts;
use faultline_model::caching::step_through::CacheStep;
use faultline_model::caching::workload::{AccessPattern, FAVOURITES, PERIOD, SCAN};
use faultline_model::maths::caching::{hit_ratio, measured_hit_ratio, sample_ttl_hit_ratio, ttl_hit_ratio};
use faultline_model::tick::Tick;

use super::run::{CacheRun, N_REQUESTS, outage, second_at};
use super::settings::{CacheConfig, View, format_zipf};
use crate::lab_kit::service_inputs::DerivedMetrics;
use crate::ui::format::{fixed, format_thousands};

// --- Settings

pub const BESIDE: &str = "The cache";
pub const VIEW: &str = "Look at";
pub const RULE: &str = "When it is full, throw out";
pub const KEYS: &str = "Photos that can be asked for";
pub const ZIPF: &str = "How unequal they are (exponent of Zipf’s law)";
pub const ACCESS_PATTERN: &str = "The favourites";
pub const CACHE_SIZE: &str = "Room in the cache, photos";
pub const CAPACITY: &str = "The database can answer, requests a second";
pub const BUSY: &str = "How busy it is while the cache is warm, %";
pub const LOAD: &str = "Requests a second";
pub const HIT_RATIO: &str = "Requests that the cache answers, %";
pub const SHORT_QUEUE: &str = "Refuse what would wait too long";
pub const COALESCE: &str = "One request for each photo";
pub const LATE: &str = "Store late answers, too";
pub const TYPED: &str = "Your requests";
pub const TYPED_HINT: &str = "Up to 40 names with spaces between them, such as 1 2 3 1.";
pub const SLOTS: &str = "Room in this cache";
pub const READ_INTERVAL: &str = "It is read every";
pub const TTL: &str = "Time to live";
pub const SEED: &str = "Seed";
pub const MORE: &str = "Settings";
pub const RESET: &str = "Start over";

// --- Page sections

pub const VISUALISATION: &str = "Readers, cache and database";
pub const BY_SIZE: &str = "Hits by size";
pub const METRICS: &str = "In numbers";
pub const EXPIRY: &str = "Entries that expire";
pub const PRELIMINARY: &str =
    "These are the first requests only. Some rules are still learning, so the order may change.";
pub const WORKING: &str = "Asking the cache a million times …";
pub const STOPPED: &str = "Stopped. The picture belongs to the settings before.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Go on";

pub fn view(view: View) -> &'static str {
    match view {
        View::ColdStart => "The cache is emptied",
        View::Policies => "What to throw out",
        View::Steps => "My own requests",
    }
}

/// Describes an eviction policy by what it evicts.
pub fn policy(policy: EvictionPolicy) -> &'static str {
    match policy {
        EvictionPolicy::Fifo => "what came in first (FIFO)",
        EvictionPolicy::Lru => "what was not used for longest (LRU)",
        EvictionPolicy::Clock => "the same, roughly (CLOCK)",
        EvictionPolicy::Sieve => "what was not used since the last look (SIEVE)",
        EvictionPolicy::S3Fifo => "what nobody wanted twice (S3-FIFO)",
        EvictionPolicy::Lfu => "what was used least often (LFU)",
        EvictionPolicy::Belady => "what is not needed for longest (Bélády)",
    }
}

/// Returns the short name of an eviction policy.
pub fn policy_name(rule: EvictionPolicy) -> &'static str {
    match rule {
        EvictionPolicy::Fifo => "FIFO",
        EvictionPolicy::Lru => "LRU",
        EvictionPolicy::Clock => "CLOCK",
        EvictionPolicy::Sieve => "SIEVE",
        EvictionPolicy::S3Fifo => "S3-FIFO",
        EvictionPolicy::Lfu => "LFU",
        EvictionPolicy::Belady => "Best possible",
    }
}

pub fn access_pattern(access_pattern: AccessPattern) -> &'static str {
    match access_pattern {
        AccessPattern::Stay => "stay the same",
        AccessPattern::Change => "change now and then",
        AccessPattern::Scan => "stay, but a program reads everything",
    }
}

// --- Numbers

/// Formats millionths as a percentage with one decimal.
pub fn percent(ppm: u32) -> String {
    format!("{}\u{a0}%", fixed(f64::from(ppm) / 10_000.0, 1))
}

/// Formats a ratio as a whole percentage. Rounds down, so that 100 % always means all.
pub fn whole_percent(part: u32, all: u32) -> String {
    format!("{}\u{a0}%", u64::from(part) * 100 / u64::from(all.max(1)))
}

fn share(share: f64) -> String {
    format!("{}\u{a0}%", fixed(share * 100.0, 1))
}

/// Formats a time in whole seconds: `45 s`.
pub fn seconds(at: Tick) -> String {
    format!("{}\u{a0}s", at.0 / Tick::SECOND.0)
}

// --- Cold start

pub const CLIENTS: &str = "Readers";
pub const CACHE: &str = "Cache";
pub const DATABASE: &str = "Database";
pub const WASTED_WORK: &str = "works for nobody";
pub const IN_TIME: &str = "answered in time";
pub const NO_ANSWER: &str = "no answer";
pub const HITS: &str = "by the cache";
pub const EMPTIED: &str = "emptied";

/// Formats a request rate: `1,040 a second`.
pub fn rate(rate: u32) -> String {
    format!("{} a second", format_thousands(rate.into()))
}

/// Formats the database's capacity: `up to 300 a second`.
pub fn capacity(capacity: u32) -> String {
    format!("up to {} a second", format_thousands(capacity.into()))
}

/// Formats the cache's occupancy: `434 of 2,000 photos`.
pub fn filled(cached: u32, size: u32) -> String {
    format!("{} of {} photos", format_thousands(cached.into()), format_thousands(size.into()))
}

/// Returns the legend that says how many requests a square in the queue represents.
pub fn square_legend(unit: u32) -> String {
    format!("a square is {} requests", format_thousands(unit.into()))
}

/// Describes the length of the database queue.
pub fn waiting(second: &SecondStats) -> String {
    match (second.waiting, second.stale) {
        (0, _) => "nothing waits".to_owned(),
        (1, _) => "1 request waits".to_owned(),
        (n, 0) => format!("{} requests wait", format_thousands(n.into())),
        (n, _) => format!("{} wait, but their readers left", format_thousands(n.into())),
    }
}

/// Describes the visualisation at time `at`.
pub fn describe(run: &ColdStartOutcome, at: Tick) -> String {
    let second = second_at(run, at);
    format!(
        "After {}, {} of the readers are answered in time, {} by the cache. At the database, {}.",
        seconds(at),
        whole_percent(second.in_time, second.asked),
        whole_percent(second.hits, second.asked),
        waiting(second),
    )
}

/// Describes the database load for the user's own figures, with a warm and with a cold cache.
pub fn derived_metrics(config: &CacheConfig) -> DerivedMetrics {
    let load = config.per_s.unwrap_or_default();
    let misses = (load * u32::from(100 - config.hits_percent())).div_ceil(100);
    let headline = format!("The database gets {} queries a second.", format_thousands(misses.into()));
    let detail = match config.capacity {
        capacity if capacity < misses => "That is too much, even while the cache is full.".to_owned(),
        capacity if capacity < load => {
            format!("While the cache is empty, it gets {}. That is too much.", format_thousands(load.into()))
        }
        _ => format!("While the cache is empty, it gets {}, which it can do.", format_thousands(load.into())),
    };
    DerivedMetrics { headline, is_bad: config.capacity < load, detail }
}

// --- Guarantees

pub const WARM: &str = "The cache spares the database most requests";
pub const ANSWERED: &str = "All readers are answered";
pub const RECOVERS: &str = "The site recovers by itself";

/// Describes the database load with a warm cache.
pub fn warm_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let n_misses = u64::from(run.rate) * u64::from(1_000_000 - run.warm_ppm) / 1_000_000;
    format!(
        "{} readers a second ask, and {} of them reach the database. It can answer {}.",
        format_thousands(run.rate.into()),
        format_thousands(n_misses),
        format_thousands(config.capacity.into())
    )
}

/// Says how many requests were not answered in time.
pub fn answered(run: &ColdStartOutcome) -> String {
    let n_failed = run.seconds.iter().map(|second| u64::from(second.asked - second.in_time)).sum::<u64>();
    match outage(run) {
        None => "The database can take it that the cache is empty.".to_owned(),
        Some(_) => format!("{} readers get no answer in time.", format_thousands(n_failed)),
    }
}

/// Says whether and when the site recovers from the flush.
pub fn recovers(run: &ColdStartOutcome) -> String {
    let last = run.seconds[run.seconds.len() - 1];
    match outage(run) {
        None => "It never was in trouble.".to_owned(),
        Some((_, Some(end))) => format!("All is well again {}\u{a0}s after the cache was emptied.", since_emptied(end)),
        Some((_, None)) => format!(
            "Four minutes later, only {} of the readers are answered in time.",
            whole_percent(last.in_time, last.asked)
        ),
    }
}

fn since_emptied(second: u32) -> u32 {
    second.saturating_sub(EMPTIED_S)
}

// --- Eviction policies

pub const POLICIES_LEGEND: &str = "Solid: answered by the cache. Hollow: goes on to the database.";
/// Shorter legend for narrow viewports.
pub const POLICIES_LEGEND_SHORT: &str = "Solid: answered by the cache.";
pub const POLICIES_COLUMNS: [&str; 4] = ["Rule", "Hits", "Formula", "Of 1,000 requests, the database gets"];
pub const FORMULAS: &str = "The formulas are Che’s approximation for LRU and FIFO, and the sum of the most popular photos for LFU. They \
     hold while the favourites stay the same.";

/// Lists the hit ratio of each policy in one sentence.
pub fn hit_ratios(counts: &[HitCounts]) -> String {
    let one = |counts: &HitCounts| format!("{} {}", policy_name(counts.rule), percent(counts.ppm()));
    let all: Vec<String> = counts.iter().map(one).collect();
    format!("Hits of each rule: {}.", all.join(", "))
}

/// Compares the misses of the selected policy with LRU's, or with the optimum's if LRU is selected.
pub fn compare_misses(rules: &[HitCounts], selected: EvictionPolicy) -> String {
    let misses = |rule: EvictionPolicy| {
        rules.iter().find(|counts| counts.rule == rule).map(misses_per_thousand).unwrap_or_default()
    };
    let other = if selected == EvictionPolicy::Lru { EvictionPolicy::Belady } else { EvictionPolicy::Lru };
    format!(
        "Of 1,000 requests, the database gets {} with {}, and {} with {}.",
        misses(selected),
        policy_name(selected),
        misses(other),
        if other == EvictionPolicy::Lru { "LRU" } else { "the best possible rule" }
    )
}

/// Returns a row of [`POLICIES_COLUMNS`] without its first cell.
pub fn policy_cells(config: &CacheConfig, counts: &HitCounts) -> Vec<String> {
    let mean = measured_hit_ratio(counts);
    let formula = closed_form(config, counts.rule).map_or_else(|| "–".to_owned(), share);
    let half = fixed(mean.half * 100.0, 1);
    vec![format!("{} ± {half}", share(mean.value)), formula, misses_per_thousand(counts)]
}

fn misses_per_thousand(counts: &HitCounts) -> String {
    ((1_000_500 - counts.ppm()) / 1_000).to_string()
}

/// Returns the closed-form hit ratio of a policy, if there is one. It requires key popularity to be stationary.
fn closed_form(config: &CacheConfig, rule: EvictionPolicy) -> Option<f64> {
    if config.access_pattern != AccessPattern::Stay {
        return None;
    }
    hit_ratio(rule, config.cache_size, config.n_keys, config.zipf)
}

pub const SIZES_X: &str = "Room, photos";
pub const SIZES_Y: &str = "Hits, %";
pub const SIZES_DESCRIPTION: &str =
    "Hits by the room in the cache. More room always helps, and each further photo helps less.";
pub const SIZES_HINT: &str =
    "The vertical line is the room that you chose. “Best possible” knows all requests to come.";

// --- Step-through view

pub const HIT: &str = "hit";

/// Summarises a policy's hits on the typed requests.
pub fn steps(rule: EvictionPolicy, accesses: &[CacheStep]) -> String {
    format!("{}: {} of {} requests are hits.", policy_name(rule), n_hits(accesses), accesses.len())
}

/// Compares a policy's hits with those of Bélády's optimum.
pub fn compare_with_optimum(rule: EvictionPolicy, all: &[Vec<CacheStep>]) -> String {
    let hits = |rule: EvictionPolicy| all.get(rule as usize).map_or(0, |accesses| n_hits(accesses));
    format!(
        "{} has {} hits. The best possible rule, which knows the future, has {}.",
        policy_name(rule),
        hits(rule),
        hits(EvictionPolicy::Belady)
    )
}

pub fn n_hits(accesses: &[CacheStep]) -> usize {
    accesses.iter().filter(|access| access.is_hit).count()
}

pub const STEPS_COLUMNS: [&str; 2] = ["Rule", "Hits"];
pub const STEPS_HINT: &str = "Read it from left to right. On top is the photo that is asked for, and below it what the cache holds then. \
     Solid: it was there. Framed: it has just come in.";

// --- Metrics

pub const QUEUE_X: &str = "Time, s";
pub const QUEUE_Y: &str = "Wait at the database, s";
pub const QUEUE_SERIES: &str = "A new request would wait";
pub const CLIENT_TIMEOUT: &str = "Readers leave after";

/// Describes the chart of queueing delay.
pub fn queue_description(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let longest = run.seconds.iter().map(|second| second.waiting).max().unwrap_or_default();
    format!("The longest wait at the database is {}\u{a0}s. Readers leave after one second.", longest / config.capacity)
}

/// States the rule of thumb that a cold cache is safe if the database can carry the entire load.
pub fn cold_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let (all, capacity) = (format_thousands(run.rate.into()), format_thousands(config.capacity.into()));
    match run.rate <= config.capacity {
        true => format!(
            "All {all} readers a second could ask the database, which can answer {capacity}. So an empty cache is harmless."
        ),
        false => format!(
            "An empty cache is harmless if the database can answer everybody. Here it can’t: {all} readers a second ask, and it can answer {capacity}. \
             If enough favourites come back within the first second, all may still go well."
        ),
    }
}

pub const EXPIRY_HINT: &str = "Each miss is followed by one time to live of hits. If λ is the number of reads a second and T the time to \
     live, λT / (1 + λT) of the reads are hits.";

/// Describes the hit ratio of an entry with a TTL, by formula and by simulation.
pub fn expiry(config: &CacheConfig) -> String {
    let CacheConfig { read_interval, time_to_live, seed, .. } = *config;
    let sampled = sample_ttl_hit_ratio(read_interval, time_to_live, seed);
    format!(
        "Read every {read_interval}, kept for {time_to_live}: {} hits by the formula, {} ± {} in 100,000 reads",
        share(ttl_hit_ratio(read_interval, time_to_live)),
        share(sampled.value),
        fixed(sampled.half * 100.0, 1)
    )
}

// --- The report

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &CacheConfig, run: &CacheRun) -> String {
    let mut lines = match run {
        CacheRun::ColdStart(run) => cold_start_lines(config, run),
        CacheRun::Policies(rules) => policy_lines(config, rules),
        CacheRun::Steps(rules) => step_lines(config, rules),
    };
    lines.push(expiry(config));
    // Content files use ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}

fn workload_line(config: &CacheConfig) -> String {
    let pattern = match config.access_pattern {
        AccessPattern::Stay => "the favourites stay the same".to_owned(),
        AccessPattern::Change => {
            format!("{FAVOURITES} favourites change every {} requests", format_thousands(PERIOD.into()))
        }
        AccessPattern::Scan => {
            format!("{} of {} requests are a scan", format_thousands(SCAN.into()), format_thousands(PERIOD.into()))
        }
    };
    let (keys, zipf) = (format_thousands(config.n_keys.into()), format_zipf(&config.zipf));
    format!("Requests: {keys} photos, Zipf exponent {zipf}, {pattern}, seed {}", config.seed)
}

fn cold_start_lines(config: &CacheConfig, run: &ColdStartOutcome) -> Vec<String> {
    let size = format_thousands(config.cache_size.into());
    let mitigations = [
        (config.mitigations.has_short_queue, SHORT_QUEUE),
        (config.mitigations.asks_once, COALESCE),
        (config.mitigations.keeps_late, LATE),
    ];
    let mut lines = vec![
        workload_line(config),
        format!(
            "Cache: {}, room for {size}, {} hits while it is warm",
            policy_name(config.rule),
            percent(run.warm_ppm)
        ),
        format!("Database: {}", warm_load(config, run)),
    ];
    lines.extend(mitigations.iter().filter(|(is_on, _)| *is_on).map(|(_, name)| (*name).to_owned()));
    lines.extend([
        format!("{ANSWERED}: {}", answered(run)),
        format!("{RECOVERS}: {}", recovers(run)),
        cold_load(config, run),
        describe(run, config.at),
    ]);
    lines
}

fn policy_lines(config: &CacheConfig, rules: &[HitCounts]) -> Vec<String> {
    let size = format_thousands(config.cache_size.into());
    let head = format!("Cache: room for {size}, {} requests", format_thousands(N_REQUESTS.into()));
    let line = |counts: &HitCounts| {
        let mean = measured_hit_ratio(counts);
        let closed_form =
            closed_form(config, counts.rule).map(|closed_form| format!(" (formula {})", share(closed_form)));
        format!(
            "{}: {} hits ± {}{}; of 1,000 requests, the database gets {}",
            policy_name(counts.rule),
            share(mean.value),
            fixed(mean.half * 100.0, 1),
            closed_form.unwrap_or_default(),
            misses_per_thousand(counts)
        )
    };
    [workload_line(config), head].into_iter().chain(rules.iter().map(line)).collect()
}

fn step_lines(config: &CacheConfig, rules: &[Vec<CacheStep>]) -> Vec<String> {
    let head = format!("Requests: {}; room for {}", config.typed, config.n_slots);
    let all = EvictionPolicy::ALL.iter().zip(rules).map(|(rule, accesses)| steps(*rule, accesses));
    let (names, _) = config.requests();
    let name = |key: u32| names.get(key as usize).copied().unwrap_or_default();
    let selected = EvictionPolicy::ALL.iter().position(|rule| *rule == config.rule).unwrap_or_default();
    let line = |access: &CacheStep| match (access.is_hit, access.thrown_out) {
        (true, _) => format!("{}: hit", name(access.key)),
        (false, None) => format!("{}: miss", name(access.key)),
        (false, Some(evicted)) => format!("{}: miss, {} is thrown out", name(access.key), name(evicted)),
    };
    std::iter::once(head).chain(all).chain(rules[selected].iter().map(line)).collect()
}

// --- Challenge conditions

pub const GOAL_NO_REFUSAL: &str = "The database refuses nobody";

pub fn goal_hits(min: &str, now: &str) -> String {
    format!("At least {min}\u{a0}% hits while the cache is warm (now {now})")
}

pub fn goal_recovers(max: &str) -> String {
    format!("All is well at most {max}\u{a0}s after the cache was emptied")
}

pub fn goal_beats(rule: EvictionPolicy, hits: usize, lru: usize) -> String {
    format!("{} has more hits than LRU (now {hits} and {lru})", policy_name(rule))
}
