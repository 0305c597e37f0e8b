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
mod theory;
mod view;
mod view_model;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::run_pages::timeline_page;
use crate::labs::{self, EmbedOption};
use settings::HealingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::HEALING;

pub type Spec = HealingConfig;

impl LabSpec for HealingConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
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

    fn page() -> Html {
        html! { <view::HealingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_view(self, props.viewport)
    }

    fn summary(&self) -> RunSummary {
        let outcome = run::outcome(&self.run);
        RunSummary { text: report::report(&self.run, &outcome), fingerprint: outcome.fingerprint() }
    }
}
