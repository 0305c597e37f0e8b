//! The panel of 1,000 fault-injection trials: a dot for each run, or a stroke if it lost an acknowledged write.

use std::fmt::Write;
use std::rc::Rc;

use faultline_jobs::tasks::RaftRuns;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::protocols::raft::trials::{N_RUNS, Trials, steps};
use faultline_model::statistics::confidence::Proportion;
use faultline_platform::format::percent_number;
use faultline_platform::jobs::{self, ProgressStrings, use_job_if};
use faultline_ui::widgets::{button, dynamic_text, hint};
use yew::prelude::*;

use crate::settings::RaftConfig;
use crate::strings;

/// Marks per row. `STEP` is the distance between marks.
const COLUMNS: u32 = 100;
const STEP: u32 = 8;

#[derive(Properties)]
pub struct TrialsPanelProps {
    pub session: Session<RaftConfig>,
    /// Whether the panel's tab is open. The trials take seconds, so they wait for that.
    pub is_open: bool,
}

/// The trials depend on no part of the session but its configuration.
impl PartialEq for TrialsPanelProps {
    fn eq(&self, other: &Self) -> bool {
        self.session.config == other.session.config && self.is_open == other.is_open
    }
}

const TRIALS_HINT: &str = "Each dot is a run in which every server keeps failing: it works for about 0.3 s, then it is \
    down or partitioned for about 0.6 s. With fewer faults, fewer runs lose a write.";
const PROGRESS: ProgressStrings = ProgressStrings {
    running: "Running …",
    stopped: "Stopped before all runs were done.",
    stop: "Stop",
    resume: "Resume",
};

/// Runs the trials for the current settings, ignoring the scenario's steps. A button opens a run that lost a write.
#[component]
pub fn TrialsPanel(TrialsPanelProps { session, is_open }: &TrialsPanelProps) -> Html {
    let config = &session.config.for_trials();
    let protocol = config.protocol_without_logs();
    let setup = config.trials_setup();
    let job =
        use_job_if(*is_open, (protocol.clone(), setup.clone()), || Some(Trials::new(protocol.clone(), setup.clone())));
    job.offload.parallel(move |n_workers| RaftRuns::split(&protocol, &setup, n_workers), |lost| lost.concat());

    let lost = job.output.clone().unwrap_or_default();
    let verdict = match &job.output {
        Some(lost) if job.is_settled => lost_runs(Proportion { hits: lost.len() as u32, trials: N_RUNS }),
        _ => "Testing these rules in 1,000 runs …".to_owned(),
    };
    let next_seed = next_losing_seed(&lost, config);
    let onclick = {
        let session = session.clone();
        let base = config.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(seed) = next_seed {
                session.edit(trial(&base, seed));
            }
        })
    };

    html! {
        <section class="panel trials" aria-label={strings::TRIALS}>
            <h2>{ strings::TRIALS }</h2>
            <p class={classes!("trials-said", (!lost.is_empty()).then_some("lost"))}>
                <strong data-announce="">{ dynamic_text(verdict) }</strong>
                if next_seed.is_some() { { button("Watch a run that lost a write", onclick) } }
            </p>
            { marks(&lost) }
            { hint(TRIALS_HINT) }
            { jobs::progress_bar(&job.progress, &PROGRESS) }
        </section>
    }
}

/// Summarises the trials: the percentage of runs that lost an acknowledged write, with its 95% confidence interval.
fn lost_runs(share: Proportion) -> String {
    if share.hits == 0 {
        return "No acknowledged write was lost in 1,000 runs".to_owned();
    }
    let (low, high) = share.interval95();
    // Whole numbers would hide the distance from 0 % and from 100 %.
    let decimals = |share: f64| u32::from(!(0.1..0.99).contains(&share));
    let [value, low, high] = [share.value(), low, high].map(|it| percent_number(it.up, decimals(it.up)));
    format!("Acknowledged writes were lost in {value} % of 1,000 runs ({low} to {high} %)")
}

/// Returns the configuration that replays one trial.
fn trial(base: &RaftConfig, seed: u32) -> RaftConfig {
    let mut config = base.clone();
    let scenario = config.scenario_mut();
    scenario.seed = seed.into();
    scenario.steps = steps(seed, base.servers);
    scenario.at = None;
    scenario.trace = None;
    config
}

/// Returns the seed of the next losing run after the one shown, wrapping around.
fn next_losing_seed(lost: &Rc<Vec<u32>>, config: &RaftConfig) -> Option<u32> {
    let current = config.scenario().seed;
    let is_shown = u32::try_from(current).is_ok_and(|seed| steps(seed, config.servers) == config.scenario().steps);
    let later = lost.iter().find(|seed| is_shown && u64::from(**seed) > current);
    later.or(lost.first()).copied()
}

fn marks(lost: &[u32]) -> Html {
    let mut dots = String::new();
    let mut strokes = String::new();
    for seed in 0..N_RUNS {
        let x = seed % COLUMNS * STEP + STEP / 2;
        let y = seed / COLUMNS * STEP + STEP / 2;
        let _ = match lost.binary_search(&seed) {
            Ok(_) => write!(strokes, "M{} {}l-3 6", x + 1, y - 3),
            Err(_) => write!(dots, "M{x} {y}h.1"),
        };
    }
    html! {
        <svg viewBox={format!("0 0 {} {}", COLUMNS * STEP, N_RUNS / COLUMNS * STEP)} aria-hidden="true">
            <path class="dots" d={dots} />
            <path class="strokes" d={strokes} />
        </svg>
    }
}
