//! Settings of the failure-detector lab and their query-string encoding.

mod presses;

use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig};
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, DURATION_FIELD, DurationSetting, IntegerSetting, PercentSetting, Setting,
    SettingValue, SliderSetting, TextSetting, row, state_row,
};
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::membership::formulas::{Intervals, shortest_suspicion};
use faultline_model::protocols::membership::large_cluster::NODES_MAX;
use faultline_model::protocols::membership::{Detector, Membership, Swim};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::world::Setup;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::ids::REPLICAS_MAX;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{Choices, millionths, parse_latency, steps_param};

use super::strings;

/// The default scenario: one node crashes.
const STEPS: &str = "1300 crash r3";
/// Event limit of a run. It is high because all-to-all heartbeats generate many events.
const N_EVENTS_MAX: usize = 300_000;

/// The failure detector: SWIM, heartbeats with a fixed timeout, or phi accrual.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DetectorKind {
    Swim,
    Timeout,
    Accrual,
}

const DETECTORS: Choices<DetectorKind> =
    &[("swim", DetectorKind::Swim), ("timeout", DetectorKind::Timeout), ("phi", DetectorKind::Accrual)];
const INTERVALS: Choices<Intervals> = &[("normal", Intervals::Normal), ("exponential", Intervals::Exponential)];

/// Who watches the servers of a live run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Watcher {
    /// Every server watches the others. This is the default, because released live links rely on it.
    All,
    Monitor,
}

const WATCHERS: Choices<Watcher> = &[("all", Watcher::All), ("monitor", Watcher::Monitor)];

#[derive(Debug, Clone, PartialEq)]
pub struct MembershipConfig {
    /// Number of nodes, from 3 to [`REPLICAS_MAX`].
    pub servers: u8,
    pub detector: DetectorKind,
    pub watcher: Watcher,
    /// SWIM: number of nodes asked to probe indirectly.
    pub helpers: u8,
    /// SWIM: suspicion multiplier, which scales the minimum suspicion timeout in protocol periods.
    pub suspicion_multiplier: u8,
    /// Time between probes or heartbeats.
    pub interval: Tick,
    /// SWIM: time to wait for an ack before probing indirectly.
    pub ack_timeout: Tick,
    /// SWIM: number of nodes told in each round of gossip.
    pub fanout: u8,
    /// SWIM: time between rounds of gossip.
    pub gossip_interval: Tick,
    /// Timeout of the fixed-timeout detector.
    pub heartbeat_timeout: Tick,
    /// Phi accrual: the suspicion level at which a node is declared dead.
    pub phi: u8,
    /// Phi accrual: the assumed distribution of heartbeat inter-arrival times.
    pub intervals: Intervals,
    pub latency: Latency,
    /// Message loss in per cent.
    pub loss: Decimal,
    /// Size of the large cluster that the run is compared with.
    pub large_cluster_size: u32,
    pub scenario: Scenario,
}

impl Default for MembershipConfig {
    fn default() -> Self {
        let Swim { timeout, n_helpers, suspicion_multiplier, gossip, fanout } = Swim::default();
        MembershipConfig {
            servers: 10,
            detector: DetectorKind::Swim,
            watcher: Watcher::All,
            helpers: n_helpers,
            suspicion_multiplier,
            interval: Tick::SECOND,
            ack_timeout: timeout,
            fanout,
            gossip_interval: gossip,
            heartbeat_timeout: Tick::from_secs(5),
            phi: 8,
            intervals: Intervals::Normal,
            latency: Latency::Uniform { min: Tick::from_millis(1), max: Tick::from_millis(10) },
            loss: Decimal::default(),
            large_cluster_size: 100,
            scenario: Scenario::from_steps(STEPS),
        }
    }
}

impl MembershipConfig {
    /// Returns whether this is a live run with one monitor.
    pub fn has_monitor(&self) -> bool {
        self.watcher == Watcher::Monitor && self.scenario.live.until.is_some()
    }

