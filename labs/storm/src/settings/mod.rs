//! Settings of the retry storm lab and their query-string encoding.

pub mod presses;

use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::settings::service_inputs::{
    DerivedMetrics, NumberInput, SERVICE_TIME_RANGE_MS, SentencePart, ServiceInputs, TIMEOUT_RANGE_MS, from_ms,
    headroom,
};
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DURATION_FIELD, IntegerSetting, Lens, SeedSetting, Setting,
    SettingValue, SliderSetting, TextSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::capacity::{Fleet, Service};
use faultline_model::topics::retry_storm::breaker::{Defaults, Window};
use faultline_model::topics::retry_storm::{Breaker, Incident, QueueDiscipline, RetryBackoff, Settings, formulas};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, format_thousands, from_millionths, pluralise_large};
use faultline_platform::query_values::{Choices, parse_duration_in};

use self::presses::TimedPress;
use super::strings;

/// Maximum arrival rate in requests per second. It also limits the capacity, unless that is derived from the service
/// time.
const PER_S_MAX: u32 = 2_000;
const SERVERS_MAX: u8 = 100;
/// Initial service time when the user starts entering their own figures.
const INITIAL_SERVICE_TIME: Tick = from_ms(40);

const TRIES_MAX: u8 = 4;
const RUN_MAX_S: u16 = 900;
/// Maximum length of a run.
pub const RUN_MAX: Tick = Tick::from_secs(RUN_MAX_S as u64);

/// The circuit breakers on offer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BreakerChoice {
    Off,
    /// A breaker with `SIMPLE_RULES`.
    Simple,
    /// A breaker with a library's default settings.
    Library(Breaker),
}

/// Rules that suit a small run. The libraries' defaults need far more calls, or stay open for a minute.
const SIMPLE_RULES: Defaults =
    Defaults { window: Window::Consecutive, failed_percent: 100, n_min: 5, open_for: Tick::from_secs(5), n_trials: 1 };

/// Backoff strategies with their names in the query string.
const BACKOFFS: Choices<RetryBackoff> =
    &[("none", RetryBackoff::None), ("doubling", RetryBackoff::Doubling), ("jitter", RetryBackoff::Jitter)];
/// Retry budgets, in retries per 100 first attempts.
const BUDGETS: Choices<Option<u8>> = &[
    ("off", None),
    ("100", Some(100)),
    ("50", Some(50)),
    ("20", Some(20)),
    ("10", Some(10)),
    ("5", Some(5)),
    ("0", Some(0)),
];
/// Queue length limits.
pub const QUEUES: Choices<Option<u32>> = &[
    ("endless", None),
    ("10000", Some(10_000)),
    ("1000", Some(1_000)),
    ("300", Some(300)),
    ("100", Some(100)),
    ("30", Some(30)),
    ("10", Some(10)),
    ("1", Some(1)),
];
pub const DISCIPLINES: Choices<QueueDiscipline> =
    &[("oldest", QueueDiscipline::Fifo), ("newest", QueueDiscipline::Lifo)];
const BREAKERS: Choices<BreakerChoice> = &[
    ("off", BreakerChoice::Off),
    ("simple", BreakerChoice::Simple),
    ("resilience4j", BreakerChoice::Library(Breaker::Resilience4j)),
    ("polly", BreakerChoice::Library(Breaker::Polly)),
    ("hystrix", BreakerChoice::Library(Breaker::Hystrix)),
    ("gobreaker", BreakerChoice::Library(Breaker::Gobreaker)),
];
const INCIDENTS: Choices<Incident> =
    &[("stop", Incident::Stopped), ("slow", Incident::Slow), ("shard", Incident::Shard), ("down", Incident::Down)];

// Slider stops.
const LOADS: &[u32] = &[
    1, 2, 4, 5, 10, 20, 50, 100, 120, 140, 145, 155, 170, 200, 220, 240, 260, 280, 290, 300, 350, 400, 600, 1_000,
    2_000,
];
const CAPACITIES: &[u32] = &[5, 10, 50, 100, 200, 300, 400, 500, 600, 800, 1_000, 2_000];

#[derive(Debug, Clone, PartialEq)]
pub struct StormConfig {
    pub run: Settings,
    /// The presses in the picture, in order of time.
    pub presses: Vec<TimedPress>,
    /// Mean service time, if the user entered their own figures. The capacity is then derived from it.
    pub service_time: Option<Tick>,
    /// Initial playhead position. `None` means the end of the run.
    pub at: Option<Tick>,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for StormConfig {
    fn default() -> Self {
        StormConfig { run: Settings::DEFAULT, presses: Vec::new(), service_time: None, at: None, trace: None }
    }
}

impl StormConfig {
    /// Returns the initial playhead position.
    pub fn initial_time(&self) -> Tick {
        self.at.unwrap_or(self.run.end).min(self.run.end)
    }

