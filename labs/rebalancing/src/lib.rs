//! Rebalancing lab: how much data moves when nodes join or leave a sharded store. It compares seven partitioning
//! schemes on the same keys, including hash mod N, fixed and dynamic partitions, and consistent hashing with virtual
//! nodes.
//!
//! The story uses the small example in `photos`. Generated keys allow all seven schemes and large clusters.
//!
//! - `settings` maps the configuration to the query string
//! - `run` runs all schemes as one job
//! - In `picture`, `view_model` and `rule` compute what is drawn of a change, and `interaction` handles presses and
//!   drags
//! - `view` is the page with its controls. `tabs` has the `curves` that `sampling` computes, and `overload`, which has
//!   a separate simulation
//! - `solve` works out a student's own exercise about hash mod N

mod picture;
mod run;
mod settings;
mod solve;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use faultline_study::solve::Exercise;
use faultline_viz::chart::chart_image;
use run::RebalancingRun;
use settings::RebalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REBALANCING;

lab_entry!(LAB, RebalancingConfig, rebalancing, rebalancing_static);

impl LabSpec for RebalancingConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::SETTINGS),
        ("deeds", strings::ACTIONS),
        ("changes", strings::CHANGES_LIST),
        ("compared", strings::COMPARED),
        ("asked", strings::KEY),
        ("figures", strings::METRICS),
        ("loads", strings::LOADS),
        ("more", strings::MORE),
        ("clients", strings::CLIENTS_TITLE),
        ("tokens", strings::TOKENS),
        ("moved-curve", strings::MOVED_CURVE),
        ("even-curve", strings::EVEN_CURVE),
        ("overload", strings::overload::TITLE),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const SHEETS: &'static [&'static Exercise] = &[&solve::MOD_N];

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::RebalancingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        if tabs::overload::AUTOMATION.is_named_in(&props.query) {
            let runs = tabs::overload::OverloadRuns::compute(&self.overload());
            return chart_image(&tabs::overload::failure_chart(&runs, props.viewport.is_narrow));
        }
        view::static_view(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        let run = RebalancingRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