    /// Returns the probability that a message is lost.
    pub fn loss_probability(&self) -> f64 {
        f64::from(millionths(self.loss)) / 1e6
    }

    /// Returns SWIM's parameters.
    pub fn swim(&self) -> Swim {
        Swim {
            timeout: self.ack_timeout,
            n_helpers: self.helpers,
            suspicion_multiplier: self.suspicion_multiplier,
            gossip: self.gossip_interval,
            fanout: self.fanout,
        }
    }

    /// Returns the membership protocol.
    pub fn protocol(&self) -> Membership {
        let detector = match self.detector {
            DetectorKind::Swim => Detector::Swim(self.swim()),
            DetectorKind::Timeout => Detector::Timeout(self.heartbeat_timeout),
            DetectorKind::Accrual => Detector::Accrual { phi: self.phi, intervals: self.intervals },
        };
        Membership { n: self.servers, detector, interval: self.interval }
    }

    /// Returns the cluster and scenario. The run continues until all nodes are likely to have detected the last fault.
    pub fn setup(&self) -> Setup {
        let network =
            NetworkSetup { latency: self.latency, loss_ppm: millionths(self.loss), ..NetworkSetup::default() };
        let detection_time = match self.detector {
            DetectorKind::Swim => {
                shortest_suspicion(self.suspicion_multiplier, self.servers.into(), self.interval).0 * 3 / 2
            }
            DetectorKind::Timeout => self.heartbeat_timeout.0,
            // With exponential inter-arrival times, each unit of φ takes ln 10 intervals.
            DetectorKind::Accrual => self.interval.0 * u64::from(self.phi) * 5 / 2,
        };
        Setup {
            seed: self.scenario.seed,
            n_replicas: self.servers,
            n_clients: 0,
            network,
            settle: Tick(6 * self.interval.0 + detection_time),
            n_events_max: N_EVENTS_MAX,
            steps: self.scenario.steps.clone(),
            ..Setup::default()
        }
    }
}

impl SimConfig for MembershipConfig {
    const LIVE_QUERY: &'static str =
        "live=300ms&watch=monitor&every=100ms&silence=250ms&lat=65ms..85ms&loss=10&seed=4&do=";

    fn n_replicas(&self) -> u8 {
        self.servers
    }

    /// Starts the playhead at the end of a custom scenario. In the default one, starts it while the first nodes suspect
    /// the crashed node.
    fn default_playhead(&self, end: Tick) -> Tick {
        let is_default = steps_param(&self.scenario.steps, STEPS).is_none();
        if is_default { Tick::from_millis(3_500) } else { end }
    }
}

/// The `live` setting, for which `on` means all-to-all heartbeats, as released links expect.
struct LiveValue;

impl SettingValue<MembershipConfig> for LiveValue {
    fn read(&self, config: &mut MembershipConfig, text: &str) -> Result<(), String> {
        const ALL_TO_ALL: &str = "live=1s&servers=5&way=timeout&every=100ms&silence=300ms&lat=20ms..40ms&do=";
        match text {
            "on" | "" => *config = MembershipConfig::from_query(ALL_TO_ALL).0,
            text => live_params::live_setting().value.read(config, text)?,
        }
        Ok(())
    }

    fn write(&self, config: &MembershipConfig) -> String {
        live_params::live_setting().value.write(config)
    }

    fn control(&self, _: &MembershipConfig) -> Control {
        Control::Hidden
    }
}

