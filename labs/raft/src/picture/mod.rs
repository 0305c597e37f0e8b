//! The lab's picture: the servers in a ring, with their terms, timers and logs.

pub mod description;
pub mod layout;
pub mod overlay;

use faultline_lab_kit::cluster::{ClusterLayout, ClusterPicture, RunViewModel};
use faultline_model::sim::scenario::{Action, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::description::SystemState;
use yew::Html;

use self::layout::cluster_layout;
use super::settings::RaftConfig;

impl ClusterPicture for RaftConfig {
    const IS_TALL: bool = true;

    fn layout(&self, model: &RunViewModel, _: usize, at: Tick, is_narrow: bool) -> ClusterLayout {
        let panel = &model.panels[0];
        // A client's bubble is about its latest request, which may have gone to an earlier leader.
        let route = |client: u8| Some((client, panel.server_asked_by(client, at).or(panel.leader.at(at).copied())?));
        cluster_layout(panel.servers.len() as u8, 2, &(0..2).filter_map(route).collect::<Vec<_>>(), is_narrow)
    }

    fn overlay(context: &OverlayContext) -> Html {
        overlay::overlay(context)
    }

    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let others = (0..self.servers).filter(|other| *other != server).map(Endpoint::Replica).collect();
        let links = Links::Between(vec![vec![Endpoint::Replica(server)], others]);
        let is_slow = steps.iter().rev().find_map(|step| match step.action {
            Action::Slow(slow, by) if slow == server => Some(by > Tick::ZERO),
            _ => None,
        });
        vec![
            ("Time out now", Action::ElectionTimeout(server)),
            ("Cut all its links", Action::Partition(links.clone())),
            ("Reconnect it", Action::Heal(Some(links))),
            match is_slow {
                Some(true) => ("Back to normal speed", Action::Slow(server, Tick::ZERO)),
                _ => ("Slow it down", Action::Slow(server, Tick::from_millis(5))),
            },
        ]
    }

    fn describe_settings(&self) -> String {
        description::settings(self)
    }

    fn describe_system(system: &SystemState) -> Vec<String> {
        description::system(system)
    }
}
