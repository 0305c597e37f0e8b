//! The Raft lab: a Raft cluster whose safety rules can be disabled one at a time.
//!
//! `settings` is the configuration in the URL. `live` simulates a live run, and `run` and `finite` a finite scenario.
//! Both record a `history` of the servers, which `overlay` draws into the shared picture and `narration` puts into words.
//! `log_editor` is "Set up the logs", and `trials` shows the 1,000 fault-injection runs.

mod challenge;
mod controls;
mod finite;
mod goals;
mod history;
mod layout;
mod live;
mod log_analysis;
mod log_editor;
mod narration;
mod overlay;
mod run;
mod settings;
mod strings;
mod tabs;
mod theory;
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
    goal_queries: crate::lab_kit::live::goal_queries::<RaftConfig>,
    pinned_links: &[
        ("", "2ffbps9"),
        ("servers=5", "eexg78y"),
        ("newest=off", "hfed2nf"),
        ("log=off&seed=2", "v7z0e75"),
        ("servers=7&prevote=on", "6gcfcy2"),
        ("match=off&loss=2", "xsqywbe"),
    ],
};

pub use self::finite::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = raft_static::raft_static(render_static); }

/// Renders a scenario as a static visualisation.
fn render_static(request: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<RaftConfig>(request)
        .unwrap_or_else(|| finite::render_static(&RaftConfig::from_query(&request.query).0, request.viewport))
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
    labs::NAMED_CONFIGS,
    labs::REAL_SYSTEM,
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = RaftConfig::from_query(query);
    if let Some((report, until)) =
        crate::lab_kit::live::live_report::<RaftConfig>(query).zip(config.scenario.live.until)
    {
        return Report { text: report.text + &live::server_report(&config, until), ..report };
    }
    let experiment = run::experiment(&config);
    Report { text: strings::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), warnings }
}
