//! Load-balancing lab: compares seven policies, including round robin, least connections and the power of two choices,
//! on the same requests. It also covers stale load information, slow or failing servers and rate limiting.
//!
//! `settings` maps the configuration to the query string. `run` simulates all policies as one job, `strings` holds the
//! UI strings and `challenge` checks goals. The rest is Yew: `view` shows one policy and the comparison of all, and the
//! lazy-loaded `tabs` include the rate limiters.

mod caption;
mod challenge;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use crate::viz::queue::layout::QueueGeometry;
use run::BalancingRun;
use settings::BalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::BALANCING;

pub(crate) type Spec = BalancingConfig;

impl LabSpec for BalancingConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::BESIDE),
        ("compared", strings::COMPARED),
        ("limits", strings::LIMITS),
        ("more", strings::SETTINGS),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn page() -> Html {
        html! { <view::BalancingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        view::render_queues(
            BalancingRun::compute(self).result(self.rule),
            self.at,
            self.timeout,
            QueueGeometry::new(props.viewport.is_narrow),
            false,
        )
    }

    fn summary(&self) -> RunSummary {
        let run = BalancingRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
