//! The availability lab: an editor for a reliability block diagram, which computes the system's availability.
//!
//! `settings` maps the URL to a configuration, and `run` evaluates it exactly and by simulation. `view_model` lays out
//! the blocks and `strings` describes the result; both are pure.
//!
//! The Yew components share a `context`: the `diagram`, the block `editor`, `add_block`, `redundancy_prompts`,
//! `results` and `panels`. `result_label` shows the result at the end of the diagram, and `downtime_days` as days of a
//! year. Lessons use `static_view`.

mod add_block;
mod challenge;
mod context;
mod diagram;
mod downtime_days;
mod editor;
mod input_mode;
mod panels;
mod redundancy_prompts;
mod result_label;
mod results;
mod run;
mod settings;
mod simulated_year;
mod static_view;
mod strings;
mod tabs;
mod view;
mod view_model;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::AvailabilityRun;
use settings::AvailabilityConfig;
use view_model::Direction;
use yew::{Html, html};

const LAB: Lab = content::rows::AVAILABILITY;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(AvailabilityConfig::SETTINGS) }>(AvailabilityConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::AvailabilityLab /> },
    report,
    canonical: |query| AvailabilityConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "9pf9z79"),
        ("d=a+99%25+|+b+99%25&seed=7", "9162x80"),
        ("d=2+of+3+app+mtbf+1000h+mttr+4h+>+db+3+nines&beta=5&mttr=30m&seed=42", "6dct6jc"),
    ],
};

later! { pub static PICTURE: PictureQuery = availability_picture::availability_still(still); }

/// Renders a scenario without interaction.
fn still(shown: &PictureQuery) -> Html {
    let direction = if shown.room.is_narrow { Direction::Down } else { Direction::Across };
    static_view::still_picture(&AvailabilityConfig::from_query(&shown.query).0, direction)
}

/// The sections that an embedding page can hide: CSS class and heading.
const PARTS: &[Knob] = &[
    ("toolbar", strings::TOOLBAR_LABEL),
    ("block-editor", strings::SELECTED),
    ("results", strings::RESULT),
    ("improve", strings::IMPROVE),
    ("year", strings::YEAR),
    ("replicas", strings::REPLICAS),
    ("rhythms", strings::RHYTHM),
    ("nines", strings::NINES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = AvailabilityConfig::from_query(query);
    let run = AvailabilityRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), notes }
}
