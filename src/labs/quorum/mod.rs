//! The quorum lab: leaderless replication with N, R and W.
//!
//! `settings` maps the URL to a configuration. `run` simulates the cluster, computes the closed forms and holds the
//! Monte Carlo samples, which `sampling` generates incrementally. `strings` describes the results and `challenge`
//! evaluates challenge conditions. The rest is UI.

mod challenge;
mod controls;
mod goals;
mod live;
mod live_layout;
mod metrics;
mod overlap;
mod run;
mod sampling;
mod settings;
mod staleness_curve;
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
use settings::QuorumConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUORUM;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(QuorumConfig::SETTINGS) }>(QuorumConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<QuorumConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| QuorumConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<QuorumConfig>,
    pinned_links: &[
        ("", "x9hb6s6"),
        (
            "spares=1&hints=on&lat=2ms&do=0+write+c0+r0+x=1;20+partition+r0+r3+|+r1+r2;21+write+c0+r0+x=2;60+read+c1+r1+x;70+heal",
            "mny1ncy",
        ),
        (
            "n=5&r=3&w=3&lat=lnkd-disk&repair=async&conflicts=siblings&sync=50ms&loss=5&dup=5&seed=42&do=0..100/10+write+c0+x;3..103/10+write+c1+x;5..105/10+read+c2+x;40+crash+r1;80+restart+r1",
            "gncsjq2",
        ),
    ],
};

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = quorum_static::quorum_static(render_static); }

/// Renders a scenario without interaction.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<QuorumConfig>(props)
        .unwrap_or_else(|| view::static_view(&QuorumConfig::from_query(&props.query).0, props.viewport))
}

/// The sections that an embedding page can hide: CSS class and heading.
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", strings::SIZES),
    ("deeds-of-lab", labels::ACTIONS),
    ("through-time", labels::SPACE_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::STORED),
    ("steps-panel", labels::STEPS),
    ("staleness", strings::STALENESS),
    ("latencies", strings::LATENCIES),
    ("availability-of", strings::AVAILABILITY),
    ("replication", strings::REPLICATION),
    ("network", strings::NETWORK),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::live_report::<QuorumConfig>(query) {
        return report;
    }
    let (config, warnings) = QuorumConfig::from_query(query);
    let experiment = run::experiment(&config);
    run::sample_more(&config, u32::MAX);
    let text = strings::report(&config, &run::ClosedForm::new(&config), &experiment, run::sampled(&config).as_ref());
    Report { text, fingerprint: experiment.recording.fingerprint(), warnings }
}
