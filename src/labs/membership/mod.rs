//! Failure detection and group membership lab: compares fixed-timeout heartbeats, the phi accrual failure detector and
//! SWIM gossip. It shows the trade-off between detection time and false positives.
//!
//! `settings` maps the configuration to the query string, and `run` runs a finite scenario. `live` is live mode, in which
//! either a `monitor` (drawn by `monitor_picture`) or the whole `ring` watches the servers; `observations` finds their
//! detections and false positives. `view_matrix` shows all membership views, and `large_cluster` simulates a crash in a
//! much larger cluster. `view` is the page, `controls` stand beside the picture, and `tabs` is lazy-loaded.

mod challenge;
mod controls;
mod large_cluster;
mod live;
mod monitor;
mod monitor_picture;
mod observations;
mod ring;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;
mod view_matrix;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::MembershipRun;
use settings::MembershipConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MEMBERSHIP;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(MembershipConfig::SETTINGS) }>(MembershipConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<MembershipConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| MembershipConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<MembershipConfig>,
    pinned_links: &[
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

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = membership_static::membership_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<MembershipConfig>(props)
        .unwrap_or_else(|| view::static_view(&MembershipConfig::from_query(&props.query).0, props.viewport))
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", strings::CONTROLS),
    ("deeds-of-lab", labels::ACTIONS),
    ("stages", strings::STAGES),
    ("crowd", strings::LARGE_CLUSTER),
    ("detector", strings::DETECTOR),
    ("network", strings::NETWORK),
    ("through-time", labels::SPACE_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::STORED),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::live_report::<MembershipConfig>(query) {
        return report;
    }
    let (config, warnings) = MembershipConfig::from_query(query);
    let run = MembershipRun::compute(&config);
    let fingerprint = run.experiment.recording.fingerprint();
    Report { text: strings::report(&config, &run), fingerprint, warnings }
}
