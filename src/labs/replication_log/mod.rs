//! Replication log lab: statement-based replication, logical (row-based) replication and write-ahead log shipping. It
//! shows how non-deterministic statements make followers diverge.
//!
//! The lab has no time and no network: a leader with one small table executes a script, and each follower replays its
//! log. `settings` maps the configuration to the query string, `run` runs the model and `strings` holds the UI strings.
//! `svg` and `panels` (the page) are Yew.

mod panels;
mod run;
mod settings;
mod strings;
mod svg;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::LogConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REPLICATION_LOG;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(LogConfig::SETTINGS) }>(LogConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <panels::ReplicationLogLab /> },
    report,
    canonical: |query| LogConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("log=values", "qwr0mh8"),
        ("log=ids&script=insert+author=ann;insert+author=bob;delete+where+likes%3C5;insert+author=cy", "kj8vkew"),
        ("log=upgrade&followers=1", "0vz1a0p"),
        ("", "jmwgwvw"),
        ("followers=1&log=row&script=insert+author=ann;T1:+update+likes=likes%2B1;commit+T1", "k2fg733"),
        ("log=wal&script=insert+author=ann+likes=RANDOM();delete+where+likes<5&seed=42", "mv0kr96"),
    ],
};

later! { pub static PICTURE: PictureQuery = replication_log_picture::replication_log_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    svg::drawing(&run::outcome(&LogConfig::from_query(&shown.query).0), shown.room.is_narrow)
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[("beside", strings::SETTINGS), ("twin", strings::TWIN), labs::PREDICTIONS, labs::TAKE];

fn report(query: &str) -> Report {
    let (config, notes) = LogConfig::from_query(query);
    let outcome = run::outcome(&config);
    Report { text: strings::report(&config, &outcome), fingerprint: run::fingerprint(&outcome), notes }
}
