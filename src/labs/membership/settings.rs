//! Settings of the failure-detector lab and their query-string encoding.

use faultline_model::decimal::Decimal;
use faultline_model::ids::REPLICAS_MAX;
use faultline_model::maths::latency::Latency;
use faultline_model::maths::membership::{Intervals, shortest_suspicion};
use faultline_model::network::NetworkSetup;
use faultline_model::protocols::membership::large_cluster::NODES_MAX;
use faultline_model::protocols::membership::{Detector, Membership, Swim};
use faultline_model::tick::Tick;
use faultline_model::world::Setup;

use super::strings;
use crate::lab_kit::setting::{
    Choice, Config, Count, FIELD, Percent, Setting, Span, Text, Whole, keeps_trace, place, row,
};
use crate::lab_kit::sim::live_params;
use crate::lab_kit::sim::scenario::{self, Script, Scripted};
use crate::platform::query_values::{Choices, millionths, parse_latency, steps_pair};

/// The default scenario: one node crashes.
const STEPS: &str = "1300 crash r3";
/// Event limit of a run. It is high because all-to-all heartbeats generate many events.
const N_EVENTS_MAX: usize = 300_000;

/// The failure detector: SWIM, heartbeats with a fixed timeout, or phi accrual.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    Swim,
    TimeOut,
    Accrual,
}

const WAYS: Choices<Way> = &[("swim", Way::Swim), ("timeout", Way::TimeOut), ("phi", Way::Accrual)];
const INTERVALS: Choices<Intervals> = &[("normal", Intervals::Normal), ("exponential", Intervals::Exponential)];

#[derive(Debug, Clone, PartialEq)]
pub struct MembershipConfig {
    /// Number of nodes, from 3 to [`REPLICAS_MAX`].
    pub servers: u8,
    pub way: Way,
    /// SWIM: number of nodes asked to probe indirectly.
    pub helpers: u8,
    /// SWIM: suspicion multiplier, which scales the minimum suspicion timeout in protocol periods.
    pub patience: u8,
    /// Time between probes or heartbeats.
    pub interval: Tick,
    /// SWIM: time to wait for an ack before probing indirectly.
    pub answer: Tick,
    /// Timeout of the fixed-timeout detector.
    pub silence: Tick,
    /// Phi accrual: the suspicion level at which a node is declared dead.
    pub phi: u8,
    /// Phi accrual: the assumed distribution of heartbeat inter-arrival times.
    pub intervals: Intervals,
    pub latency: Latency,
    /// Message loss in per cent.
    pub loss: Decimal,
    /// Size of the large cluster that the run is compared with.
    pub crowd: u32,
    pub script: Script,
}

impl Default for MembershipConfig {
    fn default() -> Self {
        let Swim { timeout, n_helpers, patience, .. } = Swim::default();
        MembershipConfig {
            servers: 10,
            way: Way::Swim,
            helpers: n_helpers,
            patience,
            interval: Tick::SECOND,
            answer: timeout,
            silence: Tick(5 * Tick::SECOND.0),
            phi: 8,
            intervals: Intervals::Normal,
            latency: Latency::Uniform { min: Tick(1_000), max: Tick(10_000) },
            loss: Decimal::default(),
            crowd: 100,
            script: Script::of(STEPS),
        }
    }
}

impl MembershipConfig {
    /// Returns SWIM's parameters.
    pub fn swim(&self) -> Swim {
        Swim { timeout: self.answer, n_helpers: self.helpers, patience: self.patience, ..Swim::default() }
    }

    /// Returns the membership protocol.
    pub fn protocol(&self) -> Membership {
        let detector = match self.way {
            Way::Swim => Detector::Swim(self.swim()),
            Way::TimeOut => Detector::TimeOut(self.silence),
            Way::Accrual => Detector::Accrual { phi: self.phi, intervals: self.intervals },
        };
        Membership { n: self.servers, detector, interval: self.interval }
    }

