//! The availability lab: an editor for a reliability block diagram, which computes the system's availability.
//!
//! `settings` maps the URL to a configuration, and `run` evaluates it exactly and by simulation. `view_model` lays out
//! the blocks, `working` and `full_working` write the formulas, `crashes` traces the user's crashes, `solution` and
//! `mean_times` solve for a component, and `strings` and `report` describe the result; all of these are pure.
//!
//! The views share a `context`. The first chunk has the `controls` and the `sheet`: the `scene` with its `diagram`, and
//! the `year_strip`, which `year_playback` plays. The `toolbar`, the block `editor` and the `tabs` are lazy-loaded, and
//! so are the `play_bar`, the `play_panels`, and the `curve` and `mission_controls` of a mission without repair.
//! The `description` words the diagram and its edits. Lessons use `static_view`. `problem` sets exam problems, with their `mistakes` and their `problem_picture`.

mod causes;
mod challenge;
mod clip;
mod context;
mod controls;
mod crashes;
mod curve;
mod description;
mod diagram;
mod digits;
mod downtime_days;
mod draw;
mod editing;
mod editor;
mod examples;
mod full_working;
mod highlight;
mod input_mode;
mod mean_times;
mod mission_controls;
mod mission_theory;
mod mistakes;
mod nines_scale;
mod notation;
mod numbers;
mod panels;
mod play_bar;
mod play_panels;
mod problem;
mod problem_picture;
mod redundancy_prompts;
mod report;
mod rest;
mod results;
mod run;
mod scene;
mod settings;
mod sheet;
mod simulated_year;
mod solution;
mod solve_panel;
mod static_view;
mod strings;
mod tabs;
mod theory;
mod toolbar;
mod typed_notation;
mod view;
mod view_model;
mod working;
mod year_playback;
mod year_strip;

use super::{LabSpec, LazyClip, Numbers, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::lab_kit::problem::ProblemSource;
use crate::lab_kit::problem::entry::LabOrProblem;
use crate::labs::{self, EmbedOption};
use run::AvailabilityRun;
use settings::AvailabilityConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::AVAILABILITY;

pub type Spec = AvailabilityConfig;

impl LabSpec for AvailabilityConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("toolbar", strings::TOOLBAR_LABEL),
        ("block-editor", strings::SELECTED),
        ("play-bar", strings::PLAY_BAR),
        ("play-panels", strings::PLAY_PANELS),
        ("results", strings::RESULT),
        ("improve", strings::IMPROVE),
        ("year", strings::YEAR),
        ("replicas", strings::REPLICAS),
        ("rhythms", strings::RELIABILITY),
        ("nines", strings::NINES),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&clip::CLIP);
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problem::SOURCE);
    const EXAM_PROBLEMS: Option<&'static super::LazyProblems> = Some(&problem::FOR_EXAMS);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problem::PAGE}><view::AvailabilityLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_view::static_diagram(self, props.viewport.is_narrow)
    }

    fn numbers(&self) -> Numbers {
        numbers::numbers(self)
    }

    fn summary(&self) -> RunSummary {
        let run = AvailabilityRun::new(self);
        RunSummary { text: report::report(self, &run), fingerprint: run.fingerprint() }
    }
}
