//! Settings of the caching lab and their query-string encoding.

pub mod presses;

use faultline_lab_kit::settings::service_inputs::{
    DerivedMetrics, LOAD_RANGE, NumberInput, PER_SECOND, SentencePart, ServiceInputs,
};
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DurationSetting, IntegerSetting, Lens, SeedSetting, Setting,
    SettingValue, SliderSetting, TextSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::Operation;
use faultline_model::topics::caching::cold_start::{ColdStartConfig, END_S, Mitigations, RATE_MAX};
use faultline_model::topics::caching::formulas::{capacity_for, hit_ratio};
use faultline_model::topics::caching::workload::{AccessPattern, Workload};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, format_thousands};
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, parse_count, parse_integer};

use self::presses::CROWD;
use super::strings;

const N_KEYS_MAX: u32 = 100_000;
/// Maximum Zipf exponent, in hundredths.
pub const ZIPF_MAX: u16 = 150;
/// Maximum number of typed requests. `NAME_MAX` is the maximum length of a key's name.
pub const TYPED_MAX: usize = 40;
const NAME_MAX: usize = 3;
pub const END: Tick = Tick::from_secs(END_S as u64);

const VIEWS: Choices<CacheView> = &[
    ("photos", CacheView::Photos),
    ("steps", CacheView::Typed),
    ("morning", CacheView::ColdStart),
    ("rules", CacheView::Policies),
];
const USERS: Choices<u32> = &[("1", 1), ("12", CROWD)];
pub const RULES: Choices<EvictionPolicy> = &[
    ("lru", EvictionPolicy::Lru),
    ("fifo", EvictionPolicy::Fifo),
    ("clock", EvictionPolicy::Clock),
    ("sieve", EvictionPolicy::Sieve),
    ("s3fifo", EvictionPolicy::S3Fifo),
    ("lfu", EvictionPolicy::Lfu),
];
const ACCESS_PATTERNS: Choices<AccessPattern> =
    &[("stay", AccessPattern::Stay), ("change", AccessPattern::Change), ("scan", AccessPattern::Scan)];

// Stops of sliders whose range is too large for steps of one.
const KEYS: &[u32] = &[100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];
const CACHE_SIZES: &[u32] = &[
    1, 10, 20, 50, 100, 200, 300, 500, 700, 1_000, 1_500, 2_000, 3_000, 4_000, 5_000, 6_000, 7_000, 8_000, 9_000,
    10_000, 20_000, 50_000, 100_000,
];
const TRAFFIC: &[u32] = &[100, 200, 300, 400, 500, 600, 800, 1_040, 1_200, 1_500, 2_000, 3_000, 5_000];
const CAPACITIES: &[u32] = &[10, 20, 50, 100, 200, 300, 500, 1_000, 2_000, 5_000, 10_000];
const CAPACITY_RANGE: [u32; 2] = [10, 10_000];
const HITS_MAX: u8 = 99;
const BUSY_DEFAULT: u8 = 80;

/// The lab's views.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CacheView {
    /// The cache is flushed under load.
    ColdStart,
    /// All eviction policies on the same requests.
    Policies,
    /// Four photos, which the student requests and edits by pressing them.
    Photos,
    /// Typed requests, in the same picture as the photos.
    Typed,
}

