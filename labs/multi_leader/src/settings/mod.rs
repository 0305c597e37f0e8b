//! Settings of the multi-leader lab and their query-string encoding.

pub mod presses;

use std::fmt;

use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig};
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, DURATION_FIELD, Lens, PercentSetting, Setting, SliderSetting, TextSetting, row,
};
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::multi_leader::{Conflicts, MultiLeader, Topology};
use faultline_model::protocols::version::{Dot, VersionVector};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::{NetworkSetup, Sites};
use faultline_model::sim::scenario::{Action, parse_steps};
use faultline_model::sim::world::{Routing, Setup};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{
    Choices, millionths, n_clients, parse_count, parse_duration_in, parse_latency, steps_param,
};

use super::strings;

/// Minimum and maximum number of data centres.
const SITES: (u8, u8) = (2, 3);
/// Maximum number of followers per leader.
const FOLLOWERS_MAX: u8 = 2;
/// Maximum one-way latency between data centres.
const WAN_LATENCY_MAX: Tick = Tick::from_millis(200);
/// Maximum delay between Ana's write and Cleo's in live mode.
const GAP_MAX: Tick = Tick::from_millis(12);
/// Maximum counter in the version vectors that the user compares.
pub const COUNT_MAX: u8 = 5;

const WORKLOADS: Choices<Workload> =
    &[("register", Workload::Register), ("cart", Workload::Cart), ("likes", Workload::Likes), ("text", Workload::Text)];
pub const TOPOLOGIES: Choices<Topology> =
    &[("all", Topology::AllToAll), ("ring", Topology::Ring), ("star", Topology::Star)];
const CONFLICTS: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];
const ROUTINGS: Choices<Routing> = &[("home", Routing::Sticky), ("turns", Routing::Rotate)];

/// Lens for the workload. Setting it also replaces the scenario's steps.
const WORKLOAD: Lens<MultiConfig, Workload> =
    Lens { get: |config| config.workload, set: |config, workload| *config = config.with_workload(workload) };
/// The slider moves in whole milliseconds, but a URL may contain fractions.
const WAN_LATENCY_SLIDER: Control = Control::Slider { min: 0, max: (WAN_LATENCY_MAX.0 / 1_000) as i32, unit: "ms" };

/// An example workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Workload {
    /// Writes and reads of a single value.
    Register,
    /// A shopping cart that is filled in two data centres.
    Cart,
    /// A counter that two data centres increment.
    Likes,
    /// A title that two clients edit.
    Text,
}

/// Per-leader counters of a version vector that the user edits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VectorCounts(pub [u8; SITES.1 as usize]);

#[derive(Debug, Clone, PartialEq)]
pub struct MultiConfig {
    pub workload: Workload,
    /// Number of data centres, within [`SITES`].
    pub sites: u8,
    /// Followers per data centre, up to [`FOLLOWERS_MAX`].
    pub followers: u8,
    pub topology: Topology,
    pub conflicts: Conflicts,
    /// Additional one-way latency between data centres.
    pub wan_latency: Tick,
    pub routing: Routing,
    /// One-way latency within a data centre.
    pub latency: Latency,
    /// Message loss in per cent.
    pub loss: Decimal,
    /// Message duplication in per cent.
    pub duplication: Decimal,
    /// Live mode: delay between Ana's write and Cleo's.
    pub gap: Tick,
    /// The two version vectors that the user compares.
    pub compared: (VectorCounts, VectorCounts),
    pub scenario: Scenario,
}

impl Workload {
    /// Returns the workload's default steps: an initial write replicates, two data centres update it concurrently, and
    /// both read the result.
    pub fn steps(self) -> &'static str {
        match self {
            Workload::Register => {
                "0 write c0 x=1;200 write c0 x=2;201 write c1 x=3;220 read c0 x;220 read c1 x;400 read c0 x;\
                 400 read c1 x"
            }
            Workload::Cart => {
                "0 add c0 cart=milk;200 add c0 cart=bread;201 add c1 cart=eggs;400 read c0 cart;400 read c1 cart"
            }
            Workload::Likes => {
                "0 write c0 likes=10;200 increment c0 likes=1;201 increment c1 likes=1;400 read c0 likes;\
                 400 read c1 likes"
            }
            Workload::Text => {
                "0 write c0 title=draft;200 write c0 title=dawn;201 write c1 title=dusk;400 read c0 title;\
                 400 read c1 title"
            }
        }
    }
}

