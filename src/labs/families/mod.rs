//! The families lab: single-leader, multi-leader and leaderless replication under the same traffic and the same faults.
//!
//! `settings` are what a link carries. `run` puts it to the model, once for each family. `words` says what comes of it,
//! `challenge` what goals ask, `moment` what stands in a picture at a time. The rest is Yew: the `drawing` of a moment,
//! the `view` with the families at one playhead, and the `panels` that compare them and say why anybody replicates.

mod challenge;
mod live;
mod panels;
mod run;
mod settings;
mod snapshot;
mod strings;
mod svg;
mod tabs;
mod view;

use yew::prelude::*;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::FamiliesRun;
use settings::FamiliesConfig;

const LAB: Lab = content::rows::FAMILIES;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(FamiliesConfig::SETTINGS) }>(FamiliesConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::FamiliesLab /> },
    report,
    canonical: |query| FamiliesConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "m5vynz5"),
        (
            "between=5ms&lat=1ms..4ms&acks=0&failover=off&conflicts=siblings&seed=7&do=0..200/20+write+c0+x;5..205/20+write+c1+x;50+crash+r0;150+restart+r0",
            "gtd88f3",
        ),
        (
            "acks=2&r=1&w=3&conflicts=merge&do=0+add+c0+cart=milk;100+partition+r1+>+r2;110+add+c1+cart=bread;120+add+c2+cart=eggs;600+heal;1500+read+c0+cart",
            "ks6p65f",
        ),
    ],
};

later! { pub static PICTURE: PictureQuery = families_picture::families_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<FamiliesConfig>(shown)
        .unwrap_or_else(|| view::still_picture(&FamiliesConfig::from_query(&shown.query).0, shown.room))
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("act", labels::DEEDS),
    ("compared", strings::COMPARED),
    ("healing", labels::HEALING),
    ("seen", labels::SEEN),
    ("promises", labels::VERDICTS),
    ("why", strings::WHY),
    ("throughput", strings::THROUGHPUT),
    ("peers", strings::PEERS),
    ("closer", strings::CLOSER),
    ("settings", strings::SETTINGS),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::report_on::<FamiliesConfig>(query) {
        return report;
    }
    let (config, notes) = FamiliesConfig::from_query(query);
    let run = FamiliesRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), notes }
}
