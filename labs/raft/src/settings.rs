//! The Raft lab's configuration and its mapping to URL parameters.

use faultline_lab_kit::scenario::live_params;
use faultline_lab_kit::scenario::standing_faults::with_standing_faults;
use faultline_lab_kit::scenario::{self, Scenario, SimConfig};
use faultline_lab_kit::settings::setting::Timing;
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DURATION_FIELD, DurationSetting, Lens, PercentSetting, Setting,
    SliderSetting, TextSetting, row,
};
use faultline_lab_kit::{lens, scenario_field};
use faultline_model::protocols::raft::{InitialLogs, ParseLogsError, Raft, SafetyRule, SafetyRules, trials};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::world::{Routing, Setup};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{Choices, millionths, n_clients, parse_latency, steps_param};

pub const SERVERS_MAX: u8 = 7;
const CLIENT_TIMEOUT: Tick = Tick::from_millis(500);
/// The default scenario: the leader crashes, and a server with an outdated log campaigns first.
pub const STEPS: &str = "0 write c0 r0 x=1;20 write c0 r0 x=2;45 partition r0 | r2;50 write c0 r0 x=3;70 crash r0;\
                         80 stand r2;120 stand r1";

/// The keys of the safety rules, in the order of their switches.
pub const RULES: &[&str] = &["majority", "newest", "own", "first", "match", "log", "vote"];

/// The logs in figures of the Raft paper.
pub const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6;1 1 1 4 4 5 5 6 6;1 1 1 4;1 1 1 4 4 5 5 6 6 6 6;\
                            1 1 1 4 4 5 5 6 6 6 7 7;1 1 1 4 4 4 4;1 1 1 2 2 2 3 3 3 3 3";
pub const FIGURE_8C: &str = "1 2 4;1 2;1 2;1;1 3";
pub const FIGURE_8E: &str = "1 2 4;1 2 4;1 2 4;1;1 3";

/// The log editor's examples: the logs and their name.
pub const EXAMPLES: &[(&str, &str)] = &[
    ("1 1 2 2;1 1 2;1 1 2;1 1 1 1 1;1", "A typical exam question"),
    (FIGURE_7, "Raft paper, Figure 7"),
    (FIGURE_8C, "Raft paper, Figure 8 (c)"),
    (FIGURE_8E, "Raft paper, Figure 8 (e)"),
    ("1 1 2 3;1 2 2 3;1 1;1 1 2;1", "Logs that cannot occur"),
];

/// Minimum and maximum heartbeat interval. The maximum also bounds the election timeout settings.
pub const HEARTBEAT_RANGE: (Tick, Tick) = (Tick::from_millis(5), Tick::from_secs(10));
pub const ELECTION_TIMEOUT_MIN: Tick = Tick::from_millis(10);

const BYSTANDER: Choices<Option<u8>> = &[("none", None), ("r0", Some(0)), ("r1", Some(1)), ("r2", Some(2))];

/// The Raft lab's configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct RaftConfig {
    /// 3 to [`SERVERS_MAX`].
    pub servers: u8,
    /// The logs from which the servers start, one each. Without them, A starts as the leader of term 1.
    pub logs: Option<InitialLogs>,
    pub rules: SafetyRules,
    pub has_pre_vote: bool,
    /// Whether servers ignore candidates while they hear from a leader.
    pub has_sticky_leader: bool,
    /// A server whose election timer never starts an election.
    pub bystander: Option<u8>,
    pub heartbeat: Tick,
    /// Minimum election timeout.
    pub election_timeout: Tick,
    /// Maximum random extension of the election timeout.
    pub election_jitter: Tick,
    pub latency: Latency,
    /// Message loss in per cent.
    pub loss: Decimal,
    pub scenario: Scenario,
}

impl Default for RaftConfig {
    fn default() -> Self {
        RaftConfig {
            servers: 3,
            logs: None,
            rules: SafetyRules::ALL,
            has_pre_vote: false,
            has_sticky_leader: false,
            bystander: None,
            heartbeat: Tick::from_millis(50),
            election_timeout: Tick::from_millis(150),
            election_jitter: Tick::from_millis(150),
            latency: Latency::Uniform { min: Tick::from_millis(1), max: Tick::from_millis(10) },
            loss: Decimal::default(),
            scenario: Scenario::from_steps(STEPS),
        }
    }
}

impl RaftConfig {
    /// Returns the protocol configuration.
    pub fn protocol(&self) -> Raft {
        Raft {
            n: self.servers,
            heartbeat: self.heartbeat,
            election_timeout: (self.election_timeout, self.election_timeout + self.election_jitter),
            rules: self.rules,
            has_pre_vote: self.has_pre_vote,
            bystander: self.bystander,
            has_sticky_leader: self.has_sticky_leader,
            initial_logs: self.logs.clone(),
        }
    }

