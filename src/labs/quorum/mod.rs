//! The quorum lab: leaderless replication with N, R and W.
//!
//! `settings`, `counting` and `round_trips` map the URL to a configuration, and `analysis` enumerates its quorums.
//! `load` and `latency` work out their costs, and `play` has the panels about them. `run` simulates the cluster, computes
//! the closed forms and holds the Monte Carlo samples, which `sampling` generates incrementally. `strings` describes the
//! results and `challenge` evaluates challenge conditions. The rest is UI.

mod analysis;
mod catch_up;
mod challenge;
mod controls;
mod coordinators;
mod counting;
mod description;
mod finite;
mod goals;
mod latency;
mod layout;
mod live;
mod load;
mod metrics;
mod numbers;
mod overlap;
mod overlay;
mod play;
mod problem;
mod round_trips;
mod rounds;
mod run;
mod sampling;
mod settings;
mod staleness_curve;
mod stored;
mod strings;
mod tabs;
mod theory;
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
use settings::QuorumConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUORUM;

pub type Spec = QuorumConfig;

impl LabSpec for QuorumConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", strings::SIZES),
        ("deeds-of-lab", labels::ACTIONS),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        ("staleness", strings::STALENESS),
        ("latencies", strings::LATENCIES),
        ("availability-of", strings::AVAILABILITY),
        labs::NAMED_CONFIGS,
        ("replication", strings::REPLICATION),
        ("network", strings::NETWORK),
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
        html! { <LabOrProblem problem={&problem::PAGE}><ClusterPage<QuorumConfig> spec={&view::PAGE} /></LabOrProblem> }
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
        let experiment = run::experiment(self);
        if self.is_sampled() {
            run::sample_more(self, u32::MAX);
        }
        let text = strings::report(self, &run::ClosedForm::new(self), &experiment, run::sampled(self).as_ref());
        RunSummary { text, fingerprint: experiment.recording.fingerprint() }
    }
}
