//! Retry storm lab: a metastable failure, in which client retries keep a service overloaded after the outage that
//! triggered them has ended. It compares mitigations: load shedding, LIFO queues, dropping expired requests, circuit
//! breakers, retry budgets and exponential backoff with jitter.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model and builds the playback index.
//! `view_model` computes what is drawn, `strings` holds the UI strings, `challenge` checks goals and `mitigations`
//! tries each mitigation in turn. The rest is Yew: `view` (the page), `svg` and the lazy-loaded `tabs`.

mod challenge;
mod mitigations;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::timeline_page;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::StormConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::STORM;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(StormConfig::SETTINGS) }>(StormConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::StormLab /> },
    report,
    canonical: |query| StormConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "6362hzr"),
        ("load=140&tries=4&pause=jitter&budget=20&order=newest&run=200s", "abxwaxp"),
        ("breaker=polly&trouble=shard&for=60s&servers=5&forget=on&random=off&seed=7", "9v4009z"),
    ],
};

later! { pub static PICTURE: PictureQuery = storm_picture::storm_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    view::still_picture(&StormConfig::from_query(&shown.query).0, shown.room)
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", timeline_page::SETTINGS),
    ("cures", strings::CURES),
    ("crowd", strings::CROWD),
    ("results", timeline_page::RESULTS),
    ("log-panel", timeline_page::LOG),
    ("callers", strings::CALLERS),
    ("service", strings::SERVICE),
    ("trouble-settings", strings::OUTAGE_TITLE),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = StormConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    Report { text: strings::report(&config.run, &outcome), fingerprint: outcome.fingerprint(), notes }
}
