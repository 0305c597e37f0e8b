//! The multi-leader lab: a leader in each data centre, and what happens when two of them write the same thing.
//!
//! `settings` are what a link carries. `run` puts it to the model: the run itself, the same traffic under one far
//! leader, and under the other topologies. `words` says what comes of it, `challenge` what goals ask; the rest is Yew.

mod challenge;
mod controls;
mod live;
mod panels;
mod run;
mod settings;
mod strings;
mod tabs;
mod version_vectors;
mod view;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::MultiLeaderRun;
use settings::MultiConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MULTI_LEADER;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(MultiConfig::SETTINGS) }>(MultiConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::MultiLeaderLab /> },
    report,
    canonical: |query| MultiConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "yj3bdmr"),
        ("story=cart&sites=3&followers=2&topology=ring&conflicts=merge&seed=7&lat=exp+5ms", "32ym1dt"),
        (
            "sites=3&followers=0&topology=star&conflicts=siblings&between=20ms&ask=turns&lat=2ms..8ms&loss=10&dup=10&seed=42&do=0..200/20+write+c0+x;7..200/30+write+c1+x;11..200/25+read+c2+x;60+crash+r0;140+restart+r0",
            "25rp8mt",
        ),
    ],
};

later! { pub static PICTURE: PictureQuery = multi_leader_picture::multi_leader_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<MultiConfig>(shown)
        .unwrap_or_else(|| view::picture(&MultiConfig::from_query(&shown.query).0, shown.room.picture()))
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", strings::SIZES),
    ("deeds-of-lab", labels::DEEDS),
    ("conflicts-of-leaders", strings::CONFLICTS_PANEL),
    ("far", strings::FAR),
    ("comparing", strings::COMPARING),
    ("topologies", strings::TOPOLOGIES),
    ("network", strings::NETWORK),
    ("more", strings::MORE),
    ("through-time", labels::THROUGH_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::report_on::<MultiConfig>(query) {
        return report;
    }
    let (config, notes) = MultiConfig::from_query(query);
    let run = MultiLeaderRun::of(&config);
    let fingerprint = run.account.experiment.recording.fingerprint();
    Report { text: strings::report(&config, &run), fingerprint, notes }
}
