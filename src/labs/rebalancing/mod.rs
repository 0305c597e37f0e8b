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

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::RebalancingRun;
use settings::RebalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::REBALANCING;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(RebalancingConfig::SETTINGS) }>(RebalancingConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::RebalancingLab /> },
    report,
    canonical: |query| RebalancingConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "vj6xwg9"),
        ("scheme=mod&n=10&v=100&keys=100000&do=add;+fail+n3;+grow+2;+remove+n0", "d6171ts"),
        (
            "n=6&w=n0=2+n3=4&v=1&shards=48&split=5&per=16&keys=5000&gb=80&mbs=50&do=add+2+weight+2;+shrink+1.5&seed=7",
            "1z994jy",
        ),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = rebalancing_static::rebalancing_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    view::static_view(&RebalancingConfig::from_query(&props.query).0)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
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

fn report(query: &str) -> Report {
    let (config, warnings) = RebalancingConfig::from_query(query);
    let run = RebalancingRun::compute(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
