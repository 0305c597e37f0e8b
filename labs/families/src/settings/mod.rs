//! Settings of the replication strategies lab and their query-string encoding.

pub mod cases;
mod workload;

use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig};
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, DURATION_FIELD, DurationSetting, Lens, OFF_ON, PercentSetting, Setting, SliderSetting,
    TextSetting, row, state_row,
};
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::leaderless::{Leaderless, Repair};
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::single_leader::{Failover, SingleLeader};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::{NetworkSetup, Sites};
use faultline_model::sim::world::{Routing, Setup};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{Choices, n_clients, parse_builtin, parse_latency};

use self::cases::{Case, RunValue};

/// Number of data centres, each with one replica and one client.
pub const SITES: u8 = 3;
/// Maximum one-way latency between data centres.
const WAN_LATENCY_MAX: Tick = Tick::from_millis(500);
/// The default scenario: clients write, one data centre is partitioned off while both sides keep writing, the partition
/// heals, and clients read.
const STEPS: &str = "0 write c0 x=1;200 write c1 y=1;400 read c2 x;600 partition r2 c2 | r0 r1 c0 c1;\
     620 write c0 x=2;650 write c2 x=3;650 read c2 y;1200 heal;1700 read c1 x;1900 read c2 x";

const CONFLICTS: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];

const CLIENTS: Choices<Clients> =
    &[("fixed", Clients::Fixed), ("turns", Clients::InTurn), ("together", Clients::Together)];

/// The workload of a live run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Clients {
    /// Only Ana writes, and each client keeps to its own server even while it is down.
    Fixed,
    /// Ana writes, Ben reads, and then Ben writes.
    InTurn,
    /// Ana and Ben write concurrently, and then Ben reads.
    Together,
}

#[derive(Debug, Clone, PartialEq)]
pub struct FamiliesConfig {
    pub clients: Clients,
    /// Additional one-way latency between data centres.
    pub wan_latency: Tick,
    pub latency: Latency,
    /// Single-leader: number of followers that must acknowledge a write.
    pub acks: u8,
    /// Single-leader: whether followers replace an unresponsive leader.
    pub has_failover: bool,
    /// Leaderless: read quorum.
    pub r: u8,
    /// Leaderless: write quorum.
    pub w: u8,
    /// Multi-leader and leaderless: how concurrent writes are resolved.
    pub conflicts: Conflicts,
    /// Percentage of operations that are writes. Used only by the throughput formula.
    pub writes: Decimal,
    pub scenario: Scenario,
}

impl Default for FamiliesConfig {
    fn default() -> Self {
        FamiliesConfig {
            clients: Clients::Fixed,
            wan_latency: Tick::from_millis(40),
            latency: Latency::Constant(Tick::MILLISECOND),
            acks: 1,
            has_failover: true,
            r: 2,
            w: 2,
            conflicts: Conflicts::LastWriteWins,
            writes: parse_builtin("10"),
            scenario: Scenario::from_steps(STEPS),
        }
    }
}

impl FamiliesConfig {
    /// Returns the single-leader protocol, with the leader in the first data centre.
    pub fn single_leader(&self) -> SingleLeader {
        let failover = Failover {
            ping: Tick::from_millis(100),
            timeout: self.peer_timeout(),
            majority: true,
            fencing: true,
            startup: Tick::ZERO,
        };
        SingleLeader {
            acks: self.acks,
            failover: self.has_failover.then_some(failover),
            retry: self.peer_timeout(),
            ..SingleLeader::new(SITES)
        }
    }

    /// Returns the multi-leader protocol, with a leader in each data centre.
    pub fn multi_leader(&self) -> MultiLeader {
        MultiLeader { conflicts: self.conflicts, ..MultiLeader::new(SITES) }
    }

    /// Returns the leaderless protocol, with quorums over the three replicas.
    pub fn leaderless(&self) -> Leaderless {
        Leaderless {
            conflicts: self.conflicts,
            repair: Repair::Async,
            has_hints: true,
            timeout: Tick(2 * self.peer_timeout().0),
            hint_after: self.peer_timeout(),
            ..Leaderless::new(SITES, self.r, self.w)
        }
    }

