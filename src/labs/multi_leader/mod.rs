//! Multi-leader replication lab: one leader per data centre, write conflicts between them, and conflict resolution by
//! last write wins, siblings or merging. It also covers version vectors and replication topologies.
//!
//! `settings` maps the configuration to the query string. `run` runs the scenario, and for comparison the same workload
//! with a single remote leader and with the other topologies. `live` implements live mode, `strings` holds the UI
//! strings and `challenge` checks goals. The rest is Yew: `view`, `controls`, and the lazy-loaded `tabs` with `panels`
//! and `version_vectors`.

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

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::MultiLeaderRun;
use settings::MultiConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MULTI_LEADER;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(MultiConfig::SETTINGS) }>(MultiConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<MultiConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| MultiConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<MultiConfig>,
    pinned_links: &[
        ("", "yj3bdmr"),
        ("story=cart&sites=3&followers=2&topology=ring&conflicts=merge&seed=7&lat=exp+5ms", "32ym1dt"),
        (
            "sites=3&followers=0&topology=star&conflicts=siblings&between=20ms&ask=turns&lat=2ms..8ms&loss=10&dup=10&seed=42&do=0..200/20+write+c0+x;7..200/30+write+c1+x;11..200/25+read+c2+x;60+crash+r0;140+restart+r0",
            "25rp8mt",
        ),
    ],
};

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = multi_leader_static::multi_leader_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<MultiConfig>(props)
        .unwrap_or_else(|| view::static_view(&MultiConfig::from_query(&props.query).0, props.viewport))
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", strings::MAIN_CONTROLS),
    ("deeds-of-lab", labels::ACTIONS),
    ("conflicts-of-leaders", strings::CONFLICTS_PANEL),
    ("far", strings::REMOTE_LEADER),
    ("comparing", strings::COMPARING),
    ("topologies", strings::TOPOLOGIES),
    ("network", strings::NETWORK),
    ("more", strings::MORE),
    ("through-time", labels::SPACE_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::STORED),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::live_report::<MultiConfig>(query) {
        return report;
    }
    let (config, warnings) = MultiConfig::from_query(query);
    let run = MultiLeaderRun::compute(&config);
    let fingerprint = run.stats.experiment.recording.fingerprint();
    Report { text: strings::report(&config, &run), fingerprint, warnings }
}
