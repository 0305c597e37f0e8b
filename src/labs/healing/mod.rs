//! Self-healing lab: how long Kubernetes takes to recover from a node failure, a load spike, a bad rolling update, a
//! slow database or a crash loop. It covers reconciliation, liveness and readiness probes, pod eviction and
//! autoscaling.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model and builds the playback index.
//! `view_model` and `pods` compute what is drawn, `strings`, `caption` and `report` hold the text, and `challenge`
//! checks goals. The rest is Yew: `view` (the page), `svg` and the lazy-loaded `tabs`.

mod caption;
mod challenge;
mod pods;
mod report;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::timeline_page;
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::HealingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::HEALING;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(HealingConfig::SETTINGS) }>(HealingConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::HealingLab /> },
    report,
    canonical: |query| HealingConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "0g10r42"),
        ("trouble=load&pods=3&busy=67&scale=80", "cr1r39n"),
        ("trouble=database&asks=on&run=20", "cbgw4bb"),
        ("busy=70&trouble=update&version=slow", "6rzs33q"),
        ("nodes=5&pods=20&grace=40&tolerate=30", "6ay9yh4"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = healing_static::healing_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    view::static_view(&HealingConfig::from_query(&props.query).0, props.viewport)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    labs::TIMELINE,
    ("beside", timeline_page::SETTINGS),
    ("results", timeline_page::RESULTS),
    ("log-panel", timeline_page::LOG),
    ("what-happens", strings::INCIDENT_PANEL),
    ("nodes-and-pods", strings::CLUSTER),
    ("silence", strings::NODE_FAILURE),
    ("probes", strings::PROBES),
    ("changes", strings::CHANGES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = HealingConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    Report { text: report::report(&config.run, &outcome), fingerprint: outcome.fingerprint(), warnings }
}
