//! The lab's picture: a column of replicas between the clients.

pub mod description;
pub mod layout;
pub mod overlap;
pub mod overlay;

use faultline_model::tick::Tick;
use yew::Html;

use self::layout::cluster_layout;
use self::overlay::overlay;
use super::settings::QuorumConfig;
use crate::lab_kit::live::{ClusterLayout, LivePicture, LiveViewModel};
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::cast::Cast;
use crate::viz::cluster::description::SystemState;

impl LivePicture for QuorumConfig {
    fn layout(&self, model: &LiveViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        let catch_up = model.panels[0].lab_data.get().expect("`simulate` records the hints");
        cluster_layout(&Cast::live(self.n + self.n_active_spares(), &[]), self.n, catch_up, is_narrow)
    }

    fn overlay(context: &OverlayContext) -> Html {
        overlay(context)
    }

    fn describe_settings(&self) -> String {
        description::settings(self)
    }

    fn describe_system(system: &SystemState) -> Vec<String> {
        description::system(system)
    }
}
