//! The CAP lab's settings and their URL parameters.

mod acts;

use std::ops::Range;

use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::standing_faults::with_standing_faults;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig, before_healing};
use faultline_lab_kit::settings::setting::Timing;
use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, DURATION_FIELD, DurationSetting, IntegerSetting, Lens, Setting, SettingValue,
    TextSetting, row, state_row,
};
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::{Conflicts, Leaderless};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::{Action, Links, parse_steps};
use faultline_model::sim::world::Setup;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{Choices, format_sync, n_clients, parse_count, parse_latency, parse_sync};

pub use self::acts::{Act, Movable, Schedule, Split};
use super::strings;
use crate::run::register;

/// The servers are numbered, so that A and C mean only availability and consistency.
pub const SERVER_NAMES: &[&str] = &["S1", "S2", "S3", "S4", "S5", "S6", "S7"];
/// The one-way latency between a client and its server, in a live run and in the three acts.
pub const CLIENT_DELAY: Tick = Tick::from_millis(3);
const NODES_MIN: u8 = 2;
pub const NODES_MAX: u8 = 7;
/// The numbers of servers that the control offers.
pub const NODE_CHOICES: [&str; 6] = ["2", "3", "4", "5", "6", "7"];
/// The number of servers in a live run, and the default in a finite scenario.
pub const LIVE_NODES: u8 = 3;
/// Up to this many servers, the default steps give each one its own client.
const CLIENT_EACH_MAX: u8 = 5;
const TIMEOUT_MAX: Tick = Tick::from_secs(10);
/// The live bank, which released links select with `live=on`.
const BANK_QUERY: &str = "live=130ms&story=bank&lat=3ms&timeout=14ms&do=";

const SHOWS: Choices<Show> = &[
    ("both", Show::Both),
    ("cp", Show::Only(Side::Cp)),
    ("ap", Show::Only(Side::Ap)),
    ("ca", Show::Only(Side::Ca)),
    ("levels", Show::Levels),
];
const STORIES: Choices<Story> = &[("register", Story::Register), ("bank", Story::Bank), ("cart", Story::Cart)];
const WORKLOADS: Choices<Workload> = &[("bank", Workload::Bank), ("value", Workload::Value)];
const MERGES: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];

/// Selecting a story also replaces the steps.
const STORY: Lens<CapConfig, Story> =
    Lens { get: |config| config.story, set: |config, story| *config = config.with(config.nodes, story) };

/// The script of the three acts depends on these settings.
const SHOW: Lens<CapConfig, Show> =
    Lens { get: |config| config.show, set: |config, show| config.rewrite(|config| config.show = show) };
const LATENCY: Lens<CapConfig, Latency> =
    Lens { get: |config| config.latency, set: |config, latency| config.rewrite(|config| config.latency = latency) };
const TIMEOUT: Lens<CapConfig, Tick> =
    Lens { get: |config| config.timeout, set: |config, timeout| config.rewrite(|config| config.timeout = timeout) };

/// A system that serves the requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// CP: a majority agrees on every write and read.
    Cp,
    /// AP: each replica answers alone, with hinted handoff.
    Ap,
    /// "CA": writes go to all replicas and any one serves reads, which is what people mean by asking for both.
    Ca,
    /// AP without hinted handoff.
    Weak,
    /// AP, as the eventual consistency level.
    Eventual,
    /// CP, as the strong consistency level.
    Strong,
}

/// The systems that are compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Show {
    /// CP and AP.
    Both,
    Only(Side),
    /// Weak, eventual and strong consistency.
    Levels,
}

/// What the clients do in a live run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Workload {
    /// Ana and Ben withdraw from one account. This is the default, because released live links rely on it.
    Bank,
    /// Ana writes a value, and Ben reads it.
    Value,
}

/// The default steps of a finite scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Story {
    /// A register that is written and read.
    Register,
    /// An account from which two clients withdraw.
    Bank,
    /// A shopping cart to which two clients add items.
    Cart,
}

