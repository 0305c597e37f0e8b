//! Settings of the replication strategies lab and their query-string encoding.

use faultline_model::decimal::Decimal;
use faultline_model::maths::latency::Latency;
use faultline_model::network::{NetworkSetup, Sites};
use faultline_model::protocols::leaderless::{Leaderless, Repair};
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::single_leader::{Failover, SingleLeader};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::tick::Tick;
use faultline_model::world::{Routing, Setup};

use super::strings;
use crate::lab_kit::setting::{
    Choice, Config, Count, FIELD, OFF_ON, Percent, Setting, Span, Text, keeps_trace, place, row,
};
use crate::lab_kit::sim::live_params;
use crate::lab_kit::sim::scenario::{self, Script, Scripted, before_healing};
use crate::platform::query_values::{Choices, n_clients, ours, parse_latency};

/// Number of data centres, each with one replica and one client.
pub const SITES: u8 = 3;
/// Maximum one-way latency between data centres.
const BETWEEN_MAX: Tick = Tick(500_000);
/// The default scenario: clients write, one data centre is partitioned off while both sides keep writing, the partition
/// heals, and clients read.
const STEPS: &str = "0 write c0 x=1;200 write c1 y=1;400 read c2 x;600 partition r2 c2 | r0 r1 c0 c1;\
     620 write c0 x=2;650 write c2 x=3;650 read c2 y;1200 heal;1700 read c1 x;1900 read c2 x";

const CONFLICTS: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];

#[derive(Debug, Clone, PartialEq)]
pub struct FamiliesConfig {
    /// Additional one-way latency between data centres.
    pub between: Tick,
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
    pub script: Script,
}

impl Default for FamiliesConfig {
    fn default() -> Self {
        FamiliesConfig {
            between: Tick(40_000),
            latency: Latency::Constant(Tick::MILLISECOND),
            acks: 1,
            has_failover: true,
            r: 2,
            w: 2,
            conflicts: Conflicts::LastWriteWins,
            writes: ours("10"),
            script: Script::of(STEPS),
        }
    }
}

impl FamiliesConfig {
    /// Returns the single-leader protocol, with the leader in the first data centre.
    pub fn single_leader(&self) -> SingleLeader {
        let failover = Failover {
            ping: Tick(100_000),
            timeout: self.give_up(),
            majority: true,
            fencing: true,
            startup: Tick::ZERO,
        };
        SingleLeader {
            acks: self.acks,
            failover: self.has_failover.then_some(failover),
            retry: self.give_up(),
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
            timeout: Tick(2 * self.give_up().0),
            hint_after: self.give_up(),
            ..Leaderless::new(SITES, self.r, self.w)
        }
    }

    /// Returns the cluster and scenario, which all strategies share.
    pub fn setup(&self) -> Setup {
        let sites = Sites { n: SITES, size: 1, between: self.between };
        let network = NetworkSetup { latency: self.latency, sites: Some(sites), ..NetworkSetup::default() };
        Setup {
            seed: self.script.seed,
            n_replicas: SITES,
            n_clients: n_clients(&self.script.steps, SITES),
            network,
            patience: Tick(2 * self.give_up().0 + 10_000),
            routing: Routing::Sticky,
            settle: Tick(3 * self.give_up().0),
            steps: self.script.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the time after which a replica suspects a peer: three round trips, but at least 60 ms.
    fn give_up(&self) -> Tick {
        Tick((6 * self.between.0).max(60_000))
    }

    /// Returns the configuration without the settings that do not affect the runs.
    pub fn scenario(&self) -> Self {
        FamiliesConfig { writes: Decimal::default(), ..self.timeless() }
    }
}

impl Scripted for FamiliesConfig {
    const LIVING: &'static str = "live=400ms&between=20ms&do=";

    fn script(&self) -> &Script {
        &self.script
    }

    fn script_mut(&mut self) -> &mut Script {
        &mut self.script
    }

    fn n_replicas(&self) -> u8 {
        SITES
    }

    /// Starts the playhead just before the partition heals, where the strategies differ most, or at the end if it never
    /// heals.
    fn opening(&self, end: Tick) -> Tick {
        before_healing(&self.script.steps).unwrap_or(end)
    }
}

impl Config for FamiliesConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::until(),
        row("between", strings::BETWEEN, &Span { place: place!(between), min: Tick::ZERO, max: BETWEEN_MAX }),
        row(
            "lat",
            strings::LATENCY,
            &Text { place: place!(latency), parse: parse_latency, show: Latency::to_string, control: FIELD },
        )
        .hint(strings::LATENCY_HINT),
        row("acks", strings::ACKS, &Count { place: place!(acks), min: 0, max: |_| SITES - 1 }),
        row(
            "failover",
            strings::FAILOVER,
            &Choice { place: place!(has_failover), choices: OFF_ON, name: strings::switch },
        ),
        row("r", strings::READ_QUORUM, &Count { place: place!(r), min: 1, max: |_| SITES }),
        row("w", strings::WRITE_QUORUM, &Count { place: place!(w), min: 1, max: |_| SITES }),
        row(
            "conflicts",
            strings::CONFLICTS,
            &Choice { place: place!(conflicts), choices: CONFLICTS, name: strings::conflicts },
        ),
        row("writes", strings::WRITES, &Percent { place: place!(writes) }),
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
        testing::check::<FamiliesConfig>(
            "between=0.04s&acks=0&r=2&do=0 crash r0",
            expect![[r#"
            acks=0&do=0+crash+r0
        "#]],
        );
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<FamiliesConfig>(
            "between=1s&acks=3&failover=maybe&r=0&writes=101&speed=9",
            expect![[r#"

                between: expected a duration from 0s to 500ms, not `1s`; used 40ms instead
                acks: expected a number from 0 to 2, not `3`; used 1 instead
                failover: expected off, on, not `maybe`; used on instead
                r: expected a number from 1 to 3, not `0`; used 2 instead
                writes: expected a percentage from 0 to 100, such as 99.9, not `101`; used 10 instead
                speed: this page has no such setting and ignored it; it knows live, between, lat, acks, failover, r, w, conflicts, writes, seed, do, at, set, trace"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((between|lat|acks|failover|r|w|conflicts|writes|seed|do|at|trace)=[a-z0-9%|>+. =]{0,12}&?){0,5}",
        ) {
            testing::survives_its_link::<FamiliesConfig>(&query)?;
        }
    }
}
