//! The quorum lab: leaderless replication with N, R and W.
//!
//! - `settings` maps the URL to a configuration, with quorums counted by replicas, by votes or as sets
//! - `run` simulates `live` and `finite` runs, works out the quorums' `analysis`, `load`, `latency` and `prices`, and
//!   words the `report`
//! - `picture` lays out the shared cluster picture, adds the hints to it, and has the `read_outs`
//! - `view` is the page, with its `controls` and with what `play` adds
//! - `tabs` has the `theory` and the sampled `metrics`, and `problems` sets exam problems
//! - `solve` works out a student's own quorums, and those of the scene under Working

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

use faultline_lab_kit::cluster::page::ClusterPage;
use faultline_lab_kit::cluster::page::events::replay;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::cluster::{live_summary, static_picture};
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, LazyProblems, Numbers, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::layout::run_handle::Replay;
use faultline_lab_kit::problem::ProblemSource;
use faultline_lab_kit::problem::entry::LabOrProblem;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use settings::QuorumConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUORUM;

lab_entry!(LAB, QuorumConfig, quorum, quorum_static);

impl LabSpec for QuorumConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", "Quorums"),
        ("deeds-of-lab", labels::ACTIONS),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        ("staleness", strings::STALENESS),
        ("latencies", strings::LATENCIES),
        ("availability-of", strings::AVAILABILITY),
        hideable::NAMED_CONFIGS,
        ("replication", strings::REPLICATION),
        ("network", strings::NETWORK),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::QUORUMS, &solve::VOTES];
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);
    const PROBLEMS: Option<ProblemSource<Self>> = Some(problems::SOURCE);
    const EXAM_PROBLEMS: Option<&'static LazyProblems> = Some(&problems::FOR_EXAMS);
    const WHY: Option<Explain> = Some(explain_query::<Self>);
    const REPLAY: Option<Replay> = Some(replay::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <LabOrProblem problem={&problems::PAGE}><ClusterPage<QuorumConfig> spec={&view::PAGE} /></LabOrProblem> }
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
        let experiment = run::experiment(self);
        if self.is_sampled() {
            run::sample_more(self, u32::MAX);
        }
        let text = run::report::report(self, &run::ClosedForm::new(self), &experiment, run::sampled(self).as_ref());
        RunSummary { text, fingerprint: experiment.recording.fingerprint() }
    }
}
