//! Lazy-loaded chunk of the load-balancing lab: the verdicts and the tabs below the visualisation.

use faultline_model::queueing::rate_limit::Limiter;
use yew::prelude::*;

use super::challenge::condition;
use super::run::BalancingRun;
use super::settings::BalancingConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::field;
use crate::lab_kit::queue_page::QueueVisit;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, once_running, panel, status};
use crate::viz::verdicts::folded_verdicts;

/// Props of the lazy-loaded views.
pub type BalancingVisit = QueueVisit<BalancingConfig, BalancingRun>;

/// Renders the collapsible verdict summary for the selected policy.
pub fn promises(of: &BalancingVisit) -> Html {
    folded_verdicts(&strings::verdicts(&of.run, of.run.side(of.session.config.rule)), &of.playhead)
}

static PANELS: Panels<BalancingVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run))
        }),
        drawer("drawer-limits", strings::LIMITS, limits),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| {
            of.settings(
                strings::SETTINGS,
                &["n", "workers", "work", "s", "timeout", "requests", "seed"],
                strings::RESET,
            )
        }),
    ],
    report: |of| strings::report(&of.session.config, &of.run),
};

pub fn drawers(of: &BalancingVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.stamp(), |of| of.session.config.to_signed_query(&of.run.fingerprint()))
}

/// Renders the rate-limiter tab: the burst that each algorithm admits under the same per-minute limit.
fn limits(of: &BalancingVisit) -> Html {
    let limit = of.session.config.limit;
    let line = |(name, limiter): (&'static str, Limiter)| {
        row(name, strings::let_through(limiter, limit).map(|n| n.to_string()).to_vec())
    };
    panel(
        "limits",
        strings::LIMITS,
        vec![
            status(strings::limits_said(limit)),
            table(strings::LIMITS, &head(&strings::LIMITS_COLUMNS), strings::LIMITERS.map(line).to_vec()),
            once_running(|| field(&of.session, "limit")),
            hint(strings::LIMITS_HINT),
        ],
    )
}