    /// Sets the service time and derives the capacity from it. `None` restores the default capacity.
    fn set_service_time(&mut self, service_time: Option<Tick>) {
        self.service_time = service_time;
        self.run.capacity_per_s = match service_time {
            Some(service_time) => service(&self.run, service_time).capacity_of_run(),
            None => Settings::DEFAULT.capacity_per_s,
        };
    }
}

/// Builds the capacity model from a run's servers and clients and the given service time.
fn service(settings: &Settings, service_time: Tick) -> Service {
    Service {
        load: settings.arrival_rate,
        servers: settings.n_servers.into(),
        service_time,
        timeout: settings.timeout,
        tries: settings.n_tries,
        hits_percent: 0,
        database: settings.arrival_rate,
    }
}

const BREAKER: Lens<StormConfig, BreakerChoice> = Lens {
    get: |config| match (config.run.breaker, config.run.breaker_rules) {
        (None, _) => BreakerChoice::Off,
        (Some(_), Some(_)) => BreakerChoice::Simple,
        (Some(library), None) => BreakerChoice::Library(library),
    },
    set: |config, choice| {
        (config.run.breaker, config.run.breaker_rules) = match choice {
            BreakerChoice::Off => (None, None),
            BreakerChoice::Simple => (Some(Breaker::Gobreaker), Some(SIMPLE_RULES)),
            BreakerChoice::Library(library) => (Some(library), None),
        };
    },
};
const CAPACITY: Lens<StormConfig, u32> = Lens {
    get: |config| {
        if config.service_time.is_some() { Settings::DEFAULT.capacity_per_s } else { config.run.capacity_per_s }
    },
    set: |config, capacity| (config.run.capacity_per_s, config.service_time) = (capacity, None),
};
const SERVERS: Lens<StormConfig, u8> = Lens {
    get: |config| config.run.n_servers,
    set: |config, n| {
        config.run.n_servers = n;
        if config.service_time.is_some() {
            config.set_service_time(config.service_time);
        }
    },
};
const SERVICE_TIME: Lens<StormConfig, Option<Tick>> =
    Lens { get: |config| config.service_time, set: StormConfig::set_service_time };

const SERVICE_INPUTS: ServiceInputs<StormConfig> = ServiceInputs {
    sentence: &[
        SentencePart::Input(NumberInput {
            key: "load",
            range: [1, PER_S_MAX],
            get: |config| config.run.arrival_rate,
            set: |config, load| config.run.arrival_rate = load,
        }),
        SentencePart::Noun(" request a second reaches ", " requests a second reach "),
        SentencePart::Input(NumberInput {
            key: "servers",
            range: [1, SERVERS_MAX as u32],
            get: |config| config.run.n_servers.into(),
            set: |config, n| (SERVERS.set)(config, n as u8),
        }),
        SentencePart::Noun(" server", " servers"),
        SentencePart::Text(". Each request takes "),
        SentencePart::Duration {
            key: "work",
            range_ms: SERVICE_TIME_RANGE_MS,
            lens: Lens {
                get: |config| config.service_time.unwrap_or_default(),
                set: |config, time| config.set_service_time(Some(time)),
            },
        },
        SentencePart::Text(" ms of work. Clients time out after "),
        SentencePart::Duration {
            key: "timeout",
            range_ms: TIMEOUT_RANGE_MS,
            lens: Lens { get: |config| config.run.timeout, set: |config, time| config.run.timeout = time },
        },
        SentencePart::Text(" ms and make up to "),
        SentencePart::Input(NumberInput {
            key: "tries",
            range: [1, TRIES_MAX as u32],
            get: |config| config.run.n_tries.into(),
            set: |config, n| config.run.n_tries = n as u8,
        }),
        SentencePart::Noun(" attempt.", " attempts."),
    ],
    is_active: |config| config.service_time.is_some(),
    activate: |config| {
        // Choose enough servers to preserve the current capacity.
        let servers = u64::from(config.run.capacity_per_s) * INITIAL_SERVICE_TIME.0 / Tick::SECOND.0;
        config.run.n_servers = servers.clamp(1, SERVERS_MAX.into()) as u8;
        config.set_service_time(Some(INITIAL_SERVICE_TIME));
    },
    result: |config| derived_metrics(&config.run, config.service_time.unwrap_or(INITIAL_SERVICE_TIME)),
    replaces: &["load", "tries"],
    extra_keys: &[],
};

/// Describes the servers' capacity, and their load when every request is retried.
fn derived_metrics(settings: &Settings, service_time: Tick) -> DerivedMetrics {
    let service = service(settings, service_time);
    let headline = format!("The capacity is {} a second.", pluralise_large(service.capacity(), "request"));
    if !service.is_stable() {
        return DerivedMetrics { headline, is_bad: true, detail: headroom(&Fleet::new(service)) };
    }
    let sent = fixed(formulas::load_in_storm(settings), 0).parse().unwrap_or_default();
    DerivedMetrics {
        headline,
        is_bad: false,
        detail: format!("In a retry storm, the load rises to {}.", format_thousands(sent)),
    }
}

impl Config for StormConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "load",
            "Load: new requests per second",
            &IntegerSetting { lens: lens!(run.arrival_rate), min: 1, max: PER_S_MAX, stops: LOADS },
        ),
        row(
            "random",
            "Requests arrive at random times",
            &BoolSetting { lens: lens!(run.is_random), is_inverted: false },
        )
        .advanced("callers"),
        row(
            "timeout",
            "Client timeout",
            &Seconds { lens: lens!(run.timeout), min: from_ms(TIMEOUT_RANGE_MS[0]), max_s: 30, is_typed: true },
        ),
        row("tries", "Attempts per request", &SliderSetting { lens: lens!(run.n_tries), min: 1, max: |_| TRIES_MAX }),
        row(
            "pause",
            "Back-off: the pause before a retry",
            &ChoiceSetting { lens: lens!(run.backoff), choices: BACKOFFS, name: backoff_label },
        ),
        row(
            "budget",
            "Retry budget: retries per 100 requests",
            &ChoiceSetting { lens: lens!(run.budget_percent), choices: BUDGETS, name: budget_label },
        )
        .hint("Clients stop retrying once the budget is used up."),
        row(
            "queue",
            "Queue limit (load shedding)",
            &ChoiceSetting { lens: lens!(run.queue_max), choices: QUEUES, name: queue_label },
        ),
        row(
            "order",
            "Which request is served next",
            &ChoiceSetting { lens: lens!(run.queue_discipline), choices: DISCIPLINES, name: discipline_label },
        ),
        row(
            "forget",
            "Drop requests that have timed out",
            &BoolSetting { lens: lens!(run.drops_expired), is_inverted: false },
        ),
        row("breaker", strings::BREAKER, &ChoiceSetting { lens: BREAKER, choices: BREAKERS, name: breaker_label }),
        row(
            "capacity",
            "Capacity: requests per second",
            &IntegerSetting { lens: CAPACITY, min: 1, max: PER_S_MAX, stops: CAPACITIES },
        ),
        row("servers", "Servers", &SliderSetting { lens: SERVERS, min: 1, max: |_| SERVERS_MAX }).advanced("service"),
        row(
            "work",
            "Service time",
            &TextSetting {
                lens: SERVICE_TIME,
                parse: parse_service_time,
                format: format_service_time,
                control: DURATION_FIELD,
            },
        ),
        row("vary", "Service times vary", &BoolSetting { lens: lens!(run.is_work_random), is_inverted: false })
            .advanced("service"),
        row(
            "trouble",
            "What goes wrong",
            &ChoiceSetting { lens: lens!(run.incident), choices: INCIDENTS, name: incident_label },
        ),
        row(
            "for",
            "Incident duration",
            &Seconds { lens: lens!(run.incident_duration), min: Tick::ZERO, max_s: 60, is_typed: false },
        ),
        row(
            "from",
            "Start of the incident",
            &Seconds { lens: lens!(run.incident_start), min: Tick::ZERO, max_s: 60, is_typed: false },
        )
        .advanced("trouble-settings"),
        row(
            "run",
            "Length of the run",
            &Seconds { lens: lens!(run.end), min: Tick::from_secs(10), max_s: RUN_MAX_S, is_typed: false },
        )
        .advanced("trouble-settings"),
        row("seed", "Seed", &SeedSetting { lens: lens!(run.seed) }).advanced("trouble-settings"),
        row(FAULTS_KEY, "Presses in the picture", &Self::PRESS_LIST),
        state_row("at", &Seconds { lens: AT, min: Tick::ZERO, max_s: RUN_MAX_S, is_typed: false }),
    ];

    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = Some(&SERVICE_INPUTS);

    fingerprint_field!(trace);
}

