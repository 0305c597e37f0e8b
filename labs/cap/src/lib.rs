//! The CAP lab: the same requests and the same partition under a CP system, which refuses, and an AP system, which
//! answers anyway.
//!
//! - `settings` maps the URL to a configuration
//! - `run` simulates `finite` scenarios, among them Play's three `acts`, and `live` runs of a `register` or a `bank`
//! - `picture` lays out the shared cluster picture as a row with a fault line
//! - `view` is the page, with the `board` beside the picture and the `handles` in it
//! - `tabs` has the theory, and `problems` sets exam problems

mod picture;
mod problems;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::cluster::page::ClusterPage;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::cluster::{live_summary, static_picture};
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, LazyProblems, Numbers, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::problem::ProblemSource;
use faultline_lab_kit::problem::entry::LabOrProblem;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use run::CapRun;
use settings::CapConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CAP;

lab_entry!(LAB, CapConfig, cap, cap_static);

impl LabSpec for CapConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("act", labels::ACTIONS),
        ("seen", labels::RESULTS),
        ("healing", labels::CONFLICTS),
        ("promises", labels::VERDICTS),
        ("ca", strings::CA),
        ("delay", strings::DELAY),
        ("pacelc", strings::PACELC),
        ("levels", strings::LEVELS),
        ("definitions", strings::DEFINITIONS),
        ("known", strings::SYSTEMS),
        ("settings", strings::SETTINGS),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::REAL_SYSTEM,
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problems::SOURCE);
    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problems::FOR_EXAMS);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problems::PAGE}><ClusterPage<CapConfig> spec={&view::PAGE} /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_picture(self, props.viewport, run::finite::finite_run)
    }

    fn numbers(&self) -> Numbers {
        run::numbers::numbers(self)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let run = CapRun::new(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
