//! Lazy-loaded chunk of the two-phase commit lab: the tabs below the visualisation.

use faultline_model::maths::commit::{sample, span};
use yew::prelude::*;

use super::challenge::condition;
use super::settings::CommitConfig;
use super::{fingerprint, runs, strings};
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::{field, fields, session_tools};
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::ui::format::fixed;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, nothing, panel};

const CHANCES_DRAWER: &str = "drawer-chances";
/// Number of crashes in the Monte Carlo estimate.
const N_CRASHES: u32 = 20_000;
/// Cap on simulated transactions. At high rates each crash costs more, and fewer are needed for the same precision.
const N_PAYMENTS_MAX: u32 = 1_000_000;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct CommitVisit {
    pub session: Session<CommitConfig>,
    pub frame: Frame,
}

static PANELS: Panels<CommitVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config))),
        drawer("drawer-rules", strings::RULES, |of| rules(&of.session.config)),
        drawer(CHANCES_DRAWER, strings::CHANCES, |of| chances(&of.session, of.frame.has_open(CHANCES_DRAWER))),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| strings::report(&of.session.config, &runs(&of.session.config)),
};

pub fn drawers(of: &CommitVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| {
        of.session.config.to_signed_query(&fingerprint(&runs(&of.session.config)))
    })
}

/// Renders the outcome of every policy at every crash point.
fn rules(config: &CommitConfig) -> Html {
    let (names, rows) = strings::rules(&config.plan);
    let columns: Vec<&str> = std::iter::once("Rule").chain(names).collect();
    let rows = rows.into_iter().map(|(place, outcomes)| row(place, outcomes)).collect();
    panel("rules", strings::RULES, vec![hint(strings::RULES_HINT), table(strings::RULES, &head(&columns), rows)])
}

/// Renders the number of transactions that a crash leaves in doubt. The simulation takes several milliseconds, so it
/// only runs while the tab is open.
fn chances(session: &Session<CommitConfig>, is_open: bool) -> Html {
    panel(
        "chances",
        strings::CHANCES,
        vec![
            hint(strings::CHANCES_HINT),
            html! {
                <div class="fields inline">
                    { field(session, "rate") }{ field(session, "journey") }{ field(session, "force") }
                </div>
            },
            if is_open { figures(&session.config) } else { nothing() },
        ],
    )
}

/// Renders the closed forms next to the Monte Carlo estimates.
fn figures(config: &CommitConfig) -> Html {
    let span = span(config.journey, config.force);
    let per_crash = (u64::from(config.rate) * span.0 / 1_000_000) as u32 + 1;
    let sampled = sample(config.rate, span, N_CRASHES.min(N_PAYMENTS_MAX / per_crash), 1);
    let mean = sampled.in_doubt.map_or_else(String::new, |mean| {
        format!("{} to {}", fixed((mean.value - mean.half).max(0.0), 2), fixed(mean.value + mean.half, 2))
    });
    let (low, high) = sampled.any.interval95();
    let any = format!("{} to {} %", fixed(low.up * 100.0, 1), fixed(high.up * 100.0, 1));
    let [exact_mean, exact_any] = strings::doubt(config);
    let rows = vec![row(strings::IN_DOUBT, vec![exact_mean, mean]), row(strings::ANY_IN_DOUBT, vec![exact_any, any])];
    table(strings::CHANCES, &head(&strings::CHANCES_HEAD), rows)
}

fn settings(session: &Session<CommitConfig>) -> Html {
    html! {
        <div class="panel">
            { fields(session, "many", &["crash", "refuse"]) }
            <p class="tools">{ session_tools(session, strings::RESET) }</p>
        </div>
    }
}
