//! Settings of the caching lab and their query-string encoding.

use faultline_model::caching::Rule;
use faultline_model::caching::cold_start::{Cures, END_S, Site};
use faultline_model::caching::workload::{Habit, Workload};
use faultline_model::decimal::Decimal;
use faultline_model::maths::caching::{hit_share, room_for};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::service_inputs::{LOADS, Number, Numbers, PerSecond, Piece};
use crate::lab_kit::setting::{
    Choice, Config, Control, Count, Place, Seed, Setting, Span, Switch, Text, Whole, keeps_trace, place, row,
};
use crate::platform::query::shortened;
use crate::platform::query_values::{Choices, parse_count};

const N_KEYS_MAX: u32 = 100_000;
/// Maximum Zipf exponent, in hundredths.
pub const ZIPF_MAX: u16 = 150;
/// Maximum number of typed requests. `NAME_MAX` is the maximum length of a key's name.
const TYPED_MAX: usize = 40;
const NAME_MAX: usize = 3;
pub const END: Tick = Tick(END_S as u64 * Tick::SECOND.0);

const VIEWS: Choices<View> = &[("morning", View::Morning), ("rules", View::Rules), ("steps", View::Steps)];
pub const RULES: Choices<Rule> = &[
    ("lru", Rule::Lru),
    ("fifo", Rule::Fifo),
    ("clock", Rule::Clock),
    ("sieve", Rule::Sieve),
    ("s3fifo", Rule::S3Fifo),
    ("lfu", Rule::Lfu),
];
const HABITS: Choices<Habit> = &[("stay", Habit::Stay), ("change", Habit::Change), ("scan", Habit::Scan)];

// Stops of sliders whose range is too large for steps of one.
const KEYS: &[u32] = &[100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];
const ROOMS: &[u32] = &[
    1, 10, 20, 50, 100, 200, 300, 500, 700, 1_000, 1_500, 2_000, 3_000, 4_000, 5_000, 6_000, 7_000, 8_000, 9_000,
    10_000, 20_000, 50_000, 100_000,
];
const CAPACITIES: &[u32] = &[10, 20, 50, 100, 200, 300, 500, 1_000, 2_000, 5_000, 10_000];
const CAPACITY_RANGE: [u32; 2] = [10, 10_000];
const HITS_MAX: u8 = 99;
const BUSY_DEFAULT: u8 = 80;

/// The lab's three views.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum View {
    /// The cache is flushed under load.
    Morning,
    /// All eviction policies on the same requests.
    Rules,
    /// A few requests, one at a time.
    Steps,
}

#[derive(Debug, Clone, PartialEq)]
pub struct CacheConfig {
    pub view: View,
    /// The eviction policy. Never Bélády's, which needs to know future requests.
    pub rule: Rule,
    pub n_keys: u32,
    /// Zipf exponent in hundredths, up to [`ZIPF_MAX`].
    pub zipf: u16,
    pub habit: Habit,
    /// Cache capacity in keys. Derived from `hits` if that is set.
    pub room: u32,
    /// Hit ratio of the warm cache in per cent, if the user entered one.
    pub hits: Option<u8>,
    /// Database capacity in requests per second.
    pub capacity: u32,
    /// Database utilisation with a warm cache, in per cent. Ignored if `per_s` is set.
    pub busy: u8,
    /// Arrival rate in requests per second, if the user entered one.
    pub per_s: Option<u32>,
    pub cures: Cures,
    /// Requests for the step-through view: short key names separated by spaces.
    pub typed: String,
    /// Cache capacity in the step-through view.
    pub places: u8,
    /// Interval between reads of the key in the TTL calculator.
    pub every: Tick,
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
            view: View::Morning,
            rule: Rule::Lru,
            n_keys: 10_000,
            zipf: 100,
            habit: Habit::Stay,
            room: 1_000,
            hits: None,
            capacity: 300,
            busy: BUSY_DEFAULT,
            per_s: None,
            cures: Cures::default(),
            typed: "1 2 3 4 5 1 2 3 4 5".to_owned(),
            places: 4,
            every: Tick(10 * Tick::SECOND.0),
            time_to_live: Tick::MINUTE,
            seed: 1,
            at: END,
            trace: None,
        }
    }
}

impl CacheConfig {
    /// Returns the request workload.
    pub fn workload(&self) -> Workload {
        Workload { n_keys: self.n_keys, zipf: self.zipf, habit: self.habit, seed: self.seed }
    }

    /// Returns the model of the cache and its backing database.
    pub fn site(&self) -> Site {
        let CacheConfig { rule, room, capacity, busy: busy_percent, cures, .. } = *self;
        Site { workload: self.workload(), rule, room, capacity, busy_percent, cures }
    }

    /// Changes the workload. If the user entered a hit ratio, resizes the cache to preserve it.
    pub fn set_workload(&mut self, change: impl FnOnce(&mut CacheConfig)) {
        change(self);
        self.set_hits(self.hits);
    }

