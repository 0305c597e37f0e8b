//! Multi-leader replication lab: one leader per data centre, write conflicts between them, and conflict resolution by
//! last write wins, siblings or merging. It also covers version vectors and replication topologies.
//!
//! - `settings` maps the configuration to the query string, and turns `presses` into steps
//! - `run` runs the scenario, and for comparison the same workload with a single remote leader and with the other
//!   topologies. `live` and `finite` each make a `record` of their run
//! - `picture` draws a record, and its `captions` narrate it
//! - `view` is the page with its controls, and `tabs` has the conflicts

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
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use run::MultiLeaderRun;
use settings::MultiConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::MULTI_LEADER;

lab_entry!(LAB, MultiConfig, multi_leader, multi_leader_static);

impl LabSpec for MultiConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", "Data centres and leaders"),
        ("deeds-of-lab", labels::ACTIONS),
        ("conflicts-of-leaders", strings::CONFLICTS_PANEL),
        ("far", strings::REMOTE_LEADER),
        ("comparing", strings::COMPARING),
        ("topologies", strings::TOPOLOGIES),
        ("network", strings::NETWORK),
        ("more", strings::MORE),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&picture::hosts::CLIP);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<MultiConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        picture::hosts::static_picture(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let run = MultiLeaderRun::compute(self);
        let fingerprint = run.stats.experiment.recording.fingerprint();
        RunSummary { text: strings::report(self, &run), fingerprint }
    }
}