#[derive(Debug, Clone, PartialEq)]
pub struct CacheConfig {
    pub view: CacheView,
    /// The eviction policy. Never Bélády's, which needs to know future requests.
    pub policy: EvictionPolicy,
    pub n_keys: u32,
    /// Zipf exponent in hundredths, up to [`ZIPF_MAX`].
    pub zipf: u16,
    pub access_pattern: AccessPattern,
    /// Cache capacity in keys. Derived from `hits` if that is set.
    pub cache_size: u32,
    /// Hit ratio of the warm cache in per cent, if the user entered one.
    pub hits: Option<u8>,
    /// Database capacity in requests per second.
    pub capacity: u32,
    /// Database utilisation with a warm cache, in per cent. Ignored if there is a [`rate`](Self::rate).
    pub busy: u8,
    /// Arrival rate in requests per second, if the user entered one.
    pub per_s: Option<u32>,
    /// The arrival rate on the traffic slider.
    pub traffic: Option<u32>,
    pub mitigations: Mitigations,
    /// The requests and edits of the photos.
    pub presses: Vec<Operation>,
    /// Whether an edit deletes the cached copy.
    pub invalidates: bool,
    /// Number of users for whom the next press requests a photo.
    pub n_users: u32,
    /// Typed requests: short key names separated by spaces.
    pub typed: String,
    /// Cache capacity for the typed requests.
    pub n_slots: u8,
    /// Interval between reads of the key in the TTL calculator.
    pub read_interval: Tick,
    pub time_to_live: Tick,
    pub seed: u64,
    /// Playhead position.
    pub at: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for CacheConfig {
    fn default() -> Self {
        CacheConfig {
            view: CacheView::ColdStart,
            policy: EvictionPolicy::Lru,
            n_keys: 10_000,
            zipf: 100,
            access_pattern: AccessPattern::Stay,
            cache_size: 1_000,
            hits: None,
            capacity: 300,
            busy: BUSY_DEFAULT,
            per_s: None,
            traffic: None,
            mitigations: Mitigations::default(),
            presses: Vec::new(),
            invalidates: false,
            n_users: 1,
            typed: "1 2 3 4 5 1 2 3 4 5".to_owned(),
            n_slots: 4,
            read_interval: Tick::from_secs(10),
            time_to_live: Tick::MINUTE,
            seed: 1,
            at: END,
            trace: None,
        }
    }
}

impl CacheConfig {
    /// The playhead.
    pub const AT: Lens<Self, Tick> = lens!(at);

    /// Returns the request workload.
    pub fn workload(&self) -> Workload {
        Workload { n_keys: self.n_keys, zipf: self.zipf, access_pattern: self.access_pattern, seed: self.seed }
    }

    /// Returns the arrival rate in requests per second, or `None` if it follows from `busy` and the hit ratio.
    pub fn rate(&self) -> Option<u32> {
        self.per_s.or(self.traffic)
    }

    /// Returns the model of the cache and its backing database.
    pub fn site(&self) -> ColdStartConfig {
        let CacheConfig { policy, cache_size, capacity, busy: utilisation_percent, mitigations, .. } = *self;
        ColdStartConfig {
            workload: self.workload(),
            policy,
            cache_capacity: cache_size,
            capacity,
            utilisation_percent,
            mitigations,
        }
    }

    /// Changes the workload. If the user entered a hit ratio, resizes the cache to preserve it.
    pub fn set_workload(&mut self, change: impl FnOnce(&mut CacheConfig)) {
        change(self);
        self.set_hits(self.hits);
    }

    fn set_hits(&mut self, hits: Option<u8>) {
        self.hits = hits;
        if let Some(hits) = hits {
            self.cache_size = capacity_for(hits, self.n_keys, self.zipf);
        }
    }

    /// Returns the warm hit ratio in per cent: the user's figure, or else the estimate for LRU.
    pub fn hits_percent(&self) -> u8 {
        let share = || hit_ratio(EvictionPolicy::Lru, self.cache_size, self.n_keys, self.zipf).unwrap_or_default();
        self.hits.unwrap_or_else(|| ((share() * 100.0 + 0.5) as u8).min(HITS_MAX))
    }

    /// Returns the distinct typed names in order of first appearance, and the requests as indices into them.
    pub fn requests(&self) -> (Vec<&str>, Vec<u32>) {
        let mut names: Vec<&str> = Vec::new();
        let number = |name| {
            let known = names.iter().position(|other| *other == name);
            known.unwrap_or_else(|| {
                names.push(name);
                names.len() - 1
            }) as u32
        };
        let numbers = self.typed.split(' ').filter(|name| !name.is_empty()).map(number).collect();
        (names, numbers)
    }