    fn set_hits(&mut self, hits: Option<u8>) {
        self.hits = hits;
        if let Some(hits) = hits {
            self.room = room_for(hits, self.n_keys, self.zipf);
        }
    }

    /// Returns the warm hit ratio in per cent: the user's figure, or else the estimate for LRU.
    pub fn hits_percent(&self) -> u8 {
        let share = || hit_share(Rule::Lru, self.room, self.n_keys, self.zipf).unwrap_or_default();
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
        let (own, alike) = (self.clone(), CacheConfig { view: self.view, ..CacheConfig::default() });
        match self.view {
            View::Morning => CacheConfig {
                typed: alike.typed,
                places: alike.places,
                every: alike.every,
                time_to_live: alike.time_to_live,
                at: alike.at,
                trace: None,
                ..own
            },
            View::Rules => CacheConfig {
                n_keys: own.n_keys,
                zipf: own.zipf,
                habit: own.habit,
                room: own.room,
                hits: own.hits,
                seed: own.seed,
                ..alike
            },
            View::Steps => CacheConfig { typed: own.typed, places: own.places, ..alike },
        }
    }
}

const KEYS_PLACE: Place<CacheConfig, u32> =
    Place { get: |of| of.n_keys, set: |of, n| of.set_workload(|of| of.n_keys = n) };
const ZIPF: Place<CacheConfig, u16> = Place { get: |of| of.zipf, set: |of, zipf| of.set_workload(|of| of.zipf = zipf) };
const ROOM: Place<CacheConfig, u32> = Place { get: |of| of.room, set: |of, room| (of.room, of.hits) = (room, None) };
const BUSY: Place<CacheConfig, u8> = Place { get: |of| of.busy, set: |of, busy| (of.busy, of.per_s) = (busy, None) };
const PER_S: Place<CacheConfig, Option<u32>> =
    Place { get: |of| of.per_s, set: |of, per_s| (of.busy, of.per_s) = (BUSY_DEFAULT, per_s) };
const HITS: Place<CacheConfig, Option<u8>> = Place { get: |of| of.hits, set: CacheConfig::set_hits };

const NUMBERS: Numbers<CacheConfig> = Numbers {
    sentence: &[
        Piece::Asks(Number {
            key: "load",
            range: LOADS,
            get: |of| of.per_s.unwrap_or_default(),
            set: |of, load| (PER_S.set)(of, Some(load)),
        }),
        Piece::Says(" requests a second reach the cache. It answers "),
        Piece::Asks(Number {
            key: "hits",
            range: [0, HITS_MAX as u32],
            get: |of| of.hits_percent().into(),
            set: |of, hits| of.set_hits(Some(hits as u8)),
        }),
        Piece::Says(" %. The database can do "),
        Piece::Asks(Number {
            key: "db",
            range: CAPACITY_RANGE,
            get: |of| of.capacity,
            set: |of, capacity| of.capacity = capacity,
        }),
        Piece::Says(" queries a second."),
    ],
    is_on: |of| of.view == View::Morning && of.per_s.is_some(),
    begin: |of| {
        let hits = of.hits_percent();
        let load = u32::from(of.busy) * of.capacity / u32::from(100 - hits);
        of.set_hits(Some(hits));
        (PER_S.set)(of, Some(load.clamp(LOADS[0], LOADS[1])));
    },
    result: strings::follows,
    instead_of: &["room"],
    with: &[],
};

impl Config for CacheConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("show", strings::VIEW, &Choice { place: place!(view), choices: VIEWS, name: strings::view }),
        row("rule", strings::RULE, &Choice { place: place!(rule), choices: RULES, name: strings::rule }),
        row("keys", strings::KEYS, &Whole { place: KEYS_PLACE, min: 100, max: N_KEYS_MAX, stops: KEYS }),
        row(
            "zipf",
            strings::ZIPF,
            &Text { place: ZIPF, parse: parse_zipf, show: show_zipf, control: Control::Elsewhere },
        ),
        row("asks", strings::HABIT, &Choice { place: place!(habit), choices: HABITS, name: strings::habit }),
        row("room", strings::ROOM, &Whole { place: ROOM, min: 1, max: N_KEYS_MAX, stops: ROOMS }),
        row(
            "db",
            strings::CAPACITY,
            &Whole { place: place!(capacity), min: CAPACITY_RANGE[0], max: CAPACITY_RANGE[1], stops: CAPACITIES },
        ),
        row("busy", strings::BUSY, &Count { place: BUSY, min: 5, max: |_| 95 }),
        row("load", strings::LOAD, &PerSecond { place: PER_S }),
        row(
            "hits",
            strings::HITS_SAID,
            &Text { place: HITS, parse: parse_hits, show: show_hits, control: Control::Elsewhere },
        ),
        row("queue", strings::SHORT_QUEUE, &Switch { place: place!(cures.has_short_queue), is_inverted: false }),
        row("each", strings::ONCE, &Switch { place: place!(cures.asks_once), is_inverted: false }),
        row("late", strings::LATE, &Switch { place: place!(cures.keeps_late), is_inverted: false }),
        row(
            "typed",
            strings::TYPED,
            &Text {
                place: place!(typed),
                parse: parse_typed,
                show: String::clone,
                control: Control::Text { chars_max: 160 },
            },
        )
        .hint(strings::TYPED_HINT),
        row("places", strings::PLACES, &Count { place: place!(places), min: 1, max: |_| 8 }),
        row("every", strings::EVERY, &Span { place: place!(every), min: Tick::MILLISECOND, max: Tick::DAY }),
        row("ttl", strings::TTL, &Span { place: place!(time_to_live), min: Tick::MILLISECOND, max: Tick::DAY }),
        row("seed", strings::SEED, &Seed { place: place!(seed) }),
        row("at", "", &Span { place: place!(at), min: Tick::ZERO, max: END }),
    ];

    const NUMBERS: Option<&'static Numbers<Self>> = Some(&NUMBERS);

    keeps_trace!(trace);
}

