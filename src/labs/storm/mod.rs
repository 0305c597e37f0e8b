//! The lab on retry storms: an outage that outlives its cause, and what ends it.
//!
//! `settings` are what a link carries. `run` puts it to the model and makes it ready for the timeline. `picture` says
//! what is drawn at a moment, `words` what it comes to. `challenge` marks goals, and `cures` tries what else helps.
//! The rest is Yew: the `drawing`, the `view` of the page, and what is fetched later, `below`.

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

/// The lab's code.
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

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    view::still_picture(&StormConfig::from_query(&shown.query).0, shown.room)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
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
