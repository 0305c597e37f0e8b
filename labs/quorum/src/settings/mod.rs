//! The quorum lab's settings and their URL parameters.

pub mod counting;
pub mod distance;
mod round_trips;

use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::standing_faults::with_standing_faults;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig};
use faultline_lab_kit::settings::setting::Timing;
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DURATION_FIELD, DurationSetting, Lens, OFF_ON, PercentSetting,
    Setting, SettingValue, SliderSetting, TextSetting, row, state_row,
};
use faultline_lab_kit::why::timeouts;
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::leaderless::{Conflicts, Distances, Leaderless, Repair};
use faultline_model::protocols::quorum_system::RoundTrips;
use faultline_model::protocols::version::COUNTED_MAX;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::world::Setup;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::number::Quantity;
use faultline_platform::query::QueryParams;
use faultline_platform::query_values::{
    Choices, choice_name, format_availability, format_sync, millionths, n_clients, parse_availability, parse_builtin,
    parse_latency, parse_sync, steps_param,
};

use self::counting::{Counting, LiveSetting, SetsSetting, SizeSetting, VotesSetting};
use self::distance::{DistanceSetting, InitialSetting};
use self::round_trips::RoundTripsSetting;
use super::strings;

/// Maximum replication factor N.
pub const N_MAX: u8 = faultline_model::protocols::quorum_system::formulas::N_MAX;
/// Maximum number of spare replicas.
pub const SPARES_MAX: u8 = 3;
/// Maximum coordinator timeout.
const TIMEOUT_MAX: Tick = Tick::from_secs(10);
/// Maximum t, the time from a write to the read whose staleness is shown.
const AFTER_MAX: Tick = Tick::from_secs(60);
/// The default steps: two writes, a read just after the second, and a later read.
pub const STEPS: &str = "0 write c0 r0 x=1;30 write c0 r0 x=2;33 read c1 r1 x;60 read c2 r2 x";

const REPAIRS: Choices<Repair> = &[("off", Repair::Off), ("async", Repair::Async), ("write-back", Repair::WriteBack)];
const CONFLICTS: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];
const BEN: Choices<bool> = &[("reads", false), ("writes", true)];
const RACES: Choices<bool> = &[("worst", false), ("fair", true)];
const PANELS: Choices<OpenPanel> = &[
    ("off", OpenPanel::None),
    ("pairs", OpenPanel::Pairs),
    ("quorums", OpenPanel::MinimalSets),
    ("crashes", OpenPanel::Crashes),
    ("working", OpenPanel::Availability),
    ("load", OpenPanel::Load),
];

const LATENCIES: Control = Control::Examples {
    examples: &strings::LATENCY_CHOICES,
    other: "as entered under Advanced",
    label: "Latency as text",
};
/// Setting N also clamps R and W.
const N: Lens<QuorumConfig, u8> = Lens { get: |config| config.n, set: |config, n| *config = config.with_n(n) };
const W: Lens<QuorumConfig, u8> = Lens {
    get: |config| config.w,
    set: |config, w| {
        config.w = w;
        config.preferred.w = 0;
    },
};
const R: Lens<QuorumConfig, u8> = Lens {
    get: |config| config.r,
    set: |config, r| {
        config.r = r;
        config.preferred.r = 0;
    },
};

const W_SETTING: SizeSetting = quorum_size(W);
const R_SETTING: SizeSetting = quorum_size(R);

const fn quorum_size(lens: Lens<QuorumConfig, u8>) -> SizeSetting {
    SizeSetting {
        slider: SliderSetting { lens, min: 1, max: |config| config.total().unwrap_or(0) },
        conflict: |config| {
            config
                .total()
                .is_none()
                .then_some("a number cannot be combined with sets, so write it like `2 of (A | B | C)`")
        },
    }
}

/// The unknown that is chosen under Working.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OpenPanel {
    /// The tab starts with the overlap, and a link does not open it.
    None,
    Pairs,
    MinimalSets,
    Crashes,
    Availability,
    Load,
}

/// The quorum sizes chosen before N was reduced, or 0 if the current size was chosen since. They are not part of the
/// URL or the run, so all values compare equal.
#[derive(Debug, Clone, Copy, Default)]
pub struct PreferredQuorums {
    r: u8,
    w: u8,
}