    /// Returns the protocol without the given logs, as the search and the thousand runs use it.
    pub fn protocol_without_logs(&self) -> Raft {
        Raft { initial_logs: None, ..self.protocol() }
    }

    /// Sets the initial logs, and with them the number of servers.
    pub fn set_logs(&mut self, logs: Option<InitialLogs>) {
        self.servers = logs.as_ref().map_or(self.servers, InitialLogs::n_servers);
        self.logs = logs;
    }

    fn set_servers(&mut self, n_servers: u8) {
        self.servers = n_servers;
        self.logs.iter_mut().for_each(|logs| logs.resize(n_servers));
    }

    /// Returns whether the log editor is open: logs are given without a run to go with them, or are impossible.
    pub fn is_setting_up(&self) -> bool {
        self.logs.as_ref().is_some_and(|logs| !self.has_own_run() || logs.check().is_err())
    }

    fn has_own_run(&self) -> bool {
        self.scenario.live.until.is_some() || steps_param(&self.scenario.steps, STEPS).is_some()
    }

    /// Returns the configuration for the fault-injection trials. They start from empty logs, and a live run's timing
    /// would not suit their faults.
    pub fn for_trials(&self) -> RaftConfig {
        match self.scenario.live.until {
            Some(_) => RaftConfig { servers: self.servers, rules: self.rules, ..RaftConfig::default() },
            None => RaftConfig { logs: None, ..self.clone() },
        }
    }

    /// Returns the setup for the fault-injection trials, which supply their own steps.
    pub fn trials_setup(&self) -> Setup {
        let scenario = Scenario { seed: 0, steps: trials::steps(0, self.servers), ..Scenario::from_steps("") };
        Setup { steps: Vec::new(), ..RaftConfig { scenario, ..self.clone() }.setup() }
    }

    /// Returns the simulator setup, including the scenario's steps.
    pub fn setup(&self) -> Setup {
        let network =
            NetworkSetup { latency: self.latency, loss_ppm: millionths(self.loss), ..NetworkSetup::default() };
        Setup {
            seed: self.scenario.seed,
            n_replicas: self.servers,
            n_clients: n_clients(&self.scenario.steps, 2),
            network,
            client_timeout: CLIENT_TIMEOUT,
            routing: Routing::Own,
            // Leave time for an election after the last step, and for its consequences.
            settle: self.election_timeout + self.election_jitter + Tick::from_millis(100),
            // The default steps assume that A is the leader.
            steps: if self.logs.is_some() && !self.has_own_run() { Vec::new() } else { self.scenario.steps.clone() },
            ..Setup::default()
        }
    }
}

impl SimConfig for RaftConfig {
    const LIVE_QUERY: &'static str = "live=156ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=";

    fn n_replicas(&self) -> u8 {
        self.servers
    }

    /// Opens a custom run at its end, and the default run just after the write is committed and before its leader
    /// crashes.
    fn default_playhead(&self, end: Tick) -> Tick {
        let is_default = steps_param(&self.scenario.steps, STEPS).is_none();
        if is_default { Tick::from_millis(69) } else { end }
    }
}

fn parse_logs(text: &str) -> Result<Option<InitialLogs>, String> {
    (!text.is_empty()).then(|| text.parse()).transpose().map_err(|error: ParseLogsError| error.to_string())
}

/// Defines the on/off setting for a safety rule.
macro_rules! rule {
    ($key:literal, $label:expr, $rule:ident) => {
        row(
            $key,
            $label,
            &BoolSetting {
                lens: Lens {
                    get: |config: &Self| config.rules.has(SafetyRule::$rule),
                    set: |config: &mut Self, is_on| config.rules = config.rules.with(SafetyRule::$rule, is_on),
                },
                is_inverted: false,
            },
        )
    };
}

