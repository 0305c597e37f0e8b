//! Settings of the load-balancing lab and their query-string encoding.

use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::settings::arrivals::Arrivals;
use faultline_lab_kit::settings::queue_settings::{self, QueueConfig};
use faultline_lab_kit::settings::service_inputs::{
    self, NumberInput, SentencePart, ServiceInputs, TIMEOUT_RANGE_MS, from_ms,
};
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, DurationSetting, IntegerSetting, Lens, SeedSetting, Setting, SettingValue, row,
    state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::queueing::{BalancingPolicy, Health, ServiceTimeDist, Setup, Workload};
use faultline_model::units::tick::Tick;
use faultline_platform::query::QueryParams;
use faultline_platform::query_values::{Choices, choice_name, parse_choice};

use super::presses::TimedPress;
use super::strings;

/// Load-balancing policies, in the order of the comparison table.
pub const RULES: Choices<BalancingPolicy> = &[
    ("chance", BalancingPolicy::Random),
    ("turns", BalancingPolicy::RoundRobin),
    ("weighted", BalancingPolicy::Weighted),
    ("client", BalancingPolicy::Sticky),
    ("two", BalancingPolicy::TwoChoices),
    ("fewest", BalancingPolicy::LeastConnections),
    ("quickest", BalancingPolicy::LeastResponseTime),
];

/// Fault injected into the first server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerFault {
    Healthy,
    /// Its first worker takes three times as long as the others.
    Slow,
    /// Fails fast: returns an error immediately.
    Fails,
}

const FAULTS: Choices<ServerFault> =
    &[("none", ServerFault::Healthy), ("slow", ServerFault::Slow), ("fails", ServerFault::Fails)];
/// Service-time multiplier of a slow server.
const SLOWNESS: u16 = 3;
const BUSY_DEFAULT: u16 = 90;
const CHECKS: Choices<Option<Tick>> = &[("off", None), ("1s", Some(Tick::SECOND))];
/// The latest time of the playhead and of a press.
pub const AT_MAX: Tick = Tick::from_secs(1_000);

/// Slider stops.
const BUSY: &[u32] = &[10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 95, 98];
const SERVERS: &[u32] = &[2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 50, 100];
const SERVERS_RANGE: [u32; 2] = [2, 100];
const WORKERS: &[u32] = &[1, 2, 3, 5, 10, 20];
const REQUESTS: &[u32] = &[10_000, 20_000, 50_000, 100_000, 200_000, 500_000];

#[derive(Debug, Clone, PartialEq)]
pub struct BalancingConfig {
    /// The policy shown in the visualisation.
    pub policy: BalancingPolicy,
    pub n: u16,
    /// Utilisation in per cent. Ignored if `arrivals` is set.
    pub busy: u16,
    /// Arrival rate, if the user entered one.
    pub arrivals: Option<Arrivals>,
    /// Mean service time of a request.
    pub service: Tick,
    /// The age from which a request is highlighted. It does not fail.
    pub timeout: Tick,
    /// Maximum age of the load information that the balancer uses.
    pub staleness: Tick,
    pub fault: ServerFault,
    /// Time between two health checks, if there are any.
    pub check_interval: Option<Tick>,
    /// Sorted by time.
    pub presses: Vec<TimedPress>,
    /// Number of requests that a server processes concurrently.
    pub workers: u16,
    /// Distribution of service times.
    pub service_time_distribution: ServiceTimeDist,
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
            policy: BalancingPolicy::Random,
            n: 10,
            busy: BUSY_DEFAULT,
            arrivals: None,
            service: Tick::from_millis(100),
            timeout: Tick::SECOND,
            staleness: Tick::ZERO,
            fault: ServerFault::Healthy,
            check_interval: None,
            presses: Vec::new(),
            workers: 1,
            service_time_distribution: ServiceTimeDist::Exponential,
            limit: 100,
            n_requests: 50_000,
            seed: 1,
            at: Tick::from_secs(6),
            trace: None,
        }
    }
}

impl BalancingConfig {
    /// Returns the model's setup for one policy.
    pub fn setup(&self, policy: BalancingPolicy) -> Setup {
        Setup {
            n_queues: self.n,
            n_servers: self.workers,
            policy,
            utilisation_percent: self.busy,
            service_time_distribution: self.service_time_distribution,
            service: self.service,
            slowness: if self.fault == ServerFault::Slow { SLOWNESS } else { 1 },
            is_failing: self.fault == ServerFault::Fails,
            staleness: self.staleness,
            n_requests: self.n_requests,
            seed: self.seed,
        }
    }

    /// Returns the model's setup for one policy, together with the arrival rate.
    pub fn workload(&self, policy: BalancingPolicy) -> Workload {
        Workload::new(self.setup(policy), self.arrivals.map(Arrivals::rate))
    }

    /// Returns what determines the runs of all policies.
    pub fn run_key(&self) -> (Workload, Health) {
        (self.workload(BalancingPolicy::Random), self.health())
    }
}

const BUSY_LENS: Lens<BalancingConfig, u16> =
    Lens { get: |config| config.busy, set: |config, busy| (config.busy, config.arrivals) = (busy, None) };

impl QueueConfig for BalancingConfig {
    const ARRIVALS: Lens<Self, Option<Arrivals>> = Lens {
        get: |config| config.arrivals,
        set: |config, arrivals| (config.busy, config.arrivals) = (BUSY_DEFAULT, arrivals),
    };
    const SERVICE: Lens<Self, Tick> = lens!(service);
    const WORK: Lens<Self, ServiceTimeDist> = lens!(service_time_distribution);
}

