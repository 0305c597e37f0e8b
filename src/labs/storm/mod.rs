//! Retry storm lab: a metastable failure, in which client retries keep a service overloaded after the outage that
//! triggered them has ended. It compares mitigations: load shedding, LIFO queues, dropping expired requests, circuit
//! breakers, retry budgets and exponential backoff with jitter.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model and builds the playback index.
//! `view_model` computes what is drawn, `strings` holds the UI strings, `challenge` checks goals and `mitigations`
//! tries each mitigation in turn. The rest is Yew: `view` (the page), `svg` and the lazy-loaded `tabs`.

mod caption;
mod challenge;
mod mitigations;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::timeline_page;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::StormConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::STORM;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(StormConfig::SETTINGS) }>(StormConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::StormLab /> },
    report,
    canonical: |query| StormConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "6362hzr"),
        ("load=140&tries=4&pause=jitter&budget=20&order=newest&run=200s", "abxwaxp"),
        ("breaker=polly&trouble=shard&for=60s&servers=5&forget=on&random=off&seed=7", "9v4009z"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = storm_static::storm_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    view::static_view(&StormConfig::from_query(&props.query).0, props.viewport)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", timeline_page::SETTINGS),
    ("cures", strings::MITIGATIONS),
    ("crowd", strings::CONTENTION),
    ("results", timeline_page::RESULTS),
    ("log-panel", timeline_page::LOG),
    ("callers", strings::CALLERS),
    ("service", strings::SERVICE),
    ("trouble-settings", strings::OUTAGE_TITLE),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = StormConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    Report { text: strings::report(&config.run, &outcome), fingerprint: outcome.fingerprint(), warnings }
}
