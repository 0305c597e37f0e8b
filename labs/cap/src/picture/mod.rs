//! The lab's picture: a row of servers that a fault line divides, with each person under the server that they use.

pub mod description;
mod framing;
pub mod layout;
pub mod marks;
mod seating;
pub mod values;

use faultline_lab_kit::cluster::{ClusterLayout, ClusterPicture, RunViewModel};
use faultline_model::units::tick::Tick;
use faultline_platform::content::Exercise;
use faultline_viz::cluster::canvas::{OverlayContext, StepFraming};
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::description::SystemState;
use yew::{Html, html};

use self::layout::{Frame, cluster_layout};
use super::run::{bank, register};
use super::settings::{CapConfig, LIVE_NODES, Workload};

impl ClusterPicture for CapConfig {
    fn layout(&self, model: &RunViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        let homes = if self.workload == Workload::Bank { &bank::HOMES } else { &register::COORDINATORS };
        let layout = cluster_layout(&Cast::live(LIVE_NODES, homes), Frame::new(model.panels.len(), is_narrow));
        ClusterLayout { partition_links: Some(self.partition()), ..layout }
    }

    fn overlay(context: &OverlayContext) -> Html {
        html! { <g aria-hidden="true">{ framing::overlay(context) }{ marks::overlay(context) }</g> }
    }

    fn framing(step: &Exercise) -> StepFraming {
        framing::framing(step)
    }

    fn describe_system(system: &SystemState) -> Vec<String> {
        description::system(system)
    }
}
