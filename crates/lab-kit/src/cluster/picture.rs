//! [`ClusterPicture`]: how a lab draws its runs, live or finite, and what can be pressed in them.

use std::rc::Rc;

use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;
use faultline_platform::content::Exercise;
use faultline_viz::cluster::canvas::{Canvas, OverlayContext, StepFraming};
use faultline_viz::cluster::description::{SystemState, describe, describe_system};
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::view_model::RunViewModel;
use faultline_viz::playback::Playhead;
use yew::Html;

use crate::page_state::session::Session;
use crate::scenario::SimConfig;

/// Draws the run of a canvas at a time.
pub type DrawPicture = Rc<dyn Fn(&Canvas, Tick) -> Html>;

/// The page on which a lab draws its picture.
pub struct PictureHost<'a, C: SimConfig> {
    pub session: &'a Session<C>,
    pub playhead: &'a Playhead,
    pub is_narrow: bool,
}

/// The picture of a simulator lab, and its description. Only [`Self::layout`] is required.
pub trait ClusterPicture: SimConfig {
    /// Returns a live run's layout at `at` for the system with index `panel`. A finite run brings its own layouts.
    fn layout(&self, model: &RunViewModel, panel: usize, at: Tick, is_narrow: bool) -> ClusterLayout;

    /// Returns what draws the page's picture. A lab that overrides this does not load the cluster renderer.
    fn picture(_: &PictureHost<Self>) -> DrawPicture {
        Rc::new(Canvas::view)
    }

    /// Draws a finite scenario at rest while the code that plays it loads. A lab whose story is finite needs this.
    fn still_picture(_: &PictureHost<Self>) -> Option<Html> {
        None
    }

    /// Draws the lab's own elements into the picture, such as the logs of Raft's servers.
    fn overlay(_: &OverlayContext) -> Html {
        Html::default()
    }

    /// Returns how the picture presents a story step, apart from its heading.
    fn framing(_: &Exercise) -> StepFraming {
        StepFraming::default()
    }

    /// See [`PageSlots::is_picture_tall`](crate::frame::PageSlots::is_picture_tall).
    const IS_TALL: bool = false;

    /// Returns whether the user builds this finite scenario by pressing its picture. Its steps then count as their moves.
    fn is_built_by_presses(&self) -> bool {
        false
    }

    /// Returns the labelled actions in a server's menu, which excludes crash and restart.
    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let is_slow = steps.iter().rev().find_map(|step| match step.action {
            Action::Slow(slow, by) if slow == server => Some(by > Tick::ZERO),
            _ => None,
        });
        match is_slow {
            Some(true) => vec![("Back to normal speed", Action::Slow(server, Tick::ZERO))],
            _ => vec![("Slow it down", Action::Slow(server, self.slowdown()))],
        }
    }

    /// Returns the delay that a server's menu adds to the messages for it.
    fn slowdown(&self) -> Tick {
        Tick::from_millis(5)
    }

    /// Describes the settings that the picture depends on, without saying what follows from them.
    fn describe_settings(&self) -> String {
        String::new()
    }

    /// Describes the read-outs beside the controls, under the faults at a time.
    fn describe_read_outs(&self, _: Tick) -> Vec<String> {
        Vec::new()
    }

    /// Describes one system of the picture. A lab with an overlay adds what that shows.
    fn describe_system(system: &SystemState) -> Vec<String> {
        describe_system(system)
    }

    /// Describes the picture at `at` in plain sentences. A lab that overrides [`Self::picture`] overrides this too.
    fn describe(&self, canvas: &Canvas, at: Tick) -> String {
        format!("{} {}", self.describe_settings(), describe(canvas, at, Self::describe_system)).trim().to_owned()
    }
}