impl PartialEq for PreferredQuorums {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The lab's configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct QuorumConfig {
    /// 1 to [`N_MAX`], or as many replicas as the sets name.
    pub n: u8,
    /// 1 to [`Self::total`].
    pub r: u8,
    /// 1 to [`Self::total`].
    pub w: u8,
    pub preferred: PreferredQuorums,
    pub counting: Counting,
    pub latency: Latency,
    /// Replaces `latency`, unless it is empty.
    pub round_trips: RoundTrips,
    /// Replaces `latency`. There are then no `round_trips`.
    pub distances: Option<Distances>,
    /// The value that every replica holds when a live run starts.
    pub initial: i64,
    pub repair: Repair,
    pub conflicts: Conflicts,
    pub has_hints: bool,
    pub spares: u8,
    pub counts_own_hints: bool,
    pub detects_failures: bool,
    pub respects_causality: bool,
    /// The anti-entropy interval; `None` disables it.
    pub sync: Option<Tick>,
    /// The coordinator's timeout.
    pub timeout: Tick,
    /// In percent.
    pub loss: Decimal,
    /// In percent.
    pub duplication: Decimal,
    pub is_fifo: bool,
    /// The availability of one replica, in percent.
    pub node: Decimal,
    /// The time t from a write to the read whose staleness is shown.
    pub after: Tick,
    /// Whether, in a live run, Ben writes instead of reading.
    pub ben_writes: bool,
    /// Whether, in a live run, a replica that missed a write has no head start on the others.
    pub is_race_fair: bool,
    pub open_panel: OpenPanel,
    pub scenario: Scenario,
}

impl Default for QuorumConfig {
    fn default() -> Self {
        QuorumConfig {
            n: 3,
            r: 2,
            w: 2,
            preferred: PreferredQuorums::default(),
            counting: Counting::Replicas,
            latency: Latency::Uniform { min: Tick::from_millis(2), max: Tick::from_millis(8) },
            round_trips: RoundTrips::default(),
            distances: None,
            initial: 0,
            repair: Repair::Off,
            conflicts: Conflicts::LastWriteWins,
            has_hints: false,
            spares: 0,
            counts_own_hints: false,
            detects_failures: false,
            respects_causality: false,
            sync: None,
            timeout: Tick::from_millis(50),
            loss: Decimal::default(),
            duplication: Decimal::default(),
            is_fifo: false,
            node: parse_builtin("99"),
            after: Tick::from_millis(5),
            ben_writes: false,
            is_race_fair: false,
            open_panel: OpenPanel::None,
            scenario: Scenario::from_steps(STEPS),
        }
    }
}

const VECTOR_LIMIT: &str = "Version vectors count only the writes that A to I coordinate, so they treat a write \
    through any other server as concurrent with every later one.";

impl QuorumConfig {
    /// Drops a live run's timed changes, and the faults of the replicas that no longer exist.
    pub fn forget_earlier_quorums(&mut self) {
        if self.is_live() {
            self.scenario.live.changes.clear();
            self.scenario.steps.retain(|step| step.unknown_replica(self.n).is_none());
        }
    }

    /// Returns the protocol with these settings.
    pub fn protocol(&self) -> Leaderless {
        let mut protocol = Leaderless {
            spares: self.spares,
            repair: self.repair,
            has_hints: self.has_hints,
            anti_entropy: self.sync,
            conflicts: self.conflicts,
            timeout: self.timeout,
            counts_own_hints: self.counts_own_hints,
            detects_failures: self.detects_failures,
            respects_causality: self.respects_causality,
            quorums: (!self.counts_replicas()).then(|| self.quorums()),
            round_trips: self.round_trips.clone(),
            distances: self.distances,
            ..Leaderless::new(self.n, self.r, self.w)
        };
        if let Some(distances) = self.distances {
            // A replica that is only far away must not count as silent.
            protocol.hint_after = distances.slowest_write();
        }
        protocol
    }

    /// Returns whether the sliders show their prices. Those are about a read after a write, on any W and any R replicas.
    pub fn has_read_outs(&self) -> bool {
        self.distances.is_some() && self.counts_replicas() && !self.is_sloppy() && !self.ben_writes
    }

