//! The Raft lab: a handful of rules, each of which can be taken away.
//!
//! `settings` are what a link carries. `run` puts it to the model. `moment` reads off a run what stands where at a
//! time, and `picture` draws it: servers with their logs, and people with what they were told. `trials` are the
//! thousand runs below it. `words` says what comes of it, `challenge` what goals ask; the rest is Yew.

mod below;
mod challenge;
mod drawing;
mod living;
mod moment;
mod run;
mod settings;
mod trials;
mod view;
mod words;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::experiment::words as labels;
use crate::kit::later::later;
use crate::kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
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
    crate::living::still::<RaftConfig>(shown)
        .unwrap_or_else(|| view::still(&RaftConfig::from_query(&shown.query).0, shown.room))
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", words::RULES),
    ("deeds-of-lab", labels::DEEDS),
    ("trials", words::TRIALS),
    ("elections", words::ELECTIONS),
    ("network", words::NETWORK),
    ("through-time", labels::THROUGH_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::living::report_on::<RaftConfig>(query) {
        return report;
    }
    let (config, notes) = RaftConfig::from_query(query);
    let experiment = run::experiment(&config);
    Report { text: words::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), notes }
}
