//! UI strings of the caching lab: labels, descriptions of the visualisations and the text report.

use faultline_model::caching::Rule;
use faultline_model::caching::cold_start::{EMPTIED_S, MorningOutcome, Second};
use faultline_model::caching::hits::Counted;
use faultline_model::caching::step_through::Asked;
use faultline_model::caching::workload::{FAVOURITES, Habit, PERIOD, SCAN};
use faultline_model::maths::caching::{counted_share, expiring_counted, expiring_share, hit_share};
use faultline_model::tick::Tick;

use super::run::{CacheRun, N_REQUESTS, second_at, trouble};
use super::settings::{CacheConfig, View, show_zipf};
use crate::lab_kit::service_inputs::Follows;
use crate::ui::format::{fixed, grouped};

// --- Settings

pub const BESIDE: &str = "The cache";
pub const VIEW: &str = "Look at";
pub const RULE: &str = "When it is full, throw out";
pub const KEYS: &str = "Photos that can be asked for";
pub const ZIPF: &str = "How unequal they are (exponent of Zipf’s law)";
pub const HABIT: &str = "The favourites";
pub const ROOM: &str = "Room in the cache, photos";
pub const CAPACITY: &str = "The database can answer, requests a second";
pub const BUSY: &str = "How busy it is while the cache is warm, %";
pub const LOAD: &str = "Requests a second";
pub const HITS_SAID: &str = "Requests that the cache answers, %";
pub const SHORT_QUEUE: &str = "Refuse what would wait too long";
pub const ONCE: &str = "One request for each photo";
pub const LATE: &str = "Store late answers, too";
pub const TYPED: &str = "Your requests";
pub const TYPED_HINT: &str = "Up to 40 names with spaces between them, such as 1 2 3 1.";
pub const PLACES: &str = "Room in this cache";
pub const EVERY: &str = "It is read every";
pub const TTL: &str = "Time to live";
pub const SEED: &str = "Seed";
pub const MORE: &str = "Settings";
pub const RESET: &str = "Start over";

// --- Page sections

pub const STAGE: &str = "Readers, cache and database";
pub const BY_SIZE: &str = "Hits by size";
pub const FIGURES: &str = "In numbers";
pub const EXPIRY: &str = "Entries that expire";
pub const SO_FAR: &str = "These are the first requests only. Some rules are still learning, so the order may change.";
pub const WORKING: &str = "Asking the cache a million times …";
pub const STOPPED: &str = "Stopped. The picture belongs to the settings before.";
pub const STOP: &str = "Stop";
pub const GO_ON: &str = "Go on";

pub fn view(view: View) -> &'static str {
    match view {
        View::Morning => "The cache is emptied",
        View::Rules => "What to throw out",
        View::Steps => "My own requests",
    }
}

/// Describes an eviction policy by what it evicts.
pub fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::Fifo => "what came in first (FIFO)",
        Rule::Lru => "what was not used for longest (LRU)",
        Rule::Clock => "the same, roughly (CLOCK)",
        Rule::Sieve => "what was not used since the last look (SIEVE)",
        Rule::S3Fifo => "what nobody wanted twice (S3-FIFO)",
        Rule::Lfu => "what was used least often (LFU)",
        Rule::Belady => "what is not needed for longest (Bélády)",
    }
}

/// Returns the short name of an eviction policy.
pub fn short(rule: Rule) -> &'static str {
    match rule {
        Rule::Fifo => "FIFO",
        Rule::Lru => "LRU",
        Rule::Clock => "CLOCK",
        Rule::Sieve => "SIEVE",
        Rule::S3Fifo => "S3-FIFO",
        Rule::Lfu => "LFU",
        Rule::Belady => "Best possible",
    }
}