    /// Returns the configuration with every setting that does not affect the current view's run reset to its default.
    pub fn scenario(&self) -> CacheConfig {
        let current = self.clone();
        let default = CacheConfig { view: self.view, ..CacheConfig::default() };
        match self.view {
            CacheView::ColdStart => CacheConfig {
                presses: default.presses,
                invalidates: default.invalidates,
                n_users: default.n_users,
                typed: default.typed,
                n_slots: default.n_slots,
                read_interval: default.read_interval,
                time_to_live: default.time_to_live,
                at: default.at,
                trace: None,
                ..current
            },
            CacheView::Policies => CacheConfig {
                n_keys: current.n_keys,
                zipf: current.zipf,
                access_pattern: current.access_pattern,
                cache_size: current.cache_size,
                hits: current.hits,
                seed: current.seed,
                ..default
            },
            CacheView::Photos => CacheConfig {
                presses: current.presses,
                invalidates: current.invalidates,
                mitigations: Mitigations {
                    has_request_coalescing: current.mitigations.has_request_coalescing,
                    ..default.mitigations
                },
                ..default
            },
            CacheView::Typed => CacheConfig { typed: current.typed, n_slots: current.n_slots, ..default },
        }
    }
}

const KEYS_LENS: Lens<CacheConfig, u32> =
    Lens { get: |config| config.n_keys, set: |config, n| config.set_workload(|config| config.n_keys = n) };
const ZIPF: Lens<CacheConfig, u16> =
    Lens { get: |config| config.zipf, set: |config, zipf| config.set_workload(|config| config.zipf = zipf) };
const CACHE_SIZE: Lens<CacheConfig, u32> = Lens {
    get: |config| config.cache_size,
    set: |config, cache_size| (config.cache_size, config.hits) = (cache_size, None),
};
const BUSY: Lens<CacheConfig, u8> = Lens {
    get: |config| config.busy,
    set: |config, busy| (config.busy, config.per_s, config.traffic) = (busy, None, None),
};
const PER_S: Lens<CacheConfig, Option<u32>> = Lens {
    get: |config| config.per_s,
    set: |config, per_s| (config.busy, config.per_s, config.traffic) = (BUSY_DEFAULT, per_s, None),
};
const HITS: Lens<CacheConfig, Option<u8>> = Lens { get: |config| config.hits, set: CacheConfig::set_hits };

const SERVICE_INPUTS: ServiceInputs<CacheConfig> = ServiceInputs {
    sentence: &[
        SentencePart::Input(NumberInput {
            key: "load",
            range: LOAD_RANGE,
            get: |config| config.per_s.unwrap_or_default(),
            set: |config, load| (PER_S.set)(config, Some(load)),
        }),
        SentencePart::Noun(
            " request a second reaches a cache with a hit ratio of ",
            " requests a second reach a cache with a hit ratio of ",
        ),
        SentencePart::Input(NumberInput {
            key: "hits",
            range: [0, HITS_MAX as u32],
            get: |config| config.hits_percent().into(),
            set: |config, hits| config.set_hits(Some(hits as u8)),
        }),
        SentencePart::Text(" %. The database can handle "),
        SentencePart::Input(NumberInput {
            key: "db",
            range: CAPACITY_RANGE,
            get: |config| config.capacity,
            set: |config, capacity| config.capacity = capacity,
        }),
        SentencePart::Noun(" query a second.", " queries a second."),
    ],
    is_active: |config| config.view == CacheView::ColdStart && config.per_s.is_some(),
    activate: |config| {
        let hits = config.hits_percent();
        let load = config.traffic.unwrap_or(u32::from(config.busy) * config.capacity / u32::from(100 - hits));
        config.set_hits(Some(hits));
        (PER_S.set)(config, Some(load.clamp(LOAD_RANGE[0], LOAD_RANGE[1])));
    },
    result: derived_metrics,
    replaces: &["room", "traffic"],
    extra_keys: &[],
};

/// Describes the database load for the user's own figures, with a warm and with a cold cache.
fn derived_metrics(config: &CacheConfig) -> DerivedMetrics {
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

/// The user's own load in requests per second, which only the service form shows.
struct LoadSetting;

impl SettingValue<CacheConfig> for LoadSetting {
    fn read(&self, config: &mut CacheConfig, text: &str) -> Result<(), String> {
        let number = text.trim().strip_suffix(PER_SECOND).unwrap_or(text);
        (PER_S.set)(config, Some(parse_integer(number, LOAD_RANGE[0], LOAD_RANGE[1])?));
        Ok(())
    }

    fn write(&self, config: &CacheConfig) -> String {
        config.per_s.map(|load| load.to_string()).unwrap_or_default()
    }

    fn control(&self, _: &CacheConfig) -> Control {
        Control::Hidden
    }
}

impl Config for CacheConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("show", "View", &ChoiceSetting { lens: lens!(view), choices: VIEWS, name: view_label }),
        row("rule", "Eviction policy", &ChoiceSetting { lens: lens!(policy), choices: RULES, name: policy_label })
            .advanced_choices(&["clock", "sieve", "s3fifo"]),
        row(
            "keys",
            "Number of different photos",
            &IntegerSetting { lens: KEYS_LENS, min: 100, max: N_KEYS_MAX, stops: KEYS },
        ),
        row(
            "zipf",
            strings::ZIPF,
            &TextSetting { lens: ZIPF, parse: parse_zipf, format: format_zipf, control: Control::Hidden },
        )
        .in_advanced_panel(),
        row(
            "asks",
            "Access pattern",
            &ChoiceSetting { lens: lens!(access_pattern), choices: ACCESS_PATTERNS, name: access_pattern_label },
        ),
        row(
            "room",
            "Cache size, in photos",
            &IntegerSetting { lens: CACHE_SIZE, min: 1, max: N_KEYS_MAX, stops: CACHE_SIZES },
        ),
        row(
            "db",
            "Database capacity, queries per second",
            &IntegerSetting {
                lens: lens!(capacity),
                min: CAPACITY_RANGE[0],
                max: CAPACITY_RANGE[1],
                stops: CAPACITIES,
            },
        ),
        row("busy", "Database utilisation with a warm cache, %", &SliderSetting { lens: BUSY, min: 5, max: |_| 95 }),
        row(
            "traffic",
            "Traffic (requests/s)",
            &TextSetting {
                lens: lens!(traffic),
                parse: |text| parse_integer(text, 1, RATE_MAX).map(Some),
                format: |traffic| traffic.map(|rate| rate.to_string()).unwrap_or_default(),
                control: Control::Stops(TRAFFIC),
            },
        ),
        row("load", "Requests per second", &LoadSetting),
        row(
            "hits",
            "Hit ratio, %",
            &TextSetting { lens: HITS, parse: parse_hits, format: format_hits, control: Control::Hidden },
        ),
        row(
            "queue",
            "Load shedding: reject excess queries",
            &BoolSetting { lens: lens!(mitigations.has_load_shedding), is_inverted: false },
        ),
        row(
            "each",
            "Request coalescing: one query per photo",
            &BoolSetting { lens: lens!(mitigations.has_request_coalescing), is_inverted: false },
        ),
        row("late", "Cache late replies too", &BoolSetting { lens: lens!(mitigations.keeps_late), is_inverted: false }),
        row(
            "invalidate",
            "Invalidate the copy after an edit",
            &BoolSetting { lens: lens!(invalidates), is_inverted: false },
        ),
        row("users", "Who asks next", &ChoiceSetting { lens: lens!(n_users), choices: USERS, name: users_label }),
        row("do", "Requests and edits in the picture", &Self::PRESS_LIST),
        row(
            "typed",
            "Your requests",
            &TextSetting {
                lens: lens!(typed),
                parse: parse_typed,
                format: String::clone,
                control: Control::Text { chars_max: 160 },
            },
        )
        .hint("Up to 40 keys, separated by spaces, such as 1 2 3 1."),
        row("places", "Cache size, in keys", &SliderSetting { lens: lens!(n_slots), min: 1, max: |_| 8 }),
        row(
            "every",
            "Mean time between reads",
            &DurationSetting { lens: lens!(read_interval), min: Tick::MILLISECOND, max: Tick::DAY },
        ),
        row(
            "ttl",
            "Time to live (TTL)",
            &DurationSetting { lens: lens!(time_to_live), min: Tick::MILLISECOND, max: Tick::DAY },
        ),
        row("seed", "Seed", &SeedSetting { lens: lens!(seed) }).advanced("more"),
        state_row("at", &DurationSetting { lens: Self::AT, min: Tick::ZERO, max: END }),
    ];

    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = Some(&SERVICE_INPUTS);

