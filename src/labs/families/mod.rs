//! Replication strategies lab: compares single-leader, multi-leader and leaderless replication under the same workload
//! and faults.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model once per strategy (a `Family`).
//! `strings` holds the UI strings, `challenge` checks goals, `snapshot` computes the state at an instant and `live`
//! implements live mode. The rest is Yew: `svg` draws a snapshot, `view` shows the strategies on one timeline, and the
//! lazy-loaded `tabs` and `panels` compare them and explain why data is replicated.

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

/// The lab's descriptor.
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

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<FamiliesConfig>(shown)
        .unwrap_or_else(|| view::still_picture(&FamiliesConfig::from_query(&shown.query).0, shown.room))
}

/// Sections that an embed can hide, as (CSS class, heading).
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
