//! Replication models compared: single-leader, multi-leader and leaderless replication under the same workload and
//! faults.
//!
//! `settings` maps the configuration to the query string, and `run` runs a finite scenario once per model (a `Family`).
//! `live` does the same for a live run, with `workload`, `lost_writes` and `live_layout`. `scenes` offers the four
//! faults, and `scoreboard` counts what each model did. `challenge` checks goals, and `strings` holds the UI strings.
//! `view` is the page, and the lazy-loaded `tabs` and `panels` explain why data is replicated.

mod challenge;
mod live;
mod live_layout;
mod lost_writes;
mod panels;
mod run;
mod scenes;
mod scoreboard;
mod settings;
mod strings;
mod tabs;
mod view;
mod workload;

use yew::prelude::*;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::FamiliesRun;
use settings::FamiliesConfig;

const LAB: Lab = content::rows::FAMILIES;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(FamiliesConfig::SETTINGS) }>(FamiliesConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<FamiliesConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| FamiliesConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<FamiliesConfig>,
    pinned_links: &[
        ("", "m5vynz5"),
        (
            "between=5ms&lat=1ms..4ms&acks=0&failover=off&conflicts=siblings&seed=7&do=0..200/20+write+c0+x;5..205/20+write+c1+x;50+crash+r0;150+restart+r0",
            "gtd88f3",
        ),
        (
            "acks=2&r=1&w=3&conflicts=merge&do=0+add+c0+cart=milk;100+partition+r1+>+r2;110+add+c1+cart=bread;120+add+c2+cart=eggs;600+heal;1500+read+c0+cart",
            "ks6p65f",
        ),
    ],
};

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = families_static::families_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<FamiliesConfig>(props)
        .unwrap_or_else(|| view::static_view(&FamiliesConfig::from_query(&props.query).0, props.viewport))
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("act", labels::ACTIONS),
    ("compared", strings::COMPARED),
    ("healing", labels::CONFLICTS),
    ("seen", labels::RESULTS),
    ("promises", labels::VERDICTS),
    ("why", strings::REASONS),
    ("throughput", strings::THROUGHPUT),
    ("peers", strings::PEERS),
    ("closer", strings::LAB_LINKS),
    ("settings", strings::SETTINGS),
    ("log-panel", labels::LOG),
    ("held", labels::STORED),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::live_report::<FamiliesConfig>(query) {
        return report;
    }
    let (config, warnings) = FamiliesConfig::from_query(query);
    let run = FamiliesRun::compute(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
