//! Settings of the retry storm lab and their query-string encoding.

use faultline_model::retry_storm::{Breaker, Order, Pause, Settings, Trouble};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::service_inputs::{Number, Numbers, Piece, TIMEOUTS_MS, WORKS_MS, of_ms, to_ms};
use crate::lab_kit::setting::{
    Choice, Config, Control, Count, FIELD, Place, Seed, Setting, Switch, Text, Value, Whole, keeps_trace, place, row,
};
use crate::platform::query_values::{Choices, parse_span};

/// Maximum arrival rate in requests per second. It also limits the capacity, unless that is derived from the service
/// time.
const PER_S_MAX: u32 = 2_000;
const SERVERS_MAX: u8 = 100;
/// Initial service time when the user starts entering their own figures.
const WORK_FIRST: Tick = of_ms(40);

const TRIES_MAX: u8 = 4;

/// Backoff strategies with their names in the query string.
const PAUSES: Choices<Pause> = &[("none", Pause::None), ("doubling", Pause::Doubling), ("jitter", Pause::Jitter)];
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
pub const ORDERS: Choices<Order> = &[("oldest", Order::OldestFirst), ("newest", Order::NewestFirst)];
pub const BREAKERS: Choices<Option<Breaker>> = &[
    ("off", None),
    ("resilience4j", Some(Breaker::Resilience4j)),
    ("polly", Some(Breaker::Polly)),
    ("hystrix", Some(Breaker::Hystrix)),
    ("gobreaker", Some(Breaker::Gobreaker)),
];
const TROUBLES: Choices<Trouble> =
    &[("stop", Trouble::Stopped), ("slow", Trouble::Slow), ("shard", Trouble::Shard), ("down", Trouble::Down)];

// Slider stops.
const LOADS: &[u32] = &[
    1, 2, 5, 10, 20, 50, 100, 120, 140, 145, 155, 170, 200, 220, 240, 260, 280, 290, 300, 350, 400, 600, 1_000, 2_000,
];
const CAPACITIES: &[u32] = &[10, 50, 100, 200, 300, 400, 500, 600, 800, 1_000, 2_000];

#[derive(Debug, Clone, PartialEq)]
pub struct StormConfig {
    pub run: Settings,
    /// Mean service time, if the user entered their own figures. The capacity is then derived from it.
    pub work: Option<Tick>,
    /// Initial playhead position. `None` means the end of the run.
    pub at: Option<Tick>,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for StormConfig {
    fn default() -> Self {
        StormConfig { run: Settings::DEFAULT, work: None, at: None, trace: None }
    }
}

impl StormConfig {
    /// Returns the initial playhead position.
    pub fn shown_at(&self) -> Tick {
        self.at.unwrap_or(self.run.end).min(self.run.end)
    }

