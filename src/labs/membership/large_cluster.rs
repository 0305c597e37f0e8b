//! The same crash among many more servers than the picture has room for.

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

/// The mean of each stage, in seconds.
pub type Means = [Mean; 4];

#[derive(Properties)]
pub struct CrowdProps {
    pub session: Session<MembershipConfig>,
}

/// The runs depend on the settings alone, and not on the rest of a visit.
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

/// The same at once, for the report.
pub fn sampled(config: &MembershipConfig) -> Option<Means> {
    means(&run(crashes(config)?))
}

/// How soon a crash is known in a larger cluster, and how often a healthy server is accused there.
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