/// The lab's configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct CapConfig {
    pub show: Show,
    /// [`NODES_MIN`] to [`NODES_MAX`].
    pub nodes: u8,
    /// `None` unless the steps are the three acts, or were made from those.
    pub split: Option<Split>,
    pub latency: Latency,
    pub story: Story,
    pub workload: Workload,
    /// How AP resolves concurrent writes.
    pub merge: Conflicts,
    /// How long to wait for a replica before treating it as partitioned.
    pub timeout: Tick,
    /// AP's anti-entropy interval; `None` disables it.
    pub sync: Option<Tick>,
    /// The amount that Ana and Ben each withdraw in live mode.
    pub each: u32,
    pub scenario: Scenario,
}

impl Show {
    /// Returns the systems of a live run, which has only CP and AP.
    pub fn live_sides(self) -> &'static [Side] {
        match self {
            Show::Only(Side::Cp | Side::Ap) => self.sides(),
            _ => Show::Both.sides(),
        }
    }

    /// Returns the systems from left to right.
    pub fn sides(self) -> &'static [Side] {
        match self {
            Show::Both => &[Side::Cp, Side::Ap],
            Show::Levels => &[Side::Weak, Side::Eventual, Side::Strong],
            Show::Only(Side::Cp) => &[Side::Cp],
            Show::Only(Side::Ap) => &[Side::Ap],
            Show::Only(Side::Ca) => &[Side::Ca],
            Show::Only(Side::Weak) => &[Side::Weak],
            Show::Only(Side::Eventual) => &[Side::Eventual],
            Show::Only(Side::Strong) => &[Side::Strong],
        }
    }
}

/// Returns how many servers the default partition leaves on Ana's side: a bare majority, or one of two.
pub fn first_side_size(nodes: u8) -> u8 {
    (nodes / 2 + 1).min(nodes - 1)
}

impl Story {
    /// Returns a story's default steps as text: an initial write, a partition that cuts off some servers, requests on
    /// both sides, the heal, and a read on each side.
    pub fn steps(self, nodes: u8) -> String {
        let split = first_side_size(nodes);
        let has_client_each = nodes <= CLIENT_EACH_MAX;
        let left = partition_group(0..split, has_client_each);
        let right = partition_group(split..nodes, has_client_each);
        let partition = format!("partition {left} | {right}");
        let cut_off = if has_client_each { format!("c{split}") } else { format!("c1 r{}", nodes - 1) };

        match self {
            Story::Register => format!(
                "0 write c0 x=1;40 {partition};50 write c0 x=2;60 read {cut_off} x;120 write c0 x=3;\
                 120 write {cut_off} x=4;240 heal;330 read c0 x;380 read {cut_off} x"
            ),
            Story::Bank => format!(
                "0 write c0 balance=100;40 {partition};50 withdraw c0 balance=80;60 withdraw {cut_off} balance=80;\
                 180 heal;270 read c0 balance;320 read {cut_off} balance"
            ),
            Story::Cart => format!(
                "0 add c0 cart=milk;40 {partition};50 add c0 cart=bread;60 add {cut_off} cart=eggs;180 heal;\
                 270 read c0 cart;320 read {cut_off} cart"
            ),
        }
    }
}

/// Writes one side of a partition: some servers and, if `has_client_each`, their clients.
fn partition_group(servers: Range<u8>, has_client_each: bool) -> String {
    let mut ends: Vec<String> = servers.clone().map(|server| format!("r{server}")).collect();
    if has_client_each {
        ends.extend(servers.map(|client| format!("c{client}")));
    }
    ends.join(" ")
}

impl Default for CapConfig {
    fn default() -> Self {
        let nodes = LIVE_NODES;
        let story = Story::Register;
        CapConfig {
            show: Show::Both,
            nodes,
            split: None,
            latency: Latency::Constant(Tick::from_millis(5)),
            story,
            workload: Workload::Bank,
            merge: Conflicts::LastWriteWins,
            timeout: Tick::from_millis(50),
            sync: None,
            each: 80,
            scenario: Scenario::from_steps(&story.steps(nodes)),
        }
    }
}

impl CapConfig {
    /// Returns the protocol of CP and of strong consistency.
    pub fn consensus(&self) -> CasPaxos {
        CasPaxos { timeout: self.timeout, retry_pause_max: Tick(self.timeout.0 / 5), n_tries_max: 8 }
    }

