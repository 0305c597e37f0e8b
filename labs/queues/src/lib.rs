//! Queueing theory lab: how response time and tail latency grow with utilisation, by closed form (M/M/1, M/M/c, M/G/1)
//! and by simulation. It also covers shared and per-server queues, fan-out and the universal scalability law.
//!
//! It has two kinds of run. An `example` is one second of requests, which `presses` and `drag` change. The long `run` is
//! a simulation with its closed forms. Each has a picture (`example_svg`, `long_run_svg`) and its text (`example_text`,
//! `caption` and `strings`). `view` is the page, and the lazy-loaded `tabs` show the `panels`.
//! `solve` works out a student's own exercise.

mod caption;
mod challenge;
mod drag;
mod example;
mod example_svg;
mod example_text;
mod load_columns;
mod long_run_svg;
mod panels;
mod presses;
mod run;
mod settings;
mod solve;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;

use example::ExampleRun;
use example_svg::ExampleScene;
use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use long_run_svg::LongRunScene;
use run::{LoadSweep, QueuesRun};
use settings::QueuesConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUEUES;

lab_entry!(LAB, QueuesConfig, queues, queues_static);

impl LabSpec for QueuesConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::BESIDE),
        ("by-load", "Mean wait by utilisation"),
        ("times", strings::TIMES),
        ("presence", strings::QUEUE_LENGTH),
        ("ways", strings::ARRANGEMENTS),
        ("machines", strings::MACHINES),
        ("more", strings::SETTINGS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::QUEUE];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::QueuesLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let is_narrow = props.viewport.is_narrow;
        match ExampleRun::new(self) {
            Some(example) => example_svg::render(&ExampleScene::still(example, is_narrow), self.at),
            None => {
                let scene = LongRunScene::still(QueuesRun::compute(self), LoadSweep::compute(self), is_narrow);
                long_run_svg::render(&scene, self.setup().window_length())
            }
        }
    }

    fn summary(&self) -> RunSummary {
        if let Some(example) = ExampleRun::new(self) {
            return RunSummary { text: example_text::report(&example), fingerprint: example.fingerprint() };
        }
        let run = QueuesRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.outcome.fingerprint_text() }
    }
}
