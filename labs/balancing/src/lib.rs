//! Load-balancing lab: compares seven policies, including round robin, least connections and the power of two choices,
//! on the same requests. It also covers stale load information, slow, failing or crashed servers, health checks and rate
//! limiting.
//!
//! `settings` maps the configuration to the query string. `run` simulates all policies as one job, `strings` holds the
//! shared words and `challenge` checks goals. `view_model` explains the balancer's latest decision, and `presses` crash
//! servers. The rest is Yew: `svg`, `outages` and `view` show one policy, and the lazy-loaded `tabs` compare them all and include the rate limiters.

mod caption;
mod challenge;
mod outages;
mod presses;
mod queue_layout;
mod rate_limits;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use run::BalancingRun;
use settings::BalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::BALANCING;

lab_entry!(LAB, BalancingConfig, balancing, balancing_static);

impl LabSpec for BalancingConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::BESIDE),
        ("compared", strings::COMPARED),
        ("limits", strings::LIMITS),
        ("more", strings::SETTINGS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::BalancingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let run = BalancingRun::compute(self);
        let is_narrow = props.viewport.is_narrow;
        svg::render(&svg::BalancingScene {
            result: run.result(self.policy),
            at: self.at,
            timeout: self.timeout,
            is_narrow,
            is_asking: false,
            presses: &Presses::default(),
        })
    }

    fn summary(&self) -> RunSummary {
        let run = BalancingRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