impl VectorCounts {
    /// Returns the version vector of the first `sites` leaders, given `size` replicas per data centre.
    pub fn vector(self, sites: u8, size: u8) -> VersionVector {
        let mut vector = VersionVector::default();
        for (site, counter) in (0..sites).zip(self.0) {
            vector.insert(Dot { replica: site * size, counter: counter.into() });
        }
        vector
    }
}

impl Default for MultiConfig {
    fn default() -> Self {
        MultiConfig {
            workload: Workload::Register,
            sites: 2,
            followers: 1,
            topology: Topology::AllToAll,
            conflicts: Conflicts::LastWriteWins,
            wan_latency: Tick::from_millis(50),
            routing: Routing::Sticky,
            latency: Latency::Constant(Tick::MILLISECOND),
            loss: Decimal::default(),
            duplication: Decimal::default(),
            gap: Tick::from_millis(12),
            compared: COMPARED,
            scenario: Scenario::from_steps(Workload::Register.steps()),
        }
    }
}

impl MultiConfig {
    /// Returns the multi-leader protocol.
    pub fn protocol(&self) -> MultiLeader {
        MultiLeader {
            followers: self.followers,
            topology: self.topology,
            conflicts: self.conflicts,
            retry: self.retry(),
            ..MultiLeader::new(self.sites)
        }
    }

    /// Returns the protocol for the same replicas with a single leader in the first data centre. That leader replicates
    /// asynchronously and has no failover.
    pub fn one_leader(&self) -> MultiLeader {
        MultiLeader { followers: self.n_replicas() - 1, retry: self.retry(), ..MultiLeader::new(1) }
    }

    /// Returns the retransmission interval, which exceeds the round trip between data centres.
    fn retry(&self) -> Tick {
        Tick(50_000 + 3 * self.wan_latency.0)
    }

    /// Returns the assignment of replicas and clients to data centres.
    pub fn site_layout(&self) -> Sites {
        Sites { n: self.sites, size: 1 + self.followers, between: self.wan_latency }
    }

    /// Returns the replica that leads a data centre.
    pub fn leader(&self, site: u8) -> u8 {
        site * (1 + self.followers)
    }

