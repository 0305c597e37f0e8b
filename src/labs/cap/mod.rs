//! The CAP lab: the same requests and the same partition under a CP system, which refuses, and an AP system, which
//! answers anyway.
//!
//! `settings` maps the URL to a configuration, `run` simulates each system, and `strings` describes the results. `view`
//! shows the systems with a shared playhead, `panels` has the tabs' content, and `live` is live mode.

mod challenge;
mod live;
mod panels;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::CapRun;
use settings::CapConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CAP;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(CapConfig::SETTINGS) }>(CapConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::CapLab /> },
    report,
    canonical: |query| CapConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "vpk012h"),
        ("nodes=5&lat=2ms..8ms&story=cart&merge=merge&seed=7", "9bpasey"),
        ("side=levels&nodes=4&lat=exp+5ms&story=bank&timeout=20ms&sync=30ms", "39gbpqw"),
    ],
};

later! { pub static PICTURE: PictureQuery = cap_picture::cap_still(still); }

/// Renders a scenario without interaction.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<CapConfig>(shown)
        .unwrap_or_else(|| view::still_picture(&CapConfig::from_query(&shown.query).0, shown.room))
}

/// The sections that an embedding page can hide: CSS class and heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("act", labels::DEEDS),
    ("seen", labels::SEEN),
    ("healing", labels::HEALING),
    ("promises", labels::VERDICTS),
    ("ca", strings::CA),
    ("delay", strings::DELAY),
    ("pacelc", strings::PACELC),
    ("levels", strings::LEVELS),
    ("definitions", strings::DEFINITIONS),
    ("known", strings::SYSTEMS),
    ("settings", strings::SETTINGS),
    ("through-time", labels::THROUGH_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::report_on::<CapConfig>(query) {
        return report;
    }
    let (config, notes) = CapConfig::from_query(query);
    let run = CapRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), notes }
}
