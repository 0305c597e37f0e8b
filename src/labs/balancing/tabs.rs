//! Lazy-loaded chunk of the load-balancing lab: the verdicts and the tabs below the visualisation.

use faultline_model::queueing::rate_limit::Limiter;
use yew::prelude::*;

use super::challenge::condition;
use super::run::BalancingRun;
use super::settings::BalancingConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::field;
use crate::lab_kit::queue_page::QueueTabProps;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Tab, TabSet, challenges_section, section};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{client_only, hint, panel, status};
use crate::viz::verdicts::collapsible_verdicts;

/// Props of the lazy-loaded views.
pub type BalancingTabProps = QueueTabProps<BalancingConfig, BalancingRun>;

/// Renders the collapsible verdict summary for the selected policy.
pub fn guarantees(props: &BalancingTabProps) -> Html {
    collapsible_verdicts(&strings::verdicts(&props.run, props.run.result(props.session.config.rule)), &props.playhead)
}

static TABS: TabSet<BalancingTabProps> = TabSet {
    sections: &[
        challenges_section(|props| {
            challenges(super::LAB.id, |name, value| condition(name, value, &props.session.config, &props.run))
        }),
        section(Tab::Theory, strings::LIMITS, rate_limits_tab),
        section(Tab::Settings, strings::SETTINGS, |props| {
            props.settings(
                strings::SETTINGS,
                &["n", "workers", "work", "s", "timeout", "requests", "seed"],
                strings::RESET,
            )
        }),
    ],
    report: |props| strings::report(&props.session.config, &props.run),
};

pub fn render_tabs(props: &BalancingTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.memo_key(), |props| {
        props.session.config.to_permalink_query(&props.run.fingerprint())
    })
}

/// Renders the rate-limiter tab: the burst that each algorithm admits under the same per-minute limit.
fn rate_limits_tab(props: &BalancingTabProps) -> Html {
    let limit = props.session.config.limit;
    let line = |(name, limiter): (&'static str, Limiter)| {
        row(name, strings::max_admitted(limiter, limit).map(|n| n.to_string()).to_vec())
    };
    panel(
        "limits",
        strings::LIMITS,
        vec![
            status(strings::limits_summary(limit)),
            table(strings::LIMITS, &head(&strings::LIMITS_COLUMNS), strings::LIMITERS.map(line).to_vec()),
            client_only(|| field(&props.session, "limit")),
            hint(strings::LIMITS_HINT),
        ],
    )
}
