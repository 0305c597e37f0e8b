//! Rebalancing lab: how much data moves when nodes join or leave a sharded store. It compares seven partitioning
//! schemes on the same keys, including hash mod N, fixed and dynamic partitions, and consistent hashing with virtual
//! nodes.
//!
//! `settings` maps the configuration to the query string, and `run` runs all schemes as one job. `view_model` computes
//! what is drawn of a change and `strings` holds the UI strings; both are pure. `challenge` checks goals. The rest is
//! Yew: `key_moves` shows individual keys for the story, `view` has the visualisation and the comparison, and
//! `controls` has the inputs. The lazy-loaded `tabs` show the `panels`, the `curves` that `sampling` computes, and
//! `overload`, which has a separate simulation.

mod caption;
mod challenge;
mod controls;
mod curves;
mod figure;
mod key_moves;
mod overload;
mod panels;
mod run;
mod sampling;
mod settings;
mod strings;
mod tabs;
mod view;
mod view_model;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use run::RebalancingRun;
use settings::RebalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REBALANCING;

pub(crate) type Spec = RebalancingConfig;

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
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn page() -> Html {
        html! { <view::RebalancingLab /> }
    }

    fn picture(&self, _: &StaticViewProps) -> Html {
        view::static_view(self)
    }

    fn summary(&self) -> RunSummary {
        let run = RebalancingRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