impl Config for RaftConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::live_setting(),
        rule!("newest", "Vote only for an up-to-date log", ElectionRestriction),
        rule!("first", "Acknowledge only committed writes", CommitFirst),
        rule!("log", "The log survives a crash", PersistLog),
        rule!("vote", "The term and vote survive a crash", PersistVote),
        rule!("match", "Check that the previous entry matches", LogMatching),
        rule!("majority", "Votes and commits need a majority", Majority),
        rule!("own", "Commit only via current-term entries", OwnTerm),
        row(
            "logs",
            "Initial logs",
            &TextSetting {
                lens: Lens { get: |config: &Self| config.logs.clone(), set: Self::set_logs },
                parse: parse_logs,
                format: |logs| logs.as_ref().map(InitialLogs::to_string).unwrap_or_default(),
                control: Control::Hidden,
            },
        ),
        row(
            "servers",
            "Servers",
            &SliderSetting {
                lens: Lens { get: |config: &Self| config.servers, set: Self::set_servers },
                min: 3,
                max: |_| SERVERS_MAX,
            },
        ),
        row(
            "prevote",
            "Pre-vote: ask before starting an election",
            &BoolSetting { lens: lens!(has_pre_vote), is_inverted: false },
        )
        .advanced("elections"),
        row(
            "sticky",
            "Leader stickiness: ignore candidates while a leader is heard",
            &BoolSetting { lens: lens!(has_sticky_leader), is_inverted: false },
        )
        .advanced("elections"),
        row(
            "never",
            "Server that never becomes a candidate",
            &ChoiceSetting { lens: lens!(bystander), choices: BYSTANDER, name: bystander_label },
        )
        .link_only("elections"),
        row(
            "beat",
            "Heartbeat interval",
            &DurationSetting { lens: lens!(heartbeat), min: HEARTBEAT_RANGE.0, max: HEARTBEAT_RANGE.1 },
        ),
        row(
            "wait",
            "Minimum election timeout",
            &DurationSetting { lens: lens!(election_timeout), min: ELECTION_TIMEOUT_MIN, max: HEARTBEAT_RANGE.1 },
        ),
        row(
            "spread",
            "Random extra timeout, at most",
            &DurationSetting { lens: lens!(election_jitter), min: Tick::ZERO, max: HEARTBEAT_RANGE.1 },
        ),
        row(
            "lat",
            "Message latency",
            &TextSetting {
                lens: lens!(latency),
                parse: parse_latency,
                format: Latency::to_string,
                control: DURATION_FIELD,
            },
        )
        .hint("10ms, 5ms..40ms (uniform), exp 10ms (exponential)"),
        row("loss", "Message loss, in per cent", &PercentSetting { lens: lens!(loss) }).advanced("network"),
        scenario::seed().advanced("network"),
        scenario::steps(),
        scenario::at(),
        live_params::changes_setting(),
    ];

    const TIMED_KEYS: &'static [&'static str] = RULES;

    scenario_field!(scenario);

    fn timing(&self, key: &str) -> Timing {
        match key {
            // A run from empty logs begins with an election, which shows the new timeouts at once.
            "spread" if self.is_live() => Timing::NewRun,
            _ if self.is_live() && RULES.contains(&key) => Timing::FromPlayhead,
            _ => Timing::FromStart,
        }
    }

    fn carry_over(&self, next: Self, at: Tick) -> Self {
        with_standing_faults(next, at, Tick::ZERO)
    }
}

fn bystander_label(server: Option<u8>) -> &'static str {
    match server {
        None => "none",
        Some(0) => "server A",
        Some(1) => "server B",
        Some(_) => "server C",
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<RaftConfig>(
            "newest=off&vote=on&servers=3&wait=150ms&do=1 stand r1",
            expect![[r#"
            newest=off&do=1+stand+r1
        "#]],
        );
        assert_eq!(RaftConfig::default().to_query(), "");
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<RaftConfig>(
            "newest=maybe&servers=2&never=r9&wait=1ms&spread=1h&lat=slow&do=1 elect r0",
            expect![[r#"
            do=
            newest: expected off, on, not `maybe`; used on instead
            servers: expected a number from 3 to 7, not `2`; used 3 instead
            never: expected none, r0, r1, r2, not `r9`; used none instead
            wait: expected a duration from 10ms to 10s, not `1ms`; used 150ms instead
            spread: expected a duration from 0s to 10s, not `1h`; used 150ms instead
            lat: expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`, not `slow`; used 1ms..10ms instead
            do: step 1, `1 elect r0`: expected an action such as `crash r2`, not `elect`; there are crash, restart, stand, slow, skew, partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment"#]],
        );
    }

    #[test]
    fn logs_set_the_number_of_servers_and_open_the_editor() {
        let config = |query: &str| RaftConfig::from_query(query).0;
        let given = config("logs=1 2;1;-;1");
        assert_eq!((given.servers, given.is_setting_up()), (4, true));
        assert_eq!(config(&given.to_query()), given);
        assert_eq!(config("logs=1;1;1&servers=5"), config("logs=1;1;1;-;-"));
        let queries = ["", "live=0ms&logs=1;1;1", "logs=1;1;1&do=0 stand r1", "live=0ms&logs=2 1;1;1"];
        assert_eq!(queries.map(|query| RaftConfig::from_query(query).0.is_setting_up()), [false, false, false, true]);
    }
}
