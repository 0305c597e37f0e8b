//! Settings of the load-balancing lab and their query-string encoding.

use faultline_model::queueing::{Paced, Rule, Setup, Work};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::service_inputs::{
    self, LOADS, Number, Numbers, PerSecond, Piece, TIMEOUTS_MS, WORKS_MS, of_ms, to_ms,
};
use crate::lab_kit::setting::{Choice, Config, Place, Seed, Setting, Span, Whole, keeps_trace, place, row};
use crate::platform::query::Fields;
use crate::platform::query_values::Choices;

/// Load-balancing policies, in the order of the comparison table.
pub const RULES: Choices<Rule> = &[
    ("chance", Rule::Random),
    ("turns", Rule::Turns),
    ("weighted", Rule::Weighted),
    ("client", Rule::Client),
    ("two", Rule::TwoChoices),
    ("fewest", Rule::Fewest),
    ("quickest", Rule::Quickest),
];

/// Fault injected into the first server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    Nothing,
    /// Takes three times as long as the other servers.
    Slow,
    /// Fails fast: returns an error immediately.
    Fails,
}

const TROUBLES: Choices<Trouble> = &[("none", Trouble::Nothing), ("slow", Trouble::Slow), ("fails", Trouble::Fails)];
const WORKS: Choices<Work> = &[("even", Work::Even), ("random", Work::Random), ("uneven", Work::Uneven)];
/// Service-time multiplier of a slow server.
const SLOWNESS: u16 = 3;
const BUSY_DEFAULT: u16 = 90;

/// Slider stops.
const BUSY: &[u32] = &[10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 95, 98];
const SERVERS: &[u32] = &[2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 50, 100];
const SERVERS_RANGE: [u32; 2] = [2, 100];
const WORKERS: &[u32] = &[1, 2, 3, 5, 10, 20];
const REQUESTS: &[u32] = &[10_000, 20_000, 50_000, 100_000, 200_000, 500_000];

#[derive(Debug, Clone, PartialEq)]
pub struct BalancingConfig {
    /// The policy shown in the visualisation.
    pub rule: Rule,
    pub n: u16,
    /// Utilisation in per cent. Ignored if `per_s` is set.
    pub busy: u16,
    /// Arrival rate in requests per second, if the user entered one.
    pub per_s: Option<u32>,
    /// Mean service time of a request.
    pub service: Tick,
    /// Client timeout. Requests that exceed it are highlighted.
    pub timeout: Tick,
    /// Maximum age of the load information that the balancer uses.
    pub news: Tick,
    pub trouble: Trouble,
    /// Number of requests that a server processes concurrently.
    pub workers: u16,
    /// Distribution of service times.
    pub work: Work,
    /// Rate limit in requests per minute per client. Used only by the rate-limiter tab.
    pub limit: u16,
    /// Number of requests to simulate for each policy.
    pub n_requests: u32,
    pub seed: u64,
    /// Playhead position, measured from the end of the warm-up. It does not affect the run.
    pub at: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for BalancingConfig {
    fn default() -> Self {
        BalancingConfig {
            rule: Rule::Random,
            n: 10,
            busy: BUSY_DEFAULT,
            per_s: None,
            service: Tick(100_000),
            timeout: Tick::SECOND,
            news: Tick::ZERO,
            trouble: Trouble::Nothing,
            workers: 1,
            work: Work::Random,
            limit: 100,
            n_requests: 50_000,
            seed: 1,
            at: Tick(6 * Tick::SECOND.0),
            trace: None,
        }
    }
}

impl BalancingConfig {
    /// Returns the model's setup for one policy.
    pub fn setup(&self, rule: Rule) -> Setup {
        Setup {
            n_queues: self.n,
            n_servers: self.workers,
            rule,
            busy_percent: self.busy,
            work: self.work,
            service: self.service,
            slowness: if self.trouble == Trouble::Slow { SLOWNESS } else { 1 },
            is_failing: self.trouble == Trouble::Fails,
            news: self.news,
            n_requests: self.n_requests,
            seed: self.seed,
        }
    }

