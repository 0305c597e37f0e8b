//! Settings of the queueing lab and their query-string encoding.

use faultline_model::decimal::Decimal;
use faultline_model::queueing::{Paced, Rule, SERVERS_MAX, Setup, Work};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::service_inputs::{
    self, LOADS, Number, Numbers, PerSecond, Piece, TIMEOUTS_MS, WORKS_MS, of_ms, to_ms,
};
use crate::lab_kit::setting::{Choice, Config, Percent, Place, Seed, Setting, Span, Whole, keeps_trace, place, row};
use crate::platform::query::Fields;
use crate::platform::query_values::{Choices, ours};

/// How requests are queued for multiple servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Line {
    /// One queue shared by all servers.
    One,
    /// A queue per server, chosen by round robin.
    Turns,
    /// A queue per server, chosen at random.
    Chance,
}

const LINES: Choices<Line> = &[("one", Line::One), ("turns", Line::Turns), ("chance", Line::Chance)];
const WORKS: Choices<Work> = &[("even", Work::Even), ("random", Work::Random), ("uneven", Work::Uneven)];

/// Slider stops.
const BUSY: &[u32] = &[
    5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60, 65, 70, 75, 80, 85, 90, 92, 94, 95, 96, 97, 98, 99, 100, 105, 110,
    115, 120,
];
const SERVERS: &[u32] = &[1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 31, 40, 50, 60, 80, 100];
const REQUESTS: &[u32] = &[10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000];
const CALLS: &[u32] = &[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000];
const SLOWNESS: &[u32] = &[1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const BUSY_DEFAULT: u16 = 80;
/// Latest playhead position that a URL may specify. Playback ends earlier if the run does.
const AT_MAX: Tick = Tick(1_000 * Tick::SECOND.0);

#[derive(Debug, Clone, PartialEq)]
pub struct QueuesConfig {
    /// Utilisation in per cent. Ignored if `per_s` is set.
    pub busy: u16,
    /// Arrival rate in requests per second, if the user entered one.
    pub per_s: Option<u32>,
    pub n: u16,
    pub line: Line,
    /// Distribution of service times.
    pub work: Work,
    /// Mean service time of a request.
    pub service: Tick,
    /// Service-time multiplier of the one slow server.
    pub slowness: u16,
    /// Latency objective (SLO) for the 99th percentile.
    pub promise: Tick,
    /// Fan-out: the number of requests that a page needs.
    pub calls: u16,
    /// Contention in the universal scalability law: the serial share of the work, in per cent.
    pub serial: Decimal,
    /// Coherency cost per pair of machines in the same law, in per cent.
    pub talk: Decimal,
    pub n_requests: u32,
    pub seed: u64,
    /// Playhead position, measured from the end of the warm-up. It does not affect the run.
    pub at: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for QueuesConfig {
    fn default() -> Self {
        QueuesConfig {
            busy: BUSY_DEFAULT,
            per_s: None,
            n: 1,
            line: Line::One,
            work: Work::Random,
            service: Tick(100_000),
            slowness: 1,
            promise: Tick::SECOND,
            calls: 10,
            serial: ours("5"),
            talk: ours("0.1"),
            n_requests: 100_000,
            seed: 1,
            at: Tick(6 * Tick::SECOND.0),
            trace: None,
        }
    }
}

impl QueuesConfig {
    /// Returns the model's setup.
    pub fn setup(&self) -> Setup {
        let (n_queues, n_servers) = if self.line == Line::One { (1, self.n) } else { (self.n, 1) };
        Setup {
            n_queues,
            n_servers,
            rule: if self.line == Line::Turns { Rule::Turns } else { Rule::Random },
            busy_percent: self.busy,
            work: self.work,
            service: self.service,
            slowness: self.slowness,
            n_requests: self.n_requests,
            seed: self.seed,
            ..Setup::DEFAULT
        }
    }

    /// Returns the model's setup together with the arrival rate.
    pub fn paced(&self) -> Paced {
        Paced { setup: self.setup(), per_s: self.per_s }
    }
}

const BUSY_PLACE: Place<QueuesConfig, u16> =
    Place { get: |of| of.busy, set: |of, busy| (of.busy, of.per_s) = (busy, None) };
const PER_S: Place<QueuesConfig, Option<u32>> =
    Place { get: |of| of.per_s, set: |of, per_s| (of.busy, of.per_s) = (BUSY_DEFAULT, per_s) };

const NUMBERS: Numbers<QueuesConfig> = Numbers {
    sentence: &[
        Piece::Asks(Number {
            key: "load",
            range: LOADS,
            get: |of| of.per_s.unwrap_or_default(),
            set: |of, load| (PER_S.set)(of, Some(load)),
        }),
        Piece::Says(" requests a second reach "),
        Piece::Asks(Number {
            key: "n",
            range: [1, SERVERS_MAX as u32],
            get: |of| of.n.into(),
            set: |of, n| of.n = n as u16,
        }),
        Piece::Says(" servers. Each request takes "),
        Piece::Asks(Number {
            key: "s",
            range: WORKS_MS,
            get: |of| to_ms(of.service),
            set: |of, ms| of.service = of_ms(ms),
        }),
        Piece::Says(" ms of work, and callers wait "),
        Piece::Asks(Number {
            key: "promise",
            range: TIMEOUTS_MS,
            get: |of| to_ms(of.promise),
            set: |of, ms| of.promise = of_ms(ms),
        }),
        Piece::Says(" ms."),
    ],
    is_on: |of| of.per_s.is_some(),
    begin: |of| (PER_S.set)(of, Some(service_inputs::load_of(of.busy, of.n.into(), of.service))),
    result: |of| service_inputs::busy(of.per_s.unwrap_or_default(), of.n.into(), of.service),
    instead_of: &["busy", "n"],
    with: &[],
};

impl Config for QueuesConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("busy", strings::BUSY, &Whole { place: BUSY_PLACE, min: 5, max: 120, stops: BUSY }),
        row("load", strings::LOAD, &PerSecond { place: PER_S }),
        row("n", strings::SERVERS, &Whole { place: place!(n), min: 1, max: SERVERS_MAX as u32, stops: SERVERS }),
        row("line", strings::LINE, &Choice { place: place!(line), choices: LINES, name: strings::line }),
        row("work", strings::WORK, &Choice { place: place!(work), choices: WORKS, name: strings::work }),
        row(
            "s",
            strings::SERVICE,
            &Span { place: place!(service), min: Tick::MILLISECOND, max: Tick(10 * Tick::SECOND.0) },
        ),
        row("slow", strings::SLOWNESS, &Whole { place: place!(slowness), min: 1, max: 10, stops: SLOWNESS }),
        row(
            "promise",
            strings::PROMISE,
            &Span { place: place!(promise), min: Tick::MILLISECOND, max: Tick(10 * Tick::MINUTE.0) },
        ),
        row("calls", strings::CALLS, &Whole { place: place!(calls), min: 1, max: 1_000, stops: CALLS }),
        row("serial", strings::SERIAL, &Percent { place: place!(serial) }),
        row("talk", strings::TALK, &Percent { place: place!(talk) }),
        row(
            "requests",
            strings::REQUESTS,
            &Whole { place: place!(n_requests), min: 10_000, max: 1_000_000, stops: REQUESTS },
        ),
        row("seed", strings::SEED, &Seed { place: place!(seed) }),
        row("at", "", &Span { place: place!(at), min: Tick::ZERO, max: AT_MAX }),
    ];

    const NUMBERS: Option<&'static Numbers<Self>> = Some(&NUMBERS);

    fn rename(fields: &mut Fields) {
        service_inputs::rename(fields, &[("servers", "n"), ("work", "s"), ("timeout", "promise")]);
    }

    keeps_trace!(trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<QueuesConfig>(
            "n=10&busy=80&line=turns&s=0.1s&requests=1M&at=2s",
            expect![[r#"
                n=10&line=turns&requests=1000000&at=2s
            "#]],
        );
    }

    #[test]
    fn somebodys_own_numbers_have_the_same_names_as_in_other_labs() {
        testing::check::<QueuesConfig>(
            "load=300/s&servers=8&work=40ms&timeout=300ms&busy=90",
            expect![[r#"
                load=300&n=8&s=40ms&promise=300ms
            "#]],
        );
        testing::check::<QueuesConfig>(
            "load=0&work=even&servers=1000",
            expect![[r#"
                work=even
                load: expected a whole number from 1 to 2000, not `0`; ignored
                n: expected a whole number from 1 to 100, not `1000`; used 1 instead"#]],
        );
    }

    #[test]
    fn they_say_how_busy_the_servers_are() {
        let (config, _) = QueuesConfig::from_query("load=300&servers=8&work=40ms");
        assert_eq!((config.paced().busy_permille(), config.paced().settles()), (1_500, false));
        let (begun, _) = QueuesConfig::from_query("busy=75&n=16&s=40ms");
        let mut own = begun.clone();
        (NUMBERS.begin)(&mut own);
        assert_eq!((own.per_s, own.paced().busy_permille()), (Some(300), begun.paced().busy_permille()));
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<QueuesConfig>(
            "n=0&busy=200&line=two&s=0ms&slow=11&serial=x&requests=5&at=never",
            expect![[r#"

                busy: expected a whole number from 5 to 120, not `200`; used 80 instead
                n: expected a whole number from 1 to 100, not `0`; used 1 instead
                line: expected one, turns, chance, not `two`; used one instead
                s: expected a duration from 1ms to 10s, not `0ms`; used 100ms instead
                slow: expected a whole number from 1 to 10, not `11`; used 1 instead
                serial: expected a number such as `99.95`, not `x`; used 5 instead
                requests: expected a whole number from 10000 to 1000000, not `5`; used 100000 instead
                at: expected a time such as 10ms or 2s, not `never`; used 6s instead"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((busy|load|n|servers|line|work|s|slow|promise|calls|serial|talk|requests|seed|at|trace)=[a-z0-9%. ]{0,9}&?){0,5}",
        ) {
            testing::survives_its_link::<QueuesConfig>(&query)?;
        }
    }
}
