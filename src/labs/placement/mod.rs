//! The partitioning lab: places the same keys on nodes with five strategies.
//!
//! `settings` defines the URL parameters. `run` feeds them to the model, as a resumable job because there may be a
//! million keys. `view_model` (geometry) and `strings` (UI strings) are pure. The rest is Yew: `server_load` is the
//! main visualisation, `strategies` and `lanes` compare all strategies, `controls` and `panels` hold the settings and
//! tables, and `key_import` takes the user's own keys.

mod caption;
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

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::PlacementRun;
use settings::PlacementConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::PLACEMENT;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(PlacementConfig::SETTINGS) }>(PlacementConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::PlacementLab /> },
    report,
    canonical: |query| PlacementConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "hf1aje8"),
        ("data=sensors&n=20000&access=uniform&nodes=10&shards=64&seed=7", "9ad9n8c"),
        ("data=own&own=ann,30%0Abob%0A%22c,d%22,2%0Aann,1&nodes=3&shards=6&weights=2", "09s71mm"),
        ("data=names&n=5000&access=celebrity&percent=40&hot=3&m=8&nodes=5&weights=4+2+1&seed=42", "09pve7v"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = placement_static::placement_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = PlacementConfig::from_query(&props.query).0;
    let run = PlacementRun::new(&config);
    // A URL that names a strategy shows only that one.
    match props.query.contains("show=") {
        true => load_bars::render_bars(&run, run.outcome(config.strategy), props.viewport.is_narrow),
        false => lanes::render_static(&run, props.viewport),
    }
}

/// Sections that an embed can hide: each CSS class with its heading.
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::SETTINGS),
    ("details", strings::DETAILS),
    ("touches", strings::FAN_OUT),
    ("hot-keys", strings::HOT),
    ("own-keys", strings::IMPORT),
    ("more", strings::MORE),
    ("sizing", strings::SIZING),
    ("routing", strings::routing::TITLE),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = PlacementConfig::from_query(query);
    let run = PlacementRun::new(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