    /// Returns the number of spares that can stand in for replicas, which takes hinted handoff.
    pub fn n_active_spares(&self) -> u8 {
        if self.has_hints { self.spares } else { 0 }
    }

    /// Returns whether hints can count towards a quorum.
    pub fn is_sloppy(&self) -> bool {
        self.has_hints && (self.counts_own_hints || self.spares > 0)
    }

    /// Returns how many replicas a read needs. With write-back, it also waits for a write quorum.
    pub fn replicas_per_read(&self) -> u8 {
        if self.repair == Repair::WriteBack { self.r.max(self.w) } else { self.r }
    }

    /// Says which writes the version vectors leave out, if they resolve conflicts and leave out any.
    ///
    /// They count the first [`COUNTED_MAX`] replicas. Longer vectors would change the traces of released links. In a
    /// live run, only the clients coordinate.
    pub fn version_vector_limit(&self) -> Option<&'static str> {
        let has_vectors = self.conflicts != Conflicts::LastWriteWins || self.respects_causality;
        let is_too_large = self.scenario.live.until.is_none() && usize::from(self.n_replicas()) > COUNTED_MAX;
        (has_vectors && is_too_large).then_some(VECTOR_LIMIT)
    }

    /// Returns the simulator setup.
    pub fn setup(&self) -> Setup {
        let mut network = NetworkSetup {
            latency: self.latency,
            loss_ppm: millionths(self.loss),
            duplication_ppm: millionths(self.duplication),
            is_fifo: self.is_fifo,
            ..NetworkSetup::default()
        };
        if self.has_own_latencies() {
            network.latency = Latency::Constant(Tick::ZERO);
            network.client_delay = Tick::ZERO;
        }

        // Give anti-entropy and hinted handoff time to take effect.
        let for_sync = self.sync.map_or(Tick::ZERO, |period| Tick(6 * period.0));
        let settle = for_sync.max(Tick::from_millis(if self.has_hints { 60 } else { 10 }));
        let slowest = self.distances.map_or(self.round_trips.slowest(), Distances::slowest_write);

        Setup {
            seed: self.scenario.seed,
            n_replicas: self.n_replicas(),
            n_clients: n_clients(&self.scenario.steps, 3),
            network,
            client_timeout: Tick(2 * self.timeout.0),
            settle: Tick(settle.0 + 2 * slowest.0),
            steps: self.scenario.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the configuration with another N. R and W are clamped to it, and restored when it grows again.
    pub fn with_n(&self, n: u8) -> Self {
        let PreferredQuorums { r, w } = self.preferred;
        let preferred = PreferredQuorums { r: r.max(self.r), w: w.max(self.w) };
        QuorumConfig { n, r: preferred.r.min(n), w: preferred.w.min(n), preferred, ..self.clone() }
    }
}

impl SimConfig for QuorumConfig {
    const LIVE_QUERY: &'static str = "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=";

    fn n_replicas(&self) -> u8 {
        self.n + self.spares
    }

    /// A custom run opens at its end, and the default run while messages are in flight.
    fn default_playhead(&self, end: Tick) -> Tick {
        let is_default = steps_param(&self.scenario.steps, STEPS).is_none();
        if is_default { Tick::from_millis(35) } else { end }
    }
}

impl Config for QuorumConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        state_row("live", &LiveSetting),
        row("votes", "Votes of A, B, C, …", &VotesSetting).hint("0 to 9 each, and V in total. R and W count votes."),
        row("writes", "Write quorums", &SetsSetting(1)),
        row("reads", "Read quorums", &SetsSetting(0)).hint(strings::SETS_HINT),
        row("rtt", "Latency of each replica, in ms", &RoundTripsSetting).hint(
            "The round trips to A, B, C, …, such as 4 70 160. They replace the message latency. \
             See Working for the result.",
        ),
        row("distance", "Distance to the nearest and the farthest replica", &DistanceSetting).hint(
            "One way, such as 5ms..45ms, or off. Ana is nearest to A, and Ben to the last replica. \
             It replaces the message latency.",
        ),
        row(
            "n",
            "Replicas (N)",
            &SizeSetting {
                slider: SliderSetting { lens: N, min: 1, max: QuorumConfig::n_max },
                conflict: |config| (!config.counts_replicas()).then_some("the votes or sets already decide N"),
            },
        ),
        row("w", "Write quorum (W)", &W_SETTING),
        row("r", "Read quorum (R)", &R_SETTING),
        row(
            "lat",
            "Message latency",
            &TextSetting { lens: lens!(latency), parse: parse_latency, format: Latency::to_string, control: LATENCIES },
        )
        .advanced_choices(&["lnkd-ssd", "lnkd-disk", "ymmr", "wan"])
        .link_only("network")
        .hint("5ms, 2ms..8ms (uniform), exp 5ms (exponential), lnkd-ssd, lnkd-disk, ymmr or wan"),
        row("repair", "Read repair", &ChoiceSetting { lens: lens!(repair), choices: REPAIRS, name: repair_name }),
        row(
            "conflicts",
            "Conflicting values",
            &ChoiceSetting { lens: lens!(conflicts), choices: CONFLICTS, name: conflicts_name },
        ),
        row("hints", "Hinted handoff", &ChoiceSetting { lens: lens!(has_hints), choices: OFF_ON, name: switch_name }),
        row(
            "spares",
            "Spare nodes (for a sloppy quorum)",
            &SizeSetting {
                slider: SliderSetting { lens: lens!(spares), min: 0, max: |_| SPARES_MAX },
                conflict: |config| {
                    (!config.counts_replicas()).then_some("spares cannot be combined with votes or sets")
                },
            },
        )
        .hint("Spares are used only with hinted handoff."),
        row(
            "sloppy",
            "With hinted handoff, the coordinator’s own hints count (a sloppy quorum)",
            &BoolSetting { lens: lens!(counts_own_hints), is_inverted: false },
        )
        .advanced("replication"),
        row(
            "detect",
            "The coordinator knows who is down, and refuses requests without a quorum",
            &BoolSetting { lens: lens!(detects_failures), is_inverted: false },
        )
        .advanced("replication"),
        row(
            "causal",
            "With last write wins, timestamps decide only between concurrent writes",
            &BoolSetting { lens: lens!(respects_causality), is_inverted: false },
        )
        .advanced("replication"),
        row(
            "sync",
            "Anti-entropy every",
            &TextSetting { lens: lens!(sync), parse: parse_sync, format: format_sync, control: DURATION_FIELD },
        )
        .hint("a time such as 50ms, or off"),
        row("timeout", "Timeout", &DurationSetting { lens: lens!(timeout), min: Tick::MILLISECOND, max: TIMEOUT_MAX }),
        row("loss", "Lost messages, in percent", &PercentSetting { lens: lens!(loss) }).advanced("network"),
        row("dup", "Duplicated messages, in percent", &PercentSetting { lens: lens!(duplication) }).advanced("network"),
        row("fifo", "Messages can overtake each other", &BoolSetting { lens: lens!(is_fifo), is_inverted: true })
            .advanced("network"),
        row(
            "node",
            strings::NODE_LABEL,
            &TextSetting {
                lens: lens!(node),
                parse: parse_availability,
                format: format_availability,
                control: Control::Number(Quantity::Availability),
            },
        ),
        row(
            "t",
            "Time from the write’s confirmation to the read",
            &DurationSetting { lens: lens!(after), min: Tick::ZERO, max: AFTER_MAX },
        ),
        row("ben", "In a live run, Ben", &ChoiceSetting { lens: lens!(ben_writes), choices: BEN, name: ben_name }),
        row(
            "race",
            "Which replica replies first",
            &ChoiceSetting { lens: lens!(is_race_fair), choices: RACES, name: race_name },
        )
        .advanced("network"),
        state_row("initial", &InitialSetting),
        state_row(
            "show",
            &ChoiceSetting { lens: lens!(open_panel), choices: PANELS, name: |panel| choice_name(panel, PANELS) },
        ),
        scenario::seed().advanced("network"),
        scenario::steps(),
        scenario::at(),
        live_params::changes_setting(),
    ];

    const TIMED_KEYS: &'static [&'static str] = &["n", "w", "r"];

    scenario_field!(scenario);

    /// N, W and R start a new run if the replicas have distances, as they do in Play's opening scene: `play_scenario`
    /// in `content/quorums/stories.toml`.
    fn timing(&self, key: &str) -> Timing {
        if !(self.is_live() && self.counts_replicas() && Self::TIMED_KEYS.contains(&key)) {
            return Timing::FromStart;
        }
        if self.distances.is_some() { Timing::NewRun } else { Timing::FromPlayhead }
    }

    /// Every replica of the new run starts with the last value that was saved.
    fn carry_over(&self, next: Self, at: Tick) -> Self {
        with_standing_faults(QuorumConfig { initial: self.last_saved(at), ..next }, at, Tick::ZERO)
    }

    fn apply_aliases(params: &mut QueryParams) {
        counting::apply_aliases(params);
    }

    /// Raises a timeout that the new latency would nearly always exceed. Votes and sets hold for a whole run.
    fn follow_edit(&mut self, key: &str) {
        if !self.counts_replicas() && ["votes", "reads", "writes", "w", "r"].contains(&key) {
            self.forget_earlier_quorums();
        }

        let round_trip = timeouts::round_trip(self.latency);
        if key == "lat" && round_trip >= self.timeout {
            self.timeout = (round_trip + round_trip).min(TIMEOUT_MAX);
        }
    }

    /// A lock on R or W also covers its sets, and holds throughout a live run, in which a smaller N would reduce it.
    /// A lock on the latency also covers the round trips and the distances.
    fn evades_lock(&self, before: &Self, key: &str) -> bool {
        if key == "lat" {
            return self.round_trips != before.round_trips || self.distances != before.distances;
        }
        let Some(side) = ["r", "w"].iter().position(|it| *it == key) else { return false };
        let sizes = |config: &Self| -> Vec<u8> {
            live_params::phases(config).iter().map(|(_, phase)| [phase.r, phase.w][side]).collect()
        };
        let allowed = sizes(before);
        SetsSetting(side).write(self) != SetsSetting(side).write(before)
            || sizes(self).iter().any(|size| !allowed.contains(size))
    }
}