    /// Returns the protocol of the other systems.
    pub fn leaderless(&self, side: Side) -> Leaderless {
        let alone = Leaderless { conflicts: self.merge, timeout: self.timeout, ..Leaderless::new(self.nodes, 1, 1) };
        match side {
            Side::Ca => Leaderless { w: self.nodes, ..alone },
            Side::Weak => alone,
            // A replica that is silent for the timeout is treated as partitioned: its write is kept as a hint and
            // retried. The coordinator's task must outlive that timeout.
            _ => Leaderless {
                has_hints: true,
                hint_after: self.timeout,
                timeout: Tick(2 * self.timeout.0),
                anti_entropy: self.sync,
                ..alone
            },
        }
    }

    /// Returns the simulator setup, which all systems share.
    pub fn setup(&self) -> Setup {
        let mut network = NetworkSetup { latency: self.latency, ..NetworkSetup::default() };
        if self.split.is_some() {
            network.client_delay = CLIENT_DELAY;
        }

        // Twice the timeout, so that a replica's refusal arrives before its client gives up.
        let client_timeout = Tick(2 * self.timeout.0) + Tick::from_millis(10);
        let settle = self.sync.map_or(0, |period| 6 * period.0).max(3 * self.timeout.0);
        Setup {
            seed: self.scenario.seed,
            n_replicas: self.nodes,
            n_clients: n_clients(&self.scenario.steps, self.nodes),
            network,
            client_timeout,
            settle: Tick(settle),
            steps: self.scenario.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the same requests without partitions, crashes or holds. Slow replicas remain.
    pub fn without_faults(&self) -> Self {
        let mut fault_free = self.clone();
        fault_free.scenario.steps.retain(|step| matches!(step.action, Action::Request(_) | Action::Slow(..)));
        fault_free
    }

    /// Returns the configuration as a finite scenario. A live run becomes its example's default steps.
    pub fn finite(&self) -> Self {
        if self.scenario.live.until.is_none() {
            return self.clone();
        }
        let story = if self.workload == Workload::Bank { Story::Bank } else { Story::Register };
        let scenario = Scenario { seed: self.scenario.seed, ..Scenario::from_steps(&story.steps(self.nodes)) };
        CapConfig { story, scenario, workload: CapConfig::default().workload, ..self.clone() }
    }

    /// Returns the links that "Partition the network" cuts in a live run.
    pub fn partition(&self) -> Links {
        use Endpoint::{Client, Replica};
        Links::Between(match self.workload {
            Workload::Bank => vec![vec![Replica(0), Client(0)], vec![Replica(1), Replica(2), Client(1)]],
            Workload::Value => vec![vec![Replica(0), Replica(1)], vec![Replica(2)]],
        })
    }

    /// Returns only what the runs depend on, without the choice of systems and the playhead.
    pub fn run_key(&self) -> Self {
        CapConfig { show: Show::Both, ..self.without_playhead() }
    }

    /// Returns the configuration with another cluster size or story. Unedited steps are regenerated.
    pub fn with(&self, nodes: u8, story: Story) -> Self {
        if let Some(split) = self.split {
            return self.acts_with(split, nodes, story);
        }

        let is_untouched = self.scenario.steps == parse_steps(&self.story.steps(self.nodes)).0;
        let mut config = CapConfig { nodes, story, ..self.without_playhead() };
        if is_untouched || story != self.story {
            config.scenario.steps = parse_steps(&story.steps(nodes)).0;
        }
        config
    }

    /// Like [`Self::with`], for the three acts. Another size has its default split, and carts are merged.
    fn acts_with(&self, split: Split, nodes: u8, story: Story) -> Self {
        let split = if nodes == self.nodes { split } else { Split::new(nodes) };
        let mut config = self.clone();
        config.rewrite(|config| *config = CapConfig { nodes, story, split: Some(split), ..config.clone() });

        if story != self.story {
            config.merge = if story == Story::Cart { Conflicts::Merge } else { Conflicts::LastWriteWins };
            config.scenario.steps = config.script(split);
        }
        config
    }
}

impl SimConfig for CapConfig {
    const LIVE_QUERY: &'static str = "live=48ms&workload=value&lat=3ms&timeout=14ms&do=";

    fn n_replicas(&self) -> u8 {
        if self.scenario.live.until.is_some() { self.nodes.max(LIVE_NODES) } else { self.nodes }
    }

    /// The end of the first act. Any other scenario opens just before its partition heals, or else at its end.
    fn default_playhead(&self, end: Tick) -> Tick {
        let first_rest = self.acts().map(|(_, schedule)| schedule.rest(Act::Connected));
        first_rest.or_else(|| before_healing(&self.scenario.steps)).unwrap_or(end)
    }
}

/// The `live` setting, for which `on` means the bank rather than [`SimConfig::LIVE_QUERY`].
struct LiveValue;

impl SettingValue<CapConfig> for LiveValue {
    fn read(&self, config: &mut CapConfig, text: &str) -> Result<(), String> {
        match text {
            "on" | "" => *config = CapConfig::from_query(BANK_QUERY).0,
            text => live_params::live_setting().value.read(config, text)?,
        }
        Ok(())
    }

    fn write(&self, config: &CapConfig) -> String {
        live_params::live_setting().value.write(config)
    }

    fn control(&self, _: &CapConfig) -> Control {
        Control::Hidden
    }
}

/// The `nodes` setting. Changing it regenerates unedited steps.
struct NodesValue;

impl SettingValue<CapConfig> for NodesValue {
    fn read(&self, config: &mut CapConfig, text: &str) -> Result<(), String> {
        let nodes = parse_count(text, NODES_MIN, NODES_MAX)?;
        *config = config.with(nodes, config.story);
        Ok(())
    }

    fn write(&self, config: &CapConfig) -> String {
        config.nodes.to_string()
    }

    fn control(&self, _: &CapConfig) -> Control {
        Control::Choice(NODE_CHOICES.map(|nodes| (nodes, nodes)).to_vec())
    }
}

impl Config for CapConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        state_row("live", &LiveValue),
        row("side", "Systems", &ChoiceSetting { lens: SHOW, choices: SHOWS, name: show_label }),
        row("nodes", strings::NODES, &NodesValue),
        row("cut", "Servers left of the fault line", &Movable::FaultLine),
        row("ana", "Ana’s server", &Movable::Client(0)),
        row("ben", "Ben’s server", &Movable::Client(1)),
        row(
            "lat",
            "Latency between servers",
            &TextSetting { lens: LATENCY, parse: parse_latency, format: Latency::to_string, control: DURATION_FIELD },
        )
        .hint("5ms, 2ms..8ms, exp 5ms, lnkd-ssd, wan"),
        row("story", strings::STORY, &ChoiceSetting { lens: STORY, choices: STORIES, name: strings::story }),
        row(
            "merge",
            "AP: conflicting writes",
            &ChoiceSetting { lens: lens!(merge), choices: MERGES, name: merge_label },
        ),
        row("timeout", "Timeout", &DurationSetting { lens: TIMEOUT, min: Tick::MILLISECOND, max: TIMEOUT_MAX })
            .hint("After this time, CP gives up, and AP treats a silent server as cut off."),
        row(
            "sync",
            "AP: anti-entropy interval",
            &TextSetting { lens: lens!(sync), parse: parse_sync, format: format_sync, control: DURATION_FIELD },
        )
        .hint("A time such as 50ms, or off. Hints are delivered in any case."),
        scenario::seed().advanced("settings"),
        scenario::steps(),
        scenario::at(),
        row(
            "each",
            "Ana and Ben each withdraw",
            &IntegerSetting { lens: lens!(each), min: 10, max: 100, stops: &[20, 40, 50, 60, 80, 100] },
        ),
        live_params::changes_setting(),
        row(
            "workload",
            "Workload of a live run",
            &ChoiceSetting { lens: lens!(workload), choices: WORKLOADS, name: workload_label },
        ),
    ];

