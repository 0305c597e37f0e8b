//! The Raft lab's page: the servers and their logs, the safety rules beside them, and the tabs below.

use yew::prelude::*;

use super::settings::RaftConfig;
use super::snapshot::Snapshot;
use super::svg::{layout, render};
use super::tabs;
use super::{run, strings};
use crate::lab_kit::cluster_page::{ClusterSpec, timed_controls};
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::RAFT;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;
use crate::viz::fault_menu::ClusterControls;
use crate::viz::playback::controls::caption;
use crate::viz::replay_cluster::{ClusterView, animated};

lazy_view! { static FINITE: (RaftConfig, bool) => FiniteRun = raft_tabs::raft_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<RaftConfig> = raft_tabs::raft_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<RaftConfig> = raft_tabs::raft_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<RaftConfig> = ClusterSpec {
    class: "simulated raft",
    controls: timed_controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(RaftConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config.clone())], *is_narrow)
}

/// The safety rules shown beside the visualisation. The own-term rule is left out, because it matters only in a case
/// that takes four terms.
const RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority"];

fn system(config: RaftConfig) -> System {
    let experiment = run::unchecked(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::new(super::LAB.title, experiment, RAFT, std::rc::Rc::new(move |at| stored_at(&protocol, &setup, at)))
}

/// Renders a scenario as a static visualisation.
pub fn render_static(config: &RaftConfig, viewport: Viewport) -> Html {
    let at = match config.scenario().at {
        Some(at) => at,
        None => config.initial_playhead(run::unchecked(config).recording.end()),
    };
    render(&Snapshot::at(config, at), viewport.is_narrow, &ClusterControls::default())
}