/// Returns the label of a read repair mode.
fn repair_name(repair: Repair) -> &'static str {
    match repair {
        Repair::Off => "off",
        Repair::Async => "asynchronous, after the response",
        Repair::WriteBack => "before the response (write-back)",
    }
}

/// Returns the label of a conflict resolution strategy.
fn conflicts_name(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge them when they are read",
    }
}

/// Returns the label of a switch's state.
fn switch_name(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}

/// Returns what Ben does in a live run.
fn ben_name(writes: bool) -> &'static str {
    if writes { "writes too" } else { "reads" }
}

/// Returns which replica replies first in a live run.
fn race_name(is_fair: bool) -> &'static str {
    if is_fair { "any (a fair race)" } else { "a stale one (the worst case)" }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;
    use faultline_model::analysis::checks::Property;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<QuorumConfig>(
            "n=3&r=1&w=2&lat=2ms..8ms&repair=off&t=5ms&do=0 crash r2; 1 write x=7",
            expect![[r#"
                r=1&do=0+crash+r2;1+write+c0+x=7
            "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<QuorumConfig>(
            "n=13&r=4&w=0&lat=fast&repair=maybe&spares=9&sync=1ms&timeout=0s&loss=101&t=-1&at=x&do=1 explode r2;2 read x&color=red",
            expect![[r#"
                do=2+read+c0+x
                n: expected a number from 1 to 12, not `13`; used 3 instead
                w: expected a number from 1 to 3, not `0`; used 2 instead
                r: expected a number from 1 to 3, not `4`; used 2 instead
                lat: expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`, not `fast`; used 2ms..8ms instead
                repair: expected off, async, write-back, not `maybe`; used off instead
                spares: expected a number from 0 to 3, not `9`; used 0 instead
                sync: expected a duration from 5ms to 10s, not `1ms`; used off instead
                timeout: expected a duration from 1ms to 10s, not `0s`; used 50ms instead
                loss: expected a percentage from 0 to 100, such as 99.9, not `101`; used 0 instead
                t: expected a time such as 10ms or 2s, not `-1`; used 5ms instead
                do: step 1, `1 explode r2`: expected an action such as `crash r2`, not `explode`; there are crash, restart, stand, slow, skew, partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment
                at: expected a time such as 10ms or 2s, not `x`; used the opening instead
                color: this page has no such setting and ignored it; it knows live, votes, writes, reads, rtt, distance, n, w, r, lat, repair, conflicts, hints, spares, sloppy, detect, causal, sync, timeout, loss, dup, fifo, node, t, ben, race, initial, show, seed, do, at, set, trace"#]],
        );
    }

    #[test]
    fn a_read_through_a_lagging_replica_is_stale_exactly_when_quorums_do_not_overlap() {
        // The second write reaches C late, and C's own reply is the first that the read gets.
        let scenario = "timeout=200ms&do=0 write c0 r0 x=1;100 slow r1 15;100 slow r2 60;100 write c0 r0 x=2;\
            100 read c0 r2 x;102 slow r0 20;102 slow r1 0;102 slow r2 0";
        for latency in ["2ms..8ms", "5ms", "exp 5ms", "lnkd-ssd", "lnkd-disk"] {
            for (r, w) in (1..=3).flat_map(|r| (1..=3).map(move |w| (r, w))) {
                let query = format!("r={r}&w={w}&lat={latency}&{scenario}");
                let config = QuorumConfig::from_query(&faultline_platform::query::encode_query(&query)).0;
                let is_stale = super::super::run::experiment(&config).violates(Property::NoStaleRead);
                assert_eq!(is_stale, r + w <= 3, "{query}");
            }
        }
    }

    #[test]
    fn votes_and_sets_decide_n_and_name_what_they_conflict_with() {
        settings::check::<QuorumConfig>(
            "votes=2,1,1,1&r=A | B&n=5&w=6&spares=1&do=",
            expect![[r#"
                votes=2+1+1+1&do=
                reads: sets cannot be combined with `votes`; ignored
                n: the votes or sets already decide N; used 4 instead
                w: expected a number from 1 to 5, not `6`; used 3 instead
                spares: spares cannot be combined with votes or sets; used 0 instead"#]],
        );
        settings::check::<QuorumConfig>(
            "votes=2 x&r=AB | CD&w=2&do=",
            expect![[r#"
                reads=AB+|+CD&do=
                votes: for B, expected a number from 0 to 9, not `x`; ignored
                w: a number cannot be combined with sets, so write it like `2 of (A | B | C)`; ignored"#]],
        );
    }

    #[test]
    fn votes_and_sets_open_a_live_run_unless_the_link_says_otherwise() {
        for (query, is_live) in [("votes=2+1+1", true), ("w=AB", true), ("votes=2&live=off", false), ("r=A&do=", false)]
        {
            assert_eq!(QuorumConfig::from_query(query).0.scenario.live.until.is_some(), is_live, "{query}");
            settings::assert_query_round_trip::<QuorumConfig>(query).expect(query);
        }
    }

    #[test]
    fn reducing_n_clamps_the_quorums() {
        let config = QuorumConfig { n: 5, r: 4, w: 5, ..QuorumConfig::default() }.with_n(3);
        assert_eq!((config.n, config.r, config.w), (3, 3, 3));
    }

    #[test]
    fn the_lab_says_so_exactly_when_version_vectors_miss_a_write() {
        let parse = |query: &str| QuorumConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        for (sizes, last) in [("n=9", 8), ("n=6&spares=3", 8), ("n=10", 9), ("n=12", 11), ("n=7&spares=3", 9)] {
            let steps = format!("0 write c0 r{last} x=1;50 write c0 r{last} x=2;100 read c0 r0 x");
            let config = parse(&format!("{sizes}&conflicts=siblings&do={steps}"));
            let n_siblings = super::super::run::experiment(&config).recording.operations()[2].outcome.seen().len();
            assert_eq!(config.version_vector_limit(), (n_siblings > 1).then_some(VECTOR_LIMIT), "{sizes}");
        }
        assert_eq!(parse("live=on&n=12&conflicts=siblings").version_vector_limit(), None);
    }

    #[test]
    fn the_timeout_follows_a_chosen_latency_but_not_a_linked_one() {
        let mut config = QuorumConfig::from_query("live=on&lat=wan").0;
        assert_eq!(config.timeout, Tick(24_000));
        config.follow_edit("lat");
        assert!(config.timeout > Tick(300_000));
    }
}
