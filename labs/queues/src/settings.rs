//! Settings of the queueing lab and their query-string encoding.

use faultline_lab_kit::settings::arrivals::Arrivals;
use faultline_lab_kit::settings::queue_settings::{self, QueueConfig};
use faultline_lab_kit::settings::service_inputs::{self, NumberInput, SentencePart, ServiceInputs, TIMEOUT_RANGE_MS};
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, DurationSetting, IntegerSetting, Lens, PercentSetting, SeedSetting, Setting, SliderSetting,
    row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::queueing::{BalancingPolicy, SERVERS_MAX, ServiceTimeDist, Setup, Workload};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::query::QueryParams;
use faultline_platform::query_values::{Choices, parse_builtin};

use super::example::{COUNT_MAX, COUNT_MIN, Pattern};
use super::presses::PressList;

/// How requests are queued for multiple servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Queueing {
    /// One queue shared by all servers.
    Shared,
    /// A queue per server, chosen by round robin.
    RoundRobin,
    /// A queue per server, chosen at random.
    Random,
}

const QUEUEINGS: Choices<Queueing> =
    &[("one", Queueing::Shared), ("turns", Queueing::RoundRobin), ("chance", Queueing::Random)];

const EXAMPLES: Choices<Option<Pattern>> =
    &[("even", Some(Pattern::Even)), ("burst", Some(Pattern::Burst)), ("off", None)];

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
/// The default of `at`, which lies after the end of every example.
pub const AT_DEFAULT: Tick = Tick::from_secs(6);
/// Latest playhead position that a URL may specify. No run's playback ends later.
pub const AT_MAX: Tick = Tick::from_secs(1_000);

#[derive(Debug, Clone, PartialEq)]
pub struct QueuesConfig {
    /// The one-second example that is shown in place of the long run.
    pub example: Option<Pattern>,
    /// The number of requests in the example.
    pub count: u8,
    /// What the student has changed in the example's picture.
    pub presses: PressList,
    /// Utilisation in per cent. Ignored if `arrivals` is set.
    pub busy: u16,
    /// Arrival rate, if the user entered one.
    pub arrivals: Option<Arrivals>,
    pub n: u16,
    pub queueing: Queueing,
    /// Distribution of service times.
    pub service_time_distribution: ServiceTimeDist,
    /// Mean service time of a request.
    pub service: Tick,
    /// Service-time multiplier of the one slow server.
    pub slowness: u16,
    /// Latency objective (SLO) for the 99th percentile.
    pub slo: Tick,
    /// Fan-out: the number of requests that a page needs.
    pub fan_out: u16,
    /// Contention in the universal scalability law: the serial share of the work, in per cent.
    pub serial: Decimal,
    /// Coherency cost per pair of machines in the same law, in per cent.
    pub coherency: Decimal,
    pub n_requests: u32,
    pub seed: u64,
    /// The time at which a story step or a figure stops. It does not affect the run.
    pub at: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for QueuesConfig {
    fn default() -> Self {
        QueuesConfig {
            example: None,
            count: 8,
            presses: PressList::default(),
            busy: BUSY_DEFAULT,
            arrivals: None,
            n: 1,
            queueing: Queueing::Shared,
            service_time_distribution: ServiceTimeDist::Exponential,
            service: Tick::from_millis(100),
            slowness: 1,
            slo: Tick::SECOND,
            fan_out: 10,
            serial: parse_builtin("5"),
            coherency: parse_builtin("0.1"),
            n_requests: 100_000,
            seed: 1,
            at: AT_DEFAULT,
            trace: None,
        }
    }
}

impl QueuesConfig {
    /// Returns the model's setup.
    pub fn setup(&self) -> Setup {
        let (n_queues, n_servers) = if self.queueing == Queueing::Shared { (1, self.n) } else { (self.n, 1) };
        Setup {
            n_queues,
            n_servers,
            policy: if self.queueing == Queueing::RoundRobin {
                BalancingPolicy::RoundRobin
            } else {
                BalancingPolicy::Random
            },
            utilisation_percent: self.busy,
            service_time_distribution: self.service_time_distribution,
            service: self.service,
            slowness: self.slowness,
            n_requests: self.n_requests,
            seed: self.seed,
            ..Setup::DEFAULT
        }
    }

