//! The capstone lab, "Design a key-value store": sharding and replication in one running cluster.
//!
//! ```text
//! config ──▶ Playable { run, pace } ──at(t)──▶ Frame ──▶ picture, bars, caption
//!    └──▶ Cluster ──▶ scorecard, drills
//! ```
//!
//! `settings` is the configuration, and `query` its URL form. `playable` simulates it, and `playback` moves through
//! the run. `frame` is one instant, which `picture` draws and `caption` describes, with `words`. `view` is the page,
//! with `controls` and `scorecard`. The rest loads with the `tabs`: a `brief` and its drills, `theory`, the
//! picture's `description`, the working of the `levels`, and the `ring_form` with its `working`.

mod brief;
mod brief_view;
mod caption;
mod controls;
mod description;
mod exhibit;
mod frame;
mod history;
mod levels;
mod picture;
mod playable;
mod playback;
mod problem;
mod query;
mod report;
mod ring_form;
mod scorecard;
mod settings;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod why;
mod words;
mod working;

use yew::prelude::*;

use super::{LabSpec, Numbers, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::problem::ProblemSource;
use crate::lab_kit::problem::entry::LabOrProblem;
use crate::lab_kit::why::{Explain, explain_query};
use crate::labs::{self, EmbedOption};
use settings::StoreConfig;

const LAB: Lab = content::rows::STORE;

pub type Spec = StoreConfig;

impl LabSpec for StoreConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", view::CONTROLS),
        ("design-score", scorecard::TITLE),
        ("log-panel", tabs::LOG),
        ("own-ring", ring_form::TITLE),
        ("failure-rates", tabs::RATES),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problem::SOURCE);
    const EXAM_PROBLEMS: Option<&'static super::LazyProblems> = Some(&problem::FOR_EXAMS);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        brief::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problem::PAGE}><view::StoreLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        picture::still(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: report::report(self), fingerprint: self.run_fingerprint() }
    }

    fn numbers(&self) -> Numbers {
        report::numbers(self)
    }
}