impl Config for MembershipConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        state_row("live", &LiveValue),
        row("servers", "Servers", &SliderSetting { lens: lens!(servers), min: 3, max: |_| REPLICAS_MAX }),
        row("way", "Protocol", &ChoiceSetting { lens: lens!(detector), choices: DETECTORS, name: detector_label })
            .advanced_choices(&["phi"]),
        row("helpers", "Indirect probes (helpers)", &SliderSetting { lens: lens!(helpers), min: 0, max: |_| 5 }),
        row(
            "patience",
            "Suspicion timeout (× interval)",
            &SliderSetting { lens: lens!(suspicion_multiplier), min: 0, max: |_| 10 },
        ),
        row(
            "every",
            "Heartbeat or probe interval",
            &DurationSetting { lens: lens!(interval), min: Tick::from_millis(100), max: Tick::from_secs(10) },
        ),
        row(
            "answer",
            "Probe timeout, before the helpers try",
            &DurationSetting { lens: lens!(ack_timeout), min: Tick::from_millis(10), max: Tick::from_secs(10) },
        ),
        row(
            "fanout",
            "Gossip fan-out: servers told in each round",
            &SliderSetting { lens: lens!(fanout), min: 1, max: |_| 5 },
        ),
        row(
            "gossip",
            "Time between rounds of gossip",
            &DurationSetting { lens: lens!(gossip_interval), min: Tick::from_millis(100), max: Tick::from_secs(2) },
        ),
        row(
            "silence",
            strings::HEARTBEAT_TIMEOUT,
            &DurationSetting { lens: lens!(heartbeat_timeout), min: Tick::from_millis(100), max: Tick::MINUTE },
        ),
        row("phi", "Threshold (φ)", &SliderSetting { lens: lens!(phi), min: 1, max: |_| 16 }),
        row(
            "assume",
            "Times between heartbeats are assumed to be",
            &ChoiceSetting { lens: lens!(intervals), choices: INTERVALS, name: intervals_label },
        ),
        row(
            "lat",
            "Latency",
            &TextSetting {
                lens: lens!(latency),
                parse: parse_latency,
                format: Latency::to_string,
                control: DURATION_FIELD,
            },
        )
        .hint("10ms, 5ms..40ms (uniform), exp 10ms (exponential)"),
        row("loss", "Message loss (%)", &PercentSetting { lens: lens!(loss) }).advanced("network"),
        row(
            "crowd",
            "Servers in the larger cluster",
            &IntegerSetting {
                lens: lens!(large_cluster_size),
                min: 3,
                max: NODES_MAX,
                stops: &[10, 30, 100, 300, 1_000],
            },
        ),
        scenario::seed().advanced("network"),
        scenario::steps(),
        scenario::at(),
        live_params::changes_setting(),
        row("watch", strings::WATCHER, &ChoiceSetting { lens: lens!(watcher), choices: WATCHERS, name: watcher_label }),
    ];

    const TIMED_KEYS: &'static [&'static str] = &["silence"];

    scenario_field!(scenario);
}

fn detector_label(detector: DetectorKind) -> &'static str {
    match detector {
        DetectorKind::Swim => "SWIM: probes and gossip",
        DetectorKind::Timeout => "Heartbeats with a fixed timeout",
        DetectorKind::Accrual => "Heartbeats with φ accrual",
    }
}

fn intervals_label(intervals: Intervals) -> &'static str {
    match intervals {
        Intervals::Normal => "near their mean (normal)",
        Intervals::Exponential => "anything (exponential)",
    }
}

fn watcher_label(watcher: Watcher) -> &'static str {
    strings::EXAMPLES[usize::from(watcher == Watcher::All)].1
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<MembershipConfig>(
            "servers=10&way=phi&helpers=3&every=1s&crowd=1000&do=1 crash r1",
            expect![[r#"
            way=phi&crowd=1000&do=1+crash+r1
        "#]],
        );
        assert_eq!(MembershipConfig::default().to_query(), "");
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<MembershipConfig>(
            "servers=99&way=luck&every=1ms&loss=200&crowd=2&do=1 bury r0",
            expect![[r#"
            do=
            servers: expected a number from 3 to 25, not `99`; used 10 instead
            way: expected swim, timeout, phi, not `luck`; used swim instead
            every: expected a duration from 100ms to 10s, not `1ms`; used 1s instead
            loss: expected a percentage from 0 to 100, such as 99.9, not `200`; used 0 instead
            crowd: expected a whole number from 3 to 1000, not `2`; used 100 instead
            do: step 1, `1 bury r0`: expected an action such as `crash r2`, not `bury`; there are crash, restart, stand, slow, skew, partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment"#]],
        );
    }
}