    /// Returns the model's setup together with the arrival rate.
    pub fn workload(&self) -> Workload {
        Workload::new(self.setup(), self.arrivals.map(Arrivals::rate))
    }
}

const COUNT_LENS: Lens<QueuesConfig, u8> = Lens {
    get: |config| config.count,
    set: |config, count| {
        config.count = count;
        config.presses.keep_first_requests(count);
    },
};

const BUSY_LENS: Lens<QueuesConfig, u16> =
    Lens { get: |config| config.busy, set: |config, busy| (config.busy, config.arrivals) = (busy, None) };

impl QueueConfig for QueuesConfig {
    const ARRIVALS: Lens<Self, Option<Arrivals>> = Lens {
        get: |config| config.arrivals,
        set: |config, arrivals| (config.busy, config.arrivals) = (BUSY_DEFAULT, arrivals),
    };
    const SERVICE: Lens<Self, Tick> = lens!(service);
    const WORK: Lens<Self, ServiceTimeDist> = lens!(service_time_distribution);
}

const SERVICE_INPUTS: ServiceInputs<QueuesConfig> = ServiceInputs {
    sentence: &[
        queue_settings::load_input(),
        SentencePart::Text(" reach "),
        SentencePart::Input(NumberInput {
            key: "n",
            range: [1, SERVERS_MAX as u32],
            get: |config| config.n.into(),
            set: |config, n| config.n = n as u16,
        }),
        SentencePart::Noun(" server", " servers"),
        SentencePart::Text(". Each request takes "),
        queue_settings::service_time_input(),
        SentencePart::Text(" ms of work. The p99 target is "),
        SentencePart::Duration {
            key: "promise",
            range_ms: TIMEOUT_RANGE_MS,
            lens: Lens { get: |config| config.slo, set: |config, time| config.slo = time },
        },
        SentencePart::Text(" ms."),
    ],
    is_active: |config| config.arrivals.is_some() && config.example.is_none(),
    activate: |config| {
        config.example = None;
        if config.arrivals.is_none() {
            let arrivals = Arrivals::for_utilisation(config.busy, config.n.into(), config.service);
            (QueuesConfig::ARRIVALS.set)(config, Some(arrivals));
        }
    },
    result: |config| queue_settings::utilisation(config.arrivals, config.n.into(), 1, config.service),
    replaces: &["busy", "n"],
    extra_keys: &[],
};

impl Config for QueuesConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("example", "Arrivals", &ChoiceSetting { lens: lens!(example), choices: EXAMPLES, name: example_label }),
        row("count", "Requests a second", &SliderSetting { lens: COUNT_LENS, min: COUNT_MIN, max: |_| COUNT_MAX }),
        row("do", "Changes in the picture", &Self::PRESS_LIST),
        row("busy", "Utilisation (%)", &IntegerSetting { lens: BUSY_LENS, min: 5, max: 120, stops: BUSY }),
        queue_settings::load(),
        row("n", "Servers", &IntegerSetting { lens: lens!(n), min: 1, max: SERVERS_MAX as u32, stops: SERVERS }),
        row("line", "Queues", &ChoiceSetting { lens: lens!(queueing), choices: QUEUEINGS, name: queueing_label }),
        queue_settings::distribution(),
        queue_settings::service_time(),
        row(
            "slow",
            "Slowdown of one server (×)",
            &IntegerSetting { lens: lens!(slowness), min: 1, max: 10, stops: SLOWNESS },
        ),
        row(
            "promise",
            "Target for the p99 response time",
            &DurationSetting { lens: lens!(slo), min: Tick::MILLISECOND, max: Tick::from_mins(10) },
        ),
        row(
            "calls",
            "Fan-out: requests per page",
            &IntegerSetting { lens: lens!(fan_out), min: 1, max: 1_000, stops: CALLS },
        )
        .advanced("more"),
        row("serial", "Serial share of the work, %", &PercentSetting { lens: lens!(serial) }).in_advanced_panel(),
        row("talk", "Coordination cost per pair of servers, %", &PercentSetting { lens: lens!(coherency) })
            .in_advanced_panel(),
        row(
            "requests",
            "Requests to simulate",
            &IntegerSetting { lens: lens!(n_requests), min: 10_000, max: 1_000_000, stops: REQUESTS },
        )
        .link_only("more"),
        row("seed", "Seed", &SeedSetting { lens: lens!(seed) }).advanced("more"),
        state_row("at", &DurationSetting { lens: lens!(at), min: Tick::ZERO, max: AT_MAX }),
    ];

    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = Some(&SERVICE_INPUTS);

    fn apply_aliases(fields: &mut QueryParams) {
        service_inputs::apply_key_aliases(fields, &[("servers", "n"), ("work", "s"), ("timeout", "promise")]);
    }

    fn follow_edit(&mut self, key: &str) {
        match key {
            // These two choose new arrival times.
            "example" | "count" => self.presses.forget_moves(),
            "do" => {}
            // All other settings belong to the long run, so their effect would be out of sight.
            _ => self.example = None,
        }
    }

    fingerprint_field!(trace);
}

