//! The Raft lab: a handful of rules, each of which can be taken away.
//!
//! `settings` are what a link carries. `run` puts it to the model. `moment` reads off a run what stands where at a
//! time, and `picture` draws it: servers with their logs, and people with what they were told. `trials` are the
//! thousand runs below it. `words` says what comes of it, `challenge` what goals ask; the rest is Yew.

mod challenge;
mod live;
mod run;
mod settings;
mod snapshot;
mod strings;
mod svg;
mod tabs;
mod trials;
mod view;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::RaftConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::RAFT;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(RaftConfig::SETTINGS) }>(RaftConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::RaftLab /> },
    report,
    canonical: |query| RaftConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "2ffbps9"),
        ("servers=5", "eexg78y"),
        ("newest=off", "hfed2nf"),
        ("log=off&seed=2", "v7z0e75"),
        ("servers=7&prevote=on", "6gcfcy2"),
        ("match=off&loss=2", "xsqywbe"),
    ],
};

later! { pub static PICTURE: PictureQuery = raft_picture::raft_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<RaftConfig>(shown)
        .unwrap_or_else(|| view::still(&RaftConfig::from_query(&shown.query).0, shown.room))
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", strings::RULES),
    ("deeds-of-lab", labels::DEEDS),
    ("trials", strings::TRIALS),
    ("elections", strings::ELECTIONS),
    ("network", strings::NETWORK),
    ("through-time", labels::THROUGH_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::report_on::<RaftConfig>(query) {
        return report;
    }
    let (config, notes) = RaftConfig::from_query(query);
    let experiment = run::experiment(&config);
    Report { text: strings::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), notes }
}