    fingerprint_field!(trace);

    /// Shows the end of a run that has been replaced, because the playhead belongs to the old one.
    fn follow_edit(&mut self, key: &str) {
        if matches!(key, "show" | "typed") {
            self.at = END;
        }
    }
}

fn view_label(view: CacheView) -> &'static str {
    match view {
        CacheView::ColdStart => "A cache restart",
        CacheView::Policies => "Eviction policies",
        CacheView::Photos => "Four photos",
        CacheView::Typed => "Your own keys",
    }
}

/// Describes an eviction policy by what it evicts.
fn policy_label(policy: EvictionPolicy) -> &'static str {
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

fn access_pattern_label(access_pattern: AccessPattern) -> &'static str {
    match access_pattern {
        AccessPattern::Stay => "Stable popularity",
        AccessPattern::Change => "The popular photos keep changing",
        AccessPattern::Scan => "Stable, with periodic scans",
    }
}

fn users_label(n_users: u32) -> &'static str {
    if n_users == CROWD { "12 users at once" } else { "Ana" }
}

fn parse_hits(text: &str) -> Result<Option<u8>, String> {
    parse_count(text.trim().trim_end_matches('%'), 0, HITS_MAX).map(Some)
}

fn format_hits(hits: &Option<u8>) -> String {
    hits.map(|hits| hits.to_string()).unwrap_or_default()
}

