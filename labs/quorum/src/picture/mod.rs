//! The lab's picture: a row of replicas between Ana and Ben, or a column where that has no room.

pub mod description;
pub mod layout;
pub mod overlay;
pub mod read_outs;

use faultline_lab_kit::cluster::{ClusterLayout, ClusterPicture, RunViewModel};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::description::SystemState;
use yew::Html;

use self::layout::{Contents, scene_layout};
use self::overlay::overlay;
use self::read_outs::ReadOuts;
use super::settings::QuorumConfig;

impl ClusterPicture for QuorumConfig {
    fn layout(&self, model: &RunViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        let catch_up = model.panels[0].lab_data.get().expect("`simulate` records the hints");
        let cast = Cast::live(self.n + self.n_active_spares(), &[]);
        scene_layout(&cast, self, Contents { catch_up, card_width: 0 }, is_narrow)
    }

    fn slowdown(&self) -> Tick {
        Tick::from_millis(if self.distances.is_some() { 30 } else { 5 })
    }

    fn overlay(context: &OverlayContext) -> Html {
        overlay(context)
    }

    fn describe_settings(&self) -> String {
        description::settings(self)
    }

    fn describe_read_outs(&self, at: Tick) -> Vec<String> {
        ReadOuts::at(self, at).map(|read_outs| read_outs.sentences().into()).unwrap_or_default()
    }

    fn describe_system(system: &SystemState) -> Vec<String> {
        description::system(system)
    }
}
