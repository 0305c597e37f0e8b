//! UI strings of the caching lab: labels, descriptions of the visualisations and the text report.

use faultline_lab_kit::goals::ConditionText;
use faultline_lab_kit::settings::service_inputs::DerivedMetrics;
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::Step;
use faultline_model::topics::caching::cold_start::{ColdStartOutcome, FLUSH_TIME_S, RATE_MAX, SecondStats};
use faultline_model::topics::caching::formulas::{hit_ratio, measured_hit_ratio, sample_ttl_hit_ratio, ttl_hit_ratio};
use faultline_model::topics::caching::hits::HitCounts;
use faultline_model::topics::caching::workload::{AccessPattern, N_HOT_KEYS, PERIOD, SCAN};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    self, counted, fixed_against, format_thousands, percent_number, percent_rounded_down, pluralise_large,
};

use super::picture::slots::wording::lookup_label;
use super::run::slots::{Score, SlotsRun};
use super::run::{CacheRun, N_REQUESTS, outage, second_at, warm_misses};
use super::settings::presses::{CROWD, format_press};
use super::settings::{CacheConfig, CacheView, format_zipf};

// --- Settings

pub const BESIDE: &str = "Story and controls";
pub const VIEW: &str = "View";
pub const RULE: &str = "Eviction policy";
pub const KEYS: &str = "Number of different photos";
pub const ZIPF: &str = "Popularity skew (Zipf exponent)";
pub const ACCESS_PATTERN: &str = "Access pattern";
pub const CACHE_SIZE: &str = "Cache size, in photos";
pub const CAPACITY: &str = "Database capacity, queries per second";
pub const BUSY: &str = "Database utilisation with a warm cache, %";
pub const TRAFFIC: &str = "Traffic (requests/s)";
pub const HOLD_TRAFFIC: &str = "Hold the traffic fixed";
pub const LOAD: &str = "Requests per second";
pub const HIT_RATIO: &str = "Hit ratio, %";
pub const SHORT_QUEUE: &str = "Load shedding: reject excess queries";
pub const COALESCE: &str = "Request coalescing: one query per photo";
pub const LATE: &str = "Cache late replies too";
pub const INVALIDATE: &str = "Invalidate the copy after an edit";
pub const USERS: &str = "Who asks next";
pub const PRESSES: &str = "Requests and edits in the picture";
pub const TYPED: &str = "Your requests";
pub const TYPED_HINT: &str = "Up to 40 keys, separated by spaces, such as 1 2 3 1.";
pub const SLOTS: &str = "Cache size, in keys";
pub const READ_INTERVAL: &str = "Mean time between reads";
pub const TTL: &str = "Time to live (TTL)";
pub const SEED: &str = "Seed";
pub const MORE: &str = "Workload";

// --- Page sections

pub const VISUALISATION: &str = "Users, cache and database";
pub const BY_SIZE: &str = "Hit ratio by cache size";
pub const GUARANTEES: &str = "Guarantees";
pub const ASKING: &str = "The result stays hidden until you have made your prediction.";
pub const METRICS: &str = "Measurements";
pub const EXPIRY: &str = "Expiry and TTL";
pub const PRELIMINARY: &str =
    "These figures cover only the first requests. Some policies are still warming up, so the order may change.";
pub const WORKING: &str = "Simulating a million requests …";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub fn view(view: CacheView) -> &'static str {
    match view {
        CacheView::ColdStart => "A cache restart",
        CacheView::Policies => "Eviction policies",
        CacheView::Photos => "Four photos",
        CacheView::Typed => "Your own keys",
    }
}

pub fn users(n_users: u32) -> &'static str {
    if n_users == CROWD { "12 users at once" } else { "Ana" }
}

/// Says that the picture takes no more presses, and what to do about it.
pub fn run_is_full(config: &CacheConfig) -> String {
    let fix = if config.view == CacheView::Typed { "Delete some requests" } else { "Press Undo or Start again" };
    format!("This run has reached its limit of {} steps. {fix}.", config.n_operations())
}

