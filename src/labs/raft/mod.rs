//! The Raft lab: a Raft cluster whose safety rules can be disabled one at a time.
//!
//! `settings` is the configuration in the URL, and `run` simulates it. `snapshot` extracts the cluster's state at the
//! playhead, and `svg` renders it: servers with their logs, and clients with their responses. `live` is live mode, and
//! `trials` shows the 1,000 fault-injection runs. `strings` has the UI strings and `challenge` the challenge
//! conditions; `view` and `tabs` are the Yew components.

mod challenge;
mod live;
mod run;
mod settings;
mod snapshot;
mod strings;
mod svg;
mod tabs;
mod trials;
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::RaftConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::RAFT;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(RaftConfig::SETTINGS) }>(RaftConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<RaftConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| RaftConfig::from_query(query).0.to_query(),
    static_view: render_static,
    pinned_links: &[
        ("", "2ffbps9"),
        ("servers=5", "eexg78y"),
        ("newest=off", "hfed2nf"),
        ("log=off&seed=2", "v7z0e75"),
        ("servers=7&prevote=on", "6gcfcy2"),
        ("match=off&loss=2", "xsqywbe"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = raft_static::raft_static(render_static); }

/// Renders a scenario as a static visualisation.
fn render_static(request: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<RaftConfig>(request)
        .unwrap_or_else(|| view::render_static(&RaftConfig::from_query(&request.query).0, request.viewport))
}

/// The sections that an embed can hide, each with its CSS class and heading.
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", strings::RULES),
    ("deeds-of-lab", labels::ACTIONS),
    ("trials", strings::TRIALS),
    ("elections", strings::ELECTIONS),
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
    if let Some(report) = crate::lab_kit::live::live_report::<RaftConfig>(query) {
        return report;
    }
    let (config, warnings) = RaftConfig::from_query(query);
    let experiment = run::experiment(&config);
    Report { text: strings::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), warnings }
}
