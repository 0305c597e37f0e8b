//! What is fetched once the picture stands: all that the lab offers below it.

use faultline_model::maths::commit::{sample, span};
use yew::prelude::*;

use super::challenge::condition;
use super::settings::CommitConfig;
use super::{fingerprint, runs, words};
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::{field, fields, session_tools};
use crate::kit::frame::Frame;
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;
use crate::ui::number::fixed;
use crate::ui::panel::{hint, nothing, panel};
use crate::ui::table::{head, row, table};

const CHANCES_DRAWER: &str = "drawer-chances";
/// So many crashes are played for the figures that need luck.
const N_CRASHES: u32 = 20_000;
/// Of very many payments fewer crashes tell as much, and each costs more.
const N_PAYMENTS_MAX: u32 = 1_000_000;

/// What the drawers are made from.
#[derive(Clone)]
pub struct CommitVisit {
    pub session: Session<CommitConfig>,
    pub frame: Frame,
}

static PANELS: Panels<CommitVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config))),
        drawer("drawer-rules", words::RULES, |of| rules(&of.session.config)),
        drawer(CHANCES_DRAWER, words::CHANCES, |of| chances(&of.session, of.frame.has_open(CHANCES_DRAWER))),
        drawer(SETTINGS_DRAWER, words::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| words::report(&of.session.config, &runs(&of.session.config)),
};

/// All that the lab offers.
pub fn drawers(of: &CommitVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| {
        of.session.config.to_signed_query(&fingerprint(&runs(&of.session.config)))
    })
}

/// What every rule comes to, at each place of a crash.
fn rules(config: &CommitConfig) -> Html {
    let (names, rows) = words::rules(&config.plan);
    let columns: Vec<&str> = std::iter::once("Rule").chain(names).collect();
    let rows = rows.into_iter().map(|(place, outcomes)| row(place, outcomes)).collect();
    panel("rules", words::RULES, vec![hint(words::RULES_HINT), table(words::RULES, &head(&columns), rows)])
}

/// How many payments a crash leaves waiting. Playing crashes takes some milliseconds, so it waits until somebody looks.
fn chances(session: &Session<CommitConfig>, is_open: bool) -> Html {
    panel(
        "chances",
        words::CHANCES,
        vec![
            hint(words::CHANCES_HINT),
            html! {
                <div class="fields inline">
                    { field(session, "rate") }{ field(session, "journey") }{ field(session, "force") }
                </div>
            },
            if is_open { figures(&session.config) } else { nothing() },
        ],
    )
}

/// The closed forms, and simulated crashes beside them.
fn figures(config: &CommitConfig) -> Html {
    let span = span(config.journey, config.force);
    let per_crash = (u64::from(config.rate) * span.0 / 1_000_000) as u32 + 1;
    let sampled = sample(config.rate, span, N_CRASHES.min(N_PAYMENTS_MAX / per_crash), 1);
    let mean = sampled.in_doubt.map_or_else(String::new, |mean| {
        format!("{} to {}", fixed((mean.value - mean.half).max(0.0), 2), fixed(mean.value + mean.half, 2))
    });
    let (low, high) = sampled.any.interval95();
    let any = format!("{} to {} %", fixed(low.up * 100.0, 1), fixed(high.up * 100.0, 1));
    let [exact_mean, exact_any] = words::doubt(config);
    let rows = vec![row(words::IN_DOUBT, vec![exact_mean, mean]), row(words::ANY_IN_DOUBT, vec![exact_any, any])];
    table(words::CHANCES, &head(&words::CHANCES_HEAD), rows)
}

fn settings(session: &Session<CommitConfig>) -> Html {
    html! {
        <div class="panel">
            { fields(session, "many", &["crash", "refuse"]) }
            <p class="tools">{ session_tools(session, words::RESET) }</p>
        </div>
    }
}
