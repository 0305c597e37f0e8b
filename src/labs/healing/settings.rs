//! Settings of the self-healing lab and their query-string encoding.

use faultline_model::kubernetes::{Settings, Trouble, Version};
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::setting::{Choice, Config, Count, Place, Setting, Span, Switch, Whole, keeps_trace, place, row};
use crate::platform::query_values::Choices;

/// Incidents with their names in the query string.
pub const TROUBLES: Choices<Trouble> = &[
    ("node", Trouble::Silent),
    ("load", Trouble::Load),
    ("update", Trouble::Update),
    ("database", Trouble::Database),
    ("bug", Trouble::Bug),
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
const LENGTHS: &[u32] = &[3, 5, 8, 10, 15, 20, 30, 45, 60];

#[derive(Debug, Clone, PartialEq)]
pub struct HealingConfig {
    pub run: Settings,
    /// Initial playhead position. `None` means the end of the run.
    pub at: Option<Tick>,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for HealingConfig {
    fn default() -> Self {
        HealingConfig { run: Settings::DEFAULT, at: None, trace: None }
    }
}

impl HealingConfig {
    pub fn end(&self) -> Tick {
        seconds(self.run.end_s.into())
    }

    /// Returns the initial playhead position.
    pub fn shown_at(&self) -> Tick {
        self.at.unwrap_or(self.end()).min(self.end())
    }
}

/// Converts whole seconds to ticks.
pub fn seconds(n: u32) -> Tick {
    Tick(u64::from(n) * Tick::SECOND.0)
}

impl Config for HealingConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("busy", strings::BUSY, &Whole { place: BUSY_PERCENT, min: 10, max: 100, stops: BUSY }),
        row(
            "trouble",
            strings::TROUBLE,
            &Choice { place: place!(run.trouble), choices: TROUBLES, name: strings::trouble },
        ),
        row("times", strings::TIMES, &Count { place: place!(run.load_times), min: 2, max: |_| 10 }),
        row(
            "version",
            strings::VERSION,
            &Choice { place: place!(run.version), choices: VERSIONS, name: strings::version },
        ),
        row("slow", strings::SLOW, &Whole { place: place!(run.slow_s), min: 1, max: 1_800, stops: SLOWS }),
        row("nodes", strings::NODES, &Count { place: place!(run.n_nodes), min: 1, max: |_| 10 }),
        row("pods", strings::PODS, &Count { place: place!(run.n_pods), min: 1, max: |_| 50 }),
        row("limit", strings::LIMIT, &Count { place: place!(run.limit), min: 1, max: |_| 10 }),
        row("start", strings::START, &Whole { place: place!(run.start_s), min: 1, max: 300, stops: STARTS }),
        row("grace", strings::GRACE, &Whole { place: place!(run.grace_s), min: 20, max: 600, stops: GRACES }),
        row("luck", strings::LUCK, &Count { place: place!(run.luck_s), min: 0, max: |_| 15 }),
        row(
            "tolerate",
            strings::TOLERATION,
            &Whole { place: place!(run.toleration_s), min: 0, max: 1_800, stops: TOLERATIONS },
        ),
        row("ready", strings::READINESS, &Switch { place: place!(run.has_readiness), is_inverted: false }),
        row("asks", strings::ASKS, &Switch { place: place!(run.asks_database), is_inverted: false }),
        row("probe", strings::PROBE, &Count { place: place!(run.probe_s), min: 1, max: |_| 60 }),
        row("failures", strings::FAILURES, &Count { place: place!(run.n_failures), min: 1, max: |_| 10 }),
        row("surge", strings::SURGE, &Whole { place: place!(run.surge_percent), min: 0, max: 100, stops: PERCENTS }),
        row(
            "missing",
            strings::UNAVAILABLE,
            &Whole { place: place!(run.unavailable_percent), min: 0, max: 100, stops: PERCENTS },
        ),
        row(
            "scale",
            strings::TARGET,
            &Choice { place: place!(run.target_percent), choices: TARGETS, name: strings::target },
        ),
        row("run", strings::RUN, &Whole { place: MINUTES, min: 3, max: 60, stops: LENGTHS }),
        row("at", "", &Span { place: AT, min: Tick::ZERO, max: Tick(3_600 * Tick::SECOND.0) }),
    ];

    keeps_trace!(trace);
}

/// Lens for a pod's utilisation, in per cent of its CPU request.
const BUSY_PERCENT: Place<HealingConfig, u16> =
    Place { get: |of| of.run.busy_permille / 10, set: |of, percent| of.run.busy_permille = percent * 10 };

const MINUTES: Place<HealingConfig, u16> =
    Place { get: |of| of.run.end_s / 60, set: |of, minutes| of.run.end_s = minutes * 60 };

/// Lens for the playhead position.
pub const AT: Place<HealingConfig, Tick> =
    Place { get: HealingConfig::shown_at, set: |of, at| of.at = Some(at).filter(|at| *at < of.end()) };

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<HealingConfig>(
            "busy=80&trouble=node&pods=9&run=8&at=115s",
            expect![[r#"
            busy=80&pods=9&run=8&at=1m55s
        "#]],
        );
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<HealingConfig>(
            "busy=0&trouble=fire&nodes=11&start=1h&ready=maybe&scale=55&colour=red",
            expect![[r#"

            busy: expected a whole number from 10 to 100, not `0`; used 60 instead
            trouble: expected node, load, update, database, bug, not `fire`; used node instead
            nodes: expected a number from 1 to 10, not `11`; used 3 instead
            start: expected a whole number from 1 to 300, not `1h`; used 30 instead
            ready: expected off, on, not `maybe`; used on instead
            scale: expected off, 50, 60, 70, 80, 90, not `55`; used off instead
            colour: this page has no such setting and ignored it; it knows busy, trouble, times, version, slow, nodes, pods, limit, start, grace, luck, tolerate, ready, asks, probe, failures, surge, missing, scale, run, at, trace"#]],
        );
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((busy|trouble|times|version|slow|nodes|pods|limit|start|scale|run|at|trace)=[a-z0-9%;. ]{0,9}&?){0,5}",
        ) {
            testing::survives_its_link::<HealingConfig>(&query)?;
        }
    }
}