fn backoff_label(backoff: RetryBackoff) -> &'static str {
    match backoff {
        RetryBackoff::None => "None",
        RetryBackoff::Doubling => "Exponential: 1 s, 2 s, 4 s",
        RetryBackoff::Jitter => "Exponential + jitter",
    }
}

fn budget_label(percent: Option<u8>) -> &'static str {
    match percent {
        None => "No limit",
        Some(0) => "0",
        Some(5) => "5",
        Some(10) => "10",
        Some(20) => "20",
        Some(50) => "50",
        Some(_) => "100",
    }
}

fn queue_label(max: Option<u32>) -> &'static str {
    match max {
        None => "No limit",
        Some(1) => "1 request",
        Some(10) => "10 requests",
        Some(30) => "30 requests",
        Some(100) => "100 requests",
        Some(300) => "300 requests",
        Some(1_000) => "1,000 requests",
        Some(_) => "10,000 requests",
    }
}

fn discipline_label(discipline: QueueDiscipline) -> &'static str {
    match discipline {
        QueueDiscipline::Fifo => "The oldest (FIFO)",
        QueueDiscipline::Lifo => "The newest (LIFO)",
    }
}

fn breaker_label(choice: BreakerChoice) -> &'static str {
    match choice {
        BreakerChoice::Off => "None",
        BreakerChoice::Simple => "Opens if 5 calls in a row fail",
        BreakerChoice::Library(Breaker::Resilience4j) => "Opens if 50 of 100 calls fail",
        BreakerChoice::Library(Breaker::Polly) => "Opens if 10\u{a0}% fail in 30\u{a0}s",
        BreakerChoice::Library(Breaker::Hystrix) => "Opens if 50\u{a0}% fail in 10\u{a0}s",
        BreakerChoice::Library(Breaker::Gobreaker) => "Opens for 60\u{a0}s if 6 in a row fail",
    }
}

