//! Self-healing lab: how long Kubernetes takes to recover from a node failure, a load spike, a bad rolling update, a
//! slow database or a crash loop. It covers reconciliation, liveness and readiness probes, pod eviction and
//! autoscaling.
//!
//! `settings` and `presses` map the configuration to the query string, `run` runs the model and `pace` plays it.
//! `control_loop` and `history` derive the facts that `picture` draws. `strings`, `caption` and `report` hold the text,
//! and `challenge` checks goals. `view` is the page, and `tabs` is lazy-loaded.

mod caption;
mod challenge;
mod control_loop;
mod history;
mod pace;
mod picture;
mod presses;
mod report;
mod run;
mod settings;
mod strings;
mod tabs;
mod theory;
mod view;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::run_pages::timeline_page;
use crate::labs::{self, EmbedOption};
pub use presses::Press;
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

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::HealingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_view(self, props.viewport)
    }

    fn summary(&self) -> RunSummary {
        let run = run::Run::cached(self);
        RunSummary { text: report::report(&run), fingerprint: run.outcome().fingerprint() }
    }
}