/// Returns what Play says in the views to which the story's prompt does not apply.
pub fn play_prompt(view: CacheView) -> Option<&'static str> {
    match view {
        CacheView::Photos => None,
        CacheView::ColdStart => Some(
            "Change the cache size or the traffic. Then try [load shedding](term:load-shedding), or a remedy under Settings.",
        ),
        CacheView::Policies => Some(
            "Change the cache size and the requests, and see which [eviction](term:eviction) policy gets the most hits.",
        ),
        CacheView::Typed => {
            Some("Type your own requests, or press “get” to add one. Then play the run, or step through it.")
        }
    }
}

/// Describes an eviction policy by what it evicts.
pub fn policy(policy: EvictionPolicy) -> &'static str {
    match policy {
        EvictionPolicy::Fifo => "FIFO: first in, first out",
        EvictionPolicy::Lru => "LRU: least recently used",
        EvictionPolicy::Clock => "CLOCK: approximates LRU",
        EvictionPolicy::Sieve => "SIEVE: drops keys not used again",
        EvictionPolicy::S3Fifo => "S3-FIFO: drops one-off keys early",
        EvictionPolicy::Lfu => "LFU: least frequently used",
        EvictionPolicy::Belady => "Optimal (Bélády): needed latest",
    }
}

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

pub fn access_pattern(access_pattern: AccessPattern) -> &'static str {
    match access_pattern {
        AccessPattern::Stay => "Stable popularity",
        AccessPattern::Change => "The popular photos keep changing",
        AccessPattern::Scan => "Stable, with periodic scans",
    }
}

// --- Cold start

pub const CLIENTS: &str = "Users";
pub const CACHE: &str = "Cache";
pub const DATABASE: &str = "Database";
pub const WASTED_WORK: &str = "wasted work";
pub const IN_TIME: &str = "successful";
pub const NO_ANSWER: &str = "failed requests";
pub const HITS: &str = "hit ratio";
pub const EMPTIED: &str = "restart";

/// Formats a request rate: `1,040/s`.
pub fn rate(rate: u32) -> String {
    format!("{}/s", format_thousands(rate.into()))
}

/// Formats the database's capacity: `capacity 300/s`.
pub fn capacity(capacity: u32) -> String {
    format!("capacity {}/s", format_thousands(capacity.into()))
}

/// Formats the cache's occupancy: `434 of 2,000 slots`.
pub fn filled(cached: u32, size: u32) -> String {
    format!("{} of {}", format_thousands(cached.into()), format::pluralise_large(size.into(), "slot"))
}

/// Returns the legend that says how many requests a square in the queue represents.
pub fn square_legend(unit: u32, fits: bool) -> String {
    if fits { format!("1 square = up to {unit} queries") } else { "only the oldest are drawn".to_owned() }
}

/// Describes the length of the database queue.
pub fn waiting(second: &SecondStats) -> String {
    match (second.waiting, second.stale) {
        (0, _) => "empty queue".to_owned(),
        (n, 0) => format!("{} queued", format_thousands(n.into())),
        (n, stale) => format!("{} queued ({} timed out)", format_thousands(n.into()), format_thousands(stale.into())),
    }
}

/// Describes the visualisation at time `at`.
pub fn describe(run: &ColdStartOutcome, at: Tick) -> String {
    let second = second_at(run, at);
    format!(
        "After {}, {} of requests succeed, and the hit ratio is {}. Database: {}.",
        format::whole_seconds(at),
        percent_rounded_down(second.in_time, second.requests),
        percent_rounded_down(second.hits, second.requests),
        waiting(second),
    )
}

/// Describes the database load for the user's own figures, with a warm and with a cold cache.
pub fn derived_metrics(config: &CacheConfig) -> DerivedMetrics {
    let load = config.per_s.unwrap_or_default();
    let misses = (load * u32::from(100 - config.hits_percent())).div_ceil(100);
    let headline = format!("The database gets {} a second.", counted(misses.into(), "query", "queries"));
    let detail = match config.capacity {
        capacity if capacity < misses => "That exceeds its capacity, even with a warm cache.".to_owned(),
        capacity if capacity < load => {
            format!("With a cold cache it gets {}, which exceeds its capacity.", format_thousands(load.into()))
        }
        _ => format!("With a cold cache it gets {}, which it can handle.", format_thousands(load.into())),
    };
    DerivedMetrics { headline, is_bad: config.capacity < load, detail }
}

