//! The capstone lab, "Design a key-value store": sharding and replication in one running cluster.
//!
//! ```text
//! config ──▶ Playable { run, pace } ──at(t)──▶ StoreFrame ──▶ picture, bars, caption
//!    └──▶ Cluster ──▶ scorecard, drills
//! ```
//!
//! - `settings` is the configuration, and its `query` the URL form
//! - In `run`, `playable` simulates it, `frame` is one instant, and `brief` has the drills of a design
//! - `picture` draws a frame, with its `caption` and the `scorecard`
//! - `view` is the page, with its `controls` and its `playback`
//! - `tabs` has the tabs, and `problems` sets exam problems
//! - `solve` works out a student's own levels or ring, and those of the scene under Working

mod picture;
mod problems;
mod run;
mod settings;
mod solve;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::LazyProblems;
use faultline_lab_kit::descriptor::{LabSpec, Numbers, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::hideable;
use faultline_lab_kit::lab_entry;
use faultline_lab_kit::problem::ProblemSource;
use faultline_lab_kit::problem::entry::LabOrProblem;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use settings::StoreConfig;
use yew::prelude::*;

const LAB: Lab = content::rows::STORE;

lab_entry!(LAB, StoreConfig, store, store_static);

impl LabSpec for StoreConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", view::CONTROLS),
        ("design-score", picture::scorecard::TITLE),
        ("log-panel", tabs::LOG),
        ("own-ring", tabs::WORKING),
        ("failure-rates", tabs::RATES),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::LEVELS, &solve::RING];
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problems::SOURCE);
    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problems::FOR_EXAMS);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        run::brief::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problems::PAGE}><view::StoreLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        picture::still(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: run::report::report(self), fingerprint: self.run_fingerprint() }
    }

    fn numbers(&self) -> Numbers {
        run::report::numbers(self)
    }
}