    const TIMED_KEYS: &'static [&'static str] = &["each"];

    scenario_field!(scenario);

    fn timing(&self, key: &str) -> Timing {
        match key {
            "side" if self.is_live() && self.workload == Workload::Value => Timing::NewRun,
            "each" if self.is_live() => Timing::FromPlayhead,
            // The act is the one at the playhead.
            _ if self.split.is_some() && key != "at" => Timing::Resume,
            _ => Timing::FromStart,
        }
    }

    /// A new fault line, and "CA", have nothing to show but the partition.
    fn follow_edit(&mut self, key: &str) {
        let shows_partition = key == "cut" || (key == "side" && self.show == Show::Only(Side::Ca));
        if let Some((_, schedule)) = self.acts().filter(|_| shows_partition) {
            self.scenario.at = Some(schedule.rest(Act::Partitioned));
        }
    }

    /// Locked steps would no longer fit the settings that they were made from.
    fn evades_lock(&self, before: &Self, key: &str) -> bool {
        key == FAULTS_KEY && before.acts().is_some() && self.acts().is_none()
    }

    /// The first round has no faults, so that every server has a value.
    fn carry_over(&self, next: Self, at: Tick) -> Self {
        let start = register::round_length(&next);
        with_standing_faults(next, at, start)
    }
}