    /// Sets the service time and derives the capacity from it. `None` restores the default capacity.
    fn set_work(&mut self, work: Option<Tick>) {
        self.work = work;
        self.run.capacity_per_s = match work {
            Some(work) => strings::service(&self.run, work).capacity_of_run(),
            None => Settings::DEFAULT.capacity_per_s,
        };
    }
}

const CAPACITY: Place<StormConfig, u32> = Place {
    get: |of| if of.work.is_some() { Settings::DEFAULT.capacity_per_s } else { of.run.capacity_per_s },
    set: |of, capacity| (of.run.capacity_per_s, of.work) = (capacity, None),
};
const SERVERS: Place<StormConfig, u8> = Place {
    get: |of| of.run.n_servers,
    set: |of, n| {
        of.run.n_servers = n;
        if of.work.is_some() {
            of.set_work(of.work);
        }
    },
};
const WORK: Place<StormConfig, Option<Tick>> = Place { get: |of| of.work, set: StormConfig::set_work };

const NUMBERS: Numbers<StormConfig> = Numbers {
    sentence: &[
        Piece::Asks(Number {
            key: "load",
            range: [1, PER_S_MAX],
            get: |of| of.run.asked_per_s,
            set: |of, load| of.run.asked_per_s = load,
        }),
        Piece::Says(" requests a second reach "),
        Piece::Asks(Number {
            key: "servers",
            range: [1, SERVERS_MAX as u32],
            get: |of| of.run.n_servers.into(),
            set: |of, n| (SERVERS.set)(of, n as u8),
        }),
        Piece::Says(" servers. Each request takes "),
        Piece::Asks(Number {
            key: "work",
            range: WORKS_MS,
            get: |of| to_ms(of.work.unwrap_or_default()),
            set: |of, ms| of.set_work(Some(of_ms(ms))),
        }),
        Piece::Says(" ms of work. Callers wait "),
        Piece::Asks(Number {
            key: "timeout",
            range: TIMEOUTS_MS,
            get: |of| to_ms(of.run.timeout),
            set: |of, ms| of.run.timeout = of_ms(ms),
        }),
        Piece::Says(" ms and try "),
        Piece::Asks(Number {
            key: "tries",
            range: [1, TRIES_MAX as u32],
            get: |of| of.run.n_tries.into(),
            set: |of, n| of.run.n_tries = n as u8,
        }),
        Piece::Says(" times."),
    ],
    is_on: |of| of.work.is_some(),
    begin: |of| {
        // Choose enough servers to preserve the current capacity.
        let servers = u64::from(of.run.capacity_per_s) * WORK_FIRST.0 / Tick::SECOND.0;
        of.run.n_servers = servers.clamp(1, SERVERS_MAX.into()) as u8;
        of.set_work(Some(WORK_FIRST));
    },
    result: |of| strings::follows(&of.run, of.work.unwrap_or(WORK_FIRST)),
    instead_of: &["load"],
    with: &["budget"],
};

impl Config for StormConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("load", strings::LOAD, &Whole { place: place!(run.asked_per_s), min: 1, max: PER_S_MAX, stops: LOADS }),
        row("random", strings::RANDOM, &Switch { place: place!(run.is_random), is_inverted: false }),
        row(
            "timeout",
            strings::TIMEOUT,
            &Seconds { place: place!(run.timeout), min: of_ms(TIMEOUTS_MS[0]), max_s: 30, is_typed: true },
        ),
        row("tries", strings::TRIES, &Count { place: place!(run.n_tries), min: 1, max: |_| TRIES_MAX }),
        row("pause", strings::PAUSE, &Choice { place: place!(run.pause), choices: PAUSES, name: strings::pause }),
        row(
            "budget",
            strings::BUDGET,
            &Choice { place: place!(run.budget_percent), choices: BUDGETS, name: strings::budget },
        )
        .hint(strings::BUDGET_HINT),
        row("queue", strings::QUEUE, &Choice { place: place!(run.queue_max), choices: QUEUES, name: strings::queue }),
        row("order", strings::ORDER, &Choice { place: place!(run.order), choices: ORDERS, name: strings::order }),
        row("forget", strings::FORGET, &Switch { place: place!(run.drops_expired), is_inverted: false }),
        row(
            "breaker",
            strings::BREAKER,
            &Choice { place: place!(run.breaker), choices: BREAKERS, name: strings::breaker },
        ),
        row("capacity", strings::CAPACITY, &Whole { place: CAPACITY, min: 1, max: PER_S_MAX, stops: CAPACITIES }),
        row("servers", strings::SERVERS, &Count { place: SERVERS, min: 1, max: |_| SERVERS_MAX }),
        row("work", strings::WORK, &Text { place: WORK, parse: parse_work, show: show_work, control: FIELD }),
        row("vary", strings::VARY, &Switch { place: place!(run.is_work_random), is_inverted: false }),
        row(
            "trouble",
            strings::TROUBLE,
            &Choice { place: place!(run.trouble), choices: TROUBLES, name: strings::trouble },
        ),
        row(
            "for",
            strings::LASTS,
            &Seconds { place: place!(run.trouble_for), min: Tick::ZERO, max_s: 60, is_typed: false },
        ),
        row(
            "from",
            strings::BEGINS,
            &Seconds { place: place!(run.trouble_at), min: Tick::ZERO, max_s: 60, is_typed: false },
        ),
        row(
            "run",
            strings::RUN,
            &Seconds { place: place!(run.end), min: Tick(10_000_000), max_s: 900, is_typed: false },
        ),
        row("seed", strings::SEED, &Seed { place: place!(run.seed) }),
        row("at", "", &Seconds { place: AT, min: Tick::ZERO, max_s: 900, is_typed: false }),
    ];

    const NUMBERS: Option<&'static Numbers<Self>> = Some(&NUMBERS);

    keeps_trace!(trace);
}

