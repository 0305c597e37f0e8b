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
mod solve;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::cluster::page::ClusterPage;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::cluster::{live_summary, static_picture};
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use settings::RaftConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::RAFT;

lab_entry!(LAB, RaftConfig, raft, raft_static);

impl LabSpec for RaftConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", strings::RULES),
        ("deeds-of-lab", labels::ACTIONS),
        ("trials", strings::TRIALS),
        ("elections", strings::ELECTIONS),
        ("network", strings::NETWORK),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::NAMED_CONFIGS,
        hideable::REAL_SYSTEM,
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::RAFT];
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
