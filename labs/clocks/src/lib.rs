//! Logical clocks lab: an editable space-time diagram in three views, for happens-before with its timestamps, for cuts,
//! and for the delivery orders of broadcast.
//!
//! `settings` maps the configuration to the query string, `edit` changes a diagram, and `view_model` analyses it.
//! `svg` draws it, `sheet` and `inspector` add the input, and `view` is the page. The lazily loaded chunks are `tabs`
//! and `problem`. `solve` works out a student's own exercise.

mod challenge;
mod delivery_svg;
mod edit;
mod inspector;
mod problem;
mod report;
mod settings;
mod sheet;
mod solve;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, LazyProblems, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::problem::entry::LabOrProblem;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use settings::ClocksConfig;
use view_model::{DiagramScene, Geometry};
use yew::{Html, html};

const LAB: Lab = content::rows::CLOCKS;

lab_entry!(LAB, ClocksConfig, clocks, clocks_static);

impl LabSpec for ClocksConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("timestamps", strings::EVENTS),
        ("definitions", strings::DEFINITIONS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::CLOCKS];

    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problem::FOR_EXAMS);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problem::PAGE}><view::ClocksLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let scene = DiagramScene::new(self, self.shows_results);
        svg::render(&scene, Geometry::new(&scene, props.viewport.is_narrow), None)
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: report::report(self), fingerprint: fingerprint(self) }
    }
}

/// Returns a short hash of the diagram and of what the model computes for it.
fn fingerprint(config: &ClocksConfig) -> String {
    let scene = DiagramScene::with_results(config);
    let mut hash = Fnv1a::default();
    hash.bytes(scene.diagram.to_text(";").as_bytes());
    hash.word(config.exam.into());
    hash.bytes(&scene.cut);
    scene
        .stamps
        .iter()
        .flat_map(|stamp| stamp.vector.iter().chain([&stamp.lamport]))
        .for_each(|n| hash.word((*n).into()));
    scene
        .run
        .iter()
        .flat_map(|run| run.deliveries.concat())
        .for_each(|it| hash.bytes(&[it.message as u8, it.delivered]));
    base32_id(hash.finalize())
}