pub fn habit(habit: Habit) -> &'static str {
    match habit {
        Habit::Stay => "stay the same",
        Habit::Change => "change now and then",
        Habit::Scan => "stay, but a program reads everything",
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

pub const READERS: &str = "Readers";
pub const CACHE: &str = "Cache";
pub const DATABASE: &str = "Database";
pub const FOR_NOBODY: &str = "works for nobody";
pub const IN_TIME: &str = "answered in time";
pub const NO_ANSWER: &str = "no answer";
pub const HITS: &str = "by the cache";
pub const EMPTIED: &str = "emptied";

/// Formats a request rate: `1,040 a second`.
pub fn rate(rate: u32) -> String {
    format!("{} a second", grouped(rate.into()))
}

/// Formats the database's capacity: `up to 300 a second`.
pub fn capacity(capacity: u32) -> String {
    format!("up to {} a second", grouped(capacity.into()))
}

/// Formats the cache's occupancy: `434 of 2,000 photos`.
pub fn filled(cached: u32, room: u32) -> String {
    format!("{} of {} photos", grouped(cached.into()), grouped(room.into()))
}

/// Returns the legend that says how many requests a square in the queue represents.
pub fn card(unit: u32) -> String {
    format!("a square is {} requests", grouped(unit.into()))
}

/// Describes the length of the database queue.
pub fn waiting(second: &Second) -> String {
    match (second.waiting, second.stale) {
        (0, _) => "nothing waits".to_owned(),
        (1, _) => "1 request waits".to_owned(),
        (n, 0) => format!("{} requests wait", grouped(n.into())),
        (n, _) => format!("{} wait, but their readers left", grouped(n.into())),
    }
}

/// Describes the visualisation at time `at`.
pub fn now(run: &MorningOutcome, at: Tick) -> String {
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
pub fn follows(config: &CacheConfig) -> Follows {
    let load = config.per_s.unwrap_or_default();
    let misses = (load * u32::from(100 - config.hits_percent())).div_ceil(100);
    let figure = format!("The database gets {} queries a second.", grouped(misses.into()));
    let rest = match config.capacity {
        can if can < misses => "That is too much, even while the cache is full.".to_owned(),
        can if can < load => format!("While the cache is empty, it gets {}. That is too much.", grouped(load.into())),
        _ => format!("While the cache is empty, it gets {}, which it can do.", grouped(load.into())),
    };
    Follows { figure, is_bad: config.capacity < load, rest }
}

// --- Guarantees

pub const WARM: &str = "The cache spares the database most requests";
pub const ANSWERED: &str = "All readers are answered";
pub const RECOVERS: &str = "The site recovers by itself";

/// Describes the database load with a warm cache.
pub fn spared(config: &CacheConfig, run: &MorningOutcome) -> String {
    let reach = u64::from(run.rate) * u64::from(1_000_000 - run.warm_ppm) / 1_000_000;
    format!(
        "{} readers a second ask, and {} of them reach the database. It can answer {}.",
        grouped(run.rate.into()),
        grouped(reach),
        grouped(config.capacity.into())
    )
}

/// Says how many requests were not answered in time.
pub fn answered(run: &MorningOutcome) -> String {
    let left = run.seconds.iter().map(|second| u64::from(second.asked - second.in_time)).sum::<u64>();
    match trouble(run) {
        None => "The database can take it that the cache is empty.".to_owned(),
        Some(_) => format!("{} readers get no answer in time.", grouped(left)),
    }
}

/// Says whether and when the site recovers from the flush.
pub fn recovers(run: &MorningOutcome) -> String {
    let last = run.seconds[run.seconds.len() - 1];
    match trouble(run) {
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

pub const RULES_SAID: &str = "Solid: answered by the cache. Hollow: goes on to the database.";
/// Shorter legend for narrow viewports.
pub const RULES_SHORT: &str = "Solid: answered by the cache.";
pub const RULES_COLUMNS: [&str; 4] = ["Rule", "Hits", "Formula", "Of 1,000 requests, the database gets"];
pub const FORMULAS: &str = "The formulas are Che’s approximation for LRU and FIFO, and the sum of the most popular photos for LFU. They \
     hold while the favourites stay the same.";

/// Lists the hit ratio of each policy in one sentence.
pub fn rules(counted: &[Counted]) -> String {
    let one = |counted: &Counted| format!("{} {}", short(counted.rule), percent(counted.ppm()));
    let all: Vec<String> = counted.iter().map(one).collect();
    format!("Hits of each rule: {}.", all.join(", "))
}

/// Compares the misses of the selected policy with LRU's, or with the optimum's if LRU is selected.
pub fn least(rules: &[Counted], chosen: Rule) -> String {
    let of = |rule: Rule| rules.iter().find(|counted| counted.rule == rule).map(missed).unwrap_or_default();
    let other = if chosen == Rule::Lru { Rule::Belady } else { Rule::Lru };
    format!(
        "Of 1,000 requests, the database gets {} with {}, and {} with {}.",
        of(chosen),
        short(chosen),
        of(other),
        if other == Rule::Lru { "LRU" } else { "the best possible rule" }
    )
}

/// Returns a row of [`POLICIES_COLUMNS`] without its first cell.
pub fn rule_cells(config: &CacheConfig, counted: &Counted) -> Vec<String> {
    let mean = counted_share(counted);
    let formula = closed(config, counted.rule).map_or_else(|| "–".to_owned(), share);
    let half = fixed(mean.half * 100.0, 1);
    vec![format!("{} ± {half}", share(mean.value)), formula, missed(counted)]
}

fn missed(counted: &Counted) -> String {
    ((1_000_500 - counted.ppm()) / 1_000).to_string()
}

/// Returns the closed-form hit ratio of a policy, if there is one. It requires key popularity to be stationary.
fn closed(config: &CacheConfig, rule: Rule) -> Option<f64> {
    if config.habit != Habit::Stay {
        return None;
    }
    hit_share(rule, config.room, config.n_keys, config.zipf)
}

pub const SIZES_X: &str = "Room, photos";
pub const SIZES_Y: &str = "Hits, %";
pub const SIZES_SAID: &str =
    "Hits by the room in the cache. More room always helps, and each further photo helps less.";
pub const SIZES_HINT: &str =
    "The vertical line is the room that you chose. “Best possible” knows all requests to come.";

// --- Step-through view

pub const HIT: &str = "hit";

/// Summarises a policy's hits on the typed requests.
pub fn steps(rule: Rule, asked: &[Asked]) -> String {
    format!("{}: {} of {} requests are hits.", short(rule), n_hits(asked), asked.len())
}

/// Compares a policy's hits with those of Bélády's optimum.
pub fn best_of(rule: Rule, all: &[Vec<Asked>]) -> String {
    let hits = |rule: Rule| all.get(rule as usize).map_or(0, |asked| n_hits(asked));
    format!(
        "{} has {} hits. The best possible rule, which knows the future, has {}.",
        short(rule),
        hits(rule),
        hits(Rule::Belady)
    )
}

pub fn n_hits(asked: &[Asked]) -> usize {
    asked.iter().filter(|asked| asked.is_hit).count()
}

pub const STEPS_COLUMNS: [&str; 2] = ["Rule", "Hits"];
pub const STEPS_HINT: &str = "Read it from left to right. On top is the photo that is asked for, and below it what the cache holds then. \
     Solid: it was there. Framed: it has just come in.";

// --- Metrics

pub const QUEUE_X: &str = "Time, s";
pub const QUEUE_Y: &str = "Wait at the database, s";
pub const QUEUE_SERIES: &str = "A new request would wait";
pub const PATIENCE: &str = "Readers leave after";

/// Describes the chart of queueing delay.
pub fn queue_said(config: &CacheConfig, run: &MorningOutcome) -> String {
    let longest = run.seconds.iter().map(|second| second.waiting).max().unwrap_or_default();
    format!("The longest wait at the database is {}\u{a0}s. Readers leave after one second.", longest / config.capacity)
}

/// States the rule of thumb that a cold cache is safe if the database can carry the entire load.
pub fn whole_load(config: &CacheConfig, run: &MorningOutcome) -> String {
    let (all, can) = (grouped(run.rate.into()), grouped(config.capacity.into()));
    match run.rate <= config.capacity {
        true => format!(
            "All {all} readers a second could ask the database, which can answer {can}. So an empty cache is harmless."
        ),
        false => format!(
            "An empty cache is harmless if the database can answer everybody. Here it can’t: {all} readers a second ask, and it can answer {can}. \
             If enough favourites come back within the first second, all may still go well."
        ),
    }
}

pub const EXPIRY_SAID: &str = "Each miss is followed by one time to live of hits. If λ is the number of reads a second and T the time to \
     live, λT / (1 + λT) of the reads are hits.";

/// Describes the hit ratio of an entry with a TTL, by formula and by simulation.
pub fn expiry(config: &CacheConfig) -> String {
    let CacheConfig { every, time_to_live, seed, .. } = *config;
    let counted = expiring_counted(every, time_to_live, seed);
    format!(
        "Read every {every}, kept for {time_to_live}: {} hits by the formula, {} ± {} in 100,000 reads",
        share(expiring_share(every, time_to_live)),
        share(counted.value),
        fixed(counted.half * 100.0, 1)
    )
}

// --- The report

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &CacheConfig, run: &CacheRun) -> String {
    let mut lines = match run {
        CacheRun::Morning(run) => morning_lines(config, run),
        CacheRun::Rules(rules) => rule_lines(config, rules),
        CacheRun::Steps(rules) => step_lines(config, rules),
    };
    lines.push(expiry(config));
    // Content files use ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}

fn asked_line(config: &CacheConfig) -> String {
    let habit = match config.habit {
        Habit::Stay => "the favourites stay the same".to_owned(),
        Habit::Change => format!("{FAVOURITES} favourites change every {} requests", grouped(PERIOD.into())),
        Habit::Scan => format!("{} of {} requests are a scan", grouped(SCAN.into()), grouped(PERIOD.into())),
    };
    let (keys, zipf) = (grouped(config.n_keys.into()), show_zipf(&config.zipf));
    format!("Requests: {keys} photos, Zipf exponent {zipf}, {habit}, seed {}", config.seed)
}

fn morning_lines(config: &CacheConfig, run: &MorningOutcome) -> Vec<String> {
    let room = grouped(config.room.into());
    let cures =
        [(config.cures.has_short_queue, SHORT_QUEUE), (config.cures.asks_once, ONCE), (config.cures.keeps_late, LATE)];
    let mut lines = vec![
        asked_line(config),
        format!("Cache: {}, room for {room}, {} hits while it is warm", short(config.rule), percent(run.warm_ppm)),
        format!("Database: {}", spared(config, run)),
    ];
    lines.extend(cures.iter().filter(|(is_on, _)| *is_on).map(|(_, name)| (*name).to_owned()));
    lines.extend([
        format!("{ANSWERED}: {}", answered(run)),
        format!("{RECOVERS}: {}", recovers(run)),
        whole_load(config, run),
        now(run, config.at),
    ]);
    lines
}

fn rule_lines(config: &CacheConfig, rules: &[Counted]) -> Vec<String> {
    let room = grouped(config.room.into());
    let head = format!("Cache: room for {room}, {} requests", grouped(N_REQUESTS.into()));
    let line = |counted: &Counted| {
        let mean = counted_share(counted);
        let closed = closed(config, counted.rule).map(|closed| format!(" (formula {})", share(closed)));
        format!(
            "{}: {} hits ± {}{}; of 1,000 requests, the database gets {}",
            short(counted.rule),
            share(mean.value),
            fixed(mean.half * 100.0, 1),
            closed.unwrap_or_default(),
            missed(counted)
        )
    };
    [asked_line(config), head].into_iter().chain(rules.iter().map(line)).collect()
}

fn step_lines(config: &CacheConfig, rules: &[Vec<Asked>]) -> Vec<String> {
    let head = format!("Requests: {}; room for {}", config.typed, config.places);
    let all = Rule::ALL.iter().zip(rules).map(|(rule, asked)| steps(*rule, asked));
    let (names, _) = config.requests();
    let name = |key: u32| names.get(key as usize).copied().unwrap_or_default();
    let chosen = Rule::ALL.iter().position(|rule| *rule == config.rule).unwrap_or_default();
    let line = |asked: &Asked| match (asked.is_hit, asked.thrown_out) {
        (true, _) => format!("{}: hit", name(asked.key)),
        (false, None) => format!("{}: miss", name(asked.key)),
        (false, Some(out)) => format!("{}: miss, {} is thrown out", name(asked.key), name(out)),
    };
    std::iter::once(head).chain(all).chain(rules[chosen].iter().map(line)).collect()
}

// --- Challenge conditions

pub const GOAL_NO_REFUSAL: &str = "The database refuses nobody";

pub fn goal_hits(min: &str, now: &str) -> String {
    format!("At least {min}\u{a0}% hits while the cache is warm (now {now})")
}

pub fn goal_recovers(max: &str) -> String {
    format!("All is well at most {max}\u{a0}s after the cache was emptied")
}

pub fn goal_beats(rule: Rule, own: usize, lru: usize) -> String {
    format!("{} has more hits than LRU (now {own} and {lru})", short(rule))
}
