//! Self-healing lab: how long Kubernetes takes to recover from a node failure, a load spike, a bad rolling update, a
//! slow database or a crash loop. It covers reconciliation, liveness and readiness probes, pod eviction and
//! autoscaling.
//!
//! - `settings` maps the configuration and its `presses` to the query string
//! - `run` runs the model. Its `control_loop` and `history` derive the facts that `picture` draws
//! - `view` is the page, and `tabs` has the theory and the results

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::run_pages::timeline_page;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use settings::HealingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::HEALING;

lab_entry!(LAB, HealingConfig, healing, healing_static);

impl LabSpec for HealingConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", timeline_page::SETTINGS),
        ("results", timeline_page::RESULTS),
        ("log-panel", timeline_page::LOG),
        ("what-happens", strings::INCIDENT_PANEL),
        ("nodes-and-pods", strings::CLUSTER),
        ("silence", strings::NODE_FAILURE),
        ("probes", strings::PROBES),
        ("changes", strings::CHANGES),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::HealingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_view(self, props.viewport)
    }

    fn summary(&self) -> RunSummary {
        let run = run::Run::cached(self);
        RunSummary { text: run::report::report(&run), fingerprint: run.outcome().fingerprint() }
    }
}
