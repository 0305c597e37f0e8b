//! Rebalancing lab: how much data moves when nodes join or leave a sharded store. It compares seven partitioning
//! schemes on the same keys, including hash mod N, fixed and dynamic partitions, and consistent hashing with virtual
//! nodes.
//!
//! The story uses the small example in `photos`. Generated keys allow all seven schemes and large clusters.
//!
//! `settings` maps the configuration to the query string, and `run` runs all schemes as one job. `view_model` and
//! `rule` compute what is drawn of a change, and `caption` and `strings` word it; all are pure. `challenge` checks
//! goals. The rest is Yew: `picture` draws, `interaction` handles presses and drags, `controls` has the inputs and
//! `view` the page. The lazy-loaded `tabs` show the `theory`, the `panels`, the `curves` that `sampling` computes, and
//! `overload`, which has a separate simulation.

mod caption;
mod challenge;
mod controls;
mod curves;
mod interaction;
mod overload;
mod panels;
mod photos;
mod picture;
mod rule;
mod run;
mod sampling;
mod settings;
mod strings;
mod tabs;
mod theory;
mod view;
mod view_model;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::goals::Vocabulary;
use crate::labs::{self, EmbedOption};
use crate::viz::chart::chart_image;
use run::RebalancingRun;
use settings::RebalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REBALANCING;

pub type Spec = RebalancingConfig;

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
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];
    const RETIRED: &'static [EmbedOption] = &[("overload", strings::overload::TITLE)];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::RebalancingLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        if overload::AUTOMATION.is_named_in(&props.query) {
            let runs = overload::OverloadRuns::compute(&self.overload());
            return chart_image(&overload::failure_chart(&runs, props.viewport.is_narrow));
        }
        view::static_view(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        let run = RebalancingRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
