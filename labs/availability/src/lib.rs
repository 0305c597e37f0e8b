//! The availability lab: an editor for a reliability block diagram, which computes the system's availability.
//!
//! - `settings` maps the URL to a configuration, and reads typed diagrams and figures
//! - `run` evaluates it exactly and by simulation, traces the user's `crashes`, and writes the `working` and the
//!   `report`
//! - `picture` draws the diagram with its `ledger`, and the `year_strip`
//! - `builder` lays the controls that edit a diagram over that picture
//! - `view` is the page, with its `board` and its `controls`. Its `rest` lists what loads later
//! - `tabs` has the theory and the results, `solve` the sheets of Solve and the Working tab, and `problems` sets exam
//!   problems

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

use faultline_lab_kit::descriptor::{LabSpec, LazyClip, LazyProblems, Numbers, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::problem::ProblemSource;
use faultline_lab_kit::problem::entry::LabOrProblem;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use run::AvailabilityRun;
use settings::AvailabilityConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::AVAILABILITY;

lab_entry!(LAB, AvailabilityConfig, availability, availability_static);

impl LabSpec for AvailabilityConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("toolbar", "Edit the diagram"),
        ("block-editor", strings::SELECTED),
        ("play-bar", "Repair switch and examples"),
        ("play-panels", "Working, cut sets and solving"),
        ("results", strings::RESULT),
        ("improve", strings::IMPROVE),
        ("year", strings::YEAR),
        ("replicas", "How many replicas do you need?"),
        ("rhythms", strings::RELIABILITY),
        ("nines", strings::NINES),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::AVAILABILITY, &solve::DOWNTIME, &solve::RELIABILITY];
    const CLIP: Option<&'static LazyClip> = Some(&picture::clip::CLIP);
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problems::SOURCE);
    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problems::FOR_EXAMS);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problems::PAGE}><view::AvailabilityLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let size = if props.viewport.is_narrow { (330.0, 340.0) } else { (720.0, 420.0) };
        picture::static_view::static_diagram(self, size, &picture::ledger::Reveal::Everything)
    }

    fn numbers(&self) -> Numbers {
        run::numbers::numbers(self)
    }

    fn summary(&self) -> RunSummary {
        let run = AvailabilityRun::new(self);
        RunSummary { text: run::report::report(self, &run), fingerprint: run.fingerprint() }
    }
}
