//! What is fetched once the picture stands: the promises, and all that the lab offers below it.

use faultline_model::queueing::limits::Limiter;
use yew::prelude::*;

use super::challenge::condition;
use super::run::Run;
use super::settings::BalancingConfig;
use super::words;
use crate::kit::fields::field;
use crate::kit::queue_page::{self, Offer};
use crate::ui::challenges::challenges;
use crate::ui::panel::{hint, once_running, panel, status};
use crate::ui::table::{head, row, table};
use crate::ui::verdicts::folded_verdicts;

/// What it is made from.
pub type Below = queue_page::Below<BalancingConfig, Run>;

static OFFER: Offer<BalancingConfig, Run> = Offer {
    marked: |of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run)),
    own: &[("drawer-limits", words::LIMITS, limits)],
    settings: (words::SETTINGS, &["n", "workers", "work", "s", "timeout", "requests", "seed"], words::RESET),
    fingerprint: Run::fingerprint,
    report: words::report,
};

/// What is promised of the rule, in a line that unfolds.
pub fn promises(of: &Below) -> Html {
    folded_verdicts(&words::verdicts(&of.run, of.run.side(of.session.config.rule)), &of.playhead)
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    of.drawers(&OFFER)
}

/// What a limit a minute lets through, by how it is counted.
fn limits(of: &Below) -> Html {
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