/// Formats a Zipf exponent given in hundredths.
pub fn format_zipf(hundredths: &u16) -> String {
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

fn parse_zipf(text: &str) -> Result<u16, String> {
    let invalid = || format!("expected an exponent from 0 to 1.5, such as 0.9, not `{}`", truncate(text));
    let number: Decimal = text.trim().parse().map_err(|_| invalid())?;
    let hundredths = u128::from(number.digits()) * 100 / number.unit();
    u16::try_from(hundredths).ok().filter(|it| *it <= ZIPF_MAX).ok_or_else(invalid)
}

/// Parses key names separated by spaces or commas.
fn parse_typed(text: &str) -> Result<String, String> {
    let names: Vec<&str> = text.split([' ', ',']).filter(|name| !name.is_empty()).collect();
    let is_name = |name: &&str| name.len() <= NAME_MAX && name.bytes().all(|c| c.is_ascii_alphanumeric());
    match names.iter().find(|name| !is_name(name)) {
        Some(invalid) => Err(format!(
            "expected keys of up to {NAME_MAX} letters or digits, such as 1 2 a, not `{}`",
            truncate(invalid)
        )),
        None if names.is_empty() || names.len() > TYPED_MAX => {
            Err(format!("expected 1 to {TYPED_MAX} requests, such as 1 2 3 1, not {}", names.len()))
        }
        None => Ok(names.join(" ")),
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<CacheConfig>(
            "show=morning&rule=sieve&room=2,000&queue=on&each=off&typed=a, b,a&at=60s&zipf=0.8",
            expect![[r#"
                rule=sieve&zipf=0.80&room=2000&queue=on&typed=a+b+a&at=1m
            "#]],
        );
    }

    #[test]
    fn an_entered_hit_ratio_determines_the_cache_size() {
        let (config, warnings) = CacheConfig::from_query("load=300&hits=90%25&db=400&room=50");
        assert_eq!((config.per_s, config.hits, config.capacity, warnings), (Some(300), Some(90), 400, Vec::new()));
        assert_eq!(CacheConfig::from_query(&config.to_query()), (config, Vec::new()));
        let cache_size = |query| CacheConfig::from_query(query).0.cache_size;
        let sizes = ["hits=50", "hits=90", "hits=90&keys=1000", "room=50"].map(cache_size);
        assert!(sizes.is_sorted_by(|one, other| one != other) && sizes[0] < sizes[1], "{sizes:?}");
        assert_eq!((sizes[2], sizes[3]), (cache_size("keys=1000&hits=90"), 50));
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<CacheConfig>(
            "rule=belady&keys=5&zipf=2&room=0&busy=100&typed=photo&places=9&ttl=x&at=9m",
            expect![[r#"

                rule: expected lru, fifo, clock, sieve, s3fifo, lfu, not `belady`; used lru instead
                keys: expected a whole number from 100 to 100000, not `5`; used 10000 instead
                zipf: expected an exponent from 0 to 1.5, such as 0.9, not `2`; used 1.00 instead
                room: expected a whole number from 1 to 100000, not `0`; used 1000 instead
                busy: expected a number from 5 to 95, not `100`; used 80 instead
                typed: expected keys of up to 3 letters or digits, such as 1 2 a, not `photo`; used 1 2 3 4 5 1 2 3 4 5 instead
                places: expected a number from 1 to 8, not `9`; used 4 instead
                ttl: expected a time such as 10ms or 2s, not `x`; used 1m instead
                at: expected a duration from 0s to 4m30s, not `9m`; used 4m30s instead"#]],
        );
    }
}