/// Returns the drop-down label for a choice of systems.
fn show_label(show: Show) -> &'static str {
    match show {
        Show::Both => "CP and AP together",
        Show::Only(Side::Cp) => "CP: refuses if unsure",
        Show::Only(Side::Ca) => "“CA”: writes wait for every server",
        Show::Only(_) => "AP: always answers",
        Show::Levels => "weak, eventual and strong consistency",
    }
}

/// Returns the drop-down label for a conflict resolution strategy.
fn merge_label(merge: Conflicts) -> &'static str {
    match merge {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge them, if they are sets",
    }
}

/// Returns the drop-down label for a live workload.
fn workload_label(workload: Workload) -> &'static str {
    strings::story(if workload == Workload::Bank { Story::Bank } else { Story::Register })
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<CapConfig>(
            "side=both&nodes=3&timeout=0.05s&story=bank&sync=off",
            expect![[r#"
            story=bank
        "#]],
        );
        settings::check::<CapConfig>(
            "nodes=5&do=0 crash r4&at=12ms",
            expect![[r#"
            nodes=5&do=0+crash+r4&at=12ms
        "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<CapConfig>(
            "side=ac&nodes=9&lat=fast&story=x&merge=no&timeout=0s&sync=1ms&seed=-1&do=5 cut r0&at=x&c=1",
            expect![[r#"
                do=
                side: expected both, cp, ap, ca, levels, not `ac`; used both instead
                nodes: expected a number from 2 to 7, not `9`; used 3 instead
                lat: expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`, not `fast`; used 5ms instead
                story: expected register, bank, cart, not `x`; used register instead
                merge: expected lww, siblings, merge, not `no`; used lww instead
                timeout: expected a duration from 1ms to 10s, not `0s`; used 50ms instead
                sync: expected a duration from 5ms to 10s, not `1ms`; used off instead
                seed: expected a whole number such as 7, not `-1`; used 1 instead
                do: step 1, `5 cut r0`: expected an action such as `crash r2`, not `cut`; there are crash, restart, stand, slow, skew, partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment
                at: expected a time such as 10ms or 2s, not `x`; used the opening instead
                c: this page has no such setting and ignored it; it knows live, side, nodes, cut, ana, ben, lat, story, merge, timeout, sync, seed, do, at, each, set, workload, trace"#]],
        );
    }

    #[test]
    fn untouched_steps_follow_the_story_and_the_number_of_replicas() {
        let config = CapConfig::default().with(5, Story::Bank);
        assert_eq!(config, CapConfig::from_query("nodes=5&story=bank").0);
        let edited = CapConfig::from_query("do=0+crash+r0").0;
        assert_eq!(edited.with(4, Story::Register).scenario, edited.scenario);
    }

    #[test]
    fn every_story_has_one_partition() {
        for (_, story) in STORIES {
            for nodes in NODES_MIN..=NODES_MAX {
                let (steps, errors) = parse_steps(&story.steps(nodes));
                assert_eq!(errors, []);
                let partitions = steps.iter().filter(|step| matches!(step.action, Action::Partition(_)));
                assert_eq!(partitions.count(), 1, "{story:?} with {nodes}");
            }
        }
    }
}
