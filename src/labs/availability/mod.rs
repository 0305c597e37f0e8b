//! The availability lab: an editor for a reliability block diagram, which computes the system's availability.
//!
//! `settings` maps the URL to a configuration, and `run` evaluates it exactly and by simulation. `view_model` lays out
//! the blocks, `working` writes the formulas, `crashes` traces the user's crashes and `strings` describes the result;
//! all four are pure.
//!
//! The views share a `context`. The first chunk has the `controls` and the `sheet`: the `scene` with its `diagram`, and
//! the `year_strip`, which `year_playback` plays. The `toolbar`, the block `editor` and the `tabs` are lazy-loaded.
//! Lessons use `static_view`.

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
mod nines_scale;
mod notation;
mod numbers;
mod panels;
mod redundancy_prompts;
mod result_label;
mod results;
mod run;
mod scene;
mod settings;
mod sheet;
mod simulated_year;
mod static_view;
mod strings;
mod tabs;
mod theory;
mod toolbar;
mod view;
mod view_model;
mod working;
mod year_playback;
mod year_strip;

use super::{LabSpec, LazyClip, Numbers, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use run::AvailabilityRun;
use settings::AvailabilityConfig;
use view_model::Direction;
use yew::{Html, html};

const LAB: Lab = content::rows::AVAILABILITY;

pub(crate) type Spec = AvailabilityConfig;

impl LabSpec for AvailabilityConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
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
    const CLIP: Option<&'static LazyClip> = Some(&clip::CLIP);

    fn page() -> Html {
        html! { <view::AvailabilityLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let direction = if props.viewport.is_narrow { Direction::Down } else { Direction::Across };
        static_view::static_diagram(self, direction)
    }

    fn numbers(&self) -> Numbers {
        numbers::numbers(self)
    }

    fn summary(&self) -> RunSummary {
        let run = AvailabilityRun::new(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}