    /// Returns the cluster and scenario. The run continues until all nodes are likely to have detected the last fault.
    pub fn setup(&self) -> Setup {
        let network =
            NetworkSetup { latency: self.latency, loss_ppm: millionths(self.loss), ..NetworkSetup::default() };
        let lasts = match self.way {
            Way::Swim => shortest_suspicion(self.patience, self.servers.into(), self.interval).0 * 3 / 2,
            Way::TimeOut => self.silence.0,
            // With exponential inter-arrival times, each unit of φ takes ln 10 intervals.
            Way::Accrual => self.interval.0 * u64::from(self.phi) * 5 / 2,
        };
        Setup {
            seed: self.script.seed,
            n_replicas: self.servers,
            n_clients: 0,
            network,
            settle: Tick(6 * self.interval.0 + lasts),
            n_events_max: N_EVENTS_MAX,
            steps: self.script.steps.clone(),
            ..Setup::default()
        }
    }
}

impl Scripted for MembershipConfig {
    const LIVING: &'static str = "live=1s&servers=5&way=timeout&every=100ms&silence=300ms&lat=20ms..40ms&do=";

    fn script(&self) -> &Script {
        &self.script
    }

    fn script_mut(&mut self) -> &mut Script {
        &mut self.script
    }

    fn n_replicas(&self) -> u8 {
        self.servers
    }

    /// Starts the playhead at the end of a custom scenario. In the default one, starts it while the first nodes suspect
    /// the crashed node.
    fn opening(&self, end: Tick) -> Tick {
        let is_default = steps_pair(&self.script.steps, STEPS).is_none();
        if is_default { Tick(3_500_000) } else { end }
    }
}

impl Config for MembershipConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::until(),
        row("servers", strings::SERVERS, &Count { place: place!(servers), min: 3, max: |_| REPLICAS_MAX }),
        row("way", strings::WAY, &Choice { place: place!(way), choices: WAYS, name: strings::way }),
        row("helpers", strings::HELPERS, &Count { place: place!(helpers), min: 0, max: |_| 5 }),
        row("patience", strings::PATIENCE, &Count { place: place!(patience), min: 0, max: |_| 10 }),
        row(
            "every",
            strings::EVERY,
            &Span { place: place!(interval), min: Tick(100_000), max: Tick(10 * Tick::SECOND.0) },
        ),
        row(
            "answer",
            strings::ANSWER,
            &Span { place: place!(answer), min: Tick(10_000), max: Tick(10 * Tick::SECOND.0) },
        ),
        row("silence", strings::SILENCE, &Span { place: place!(silence), min: Tick(100_000), max: Tick::MINUTE }),
        row("phi", strings::PHI, &Count { place: place!(phi), min: 1, max: |_| 16 }),
        row(
            "assume",
            strings::INTERVALS,
            &Choice { place: place!(intervals), choices: INTERVALS, name: strings::intervals },
        ),
        row(
            "lat",
            strings::LATENCY,
            &Text { place: place!(latency), parse: parse_latency, show: Latency::to_string, control: FIELD },
        )
        .hint(strings::LATENCY_HINT),
        row("loss", strings::LOSS, &Percent { place: place!(loss) }),
        row(
            "crowd",
            strings::CROWD_SIZE,
            &Whole { place: place!(crowd), min: 3, max: NODES_MAX, stops: &[10, 30, 100, 300, 1_000] },
        ),
        scenario::seed(),
        scenario::steps(),
        scenario::at(),
        live_params::changes(),
    ];

    keeps_trace!(script.trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<MembershipConfig>(
            "servers=10&way=phi&helpers=3&every=1s&crowd=1000&do=1 crash r1",
            expect![[r#"
            way=phi&crowd=1000&do=1+crash+r1
        "#]],
        );
        assert_eq!(MembershipConfig::default().to_query(), "");
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<MembershipConfig>(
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

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((servers|way|helpers|patience|every|answer|silence|phi|assume|lat|loss|crowd|seed|do|at|trace)=[a-z0-9 .;=-]{0,12}&?){0,8}"
        ) {
            testing::survives_its_link::<MembershipConfig>(&query)?;
        }
    }
}
