//! Failure detection and group membership lab: compares fixed-timeout heartbeats, the phi accrual failure detector and
//! SWIM gossip. It shows the trade-off between detection time and false positives.
//!
//! - `settings` maps the configuration to the query string, and turns `presses` into steps
//! - `run` simulates `finite` and `live` runs. Either a `monitor` watches the servers, or they watch each other and
//!   leave a `record`. `observations` finds the detections and false positives of both
//! - `picture` draws the monitor, or the `focus` on the one server that the faults single out
//! - `view` is the page with its controls. `tabs` shows all membership views, and a crash in a much larger cluster

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::cluster::live_summary;
use faultline_lab_kit::cluster::page::ClusterPage;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use run::MembershipRun;
use settings::MembershipConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MEMBERSHIP;

lab_entry!(LAB, MembershipConfig, membership, membership_static);

impl LabSpec for MembershipConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", "Story and settings"),
        ("deeds-of-lab", labels::ACTIONS),
        ("stages", strings::STAGES),
        ("crowd", strings::LARGE_CLUSTER),
        ("detector", strings::DETECTOR),
        ("network", strings::NETWORK),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&picture::hosts::CLIP);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<MembershipConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        picture::hosts::static_picture(self, props.viewport.is_narrow)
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
