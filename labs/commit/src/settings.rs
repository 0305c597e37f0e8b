//! Settings of the two-phase commit lab and their query-string encoding.

use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, DurationSetting, IntegerSetting, Lens, Setting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::two_phase_commit::{DecisionStore, Execution, InDoubtPolicy, Plan};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::Choices;

use super::strings;

/// The crash points in order of time, named after the step that the crash prevents. The last prevents none.
pub const CRASH_POINTS: Choices<Option<usize>> = &[
    ("ask-a", Some(0)),
    ("ask-b", Some(1)),
    ("decide", Some(2)),
    ("tell-a", Some(3)),
    ("tell-b", Some(4)),
    ("none", None),
];
const RECOVERIES: Choices<Recovery> =
    &[("one", Recovery::StaysDown), ("restart", Recovery::Restarts), ("majority", Recovery::Replicas)];
const VOTES: Choices<bool> = &[("off", false), ("on", true)];
const VIEWS: Choices<bool> = &[("all", false), ("b", true)];
/// Policies of an in-doubt participant, with their names in the query string.
pub const IN_DOUBT_POLICIES: Choices<InDoubtPolicy> = &[
    ("wait", InDoubtPolicy::Wait),
    ("ask", InDoubtPolicy::Ask),
    ("abort", InDoubtPolicy::Abort),
    ("commit", InDoubtPolicy::Commit),
];

/// What follows the coordinator's crash.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Recovery {
    StaysDown,
    Restarts,
    Replicas,
}

#[derive(Debug, Clone, PartialEq)]
pub struct CommitConfig {
    pub plan: Plan,
    /// Whether the coordinator restarts after its crash.
    pub restarts: bool,
    /// Whether any crash point is tried.
    pub has_crash: bool,
    /// The crash point in the picture, if `has_crash`.
    pub point: Option<usize>,
    /// Whether the picture fades what bank B cannot see.
    pub is_view_of_b: bool,
    /// Transactions per second, for the estimate of in-doubt transactions.
    pub rate: u32,
    /// One-way message latency, for the same estimate.
    pub latency: Tick,
    /// Duration of a forced log write (fsync), for the same estimate.
    pub force_time: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for CommitConfig {
    fn default() -> Self {
        CommitConfig {
            plan: Plan {
                decision_store: DecisionStore::Coordinator,
                in_doubt_policy: InDoubtPolicy::Wait,
                has_refusal: false,
            },
            restarts: false,
            has_crash: true,
            point: Some(4),
            is_view_of_b: false,
            rate: 100,
            latency: Tick::MILLISECOND,
            force_time: Tick::from_millis(5),
            trace: None,
        }
    }
}

impl CommitConfig {
    /// Returns the crash point in the picture.
    pub fn crash(&self) -> Option<usize> {
        if self.has_crash { self.point } else { None }
    }

    /// Moves the crash, and turns crashes on.
    pub fn set_point(&mut self, point: Option<usize>) {
        self.point = point;
        self.has_crash = true;
    }

    fn recovery(&self) -> Recovery {
        match self.plan.decision_store {
            DecisionStore::Majority => Recovery::Replicas,
            DecisionStore::Coordinator if self.restarts => Recovery::Restarts,
            DecisionStore::Coordinator => Recovery::StaysDown,
        }
    }

    pub fn set_recovery(&mut self, recovery: Recovery) {
        let has_replicas = recovery == Recovery::Replicas;
        self.plan.decision_store = if has_replicas { DecisionStore::Majority } else { DecisionStore::Coordinator };
        self.restarts = recovery == Recovery::Restarts;
    }

    /// Runs the transaction with a crash at this point.
    pub fn execute(&self, crash: Option<usize>) -> Execution {
        let execution = Execution::new(&self.plan, crash);
        if self.restarts { execution.with_restart() } else { execution }
    }

    /// Runs the transaction for each of [`CRASH_POINTS`].
    pub fn execute_all(&self) -> Vec<Execution> {
        CRASH_POINTS.iter().map(|(_, crash)| self.execute(*crash)).collect()
    }
}

impl Config for CommitConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        // Before `crash`, so that `crash=off` in a link has the last word.
        row(
            "point",
            "The coordinator crashes",
            &ChoiceSetting {
                lens: Lens { get: |config: &Self| config.point, set: Self::set_point },
                choices: CRASH_POINTS,
                name: strings::crash_time,
            },
        ),
        row("crash", strings::CRASH_LABEL, &BoolSetting { lens: lens!(has_crash), is_inverted: false }).link_only(""),
        row(
            "keeper",
            "After a crash, the coordinator",
            &ChoiceSetting {
                lens: Lens { get: Self::recovery, set: Self::set_recovery },
                choices: RECOVERIES,
                name: recovery_label,
            },
        ),
        row(
            "silence",
            "A bank in doubt",
            &ChoiceSetting {
                lens: lens!(plan.in_doubt_policy),
                choices: IN_DOUBT_POLICIES,
                name: strings::in_doubt_policy,
            },
        ),
        row(
            "refuse",
            strings::VOTE_LABEL,
            &ChoiceSetting { lens: lens!(plan.has_refusal), choices: VOTES, name: strings::vote_of_b },
        ),
        row(
            "rate",
            "Transactions per second",
            &IntegerSetting { lens: lens!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        )
        .link_only("chances"),
        row("journey", "Message delay", &DurationSetting { lens: lens!(latency), min: Tick::ZERO, max: Tick::SECOND })
            .link_only("chances"),
        row(
            "force",
            "Time per fsync",
            &DurationSetting { lens: lens!(force_time), min: Tick::ZERO, max: Tick::SECOND },
        )
        .link_only("chances"),
        state_row("view", &ChoiceSetting { lens: lens!(is_view_of_b), choices: VIEWS, name: strings::view }),
    ];

    fingerprint_field!(trace);
}

/// Says what follows the coordinator's crash.
fn recovery_label(recovery: Recovery) -> &'static str {
    match recovery {
        Recovery::StaysDown => "stays down",
        Recovery::Restarts => "restarts",
        Recovery::Replicas => "is replaced by a replica",
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        settings::check::<CommitConfig>(
            "keeper=majority&silence=wait&rate=100&journey=1ms",
            expect![[r#"
            keeper=majority
        "#]],
        );
        settings::check::<CommitConfig>(
            "point=7&keeper=two&silence=x&rate=0&journey=2s&crash=maybe",
            expect![[r#"

            point: expected ask-a, ask-b, decide, tell-a, tell-b, none, not `7`; used tell-b instead
            crash: expected off, on, not `maybe`; used on instead
            keeper: expected one, restart, majority, not `two`; used one instead
            silence: expected wait, ask, abort, commit, not `x`; used wait instead
            rate: expected a whole number from 1 to 10000, not `0`; used 100 instead
            journey: expected a duration from 0s to 1s, not `2s`; used 1ms instead"#]],
        );
        assert_eq!(CommitConfig::default().to_query(), "");
    }

    #[test]
    fn a_link_without_crashes_has_none_until_the_crash_is_moved() {
        let (mut config, _) = CommitConfig::from_query("crash=off&point=decide");
        assert_eq!((config.crash(), config.to_query().as_str()), (None, "point=decide&crash=off"));
        config.set_point(Some(1));
        assert_eq!((config.crash(), config.to_query().as_str()), (Some(1), "point=ask-b"));
    }
}
