//! Settings of the two-phase commit lab and their query-string encoding.

use faultline_model::tick::Tick;
use faultline_model::two_phase_commit::{DecisionStore, InDoubtPolicy, Plan};

use super::strings;
use crate::lab_kit::setting::{
    BoolSetting, ChoiceSetting, Config, DurationSetting, IntegerSetting, Setting, fingerprint_field, lens, row,
};
use crate::platform::query_values::Choices;

const DECISION_STORES: Choices<DecisionStore> =
    &[("one", DecisionStore::Coordinator), ("majority", DecisionStore::Majority)];
/// Policies of an in-doubt participant, with their names in the query string.
pub const IN_DOUBT_POLICIES: Choices<InDoubtPolicy> = &[
    ("wait", InDoubtPolicy::Wait),
    ("ask", InDoubtPolicy::Ask),
    ("abort", InDoubtPolicy::Abort),
    ("commit", InDoubtPolicy::Commit),
];

#[derive(Debug, Clone, PartialEq)]
pub struct CommitConfig {
    pub plan: Plan,
    /// Whether to show the rows in which the coordinator crashes.
    pub has_crash: bool,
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
            plan: Plan { keeper: DecisionStore::Coordinator, silence: InDoubtPolicy::Wait, has_refusal: false },
            has_crash: true,
            rate: 100,
            latency: Tick::MILLISECOND,
            force_time: Tick(5 * Tick::MILLISECOND.0),
            trace: None,
        }
    }
}

impl Config for CommitConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("crash", strings::CRASH_LABEL, &BoolSetting { lens: lens!(has_crash), is_inverted: false }),
        row(
            "keeper",
            strings::DECISION_STORE_LABEL,
            &ChoiceSetting { lens: lens!(plan.keeper), choices: DECISION_STORES, name: strings::decision_store },
        ),
        row(
            "silence",
            strings::IN_DOUBT_POLICY_LABEL,
            &ChoiceSetting { lens: lens!(plan.silence), choices: IN_DOUBT_POLICIES, name: strings::in_doubt_policy },
        ),
        row("refuse", strings::REFUSE_LABEL, &BoolSetting { lens: lens!(plan.has_refusal), is_inverted: false }),
        row(
            "rate",
            strings::RATE_LABEL,
            &IntegerSetting { lens: lens!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        ),
        row(
            "journey",
            strings::LATENCY_LABEL,
            &DurationSetting { lens: lens!(latency), min: Tick::ZERO, max: Tick::SECOND },
        ),
        row(
            "force",
            strings::FORCE_LABEL,
            &DurationSetting { lens: lens!(force_time), min: Tick::ZERO, max: Tick::SECOND },
        ),
    ];

    fingerprint_field!(trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        testing::check::<CommitConfig>(
            "keeper=majority&silence=wait&rate=100&journey=1ms",
            expect![[r#"
            keeper=majority
        "#]],
        );
        testing::check::<CommitConfig>(
            "keeper=two&silence=x&rate=0&journey=2s&crash=maybe",
            expect![[r#"

            crash: expected off, on, not `maybe`; used on instead
            keeper: expected one, majority, not `two`; used one instead
            silence: expected wait, ask, abort, commit, not `x`; used wait instead
            rate: expected a whole number from 1 to 10000, not `0`; used 100 instead
            journey: expected a duration from 0s to 1s, not `2s`; used 1ms instead"#]],
        );
        assert_eq!(CommitConfig::default().to_query(), "");
    }
}