    /// Returns the servers' names on the page. A live run has no followers.
    pub fn server_names(&self) -> &'static [&'static str] {
        let n_followers = if self.scenario.live.until.is_some() { 0 } else { self.followers };
        strings::REPLICA_NAMES[usize::from(n_followers)]
    }

    /// Returns whether this is a finite scenario about the shopping cart.
    pub fn has_cart(&self) -> bool {
        self.workload == Workload::Cart && self.scenario.live.until.is_none()
    }

    /// Returns the cluster and scenario.
    pub fn setup(&self) -> Setup {
        let network = NetworkSetup {
            latency: self.latency,
            loss_ppm: millionths(self.loss),
            duplication_ppm: millionths(self.duplication),
            sites: Some(self.site_layout()),
            ..NetworkSetup::default()
        };
        Setup {
            seed: self.scenario.seed,
            n_replicas: self.n_replicas(),
            n_clients: n_clients(&self.scenario.steps, self.sites),
            network,
            // Long enough for a round trip to a remote leader.
            client_timeout: Tick(50_000 + 3 * self.wan_latency.0),
            routing: self.routing,
            settle: self.settle(),
            steps: self.scenario.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the settling time at the end of a run. A lost update is retransmitted within two retry intervals and
    /// must then be forwarded. If nothing can be lost, there is no need to wait for that.
    fn settle(&self) -> Tick {
        let is_harmless = |action: &Action| matches!(action, Action::Request(_) | Action::Skew(..) | Action::Slow(..));
        if millionths(self.loss) == 0 && self.scenario.steps.iter().all(|step| is_harmless(&step.action)) {
            Tick(self.wan_latency.0 / 2)
        } else {
            Tick(4 * self.retry().0)
        }
    }

    /// Returns the configuration without the settings that do not affect the runs: the compared vectors and the
    /// playhead position.
    pub fn run_key(&self) -> Self {
        MultiConfig { compared: COMPARED, workload: Workload::Register, ..self.without_playhead() }
    }

    /// Returns whether a link has given the vectors to compare.
    pub fn compares_own_vectors(&self) -> bool {
        self.compared != COMPARED
    }

    /// Returns how many entries of the compared vectors count: one for each leader, and any further one that is set.
    pub fn n_compared(&self) -> u8 {
        let (VectorCounts([.., a]), VectorCounts([.., b])) = self.compared;
        if a > 0 || b > 0 { SITES.1 } else { self.sites }
    }

    /// Returns the two version vectors that the user compares.
    pub fn compared_vectors(&self) -> [VersionVector; 2] {
        [self.compared.0, self.compared.1].map(|counts| counts.vector(self.n_compared(), 1 + self.followers))
    }

    /// Returns the configuration with another workload and that workload's steps.
    pub fn with_workload(&self, workload: Workload) -> Self {
        let mut config = MultiConfig { workload, ..self.without_playhead() };
        config.scenario.steps = parse_steps(workload.steps()).0;
        config
    }
}

impl SimConfig for MultiConfig {
    const LIVE_QUERY: &'static str = "live=156ms&followers=0&between=0ms&lat=10ms&do=";

    fn n_replicas(&self) -> u8 {
        self.sites * (1 + self.followers)
    }

    /// Starts the playhead at the end of a custom scenario. In a built-in workload, starts it while both updates are in
    /// flight.
    fn default_playhead(&self, end: Tick) -> Tick {
        let is_default = steps_param(&self.scenario.steps, self.workload.steps()).is_none();
        if is_default { Tick::from_millis(226) } else { end }
    }
}

/// The default vectors to compare, which are concurrent.
const COMPARED: (VectorCounts, VectorCounts) = (VectorCounts([2, 1, 0]), VectorCounts([1, 2, 0]));

impl Config for MultiConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::live_setting(),
        row("story", "Example", &ChoiceSetting { lens: WORKLOAD, choices: WORKLOADS, name: workload_label }),
        row("sites", "Data centres", &SliderSetting { lens: lens!(sites), min: SITES.0, max: |_| SITES.1 }),
        row(
            "followers",
            "Followers in each data centre",
            &SliderSetting { lens: lens!(followers), min: 0, max: |_| FOLLOWERS_MAX },
        ),
        row(
            "topology",
            "Topology",
            &ChoiceSetting { lens: lens!(topology), choices: TOPOLOGIES, name: strings::topology },
        ),
        row(
            "conflicts",
            "Conflict resolution",
            &ChoiceSetting { lens: lens!(conflicts), choices: CONFLICTS, name: strings::conflicts },
        ),
        row(
            "between",
            strings::WAN_LATENCY,
            &TextSetting {
                lens: lens!(wan_latency),
                parse: parse_wan_latency,
                format: |latency| latency.compact(),
                control: WAN_LATENCY_SLIDER,
            },
        ),
        row(
            "ask",
            "Clients send requests to",
            &ChoiceSetting { lens: lens!(routing), choices: ROUTINGS, name: routing_label },
        ),
        row(
            "lat",
            "Latency inside a data centre",
            &TextSetting {
                lens: lens!(latency),
                parse: parse_latency,
                format: Latency::to_string,
                control: DURATION_FIELD,
            },
        )
        .hint("1ms, 2ms..8ms, exp 5ms. A message to another data centre also takes the delay set above."),
        row("loss", "Lost messages, in percent", &PercentSetting { lens: lens!(loss) }).advanced("network"),
        row("dup", "Duplicated messages, in percent", &PercentSetting { lens: lens!(duplication) }).advanced("network"),
        row(
            "a",
            "Version A to compare",
            &TextSetting {
                lens: lens!(compared.0),
                parse: parse_counts,
                format: VectorCounts::to_string,
                control: Control::Hidden,
            },
        ),
        row(
            "b",
            "Version B to compare",
            &TextSetting {
                lens: lens!(compared.1),
                parse: parse_counts,
                format: VectorCounts::to_string,
                control: Control::Hidden,
            },
        ),
        scenario::seed().advanced("network"),
        scenario::steps(),
        scenario::at(),
        row(
            "gap",
            "Time between writes",
            &TextSetting {
                lens: lens!(gap),
                parse: |text| parse_duration_in(text, Tick::ZERO, GAP_MAX),
                format: |gap| format!("{}ms", gap.0 / 1_000),
                control: Control::Slider { min: 0, max: (GAP_MAX.0 / 1_000) as i32, unit: "ms" },
            },
        ),
        live_params::changes_setting(),
    ];

    const TIMED_KEYS: &'static [&'static str] = &["gap", "conflicts"];

    scenario_field!(scenario);
}

/// Returns the label of a workload.
fn workload_label(workload: Workload) -> &'static str {
    match workload {
        Workload::Register => "a value",
        Workload::Cart => "a shopping cart",
        Workload::Likes => "likes",
        Workload::Text => "a title",
    }
}

