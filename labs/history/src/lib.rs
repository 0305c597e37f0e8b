//! Consistency models lab: the student drags operations on client lanes, and sees at once which of six models allow the
//! history, with a witness or a minimal conflict.
//!
//! `settings` maps the configuration to the query string, `edit` changes a history, and `view_model` lays it out.
//! `svg` draws it, `sheet` adds the input and the verdicts, and `view` is the page. The lazily loaded chunks are `tabs`,
//! `problem`, `opener` with `file_panel` (files and samples) and `long` (the search in a long
//! history). `solve` works out a student's own exercise.

mod arrows;
mod challenge;
mod edit;
mod file_panel;
mod inspector;
mod long;
mod opener;
mod problem;
mod report;
mod results;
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
use faultline_model::analysis::consistency::{QUICK_BUDGET, assess, assess_short};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use settings::HistoryConfig;
use view_model::{HistoryScene, Host, Window};
use yew::{Html, html};

const LAB: Lab = content::rows::HISTORY;

lab_entry!(LAB, HistoryConfig, history, history_static);

impl LabSpec for HistoryConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("witness", strings::WITNESS),
        ("definitions", strings::DEFINITIONS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::HISTORY];

    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problem::FOR_EXAMS);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problem::PAGE}><view::HistoryLab /></LabOrProblem> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let history = view_model::drawn(&self.history);
        let assessment =
            self.shows_verdicts.then(|| assess(view_model::judged(&self.history, &history), self.model, QUICK_BUDGET));
        let assessment = assessment.as_ref();
        let is_narrow = props.viewport.is_narrow;
        let window = Window::initial(&history, assessment, is_narrow);
        let scene = HistoryScene::new(&history, assessment, window, is_narrow, Host::Figure);
        svg::render(&scene, &svg::Interaction::default())
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: report::report(self), fingerprint: fingerprint(self) }
    }
}

/// Returns a short hash of the history and, if it is short, of its verdicts.
fn fingerprint(config: &HistoryConfig) -> String {
    let mut hash = Fnv1a::default();
    hash.bytes(config.history.to_text(";").as_bytes());
    hash.word(config.exam.into());
    if !config.history.is_long() {
        let verdicts = assess_short(&config.history, config.model, QUICK_BUDGET).verdicts;
        verdicts.iter().for_each(|verdict| hash.bytes(verdict.word().as_bytes()));
    }
    base32_id(hash.finalize())
}
