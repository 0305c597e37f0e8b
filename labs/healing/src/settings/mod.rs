//! Settings of the self-healing lab and their query-string encoding.

pub mod presses;

use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DurationSetting, IntegerSetting, Lens, Setting, SliderSetting,
    TextSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::kubernetes::{INCIDENT_S, Incident, Script, Settings, Version};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::Choices;

use self::presses::{format_actions, parse_actions};
use super::strings;

/// Incidents with their names in the query string.
pub const INCIDENTS: Choices<Option<Incident>> = &[
    ("none", None),
    ("node", Some(Incident::NodeFailure)),
    ("load", Some(Incident::Load)),
    ("update", Some(Incident::Update)),
    ("database", Some(Incident::Database)),
    ("bug", Some(Incident::Bug)),
];
const VERSIONS: Choices<Version> = &[("good", Version::Good), ("slow", Version::Slow), ("broken", Version::Broken)];
/// Target utilisations of the autoscaler.
const TARGETS: Choices<Option<u8>> =
    &[("off", None), ("50", Some(50)), ("60", Some(60)), ("70", Some(70)), ("80", Some(80)), ("90", Some(90))];

// Slider stops.
const BUSY: &[u32] = &[10, 20, 30, 40, 50, 60, 67, 70, 75, 80, 85, 90, 95, 100];
const STARTS: &[u32] = &[1, 5, 10, 20, 30, 45, 60, 90, 120, 180, 300];
const SLOWS: &[u32] = &[30, 60, 120, 180, 300, 600, 900];
const GRACES: &[u32] = &[20, 30, 40, 50, 60, 90, 120];
const TOLERATIONS: &[u32] = &[0, 10, 30, 60, 120, 300, 600];
const PERCENTS: &[u32] = &[0, 10, 20, 25, 30, 50, 75, 100];
const LENGTHS: &[u32] = &[3, 4, 5, 8, 10, 15, 20, 30, 45, RUN_MINUTES_MAX];

pub const RUN_MINUTES_MAX: u32 = 60;

#[derive(Debug, Clone, PartialEq)]
pub struct HealingConfig {
    pub run: Settings,
    /// Whether the incident occurs, and the presses in the picture.
    pub script: Script,
    /// Initial playhead position. `None` means the end of the run.
    pub at: Option<Tick>,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for HealingConfig {
    fn default() -> Self {
        HealingConfig { run: Settings::DEFAULT, script: Script::default(), at: None, trace: None }
    }
}

impl HealingConfig {
    pub fn incident(&self) -> Option<Incident> {
        self.script.has_incident.then_some(self.run.incident)
    }

    pub fn end(&self) -> Tick {
        seconds(self.run.end_s.into())
    }