/// Returns the label of a request-routing policy.
fn routing_label(routing: Routing) -> &'static str {
    match routing {
        Routing::Rotate => "each leader in turn",
        _ => "the local leader, if it is up",
    }
}

fn parse_wan_latency(text: &str) -> Result<Tick, String> {
    parse_duration_in(text, Tick::ZERO, WAN_LATENCY_MAX)
}

/// Parses counters such as `2.1`. Omitted counters are zero.
fn parse_counts(text: &str) -> Result<VectorCounts, String> {
    let mut counts = [0; SITES.1 as usize];
    let mut parts = text.split('.');
    for (count, part) in counts.iter_mut().zip(&mut parts) {
        *count = parse_count(part, 0, COUNT_MAX)?;
    }
    match parts.next() {
        None => Ok(VectorCounts(counts)),
        Some(_) => Err(format!("expected a number for each of three leaders, such as 2.1.0, not `{}`", truncate(text))),
    }
}

/// Formats as `2.1.0`.
impl fmt::Display for VectorCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [first, second, third] = self.0;
        write!(f, "{first}.{second}.{third}")
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;
    use faultline_model::protocols::version::CausalOrder;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<MultiConfig>(
            "sites=2&followers=1&between=0.05s&conflicts=merge&ask=home&a=2.1&lat=1ms",
            expect![[r#"
            conflicts=merge
        "#]],
        );
        settings::check::<MultiConfig>(
            "story=cart&sites=3&do=0 crash r2&at=12ms&b=0.0.5",
            expect![[r#"
            story=cart&sites=3&b=0.0.5&do=0+crash+r2&at=12ms
        "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<MultiConfig>(
            "story=x&sites=4&followers=3&topology=line&conflicts=no&between=1s&ask=me&lat=fast&loss=101&a=1.2.3.4&b=9&c=1",
            expect![[r#"

                story: expected register, cart, likes, text, not `x`; used register instead
                sites: expected a number from 2 to 3, not `4`; used 2 instead
                followers: expected a number from 0 to 2, not `3`; used 1 instead
                topology: expected all, ring, star, not `line`; used all instead
                conflicts: expected lww, siblings, merge, not `no`; used lww instead
                between: expected a duration from 0s to 200ms, not `1s`; used 50ms instead
                ask: expected home, turns, not `me`; used home instead
                lat: expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`, not `fast`; used 1ms instead
                loss: expected a percentage from 0 to 100, such as 99.9, not `101`; used 0 instead
                a: expected a number for each of three leaders, such as 2.1.0, not `1.2.3.4`; used 2.1.0 instead
                b: expected a number from 0 to 5, not `9`; used 1.2.0 instead
                c: this page has no such setting and ignored it; it knows live, story, sites, followers, topology, conflicts, between, ask, lat, loss, dup, a, b, seed, do, at, gap, set, trace"#]],
        );
    }

    #[test]
    fn choosing_a_workload_sets_its_steps() {
        for (key, workload) in WORKLOADS {
            assert_eq!(parse_steps(workload.steps()).1, [], "{key}");
            let config = MultiConfig::default().with_workload(*workload);
            assert_eq!(config, MultiConfig::from_query(&format!("story={key}")).0);
        }
    }

    #[test]
    fn client_timeout_allows_for_a_remote_leader() {
        for latency in ["0ms", "200ms"] {
            let config = MultiConfig::from_query(&format!("between={latency}")).0;
            assert!(config.setup().client_timeout.0 > 2 * config.wan_latency.0 + 10_000);
        }
    }

    #[test]
    fn vectors_cover_only_existing_leaders() {
        let compare = |sites| {
            let (a, b) = (VectorCounts([1, 1, 0]), VectorCounts([1, 0, 1]));
            a.vector(sites, 2).compare(&b.vector(sites, 2))
        };
        assert_eq!((compare(2), compare(3)), (CausalOrder::After, CausalOrder::Concurrent));
    }

    #[test]
    fn a_third_entry_is_compared_even_with_two_leaders() {
        for (query, n_entries, order) in [
            ("a=2.1.0&b=2.0.1", 3, CausalOrder::Concurrent),
            ("a=2.1.0&b=2.0.0", 2, CausalOrder::After),
            ("sites=3&a=2.1&b=2.0", 3, CausalOrder::After),
        ] {
            let config = MultiConfig::from_query(query).0;
            let [a, b] = config.compared_vectors();
            assert_eq!((config.n_compared(), a.compare(&b)), (n_entries, order), "{query}");
        }
    }
}
