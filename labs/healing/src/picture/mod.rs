//! The picture: Ana and the cluster above, its control loop below, and the history at the bottom.

pub mod caption;
mod cluster;
mod controller;
mod history_strip;
mod layout;
pub mod pace;
mod users;
mod wording;

use std::rc::Rc;

use faultline_lab_kit::editing::presses::{PressTarget, Presses};
use faultline_model::topics::kubernetes::Action;
use faultline_model::units::tick::Tick;
use faultline_viz::shapes::{self, picture_size};
use yew::prelude::*;

use self::layout::{HealingLayout, NARROW, Slots, WIDE};
use super::run::control_loop::ControlLoop;
use super::run::history::History;
use super::run::{ClusterMoment, Run};
use super::settings::presses::Press;
use super::settings::whole_seconds;

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct Picture {
    run: Rc<Run>,
    layout: &'static HealingLayout,
    slots: Slots,
    history: History,
}

/// What a page adds to the picture. The default is a still picture without controls.
#[derive(Default)]
pub struct Interaction {
    pub presses: Presses<Press>,
    /// Whether the desired number of pods can be changed.
    pub offers_scaling: bool,
    pub is_motion_reduced: bool,
    pub is_playing: bool,
}

/// Everything that a part of the picture is drawn from.
struct Frame<'a> {
    run: &'a Run,
    layout: &'static HealingLayout,
    moment: ClusterMoment<'a>,
    control_loop: ControlLoop,
    interaction: &'a Interaction,
}

impl Picture {
    pub fn new(run: Rc<Run>, is_narrow: bool) -> Picture {
        let layout = if is_narrow { &NARROW } else { &WIDE };
        Picture { layout, slots: Slots::new(run.outcome()), history: History::new(&run), run }
    }

    pub fn render(&self, at: Tick, interaction: &Interaction) -> Html {
        let run = &*self.run;
        let layout = self.layout;
        let moment = run.moment_at(at);
        let frame = Frame { run, layout, moment, control_loop: ControlLoop::at(run, moment), interaction };
        let content = html! {
            <g class="healing-picture">
                { users::render(&frame) }
                { cluster::render(&frame, &self.slots) }
                { controller::render(&frame) }
                { history_strip::render(&frame, &self.history, whole_seconds(at) as usize) }
            </g>
        };
        let description = wording::describe(frame.control_loop, moment);
        shapes::picture(picture_size(layout.is_narrow), description, interaction.presses.are_offered(), content)
    }
}

impl Frame<'_> {
    /// Makes `content` a button for an action. The area that takes the press is given by its corner and its size.
    fn button(&self, action: Action, label: String, [corner, size]: [[i32; 2]; 2], content: Html) -> Html {
        let press = Press { action, pauses: self.interaction.is_motion_reduced };
        self.interaction.presses.button(PressTarget { press, label, corner, size }, content)
    }
}

/// Estimates the width of a label. The font's characters average just under half its size.
fn text_width(label: &str, font_size: i32) -> i32 {
    label.chars().count() as i32 * font_size * 47 / 100
}

/// Returns the first label that fits into `width`, or an empty one.
fn first_fitting(labels: Vec<String>, font_size: i32, width: i32) -> String {
    labels.into_iter().find(|label| text_width(label, font_size) <= width).unwrap_or_default()
}
