//! Single-leader (primary–backup) replication lab: synchronous and asynchronous followers, replication lag and its read
//! anomalies, failover, lost writes and split brain.
//!
//! `settings` maps the configuration to the query string. `run` simulates the cluster, measures the cost of failover
//! and reruns the scenario under other settings. `logs` shows the replicas' logs at the playhead, and `live` implements
//! live mode. `strings` holds the UI strings and `challenge` checks goals. The rest is Yew: `view`, `controls`, and the
//! lazy-loaded `tabs` with `failover`.

mod challenge;
mod controls;
mod failover;
mod live;
mod logs;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::LeaderConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::SINGLE_LEADER;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(LeaderConfig::SETTINGS) }>(LeaderConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<LeaderConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| LeaderConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<LeaderConfig>,
    pinned_links: &[
        ("", "d28kzrv"),
        (
            "lag=0ms&majority=off&fencing=off&do=1+write+c0+r0+x=1;5+partition+r0+c0+|+r1+r2+c1+c2;60+write+c0+r0+x=2;62+write+c1+r1+x=3;70+heal",
            "w2zhe0e",
        ),
        (
            "followers=4&acks=2&lag=exp+10ms&apply=key&reads=wait&ask=turn&standby=20ms&service=1ms&loss=5&dup=5&seed=42&log=row&script=insert+author=ann&do=0..100/10+write+c0+x;3..103/10+read+c1+x;40+crash+r0;120+restart+r0",
            "qqxcvfe",
        ),
    ],
};

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = single_leader_static::single_leader_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<LeaderConfig>(props)
        .unwrap_or_else(|| view::static_view(&LeaderConfig::from_query(&props.query).0, props.viewport))
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", strings::MAIN_CONTROLS),
    ("deeds-of-lab", labels::ACTIONS),
    ("logs", strings::LOGS),
    ("reading", strings::READING),
    ("network", strings::NETWORK),
    ("replacing", strings::FAILOVER_PANEL),
    ("costs", strings::COSTS),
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
    if let Some(report) = crate::lab_kit::live::live_report::<LeaderConfig>(query) {
        return report;
    }
    let (config, warnings) = LeaderConfig::from_query(query);
    let experiment = run::experiment(&config);
    Report { text: strings::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), warnings }
}