    /// Returns the model's setup for one policy, together with the arrival rate.
    pub fn paced(&self, rule: Rule) -> Paced {
        Paced { setup: self.setup(rule), per_s: self.per_s }
    }
}

const BUSY_PLACE: Place<BalancingConfig, u16> =
    Place { get: |of| of.busy, set: |of, busy| (of.busy, of.per_s) = (busy, None) };
const PER_S: Place<BalancingConfig, Option<u32>> =
    Place { get: |of| of.per_s, set: |of, per_s| (of.busy, of.per_s) = (BUSY_DEFAULT, per_s) };

const NUMBERS: Numbers<BalancingConfig> = Numbers {
    sentence: &[
        Piece::Asks(Number {
            key: "load",
            range: LOADS,
            get: |of| of.per_s.unwrap_or_default(),
            set: |of, load| (PER_S.set)(of, Some(load)),
        }),
        Piece::Says(" requests a second reach "),
        Piece::Asks(Number { key: "n", range: SERVERS_RANGE, get: |of| of.n.into(), set: |of, n| of.n = n as u16 }),
        Piece::Says(" servers. Each request takes "),
        Piece::Asks(Number {
            key: "s",
            range: WORKS_MS,
            get: |of| to_ms(of.service),
            set: |of, ms| of.service = of_ms(ms),
        }),
        Piece::Says(" ms of work, and callers wait "),
        Piece::Asks(Number {
            key: "timeout",
            range: TIMEOUTS_MS,
            get: |of| to_ms(of.timeout),
            set: |of, ms| of.timeout = of_ms(ms),
        }),
        Piece::Says(" ms."),
    ],
    is_on: |of| of.per_s.is_some(),
    begin: |of| (PER_S.set)(of, Some(service_inputs::load_of(of.busy, of.at_a_time(), of.service))),
    result: |of| service_inputs::busy(of.per_s.unwrap_or_default(), of.at_a_time(), of.service),
    instead_of: &["busy", "n"],
    with: &[],
};

impl BalancingConfig {
    /// Returns the total number of workers across all servers.
    fn at_a_time(&self) -> u32 {
        u32::from(self.n) * u32::from(self.workers)
    }
}

impl Config for BalancingConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("rule", strings::RULE, &Choice { place: place!(rule), choices: RULES, name: strings::rule }),
        row(
            "n",
            strings::SERVERS,
            &Whole { place: place!(n), min: SERVERS_RANGE[0], max: SERVERS_RANGE[1], stops: SERVERS },
        ),
        row("busy", strings::BUSY, &Whole { place: BUSY_PLACE, min: 10, max: 98, stops: BUSY }),
        row("load", strings::LOAD, &PerSecond { place: PER_S }),
        row(
            "s",
            strings::SERVICE,
            &Span { place: place!(service), min: Tick::MILLISECOND, max: Tick(10 * Tick::SECOND.0) },
        ),
        row(
            "timeout",
            strings::TIMEOUT,
            &Span { place: place!(timeout), min: of_ms(TIMEOUTS_MS[0]), max: of_ms(TIMEOUTS_MS[1]) },
        ),
        row("news", strings::NEWS, &Span { place: place!(news), min: Tick::ZERO, max: Tick(10 * Tick::SECOND.0) }),
        row("trouble", strings::TROUBLE, &Choice { place: place!(trouble), choices: TROUBLES, name: strings::trouble }),
        row("workers", strings::WORKERS, &Whole { place: place!(workers), min: 1, max: 20, stops: WORKERS }),
        row("work", strings::WORK, &Choice { place: place!(work), choices: WORKS, name: strings::work }),
        row("limit", strings::LIMIT, &Whole { place: place!(limit), min: 10, max: 1_000, stops: &[] }),
        row(
            "requests",
            strings::REQUESTS,
            &Whole { place: place!(n_requests), min: 10_000, max: 500_000, stops: REQUESTS },
        ),
        row("seed", strings::SEED, &Seed { place: place!(seed) }),
        row("at", "", &Span { place: place!(at), min: Tick::ZERO, max: Tick::MINUTE }),
    ];

    const NUMBERS: Option<&'static Numbers<Self>> = Some(&NUMBERS);

    fn rename(fields: &mut Fields) {
        service_inputs::rename(fields, &[("servers", "n"), ("work", "s")]);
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
        testing::check::<BalancingConfig>(
            "rule=two&n=10&busy=70&news=1s&trouble=none&workers=5",
            expect![[r#"
                rule=two&busy=70&news=1s&workers=5
            "#]],
        );
    }

    #[test]
    fn somebodys_own_numbers_have_the_same_names_as_in_other_labs() {
        testing::check::<BalancingConfig>(
            "rule=two&load=300&servers=16&work=40ms&timeout=300ms",
            expect![[r#"
                rule=two&n=16&load=300&s=40ms&timeout=300ms
            "#]],
        );
        let (config, _) = BalancingConfig::from_query("load=300&servers=16&work=40ms");
        assert_eq!(config.paced(Rule::Random).busy_permille(), 750);
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<BalancingConfig>(
            "rule=best&n=1&busy=100&news=1h&trouble=fire&limit=5",
            expect![[r#"

                rule: expected chance, turns, weighted, client, two, fewest, quickest, not `best`; used chance instead
                n: expected a whole number from 2 to 100, not `1`; used 10 instead
                busy: expected a whole number from 10 to 98, not `100`; used 90 instead
                news: expected a duration from 0s to 10s, not `1h`; used 0s instead
                trouble: expected none, slow, fails, not `fire`; used none instead
                limit: expected a whole number from 10 to 1000, not `5`; used 100 instead"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((rule|n|servers|load|s|timeout|busy|news|trouble|workers|work|limit|requests|seed|at|trace)=[a-z0-9%. ]{0,9}&?){0,5}",
        ) {
            testing::survives_its_link::<BalancingConfig>(&query)?;
        }
    }
}