    /// Returns the cluster and scenario, which all strategies share.
    pub fn setup(&self) -> Setup {
        let sites = Sites { n: SITES, size: 1, between: self.wan_latency };
        let network = NetworkSetup { latency: self.latency, sites: Some(sites), ..NetworkSetup::default() };
        Setup {
            seed: self.scenario.seed,
            n_replicas: SITES,
            n_clients: n_clients(&self.scenario.steps, SITES),
            network,
            client_timeout: Tick(2 * self.peer_timeout().0 + 10_000),
            routing: Routing::Sticky,
            settle: Tick(3 * self.peer_timeout().0),
            steps: self.scenario.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the time after which a replica suspects a peer: three round trips, but at least 60 ms.
    pub fn peer_timeout(&self) -> Tick {
        Tick((6 * self.wan_latency.0).max(60_000))
    }

    /// Sets the distance between the data centres. A case of the scorecard is timed afresh, so that it stays that case.
    fn set_wan_latency(&mut self, latency: Tick) {
        let case = Case::of(self);
        self.wan_latency = latency;
        if let Some(case) = case {
            self.scenario.steps = case.steps(self);
        }
    }

    /// Returns the configuration without the settings that do not affect the runs.
    pub fn run_key(&self) -> Self {
        FamiliesConfig { writes: Decimal::default(), ..self.without_playhead() }
    }
}

impl SimConfig for FamiliesConfig {
    const LIVE_QUERY: &'static str = "live=190ms&between=20ms&acks=0&clients=turns&do=";

    fn n_replicas(&self) -> u8 {
        SITES
    }

    fn default_playhead(&self, end: Tick) -> Tick {
        end
    }
}

impl Config for FamiliesConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::live_setting(),
        row(
            "between",
            "One-way delay between data centres",
            &DurationSetting {
                lens: Lens { get: |config: &Self| config.wan_latency, set: Self::set_wan_latency },
                min: Tick::ZERO,
                max: WAN_LATENCY_MAX,
            },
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
        .hint("1ms, 1ms..4ms, exp 2ms, lnkd-ssd"),
        row(
            "acks",
            "Single-leader: synchronous followers",
            &SliderSetting { lens: lens!(acks), min: 0, max: |_| SITES - 1 },
        ),
        row(
            "failover",
            "Single-leader: failover",
            &ChoiceSetting { lens: lens!(has_failover), choices: OFF_ON, name: switch_label },
        ),
        row("r", "Leaderless: read quorum (R)", &SliderSetting { lens: lens!(r), min: 1, max: |_| SITES }),
        row("w", "Leaderless: write quorum (W)", &SliderSetting { lens: lens!(w), min: 1, max: |_| SITES }),
        row(
            "conflicts",
            "Conflict resolution",
            &ChoiceSetting { lens: lens!(conflicts), choices: CONFLICTS, name: conflicts_label },
        ),
        row("writes", "Writes among all operations, in percent", &PercentSetting { lens: lens!(writes) }),
        row(
            "clients",
            "Clients of the live run",
            &ChoiceSetting { lens: lens!(clients), choices: CLIENTS, name: clients_label },
        )
        .link_only("settings"),
        scenario::seed().advanced("settings"),
        state_row("run", &RunValue),
        scenario::steps(),
        scenario::at(),
        live_params::changes_setting(),
    ];

    const TIMED_KEYS: &'static [&'static str] = &["acks", "w", "r"];

    scenario_field!(scenario);
}

/// Returns the label of an on/off setting.
fn switch_label(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}

/// Returns the label of a conflict-resolution strategy.
fn conflicts_label(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge the carts",
    }
}

/// Returns the label of a live workload.
fn clients_label(clients: Clients) -> &'static str {
    match clients {
        Clients::Fixed => "only Ana writes, always to A",
        Clients::InTurn => "Ana and Ben write in turn",
        Clients::Together => "Ana and Ben write at once",
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<FamiliesConfig>(
            "between=0.04s&acks=0&r=2&do=0 crash r0",
            expect![[r#"
            acks=0&do=0+crash+r0
        "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<FamiliesConfig>(
            "between=1s&acks=3&failover=maybe&r=0&writes=101&speed=9",
            expect![[r#"

                between: expected a duration from 0s to 500ms, not `1s`; used 40ms instead
                acks: expected a number from 0 to 2, not `3`; used 1 instead
                failover: expected off, on, not `maybe`; used on instead
                r: expected a number from 1 to 3, not `0`; used 2 instead
                writes: expected a percentage from 0 to 100, such as 99.9, not `101`; used 10 instead
                speed: this page has no such setting and ignored it; it knows live, between, lat, acks, failover, r, w, conflicts, writes, clients, seed, run, do, at, set, trace"#]],
        );
    }
}
