//! The CAP lab: the same requests and the same partition under a CP system, which refuses, and an AP system, which
//! answers anyway.
//!
//! `settings` maps the URL to a configuration. `live` is live mode, with the workloads `register` and `bank`; `run`
//! simulates finite scenarios, and `strings` describes their results. `layout` and `triangle` make the picture,
//! `controls` stand beside it, and `panels` has the tabs' content.

mod bank;
mod challenge;
mod controls;
mod layout;
mod live;
mod panels;
mod register;
mod run;
mod settings;
mod strings;
mod tabs;
mod triangle;
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::CapRun;
use settings::CapConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CAP;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(CapConfig::SETTINGS) }>(CapConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <ClusterPage<CapConfig> spec={&view::PAGE} /> },
    report,
    canonical: |query| CapConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: crate::lab_kit::live::goal_queries::<CapConfig>,
    pinned_links: &[
        ("", "vpk012h"),
        ("nodes=5&lat=2ms..8ms&story=cart&merge=merge&seed=7", "9bpasey"),
        ("side=levels&nodes=4&lat=exp+5ms&story=bank&timeout=20ms&sync=30ms", "39gbpqw"),
    ],
};

pub use self::view::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = cap_static::cap_static(render_static); }

/// Renders a scenario without interaction.
fn render_static(props: &StaticViewProps) -> Html {
    crate::lab_kit::live::render_static::<CapConfig>(props)
        .unwrap_or_else(|| view::static_view(&CapConfig::from_query(&props.query).0, props.viewport))
}

/// The sections that an embedding page can hide: CSS class and heading.
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("act", labels::ACTIONS),
    ("seen", labels::RESULTS),
    ("healing", labels::CONFLICTS),
    ("promises", labels::VERDICTS),
    ("ca", strings::CA),
    ("delay", strings::DELAY),
    ("pacelc", strings::PACELC),
    ("levels", strings::LEVELS),
    ("definitions", strings::DEFINITIONS),
    ("known", strings::SYSTEMS),
    ("settings", strings::SETTINGS),
    ("through-time", labels::SPACE_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::STORED),
    ("steps-panel", labels::STEPS),
    labs::REAL_SYSTEM,
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::live_report::<CapConfig>(query) {
        return report;
    }
    let (config, warnings) = CapConfig::from_query(query);
    let run = CapRun::new(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
