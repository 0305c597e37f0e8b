//! The availability lab: an editor for a reliability block diagram, which computes the system's availability.
//!
//! `settings` maps the URL to a configuration, and `run` evaluates it exactly and by simulation. `view_model` lays out
//! the blocks, `working` writes the formulas, `crashes` traces the user's crashes and `strings` describes the result;
//! all four are pure.
//!
//! The views share a `context`. The first chunk has the `scene` with its `diagram`, the `year_strip` and the `controls`.
//! The `toolbar`, the block `editor` and the `tabs` are lazy-loaded. Lessons use `static_view`.

mod challenge;
mod clip;
mod context;
mod controls;
mod crashes;
mod diagram;
mod downtime_days;
mod draw;
mod editor;
mod input_mode;
mod notation;
mod panels;
mod redundancy_prompts;
mod result_label;
mod results;
mod run;
mod scene;
mod settings;
mod simulated_year;
mod static_view;
mod strings;
mod tabs;
mod toolbar;
mod view;
mod view_model;
mod working;
mod year_strip;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::AvailabilityRun;
use settings::AvailabilityConfig;
use view_model::Direction;
use yew::{Html, html};

const LAB: Lab = content::rows::AVAILABILITY;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(AvailabilityConfig::SETTINGS) }>(AvailabilityConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::AvailabilityLab /> },
    report,
    canonical: |query| AvailabilityConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "9pf9z79"),
        ("d=a+99%25+|+b+99%25&seed=7", "9162x80"),
        ("d=2+of+3+app+mtbf+1000h+mttr+4h+>+db+3+nines&beta=5&mttr=30m&seed=42", "6dct6jc"),
    ],
};

pub use self::clip::CLIP;

lazy_view! { pub static STATIC_VIEW: StaticViewProps = availability_static::availability_static(render_static); }

/// Renders a scenario without interaction.
fn render_static(props: &StaticViewProps) -> Html {
    let direction = if props.viewport.is_narrow { Direction::Down } else { Direction::Across };
    static_view::static_diagram(&AvailabilityConfig::from_query(&props.query).0, direction)
}

/// The sections that an embedding page can hide: CSS class and heading.
const HIDEABLE: &[EmbedOption] = &[
    ("toolbar", strings::TOOLBAR_LABEL),
    ("block-editor", strings::SELECTED),
    ("results", strings::RESULT),
    ("improve", strings::IMPROVE),
    ("year", strings::YEAR),
    ("replicas", strings::REPLICAS),
    ("rhythms", strings::RELIABILITY),
    ("nines", strings::NINES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = AvailabilityConfig::from_query(query);
    let run = AvailabilityRun::new(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
