//! Settings of the two-phase commit lab and their query-string encoding.

use faultline_model::tick::Tick;
use faultline_model::two_phase_commit::{Keeper, Plan, Silence};

use super::strings;
use crate::lab_kit::setting::{Choice, Config, Setting, Span, Switch, Whole, keeps_trace, place, row};
use crate::platform::query_values::Choices;

const KEEPERS: Choices<Keeper> = &[("one", Keeper::Coordinator), ("majority", Keeper::Majority)];
/// Policies of an in-doubt participant, with their names in the query string.
pub const SILENCES: Choices<Silence> =
    &[("wait", Silence::Wait), ("ask", Silence::Ask), ("abort", Silence::Abort), ("commit", Silence::Commit)];

#[derive(Debug, Clone, PartialEq)]
pub struct CommitConfig {
    pub plan: Plan,
    /// Whether to show the rows in which the coordinator crashes.
    pub has_crash: bool,
    /// Transactions per second, for the estimate of in-doubt transactions.
    pub rate: u32,
    /// One-way message latency, for the same estimate.
    pub journey: Tick,
    /// Duration of a forced log write (fsync), for the same estimate.
    pub force: Tick,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for CommitConfig {
    fn default() -> Self {
        CommitConfig {
            plan: Plan { keeper: Keeper::Coordinator, silence: Silence::Wait, has_refusal: false },
            has_crash: true,
            rate: 100,
            journey: Tick::MILLISECOND,
            force: Tick(5 * Tick::MILLISECOND.0),
            trace: None,
        }
    }
}

impl Config for CommitConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("crash", strings::CRASH_LABEL, &Switch { place: place!(has_crash), is_inverted: false }),
        row(
            "keeper",
            strings::KEEPER_LABEL,
            &Choice { place: place!(plan.keeper), choices: KEEPERS, name: strings::keeper },
        ),
        row(
            "silence",
            strings::SILENCE_LABEL,
            &Choice { place: place!(plan.silence), choices: SILENCES, name: strings::silence },
        ),
        row("refuse", strings::REFUSE_LABEL, &Switch { place: place!(plan.has_refusal), is_inverted: false }),
        row(
            "rate",
            strings::RATE_LABEL,
            &Whole { place: place!(rate), min: 1, max: 10_000, stops: &[1, 10, 100, 1_000, 10_000] },
        ),
        row("journey", strings::JOURNEY_LABEL, &Span { place: place!(journey), min: Tick::ZERO, max: Tick::SECOND }),
        row("force", strings::FORCE_LABEL, &Span { place: place!(force), min: Tick::ZERO, max: Tick::SECOND }),
    ];

    keeps_trace!(trace);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_what_differs_and_bad_values_are_named() {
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

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((crash|keeper|silence|refuse|rate|journey|force|trace)=[a-z0-9]{0,9}&?){0,8}"
        ) {
            testing::survives_its_link::<CommitConfig>(&query)?;
        }
    }
}
