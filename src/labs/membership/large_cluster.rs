//! Estimates SWIM's detection time in clusters that are too large for the visualisation.

use faultline_model::job::run;
use faultline_model::maths::confidence::Mean;
use faultline_model::protocols::membership::large_cluster::{Crashes, Stages};
use yew::prelude::*;

use super::settings::{MembershipConfig, Way};
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::platform::jobs::{self, use_work};
use crate::ui::widgets::{hint, panel, status};

/// Mean duration of each detection stage, in seconds.
pub type Means = [Mean; 4];

#[derive(Properties)]
pub struct CrowdProps {
    pub session: Session<MembershipConfig>,
}

/// Compares only the configuration, since the rest of the session does not affect the runs.
impl PartialEq for CrowdProps {
    fn eq(&self, other: &Self) -> bool {
        self.session.config == other.session.config
    }
}

fn crashes(config: &MembershipConfig) -> Option<Crashes> {
    (config.way == Way::Swim).then(|| Crashes::new(config.crowd, config.swim(), config.interval))
}

fn means(runs: &[Stages]) -> Option<Means> {
    let mean = |stage: usize| Mean::of(runs.iter().map(|run| run[stage].0 as f64 / 1e6));
    Some([mean(0)?, mean(1)?, mean(2)?, mean(3)?])
}

/// Computes the means synchronously, for the text report.
pub fn sampled(config: &MembershipConfig) -> Option<Means> {
    means(&run(crashes(config)?))
}

/// Panel that shows the detection time and the false-positive rate in a large cluster.
#[component]
pub fn Crowd(CrowdProps { session }: &CrowdProps) -> Html {
    let config = &session.config;
    let key = (config.way, config.crowd, config.swim(), config.interval);
    let work = use_work(key, || crashes(config));
    let found = work.output.as_deref().map(Vec::as_slice).filter(|_| work.is_settled).and_then(means);
    let sentence = match (config.way, found) {
        (Way::Swim, Some(means)) => strings::crowd(config.crowd, &means),
        (Way::Swim, None) => strings::TRYING.to_owned(),
        _ => strings::ONLY_SWIM.to_owned(),
    };
    panel(
        "crowd",
        strings::CROWD,
        vec![
            fields(session, "", &["crowd"]),
            status(sentence),
            jobs::bar(&work.progress, &strings::WORK),
            hint(strings::closed_forms(config)),
        ],
    )
}