// --- Guarantees

pub const WARM: &str = "The warm cache serves most requests";
pub const ANSWERED: &str = "Requests succeed despite the restart";
pub const RECOVERS: &str = "The site recovers by itself";

/// Describes the database load with a warm cache.
pub fn warm_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    format!(
        "Of {} a second, {} to the database, which can handle {}.",
        pluralise_large(run.rate.into(), "request"),
        counted(warm_misses(run).into(), "misses and goes", "miss and go"),
        format_thousands(config.capacity.into())
    )
}

/// Gives the warm cache's hit ratio.
pub fn warm_hits(run: &ColdStartOutcome) -> String {
    format!("Before the restart, the hit ratio is {}.", format::percent_from_ppm(run.warm_ppm, 1))
}

/// Says that the traffic is derived from the hit ratio, unless `traffic` has reached the model's cap.
pub fn traffic_follows(config: &CacheConfig, traffic: u32) -> String {
    if traffic >= RATE_MAX {
        return format!("Here the traffic is at the simulation’s maximum of {}.", rate(RATE_MAX));
    }
    format!("Here the traffic changes with the cache size, to keep the database {}\u{a0}% busy.", config.busy)
}

/// Says how many requests failed.
pub fn answered(run: &ColdStartOutcome) -> String {
    let n_failed = run.seconds.iter().map(|second| u64::from(second.requests - second.in_time)).sum::<u64>();
    match outage(run) {
        None => "The database absorbs the extra misses.".to_owned(),
        Some(_) => counted(n_failed, "request times out or is rejected.", "requests time out or are rejected."),
    }
}

/// Says whether and when the site recovers from the restart.
pub fn recovers(run: &ColdStartOutcome) -> String {
    let last = run.seconds[run.seconds.len() - 1];
    match outage(run) {
        None => "There was no outage.".to_owned(),
        Some((_, Some(end))) => format!("The site recovered {}\u{a0}s after the restart.", since_flush(end)),
        Some((_, None)) if last.in_time * 100 < last.requests => {
            "Four minutes later, hardly any request succeeds.".to_owned()
        }
        Some((_, None)) => {
            format!(
                "Four minutes later, only {} of requests succeed.",
                percent_rounded_down(last.in_time, last.requests)
            )
        }
    }
}

pub fn since_flush(second: u32) -> u32 {
    second.saturating_sub(FLUSH_TIME_S)
}

// --- Eviction policies

pub const POLICIES_LEGEND: &str = "Solid: hits, served by the cache. Hollow: misses, sent to the database.";
/// Shorter legend for narrow viewports.
pub const POLICIES_LEGEND_SHORT: &str = "Solid: hits. Hollow: misses.";
/// The legend until the user has made a prediction.
pub const POLICIES_LEGEND_ASKING: &str = "Hits or misses? Not shown yet.";
pub const POLICIES_COLUMNS: [&str; 4] = ["Policy", "Hit ratio", "By formula", "Misses per 1,000 requests"];
pub const FORMULAS: &str = "The formulae are Che’s approximation for LRU and FIFO, and the combined \
    share of the most popular photos for LFU. They hold only while popularity is stable.";

/// Lists the hit ratio of each policy in one sentence.
pub fn hit_ratios(counts: &[HitCounts]) -> String {
    let one =
        |counts: &HitCounts| format!("{} {}", policy_name(counts.policy), format::percent_from_ppm(counts.ppm(), 1));
    let all: Vec<String> = counts.iter().map(one).collect();
    format!("Hit ratios: {}.", all.join(", "))
}

/// Returns a row of [`POLICIES_COLUMNS`] without its first cell.
pub fn policy_cells(config: &CacheConfig, counts: &HitCounts) -> Vec<String> {
    let mean = measured_hit_ratio(counts);
    let formula = closed_form(config, counts.policy).map_or_else(|| "–".to_owned(), |value| format::percent(value, 1));
    let half = percent_number(mean.half_width, 1);
    vec![format!("{} ± {half}", format::percent(mean.value, 1)), formula, misses_per_thousand(counts)]
}

pub fn misses_per_thousand(counts: &HitCounts) -> String {
    ((1_000_500 - counts.ppm()) / 1_000).to_string()
}