    /// Returns the initial playhead position.
    pub fn initial_time(&self) -> Tick {
        self.at.unwrap_or(self.end()).min(self.end())
    }
}

/// Converts whole seconds to ticks.
pub fn seconds(n: u32) -> Tick {
    Tick::from_secs(u64::from(n))
}

/// Converts a time to whole seconds, rounded down.
pub fn whole_seconds(at: Tick) -> u32 {
    (at.0 / Tick::SECOND.0) as u32
}

impl Config for HealingConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "busy",
            "Utilisation of each pod (%)",
            &IntegerSetting { lens: BUSY_PERCENT, min: 10, max: 100, stops: BUSY },
        ),
        row(
            "trouble",
            "Incident after one minute",
            &ChoiceSetting { lens: INCIDENT, choices: INCIDENTS, name: strings::incident },
        ),
        row(
            "times",
            "Load spike: multiple of the normal load",
            &SliderSetting { lens: lens!(run.load_times), min: 2, max: |_| 10 },
        )
        .in_optional_section(),
        row(
            "version",
            "The new version",
            &ChoiceSetting { lens: lens!(run.version), choices: VERSIONS, name: version_label },
        )
        .in_optional_section(),
        row(
            "slow",
            "Duration of the database slowdown (s)",
            &IntegerSetting { lens: lens!(run.slow_s), min: 1, max: 1_800, stops: SLOWS },
        )
        .in_optional_section(),
        row("nodes", "Nodes", &SliderSetting { lens: lens!(run.n_nodes), min: 1, max: |_| 10 }),
        row("pods", "Desired pods (replicas)", &SliderSetting { lens: lens!(run.n_pods), min: 1, max: |_| 50 }),
        row(
            "limit",
            "CPU limit per pod (its request is 1)",
            &SliderSetting { lens: lens!(run.limit), min: 1, max: |_| 10 },
        )
        .advanced("nodes-and-pods"),
        row(
            "start",
            "Pod start-up time (s)",
            &IntegerSetting { lens: lens!(run.start_s), min: 1, max: 300, stops: STARTS },
        ),
        row(
            "grace",
            "Grace period for heartbeats (s)",
            &IntegerSetting { lens: lens!(run.grace_s), min: 20, max: 600, stops: GRACES },
        ),
        row(
            "luck",
            "Time saved by the timing of heartbeats and checks (s)",
            &SliderSetting { lens: lens!(run.phase_s), min: 0, max: |_| 15 },
        )
        .link_only("silence"),
        row(
            "tolerate",
            "Toleration before eviction (s)",
            &IntegerSetting { lens: lens!(run.toleration_s), min: 0, max: 1_800, stops: TOLERATIONS },
        ),
        row("ready", "Readiness probe", &BoolSetting { lens: lens!(run.has_readiness), is_inverted: false }),
        row(
            "asks",
            "Liveness probe queries the database",
            &BoolSetting { lens: lens!(run.asks_database), is_inverted: false },
        ),
        row("probe", "Liveness probe interval (s)", &SliderSetting { lens: lens!(run.probe_s), min: 1, max: |_| 60 })
            .advanced("probes"),
        row(
            "failures",
            "Failed probes before a restart",
            &SliderSetting { lens: lens!(run.n_failures), min: 1, max: |_| 10 },
        )
        .advanced("probes"),
        row(
            "surge",
            "Rolling update: maximum surge (%)",
            &IntegerSetting { lens: lens!(run.surge_percent), min: 0, max: 100, stops: PERCENTS },
        )
        .advanced("changes"),
        row(
            "missing",
            "Rolling update: maximum unavailable (%)",
            &IntegerSetting { lens: lens!(run.unavailable_percent), min: 0, max: 100, stops: PERCENTS },
        ),
        row(
            "scale",
            "Autoscaler: target utilisation",
            &ChoiceSetting { lens: lens!(run.target_percent), choices: TARGETS, name: target_label },
        ),
        row(
            "run",
            "Length of the run (minutes)",
            &IntegerSetting { lens: MINUTES, min: 3, max: RUN_MINUTES_MAX, stops: LENGTHS },
        )
        .advanced("what-happens"),
        row(
            FAULTS_KEY,
            "Presses on pods and nodes",
            &TextSetting {
                lens: lens!(script.actions),
                parse: parse_actions,
                format: |actions| format_actions(actions),
                control: Control::Hidden,
            },
        ),
        state_row("at", &DurationSetting { lens: AT, min: Tick::ZERO, max: Tick::from_secs(3_600) }),
    ];

    fingerprint_field!(trace);

    fn follow_edit(&mut self, key: &str) {
        // Before the incident, the picture would show no effect of choosing one.
        if key == "trouble" && self.script.has_incident && self.initial_time() < seconds(INCIDENT_S) {
            self.at = None;
        }
    }
}

fn version_label(version: Version) -> &'static str {
    match version {
        Version::Good => "works",
        Version::Slow => "needs twice the CPU per request",
        Version::Broken => "never becomes ready",
    }
}

fn target_label(target: Option<u8>) -> &'static str {
    match target {
        None => "no autoscaler",
        Some(50) => "50 %",
        Some(60) => "60 %",
        Some(70) => "70 %",
        Some(80) => "80 %",
        Some(_) => "90 %",
    }
}

const INCIDENT: Lens<HealingConfig, Option<Incident>> = Lens {
    get: HealingConfig::incident,
    set: |config, incident| {
        config.script.has_incident = incident.is_some();
        config.run.incident = incident.unwrap_or(Settings::DEFAULT.incident);
    },
};

/// Lens for a pod's utilisation, in per cent of its CPU request.
const BUSY_PERCENT: Lens<HealingConfig, u16> = Lens {
    get: |config| config.run.busy_permille / 10,
    set: |config, percent| config.run.busy_permille = percent * 10,
};

const MINUTES: Lens<HealingConfig, u16> =
    Lens { get: |config| config.run.end_s / 60, set: |config, minutes| config.run.end_s = minutes * 60 };

/// Lens for the playhead position.
pub const AT: Lens<HealingConfig, Tick> =
    Lens { get: HealingConfig::initial_time, set: |config, at| config.at = Some(at).filter(|at| *at < config.end()) };

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<HealingConfig>(
            "busy=80&trouble=node&pods=9&run=8&at=115s",
            expect![[r#"
            busy=80&pods=9&run=8&at=1m55s
        "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<HealingConfig>(
            "busy=0&trouble=fire&nodes=11&start=1h&ready=maybe&scale=55&do=5s off A;6s boil B&colour=red",
            expect![[r#"

            busy: expected a whole number from 10 to 100, not `0`; used 60 instead
            trouble: expected none, node, load, update, database, bug, not `fire`; used node instead
            nodes: expected a number from 1 to 10, not `11`; used 3 instead
            start: expected a whole number from 1 to 300, not `1h`; used 30 instead
            ready: expected off, on, not `maybe`; used on instead
            scale: expected off, 50, 60, 70, 80, 90, not `55`; used off instead
            do: expected `20s delete 5`, `20s off C`, `20s on C` or `20s replicas 4`, with a time below 3600s and 1 to 100 replicas, not `6s boil B`; ignored
            colour: this page has no such setting and ignored it; it knows busy, trouble, times, version, slow, nodes, pods, limit, start, grace, luck, tolerate, ready, asks, probe, failures, surge, missing, scale, run, do, at, trace"#]],
        );
    }
}
