//! Logical clocks lab: an editable space-time diagram in three views, for happens-before with its timestamps, for cuts,
//! and for the delivery orders of broadcast.
//!
//! `settings` maps the configuration to the query string, `edit` changes a diagram, and `view_model` analyses it.
//! `svg` draws it, `sheet` and `inspector` add the input, and `view` is the page. The lazily loaded chunks are `tabs`
//! and `exam` (generated questions).

mod challenge;
mod edit;
mod exam;
mod inspector;
mod report;
mod settings;
mod sheet;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::prng::{Fnv1a, base32_id};
use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::ClocksConfig;
use view_model::{Geometry, Scene};

const LAB: Lab = content::rows::CLOCKS;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(ClocksConfig::SETTINGS) }>(ClocksConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::ClocksLab /> },
    report,
    canonical: |query| ClocksConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "n2bt4j4"),
        ("stamp=vector&d=A:+send(m1)@1;B(-40):+recv(m1)@5+local@6", "3rfpzxg"),
        ("view=cut&cut=8.6.10", "aee01zm"),
        ("view=cut&cut=2.7.7&markers=on", "sv44a3k"),
        ("view=broadcast&order=fifo", "56swmte"),
        ("view=broadcast&order=total", "g2tt7dg"),
        ("exam=1", "9m75qdk"),
        ("exam=5", "a9z2dkm"),
        ("exam=6", "87mw8mj"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = clocks_static::clocks_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = ClocksConfig::from_query(&props.query).0;
    let scene = Scene::new(&config, config.shows_results);
    svg::render(&scene, Geometry::new(&scene, props.viewport.is_narrow), None)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("timestamps", strings::EVENTS),
    ("definitions", strings::DEFINITIONS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = ClocksConfig::from_query(query);
    Report { text: report::report(&config), fingerprint: fingerprint(&config), warnings }
}

/// Returns a short hash of the diagram and of what the model computes for it.
fn fingerprint(config: &ClocksConfig) -> String {
    let (scene, mut hash) = (Scene::new(config, true), Fnv1a::default());
    hash.bytes(scene.diagram.to_text(";").as_bytes());
    hash.word(config.exam.into());
    hash.bytes(&scene.cut);
    scene
        .stamps
        .iter()
        .flat_map(|stamp| stamp.vector.iter().chain([&stamp.lamport]))
        .for_each(|n| hash.word((*n).into()));
    scene
        .run
        .iter()
        .flat_map(|run| run.deliveries.concat())
        .for_each(|it| hash.bytes(&[it.message as u8, it.delivered]));
    base32_id(hash.finalize())
}
