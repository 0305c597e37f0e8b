//! Failure detection and group membership lab: compares fixed-timeout heartbeats, the phi accrual failure detector and
//! SWIM gossip. It shows the trade-off between detection time and false positives.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model, which records each node's
//! membership view over time. `svg` draws the nodes in a ring with flags towards the peers they suspect, and
//! `view_matrix` shows all views. `large_cluster` simulates the same crash in a much larger cluster, and `live`
//! implements live mode. `strings` holds the UI strings and `challenge` checks goals. `view` is the page, and `tabs` is
//! lazy-loaded.

mod challenge;
mod large_cluster;
mod live;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_matrix;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::Watched;
use settings::MembershipConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MEMBERSHIP;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(MembershipConfig::SETTINGS) }>(MembershipConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::MembershipLab /> },
    report,
    canonical: |query| MembershipConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "27nznnh"),
        ("patience=8&do=1300+slow+r3+6000", "yad1xc4"),
        ("servers=5&way=timeout&silence=3s&seed=7", "hmcwqfc"),
        ("way=phi&phi=4&lat=exp+5ms&loss=5", "2435rja"),
        ("every=300ms&answer=100ms&do=500+crash+r1;4000+restart+r1", "bz9adsz"),
        ("servers=25&helpers=5&loss=20", "rwfrftj"),
        ("patience=0&crowd=300", "nmmg4yf"),
        ("servers=3&way=phi&phi=1&assume=exponential", "jmav4x2"),
        ("servers=4&lat=wan&seed=9", "z8q5p70"),
    ],
};

later! { pub static PICTURE: PictureQuery = membership_picture::membership_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<MembershipConfig>(shown)
        .unwrap_or_else(|| view::still(&MembershipConfig::from_query(&shown.query).0, shown.room))
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", strings::CONTROLS),
    ("deeds-of-lab", labels::DEEDS),
    ("stages", strings::STAGES),
    ("crowd", strings::CROWD),
    ("detector", strings::DETECTOR),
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
    if let Some(report) = crate::lab_kit::live::report_on::<MembershipConfig>(query) {
        return report;
    }
    let (config, notes) = MembershipConfig::from_query(query);
    let watched = Watched::of(&config);
    let fingerprint = watched.experiment.recording.fingerprint();
    Report { text: strings::report(&config, &watched), fingerprint, notes }
}
