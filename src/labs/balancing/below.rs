//! What is fetched once the picture stands: the promises, and all that the lab offers below it.

use faultline_model::queueing::limits::Limiter;
use yew::prelude::*;

use super::challenge::condition;
use super::run::BalancingRun;
use super::settings::BalancingConfig;
use super::words;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::field;
use crate::kit::queue_stage::QueueVisit;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;
use crate::ui::panel::{hint, once_running, panel, status};
use crate::ui::table::{head, row, table};
use crate::ui::verdicts::folded_verdicts;

/// What it is made from.
pub type BalancingVisit = QueueVisit<BalancingConfig, BalancingRun>;

/// What is promised of the rule, in a line that unfolds.
pub fn promises(of: &BalancingVisit) -> Html {
    folded_verdicts(&words::verdicts(&of.run, of.run.side(of.session.config.rule)), &of.playhead)
}

static PANELS: Panels<BalancingVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run))
        }),
        drawer("drawer-limits", words::LIMITS, limits),
        drawer(SETTINGS_DRAWER, words::SETTINGS, |of| {
            of.settings(words::SETTINGS, &["n", "workers", "work", "s", "timeout", "requests", "seed"], words::RESET)
        }),
    ],
    report: |of| words::report(&of.session.config, &of.run),
};

/// All that the lab offers.
pub fn drawers(of: &BalancingVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.stamp(), |of| of.session.config.to_signed_query(&of.run.fingerprint()))
}

/// What a limit a minute lets through, by how it is counted.
fn limits(of: &BalancingVisit) -> Html {
    let limit = of.session.config.limit;
    let line = |(name, limiter): (&'static str, Limiter)| {
        row(name, words::let_through(limiter, limit).map(|n| n.to_string()).to_vec())
    };
    panel(
        "limits",
        words::LIMITS,
        vec![
            status(words::limits_said(limit)),
            table(words::LIMITS, &head(&words::LIMITS_COLUMNS), words::LIMITERS.map(line).to_vec()),
            once_running(|| field(&of.session, "limit")),
            hint(words::LIMITS_HINT),
        ],
    )
}
