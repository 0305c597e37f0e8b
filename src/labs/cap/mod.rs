//! The CAP lab: the same requests and the same partition under a CP system, which refuses, and an AP system, which
//! answers anyway.
//!
//! `settings` maps the URL to a configuration. `live` is live mode, with the workloads `register` and `bank`; `run`
//! simulates finite scenarios, and `strings` describes their results. `layout`, `triangle` and `staging` make the
//! picture, `controls` stand beside it, and `theory` and `panels` have the tabs' content.

mod bank;
mod challenge;
mod controls;
mod description;
mod finite;
mod healing_problem;
mod latency_problem;
mod layout;
mod live;
mod measures;
mod numbers;
mod panels;
mod problem;
mod problem_picture;
mod register;
mod rule;
mod run;
mod settings;
mod staging;
mod strings;
mod tabs;
mod theory;
mod triangle;
mod verdict;
mod view;
mod why;

use super::{LabSpec, LazyClip, Numbers, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::cluster_page::ClusterPage;
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::live::{live_summary, static_picture};
use crate::lab_kit::problem::ProblemSource;
use crate::lab_kit::problem::entry::LabOrProblem;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::why::{Explain, explain_query};
use crate::labs::{self, EmbedOption};
use run::CapRun;
use settings::CapConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CAP;

pub type Spec = CapConfig;

impl LabSpec for CapConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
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
        labs::REAL_SYSTEM,
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problem::SOURCE);
    const EXAM_PROBLEMS: Option<&'static super::LazyProblems> = Some(&problem::FOR_EXAMS);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problem::PAGE}><ClusterPage<CapConfig> spec={&view::PAGE} /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_picture(self, props.viewport, finite::finite_run)
    }

    fn numbers(&self) -> Numbers {
        numbers::numbers(self)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let run = CapRun::new(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