/// Returns the closed-form hit ratio of a policy, if there is one. It requires key popularity to be stationary.
fn closed_form(config: &CacheConfig, policy: EvictionPolicy) -> Option<f64> {
    if config.access_pattern != AccessPattern::Stay {
        return None;
    }
    let ratio_with = |size| hit_ratio(policy, size, config.n_keys, config.zipf);
    let ratio = ratio_with(config.cache_size)?;
    // LFU's formula fills every place with a favourite, but the last one goes to the latest miss.
    let overstates = policy == EvictionPolicy::Lfu && ratio - ratio_with(config.cache_size.saturating_sub(1))? > 0.02;
    (!overstates).then_some(ratio)
}

pub const SIZES_X: &str = "Cache size, photos";
pub const SIZES_Y: &str = "Hit ratio, %";
pub const SIZES_DESCRIPTION: &str = "Hit ratio against cache size. A larger cache helps, but with diminishing returns.";
pub const SIZES_HINT: &str = "The vertical line marks your cache size. The optimal policy knows all \
    future requests, so no real cache can use it.";

// --- Metrics

pub const SLOTS_COLUMNS: [&str; 3] = ["Policy", "Hits", "Misses"];
pub const QUEUE_X: &str = "Time, s";
pub const QUEUE_Y: &str = "Waiting time at the database, s";
pub const QUEUE_SERIES: &str = "Wait for a new query";
pub const CLIENT_TIMEOUT: &str = "Timeout";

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

/// States the rule of thumb that a cold cache is safe if the database can carry the entire load.
pub fn cold_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let all = counted(run.rate.into(), "query", "queries");
    let capacity = format_thousands(config.capacity.into());
    let verdict = if run.rate <= config.capacity {
        "So a restart is safe."
    } else {
        "So the site survives a restart only if the cache warms up before requests start to time out."
    };
    format!("A cold cache sends up to {all} a second to the database, which can handle {capacity}. {verdict}")
}

pub const EXPIRY_HINT: &str = "Each miss is followed by hits until the entry expires. With λ reads per \
    second and a TTL of T, the hit ratio is λT / (1 + λT).";

/// Describes the hit ratio of an entry with a TTL, by formula and by simulation.
pub fn expiry(config: &CacheConfig) -> String {
    let CacheConfig { read_interval, time_to_live, seed, .. } = *config;
    let sampled = sample_ttl_hit_ratio(read_interval, time_to_live, seed);
    format!(
        "With a read every {read_interval} and a TTL of {time_to_live}, the hit ratio is {} by formula, and {} ± {} \
         over 100,000 simulated reads.",
        format::percent(ttl_hit_ratio(read_interval, time_to_live), 1),
        format::percent(sampled.value, 1),
        percent_number(sampled.half_width, 1)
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

// --- Challenge conditions

pub const GOAL_NO_REFUSAL: &str = "Load shedding is off";

pub fn goal_hits(min: u32, now_ppm: u32) -> ConditionText {
    let now = fixed_against(f64::from(now_ppm) / 10_000.0, min.into(), 1);
    ConditionText::now(format!("The warm hit ratio is at least {min}\u{a0}%"), format!("{now}\u{a0}%"))
}

pub fn goal_traffic(min: u32, now: u32) -> ConditionText {
    let wanted = format!("At least {} requests arrive each second", format_thousands(min.into()));
    ConditionText::now(wanted, format_thousands(now.into()))
}

pub fn goal_recovers(max: &str, run: Option<&ColdStartOutcome>) -> ConditionText {
    let wanted = format!("The site recovers within {max}\u{a0}s of the restart");
    match run.map(outage) {
        None => wanted.into(),
        Some(None) => ConditionText::now_state(wanted, "no outage"),
        Some(Some((_, None))) => ConditionText::now_state(wanted, "not within the run"),
        Some(Some((_, Some(end)))) => ConditionText::now(wanted, format!("{}\u{a0}s", since_flush(end))),
    }
}

pub fn goal_beats(policy: EvictionPolicy, hits: u32, lru: u32) -> ConditionText {
    let wanted = format!("{} has more hits than LRU", policy_name(policy));
    ConditionText::now(wanted, format!("{hits} against {lru}"))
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
