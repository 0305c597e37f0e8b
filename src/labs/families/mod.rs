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

use super::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::live::{live_summary, static_picture};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use run::FamiliesRun;
use settings::FamiliesConfig;

const LAB: Lab = content::rows::FAMILIES;

pub(crate) type Spec = FamiliesConfig;

impl LabSpec for FamiliesConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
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
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);

    fn page() -> Html {
        html! { <ClusterPage<FamiliesConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_picture(self, props.viewport, view::finite_run)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let run = FamiliesRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