fn parse_hits(text: &str) -> Result<Option<u8>, String> {
    parse_count(text.trim().trim_end_matches('%'), 0, HITS_MAX).map(Some)
}

fn show_hits(hits: &Option<u8>) -> String {
    hits.map(|hits| hits.to_string()).unwrap_or_default()
}

/// Formats a Zipf exponent given in hundredths.
pub fn show_zipf(hundredths: &u16) -> String {
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

fn parse_zipf(text: &str) -> Result<u16, String> {
    let wrong = || format!("expected an exponent from 0 to 1.5, such as 0.9, not `{}`", shortened(text));
    let number: Decimal = text.trim().parse().map_err(|_| wrong())?;
    let hundredths = u128::from(number.digits()) * 100 / number.unit();
    u16::try_from(hundredths).ok().filter(|it| *it <= ZIPF_MAX).ok_or_else(wrong)
}

/// Parses key names separated by spaces or commas.
fn parse_typed(text: &str) -> Result<String, String> {
    let names: Vec<&str> = text.split([' ', ',']).filter(|name| !name.is_empty()).collect();
    let is_name = |name: &&str| name.len() <= NAME_MAX && name.bytes().all(|c| c.is_ascii_alphanumeric());
    match names.iter().find(|name| !is_name(name)) {
        Some(wrong) => Err(format!(
            "expected names of up to {NAME_MAX} letters or digits, such as 1 2 a, not `{}`",
            shortened(wrong)
        )),
        None if names.is_empty() || names.len() > TYPED_MAX => {
            Err(format!("expected 1 to {TYPED_MAX} requests, such as 1 2 3 1, not {}", names.len()))
        }
        None => Ok(names.join(" ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<CacheConfig>(
            "show=morning&rule=sieve&room=2,000&queue=on&each=off&typed=a, b,a&at=60s&zipf=0.8",
            expect![[r#"
                rule=sieve&zipf=0.80&room=2000&queue=on&typed=a+b+a&at=1m
            "#]],
        );
    }

    #[test]
    fn somebodys_own_numbers_give_the_cache_its_room() {
        let (config, notes) = CacheConfig::from_query("load=300&hits=90%25&db=400&room=50");
        assert_eq!((config.per_s, config.hits, config.capacity, notes), (Some(300), Some(90), 400, Vec::new()));
        assert_eq!(CacheConfig::from_query(&config.to_query()), (config, Vec::new()));
        let room = |query| CacheConfig::from_query(query).0.room;
        let rooms = ["hits=50", "hits=90", "hits=90&keys=1000", "room=50"].map(room);
        assert!(rooms.is_sorted_by(|one, other| one != other) && rooms[0] < rooms[1], "{rooms:?}");
        assert_eq!((rooms[2], rooms[3]), (room("keys=1000&hits=90"), 50));
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<CacheConfig>(
            "rule=belady&keys=5&zipf=2&room=0&busy=100&typed=photo&places=9&ttl=x&at=9m",
            expect![[r#"

                rule: expected lru, fifo, clock, sieve, s3fifo, lfu, not `belady`; used lru instead
                keys: expected a whole number from 100 to 100000, not `5`; used 10000 instead
                zipf: expected an exponent from 0 to 1.5, such as 0.9, not `2`; used 1.00 instead
                room: expected a whole number from 1 to 100000, not `0`; used 1000 instead
                busy: expected a number from 5 to 95, not `100`; used 80 instead
                typed: expected names of up to 3 letters or digits, such as 1 2 a, not `photo`; used 1 2 3 4 5 1 2 3 4 5 instead
                places: expected a number from 1 to 8, not `9`; used 4 instead
                ttl: expected a time such as 10ms or 2s, not `x`; used 1m instead
                at: expected a duration from 0s to 4m30s, not `9m`; used 4m30s instead"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((show|rule|keys|zipf|asks|room|hits|load|db|busy|queue|typed|places|every|ttl|at)=[a-z0-9%+. ,]{0,12}&?){0,6}"
        ) {
            testing::survives_its_link::<CacheConfig>(&query)?;
        }
    }
}
