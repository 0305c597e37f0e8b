//! The partitioning lab: places the same keys on nodes with five strategies.
//!
//! `settings` defines the URL parameters. `run` feeds them to the model, as a resumable job because there may be a
//! million keys. `view_model` (geometry) and `strings` (UI strings) are pure. The rest is Yew: `server_load` is the
//! main visualisation, `strategies` and `lanes` compare all strategies, `controls` and `panels` hold the settings and
//! tables, and `key_import` takes the user's own keys.

mod challenge;
mod controls;
mod key_import;
mod lanes;
mod load_bars;
mod panels;
mod routing;
mod run;
mod server_load;
mod settings;
mod strategies;
mod strings;
mod tabs;
mod view;
mod view_model;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::PlacementRun;
use settings::PlacementConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::PLACEMENT;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(PlacementConfig::SETTINGS) }>(PlacementConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::PlacementLab /> },
    report,
    canonical: |query| PlacementConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "hf1aje8"),
        ("data=sensors&n=20000&access=uniform&nodes=10&shards=64&seed=7", "9ad9n8c"),
        ("data=own&own=ann,30%0Abob%0A%22c,d%22,2%0Aann,1&nodes=3&shards=6&weights=2", "09s71mm"),
        ("data=names&n=5000&access=celebrity&percent=40&hot=3&m=8&nodes=5&weights=4+2+1&seed=42", "09pve7v"),
    ],
};

later! { pub static PICTURE: PictureQuery = placement_picture::placement_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    let config = PlacementConfig::from_query(&shown.query).0;
    let run = PlacementRun::of(&config);
    // A URL that names a strategy shows only that one.
    match shown.query.contains("show=") {
        true => load_bars::shares(&run, run.outcome(config.shown), shown.room.is_narrow),
        false => lanes::still_picture(&run, shown.room),
    }
}

/// Sections that an embed can hide: each CSS class with its heading.
const PARTS: &[Knob] = &[
    ("beside", strings::SETTINGS),
    ("details", strings::DETAILS),
    ("touches", strings::TOUCH),
    ("hot-keys", strings::HOT),
    ("own-keys", strings::OWN),
    ("more", strings::MORE),
    ("sizing", strings::SIZING),
    ("routing", strings::routing::TITLE),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = PlacementConfig::from_query(query);
    let run = PlacementRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), notes }
}