fn example_label(example: Option<Pattern>) -> &'static str {
    match example {
        Some(Pattern::Even) => "Evenly spaced",
        Some(Pattern::Burst) => "In a burst",
        None => "Long run",
    }
}

fn queueing_label(queueing: Queueing) -> &'static str {
    match queueing {
        Queueing::Shared => "One shared queue",
        Queueing::RoundRobin => "One per server, round robin",
        Queueing::Random => "One per server, random",
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<QueuesConfig>(
            "n=10&busy=80&line=turns&s=0.1s&requests=1M&at=2s",
            expect![[r#"
                n=10&line=turns&requests=1000000&at=2s
            "#]],
        );
    }

    #[test]
    fn service_inputs_use_the_same_keys_as_other_labs() {
        settings::check::<QueuesConfig>(
            "load=300/s&servers=8&work=40ms&timeout=300ms&busy=90",
            expect![[r#"
                load=300&n=8&s=40ms&promise=300ms
            "#]],
        );
        settings::check::<QueuesConfig>(
            "load=0&work=even&servers=1000",
            expect![[r#"
                work=even
                load: expected a rate from 0.01 to 2000 in steps of 0.01, such as 7.5 or 30/min, not `0`; ignored
                n: expected a whole number from 1 to 100, not `1000`; used 1 instead"#]],
        );
    }

    #[test]
    fn service_inputs_determine_utilisation() {
        let (config, _) = QueuesConfig::from_query("load=300&servers=8&work=40ms");
        assert_eq!((config.workload().busy_permille(), config.workload().is_stable()), (1_500, false));
        let (initial, _) = QueuesConfig::from_query("busy=75&n=16&s=40ms");
        let mut converted = initial.clone();
        (SERVICE_INPUTS.activate)(&mut converted);
        assert_eq!(converted, QueuesConfig::from_query("load=300&n=16&s=40ms").0);
        assert_eq!(converted.workload().busy_permille(), initial.workload().busy_permille());
    }

    #[test]
    fn a_textbook_rate_is_not_rounded() {
        let headline = |query| (SERVICE_INPUTS.result)(&QueuesConfig::from_query(query).0).headline;
        assert_eq!(headline("load=0.5&s=1.5s"), "Utilisation is 75\u{a0}%.");
        assert_eq!(headline("load=20/min&s=3s"), "Utilisation is 100\u{a0}%.");
        let (mut converted, _) = QueuesConfig::from_query("busy=75");
        (SERVICE_INPUTS.activate)(&mut converted);
        assert_eq!(converted.to_query(), "load=7.5");
    }

    #[test]
    fn a_bad_press_is_reported_and_the_others_are_kept() {
        settings::check::<QueuesConfig>(
            "example=even&count=6&do=slow 2;slow 7;move 3 2s;jump;slow 2;move 1 40;server",
            expect![[r#"
                example=even&count=6&do=slow+2;move+1+40ms;server
                do: in `slow 7`, expected a request from 1 to 6; ignored
                do: in `move 3 2s`, expected a time from 0ms to 1000ms; ignored
                do: expected `slow 2`, `move 2 300ms` or `server`, not `jump`; ignored
                do: `slow 2` repeats an earlier press, so keep only one of them; ignored"#]],
        );
    }

    #[test]
    fn a_control_leads_to_the_run_that_it_changes() {
        let after = |key| {
            let (mut config, _) = QueuesConfig::from_query("example=burst&do=move+1+0ms;slow+2");
            config.follow_edit(key);
            config.to_query()
        };
        assert_eq!(after("count"), "example=burst&do=slow+2");
        assert_eq!(after("work"), "do=move+1+0ms;slow+2");
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<QueuesConfig>(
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
}
