//! Alerting lab: SLOs, error budgets and multi-window burn-rate alerts. It shows how soon an alert pages the on-call
//! engineer, how long it takes to reset, and how often it is a false positive.
//!
//! `settings` maps the configuration to the query string. `run` runs the model and extracts metrics, `view_model`
//! computes what is drawn, `strings`, `caption` and `report` hold the text, and `challenge` checks goals. These
//! modules are pure. The rest is Yew: `view` (the page), `svg`, `curve_editor`, and
//! the lazy-loaded `tabs` with `false_alerts`.

mod caption;
mod challenge;
mod curve_editor;
mod false_alerts;
mod report;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::timeline_page;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::AlarmConfig;

const LAB: Lab = content::rows::ALARM;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(AlarmConfig::SETTINGS) }>(AlarmConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::AlarmLab /> },
    report,
    canonical: |query| AlarmConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "xyw7vqx"),
        ("errors=10m%201%25&objective=99.5&seed=7", "548vecw"),
        ("errors=0s%200.05%25&load=10&least=2&short=off", "p2jcjfm"),
        ("errors=10m%2010%25&load=1000", "dp66wtg"),
        ("errors=0s%200.05%25&load=100&hour=off", "9xgx58q"),
        ("errors=1h%205%25;%202h%200%25&least=3&seed=9", "bycpt3h"),
        ("objective=99.99&short=off&ticket=off", "83kxj78"),
        ("errors=10m%20100%25;%2010m20s%200%25&run=12h&at=1h", "jjkcm1z"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = alarm_static::alarm_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    view::static_view(&AlarmConfig::from_query(&props.query).0, props.viewport)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", timeline_page::SETTINGS),
    ("quiet", strings::FALSE_ALERTS),
    ("rules-file", strings::EXPORT),
    ("results", timeline_page::RESULTS),
    ("by-rule", strings::BY_RULE),
    ("slow", strings::SLOW),
    ("service", strings::SERVICE),
    ("alarms", strings::ALARMS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = AlarmConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    let metrics = run::metrics(&config.run, &outcome);
    let text = report::report(&config.run, &outcome, &metrics, &run::false_alerts_per_month(&config.run));
    Report { text, fingerprint: outcome.fingerprint(), warnings }
}
