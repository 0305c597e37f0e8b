//! Failure detection and group membership lab: compares fixed-timeout heartbeats, the phi accrual failure detector and
//! SWIM gossip. It shows the trade-off between detection time and false positives.
//!
//! `settings` maps the configuration to the query string. `run` and `finite` run a finite scenario, which `presses` extend,
//! and `live` is live mode. Either a `monitor` watches the servers, or they watch each other: then a `record` of the run
//! gives the `focus` on the one server that the `faults` single out. `picture` draws both, and `observations` finds their
//! detections and false positives. `view_matrix` shows all membership views, and `large_cluster` simulates a crash in a
//! much larger cluster. `view` is the page, `controls` stand beside the picture, and `tabs` is lazy-loaded.

mod captions;
mod challenge;
mod controls;
mod faults;
mod finite;
mod focus;
mod large_cluster;
mod live;
mod monitor;
mod observations;
mod picture;
mod presses;
mod record;
mod run;
mod settings;
mod strings;
mod tabs;
mod theory;
mod view;
mod view_matrix;

use super::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::live::live_summary;
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, EmbedOption};
use run::MembershipRun;
use settings::MembershipConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MEMBERSHIP;

pub type Spec = MembershipConfig;

impl LabSpec for MembershipConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", strings::CONTROLS),
        ("deeds-of-lab", labels::ACTIONS),
        ("stages", strings::STAGES),
        ("crowd", strings::LARGE_CLUSTER),
        ("detector", strings::DETECTOR),
        ("network", strings::NETWORK),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<MembershipConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_picture(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let run = MembershipRun::compute(self);
        let fingerprint = run.experiment.recording.fingerprint();
        RunSummary { text: strings::report(self, &run), fingerprint }
    }
}