const SERVICE_INPUTS: ServiceInputs<BalancingConfig> = ServiceInputs {
    sentence: &[
        queue_settings::load_input(),
        SentencePart::Text(" reach "),
        SentencePart::Input(NumberInput {
            key: "n",
            range: SERVERS_RANGE,
            get: |config| config.n.into(),
            set: |config, n| config.n = n as u16,
        }),
        SentencePart::Noun(" server", " servers"),
        SentencePart::Text(". Each request takes "),
        queue_settings::service_time_input(),
        SentencePart::Text(" ms of work, and clients time out after "),
        SentencePart::Duration {
            key: "timeout",
            range_ms: TIMEOUT_RANGE_MS,
            lens: Lens { get: |config| config.timeout, set: |config, time| config.timeout = time },
        },
        SentencePart::Text(" ms."),
    ],
    is_active: |config| config.arrivals.is_some(),
    activate: |config| {
        (BalancingConfig::ARRIVALS.set)(
            config,
            Some(Arrivals::for_utilisation(config.busy, config.n_workers(), config.service)),
        )
    },
    result: |config| {
        queue_settings::utilisation(config.arrivals, config.n.into(), config.workers.into(), config.service)
    },
    replaces: &["busy", "n"],
    extra_keys: &[],
};

impl BalancingConfig {
    /// Returns the total number of workers across all servers.
    fn n_workers(&self) -> u32 {
        u32::from(self.n) * u32::from(self.workers)
    }
}

/// The fault of server 1, whose label depends on the number of workers.
struct FaultSetting;

impl SettingValue<BalancingConfig> for FaultSetting {
    fn read(&self, config: &mut BalancingConfig, text: &str) -> Result<(), String> {
        config.fault = parse_choice(text, FAULTS)?;
        Ok(())
    }

    fn write(&self, config: &BalancingConfig) -> String {
        choice_name(config.fault, FAULTS).to_owned()
    }

    fn control(&self, config: &BalancingConfig) -> Control {
        Control::Choice(FAULTS.iter().map(|(word, fault)| (*word, fault_label(*fault, config.workers))).collect())
    }
}

fn fault_label(fault: ServerFault, n_workers: u16) -> &'static str {
    match fault {
        ServerFault::Healthy => "Healthy",
        ServerFault::Slow if n_workers > 1 => "One slot 3× slower",
        ServerFault::Slow => "Three times slower",
        ServerFault::Fails => "Fails every request instantly",
    }
}

impl Config for BalancingConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("rule", "Algorithm", &ChoiceSetting { lens: lens!(policy), choices: RULES, name: strings::policy })
            .advanced_choices(&["quickest"]),
        row(
            "n",
            "Servers",
            &IntegerSetting { lens: lens!(n), min: SERVERS_RANGE[0], max: SERVERS_RANGE[1], stops: SERVERS },
        ),
        row("busy", "Utilisation (%)", &IntegerSetting { lens: BUSY_LENS, min: 10, max: 98, stops: BUSY }),
        queue_settings::load(),
        queue_settings::service_time(),
        row(
            "timeout",
            "Mark requests older than",
            &DurationSetting {
                lens: lens!(timeout),
                min: from_ms(TIMEOUT_RANGE_MS[0]),
                max: from_ms(TIMEOUT_RANGE_MS[1]),
            },
        ),
        row(
            "news",
            "Maximum age of load data",
            &DurationSetting { lens: lens!(staleness), min: Tick::ZERO, max: Tick::from_secs(10) },
        ),
        row("trouble", "Server 1", &FaultSetting),
        row(
            "check",
            "Health checks",
            &ChoiceSetting { lens: lens!(check_interval), choices: CHECKS, name: strings::check },
        ),
        row(
            "workers",
            "Concurrent requests per server",
            &IntegerSetting { lens: lens!(workers), min: 1, max: 20, stops: WORKERS },
        ),
        queue_settings::distribution(),
        row(
            "limit",
            "Limit: requests per client per minute",
            &IntegerSetting { lens: lens!(limit), min: 10, max: 1_000, stops: &[] },
        ),
        row(
            "requests",
            "Requests to simulate per algorithm",
            &IntegerSetting { lens: lens!(n_requests), min: 10_000, max: 500_000, stops: REQUESTS },
        )
        .link_only("more"),
        row("seed", "Seed", &SeedSetting { lens: lens!(seed) }).advanced("more"),
        row(FAULTS_KEY, "Crashes and restarts", &Self::PRESS_LIST),
        state_row("at", &DurationSetting { lens: lens!(at), min: Tick::ZERO, max: AT_MAX }),
    ];

    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = Some(&SERVICE_INPUTS);

    fn apply_aliases(fields: &mut QueryParams) {
        service_inputs::apply_key_aliases(fields, &[("servers", "n"), ("work", "s")]);
    }

    fingerprint_field!(trace);
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<BalancingConfig>(
            "rule=two&n=10&busy=70&news=1s&trouble=none&workers=5",
            expect![[r#"
                rule=two&busy=70&news=1s&workers=5
            "#]],
        );
    }

    #[test]
    fn service_inputs_use_the_same_keys_as_other_labs() {
        settings::check::<BalancingConfig>(
            "rule=two&load=300&servers=16&work=40ms&timeout=300ms",
            expect![[r#"
                rule=two&n=16&load=300&s=40ms&timeout=300ms
            "#]],
        );
        let (config, _) = BalancingConfig::from_query("load=300&servers=16&work=40ms");
        assert_eq!(config.workload(BalancingPolicy::Random).busy_permille(), 750);
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<BalancingConfig>(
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

    #[test]
    fn only_one_of_several_workers_is_called_slow() {
        let control = FaultSetting.control(&BalancingConfig::from_query("trouble=slow&workers=20").0);
        assert!(matches!(control, Control::Choice(choices) if choices[1].1 == "One slot 3× slower"));
    }
}