fn parse_work(text: &str) -> Result<Option<Tick>, String> {
    parse_span(text, of_ms(WORKS_MS[0]), of_ms(WORKS_MS[1])).map(Some)
}

fn show_work(work: &Option<Tick>) -> String {
    work.map(Tick::compact).unwrap_or_default()
}

/// Lens for the playhead position.
pub const AT: Place<StormConfig, Tick> =
    Place { get: StormConfig::shown_at, set: |of, at| of.at = Some(at).filter(|at| *at < of.run.end) };

/// Codec for a duration whose slider moves in whole seconds. URLs and text fields may contain fractions.
struct Seconds {
    place: Place<StormConfig, Tick>,
    min: Tick,
    max_s: u16,
    /// Whether fractions of a second matter, in which case the control is a text field.
    is_typed: bool,
}

impl Value<StormConfig> for Seconds {
    fn read(&self, config: &mut StormConfig, text: &str) -> Result<(), String> {
        let span = parse_span(text, self.min, Tick(u64::from(self.max_s) * Tick::SECOND.0))?;
        (self.place.set)(config, span);
        Ok(())
    }

    fn write(&self, config: &StormConfig) -> String {
        strings::seconds((self.place.get)(config))
    }

    fn control(&self, _: &StormConfig) -> Control {
        if self.is_typed {
            return FIELD;
        }
        Control::Slider { min: self.min.0.div_ceil(Tick::SECOND.0) as i32, max: self.max_s.into(), unit: "s" }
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
        testing::check::<StormConfig>(
            "load=280&queue=100&for=1100ms&run=120s&at=40s",
            expect![[r#"
            queue=100&for=1.1s&at=40s
        "#]],
        );
    }

    #[test]
    fn somebodys_own_numbers_say_what_the_servers_can_answer() {
        testing::check::<StormConfig>(
            "load=300&servers=16&work=40ms&timeout=300ms&tries=3&capacity=90",
            expect![[r#"
            load=300&timeout=0.3s&tries=3&servers=16&work=40ms
        "#]],
        );
        let capacity = |query| StormConfig::from_query(query).0.run.capacity_per_s;
        assert_eq!(["servers=16&work=40ms", "work=40ms", "work=40ms&servers=100"].map(capacity), [400, 25, 2_500]);
        let mut own = StormConfig::default();
        (NUMBERS.begin)(&mut own);
        assert_eq!((own.run.n_servers, own.run.capacity_per_s), (12, 300));
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<StormConfig>(
            "load=0&tries=9&queue=7&breaker=fuse&for=2min&colour=red",
            expect![[r#"

            load: expected a whole number from 1 to 2000, not `0`; used 280 instead
            tries: expected a number from 1 to 4, not `9`; used 2 instead
            queue: expected endless, 10000, 1000, 300, 100, 30, 10, 1, not `7`; used endless instead
            breaker: expected off, resilience4j, polly, hystrix, gobreaker, not `fuse`; used off instead
            for: expected a duration from 0s to 1m, not `2min`; used 10s instead
            colour: this page has no such setting and ignored it; it knows load, random, timeout, tries, pause, budget, queue, order, forget, breaker, capacity, servers, work, vary, trouble, for, from, run, seed, at, trace"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((load|servers|work|capacity|timeout|tries|pause|budget|queue|breaker|for|from|run|at|seed|trace)=[a-z0-9%;. ]{0,9}&?){0,5}",
        ) {
            testing::survives_its_link::<StormConfig>(&query)?;
        }
    }
}
