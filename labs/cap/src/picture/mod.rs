//! The lab's picture: servers on the two sides of a partition, and the C/A/P diagram.

pub mod description;
pub mod framing;
pub mod layout;
pub mod measures;
pub mod read_outs;
pub mod rule;
pub mod triangle;

use faultline_lab_kit::cluster::{ClusterLayout, ClusterPicture, RunViewModel};
use faultline_model::units::tick::Tick;
use faultline_platform::content::Exercise;
use faultline_viz::cluster::canvas::{Canvas, OverlayContext, StepFraming};
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::description::SystemState;
use yew::{Html, html};

use self::layout::{PictureNeeds, cluster_layout};
use super::run::{bank, register};
use super::settings::{CapConfig, LIVE_NODES, Workload};

impl ClusterPicture for CapConfig {
    fn layout(&self, model: &RunViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        let is_bank = self.workload == Workload::Bank;
        let cast = Cast::live(LIVE_NODES, if is_bank { &bank::HOMES } else { &register::COORDINATORS });
        let layout = cluster_layout(
            &cast,
            PictureNeeds { n_systems: model.panels.len(), is_narrow, has_triangle: true, has_meter: is_bank },
        );
        let (x, y) = layout.rifts[0].ends[1];
        ClusterLayout {
            partition_links: Some(self.partition()),
            partition_knob: Some((x, y - 10.0)),
            has_rings: !is_bank,
            ..layout
        }
    }

    fn overlay(context: &OverlayContext) -> Html {
        let layers = [framing::overlay, measures::overlay, measures::majority_counts];
        let described = layers.iter().map(|layer| html! { <g aria-hidden="true">{ layer(context) }</g> });
        described.chain([html! { <g>{ triangle::overlay(context) }</g> }]).collect()
    }

    fn framing(step: &Exercise) -> StepFraming {
        framing::framing(step)
    }

    const RULE: Option<fn(&Canvas, Tick) -> Html> = Some(rule::rule_box);

    fn describe_system(system: &SystemState) -> Vec<String> {
        description::system(system)
    }
}
