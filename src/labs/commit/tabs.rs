//! Lazy-loaded chunk of the two-phase commit lab: the tabs below the visualisation.

use faultline_model::maths::commit::{sample, span};
use yew::prelude::*;

use super::challenge::condition;
use super::settings::CommitConfig;
use super::{fingerprint, report, runs, strings};
use crate::lab_kit::controls::{field, fields, session_tools};
use crate::lab_kit::layout::LabLayout;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Tab, TabSet, section};
use crate::ui::format::{fixed, percent_number, plain_percent};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, panel, placeholder};
use crate::viz::primitives::guarantee_list;

/// Number of crashes in the Monte Carlo estimate.
const N_CRASHES: u32 = 20_000;
/// Cap on simulated transactions. At high rates each crash costs more, and fewer are needed for the same precision.
const N_PAYMENTS_MAX: u32 = 1_000_000;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct CommitTabProps {
    pub session: Session<CommitConfig>,
    pub layout: LabLayout,
}

static TABS: TabSet<CommitTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, strings::RULES, |props| policies_tab(&props.session.config)),
        section(Tab::Theory, strings::BLOCKING, |props| {
            blocking_tab(&props.session, props.layout.is_open(Tab::Theory))
        }),
        section(Tab::Run, strings::GUARANTEES, |props| {
            let list = guarantee_list(strings::guarantees(&runs(&props.session.config)));
            panel("guarantees", strings::GUARANTEES, vec![list])
        }),
        section(Tab::Settings, strings::SETTINGS, |props| settings_tab(&props.session)),
    ],
    condition: |props, name, value| condition(name, value, &props.session.config),
    report: |props| report::report(&props.session.config, &runs(&props.session.config)),
};

pub fn render_tabs(props: &CommitTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&runs(&props.session.config)))
    })
}

/// Renders the outcome of every policy at every crash point.
fn policies_tab(config: &CommitConfig) -> Html {
    let (names, rows) = strings::policy_table(&config.plan);
    let columns: Vec<&str> = std::iter::once("Crash point").chain(names).collect();
    let rows = rows.into_iter().map(|(crash_point, outcomes)| row(crash_point, outcomes)).collect();
    panel("rules", strings::RULES, vec![hint(strings::RULES_HINT), table(strings::RULES, &head(&columns), rows)])
}

/// Renders the number of transactions that a crash leaves in doubt. The simulation takes several milliseconds, so it
/// only runs while the tab is open.
fn blocking_tab(session: &Session<CommitConfig>, is_open: bool) -> Html {
    panel(
        "chances",
        strings::BLOCKING,
        vec![
            hint(strings::BLOCKING_HINT),
            html! {
                <div class="fields inline">
                    { field(session, "rate") }{ field(session, "journey") }{ field(session, "force") }
                </div>
            },
            if is_open { in_doubt_table(&session.config) } else { placeholder() },
        ],
    )
}

/// Renders the closed forms next to the Monte Carlo estimates.
fn in_doubt_table(config: &CommitConfig) -> Html {
    let span = span(config.latency, config.force_time);
    let per_crash = (u64::from(config.rate) * span.0 / 1_000_000) as u32 + 1;
    let sampled = sample(config.rate, span, N_CRASHES.min(N_PAYMENTS_MAX / per_crash), 1);
    let mean = sampled.in_doubt.map_or_else(String::new, |mean| {
        format!("{} to {}", fixed((mean.value - mean.half).max(0.0), 2), fixed(mean.value + mean.half, 2))
    });
    let (low, high) = sampled.any.interval95();
    let any = format!("{} to {}", percent_number(low.up, 1), plain_percent(high.up, 1));
    let [exact_mean, exact_any] = strings::in_doubt_closed_forms(config);
    let rows = vec![row(strings::IN_DOUBT, vec![exact_mean, mean]), row(strings::ANY_IN_DOUBT, vec![exact_any, any])];
    table(strings::BLOCKING, &head(&strings::BLOCKING_HEAD), rows)
}

fn settings_tab(session: &Session<CommitConfig>) -> Html {
    let tools = html! { <p class="tools">{ session_tools(session, strings::RESET) }</p> };
    panel("more-settings", strings::SETTINGS, vec![fields(session, "many", &["refuse"]), tools])
}
