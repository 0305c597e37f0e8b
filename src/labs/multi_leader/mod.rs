//! Multi-leader replication lab: one leader per data centre, write conflicts between them, and conflict resolution by
//! last write wins, siblings or merging. It also covers version vectors and replication topologies.
//!
//! `settings` maps the configuration to the query string. `run` runs the scenario, and for comparison the same workload
//! with a single remote leader and with the other topologies. `live` and `finite` each make a `record` of their run,
//! which `picture` draws and `captions` narrates. `presses` turns a press in the picture into steps. `strings` holds the
//! UI strings and `challenge` checks goals. The rest is Yew: `view`, `controls`, and the lazy-loaded `tabs` with `panels`
//! and `version_vectors`.

mod captions;
mod challenge;
mod comparison;
mod controls;
mod finite;
mod live;
mod panels;
mod picture;
mod presses;
mod record;
mod run;
mod settings;
mod strings;
mod tabs;
mod theory;
mod version_vectors;
mod view;
mod why;

use super::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::live::live_summary;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::why::{Explain, explain_query};
use crate::labs::{self, EmbedOption};
pub use presses::CartPress;
use run::MultiLeaderRun;
use settings::MultiConfig;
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
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<MultiConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::static_picture(self, props.viewport.is_narrow)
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
