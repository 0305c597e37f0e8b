//! The Raft lab: a Raft cluster whose safety rules can be disabled one at a time.
//!
//! - `settings` is the configuration in the URL
//! - `run` simulates `live` and `finite` runs. Both record a `history` of the servers, which `narration` puts into
//!   words. `elections` finds the new leaders and split votes, and `breakage` has a run for each rule
//! - `picture` lays out the shared cluster picture, and its `overlay` adds the terms and the timers
//! - `view` is the page, whose `log_editor` is "Set up the logs". `tabs` has the 1,000 fault-injection `trials`
//! - `solve` works out the logs of a student's own exercise

mod picture;
mod run;
mod settings;
pub mod solve;
mod strings;
mod tabs;
mod view;

use super::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::live::{live_summary, static_picture};
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::why::{Explain, explain_query};
use crate::labs::{self, EmbedOption};
use settings::RaftConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::RAFT;

pub type Spec = RaftConfig;

impl LabSpec for RaftConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", strings::RULES),
        ("deeds-of-lab", labels::ACTIONS),
        ("trials", strings::TRIALS),
        ("elections", strings::ELECTIONS),
        ("network", strings::NETWORK),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        labs::NAMED_CONFIGS,
        labs::REAL_SYSTEM,
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&run::finite::CLIP);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<RaftConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_picture(self, props.viewport, run::finite::finite_run)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let experiment = run::experiment(self);
        RunSummary { text: strings::report(self, &experiment), fingerprint: experiment.recording.fingerprint() }
    }
}
