//! The replication log lab: what a leader writes into its log, and what its followers' tables come to.
//!
//! No time and no network: a leader with one small table executes a script, and each follower replays the log.
//! `settings` are what a link carries, `run` puts it to the model, and `words` say what comes of it; `drawing` and
//! `panels` are Yew.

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

/// The lab's code.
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

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    svg::drawing(&run::outcome(&LogConfig::from_query(&shown.query).0), shown.room.is_narrow)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[("beside", strings::SETTINGS), ("twin", strings::TWIN), labs::PREDICTIONS, labs::TAKE];

fn report(query: &str) -> Report {
    let (config, notes) = LogConfig::from_query(query);
    let outcome = run::outcome(&config);
    Report { text: strings::report(&config, &outcome), fingerprint: run::fingerprint(&outcome), notes }
}
