//! Estimates SWIM's detection time in clusters that are too large for the visualisation.

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::job::run;
use faultline_model::protocols::membership::large_cluster::{CrashTrials, DetectionTimes};
use faultline_model::statistics::confidence::Mean;
use faultline_platform::jobs::{self, ProgressStrings, use_job_if};
use faultline_ui::widgets::{hint, panel, paragraph, status};
use yew::prelude::*;

use crate::settings::{DetectorKind, MembershipConfig};
use crate::strings;

/// Mean duration of each detection stage, in seconds.
pub type Means = [Mean; 4];

#[derive(Properties)]
pub struct LargeClusterProps {
    pub session: Session<MembershipConfig>,
    /// Whether the panel's tab is open. The runs wait for that.
    pub is_open: bool,
}

/// The runs depend on no part of the session but its configuration.
impl PartialEq for LargeClusterProps {
    fn eq(&self, other: &Self) -> bool {
        self.session.config == other.session.config && self.is_open == other.is_open
    }
}

fn crash_trials(config: &MembershipConfig) -> Option<CrashTrials> {
    (config.detector == DetectorKind::Swim)
        .then(|| CrashTrials::new(config.large_cluster_size, config.swim(), config.interval))
}

fn means(runs: &[DetectionTimes]) -> Option<Means> {
    let mean = |stage: usize| Mean::from_samples(runs.iter().map(|run| run[stage].0 as f64 / 1e6));
    Some([mean(0)?, mean(1)?, mean(2)?, mean(3)?])
}

/// Computes the means synchronously, for the text report.
pub fn sample_means(config: &MembershipConfig) -> Option<Means> {
    means(&run(crash_trials(config)?))
}

const WHY_GOSSIP: &str = "If each of n servers watches all the others, they send n × (n − 1) heartbeats per interval. \
    With a gossip protocol such as SWIM, each server probes only one other, and asks a few helpers to check before it \
    suspects that server.";
const JOB_STRINGS: ProgressStrings = ProgressStrings {
    running: "Running …",
    stopped: "Stopped: not all runs are done.",
    stop: "Stop",
    resume: "Resume",
};

/// Panel that shows the detection time and the false-positive rate in a large cluster.
#[component]
pub fn LargeCluster(LargeClusterProps { session, is_open }: &LargeClusterProps) -> Html {
    let config = &session.config;
    let key = (config.detector, config.large_cluster_size, config.swim(), config.interval);
    let job = use_job_if(*is_open, key, || crash_trials(config));

    let runs = if job.is_settled { job.output.as_deref() } else { None };
    let result = runs.and_then(|runs| means(runs));
    let sentence = match (config.detector, result) {
        (DetectorKind::Swim, Some(means)) => strings::large_cluster(config.large_cluster_size, &means),
        (DetectorKind::Swim, None) => "Simulating crashes …".to_owned(),
        _ => "This estimate is for SWIM. Choose gossip beside the picture, in Play.".to_owned(),
    };

    panel(
        "crowd",
        strings::LARGE_CLUSTER,
        vec![
            paragraph(WHY_GOSSIP),
            fields(session, "", &["crowd"]),
            status(sentence),
            jobs::progress_bar(&job.progress, &JOB_STRINGS),
            hint(strings::closed_forms(config)),
        ],
    )
}
