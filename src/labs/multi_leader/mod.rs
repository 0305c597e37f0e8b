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
mod view;

use super::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::live::live_summary;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::why::{Explain, explain_query};
use crate::labs::{self, EmbedOption};
use run::MultiLeaderRun;
use settings::MultiConfig;
pub use settings::presses::CartPress;
use yew::{Html, html};

const LAB: Lab = content::rows::MULTI_LEADER;

pub type Spec = MultiConfig;

impl LabSpec for MultiConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", strings::MAIN_CONTROLS),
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
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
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