fn incident_label(incident: Incident) -> &'static str {
    match incident {
        Incident::Stopped => "The service stops and requests queue up",
        Incident::Slow => "The service slows to half speed",
        Incident::Shard => "One shard in ten fails",
        Incident::Down => "The service rejects every request",
    }
}

fn parse_service_time(text: &str) -> Result<Option<Tick>, String> {
    parse_duration_in(text, from_ms(SERVICE_TIME_RANGE_MS[0]), from_ms(SERVICE_TIME_RANGE_MS[1])).map(Some)
}

fn format_service_time(service_time: &Option<Tick>) -> String {
    service_time.map(Tick::compact).unwrap_or_default()
}

/// Lens for the playhead position.
pub const AT: Lens<StormConfig, Tick> =
    Lens { get: StormConfig::initial_time, set: |config, at| config.at = Some(at).filter(|at| *at < config.run.end) };

/// Codec for a duration whose slider moves in whole seconds. URLs and text fields may contain fractions.
struct Seconds {
    lens: Lens<StormConfig, Tick>,
    min: Tick,
    max_s: u16,
    /// Whether fractions of a second matter, in which case the control is a text field.
    is_typed: bool,
}

impl SettingValue<StormConfig> for Seconds {
    fn read(&self, config: &mut StormConfig, text: &str) -> Result<(), String> {
        let span = parse_duration_in(text, self.min, Tick::from_secs(u64::from(self.max_s)))?;
        (self.lens.set)(config, span);
        Ok(())
    }

    fn write(&self, config: &StormConfig) -> String {
        format!("{}s", from_millionths((self.lens.get)(config).0 as i64))
    }

    fn control(&self, _: &StormConfig) -> Control {
        if self.is_typed {
            return DURATION_FIELD;
        }
        Control::Slider { min: self.min.0.div_ceil(Tick::SECOND.0) as i32, max: self.max_s.into(), unit: "s" }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<StormConfig>(
            "load=280&queue=100&for=1100ms&run=120s&at=40s",
            expect![[r#"
            queue=100&for=1.1s&at=40s
        "#]],
        );
    }

    #[test]
    fn service_inputs_determine_the_capacity() {
        settings::check::<StormConfig>(
            "load=300&servers=16&work=40ms&timeout=300ms&tries=3&capacity=90",
            expect![[r#"
            load=300&timeout=0.3s&tries=3&servers=16&work=40ms
        "#]],
        );
        let capacity = |query| StormConfig::from_query(query).0.run.capacity_per_s;
        assert_eq!(["servers=16&work=40ms", "work=40ms", "work=40ms&servers=100"].map(capacity), [400, 25, 2_500]);
        let mut converted = StormConfig::default();
        (SERVICE_INPUTS.activate)(&mut converted);
        assert_eq!((converted.run.n_servers, converted.run.capacity_per_s), (12, 300));
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<StormConfig>(
            "load=0&tries=9&queue=7&breaker=fuse&for=2min&colour=red",
            expect![[r#"

            load: expected a whole number from 1 to 2000, not `0`; used 280 instead
            tries: expected a number from 1 to 4, not `9`; used 2 instead
            queue: expected endless, 10000, 1000, 300, 100, 30, 10, 1, not `7`; used endless instead
            breaker: expected off, simple, resilience4j, polly, hystrix, gobreaker, not `fuse`; used off instead
            for: expected a duration from 0s to 1m, not `2min`; used 10s instead
            colour: this page has no such setting and ignored it; it knows load, random, timeout, tries, pause, budget, queue, order, forget, breaker, capacity, servers, work, vary, trouble, for, from, run, seed, do, at, trace"#]],
        );
    }
}
